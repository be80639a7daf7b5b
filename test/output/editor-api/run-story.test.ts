import { expect, test } from 'vitest';
import { type ReadingKind, sideKinds } from '../../../src/output/diagram/diagram.ts';
import { frameAt } from '../../../src/output/diagram/story.ts';
import { viewOf } from '../../support/run-view.ts';

function playbackOf(lines: string) {
  const text = `import Etcd from "dsys/products"
system Shop {
  zone a, b, c
  node etcd[3] in [a, b, c]
  run Etcd as config on etcd
  service Api { needs config }
  scenario Drill (duration: 20s, seeds: 1) { ${lines} }
}`;
  const { diagram, story } = viewOf('shop.dsys', 1, text).playback!;
  expect(JSON.parse(JSON.stringify(story))).toEqual(story);
  const statusAt = (name: string, seconds: number) =>
    frameAt(story, seconds * 1e9).statusOf(diagram.boxes.find((box) => box.name === name)!.id);
  return { story, diagram, statusAt };
}

test('a measured service goes down and returns, and the ending says by how much it misses its limit', () => {
  const { story, statusAt } = playbackOf('at 5s outage(a, for: 6s)  at 5s outage(b, for: 6s)  expect downtime(Api) <= 2s');
  expect(story.steps[0]).toMatchObject({ time: 5e9, text: 'zone `a` fails; zone `b` fails; Api is down' });
  expect([4, 8, 19].map((time) => statusAt('Api', time).tone)).toEqual(['ok', 'stops', 'ok']);
  expect(story.endings).toEqual([
    {
      tone: 'stops',
      text: expect.stringMatching(/^Api is down for .*, and misses its limit of 2 s by /),
      figure: { kind: 'downtime', value: expect.any(Number), limit: 2e9 },
    },
  ]);
});

test('without a measurement, lost quorums show, and nothing is called up during a partition', () => {
  const { statusAt } = playbackOf('at 2s crash({etcd[0], etcd[1]}, for: 2s)  at 10s partition(etcd[0], etcd[1], etcd[2], for: 5s)');
  expect([1, 3, 8, 12, 16].map((time) => statusAt('config', time).tone)).toEqual(['ok', 'stops', 'ok', 'unknown', 'ok']);
});

test('the leader is drawn, and another member leads after it has crashed', () => {
  const leadersAt = (lines: string, seconds: readonly number[]) => {
    const { story, diagram } = playbackOf(`${lines}  expect downtime(Api) <= 9s`);
    const { id } = diagram.boxes.find(({ name }) => name === 'config')!;
    return seconds.map((time) => frameAt(story, time * 1e9).readingOf(id, 'leader')!);
  };
  const [first] = leadersAt('', [4.9])[0]!.nodes!;
  const [before, during, after] = leadersAt(`at 5s crash(etcd[${first}])`, [4.9, 5.01, 19]);
  expect(before).toMatchObject({ text: `etcd[${first}] leads`, nodes: [first] });
  expect(during).toMatchObject({ text: 'no leader', nodes: [] });
  expect(after!.nodes).toHaveLength(1);
  expect(after!.nodes).not.toContain(first);
});

function ownProtocol(body: string) {
  const text = `protocol Own { ${body} }
system Own3 {
  node n[5]
  run Own on n
  scenario Go (duration: 10s, seeds: 1) {}
}`;
  const { diagram, story } = viewOf('own.dsys', 1, text).playback!;
  return {
    kinds: diagram.boxes[0]!.readings,
    at: (seconds: number, kind: ReadingKind) => frameAt(story, seconds * 1e9).readingOf(diagram.boxes[0]!.id, kind),
  };
}

test.each([
  ['var leader: Node? = none', 'leader = members.first'],
  ['var is_leader = false', 'is_leader = self == members.first'],
  ['enum Job { Helper, Leader }  var job = Job.Helper', 'if self == members.first { job = Job.Leader }'],
])("a user's protocol names its leader with `%s`", (declaration, statement) => {
  expect(ownProtocol(`${declaration}  on start { ${statement} }`).at(1, 'leader')).toMatchObject({ text: 'n[0] leads', nodes: [0] });
});

test('a `primary` is no leader unless the protocol fails over', () => {
  expect(ownProtocol('var primary = false  on start { primary = true }').kinds).toEqual([]);
});

test('a fork shows who is on which side, when it begins and at the end', () => {
  const { at } = ownProtocol(`
    var choice: String? = none
    timer decide
    on start { set decide after (members.count(m => m < self) + 1) * 1s }
    on timeout decide { choice = ["x", "x", "y", "y", "z"][members.count(m => m < self)] }
    invariant Agreement { forall a, b in members: a.choice == none or b.choice == none or a.choice == b.choice }`);
  const sidesAt = (seconds: number) => sideKinds.map((kind) => at(seconds, kind)?.text);
  expect(sidesAt(2.5)).toEqual([undefined, undefined]);
  expect(sidesAt(3.5)).toEqual(['"x": n[0] and n[1]', '"y": n[2]']);
  expect(sidesAt(10)).toEqual(['"x": n[0] and n[1]', '"y": n[2] and n[3]']);
});

