import { describe, expect, test } from 'vitest';
import {
  callAttributes,
  linkAttributes,
  nodeAttributes,
  scenarioAttributes,
  scenarioCallAttributes,
  timingModels,
  zoneAttributes,
} from '../../../../src/language/model/builtins/attributes.ts';
import { faultWords } from '../../../../src/language/model/builtins/faults.ts';
import { linkShapeEntries, linkShapeWords } from '../../../../src/language/model/builtins/link-shapes.ts';
import { scalingAttributes } from '../../../../src/language/model/builtins/load-attributes.ts';
import { scheduleEntries } from '../../../../src/language/model/builtins/schedules.ts';
import type { ValueWord } from '../../../../src/language/model/builtins/value-word.ts';
import { sourcesOf } from '../../../../src/language/model/sources.ts';
import { costOf } from '../../../../src/output/report/comparison.ts';
import { deploymentCards } from '../../../../src/pipeline/cards.ts';
import { checkedText, runText } from './run-text.ts';

/* Each attribute is put into a small system with its example. What changes neither findings, cards nor runs does nothing. */

interface Places {
  readonly scaling?: string;
  readonly shards?: string;
  readonly zone?: string;
  readonly node?: string;
  readonly link?: string;
  readonly shape?: string;
  readonly timing?: string;
  readonly budget?: string;
  readonly call?: string;
  readonly one?: string;
  readonly scenario?: string;
  readonly isHeavy?: boolean;
  readonly refuses?: boolean;
}

const inParentheses = (attributes = ''): string => (attributes === '' ? '' : ` (${attributes})`);
const behind = (attributes = ''): string => (attributes === '' ? '' : ` with (${attributes})`);

const busyService =
  'workload Visits { call Page with (rate: 860/s) }  service Page { needs serving(replica)  requires mean(latency) <= 1ms }';

const text = ({
  scaling,
  shards,
  zone,
  node,
  link,
  shape,
  timing,
  budget = 'crash 1 of replica',
  call,
  one,
  scenario,
  isHeavy,
  refuses,
}: Places): string => `
protocol Store {
  quorum Majority = weighted(members, floor(weight(members) / 2) + 1)
  requires safety intersect(Majority)
  requires liveness available(Majority)
  requires liveness n <= peak_members
  solves consensus
  ${shards === undefined ? '' : `shards members with (${shards})`}
  ${scaling === undefined ? '' : `scales with (${scaling})`}
  message Copy(value: Int) with (payload: 20KB${isHeavy ? ', cpu: 1ms' : ''})
  timer beat
  durable value = 0
  on start { set beat after 40ms }
  on recover { set beat after 40ms }
  on timeout beat { broadcast Copy(value: value + floor(now / 10ms))  if value mod 3 == 0 { sync }  set beat after 40ms }
  on m: Copy { value = value + m.value mod 7 + 1 }
  operation Put(value: Int${isHeavy ? ', body: String = ""' : ''}): ${refuses ? 'Bool' : 'Int'}
  on op: Put { value = value + op.value + floor(weight(members))  reply ${refuses ? 'false' : 'value'} }
}
${scenario === undefined ? '' : 'protocol Clock { timer tick every 100ms  var ticks = 0  on timeout tick { ticks += 1 } }'}
system Shop {
  zone eu${inParentheses(zone)}
  zone us
  node replica[8] across [eu, us]${inParentheses(node)}
  node client
  link ${shape ?? 'mesh(replica)'}${behind(link)}
  link client -- replica with (latency: exponential(100ms), loss: 5%${link?.includes('metric') ? ', metric: 1' : ''})
  timing ${timing ?? 'partially_synchronous(delay: 1s)'}
  faults Some { ${budget} }
  run Store on replica
  ${scenario === undefined ? '' : 'run Clock on client  backup old of Store in eu (every: 1s, restore: 100ms)  faults Bug { corrupt Store }'}
  ${scenario === undefined ? '' : 'service Kept { needs Store }'}
  ${/\bcapacity/.test(node ?? '') ? 'service Front { needs serving(1500/s, replica) }' : ''}
  ${/cpu: 9ms/.test(node ?? '') ? busyService : ''}
  workload Writes on client { call Put(value: unique${isHeavy ? ', body: payload(1KB)' : ''}) to any(replica)${behind(call ?? 'rate: 20/s')} }
  scenario Example under Some (${scenario ?? 'duration: 3s, seeds: 1'}) {
    at 0s chaos(rate: 3/s)
    ${scenario === undefined ? '' : 'at 1500ms corrupt(Store)  expect success(Put) >= 1%  expect downtime(Kept) <= 1min'}
    at 1s call Put(value: 3) from client to ${refuses ? 'any(replica)' : 'replica[0]'}${behind(one)}
    ${one === undefined || refuses ? '' : 'at 900ms loss(client, replica, for: 1s)'}
    ${refuses ? 'expect success(Put) >= 1%' : ''}
  }
}`;

