import { counted } from '../../../base/units.ts';
import { ifDecided, type Work } from '../../../base/work.ts';
import type { Fix } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { isDomain } from '../../../language/model/domains.ts';
import type { GroupCode } from '../../../language/model/system-code.ts';
import type { FactsOptions } from '../../facts/facts.ts';
import { listUnreached } from './coverage.ts';
import { Assessor } from './exposure.ts';
import { Migration } from './migration.ts';
import type { SafeStake } from './safe-stake.ts';
import { findOrder } from './search.ts';
import { type Step, stepText } from './steps.ts';

/** Something that makes a safe order possible. */
export interface Remedy {
  readonly help: string;
  readonly fixes: readonly Fix[];
}

/** A quick fix that makes these the steps of the change. */
export function orderFix(migration: Migration, title: string, steps: readonly Step[], declarations: readonly string[] = []): Fix {
  const { span, kept, indent } = migration.change.layout;
  const lines = [...kept, ...declarations, ...steps.map((step) => stepText(migration, step))];
  return { title, edits: [{ span, text: lines.join(`\n${indent}`) }] };
}

export function orderText(migration: Migration, steps: readonly Step[]): string {
  return steps.map((step) => `\`${stepText(migration, step)}\``).join(', ');
}

/** The stake is written without separators, so that it can be copied into the change. */
export function stakeRemedy(migration: Migration, { step, node, stake, isLargest, needsCatchUp, through }: SafeStake): Remedy {
  const name = migration.nameOf(node);
  const scope = through === null ? '' : ` up to step ${through}`;
  const limit = `The ${isLargest ? 'largest' : 'smallest'} stake of \`${name}\` that would be safe${scope} is ${stake}`;
  const rest = through === null ? '' : ' A later step stays exposed.';
  const learning = `\`add ${name} as learner\`, then \`promote ${name}\``;
  if (needsCatchUp) return { help: `${limit}, if it catches up first: ${learning}.${rest}`, fixes: [] };
  if (step.kind === 'remove') return { help: `${limit}, so it can't leave yet.`, fixes: [] };
  const { value, nodes } = step.line ?? {};
  const isOwnLine = step.kind === 'set_stake' && value && nodes && migration.nodes(nodes).length === 1;
  const fixes = isOwnLine ? [{ title: `Change the stake to ${stake}`, edits: [{ span: value.span, text: String(stake) }] }] : [];
  return { help: `${limit}.${rest}`, fixes };
}

const ordinals: readonly string[] = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth'];

/**
 * Looks for the fewest temporary members with which a safe order exists: in the zones that are in use, then in other declared
 * zones, and last in zones that the system doesn't have yet. Each remedy is verified by a search of its own.
 */
export function remedyFor(migration: Migration, goal: readonly number[], options: FactsOptions, work: Work): Remedy | null {
  const { system, code, change, states } = migration;
  // Nothing says which stake a spare would have.
  if (migration.stakes.areCounted && migration.stakes.usual === null) return null;
  const taken = [...system.groups, ...system.zones, ...system.constants, ...system.quorums].map(({ name }) => name);
  const unique = (name: string, number = 1): string => {
    const candidate = number === 1 ? name : `${name}${number}`;
    if (taken.includes(candidate)) return unique(name, number + 1);
    taken.push(candidate);
    return candidate;
  };
  const [spares, invented] = [
    [unique('spare'), unique('spare')],
    [unique('another_zone'), unique('another_zone')],
  ] as const;
  const leaves = system.zones.filter((zone) => !isDomain(zone) && !system.zones.some(({ parent }) => parent === zone.index));
  const used = leaves.filter(({ nodes }) => [...states.start.voters, ...goal].some((node) => nodes.includes(node)));
  const further = [...leaves.filter((zone) => !used.includes(zone)).map(({ name }) => name), ...invented];
  const places: readonly (readonly (string | null)[])[] =
    used.length === 0
      ? [[null], [null, null]]
      : [...used.map(({ name }) => [name]), ...further.slice(0, -1).map((name) => [name]), further.slice(0, 2)];
  const { span, nameSpan } = change;
  for (const zones of places) {
    const groups = zones.map(
      (zone, at): GroupCode => ({
        name: spares[at] as string,
        size: null,
        placement: zone === null ? null : { spread: false, zones: [zone], span },
        attributes: [],
        span,
        nameSpan,
      }),
    );
    const added = invented.filter((name) => zones.includes(name)).map((name) => ({ name, parent: null, attributes: [], span, nameSpan }));
    const tried = new Migration({ ...code, zones: [...code.zones, ...added] }, states.original, {
      ...change,
      groups: [...change.groups, ...groups],
    });
    const found = ifDecided(() => findOrder(tried, new Assessor(tried, options, work), goal, true));
    if (found?.kind !== 'safe') continue;
    // A spare that no fault can reach proves nothing.
    if (listUnreached(tried, found.steps).some((node) => node >= system.nodes.length)) continue;
    const placeOf = (zone: string | null, at: number): string[] =>
      zone === null ? [] : invented.includes(zone) ? [`a ${ordinals[used.length + at] ?? 'further'} zone`] : [`zone \`${zone}\``];
    const where = joined(zones.flatMap(placeOf));
    const what = `${zones.length === 1 ? 'a spare' : 'two spares'}${where && ` in ${where}`}`;
    const declarations = groups.map(({ name, placement }) => `node ${name}${placement ? ` in ${placement.zones[0]}` : ''}`);
    return {
      help: `With ${what}, there is a safe order of ${counted(found.steps.length, 'step')}:${found.steps.map((step, at) => `\n  ${at + 1}. ${stepText(tried, step)}`).join('')}`,
      fixes: added.length > 0 ? [] : [orderFix(tried, `Use ${what}`, found.steps, declarations)],
    };
  }
  return null;
}
