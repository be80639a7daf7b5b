import type { Expression, Parameter, ProtocolCode, Requirement, Risk, Sentence } from '../../model/code.ts';
import { walkExpression } from '../../model/walk.ts';

/** An argument of a product's `runs` line, with its source text. */
export interface MappedArgument {
  readonly value: Expression;
  readonly text: string;
}

export type ParameterUse = Expression & { readonly kind: 'parameter' };

export function plainSetting(value: Expression | undefined): string | null {
  return value?.kind === 'parameter' ? value.name : null;
}

/**
 * Rewrites the texts of a protocol's requirements and risks with the names of the product and its settings. A parameter that no
 * setting determines is hidden: users of the product can't write it, so the texts must not name it or advise them to change it.
 */
export class Wording {
  /** The product's own words, from a sentence in its comment: "In its messages, a broker is called an OSD." */
  private readonly terms: ReadonlyMap<string, string>;

  constructor(
    private readonly protocol: Pick<ProtocolCode, 'name' | 'parameters'>,
    private readonly product: string,
    private readonly mapped: ReadonlyMap<string, MappedArgument>,
    private readonly settings: readonly Parameter[],
    documentation: string,
  ) {
    const sentence = /\bIn its messages,([^.]*)\./.exec(documentation.replace(/\s+/g, ' '))?.[1] ?? '';
    this.terms = new Map([...sentence.matchAll(/\ban? (\w+) is called an? (\w+)/g)].map(([, word = '', term = '']) => [word, term]));
  }

  requirement(requirement: Requirement): Requirement {
    const { text, sentences, because } = requirement;
    return {
      ...requirement,
      text: this.formula(text),
      sentences: sentences.map((sentence) => this.sentence(sentence)),
      because: because === null ? null : this.prose(this.withoutHiddenAdvice(because)),
    };
  }

  risk(risk: Risk): Risk {
    const { sentence, condition, trigger, duration } = risk.text;
    const text = {
      sentence: this.prose(this.withoutHiddenCause(sentence)),
      condition: condition === null ? null : this.formula(condition),
      trigger: trigger === null ? null : this.formula(trigger),
      duration: duration === null ? null : this.formula(duration),
    };
    return { ...risk, sentence: this.sentence(risk.sentence), text };
  }

  private formula(text: string): string {
    const whole = this.mapped.get(text);
    if (whole) return whole.text;
    return text.replace(/(?<![\w.])(\w+)(\.(?:min|max)\b)?/g, (word, name: string, end: string = '') => {
      const argument = this.mapped.get(name);
      if (!argument) return word;
      const ends = argument.value.kind === 'binary' && argument.value.operator === '..' ? argument.text.split('..') : [];
      const part = end && ends.length === 2 ? (ends[end === '.min' ? 0 : 1] as string).trim() : null;
      return part === null ? `${grouped(argument.text)}${end}` : grouped(part);
    });
  }

  /** "`acks_all` is off" becomes "`acks` is 1", because the setting needn't be a switch with the same sense. */
  private sentence(sentence: Sentence): Sentence {
    return sentence.flatMap((piece, at): Sentence => {
      if (typeof piece !== 'string') return [piece];
      const text = at === 0 ? this.withoutHiddenCause(piece) : piece;
      return text.split(/(`\w+` is (?:on|off)\b)/).flatMap((part, index): Sentence => {
        const name = index % 2 === 1 ? part.slice(1, part.lastIndexOf('`')) : '';
        const setting = plainSetting(this.mapped.get(name)?.value) === null ? this.settingOf(name) : null;
        return setting ? [`\`${setting.name}\` is `, { value: setting, isPercentage: false }] : [this.prose(part)];
      });
    });
  }

  private prose(text: string): string {
    return this.withTerms(text).replace(/`([^`]+)`/g, (quoted, code: string) => {
      if (code === this.protocol.name) return `\`${this.product}\``;
      if (this.isHidden(code)) return code.replaceAll('_', ' ');
      // The name before a colon keeps its place, because the value after it may not suit the setting.
      return code.includes(':') ? quoted : quoted.replace(/\w+/g, (name) => this.settingOf(name)?.name ?? name);
    });
  }

  private withTerms(text: string): string {
    if (this.terms.size === 0) return text;
    return text.replace(/`[^`]*`|\b(an? )?(\w+?)(s?)\b/g, (whole, article: string | undefined, word: string = '', plural: string) => {
      const term = this.terms.get(word);
      if (term === undefined) return whole;
      const start = article === undefined ? '' : /^[aeiou]/i.test(term) ? 'an ' : 'a ';
      return `${start}${plural === '' ? term : `${term.replace(/(?<=[^aeiou])y$/, 'ie')}s`}`;
    });
  }

  /** "`sloppy` is on, so a write can be missed" becomes "a write can be missed". */
  private withoutHiddenCause(text: string): string {
    const [cause] = /^`\w+`(?: and `\w+`)? (?:is|are) (?:on|off), so /.exec(text) ?? [];
    return cause !== undefined && this.namesHidden(cause) ? text.slice(cause.length) : text;
  }

  /** Advice follows the last colon of a reason, with ", or" between its alternatives. Those that users can't follow are removed. */
  private withoutHiddenAdvice(reason: string): string {
    const colon = reason.replace(/`[^`]*`/g, (code) => ' '.repeat(code.length)).lastIndexOf(': ');
    const advice = reason.slice(colon + 2);
    if (colon < 0 || !this.namesHidden(advice)) return reason;
    const possible = advice
      .replace(/`\w+`(?:, `\w+`)* or `\w+`/g, (list) => {
        const names = list.split(/, | or /).filter((name) => !this.namesHidden(name));
        return names.join(', ').replace(/, (?!.*, )/, ' or ') || list;
      })
      .split(', or ')
      .filter((alternative) => !this.namesHidden(alternative));
    return possible.length > 0 ? `${reason.slice(0, colon)}: ${possible.join(', or ')}` : reason.slice(0, colon);
  }

  /** Whether the text quotes a hidden parameter, or an argument such as `lossy: true` that the product doesn't take. */
  private namesHidden(text: string): boolean {
    return [...text.matchAll(/`(\w+)(:[^`]*)?`/g)].some(([, name = '', value]) => (value ? this.isInternal(name) : this.isHidden(name)));
  }

  private isHidden(name: string): boolean {
    return this.isInternal(name) && this.settingOf(name) === null;
  }

  /** Whether the protocol has a parameter of this name, and the product has no such setting or role. */
  private isInternal(name: string): boolean {
    const isNamed = (parameter: Parameter): boolean => parameter.name === name;
    return this.protocol.parameters.some(isNamed) && !this.settings.some(isNamed);
  }

  /** The first setting from which a parameter of the protocol is computed, or the role that is passed to it. */
  private settingOf(parameter: string): ParameterUse | null {
    const uses: ParameterUse[] = [];
    const value = this.mapped.get(parameter)?.value;
    if (value?.kind === 'parameter') return value;
    if (value) walkExpression(value, (part) => void (part.kind === 'parameter' && uses.push(part)));
    return uses.find((use) => this.settings.some(({ name, isDerived }) => name === use.name && !isDerived)) ?? null;
  }
}

function grouped(text: string): string {
  return /^[\w.%"]+$/.test(text) && !text.includes('..') ? text : `(${text})`;
}
