import { uniqueBy } from '../../base/unique-by.ts';
import type { Proposal, Replay, ReplayFault } from '../../findings/replay.ts';
import type { System } from '../../language/model/system.ts';

/*
 * Shows that two quorums with no correct member in common can decide differently. Their common members run as twins, with one copy for
 * each quorum (Bano et al., OPODIS 2021).
 */

export interface Fork {
  readonly faults: readonly ReplayFault[];
  readonly proposals: readonly Proposal[];
}

type Member = System['nodes'][number];
type Quorums = NonNullable<Replay['quorums']>;
/** The correct members of each quorum. */
type Sides = readonly [readonly string[], readonly string[]];

/**
 * The attacks, the one that needs least first. In the first, a twin proposes to both sides. If a correct member leads instead, the
 * messages between the sides have to be late until the other side has replaced it.
 * @param lateness for how long those messages may wait, in ns.
 */
export function listForks(quorums: Quorums, members: readonly Member[], lateness: number): Fork[] {
  const shared = quorums[0].filter((node) => quorums[1].includes(node));
  const sides = chooseSides(quorums, members);
  const [caller] = sides[0];
  if (caller === undefined || sides[1].length === 0) return [];
  const lie = ([, deceives]: Sides): ReplayFault[] =>
    shared.length > 0 ? [{ kind: 'byzantine', nodes: shared, attack: 'lie', adversary: 'twins', deceives, at: 0, lasts: null }] : [];
  const hold = (ends: Sides): ReplayFault => ({ kind: 'hold', sides: ends, at: 0, lasts: lateness });
  // A twin makes up a rival value only for the call of a correct node.
  const byTwin = shared.slice(0, 1).map((to): Fork => ({ faults: lie(sides), proposals: [{ from: caller, to }] }));
  const apart = uniqueBy([sides, interleave(sides, members)], String).map(
    ([one, other]): Fork => ({
      faults: [...lie([one, other]), hold([one, other]), hold([other, one])],
      proposals: [...one.slice(0, 1), ...other.slice(0, 1)].map((node) => ({ from: node, to: node })),
    }),
  );
  return lateness > 0 ? [...byTwin, ...apart] : byTwin;
}

/** The members of neither quorum join the smaller side, because a fork only shows in correct members. */
function chooseSides([first, second]: Quorums, members: readonly Member[]): Sides {
  const one = first.filter((node) => !second.includes(node));
  const other = second.filter((node) => !first.includes(node));
  for (const { name } of members)
    if (!first.includes(name) && !second.includes(name)) (one.length <= other.length ? one : other).push(name);
  return sortSides([one, other], members);
}

/** Members of equal weight trade places, so that leaders who take turns soon reach each side. Most quorums don't tell them apart. */
function interleave([one, other]: Sides, members: readonly Member[]): Sides {
  const correct = members.filter(({ name }) => one.includes(name) || other.includes(name));
  const moved = [...Map.groupBy(correct, ({ group, weight }) => `${group} ${weight}`).values()].flatMap((alike) => {
    const count = alike.filter(({ name }) => other.includes(name)).length;
    const countBefore = (at: number): number => Math.floor((at * count) / alike.length);
    return alike.filter((_, at) => countBefore(at + 1) > countBefore(at)).map(({ name }) => name);
  });
  return sortSides([[...one, ...other].filter((name) => !moved.includes(name)), moved], members);
}

function sortSides([one, other]: Sides, members: readonly Member[]): Sides {
  const names = members.map(({ name }) => name);
  return [names.filter((name) => one.includes(name)), names.filter((name) => other.includes(name))];
}
