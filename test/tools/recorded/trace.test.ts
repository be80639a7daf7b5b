import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
import type { Deployment } from '../../../src/language/model/system.ts';
import { checkLog } from '../../../src/tools/recorded/trace/check-log.ts';
import { readLog } from '../../../src/tools/recorded/trace/log.ts';
import { systemOf } from '../../support/compile-text.ts';

/** The first members of an election: who gets a majority of votes leads. */
const election = `
protocol Election {
  quorum Majority = majority(members)
  durable term = 0
  durable votedFor: Node? = none
  var leads = false
  var votes: Set<Node> = {}
  message RequestVote(term: Int)
  message Vote(term: Int, granted: Bool)
  timer patience
  on start { set patience after random(150ms..300ms) }
  on recover { set patience after random(150ms..300ms) }
  on timeout patience {
    term += 1  votedFor = self  votes = {self}  leads = false
    broadcast RequestVote(term)
    set patience after random(150ms..300ms)
  }
  on m: RequestVote from candidate {
    if m.term > term { term = m.term  votedFor = none  leads = false }
    let granted = m.term == term and (votedFor == none or votedFor == candidate)
    if granted { votedFor = candidate }
    reply Vote(term, granted)
  }
  on m: Vote from voter {
    if m.term == term and m.granted { votes += voter  if Majority.met(votes) { leads = true } }
  }
  invariant OneLeader { forall a, b in members: a.leads and b.leads and a.term == b.term implies a == b }
}
system S { node server[3]  run Election on server }`;

/** `s0 start`, then further entries. */
type Line = readonly [node: string, event: string, entries?: object];

function judged(lines: readonly Line[] | string, { text = election, hidden = 0, names = ['s0', 's1', 's2'] } = {}) {
  const system = systemOf(text);
  const log = readLog(
    'log',
    typeof lines === 'string' ? lines : lines.map(([node, event, more]) => JSON.stringify({ node, event, ...more })).join('\n'),
  );
  const nodes = new Map(names.map((name, at) => [name, at]));
  return checkLog(system, system.deployments[0] as Deployment, nodes, log, hidden);
}

const starts: readonly Line[] = [
  ['s0', 'start'],
  ['s1', 'start'],
  ['s2', 'start'],
];
const asks = (node: string, others: readonly string[]): readonly Line[] => [
  [node, 'timeout', { timer: 'patience', state: { term: 1, votedFor: node } }],
  ...others.map((to): Line => [node, 'send', { message: 'RequestVote', to, fields: { term: 1 } }]),
];
const vote = (node: string, from: string, granted: boolean): readonly Line[] => [
  [node, 'receive', { message: 'RequestVote', from, fields: { term: 1 } }],
  [node, 'send', { message: 'Vote', to: from, fields: { term: 1, granted } }],
];

