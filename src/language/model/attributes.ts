import type { Span } from '../../base/source.ts';
import { formatBandwidth, formatDuration, formatNumber, formatRate, formatRatio, formatSize } from '../../base/units.ts';
import { type Bounds, bounds } from './bounds.ts';
import { isSchedule, scheduleWords } from './builtins/schedules.ts';
import type { AttributeWord, AttributeWords, ValuesOf } from './builtins/value-word.ts';
import type { ExpandContext } from './expand/context.ts';
import type { AttributeCode } from './system-code.ts';
import { scheduleOf } from './text/schedule-text.ts';
import type { Type } from './types.ts';
import type { Distribution, Value } from './values.ts';

type NameIn<Words> = Words extends unknown ? keyof Words & string : never;

/** Evaluates and validates a list of attributes in parentheses. An invalid attribute is reported and treated as absent. */
export class Attributes<Words extends AttributeWords> {
  private readonly byName = new Map<string, AttributeCode>();

  constructor(
    private readonly context: ExpandContext,
    private readonly words: Words,
    attributes: readonly AttributeCode[],
  ) {
    for (const attribute of attributes) this.byName.set(attribute.name, attribute);
  }

  /** The values of all attributes. Destructure the result and pass the rest to `allRead`, so that none is forgotten. */
  values(): ValuesOf<Words> {
    const { words } = this;
    const values: Record<string, unknown> = {};
    for (const name in words) {
      const word = words[name] as AttributeWord;
      values[name] = (this.byName.has(name) ? this.valueOf(name, word) : null) ?? word.default ?? null;
    }
    return values as ValuesOf<Words>;
  }

  span(name: NameIn<Words>): Span | null {
    return this.byName.get(name)?.span ?? null;
  }

  valueSpan(name: NameIn<Words>): Span | null {
    return this.byName.get(name)?.value.span ?? null;
  }

  isLiteral(name: NameIn<Words>): boolean {
    const value = this.byName.get(name)?.value;
    return value?.kind === 'literal' || (value?.kind === 'convert' && value.value.kind === 'literal');
  }

  private valueOf(name: string, word: AttributeWord): unknown {
    switch (word.takes) {
      case 'Duration':
      case 'Real':
      case 'Int':
      case 'Rate':
      case 'Bandwidth':
      case 'Size':
        return this.number(name, word.allowed);
      case 'Distribution<Duration>':
      case 'Distribution<Bandwidth>':
        return this.distribution(name, word.allowed);
      case 'Bool':
      case 'Real | List<Real>':
        return this.value(name);
      case 'Real | bursty(share, length)': {
        const share = this.number(name, bounds.probability);
        if (share === null || !this.byName.has('length')) return share === null ? null : { share, length: null };
        const length = this.number('length', bounds.burst);
        return length === null ? null : { share, length };
      }
      case 'Schedule': {
        const kind = this.value(name);
        if (typeof kind !== 'string' || !isSchedule(kind)) return null;
        const { number, allowed } = scheduleWords[kind];
        return scheduleOf(kind, number && allowed ? (this.number(`${name} ${number}`, allowed) ?? undefined) : undefined);
      }
      default:
        return this.value(name);
    }
  }

  private value(name: string): Value | undefined {
    const attribute = this.byName.get(name);
    return attribute && this.context.evaluate(attribute.value);
  }

  private number(name: string, allowed: Bounds): number | null {
    const attribute = this.byName.get(name);
    if (!attribute) return null;
    const value = this.value(name);
    if (value === undefined) return null;
    const number = typeof value === 'object' && value?.kind === 'constant' ? value.value : value;
    if (typeof number !== 'number') return null;
    return checked(this.context, name, number, allowed, attribute.value.span, attribute.value.type) ? number : null;
  }

  private distribution(name: string, allowed: Bounds): Distribution | null {
    const attribute = this.byName.get(name);
    if (!attribute) return null;
    const found = this.context.distribution(attribute.value);
    if (found?.kind !== 'constant') return found ?? null;
    return checked(this.context, name, found.value, allowed, attribute.value.span, attribute.value.type) ? found : null;
  }
}

/** A compile-time check that the caller has destructured every attribute: it accepts only an empty rest object. */
export function allRead(_unread: Readonly<Record<string, never>>): void {}

/** Returns whether a number is within its bounds. If it is not, reports DS2002 with the number in the unit of its type. */
export function checked(context: ExpandContext, name: string, value: number, allowed: Bounds, span: Span, type?: Type): boolean {
  if (allowed.holds(value)) return true;
  context.report('DS2002', 'error', span, `\`${name}\` must be ${allowed.allowed}, but it is ${withUnit(value, allowed, type)}.`, {
    numbers: { [name]: value },
  });
  return false;
}

export function withUnit(value: number, allowed: Bounds, type?: Type): string {
  if (allowed.isRatio) return formatRatio(value);
  const kind = type?.kind === 'Distribution' ? type.of.kind : type?.kind;
  if (kind === 'Duration') return formatDuration(value);
  if (kind === 'Size') return formatSize(value);
  if (kind === 'Rate') return formatRate(value);
  return kind === 'Bandwidth' ? formatBandwidth(value) : formatNumber(value);
}
