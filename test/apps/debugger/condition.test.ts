import { describe, expect, test } from 'vitest';
import { Replay } from '../../../src/apps/debugger/replay.ts';
import { fieldOf, partsOf } from '../../../src/apps/debugger/shown-value.ts';
import { runKey } from '../../../src/output/editor-api/messages.ts';
import { debuggedRun } from '../../support/run-view.ts';

const text = `
protocol Store { enum Mode { Open, Closed }  var mode = Mode.Open  var stored = 0  var log = 8  on start { stored = 5 } }
protocol Values(limit: Int = 4) {
  enum Role { Follower, Leader }
  record Entry(term: Int, command: String)
  const twice = 2 * limit
  quorum Majority = majority(members)
  var term = 0
  var role = Role.Follower
  var votes: Set<Node> = {}
  var log: List<Entry> = []
  var next: Map<Node, Int> = {}
  var names: Map<String, Entry> = {}
  var patience = 150ms
  var long: Set<Int> = {}
  var nothing: Entry? = none
  var best: Entry? = none
  var leader: Node? = none
  var nobody: Node? = none
  var count: Int? = none
  var proof: Signed<Int>? = none
  var number: Data? = none
  var cargo: Data? = none
  message Vote(round: Int, granted: Bool, entries: Set<Int>)
  fun double(x: Int): Int { return 2 * x }
  on start {
    let all = members.to_list()
    term = if self == all[1] then 9 else 3
    role = Role.Leader  votes = {all[0], all[2]}  next[all[1]] = 7  leader = all[2]  count = 2
    log = [Entry(3, "a, b"), Entry(4, "c")]  best = log[1]  names["a: b"] = log[0]
    proof = sign(7)  number = 6  cargo = log[1]
    for i in 1..500 { long += i }
    if self == all[2] { send Vote(4, true, long) to all[0] }
  }
  on v: Vote from voter { term = v.round }
}
system S {
  node replica[3]  node disk
  run Values on replica
  run Store on disk
  scenario Once (duration: 1s, seeds: 1) { }
}`;

const { view, runs } = debuggedRun('values.dsys', 1, text);
const replay = new Replay(view);
const step = view.steps.node.findIndex((_, at) => replay.trigger(at) === 'Vote');

/** The result before replica[0] handles the vote. */
const evaluated = (expression: string, isCondition = true, more = {}) =>
  runs.evaluate({ run: runKey(view), expression, isCondition, steps: [step], ...more })[0];

describe('conditions', () => {
  test.each([
    ['term > 2 and role == Role.Leader', true],
    ['not (term == 3) or v.granted', true],
    ['replica[2] in votes', true],
    ['replica[1] in votes', false],
    ['log.size == 2 and log[1].command == "c"', true],
    ['next[replica[1]] - 1 == 6', true],
    ['patience < 1s', true],
    ['replica[1].term >= 9', true],
    ['votes == {replica[0], replica[2]}', true],
    ['self == replica[0] and voter == replica[2]', true],
    ['disk.log == 8 and replica[1].log.size == 2', true],
    ['disk.stored == 5 and disk.mode == Mode.Open', true],
    ['{1, 2} == {2, 1} and votes == {replica[2], replica[0]}', true],
    ['nothing != none and nothing.term > 1', false],
    ['nothing.is_none and count.or(0) == 2', true],
    ['term * 2 mod 4 == 2 implies limit + twice == double(6)', true],
    ['forall r in members: r.term >= term', true],
    ['log.filter(m => m.term > 3) == [Entry(4, "c")]', true],
    ['Majority.met(votes) and n == 3', true],
    ['names["a: b"].command == "a, b"', true],
    ['proof.signer == self and proof.value == 7', true],
  ])('%s', (condition, expected) => {
    expect(evaluated(condition)).toEqual({ value: `${expected}` });
  });

  test.each([
    ['granted and round == 4', true],
    ['m.granted and msg.round == 4', true],
    ['best.term == 4 and leader.term == 3', true],
    ['count > 1 and count + 1 == 3', true],
    ['leader in votes', true],
    ['nobody in votes', false],
    ['nobody in next', false],
    ['patience > 0 and patience == 150000000', true],
    ['number == 6 and number > 5', true],
    ['cargo.command == "c"', true],
  ])('%s needs no more ceremony than the values do', (condition, expected) => {
    expect(evaluated(condition)).toEqual({ value: `${expected}` });
  });

  test.each([
    ['trem == 4', /`trem` isn't declared here.*`term`/],
    ['role == Leader', /Role\.Leader/],
    ['role == Role.Leeder', /Leeder/],
    ['replica[1].trem == 4', /no state variable `trem`/],
    ['log.filter(e => e.round > 1).size == 0', /`round`/],
    ['v.nothing', /`nothing`/],
    ['term', /expected Bool, but this is Int/],
    ['term >', /expected/],
    ['term > 2 5', /5/],
    ['true const x = 1', /isn't one expression/],
    ['term # 2', /#/],
    ['role > 2', /can't compare/],
    ['long.size == 3', /only the beginning/],
    ['v.entries.size == 3', /only the beginning/],
    ['nothing.term > 1', /`nothing` is `none` here/],
    ['log[2].term == 1', /outside/],
    ['disk.term == 1', /no value of `disk.term`/],
  ])('%s is an error', (condition, reason) => {
    expect(evaluated(condition)).toEqual({ error: expect.stringMatching(reason) });
  });
});

test.each([
  ['log[0]', 'Entry(term: 3, command: "a, b")'],
  ['log.filter(e => e.term > 3)', '[Entry(term: 4, command: "c")]'],
  ['patience * 2', '300ms'],
  ['votes - self', '{replica[2]}'],
  ['[proof, none]', '[signed(7, replica[0]), none]'],
  ['[names]', '[{"a: b": Entry(term: 3, command: "a, b")}]'],
  ['long', expect.stringMatching(/^\{1, 2, .*…$/)],
])('the watch %s has a value as the run shows it', (expression, value) => {
  expect(evaluated(expression, false)).toEqual({ value });
});

test('a watch in the frame of another node is about that node', () => {
  expect(evaluated('term', false, { node: 1 })).toEqual({ value: '9' });
  expect(evaluated('mode == Mode.Open and self == disk', true, { node: 3 })).toEqual({ value: 'true' });
});

test('a run that the server no longer has is an error', () => {
  expect(evaluated('true', true, { run: 'another' })).toEqual({ error: expect.stringContaining('simulate it again') });
});

test('values are taken apart outside of brackets and quotes', () => {
  expect(partsOf('a: "x, y", b: [1, 2], c: (3)')).toEqual(['a: "x, y"', 'b: [1, 2]', 'c: (3)']);
  expect(fieldOf('term: 3, granted: true', 'granted')).toBe('true');
});