const known = new Map<string, string>();

/** All that the tool says of a system. */
function told(places: Places): string {
  const said = known.get(text(places)) ?? tell(places);
  known.set(text(places), said);
  return said;
}

function tell(places: Places): string {
  const { findings, systems } = checkedText(text(places));
  const cards = systems.flatMap(({ code }) => [...deploymentCards(code, { effort: 1 })].map(({ sections }) => sections));
  const runs = runText(text(places)).flatMap((result) => [
    ...result.runs.map(({ seed, digest }) => `${seed} ${digest}`),
    ...result.verdicts.flatMap(({ measured = [] }) => measured.map(({ value }) => `${value}`)),
  ]);
  const said = findings.map(({ code, message, numbers }) => ({ code, message, numbers }));
  // The total is what `analyze --compare` shows.
  const costs = systems.map(({ system }) => costOf({ groups: system?.groups ?? null }));
  // These are what `audit` looks up in the infrastructure.
  const sources = systems.map(({ system }) => system && [sourcesOf(system), system.zones.map(({ source }) => source)]);
  return JSON.stringify({ said, cards, runs, costs, sources });
}

interface Place {
  readonly name: string;
  readonly words: Readonly<Record<string, ValueWord>>;
  readonly at: (attributes: string) => Places;
  /** What an attribute says nothing without. */
  readonly besides?: Readonly<Record<string, string>>;
}

const { serial, crosstalk, capacity } = scalingAttributes;

const { forwards, cores, virtual, ...ofNodes } = nodeAttributes;
const { metric, reroute, ...ofLinks } = linkAttributes;
const { bundle, fails, ...ofCalls } = callAttributes;
const { fails: failsOnce, ...ofSingleCalls } = scenarioCallAttributes;

const ofDraws = ['chosen', 'risk'];

