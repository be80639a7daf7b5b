/** The features of the language that the differential test combines, and which of them each generated case has. */
import { Random } from '../../../src/base/random.ts';
import { hasRelays } from '../../../src/execution/simulator/network/relays.ts';
import type { Expression } from '../../../src/language/model/code.ts';
import type { System } from '../../../src/language/model/system.ts';
import { walkExpression, walkStatements } from '../../../src/language/model/walk.ts';

const faults = [
  'budget crash',
  'crash recovers',
  'crash loses unsynced',
  'crash loses all',
  'explore crashes',
  'budget outage',
  'outage recovers',
  'budget partition',
  'partition heals',
  'explore partitions',
  'budget omission',
  'budget loss',
  'budget duplicate',
  'explore duplicates',
  'budget timing',
  'timing pause',
  'explore pauses',
  'budget byzantine',
  'explore adversary',
] as const;

/** Each is named as `featuresIn` finds it in a checked system. */
export const features = [
  ...faults,
  'statement cancel-timer',
  'periodic timer',
  'random delay',
  'statement sync',
  'durable state',
  'trigger start',
  'trigger recover',
  'function choose',
  'random real',
  'name now',
  'name refusing',
  'name neighbors',
  'roles',
  'statement call-used',
  'statement assert',
  'statement match',
  'function sign',
  'forwarded call',
  'stored call',
  'link fifo',
  'link loss',
  'relays',
  'late gst',
  'call retries',
  'call any',
  'explore duration',
  'timeouts with duration',
  'explore liveness',
  'always after',
  'expect history',
  'expect reachable',
  'violated assert',
] as const;

export type Feature = (typeof features)[number];

/** Code that the explorer must either refuse or explore soundly. */
export const traps = ['stored delay', 'adversary draws', 'adversary reads the clock'] as const;
export type Trap = (typeof traps)[number];

const needs: Partial<Record<Feature, readonly Feature[]>> = {
  'crash recovers': ['budget crash'],
  'crash loses unsynced': ['budget crash', 'statement sync'],
  'crash loses all': ['budget crash', 'durable state'],
  'explore crashes': ['crash recovers'],
  'outage recovers': ['budget outage'],
  'partition heals': ['budget partition'],
  'explore partitions': ['partition heals'],
  'explore duplicates': ['budget duplicate'],
  'timing pause': ['budget timing'],
  'explore pauses': ['timing pause', 'explore duration'],
  'explore adversary': ['budget byzantine'],
  'statement sync': ['durable state'],
  'name now': ['explore duration'],
  'late gst': ['explore duration'],
  'always after': ['explore duration'],
  'timeouts with duration': ['explore duration', 'periodic timer'],
  'violated assert': ['statement assert'],
  'forwarded call': ['expect history'],
};

/** Combinations that the explorer refuses (DS1090). */
export const refused: readonly (readonly Feature[])[] = [
  ['call retries', 'explore liveness', 'explore duration'],
  ['explore liveness', 'name refusing'],
  ['budget outage', 'name refusing'],
  ['call retries', 'explore duration', 'timing pause'],
  ['call retries', 'explore duration', 'expect history'],
];

/** With everything that they need. */
export function completed(wanted: readonly Feature[]): ReadonlySet<Feature> {
  const all = new Set(wanted);
  for (const feature of all) {
    for (const needed of needs[feature] ?? []) all.add(needed);
    // The explorer can't make up signatures or calls for a Byzantine node, so these need a written adversary.
    if ((all.has('function sign') || all.has('forwarded call')) && all.has('budget byzantine')) all.add('explore adversary');
  }
  return all;
}

export function isAccepted(wanted: readonly Feature[]): boolean {
  const all = completed(wanted);
  if (all.has('crash loses all') && all.has('crash loses unsynced')) return false;
  return !refused.some((combination) => combination.every((feature) => all.has(feature)));
}

export const pairsOf = <T>(items: readonly T[]) => items.flatMap((a, at) => items.slice(at + 1).map((b) => [a, b] as const));
const keysOf = (wanted: readonly Feature[]) => pairsOf([...completed(wanted)].sort()).map((pair) => pair.join());

/** More kinds of faults than two make the state spaces too large. */
const isSmall = (wanted: readonly Feature[]) => [...completed(wanted)].filter((feature) => feature.startsWith('budget')).length <= 2;

/** Each feature alone, then a greedy cover of all pairs. */
function coveringCases(): readonly (readonly Feature[])[] {
  const cases: (readonly Feature[])[] = features.map((feature) => [feature]);
  const covered = new Set(cases.flatMap(keysOf));
  const gain = (wanted: readonly Feature[]) => keysOf(wanted).filter((key) => !covered.has(key)).length;
  for (const pair of pairsOf(features)) {
    if (covered.has(pair.toSorted().join()) || !isAccepted(pair)) continue;
    let wanted: readonly Feature[] = pair;
    while (wanted.length < 4) {
      const larger = features.map((feature) => [...wanted, feature]).filter((each) => isAccepted(each) && isSmall(each));
      wanted = larger.map((each) => ({ each, gain: gain(each) })).reduce((best, next) => (next.gain > best.gain ? next : best)).each;
    }
    for (const key of keysOf(wanted)) covered.add(key);
    cases.push(wanted);
  }
  return cases;
}

