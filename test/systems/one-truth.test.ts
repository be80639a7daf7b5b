/* A run has one truth. The judge reads only the trace: the rows of the requests, and the replies of the deployments. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { requestOutcomes } from '../../src/execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../src/execution/simulator/trace/trace.ts';
import { fileWith } from '../support/replays.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { type Design, named, needsOf, nodesOf, requiredLeavesOf } from './design.ts';
import { runRecorded } from './recorded-requests.ts';
import { runnableTextOf } from './runnable.ts';
import { drafts } from './systems.ts';

const seconds = 20;

/** The called services, each with the nodes of a deployment that every request calls, and that nothing can stand in for. */
function listNeeds(design: Design) {
  const copied = [...design.standbys, ...design.backups, ...design.rebuilds].map(({ original }) => original);
  return design.traffic.flatMap(({ name: service }) =>
    needsOf(design, service, ['needs'])
      .flatMap(requiredLeavesOf)
      .filter((leaf) => leaf.kind !== 'called' || (leaf.calls >= 1 && leaf.cache === null))
      .flatMap(({ name }) => (copied.includes(name) ? [] : (named(design.deployments, name) ?? [])))
      .map(({ group }) => ({ service, members: nodesOf(named(design.groups, group)!) })),
  );
}

/** The times of more than a second between two replies of these nodes, without the half second that it takes to notice. */
function listSilences(trace: Trace, members: readonly string[]) {
  const isReply = (row: number) => trace.kind[row] === EventKind.reply && members.includes(trace.nodes[trace.node[row]!]!);
  const times = [...[...trace.time].filter((_, row) => isReply(row)), seconds * 1e9];
  return times.flatMap((to, at) => (at > 0 && to - times[at - 1]! > 1e9 ? { from: times[at - 1]! + 0.5e9, to } : []));
}

const fault = fc.record({
  kind: fc.constantFrom('crash', 'pause', 'cut', 'isolate'),
  node: fc.nat(4),
  at: fc.integer({ min: 4, max: 10 }),
  lasts: fc.integer({ min: 1, max: 8 }),
});

test('no request succeeds while a deployment that it needs answers nothing', { timeout: 3_600_000 }, async () => {
  let judged = 0;
  const called = drafts.filter((design) => listNeeds(design).length > 0);
  const law = fc.property(fc.noShrink(called), fc.array(fault, { minLength: 2, maxLength: 4 }), (design, faults) => {
    const { service, members } = listNeeds(design)[0]!;
    const actions = faults.map(({ kind, node, at, lasts }) => {
      const [first, second] = [members[node % members.length], members[(node + 1) % members.length]];
      if (kind !== 'cut') return `at ${at}s ${kind}(${first}, for: ${lasts}s)`;
      return first === second ? '' : `at ${at}s cut(${first}, ${second}, for: ${lasts}s)`;
    });
    const scenario = `scenario Faulty (duration: ${seconds}s, seeds: 1) { ${actions.join('  ')}  expect success(${service}) >= 50% }`;
    const scenery = design.scenery.filter(({ text }) => !/\b(workload|scenario) /.test(text));
    const text = runnableTextOf({ ...design, scenery }).replace(/\}$/, `${scenario}\n}`);
    const trace = runRecorded(fileWith(text).systems[0]!, 2_000_000)[0]!.shown!.trace!;
    const { sources, source, outcome, start, end } = trace.annex!.requests!;
    expect(trace.truncated).toBe(false);
    const silences = listSilences(trace, members);
    const isInSilence = (row: number) => silences.some(({ from, to }) => from < start[row]! && start[row]! < to);
    const rows = [...source.keys()].filter((row) => sources[source[row]!]!.service === service && isInSilence(row));
    const isEarly = (row: number) => silences.some(({ from, to }) => from < start[row]! && end[row]! < to);
    judged += rows.length;
    const wrong = rows.find((row) => requestOutcomes[outcome[row]!] === 'answered' && isEarly(row));
    if (wrong !== undefined) throw new Error(`${scenario}\nThe request at ${start[wrong]! / 1e9}s succeeds.`);
  });
  await fc.assert(law, casesOf(scaleToSample(300), 4));
  expect(judged).toBeGreaterThan(0);
});

function runShop(lines: string, scenario: string) {
  const text = `import Aurora, Etcd from "dsys/products"
    protocol Mute { quorum Most = majority(members)  requires liveness available(Most) }
    protocol Eager { pauses "failover" when one of members fails with (mean: 1min, p99: 1min)  operation Put(key: Int)  on op: Put { reply } }
    system Shop {
      node api[2] (capacity: 50/s)
      ${lines}
      service Web { needs serving(api), db }
      workload users { call Web with (rate: 10/s, timeout: 200ms) }
      scenario Faulty ${scenario}
    }`;
  const { trace, expectations } = runRecorded(fileWith(text).systems[0]!)[0]!.shown!;
  const { start, outcome } = trace!.annex!.requests!;
  const failed = [...start].filter((_, row) => requestOutcomes[outcome[row]!] !== 'answered').map((time) => time / 1e9);
  return { failed, outage: expectations[0]!.outage };
}

const lostQuorum = 'at 2s crash(store[2], for: 4s)  at 2s cut(store[0], store[1], for: 4s)';

test('without probes, the nodes of a service are no relays for a quorum', () => {
  const { failed } = runShop('node store[3]  run Mute as db on store', `(duration: 8s) { ${lostQuorum}  expect success(Web) >= 99% }`);
  expect(failed[0]).toBeCloseTo(2.2, 0);
  expect(failed.at(-1)).toBeCloseTo(5.7, 0);
});

test('requests fail for as long as the downtime lasts, if an instance restarts during a failover', () => {
  const lines = 'zone a, b  node store[2] in [a, b]  run Aurora(failover: 10s) as db on store';
  const { failed, outage } = runShop(lines, '(duration: 30s) { at 5s crash(store[0], for: 5s)  expect downtime(Web) <= 1s }');
  expect(failed[0]).toBeCloseTo(outage!.from / 1e9, 0);
  expect(failed.at(-1)! + 0.2).toBeCloseTo(outage!.to / 1e9, 0);
});

test('the cold start fails no request, even beside a fault', () => {
  const lines = 'node store[3]  run Etcd as db on store';
  expect(runShop(lines, '(duration: 5s) { at 0s crash(api[0])  expect success(Web) >= 99% }').failed).toEqual([]);
});

test('the first answer ends a failover that the checks predict', () => {
  const lines = 'node store[2]  run Eager as db on store';
  const { failed } = runShop(lines, '(duration: 5s) { at 0s crash(store[1])  expect success(Web) >= 99% }');
  expect(failed).toEqual([]);
});
