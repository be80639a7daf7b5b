import { describe, expect, it } from 'vitest';
import { checkLog } from '../../../src/tools/recorded/trace/check-log.ts';
import { readLog } from '../../../src/tools/recorded/trace/log.ts';
import { systemOf } from '../../support/compile-text.ts';

const system = systemOf(`protocol P {
  enum Role { PreCandidate, Leader }
  var currentTerm = 0
  var role = Role.PreCandidate
  var votes: Set<Node> = {}
  var log: List<Int> = []
  var next: Map<Node, Int> = {}
  var lease = 90500ms
  message Vote(lastIndex: Int)
  on m: Vote from p { currentTerm = m.lastIndex  votes += p }
}
system S { node replica[2]  run P on replica }`);

function replayed(...rows: string[]) {
  const skipped: number[] = [];
  const log = readLog('log', `${rows.join('\n')}\n`, (line) => skipped.push(line));
  const nodes = new Map(['a', 'b'].map((name, at) => [name, at]));
  return { verdict: checkLog(system, system.deployments[0]!, nodes, log).verdict, steps: log.length, skipped };
}

const start = (term: number) => `{"node":"a","event":"start","state":{"currentTerm":${term}}}`;

describe('a step is found in', () => {
  it.each<[string, (term: number) => string]>([
    ["Go's log", (term) => `2026/03/01 10:00:00 ${start(term)}`],
    ["slog's JSON", (term) => `{"time":"2026-03-01T10:00:00Z","level":"INFO","msg":"step",${start(term).slice(1)}`],
    ["slog's text", (term) => `time=2026-03-01T10:00:00Z level=INFO msg="a step" node=a event=start state.currentTerm=${term}`],
    ['a quoted message of logfmt', (term) => `level=info msg=${JSON.stringify(start(term))}`],
    ["zap's console", (term) => `2026-03-01T10:00:00.000Z\tINFO\traft/node.go:12\tstep\t${start(term)}`],
    ['a Go struct', (term) => `{"Node":"a","Event":"start","State":{"CurrentTerm":${term}}}`],
    ["Logback's pattern", (term) => `10:00:00.000 [main] INFO org.example.Node {} - ${start(term)} (Node.java:12)`],
    ["Logback's JSON", (term) => JSON.stringify({ '@timestamp': '2026-03-01T10:00:00Z', message: start(term), level: 'INFO' })],
    ['ECS', (term) => `{"log.level":"INFO","event.dataset":"app","node":"a","event":"start","state.currentTerm":${term}}`],
    ['the message of ECS', (term) => JSON.stringify({ event: { dataset: 'app' }, message: start(term) })],
    ['an MDC of strings', (term) => `{"message":"step","mdc":{"node":"a","event":"start","state.currentTerm":"${term}"}}`],
    ['nested and dotted state', (term) => `{"node":"a","event":"start","state":{"log":[]},"State.currentTerm":${term}}`],
    ['a dotted set', (term) => `{"node":"a","event":"start","state.votes.b":${term === 1}}`],
    ['logfmt with hyphens', (term) => `node=a event=start state={} state.current-term=${term}`],
    ['logfmt followed by JSON', (term) => `node=a event=start {"state":{"currentTerm":${term}}}`],
    ['a message with state next to it', (term) => JSON.stringify({ message: start(0), 'state.currentTerm': term })],
    ['a prefix with state', (term) => `INFO {id=7, state.currentTerm=${term}} - {"node":"a","event":"start"}`],
    ["Docker's log", (term) => JSON.stringify({ log: `${JSON.stringify({ msg: start(term) })}\n`, stream: 'stdout' })],
    ["logfmt in Docker's log", (term) => JSON.stringify({ log: `node=a event=start state.currentTerm=${term}\n` })],
  ])('%s', (_, write) => {
    expect(replayed(write(0))).toEqual({ verdict: 'behaviour', steps: 1, skipped: [] });
    expect(replayed(write(1)).verdict).toBe('refused');
  });
});