describe('an election', () => {
  const voted = [...starts, ...asks('s0', ['s1', 's2']), ...asks('s2', ['s0', 's1']), ...vote('s1', 's0', true)];

  it('matches, also with a vote that is refused', () => {
    expect(judged([...voted, ...vote('s1', 's2', false)])).toMatchObject({ verdict: 'behaviour', lines: 13 });
  });

  it('says what was forgotten in a restart, and where it was written', () => {
    const result = judged([...voted, ['s1', 'crash'], ['s1', 'recover', { state: { votedFor: null } }]]);
    expect(result).toMatchObject({ verdict: 'refused', at: { line: 13 } });
    expect(result.why).toBe('after s1 recovers, `votedFor` is none in the log but s0 in the protocol (durable, last set at line 10)');
  });

  it('names only a line whose step assigned the variable', () => {
    const why = (before: readonly Line[]) =>
      judged([...before, ['s1', 'receive', { message: 'RequestVote', from: 's2', fields: { term: 1 }, state: { term: 7 } }]]).why;
    expect(why([...voted, ...vote('s1', 's2', false)])).toContain('(durable, last set at line 10)');
    expect(why(voted.slice(0, -2))).toContain('(durable, last set at line 10)');
    expect(judged([...starts, ['s1', 'recover', { state: { term: 7 } }]]).why).toMatch(/\(durable\)$/);
  });

  it('needs no `crash` before a restart, which can also be logged as a start', () => {
    const restarted = (event: string, votedFor: string | null) => judged([...voted, ['s1', event, { state: { votedFor, leads: false } }]]);
    for (const event of ['recover', 'start']) {
      expect(restarted(event, 's0')).toMatchObject({ verdict: 'behaviour', lines: 12 });
      expect(restarted(event, null).why).toBe(
        'after s1 recovers, `votedFor` is none in the log but s0 in the protocol (durable, last set at line 10)',
      );
    }
    // The process was killed before it could send its vote.
    expect(judged([...voted.slice(0, -1), ['s1', 'recover']]).verdict).toBe('behaviour');
    expect(judged([...voted, ['s1', 'crash'], ...vote('s1', 's2', false)]).why).toBe(
      's1 receives after it crashed, and the log shows no `recover`',
    );
  });

  it('notices a wrong message without any state', () => {
    const result = judged([...voted, ['s1', 'crash'], ['s1', 'recover'], ...vote('s1', 's2', true)]);
    expect(result.why).toBe('s1 sends Vote(term: 1, granted: true) to s2, but the protocol sends Vote(term: 1, granted: false) to s2');
  });

  it('needs no order between nodes but that of messages', () => {
    const shuffled = [...voted.filter(([node]) => node === 's1'), ...voted.filter(([node]) => node !== 's1')];
    expect(judged(shuffled).verdict).toBe('behaviour');
    expect(judged([...starts, ...vote('s1', 's0', true)])).toMatchObject({
      verdict: 'refused',
      why: expect.stringContaining("which s0 hasn't sent"),
    });
  });

  it('fills gaps only when asked, and says how', () => {
    const gap = [...voted.slice(0, -2), ...vote('s1', 's2', false)];
    expect(judged(gap).verdict).toBe('refused');
    const filled = judged(gap, { hidden: 1 });
    expect(filled).toMatchObject({ verdict: 'behaviour', assumed: ['s1 received RequestVote(term: 1) from s0 before line 10'] });
  });

  it('infers the step that sent a logged message', () => {
    const without = (event: string, lines: readonly Line[]) => lines.filter((line) => line[1] !== event);
    const asked = [...starts, ...asks('s0', ['s1', 's2'])];
    expect(judged(without('timeout', asked)).verdict).toBe('refused');
    expect(judged(without('timeout', asked), { hidden: 1 }).assumed).toEqual(['s0 timed out `patience` before line 4']);
    const answered = (granted: boolean, hidden: number) => judged(without('receive', [...asked, ...vote('s1', 's0', granted)]), { hidden });
    expect(answered(true, 1).assumed).toEqual(['s1 received RequestVote(term: 1) from s0 before line 7']);
    // A refusal takes two steps: s1 votes for itself, and then receives the request.
    expect(answered(false, 1).verdict).toBe('refused');
    expect(answered(false, 2).assumed).toHaveLength(2);
  });

  it('infers a step whose `send` lines are missing too, in any order of the nodes', () => {
    const asked = asks('s0', ['s1', 's2']);
    const counted: Line = ['s0', 'receive', { message: 'Vote', from: 's1', fields: { term: 1, granted: true }, state: { leads: true } }];
    const timedOut = 's0 timed out `patience`';
    const received = 's1 received RequestVote(term: 1) from s0';
    const cases: [Line[], string[]][] = [
      [[...vote('s1', 's0', true)], [timedOut]],
      [[...vote('s1', 's0', true), counted], [timedOut]],
      [[...asked, counted], [received]],
      [[...asked, ...vote('s1', 's0', true).slice(1), counted], [received]],
      [[counted], [timedOut, received]],
    ];
    for (const [lines, steps] of cases) {
      for (const order of ['s0 s1 s2', 's1 s0 s2', 's2 s1 s0']) {
        const log = order.split(' ').flatMap((name) => [...starts, ...lines].filter(([node]) => node === name));
        expect(judged(log, { hidden: 1 })).toMatchObject({
          verdict: 'behaviour',
          assumed: steps.map((step) => expect.stringContaining(step)),
        });
      }
    }
  });

  it('does not combine missing steps that exclude each other', () => {
    const granted = (node: string): Line => [node, 'receive', { message: 'Vote', from: 's1', fields: { term: 1, granted: true } }];
    const twice = [...voted.slice(0, -2), ['s1', 'crash'] as const, granted('s0'), granted('s2')];
    for (const hidden of [1, 2]) {
      expect(judged(twice.slice(0, -1), { hidden }).verdict).toBe('behaviour');
      expect(judged(twice, { hidden })).toMatchObject({ verdict: 'undecided', why: expect.stringContaining('nor rule them out') });
    }
  });

  it('infers no step of a node that is down', () => {
    const lines: Line[] = [...starts, ['s1', 'crash'], ...asks('s0', ['s1', 's2']), ['s1', 'recover', { state: { term: 7 } }]];
    expect(judged(lines, { hidden: 1 })).toMatchObject({ verdict: 'refused', at: { line: 8 } });
    const early: Line[] = [...asks('s0', ['s1', 's2']), ['s1', 'start', { state: { votedFor: 's0' } }]];
    expect(judged([['s0', 'start'], ['s2', 'start'], ...early], { hidden: 1 }).verdict).toBe('refused');
  });

  it('refuses a message that is never sent, and a timer that is not set', () => {
    expect(judged([...starts, ...asks('s0', ['s1']), ['s0', 'crash']]).verdict).toBe('behaviour');
    expect(judged([...starts, ...asks('s0', ['s1']), ['s0', 'timeout', { timer: 'patience' }]]).why).toMatch(
      /must send RequestVote\(term: 1\) to s2/,
    );
    expect(judged([['s0', 'timeout', { timer: 'patience' }]]).why).toContain("which isn't set");
  });
});