const places: readonly Place[] = [
  { name: 'a zone', words: zoneAttributes, at: (zone) => ({ zone }) },
  { name: 'a node group', words: ofNodes, at: (node) => ({ node }), besides: { workers: 'cpu: 9ms', queue: 'cpu: 9ms' } },
  { name: 'a link', words: ofLinks, at: (link) => ({ link }), besides: { fifo: 'latency: exponential(100ms)' } },
  { name: 'a node in a ring', words: { forwards, cores }, at: (node) => ({ node, shape: 'ring(replica)', isHeavy: true }) },
  {
    name: 'a node with dependencies',
    words: { virtual },
    at: (node) => ({
      shape: `mesh(replica)  node ledger${inParentheses(node)}  dependencies of ledger { needs majority(replica) }
        link ledger -- replica  service Books { needs ledger }`,
      budget: 'crash 1 of replica + ledger',
    }),
  },
  { name: 'a link in a ring', words: { metric, reroute }, at: (link) => ({ link, shape: 'ring(replica)' }) },
  { name: 'a call with a payload', words: { bundle }, at: (call) => ({ call, isHeavy: true }), besides: { bundle: 'rate: 50/s' } },
  { name: 'a refused call of a workload', words: { fails }, at: (call) => ({ call, refuses: true }) },
  {
    name: 'a refused call of a scenario',
    words: { fails: failsOnce },
    at: (one) => ({ one, refuses: true }),
    besides: { fails: 'timeout: 500ms, retries: 3' },
  },
  // test/analysis/facts/shares.test.ts compares the effects of the other attributes with runs.
  {
    name: 'a protocol that scales',
    words: { serial, crosstalk, capacity },
    at: (scaling) => ({ scaling }),
  },
  {
    name: 'a call of a workload',
    words: ofCalls,
    at: (call) => ({ call }),
    besides: { arrival: 'rate: 20/s', retries: 'timeout: 8ms', limit: 'rate: 100/s' },
  },
  {
    name: 'a call of a scenario',
    words: ofSingleCalls,
    at: (one) => ({ one }),
    besides: { timeout: 'retries: 3', retries: 'timeout: 100ms' },
  },
  {
    name: 'a scenario',
    words: scenarioAttributes,
    at: (scenario) => ({ scenario: `duration: 2s, ${scenario}`, shards: 'copies: 3, policy: any' }),
  },
  ...Object.entries(timingModels).map(([name, words]): Place => ({ name, words, at: (timing) => ({ timing: `${name}(${timing})` }) })),
  ...Object.entries(faultWords).flatMap(([kind, { attributes: words }]): Place[] => {
    const budget = kind === 'partition' ? kind : `${kind} ${kind === 'outage' ? '1 of [eu, us]' : '4 of replica'}`;
    const own = Object.fromEntries(Object.entries(words).filter(([name]) => !ofDraws.includes(name)));
    const drawn = Object.fromEntries(Object.entries(words).filter(([name]) => ofDraws.includes(name)));
    const at = (attributes: string): Places => ({
      budget: `${budget}${behind(attributes)}`,
      ...(kind === 'slow' && { node: 'cpu: 9ms' }),
    });
    const withGoal = (attributes: string): Places => ({ ...at(attributes), shape: 'ring(replica)  requires worst_diameter <= 1' });
    return [
      { name: `a ${kind} budget`, words: own, at, besides: { delays: 'for: 300ms' } },
      { name: `a ${kind} budget, for a goal`, words: drawn, at: withGoal, besides: { risk: 'chosen: random' } },
    ];
  }),
  ...Object.entries(linkShapeWords).map(([shape, { nodes, options }]): Place => {
    const ends = nodes.map((place) => (place === 'hub' ? 'replica[0]' : 'replica')).join(', ');
    return {
      name: `the shape ${shape}`,
      words: options,
      at: (given) => ({ shape: `${shape}(${ends}${given === '' ? '' : `, ${given}`})` }),
    };
  }),
];

describe.each(places.filter(({ words }) => Object.values(words).some(({ required }) => !required)))(
  'of $name',
  ({ name, words, at, besides = {} }) => {
    const required = Object.entries(words).flatMap(([name, word]) =>
      word.required && name !== 'duration' ? [`${name}: ${word.example}`] : [],
    );
    // Whether a slow node gets fast again matters to nothing yet.
    const optional = Object.entries(words).filter(
      ([attribute, word]) => !word.required && !(name === 'a slow budget' && attribute === 'recovers'),
    );

    test.each(optional)('%s does something', (attribute, { example }) => {
      const others = besides[attribute] === undefined ? required : [...required, besides[attribute]];
      expect(told(at([...others, `${attribute}: ${example}`].join(', ')))).not.toBe(told(at(others.join(', '))));
    });
  },
);

test.each(Object.entries(scheduleEntries).filter(([name]) => name !== 'latency'))('the schedule %s does something', (name, { example }) => {
  const budget = name === 'rewinding' ? 'byzantine 2 of replica with (colludes: true)' : 'crash 1 of replica';
  expect(told({ budget, scenario: `duration: 2s, seeds: 1, ${example}` })).not.toBe(told({ budget, scenario: 'duration: 2s, seeds: 1' }));
});

test.each(Object.entries(faultWords))('the budget %s does something', (_, { example }) => {
  expect(told({ budget: example })).not.toBe(told({ budget: '' }));
});

test.each(Object.entries(linkShapeEntries))('the example of the shape %s is right', (_, { example }) => {
  checkedText(text({ shape: example.replace(/^link /, '') }));
});
