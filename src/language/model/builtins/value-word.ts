import { exactDuration } from '../../../base/units.ts';
import type { Bounds } from '../bounds.ts';
import { scheduleSource } from '../text/schedule-text.ts';
import { decimals, delayText, shareText } from '../text/value-text.ts';
import type { Distribution, Scheme, Value } from '../values.ts';
import type { Impact } from './impact.ts';
import { type Schedule, scheduleWords } from './schedules.ts';
import type { WordEntry } from './word.ts';

/** The loss rate of a link and the mean length of a burst. If `length` is null, losses are independent. */
export interface LossPattern {
  readonly share: number;
  readonly length: number | null;
}

/** The representation of each kind of value in an expanded system. The units are those of `Value`. */
interface PlainValues {
  readonly Duration: number;
  readonly Real: number;
  readonly Int: number;
  readonly Rate: number;
  readonly Bandwidth: number;
  readonly Size: number;
  readonly 'Distribution<Bandwidth>': Distribution;
  readonly Bool: boolean;
  readonly 'Distribution<Duration>': Distribution;
  readonly 'Real | List<Real>': Value;
  readonly 'Real | bursty(share, length)': LossPattern;
  readonly 'Set<Node>': Value;
  readonly 'List<List<Node>>': Value;
  readonly 'List<String>': Value;
  readonly 'Int?': number | null;
  readonly 'Size?': number | null;
  readonly String: string;
  readonly Scheme: Scheme;
  readonly Schedule: Schedule;
  /** The name of a message type, a timer or an event. */
  readonly Message: string;
  readonly Timer: string;
  readonly Event: string;
}

type NumberKind = 'Duration' | 'Real' | 'Int' | 'Rate' | 'Bandwidth' | 'Size';

/** An enumeration: maps each allowed keyword to its description. */
export type Choice = Readonly<Record<string, string>>;

/** The declaration of a named value, which is an attribute or an argument of a fault action. */
export type ValueWord = Impact & {
  readonly summary: string;
  /** An example value, as source text. */
  readonly example: string;
  readonly required?: true;
  /** Describes the behavior if the value is omitted, for cases that `default` cannot express. */
  readonly otherwise?: string;
} & (
    | { readonly takes: NumberKind; readonly allowed: Bounds; readonly default?: number }
    | {
        readonly takes: 'Distribution<Duration>' | 'Distribution<Bandwidth>' /** `allowed` applies only to a constant distribution. */;
        readonly allowed: Bounds;
        readonly default?: never;
      }
    | { readonly takes: 'Int?' | 'Size?'; readonly allowed: Bounds; readonly default?: never }
    | { readonly takes: 'Bool'; readonly default?: boolean }
    | { readonly takes: Choice; readonly default?: string }
    | { readonly takes: 'Schedule'; readonly default?: Schedule }
    | { readonly takes: 'Set<Node>' | 'List<List<Node>>' | 'List<String>' | 'String' | 'Scheme' | 'Event'; readonly default?: never }
    | { readonly takes: 'Real | List<Real>' | 'Real | bursty(share, length)' | 'Message' | 'Timer'; readonly default?: never }
  );

/** The declaration of an attribute. Only fault actions can take a message type or a timer. */
export type AttributeWord = Exclude<ValueWord, { readonly takes: 'Message' | 'Timer' }>;
export type AttributeWords = Readonly<Record<string, AttributeWord>>;

/** The expanded type of a value that is declared with this `takes`. For a choice, it is the union of the keywords. */
export type PlainValue<Takes> = Takes extends keyof PlainValues ? PlainValues[Takes] : Extract<keyof Takes, string>;

/** The values of all attributes of a declaration. An attribute that is omitted and has no default is null. */
export type ValuesOf<Words extends AttributeWords> = {
  readonly [Name in keyof Words]: PlainValue<Words[Name]['takes']> | (Words[Name] extends { readonly default: unknown } ? never : null);
};

/** Merges a union of value records into one record in which every field is optional. */
export type AnyOf<Values> = {
  readonly [Name in Values extends unknown ? keyof Values : never]?: Values extends { readonly [Each in Name]: infer Value }
    ? Value
    : never;
};

/** The declarations whose values can be printed back as source text, which is needed to print a scenario. */
export type WrittenWord = Exclude<ValueWord, { readonly takes: 'Real | List<Real>' | 'Real | bursty(share, length)' }>;

/** Prints the values that differ from their defaults as source text (`timeout: 1s`) that parses back to the same values. */
export function writtenValues(words: Readonly<Record<string, WrittenWord>>, values: object): readonly string[] {
  return Object.entries(words).flatMap(([name, word]) => {
    const value = (values as Readonly<Record<string, unknown>>)[name] ?? null;
    const isDefault = value === null || (word.default !== undefined && valueText(word, value) === valueText(word, word.default));
    return isDefault ? [] : [`${name}: ${valueText(word, value)}`];
  });
}

function valueText(word: WrittenWord, value: unknown): string {
  switch (word.takes) {
    case 'Duration':
      return exactDuration(value as number);
    case 'Distribution<Duration>':
      return delayText(value as Distribution);
    case 'Real':
      return 'isRatio' in word.allowed ? shareText(value as number) : decimals(value as number);
    case 'Rate':
      return `${decimals(value as number)}/s`;
    case 'Bandwidth':
      return `${decimals(value as number)}bps`;
    case 'Schedule':
      return scheduleSource(value as Schedule);
    default:
      return String(value);
  }
}

export function takesShare(word: ValueWord): boolean {
  return word.takes === 'Real | bursty(share, length)' || ('allowed' in word && word.allowed.isRatio === true);
}

/** The summary, followed by the default. */
export function summaryText(word: ValueWord): string {
  const otherwise = word.otherwise ?? (word.default === undefined ? undefined : valueText(word, word.default));
  return otherwise === undefined ? word.summary : `${word.summary} Default: ${otherwise}.`;
}

export function valueEntry(name: string, word: ValueWord): WordEntry {
  return { signature: `${name}: ${valuesText(word)}`, summary: summaryText(word), example: `${name}: ${word.example}` };
}

/** The type or the allowed keywords of a value, as shown in a signature. */
export function valuesText({ takes }: Pick<ValueWord, 'takes'>): string {
  if (takes === 'Schedule') {
    return Object.entries(scheduleWords)
      .map(([name, { number }]) => (number === undefined ? name : `${name}(${number})`))
      .join(' | ');
  }
  return typeof takes === 'string' ? takes : Object.keys(takes).join(' | ');
}