describe('answers', () => {
  const text = `protocol P {
    var total = 0
    operation Add(by: Int): Int
    on a: Add { total += a.by  reply total }
  }
  system S { node a[3]  run P on a }`;
  const call = (id: string): Line => ['s0', 'call', { op: 'Add', id, args: { by: 1 } }];
  const reply = (id: string, result: number): Line => ['s0', 'reply', { id, result }];

  it('can be late, but not missing where a later one is there', () => {
    const calls = [call('a b'), call('c'), call('d')];
    const judge = (...more: readonly Line[]) => judged([...calls, ...more], { text });
    expect(judge().verdict).toBe('behaviour');
    expect(judge(reply('a b', 1)).verdict).toBe('behaviour');
    expect(judge(reply('d', 3), reply('c', 2), reply('a b', 1)).verdict).toBe('behaviour');
    const why = "in line 1, s0 must answer 1 to call a b, and the log doesn't show it";
    expect(judge(reply('c', 2), reply('d', 3))).toMatchObject({ verdict: 'refused', at: { line: 1 }, why });
    expect(judge(reply('c', 2), ['s0', 'crash'])).toMatchObject({ verdict: 'refused', at: { line: 5 }, why });
    expect(judge(reply('a b', 1), ['s0', 'crash'], ['s0', 'recover'], call('e'), reply('e', 1)).verdict).toBe('behaviour');
  });
});

