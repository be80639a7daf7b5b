import { describe, expect, test } from 'vitest';
import type { Fix } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

/* Specifications that used to pass although part of them was ignored. */

const uri = 'test:///unchecked.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function check(text: string) {
  workspace.setText(uri, text);
  const { findings, systems } = checkFile(workspace, uri);
  expect(findings.filter(({ code }) => /^DS(0|12)/.test(code))).toEqual([]);
  return { ...systems[0]!, findings };
}

const said = (text: string, kind: string) =>
  check(text)
    .caveats.filter((caveat) => caveat.kind === kind)
    .map((caveat) => caveat.text)
    .join('\n');

function run(text: string) {
  return runScenarios({ code: check(text).code, scenarios: [], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits })
    .results;
}

const applied = (text: string, { edits }: Fix) =>
  edits
    .toSorted((a, b) => b.span.start - a.span.start)
    .reduce((all, { span, text }) => all.slice(0, span.start) + text + all.slice(span.end), text);

describe('attributes after a list of zones', () => {
  const availabilities = (zones: string) => check(`system S { zone ${zones} }`).system?.zones.map(({ availability }) => availability);

  test('apply to every zone of the list, but not to inner zones', () => {
    expect(availabilities('a { zone inner }, b, c (availability: 50%)')).toEqual([0.5, null, 0.5, 0.5]);
  });

  test('apply to one zone if another has its own', () => {
    expect(availabilities('a (availability: 25%), b, c (availability: 50%)')).toEqual([0.25, null, 0.5]);
  });

  test('are reported once if they are wrong', () => {
    expect(check('system S { zone a, b, c (availability: 200%) }').findings.filter(({ code }) => code === 'DS2002')).toHaveLength(1);
  });
});

test.each(['crash', 'byzantine'])('the fixes for `%s 1 of [a, b]` remove the warning, and the first one takes a whole zone', (kind) => {
  const text = `protocol P { requires safety byzantine <= n  requires liveness available(majority(members)) }
system S { zone a, b  node db[3] in [a, a, b]  faults F { ${kind} 1 of [a, b] }  run P on db }`;
  const fixes = check(text).findings.find((finding) => finding.code === 'DS2121')?.fixes ?? [];
  expect(fixes.map((fix) => check(applied(text, fix)).findings.map((finding) => finding.code))).toEqual([['DS3004'], []]);
});

describe('a choice of nodes by their order', () => {
  const kafka = (brokers: string, budget: string) => `protocol Topic(copies: Int) {
  role controller { }  role broker { }
  const replicas = spread(broker, copies).to_set()
  requires liveness available(majority(replicas))
}
system S {
  zone a, b, c
  node controller[3] in [a, b, c]
  node broker${brokers}
  timing partially_synchronous(delay: 50ms)
  faults F { ${budget} }
  run Topic(copies: 3) on controller: controller, broker: broker
}`;

  test.each(['[6] in [a, a, a, b, b, b]', '[6] in [b, b, b, a, a, a]'])('is reported for broker%s', (brokers) => {
    expect(said(kafka(brokers, 'outage 1 of [b]'), 'not-checked')).toContain('only one placement of `replicas` was checked');
  });

  test('is reported if a budget tells the nodes apart', () => {
    expect(said(kafka('[6]', 'crash 2 of broker[3..5]'), 'not-checked')).toContain('only one placement');
  });

  test.each(['[6]', '[6] in [a, b, c]', '[3] in [a, a, b]'])("doesn't matter for broker%s", (brokers) => {
    expect(said(kafka(brokers, 'outage 1 of [b]  crash 1 of broker'), 'not-checked')).not.toContain('only one placement');
  });

  test('is reported for the master of Elasticsearch that has no vote', () => {
    const cluster = (masters: number) => `import ElasticsearchShard from "dsys/replication/elasticsearch"
system S {
  zone a, b, c
  node es[${masters}] in [a, b, c]
  timing partially_synchronous(delay: 50ms)
  faults F { outage 1 of [a, b, c] }
  run ElasticsearchShard on master: es, data: es
}`;
    expect(said(cluster(4), 'not-checked')).toContain('other choices of `voters`, because dsys singled out `es[0]`');
    expect(said(cluster(3), 'not-checked')).not.toContain('voters');
  });
});