test('measured load and backlog rise in a retry storm, and stay high after its cause', () => {
  const text = `system Storm {
  node app[3] (capacity: 100/s, cpu: exponential(40ms))
  workload users { call Api with (rate: 200/s, timeout: 2s, retries: 3) }
  service Api { needs serving(app) }
  scenario Stall (duration: 80s, seeds: 1) { at 20s pause(app, for: 10s)  expect downtime(Api) <= 20s }
}`;
  const { diagram, story } = viewOf('storm.dsys', 1, text).playback!;
  const at = (seconds: number, kind: ReadingKind) => frameAt(story, seconds * 1e9).readingOf(diagram.boxes[0]!.id, kind)!;
  expect(at(19, 'load').bar![0]).toBeGreaterThan(0.55);
  expect([at(19, 'load').tone, at(19, 'backlog').text]).toEqual(['ok', 'no backlog']);
  // Four attempts for each request are 267% of the capacity.
  expect(1 / at(80, 'load').bar![0]).toBeGreaterThan(2.3);
  expect([at(80, 'load').tone, at(80, 'backlog').tone]).toEqual(['stops', 'stops']);
});

test('a deployment that misses a requirement is only down once its calls get no answer', () => {
  const { story, diagram } = viewOf('examples/retry-storm.dsys', 1).playback!;
  expect(story.tracks[diagram.boxes[0]!.id]).toMatchObject([
    { time: 0, tone: 'risk' },
    { time: 2e9, tone: 'stops' },
  ]);
  expect(story.steps[0]?.text).toBe('`service` freezes; `Request` gets no answer for 22s');
});

test('a missed deadline leaves a deployment down, not unsafe, and its service says why', () => {
  const { statusAt } = playbackOf('at 5s outage(a)  at 5s outage(b)');
  expect([statusAt('config', 20).text, statusAt('Api', 20).text]).toEqual(['down (1 of 3 left)', 'down (needs `config`)']);
});

test("a service whose needs are met isn't up while its requests fail", () => {
  const text = `system Crowd {
  node app[2] (capacity: 50/s)
  workload users { call Api with (rate: 80/s, timeout: 200ms) }
  service Api { needs serving(app) }
  scenario Drag (duration: 20s, seeds: 1) { at 10s slow(app, factor: 5)  expect success(Api) >= 99% }
}`;
  const { playback, scene } = viewOf('crowd.dsys', 1, text);
  expect(frameAt(playback!.story, 15e9).statusOf(playback!.diagram.boxes[0]!.id).tone).toBe('stops');
  expect(playback!.story.steps.map(({ text }) => text).join()).not.toContain('back');
  expect(scene?.requests[0]?.failed.slice(70).every((count) => count > 0)).toBe(true);
});

test('messages wait in the inbox of a paused node, not on their link', () => {
  const text = `protocol Beat {
  message Ping
  timer tick every 100ms
  on timeout tick { send Ping to neighbors }
  on m: Ping { }
}
system Pair {
  node n[2]
  link mesh(n) with (latency: 10ms)
  run Beat on n
  scenario Frozen (duration: 5s, seeds: 1) { at 1050ms pause(n[1], for: 2s) }
}`;
  const { inboxes, flights } = viewOf('pair.dsys', 1, text).scene!;
  expect(inboxes.map(({ node, lengths }) => [node, lengths[100], lengths[205], lengths[304], lengths[306]])).toEqual([[1, 0, 10, 20, 0]]);
  expect(Math.max(...flights.endMs.map((endMs, row) => endMs - flights.startMs[row]!))).toBeCloseTo(10);
});

test('a service is degraded without what it prefers, and so is one that needs it', () => {
  const text = `system Site {
  node n
  service Front { needs Page }
  node web
  service Page { needs web  prefers Ads }
  service Ads { needs n }
  scenario Gone (duration: 5s, seeds: 1) { at 1s crash(n) }
}`;
  const { diagram, story } = viewOf('site.dsys', 1, text).playback!;
  expect(diagram.boxes.map(({ id }) => frameAt(story, 2e9).statusOf(id).text)).toEqual([
    'degraded',
    'degraded without `Ads`',
    'down (0 of 1 left)',
  ]);
});

test('a slow external service shows, and so do the workers that wait for it', () => {
  const text = `system Portal {
  node web (workers: 4, cpu: 10ms)
  external Rates (latency: 50ms)
  workload traders { call Quote with (rate: 20/s, timeout: 2s) }
  service Home { needs serving(web) }
  service Quote { needs serving(web), Rates }
  scenario Drill (duration: 20s, seeds: 1) { at 5s slow(Rates, for: 10s)  expect success(Quote) >= 1% }
}`;
  const { diagram, story } = viewOf('portal.dsys', 1, text).playback!;
  const idOf = (name: string) => diagram.boxes.find((box) => box.name === name)!.id;
  expect([4, 6, 16].map((time) => frameAt(story, time * 1e9).statusOf(idOf('Rates')).text)).toEqual(['up', '10 times slower', 'up']);
  expect(frameAt(story, 12e9).readingOf(idOf('web'), 'load')?.bar?.[0]).toBeGreaterThan(0.9);
});