describe('what a log leaves out', () => {
  const system = (handler: string) => `protocol P {
    durable kept = 0
    operation Add(by: Int): Int
    timer t
    on start { ${handler} }
    on a: Add { kept += a.by  reply kept }
    invariant Low { forall m in members: m.kept < 100 }
  }
  system S { node a[3]  run P on a }`;
  const started = (handler: string, entries: object) => judged([['s0', 'start', entries]], { text: system(handler) });

  it('tries the outcomes of a choice, and needs other draws and the time', () => {
    expect(started('kept = random(1..6)', { state: { kept: 4 } }).verdict).toBe('behaviour');
    expect(started('kept = random(1..6)', { state: { kept: 7 } }).verdict).toBe('refused');
    expect(started('if now > 1s { kept = 1 }', {})).toMatchObject({ verdict: 'undecided', why: expect.stringContaining('`now`') });
    expect(started('if now > 1s { kept = 1 }', { now: 2e9, state: { kept: 1 } }).verdict).toBe('behaviour');
    const lucky = 'if random(0.0..1.0) > 0.9 { kept = 1 }';
    expect(started(lucky, { state: { kept: 1 } }).verdict).toBe('behaviour');
    expect(started(lucky, { random: [0.5], state: { kept: 1 } }).verdict).toBe('refused');
    const waits = 'let wait = random(1ms..9ms)  if wait * 2 > 5ms { kept = 1 }';
    expect(started(waits, { state: { kept: 1 } })).toMatchObject({ verdict: 'undecided', why: expect.stringContaining('`random`') });
    expect(started(waits, { random: [0.95], state: { kept: 1 } }).verdict).toBe('behaviour');
  });

  it('refuses a step that fails only if no other outcome fits', () => {
    const picky = 'kept = random(1..6)  assert kept < 6';
    expect(started(picky, { state: { kept: 4 } }).verdict).toBe('behaviour');
    expect(started(picky, { state: { kept: 6 } }).verdict).toBe('refused');
    const wrong = started('kept = 6  assert kept < 6', {});
    expect(wrong).toMatchObject({ verdict: 'refused', why: expect.stringContaining('assertion fails') });
  });

  it('does not blame a log for a missing step that would fail', () => {
    const text = `protocol P {
      durable kept = 0
      message Ask(by: Int)
      timer t
      on start { set t after 1s }
      on timeout t { broadcast Ask(1) }
      on a: Ask { assert kept > 0  kept += a.by }
    }
    system S { node a[2]  run P on a }`;
    const lines: readonly Line[] = [
      ['s0', 'start'],
      ['s1', 'start'],
      ['s0', 'timeout', { timer: 't' }],
      ['s0', 'send', { message: 'Ask', to: 's1', fields: { by: 1 } }],
      ['s1', 'timeout', { timer: 't' }],
      ['s1', 'send', { message: 'Ask', to: 's0', fields: { by: 1 } }],
    ];
    expect(judged(lines, { text, hidden: 1, names: ['s0', 's1'] }).verdict).toBe('behaviour');
  });

  it('tells durations apart to the nanosecond', () => {
    const text = `protocol P {
      message Lease(until: Duration)
      operation Ask(length: Duration): Duration
      on a: Ask { broadcast Lease(a.length + 1ns)  reply a.length + 1ns }
    }
    system S { node a[2]  run P on a }`;
    const asked = (sent: unknown, answer: unknown): readonly Line[] => [
      ['s0', 'call', { op: 'Ask', id: 1, args: { length: '1234.567891s' } }],
      ['s0', 'send', { message: 'Lease', to: 's1', fields: { until: sent } }],
      ['s0', 'reply', { id: 1, result: answer }],
    ];
    const verdictOf = (sent: unknown, answer: unknown) => judged(asked(sent, answer), { text, names: ['s0', 's1'] }).verdict;
    expect(verdictOf(1_234_567_891_001, '1234.567891001s')).toBe('behaviour');
    expect(verdictOf(1_234_567_891_002, '1234.567891001s')).toBe('refused');
    expect(verdictOf(1_234_567_891_001, '1234.567891002s')).toBe('refused');
  });

  it('compares answers to calls, and checks invariants', () => {
    const call = (by: number, result: number): readonly Line[] => [
      ['s0', 'call', { op: 'Add', id: 1, args: { by } }],
      ['s0', 'reply', { id: 1, result }],
    ];
    expect(judged(call(5, 5), { text: system('') }).verdict).toBe('behaviour');
    expect(judged(call(5, 6), { text: system('') }).why).toBe('s0 answers 6 to Add, but the protocol answers 5');
    expect(judged(call(500, 500), { text: system('') }).why).toBe('the invariant `Low` is violated after this step (with `m` = s0)');
  });
});

describe('links', () => {
  const ring = (start: string, more = '') => `protocol P {
    message Hi
    var degree = 0
    on start { ${start} }
    on m: Hi { }
  }
  system S { node s[4]  link ring(s) with (latency: 1ms)  ${more}  run P on s }`;
  const names = ['s0', 's1', 's2', 's3', 'client'];
  const greets = (...targets: string[]): readonly Line[] => [
    ['s0', 'start'],
    ...targets.map((to): Line => ['s0', 'send', { message: 'Hi', to }]),
    ['s0', 'receive', { message: 'Hi', from: 's1' }],
  ];
  const toNeighbors = 'for peer in neighbors { send Hi to peer }';

  it('decide who the neighbors are', () => {
    const started = (degree: number) => judged([['s0', 'start', { state: { degree } }]], { text: ring('degree = neighbors.size') });
    expect(started(2).verdict).toBe('behaviour');
    expect(started(3).why).toBe('after s0 starts, `degree` is 3 in the log but 2 in the protocol');
    expect(judged(greets('s1', 's3'), { text: ring(toNeighbors), names }).verdict).toBe('behaviour');
    expect(judged(greets('s1', 's2', 's3'), { text: ring(toNeighbors), names })).toMatchObject({ verdict: 'refused', at: { line: 3 } });
  });

  it('can lead to nodes outside the protocol, whose messages need not be logged', () => {
    const text = ring(toNeighbors, 'node client  link client -- s[0]');
    for (const more of [[], ['client']]) expect(judged(greets('s1', 's3', ...more), { text, names }).verdict).toBe('behaviour');
  });

  it('a broadcast goes to members that the log never names too', () => {
    const { why } = judged(greets('s1', 's2'), { text: ring('broadcast Hi') });
    expect(why).toBe("before this line, s0 must send Hi to s[3], and the log doesn't show it");
  });
});