export const covering = coveringCases();

/** Features that meet in the same part of the explorer, where it takes more than two to go wrong. A case has the first two and others. */
const clusters: readonly (readonly Feature[])[] = [
  ['crash loses unsynced', 'explore crashes', 'trigger recover', 'trigger start', 'statement call-used', 'budget outage'],
  ['relays', 'explore liveness', 'budget crash', 'crash recovers', 'budget loss', 'budget partition', 'budget byzantine', 'budget outage'],
  ['expect history', 'budget byzantine', 'stored call', 'call retries', 'link fifo', 'durable state'],
  ['expect history', 'forwarded call', 'stored call', 'call retries', 'budget loss', 'link fifo', 'crash recovers'],
  ['timing pause', 'name now', 'always after', 'timeouts with duration', 'trigger start', 'crash recovers', 'partition heals'],
  ['expect reachable', 'statement assert', 'explore adversary', 'name refusing', 'trigger start', 'crash recovers'],
];

/** The cases after `covering` are random. */
export function caseOf(seed: number): { readonly wanted: ReadonlySet<Feature>; readonly trap: Trap | null } {
  const planned = covering[seed];
  if (planned) return { wanted: completed(planned), trap: null };
  const random = new Random(seed, 'features');
  const trap = seed % 10 === 0 ? traps[(seed / 10) % traps.length]! : null;
  const related = clusters[seed % clusters.length]!;
  const cluster = trap ? [] : [...related.slice(0, 2), ...random.shuffle(related.slice(2)).slice(0, 2)];
  const wanted: Feature[] = trap?.startsWith('adversary') ? ['explore adversary'] : [];
  for (const feature of [...cluster, features[random.nextInt(features.length)]!]) {
    if (isAccepted([...wanted, feature]) && isSmall([...wanted, feature])) wanted.push(feature);
  }
  return { wanted: completed(wanted), trap };
}

/** What a checked system and its first exploration really use, read from the model rather than from the generator. */
export function featuresIn(system: System): ReadonlySet<string> {
  const found = new Set<string>();
  const add = (feature: string, isUsed = true) => isUsed && found.add(feature);
  const visit = (expression: Expression) => {
    if (expression.kind === 'given') add(`name ${expression.name}`);
    if (expression.kind !== 'intrinsic') return;
    add(`function ${expression.name}`);
    add('random real', expression.name === 'random' && expression.type.kind === 'Real');
    add('random delay', expression.name === 'random' && expression.type.kind === 'Duration');
  };
  const protocols = system.deployments.map(({ protocol }) => system.protocols[protocol]!);
  for (const { handlers, functions, state, roles, messages, persistences, responses } of protocols) {
    for (const { body } of [...handlers, ...functions]) walkStatements(body, ({ kind }) => add(`statement ${kind}`), visit);
    for (const { condition } of responses) walkExpression(condition, visit);
    for (const { trigger, implied } of handlers) add(implied ? 'periodic timer' : `trigger ${trigger.kind}`);
    for (const { durable } of state) add('durable state', durable);
    for (const { type } of state) add('stored call', type.kind === 'Optional' && type.of.kind === 'Call');
    for (const { type } of messages.flatMap(({ fields }) => fields)) add('forwarded call', type.kind === 'Call');
    for (const { after } of persistences) add('always after', after !== null);
    add('roles', roles.length > 0);
  }
  const exploration = system.explorations[0]!;
  for (const budget of system.faultModels[exploration.faults ?? -1]?.budgets ?? []) {
    add(`budget ${budget.kind}`);
    add(`${budget.kind} recovers`, 'recovers' in budget && budget.recovers);
    add('partition heals', budget.kind === 'partition' && budget.for !== null);
    add('timing pause', 'pause' in budget && budget.pause !== undefined);
    if ('loses' in budget) add(`crash loses ${budget.loses}`);
  }
  for (const name of ['duration', 'step', 'timeouts', 'crashes', 'pauses', 'states'] as const)
    add(`explore ${name}`, exploration[name] !== null);
  for (const name of ['partitions', 'duplicates'] as const) add(`explore ${name}`, exploration[name] > 1);
  add('explore liveness', exploration.liveness);
  add('explore adversary', exploration.adversary === 'written');
  add('timeouts with duration', exploration.timeouts !== null && exploration.duration !== null);
  for (const { expect } of exploration.expectations) {
    add(`expect ${expect.kind}`);
    add(
      'violated assert',
      expect.kind === 'violated' && protocols.some(({ functions }) => functions.some(({ name }) => name === expect.property)),
    );
  }
  for (const { retries } of exploration.calls) add('call retries', retries > 0);
  for (const { targets } of exploration.calls) add('call any', targets.length > 1);
  for (const { fifo } of system.network.classes) add('link fifo', fifo);
  for (const { loss } of system.network.classes) add('link loss', loss > 0);
  add('relays', hasRelays(system));
  add('late gst', (system.timing.gst ?? 0) > 0);
  return found;
}
