/* Finds lines that both judges drop: if one line that a goal depends on is absurd, the ✓ must go, and the run must fail. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replaysOf, resultsOf } from '../support/replays.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { type Design, named, requiredLeavesOf, type Service } from './design.ts';
import { runnableTextOf } from './runnable.ts';
import { draftsWithout, isValid } from './systems.ts';

/** The lines that surround a generated service with callers, a goal and a run. */
interface Setting {
  readonly rate: number;
  readonly timeout: string;
  readonly network: string;
  readonly faults: string;
  readonly actions: string;
}

const usual: Setting = { rate: 4, timeout: '1s', network: '', faults: 'loss 0%', actions: '' };

const behindRelays = `node relay[2] (forwards: true)  link mesh(nodes \\ client)  link client -- relay`;

/** For each kind of line, its sane and its absurd form. `group` is a node group that every request must reach. */
const lines: Readonly<Record<string, (isAbsurd: boolean, group: string, size: number) => Partial<Setting>>> = {
  'all messages lost': (isAbsurd) => ({ faults: `loss ${isAbsurd ? 100 : 0}%` }),
  'the messages of the client lost': (isAbsurd) => ({ faults: `loss ${isAbsurd ? 100 : 0.001}% on client` }),
  'the messages of a need lost': (isAbsurd, group) => ({ faults: `loss ${isAbsurd ? 100 : 0.001}% on ${group}` }),
  'a channel that loses almost all': (isAbsurd) => ({ network: `channel nodes -> client with (loss: ${isAbsurd ? 99 : 0.001}%)` }),
  'a lossy link behind relays': (isAbsurd) => ({ network: `${behindRelays} with (loss: ${isAbsurd ? 99 : 0.001}%)` }),
  'a slow channel': (isAbsurd) => ({ network: `channel client -- nodes with (latency: ${isAbsurd ? '1h' : '1ms'})` }),
  'all relays down': (isAbsurd) => ({
    network: behindRelays,
    faults: `crash ${isAbsurd ? 2 : 1} of relay`,
    actions: `crash(${isAbsurd ? 'relay' : 'relay[0]'})`,
  }),
  'all nodes of a need lie': (isAbsurd, group, size) =>
    isAbsurd ? { faults: `byzantine ${size} of ${group}`, actions: `byzantine(${group}, collude)` } : {},
  'a thousand times the load': (isAbsurd) => ({ rate: isAbsurd ? 4000 : 4 }),
  'no time for an answer': (isAbsurd) => ({ timeout: isAbsurd ? '1ns' : '1s' }),
};

/** No budget allows these, so only the run has to fail. */
const actions = ['loss(client, nodes)', 'delay(client, nodes, 1h)', 'hold(nodes, client, for: 1h)', 'slow(client, nodes, 100000)'];

/** A plain node group that the service calls in any case. */
function findCalledGroup(design: Design, { lines }: Service) {
  const leaves = lines.flatMap(({ edge, need }) => (edge === 'needs' || edge === 'verifies' ? requiredLeavesOf(need) : []));
  const isCalled = (name: string) =>
    leaves.every((leaf) => leaf.name !== name || leaf.kind !== 'called' || (leaf.calls >= 1 && !leaf.cache));
  return leaves.flatMap(({ name }) => (isCalled(name) && named(design.groups, name)) || [])[0];
}

/** One goal is left, and only the lines of a setting give it faults and callers. */
function strip(design: Design): Design {
  const services = design.services.map((each, at) => ({
    ...each,
    survives: [],
    availability: null,
    downtime: null,
    serves: null,
    loadGoals: at === 0 ? ['success >= 90%'] : [],
  }));
  const groups = design.groups.map((each) => ({ ...each, extras: ['cpu: 1ms'] }));
  return { ...design, services, groups, models: [], traffic: [], scenery: [] };
}

const bases = draftsWithout('products', 'accepts', 'routes', 'extras', 'yearly')
  .map(strip)
  .filter((design) => findCalledGroup(design, design.services[0]!) !== undefined && isValid(design));

function judge(design: Design, changes: Partial<Setting>) {
  const { rate, timeout, network, faults, actions } = { ...usual, ...changes };
  const { name } = design.services[0]!;
  const text = runnableTextOf(design).replace(
    /\}$/,
    `node client  ${network}
    faults Some { ${faults} }
    workload users on client { call ${name} with (rate: ${rate}/s, arrival: constant, timeout: ${timeout}) }
    scenario Run under Some (duration: 5s, seeds: 1) { ${actions}  expect success(${name}) >= 90% }\n}`,
  );
  const { checked } = replaysOf(text);
  const { holds, meetsLoadGoals } = checked.services[0]!;
  const isListed = checked.caveats.some((each) => 'gap' in each && each.gap?.name === 'service-fault');
  return {
    text,
    hasTick: checked.findings.every(({ severity }) => severity !== 'error') && holds === true && meetsLoadGoals === true,
    isListed,
    passesRun: () => resultsOf(checked.code)[0]!.verdicts.every(({ passed }) => passed),
  };
}

const cases = casesOf(scaleToSample(300), 6);

test.each(Object.entries(lines))('with %s, the ✓ goes and the run fails', async (_, write) => {
  let tried = 0;
  await fc.assert(
    fc.property(fc.noShrink(bases), (design) => {
      const { name, size } = findCalledGroup(design, design.services[0]!)!;
      const sane = judge(design, write(false, name, size));
      if (!sane.hasTick) return;
      tried++;
      expect(sane.passesRun(), sane.text).toBe(true);
      const absurd = judge(design, write(true, name, size));
      expect(absurd.hasTick && !absurd.isListed, absurd.text).toBe(false);
      expect(absurd.passesRun(), absurd.text).toBe(false);
    }),
    cases,
  );
  expect(tried).toBeGreaterThan(cases.numRuns / 10);
});

test.each(actions)('the run fails after %s', async (action) => {
  await fc.assert(
    fc.property(fc.noShrink(bases), (design) => {
      const { text, passesRun } = judge(design, { faults: 'loss 100% on idle', network: 'node idle', actions: action });
      expect(passesRun(), text).toBe(false);
    }),
    casesOf(scaleToSample(100), 3),
  );
});
