/** Nodes whose machine refuses calls while they are down. */
import { describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src/execution/simulator/result.ts';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { renderEdn } from '../../../src/output/report/exports/edn.ts';
import { runText } from '../../language/model/builtins/run-text.ts';

/** A counter on two servers that know nothing of each other, and a client 1 ms away. */
function run(scenario: string, refuses = true): ScenarioResult {
  const [result] = runText(`
protocol Counter {
  durable n = 0
  event Added
  operation Add: Int
  on op: Add { n += 1  emit Added  reply n }
  on recover { n += 1 }
}
specification One { var n = 0  operation Add: Int { n += 1  reply n } }
system S {
  zone eu
  node server[2] in [eu] (refuses: ${refuses})
  node client
  link client -- server with (latency: 1ms)
  run Counter on server
  scenario X (duration: 10s, seeds: 1, workloads: none) { ${scenario} }
}`);
  return result!;
}

const failed = (result: ScenarioResult): string[] => result.verdicts.filter(({ passed }) => !passed).map(({ detail }) => detail);
/** When the client gave up or heard an answer, ms. */
function ends({ shown }: ScenarioResult): number[] {
  const trace = shown!.trace!;
  const rows = [...trace.kind.keys()].filter((row) => trace.kind[row] === EventKind.giveUp || trace.kind[row] === EventKind.reply);
  return rows.map((row) => trace.time[row]! / 1e6);
}

const call = (more = 'timeout: 1s') => `at 100ms call Add() from client to [server[0], server[1]] with (${more})`;

describe('a call to a node that has crashed', () => {
  it('is refused after one round trip, and silence needs the timeout', () => {
    expect(ends(run(`crash(server)  ${call()}  expect success(Add) == 0%`))).toEqual([102]);
    expect(ends(run(`crash(server)  ${call()}  expect success(Add) == 0%`, false))).toEqual([1100]);
  });

  it('goes to the next target at once', () => {
    const result = run(`crash(server[0])  ${call('timeout: 1s, retries: 1')}  expect success(Add) == 100% and rounds(Add) == 4`);
    expect([ends(result), failed(result)]).toEqual([[104], []]);
  });

  it('gets no answer at all in an outage, or over a link that is cut', () => {
    expect(ends(run(`outage(eu)  ${call()}  expect success(Add) == 0%`))).toEqual([1100]);
    expect(ends(run(`crash(server)  cut(server, client, one_way: true)  ${call()}  expect success(Add) == 0%`))).toEqual([1100]);
  });

  it('without a timeout ends too', () => {
    expect(ends(run('crash(server)  at 100ms call Add() from client to server[0]  expect success(Add) == 0%'))).toEqual([102]);
  });
});

describe('`refusing`', () => {
  /** Whom each member has seen refuse by the end. */
  const seen = (faults: string): string[] => {
    const [result] = runText(`
protocol Watch {
  timer look
  event Refused(node: Node)
  on start { set look after 10ms }
  on timeout look { for m in refusing { emit Refused(m) } }
}
system S {
  zone a  zone b
  node n[3] in [a, b, b]
  run Watch on n
  scenario X (duration: 20ms, seeds: 1) { ${faults}  expect count(Refused) >= 0 }
}`);
    const trace = result!.shown!.trace!;
    const rows = [...trace.kind.keys()].filter((row) => trace.kind[row] === EventKind.emit);
    return rows.map((row) => `${trace.node[row]} ${trace.details[trace.detail[row]!]}`);
  };

  it('has members that have crashed, and only for those that can reach their machine', () => {
    expect(seen('crash(n[0])')).toEqual(['1 node: n[0]', '2 node: n[0]']);
    expect(seen('crash(n[0])  cut(n[0], n[1])')).toEqual(['2 node: n[0]']);
    expect(seen('crash(n[0])  outage(a)')).toEqual([]);
    expect(seen('partition(n[0], n[1..2])')).toEqual([]);
  });
});

describe('a history', () => {
  it('leaves out a call that met no node', () => {
    // The recovery counts, too. A call that may have taken effect would explain the 2.
    const later = `${call('timeout: 500ms, retries: 1')}  at 2s recover(server)  at 3s call Add() from client to server[0]`;
    expect(failed(run(`at 50ms crash(server)  ${later}  expect not linearizable(One)`))).toEqual([]);
    expect(failed(run(`at 50ms crash(server)  ${later}  expect linearizable(One)`, false))).toEqual([]);
    const nothing = run(`crash(server)  ${call()}  expect linearizable(One)`);
    expect(failed(nothing)).toEqual(['seed 1: all calls of its operations were refused']);
  });

  it('keeps one of which an earlier attempt may have done something', () => {
    // The answer is lost; the second attempt is refused.
    const lost = 'at 0s cut(server[0], client, one_way: true)  at 500ms crash(server[1])  at 1500ms heal()';
    const result = run(`${lost}  ${call('timeout: 1s, retries: 1')}  at 2s call Add() from client to server[0]  expect linearizable(One)`);
    expect(failed(result)).toEqual([]);
  });

  it('of Jepsen’s kind says that it failed', () => {
    const { shown } = run(`crash(server)  ${call()}  expect success(Add) == 0%`);
    const header = { sample: 1, end: 1e10, operations: [{ name: 'Add', hasValue: true, refuses: false }] };
    const lines = [...renderEdn({ trace: shown!.trace!, header } as unknown as Parameters<typeof renderEdn>[0])];
    expect(lines.at(-1)).toContain(
      ':type :fail, :process 0, :f :add, :value nil, :time 102000000, :node "client", :error :connection-refused',
    );
  });
});