describe('crashes', () => {
  const text = `protocol P {
    var gone = 0
    durable written = 0
    durable starts = 0
    message Done
    timer look every 1s
    operation Write(syncs: Bool)
    on start { starts += 1 }
    on timeout look { gone = refusing.size }
    on w: Write { written += 1  broadcast Done  if w.syncs { sync }  reply }
    on d: Done { }
  }
  system S { node s[2]  run P on s }`;
  const judge = (...lines: readonly Line[]) => judged([['s0', 'start'], ['s1', 'start'], ...lines], { text, names: ['s0', 's1'] });
  const looks = (gone: number): Line => ['s0', 'timeout', { timer: 'look', state: { gone } }];

  it('put a node into `refusing`, unless it is cut off', () => {
    for (const gone of [0, 1]) expect(judge(['s1', 'crash'], looks(gone)).verdict).toBe('behaviour');
    expect(judge(looks(1), ['s1', 'recover'], looks(0)).verdict).toBe('behaviour');
    expect(judge(['s1', 'crash'], looks(2)).verdict).toBe('refused');
  });

  it('that the log lacks leave it undecided', () => {
    expect(judge(looks(1))).toMatchObject({ verdict: 'undecided', at: { line: 3 }, why: expect.stringContaining('add its `crash`') });
    expect(judge(looks(2)).verdict).toBe('refused');
  });

  it('can lose what was written since the last `sync`', () => {
    const write = (syncs: boolean): readonly Line[] => [
      ['s0', 'call', { op: 'Write', id: 1, args: { syncs } }],
      ['s0', 'send', { message: 'Done', to: 's1' }],
    ];
    const answer: Line = ['s0', 'reply', { id: 1 }];
    const recovers = (written: number): Line => ['s0', 'recover', { state: { written } }];
    for (const written of [0, 1]) expect(judge(...write(false), answer, recovers(written)).verdict).toBe('behaviour');
    // Without the answer, the process may have died before the `sync`.
    expect(judge(...write(true), recovers(0)).verdict).toBe('behaviour');
    expect(judge(...write(true), answer, recovers(0)).verdict).toBe('refused');
  });

  it('before the first step are followed by a start', () => {
    expect(
      judged(
        [
          ['s0', 'crash'],
          ['s0', 'start', { state: { starts: 1 } }],
        ],
        { text, names: ['s0', 's1'] },
      ).verdict,
    ).toBe('behaviour');
  });

  it('take a node out of `correct`', () => {
    const counts = `protocol P {
      var up = false
      on start { up = true }
      invariant Up { forall a in correct: a.up }
    }
    system S { node s[1]  run P on s }`;
    expect(
      judged(
        [
          ['s0', 'start'],
          ['s0', 'crash'],
        ],
        { text: counts, names: ['s0'] },
      ).verdict,
    ).toBe('behaviour');
  });
});

describe('calls', () => {
  const text = `protocol P {
    var callers: Set<Node> = {}
    message Note
    operation Join: Int
    on j: Join from client { callers += client  broadcast Note  reply callers.size }
    on m: Note { }
  }
  system S { node s[2]  node c[2]  run P on s }`;
  const judge = (...lines: readonly Line[]) => judged(lines, { text, names: ['s0', 's1'] });
  const call = (id: number, more = {}): Line => ['s0', 'call', { op: 'Join', id, ...more }];

  it('name their caller where the handler needs it', () => {
    const second: Line = ['s0', 'reply', { id: 2, result: 2 }];
    const first: Line = ['s0', 'reply', { id: 1, result: 1 }];
    expect(judge(call(1, { from: 'c[0]' }), first, call(2, { from: 'c[1]' }), second).verdict).toBe('behaviour');
    expect(judge(call(1, { from: 'c[0]' }), first, call(2, { from: 'c[0]' }), second).verdict).toBe('refused');
    expect(judge(call(1), first, call(2), second)).toMatchObject({ verdict: 'undecided', why: expect.stringContaining('`from`') });
  });

  it.each([
    ['send', { message: 'Note', to: 's1' }],
    ['reply', { id: 1, result: 1 }],
  ])('the `state` of a %s line is compared', (event, entries) => {
    const withState = (state: object) => judge(call(1, { from: 's1' }), ['s0', event, { ...entries, state }]);
    expect(withState({ callers: ['s1'] }).verdict).toBe('behaviour');
    expect(withState({ callers: [] })).toMatchObject({ verdict: 'refused', why: expect.stringContaining('but {s1} in the protocol') });
    expect(() => withState({ calers: [] })).toThrow('P has no state `calers`');
  });
});