test("the summary doesn't say that a deployment survives a long partition without a quorum", () => {
  const summary = (size: number, accept = '') => {
    check(`protocol P { requires liveness available(majority(members)) }
system S { node db[${size}]  faults F { partition with (for: 24h) }  run P on db  ${accept} }`);
    return summaryOf(checkFile(workspace, uri), { scenarios: 'run' })
      .map(({ kind, text }) => `${kind}: ${text}`)
      .join('\n');
  };
  expect(summary(5)).toContain('survives a partition');
  expect(summary(4)).not.toMatch(/survives|acceptable/);
  expect(summary(4, 'accept stops of P because "it is rare"')).toMatch(/accepted: .*stops for up to 24h/);
});

test('a short partition without a quorum is an assumption', () => {
  const text = (size: number) => `protocol P { requires liveness available(majority(members)) }
system S { node db[${size}]  faults F { partition with (for: 30s) }  run P on db }`;
  expect(said(text(4), 'assumed')).toContain('you can tolerate short outages (`P` stops for up to 30s if the network splits)');
  expect(said(text(5), 'assumed')).not.toContain('a stop');
});

test.each([
  ['node db[3]', 'outage 1 of [a, b]', 'what a zone outage does to `db`'],
  ['node db[3] in eu', 'outage 1 of [a, b]', 'what a zone outage does to `db`'],
  ['node db[3] in us', 'outage 1 of [a, b]', null],
  ['node db[3]', 'loss 100%', 'links that lose every message'],
  ['node db[3]  link db -- db with (loss: 100%)', '', 'links that lose every message'],
  ['node db[3]', 'loss 50%', null],
  ['node db[4]', 'byzantine 1 of db with (recovers: true)', 'an attacker who moves'],
])('`%s` under `%s` leaves unchecked: %s', (nodes, budget, gap) => {
  const text = `protocol P { requires safety byzantine <= 1  requires liveness available(majority(members)) }
system S { zone eu { zone a, b }  zone us  ${nodes}  faults F { crash 1 of db  ${budget} }  run P on db }`;
  expect(said(text, 'not-checked')).toEqual(gap === null ? '' : expect.stringContaining(gap));
});

describe('Patroni', () => {
  const text = (store: string) => `import EtcdRaft from "dsys/consensus/raft_etcd"
import Patroni from "dsys/replication/patroni"
system S {
  node db[2]
  node etcd[3]
  timing partially_synchronous(delay: 10ms)
  faults F { crash 1 of db with (recovers: true) }
  run EtcdRaft on ${store}
  run Patroni(synchronous_mode: true) on postgres: db, etcd: etcd
}`;
  const unserved = (store: string) => check(text(store)).findings.flatMap(({ code, message }) => (code === 'DS2018' ? [message] : []));

  test("is reported if a node in its role `etcd` doesn't run etcd", () => {
    expect(unserved('etcd[0]')).toEqual([expect.stringContaining("`etcd[1]` and `etcd[2]` don't run `EtcdRaft`")]);
    expect(unserved('etcd')).toEqual([]);
  });

  test('says that it relies on a returning replica to catch up', () => {
    expect(said(text('etcd'), 'assumed')).toContain('a copy that comes back catches up');
  });
});

test('an availability goal that holds says that it leaves out failovers', () => {
  const text = `protocol P { requires liveness availability(majority(members)) >= 99% }
system S { node db[3] (availability: 99%)  run P on db }`;
  expect(said(text, 'not-checked')).toContain('failovers');
});

