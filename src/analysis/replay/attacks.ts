import { setText } from '../../base/set-text.ts';
import { durationLiteral } from '../../base/units.ts';
import type { Attack, Replay, ReplayFault } from '../../findings/replay.ts';
import type { Requirement, Sentence } from '../../language/model/code.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { goneNodes, noFaults } from '../../theory/quorums/fault-sets.ts';
import type { Violation } from '../engine/index.ts';
import { takeHalf } from '../facts/even-split.ts';
import type { Facts } from '../facts/facts.ts';
import { firstNumber, hintsOf } from '../rules/hints.ts';
import { WitnessFaults } from './witness-faults.ts';

/* The replay of a requirement whose comment in the library describes an attack. CONTRIBUTING.md lists the labels. */

/** All seeds together send about this many messages at most. */
const maxMessages = 6_000_000;
const usualTries = 50;
const maxSeeds = 1000;

/** With so many harms expected, 19 of 20 replays show one. Below `fewestHarms`, most show none. */
const enoughHarms = 3;
const fewestHarms = 0.7;

/** Replaces the faults of the usual replay, and says how to run it. */
export function withAttack(replay: Replay, { requirement, failure, facts }: Violation): Replay {
  const { measure } = replay;
  const hint = (label: string): Sentence | undefined => hintsOf(requirement, label)[0];
  const number = (label: string): number | null => firstNumber(hint(label), facts);
  const duration = number('Duration');
  if (duration === null || !failure.isFalse) return replay;
  if (measure.kind !== 'lost_writes' && measure.kind !== 'invariants' && measure.kind !== 'downtime') return replay;
  if (failure.cause.kind === 'available' && failure.cause.loss.how !== 'too-few') return replay;
  // The chance is for all faults that the budgets allow, not for the fewest that violate the requirement.
  const isSplit = failure.used.has('longest_partition');
  const spent = isSplit ? noFaults : (facts.reaching(failure.used) ?? failure.counted ?? facts.quantity('faulty')?.faults ?? noFaults);
  const adversary = hint('Adversary')?.join('');
  const faults = new WitnessFaults(facts.system, facts.model)
    .of({ faults: spent, sides: isSplit ? [takeHalf(facts.system, facts.deployment.members)] : [] }, 'late', adversary ? 'lie' : 'silence')
    .map((fault): ReplayFault => (fault.kind === 'byzantine' && adversary ? { ...fault, adversary } : fault));
  if (faults.length === 0) return replay;
  const gone = new Set([...goneNodes(facts.system, spent), ...spent.slow]);
  const repeats = hintsOf(requirement, 'Repeats');
  const lines = (label: string): string[] => hintsOf(requirement, label).map((line) => writeHint(line, facts, gone));
  const chance = number('Chance');
  const attack: Attack = {
    property: lines('Breaks')[0] ?? null,
    expectation: lines('Expect')[0] ?? null,
    chance: chance === null ? null : { value: chance, unit: hint('Chance')?.slice(1).join('').trim() ?? '' },
    seeds: seedsFor(chance, number('Tries') ?? 1, number('Messages') ?? 0),
    start: number('Start') ?? 0,
    duration: Math.ceil(duration),
    actions: lines('Action').flatMap((line, at) => Array<string>(firstNumber(repeats[at] ?? repeats[0], facts) ?? 1).fill(line)),
  };
  return { ...replay, faults, measure: { ...measure, attack } };
}

/** Whether its comment describes a drill. */
export function hasPromise(requirement: Requirement): boolean {
  return ['Promise', 'Keeps'].some((label) => hintsOf(requirement, label).length > 0);
}

/** `tries` and `messages` are those of one run. */
function seedsFor(chance: number | null, tries: number, messages: number): Attack['seeds'] {
  const wanted = Math.ceil(Math.max(usualTries, enoughHarms / (chance ?? 1)) / tries);
  const seeds = Math.max(1, Math.min(wanted, maxSeeds, Math.floor(maxMessages / messages)));
  if (chance !== null && chance * tries * seeds < fewestHarms) return 'too-rare';
  return messages > 4 * maxMessages ? 'too-large' : seeds;
}

/** A hint as source text. `gone` has the faulty nodes. */
export function writeHint(line: Sentence, facts: Facts, gone: ReadonlySet<number>): string {
  const { called, members, roles } = facts.deployment;
  const sets = new Map<string, readonly number[]>([
    ['members', members],
    ['faulty', members.filter((node) => gone.has(node))],
    ['correct', members.filter((node) => !gone.has(node))],
    ...roles.map(({ name, nodes }) => [name, nodes] as const),
  ]);
  const pieces = line.map((piece) => {
    if (typeof piece === 'string') return piece;
    const value = firstNumber([piece], facts) ?? 0;
    return piece.value.type.kind === 'Duration' ? durationLiteral(Math.ceil(value)) : `${value}`;
  });
  return pieces.join('').replace(/\$(\w+)(?:\[(-?\d+)\])?(?=(\.?))/g, (whole, name: string, index: string | undefined, dot: string) => {
    const nodes = sets.get(name);
    if (!nodes) return name === 'run' ? called : whole;
    const names = nodeNames(facts.system, nodes);
    if (index !== undefined) return names.at(Number(index)) ?? whole;
    return dot || roles.some((role) => role.name === name) ? `{${names.join(', ')}}` : setText(names);
  });
}