it('leaves a log undecided if a step has too many outcomes or never ends', () => {
  const started = (handler: string) =>
    judged([['s0', 'start']], { text: `protocol P { var x = 0  on start { ${handler} } }  system S { node a[3]  run P on a }` });
  expect(started('x = random(1..1000000)')).toMatchObject({ verdict: 'undecided', why: expect.stringContaining('`random`') });
  expect(started('for i in 1..2000000 { x = i }')).toMatchObject({ verdict: 'undecided', why: expect.stringContaining("can't finish") });
});

it.each([
  ['{"node": "s0"}', 'the line has no `event`'],
  ['{"node": "s0", "event": "stop"}', 'unknown event `stop`'],
  ['{"node": "s0", "event": "start", "States": {}}', 'unknown entry `"States"`'],
  ['{"node": "s0", "event": "start", "state": {}, "State": {}}', 'has `State` twice'],
  ['{"node": "s0", "event": "start", "state": {"trem": 1}}', 'Election has no state `trem`'],
  ['{"node": "s0", "event": "timeout", "timer": "patients"}', 'Election has no timer `patients`; it has `patience`'],
  ['{"node": "s0", "event": "start", "state": {"term": "one"}}', 'where Int is expected'],
  ['{"node": "s0", "event": "start"', 'is it cut off'],
])('refuses %s', (text, message) => {
  expect(() => judged(text)).toThrow(message);
});

/*
 * Three servers over TCP on this machine, with the logger from docs/guides/programs.md. `forgets`: a vote isn't written to disk. The order of messages
 * is the operating system's.
 */
const server = `
import { createServer, connect } from 'node:net';
import { StepLog } from './step-log.mjs';
const [forgets, file] = [process.argv[2] === 'forgets', process.argv[3]];
const ports = {};
const send = (from, to, message, fields) => new Promise((done) => {
  const socket = connect(ports[to], '127.0.0.1', () => socket.end(JSON.stringify({ from, message, fields })));
  socket.on('close', done);
});
class Server {
  disk = { term: 0, votedFor: null };
  constructor(id) { this.id = id; this.log = new StepLog(file, id); this.boot(); this.log.step('start'); }
  boot() { Object.assign(this, this.disk); }
  state() { return { term: this.term, votedFor: this.votedFor }; }
  save() { this.disk = { term: this.term, votedFor: forgets ? null : this.votedFor }; }
  restart() { this.log.step('crash'); this.boot(); this.log.step('recover', { state: this.state() }); }
  async send(to, message, fields) { this.log.step('send', { message, to, fields }); await send(this.id, to, message, fields); }
  async timeout(others) {
    this.term += 1; this.votedFor = this.id; this.save();
    this.log.step('timeout', { timer: 'patience', state: this.state() });
    for (const to of others) await this.send(to, 'RequestVote', { term: this.term });
  }
  async receive({ from, message, fields }) {
    let granted = false;
    if (message === 'RequestVote') {
      if (fields.term > this.term) { this.term = fields.term; this.votedFor = null; }
      granted = fields.term === this.term && (this.votedFor === null || this.votedFor === from);
      if (granted) this.votedFor = from;
      this.save();
    }
    this.log.step('receive', { message, from, fields, state: this.state() });
    if (message === 'RequestVote') await this.send(from, 'Vote', { term: this.term, granted });
  }
}
const servers = Object.fromEntries(['s0', 's1', 's2'].map((id) => [id, new Server(id)]));
let open = 0;
const listeners = await Promise.all(Object.entries(servers).map(([id, each]) => new Promise((ready) => {
  const listener = createServer((socket) => {
    let text = '';
    open += 1;
    socket.on('data', (data) => { text += data; });
    socket.on('end', async () => { await each.receive(JSON.parse(text)); open -= 1; });
  }).listen(0, '127.0.0.1', () => { ports[id] = listener.address().port; ready(listener); });
})));
const settled = async () => { do await new Promise((next) => setTimeout(next, 20)); while (open > 0); };
await servers.s0.timeout(['s1', 's2']);
await settled();
servers.s1.restart();
await settled();
for (const listener of listeners) listener.close();
`;