describe("an error in a property doesn't satisfy `expect violated`", () => {
  const text = (property: string, block: string) => `protocol Log {
  var log: List<Int> = []
  ${property} { forall a, b in members: a.log[0] == b.log[0] }
}
system S { node replica[2]  run Log on replica  ${block} { expect violated(Agreement) } }`;

  test.each(['invariant Agreement', 'always Agreement', 'always Agreement after 100ms'])('%s in a scenario', (property) => {
    const [result] = run(text(property, 'scenario T (duration: 1s, seeds: 1)'));
    expect(result?.findings.map(({ code }) => code)).toEqual(['DS5001']);
    expect(result?.findings[0]?.message).toContain('index 0 is outside an empty list');
  });

  test('in an exploration', () => {
    const { results, findings } = runExplorations({
      code: check(text('invariant Agreement', 'explore T')).code,
      scenarios: [],
      constants: {},
    });
    expect(results).toEqual([]);
    expect(findings.map(({ message }) => message)).toEqual([expect.stringContaining('index 0 is outside an empty list')]);
  });
});

describe('a power cut of a zone', () => {
  const text = (loses: string, lines: string) => `protocol Disk {
  durable safe = 0
  durable cached = 0
  event Lost()
  event Wiped()
  on start { safe = 1  sync  cached = 1 }
  on recover {
    if cached == 0 { emit Lost() }
    if safe == 0 { emit Wiped() }
  }
  always SomeZoneRemembers after 1ms { members.filter(m => m.safe == 1).size >= 2 }
}
system S {
  zone a, b
  node db[4] in [a, b]
  faults F { outage 1 of [a, b] with (recovers: true${loses}) }
  run Disk on db
  scenario T under F (duration: 20s, seeds: 5) { ${lines} }
}`;
  const failures = (loses: string, lines: string) =>
    run(text(loses, lines))[0]
      ?.verdicts.filter(({ passed }) => !passed)
      .map(({ text }) => text);

  test.each([
    ['outage(a, for: 1s)', 0, 0],
    ['outage(a, for: 1s, loses: unsynced)', 2, 0],
    ['outage(a, for: 1s, loses: all)', 2, 2],
    ['crash(db[0], for: 2s)  at 2s outage(a, for: 2s, loses: all)', 2, 2],
  ])('%s', (action, lost, wiped) => {
    expect(failures(', loses: all', `at 1s ${action}  expect count(Lost) == ${lost}  expect count(Wiped) == ${wiped}`)).toEqual([]);
  });

  test('is injected by chaos, which wipes no more zones than the budget allows', () => {
    expect(failures(', loses: all', 'at 1s chaos(rate: 3/s)  expect count(Wiped) >= 2')).toEqual([]);
    expect(failures('', 'at 1s chaos(rate: 3/s)  expect count(Lost) == 0')).toEqual([]);
  });
});

test("a member that sends but can't receive is more than a missing vote", () => {
  const text = (side: string) => `import Raft from "dsys/consensus/raft"
system S {
  node server[3]
  timing partially_synchronous(delay: 20ms, gst: 0s)
  faults F { omission 1 of server with (side: ${side}) }
  run Raft on server
}`;
  const summary = (side: string) => {
    workspace.setText(uri, text(side));
    return JSON.stringify(summaryOf(checkFile(workspace, uri), { scenarios: 'run' }));
  };
  expect(summary('receive')).toContain("sends but can't receive disrupts `Raft`");
  expect(summary('send')).not.toContain('disrupts');
});

test.each([
  ['a', true],
  ['b', false],
])('a downtime that a client in zone %s measures during the outage of zone a is a gap: %s', (zone, isGap) => {
  const text = `protocol P { operation Put()  on op: Put { reply } }
system S {
  zone a, b  node db[2] in [a, b]  node app in ${zone}  run P on db
  workload w on app { call Put() to any(db) with (rate: 5/s, timeout: 1s) }
  scenario Lost (duration: 30s) { at 10s outage(a)  expect downtime(Put) <= 5s }
}`;
  const gap = "what clients see of a scenario's fault, because nobody calls `Put` during this fault: its only client, `app`, is down too";
  workspace.setText(uri, text);
  const summary = summaryOf(checkFile(workspace, uri), { scenarios: 'run' });
  expect(summary.some((each) => each.kind === 'not-checked' && each.text === gap)).toBe(isGap);
});
