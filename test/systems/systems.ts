/* The generator as a fast-check arbitrary. A failing system shrinks by losing one part at a time, as long as it stays valid. */
import * as fc from 'fast-check';
import { allLines, type Design, partsOf } from './design.ts';
import { Dice } from './dice.ts';
import { draw } from './draw.ts';
import { drawTiered, type Purpose } from './draw-tiered.ts';
import { drawWhole } from './draw-whole.ts';
import type { Feature } from './features.ts';
import { textOf } from './print.ts';
import { packedTextOf } from './print-parts.ts';
import { answersOf } from './verdicts.ts';

/** The errors that say that the text makes no sense, rather than that the system is weak. */
export function languageErrorsOf(design: Design): string[] {
  try {
    return answersOf(design).errors.flatMap(({ code, message }) => (code < 'DS2100' ? `${code} ${message}` : []));
  } catch (error) {
    // `check` throws a plain error with the findings if there is no system. Anything else is a crash.
    if (error instanceof Error && error.constructor === Error) return [error.message];
    throw error;
  }
}

export const isValid = (design: Design) => languageErrorsOf(design).length === 0;

/** The properties that may be null. */
const optional = new Set(
  'rates region weight place failover availability downtime serves from rto rpo maxLag recovers loses length under cache keys timeout retries'.split(
    ' ',
  ),
);

function* simpler(value: unknown, key = ''): Generator<unknown> {
  if (value === null) return;
  if (optional.has(key)) yield null;
  if (typeof value === 'number') yield* smaller(value, key);
  else if (Array.isArray(value)) {
    for (const at of value.keys()) yield value.toSpliced(at, 1);
    for (const [at, item] of value.entries()) for (const other of simpler(item)) yield value.with(at, other);
  } else if (typeof value === 'object') {
    if ('of' in value) yield* value.of as unknown[];
    for (const [name, field] of Object.entries(value).toReversed())
      for (const other of simpler(field, name)) yield { ...value, [name]: other };
  }
}

function smaller(value: number, key: string): number[] {
  if (key === 'spelling' || key === 'packing') return value === 0 ? [] : [0];
  if (key === 'mtbf' || key === 'capacity' || key === 'rate') return [];
  return [...new Set([1, Math.ceil(value / 2), value - 1])].filter((other) => other >= 1 && other < value);
}

/** The language accepts a `failover` with one node group, but that means something else. */
const hasAlternatives = (design: Design) =>
  allLines(design).every(({ need }) => partsOf(need).every((part) => !('of' in part) || part.kind === 'grace' || part.of.length > 1));

class Systems extends fc.Arbitrary<Design> {
  constructor(private readonly drawDesign: (dice: Dice) => Design) {
    super();
  }

  generate(random: fc.Random): fc.Value<Design> {
    return this.printable(this.drawDesign(new Dice(random)));
  }

  canShrinkWithoutContext(_: unknown): _ is Design {
    return false;
  }

  shrink(design: Design): IteratorObject<fc.Value<Design>> {
    return (simpler(design) as Generator<Design>)
      .filter((other) => hasAlternatives(other) && isValid(other))
      .map((other) => this.printable(other));
  }

  /** Makes fast-check show a counterexample as source text. */
  private printable(design: Design): fc.Value<Design> {
    return new fc.Value(Object.defineProperty(design, fc.toStringMethod, { value: () => `\n${packedTextOf(design)}\n` }), undefined);
  }
}

/** Whatever the generator writes. One test shows that the language accepts all of it, so tests that edit it needn't check it first. */
export const draftsWithout = (...features: Feature[]): fc.Arbitrary<Design> => new Systems((dice) => draw(dice, features));

export const drafts = draftsWithout();

export const systemsWithout = (...features: Feature[]): fc.Arbitrary<Design> => draftsWithout(...features).filter(isValid);

export const systems = systemsWithout();

/** Systems with any constructs, whose nodes are hosts on a network of routers. */
export const wholeDesigns: fc.Arbitrary<Design> = new Systems(drawWhole);

/** Whole designs with more nodes and faults, but only the constructs that `reference/situations.ts` knows. */
export const tieredDesigns = (purpose: Purpose): fc.Arbitrary<Design> => new Systems((dice) => drawTiered(dice, purpose));

const timedRun = /run (Vote|Pair)\(takes: \d+s\)/;

/** A system with two alternatives, and each of them as a system of its own. */
export const comparisons = drafts
  .map(textOf)
  .filter((text) => timedRun.test(text))
  .map((text) => ({ text: text.replace(timedRun, '$& or $1(takes: 77s)'), apart: [text, text.replace(timedRun, 'run $1(takes: 77s)')] }));