it('other output is skipped and counted', () => {
  const other = [
    'starting with config {"port": 7000}',
    '{"level":"INFO","msg":"listening"}',
    '{"level":"INFO","msg":"connected","node":"a"}',
    '{"message":"ready","event":{"dataset":"app"}}',
    'java.io.IOException: Broken pipe',
    '\tat org.example.Node.send(Node.java:40)',
  ];
  expect(replayed(...other, '', start(0))).toEqual({ verdict: 'behaviour', steps: 1, skipped: [1, 2, 3, 4, 5, 6] });
});

it.each([
  ['INFO {"node":"a","event":"sta', 'is it cut off'],
  ['{"time":"2026', 'is it cut off'],
  ['{"node":"a","ev', 'is it cut off'],
  [`${start(0)}{"node":"a","event":"crash"`, 'is it cut off'],
  ['\0\0\0', 'damaged'],
  ['{"event":"start"}', 'no `node`'],
  ['level=INFO node=a state.currentTerm=1', 'no `event`'],
  ['node=a event=start state={} state={"currentTerm":1}', '`state` twice'],
  ['{"level":"INFO","node":"a","state":{"currentTerm":1}}', 'no `event`'],
])('a damaged step is not skipped: %j', (row, message) => {
  expect(() => replayed('starting', start(0), row)).toThrow(
    expect.objectContaining({ line: 3, message: expect.stringContaining(message) }),
  );
});

it.each([
  [{ Votes: null, Log: null, Next: null }, 'behaviour'],
  [{ current_term: 0, role: 'PRE_CANDIDATE' }, 'behaviour'],
  [{ role: 'LEADER' }, 'refused'],
  [{ lease: '1m30.5s' }, 'behaviour'],
  [{ lease: 'PT1M30.5S' }, 'behaviour'],
  [{ lease: '1m30s' }, 'refused'],
  [{ votes: { b: false } }, 'behaviour'],
  [{ votes: { b: {} } }, 'refused'],
])('the state %j is read as Go or Java means it', (state, verdict) => {
  expect(replayed(JSON.stringify({ node: 'a', event: 'start', state })).verdict).toBe(verdict);
});

it('fields of messages may have capitals, and a set that is null must be empty', () => {
  const receive = (Votes: unknown) =>
    JSON.stringify({ node: 'a', event: 'receive', message: 'Vote', from: 'b', fields: { LastIndex: 3 }, state: { CurrentTerm: 3, Votes } });
  expect([{ b: true }, null].map((votes) => replayed(start(0), receive(votes)).verdict)).toEqual(['behaviour', 'refused']);
});

it.each([
  [{ currentTerm: 9 }, ['`currentTerm` (log:1)']],
  [{ state_current_term: 9 }, ['`state_current_term`']],
  [{ mdc: { 'state.currentTerm': 9 } }, ['`mdc.state.currentTerm`']],
  [{ fields: { currentTerm: 9 } }, ['`fields.currentTerm`']],
  [{ log: [1] }, ['`log`']],
  [{ log: { level: 'INFO' }, 'log.logger': 'Node', role: 'server', state: { role: 'PreCandidate' } }, []],
])('variables outside `state` are reported as not checked: %j', (entries, expected) => {
  const log = readLog('log', JSON.stringify({ node: 'a', event: 'start', ...entries }));
  const { notChecked } = checkLog(system, system.deployments[0]!, new Map([['a', 0]]), log);
  expect(notChecked).toEqual(["whose steps aren't in the log", ...expected].map((text) => expect.stringContaining(text)));
});

it.each([
  ["{'node': 'a', 'event': 'receive', 'message': 'Vote'}"],
  ["{ node: 'a', event: 'receive', message: 'Vote' }"],
  ['{node=a, event=receive, message=Vote}'],
  ['map[event:receive message:Vote node:a]'],
  [JSON.stringify({ level: 'INFO', body: start(0) })],
])('a step in another notation is an error rather than other output: %s', (row) => {
  expect(() => replayed(start(0), row)).toThrow(/looks like a step|unknown event/);
});

it('a step whose `node` and `event` have other names is an error', () => {
  expect(() => replayed(start(0), '{"server":"a","type":"receive","from":"b","state":{"currentTerm":1}}')).toThrow('has no `event`');
});
