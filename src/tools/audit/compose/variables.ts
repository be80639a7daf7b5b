import { isDecisive } from './decisive.ts';

/* Variables, as the chapters "Interpolation" and "Env_file format" of the Compose specification define them. */

/** In characters. Variables that repeat each other could otherwise grow exponentially. */
const maxLength = 100_000;
const maxDepth = 20;

export class Variables {
  /** The variables that were used without a value or a default, each with the words by which a report may name it. */
  readonly unset = new Map<string, string>();
  /** Those of them that may decide availability. One without braces goes by the key of its setting. */
  readonly decisive = new Set<string>();

  constructor(readonly values: Map<string, string> = new Map()) {}

  /** The assignments in an env file. Its values can refer to these variables, and to earlier lines. */
  assignmentsIn(text: string): Map<string, string> {
    const scope = new Variables(new Map(this.values));
    const own = new Map<string, string>();
    const lines = /^[ \t]*(?:export +)?([\w.-]+)[ \t]*[=:][ \t]*(?:'([^']*)'|"([^"\\]*(?:\\.[^"\\]*)*)"|(.*))/gm;
    for (const [, key = '', literal, quoted, plain = ''] of text.matchAll(lines)) {
      const unescaped = quoted?.replace(/\\([n"\\$])/g, (_, mark: string) => (mark === 'n' ? '\n' : mark.replace('$', '$$$$')));
      const value = literal ?? scope.interpolated(unescaped ?? plain.replace(/ #.*/, '').trim(), [key]);
      own.set(key, value);
      if (!this.values.has(key)) scope.values.set(key, value);
    }
    return own;
  }

  /** @param path the keys that lead to `text`. */
  interpolated(text: string, path: readonly string[], depth: number = 0): string {
    if (depth > maxDepth) return '';
    const reference = /\$(?:\$|([a-z_]\w*)|\{([a-z_]\w*)(:?[-+?])?)/gi;
    let [result, end] = ['', 0];
    for (let found = reference.exec(text); found && result.length < maxLength; found = reference.exec(text)) {
      const [, bare, braced, operator = ''] = found;
      result += text.slice(end, found.index);
      end = braced ? closingBrace(text, reference.lastIndex) + 1 : reference.lastIndex;
      const argument = text.slice(reference.lastIndex, end - 1);
      const name = bare ?? braced;
      const value = name ? this.substitute(name, operator, () => this.interpolated(argument, path, depth + 1)) : '$';
      if (name && value === undefined) {
        // Without braces, the name may be the rest of a password that has a `$` in it.
        const shown = braced ?? path.at(-1) ?? '';
        this.unset.set(name, braced ? `\`${shown}\`` : `a variable in \`${shown}\``);
        if (!this.decisive.has(shown) && isDecisive(name, text, path)) this.decisive.add(shown);
      }
      result += value ?? '';
      reference.lastIndex = end;
    }
    return (result + text.slice(end)).slice(0, maxLength);
  }

  /** Undefined if the variable has neither a value nor a default. */
  private substitute(name: string, operator: string, argument: () => string): string | undefined {
    const value = this.values.get(name);
    const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
    if (operator.endsWith('+')) return isSet ? argument() : '';
    if (isSet) return value;
    return operator.endsWith('-') ? argument() : undefined;
  }
}

function closingBrace(text: string, start: number): number {
  for (let at = start, depth = 1; at < text.length; at++) {
    if (text[at] === '{') depth++;
    else if (text[at] === '}' && --depth === 0) return at;
  }
  return text.length;
}
