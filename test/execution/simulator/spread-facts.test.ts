/* What the explanation of a spread says, against the rows of its trace. */
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { findFact } from '../../../src/findings/explanation/explanation.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

function run(text: string) {
  const code = uncheckedSystems('spread.dsys', `import GossipSub from "dsys/broadcast/gossipsub"\n${text}`)[0]!;
  const request = { code, scenarios: [], seed: 1, runs: 1, trace: true, summary: true, constants: {}, limits: defaultLimits };
  const { shown, summary } = runScenarios(request).results[0]!;
  const trace = shown!.trace!;
  const rows = Array.from({ length: trace.length }, (_, row) => ({
    time: trace.time[row]!,
    kind: trace.kind[row],
    node: trace.node[row]!,
    name: trace.names[trace.name[row]!],
    link: trace.link[row],
    detail: trace.details[trace.detail[row]!],
  }));
  const heard = rows.filter(({ kind, name }) => kind === EventKind.emit && name === 'Heard');
  return { explanation: summary!.explanation!, sentence: summary!.reason, rows, heard, names: trace.nodes };
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])('the slowest value and the way to its last node are those of trace %i', (seed) => {
  const random = new Random(seed, 'spread facts');
  const pick = <T>(...items: T[]) => items[random.nextInt(items.length)]!;
  const [latency, validation, cpu] = [pick(5, 40), pick(0, 30), seed % 3 === 0 ? 2 : 0];
  const lines = ['', 'uplink: 10Mbps', 'uplink: 20Mbps, downlink: 8Mbps', 'downlink: 5Mbps'][seed % 4]!;
  const attributes = [lines, cpu ? `cpu: ${cpu}ms` : ''].filter(Boolean).join(', ');
  const { explanation, rows, heard, names } = run(`system S {
    node n[${pick(12, 20, 30)}] ${attributes && `(${attributes})`}
    link random(n, degree: 4) with (latency: ${latency}ms)
    run GossipSub(validation: ${validation}ms) on n
    scenario R (duration: 8s) {
      at 2s call Publish(payload(${pick(10, 60)}KB)) from n[0] to n[0]
      at 5s call Publish(payload(${pick(10, 60)}KB)) from n[3] to n[3]
      ${pick('', 'at 1s crash(n[7])')}
      expect max(time_to_reach(Heard, 80%)) <= 1ms
    }
  }`);
  const crashed = rows.filter(({ kind }) => kind === EventKind.crash).map(({ node }) => node);
  const waves = [...new Set(heard.map(({ detail }) => detail))].map((id) => heard.filter(({ detail }) => detail === id));
  const measure = (wave: typeof heard) => wave[Math.ceil((4 * (names.length - crashed.length)) / 5) - 1]!.time - wave[0]!.time;
  const wave = waves.sort((a, b) => measure(b) - measure(a))[0]!;
  expect(explanation.outcome).toMatchObject({ kind: 'spreads', time: measure(wave) });
  expect(explanation.arrivals).toMatchObject({
    nodes: wave.map(({ node }) => node),
    times: wave.map(({ time }) => time),
    missed: crashed,
    down: crashed,
    share: 0.8,
    values: 2,
    isMet: false,
  });

  const { last } = findFact(explanation.facts, 'last-reached')!;
  expect(last).toMatchObject({ name: names[wave.at(-1)!.node], time: wave.at(-1)!.time - wave[0]!.time });
  const hops = [];
  for (let to = wave.at(-1)!; to !== wave[0];) {
    const first = rows.find(
      ({ kind, name, node, time }) => kind === EventKind.deliver && name === 'Message' && node === to.node && time >= wave[0]!.time,
    )!;
    const sent = rows.find(({ kind, link }) => kind === EventKind.send && link === first.link)!;
    const from = wave.find(({ node }) => node === sent.node)!;
    const [flight, handling] = [latency * 1e6, to.time - first.time];
    // A trace doesn't tell the time in an inbox from that in a line.
    const split = cpu && lines ? {} : { uplinks: lines ? first.time - sent.time - flight : 0 };
    hops.unshift({ from: names[from.node], to: names[to.node], waiting: sent.time - from.time, flight, ...split });
    const told = last!.hops.at(-hops.length)!;
    expect(told.waiting + told.uplinks + told.flight + told.handlers).toBe(to.time - from.time);
    expect(told.handlers).toBeGreaterThanOrEqual(handling + cpu * 1e6);
    to = from;
  }
  expect(last!.hops).toMatchObject(hops);
});

test.each(['reach(Heard) >= 90%', 'max(time_to_reach(Heard, 95%)) <= 2s'])('%s tells the running from the crashed', (goal) => {
  const { explanation, sentence, heard, names } = run(`system S {
    node relay  node phone[30] (nat: true)  link phone -- relay with (latency: 30ms)  run GossipSub on phone + relay
    scenario R (duration: 10s) { at 2s crash(phone[29])  at 4s call Publish(payload(2KB)) from phone[0] to phone[0]  expect ${goal} }
  }`);
  const missed = names.filter((_, node) => heard.every((row) => row.node !== node));
  expect(explanation.facts).toMatchObject([{ kind: 'unreached', names: missed, down: ['phone[29]'] }]);
  expect(explanation.arrivals).toMatchObject({ nodes: heard.map(({ node }) => node), times: heard.map(({ time }) => time) });
  expect(sentence).toBe(`It never reaches ${missed.length} members: ${missed.length - 1} are running and \`phone[29]\` is down.`);
});

test('a value that a member has to ask for spends its time waiting', () => {
  const { explanation } = run(`system S {
    node hub  node leaf[20]  link leaf -- hub with (latency: 1ms)  run GossipSub on leaf + hub
    scenario R (duration: 10s) { at 4s call Publish(payload(2KB)) from leaf[0] to leaf[0]  expect max(time_to_reach(Heard, 60%)) <= 1ms }
  }`);
  expect(explanation.facts).toMatchObject([{ last: { hops: [{ to: 'hub' }, { from: 'hub' }] } }, { kind: 'way-time', part: 'waiting' }]);
});

test('a member that was down while a value spread is not called running', () => {
  const { sentence } = run(`system S {
    node n[6]  run GossipSub on n
    scenario R (duration: 20s) { at 1s crash(n[4], for: 15s)  at 4s call Publish(payload(2KB)) from n[0] to n[0]  expect reach(Heard) == 100% }
  }`);
  expect(sentence).toBe('It never reaches `n[4]`, which was down at the time.');
});