it.each([
  ['keeps', 'behaviour'],
  ['forgets', 'refused'],
])('a server over TCP that %s its vote: %s', async (bug, verdict) => {
  const page = readFileSync(new URL('../../../docs/guides/programs.md', import.meta.url), 'utf8');
  const logger = /```ts\n([\s\S]*?)```/.exec(page)?.[1] as string;
  expect(logger.split('\n').length).toBeLessThan(40);
  const folder = mkdtempSync(join(tmpdir(), 'dsys-files-'));
  try {
    writeFileSync(join(folder, 'step-log.mjs'), transformSync(logger, { loader: 'ts' }).code);
    writeFileSync(join(folder, 'server.mjs'), server);
    const child = spawn(process.execPath, [join(folder, 'server.mjs'), bug, join(folder, 'run.jsonl')], { stdio: 'inherit' });
    expect(await new Promise((done) => child.on('close', done))).toBe(0);
    const result = judged(readFileSync(join(folder, 'run.jsonl'), 'utf8'));
    expect(result.verdict).toBe(verdict);
    if (verdict === 'refused') expect(result.why).toMatch(/^after s1 recovers, `votedFor` is none in the log but s0 in the protocol/);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

it('says that it skips invariants while the state of a node is ambiguous', () => {
  const text = `protocol Coin { var side = 0  on start { side = choose([1, 2]) }  invariant Tossed { forall m in members: m.side < 3 } }
system S { node server[1]  run Coin on server }`;
  expect(judged([['s0', 'start']], { text, names: ['s0'] })).toMatchObject({
    verdict: 'behaviour',
    notChecked: [expect.stringContaining('ambiguous'), expect.stringContaining('no line has a `state`')],
  });
  expect(judged([['s0', 'start', { state: { side: 2 } }]], { text, names: ['s0'] }).notChecked).toEqual([]);
});

describe('a matching log says what it lacks', () => {
  const text = `protocol P { message Hi  operation Go()  on op: Go { broadcast Hi  reply }  on m: Hi {} }
system S { node server[3]  run P on server }`;
  const call: Line = ['s0', 'call', { op: 'Go', id: 1, args: {} }];
  const reply: Line = ['s0', 'reply', { id: 1 }];
  const send = (to: string): Line => ['s0', 'send', { message: 'Hi', to, fields: {} }];
  it.each<[string | null, readonly Line[]]>([
    [null, starts],
    [null, [...starts, call, send('s1'), send('s2'), reply]],
    [null, [...starts, call, send('s1'), ['s0', 'crash']]],
    ['the state and messages of `s0`', [...starts.slice(1), ['s1', 'receive', { message: 'Hi', from: 's0', fields: {} }]]],
    ['the messages sent by `s0`', [...starts, call, reply]],
    ['the last step of `s0`', [...starts, call, send('s1'), reply]],
    ['some replies of `s0`', [...starts, call, send('s1'), send('s2')]],
  ])('%s', (gap, lines) => {
    expect(judged(lines, { text })).toMatchObject({ verdict: 'behaviour', notChecked: gap ? [expect.stringContaining(gap)] : [] });
  });
});

describe('an invariant with a member that has no log', () => {
  const checked = (invariant: string, ...nodes: string[]) =>
    judged(
      nodes.map((node): Line => [node, 'receive', { message: 'Hi', from: 's0', fields: {} }]),
      {
        text: `protocol P { var sent = false  var heard: Set<Node> = {}  message Hi
  on start { sent = true  broadcast Hi }  on m: Hi from p { heard += p }  invariant I { ${invariant} } }
system S { node server[3]  run P on server }`,
      },
    );
  it.each([
    'forall a in members, p in a.heard: p.sent',
    'forall a, p in members: p in a.heard implies p.sent',
    'forall a in members: a.heard.is_empty or (exists p in members: p.sent)',
  ])('is not checked if it needs that member: %s', (invariant) => {
    expect(checked(invariant, 's1')).toMatchObject({
      verdict: 'behaviour',
      notChecked: expect.arrayContaining([expect.stringContaining('invariant `I`')]),
    });
  });
  it('fails if the other members violate it', () => {
    expect(checked('forall a, b in members: a == b or a.heard.is_empty or b.heard.is_empty', 's1', 's2').verdict).toBe('refused');
  });
});

it.each(['x = random(1..100)', 'if random(0.0..100.0) > 50.0 { x = 1 }'])('does not use a draw above 1 for `%s`', (body) => {
  const text = `protocol P { var x = 0  on start { ${body} } }  system S { node server[1]  run P on server }`;
  expect(judged([['s0', 'start', { random: [37] }]], { text, names: ['s0'] })).toMatchObject({
    verdict: 'undecided',
    why: expect.stringContaining('from 0 to 1'),
  });
});

describe.each(['forall a, b in members: a.leads and b.leads implies a == b', 'exists a in members: not a.leads'])(
  'concurrent steps and `%s`',
  (invariant) => {
    const system = systemOf(`protocol P { var leads = false  message Hi  operation Flip()  operation Tell()
  on op: Flip { leads = not leads }  on op: Tell { broadcast Hi }  on m: Hi { }  invariant One { ${invariant} } }
system S { node s[2]  run P on s }`);
    /** Each letter is a step: flip, tell the other node, or receive. Both orders of the files must give the same result. */
    const checked = (...steps: string[]) => {
      const files = steps.map((letters, at) => {
        const [node, peer] = [`s${at}`, `s${1 - at}`];
        const lines = [...letters].flatMap((letter, id): object[] => {
          if (letter === 'r') return [{ event: 'receive', message: 'Hi', from: peer }];
          return letter === 'f'
            ? [{ event: 'call', op: 'Flip', id }]
            : [
                { event: 'call', op: 'Tell', id },
                { event: 'send', message: 'Hi', to: peer },
              ];
        });
        return readLog(
          node,
          [{ event: 'start', state: { leads: false } }, ...lines].map((line) => JSON.stringify({ node, ...line })).join('\n'),
        );
      });
      const nodes = new Map(steps.map((_, at) => [`s${at}`, at]));
      const check = () => checkLog(system, system.deployments[0] as Deployment, nodes, files.reverse().flat());
      const result = check();
      expect(check()).toEqual(result);
      return result;
    };
    it('passes if a message separates the leaders', () => {
      expect(checked('fft', 'rff')).toMatchObject({ verdict: 'behaviour', notChecked: [] });
    });
    it.each([
      ['ff', 'ff'],
      ['f', 'ff'],
      ['ftf', 'rff'],
    ])('reports a possible violation in %s and %s', (a, b) => {
      expect(checked(a, b)).toMatchObject({ verdict: 'undecided', why: expect.stringContaining('one possible order') });
    });
    it('fails if every order has a violation', () => {
      expect(checked('f', 'f').verdict).toBe('refused');
      expect(checked('ftrf', 'rftf').verdict).toBe('refused');
      expect(checked('f'.repeat(1001), 'f'.repeat(1001)).verdict).toBe('refused');
    });
  },
);

it('says when there are too many orders of concurrent steps', () => {
  const text = `protocol P { var x = 0  timer t every 1s  on timeout t { x += 1 }  invariant I { forall a, b in members: a.x + b.x >= 0 } }
system S { node s[3]  run P on s }`;
  const steps = Array.from({ length: 1500 }, (_, at): Line => [`s${at % 3}`, 'timeout', { timer: 't' }]);
  expect(judged([...starts, ...steps], { text }).notChecked[0]).toContain('reached its limit');
});

it("an unknown variable isn't answered with the ghost variables of lemmas", () => {
  const lemmas = 'lemmas Votes for Election { lemma Positive { forall m in sent(Vote): m.term >= 0 } }';
  const text = election.replace('system S', `${lemmas}\nsystem S`);
  expect(systemOf(text).protocols[0]?.state.map(({ name }) => name)).toContain('sent(Vote)');
  expect(() => judged([['s0', 'start', { state: { trem: 1 } }]], { text })).toThrow(/it has `term`, `votedFor`, `leads`, `votes`$/);
});
