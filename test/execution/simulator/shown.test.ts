import { describe, expect, test } from 'vitest';
import { Shown } from '../../../src/apps/panel/stage/shown.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { RunningCode } from '../../../src/stored/running-code.ts';
import { checkedFile, library, libraryFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

let files = 0;

const fileWith = (show: string, step: string) => `protocol P {
  record Entry(items: List<Int>)
  durable log: List<Entry> = []
  var leading = false
  var ticks = 0
  event Heard(item: Int, hops: Int)
  timer tick every 1s
  on timeout tick { ticks += 1  ${step} }
  ${show}
}
system S { node a[2]  run P on a  scenario R (duration: 4500ms, seeds: 1) { } }`;

const check = (text: string) => checkedFile(`shown-${files++}.dsys`, text);

function run(show: string, step = '', trace = true) {
  const { findings, systems } = check(fileWith(show, step));
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  const { code } = systems[0]!;
  const [result] = runScenarios({ code, scenarios: [], seed: 1, runs: 1, trace, constants: {}, limits: defaultLimits }).results;
  return { code, digest: result!.shown!.digest, table: result!.shown!.trace?.annex?.shown ?? null };
}

function shownAt(timeMs: number, show: string, step = '') {
  const shown = new Shown(run(show, step).table);
  shown.seek(4500);
  shown.seek(timeMs);
  return shown;
}

test('labels and the leader follow the state, forward and back', () => {
  const shown = shownAt(2500, 'show ticks, twice: 2 * ticks, leader: members[ticks mod n] == self');
  expect(shown.labelsOf(1)).toEqual([
    { name: 'ticks', text: '2' },
    { name: 'twice', text: '4' },
  ]);
  expect([shown.leads(0), shown.leads(1)]).toEqual([true, false]);
});

test('a protocol without the line shows its durable state first, and a flag called `leading`', () => {
  const shown = shownAt(2500, '', 'log += [Entry([1])]  leading = self == members[1]');
  expect(shown.labelsOf(0)[0]).toEqual({ name: 'log', text: '2' });
  expect([shown.leads(0), shown.leads(1)]).toEqual([false, true]);
});

test('a label without a value is a question mark, and the run goes on', () => {
  expect(shownAt(1500, 'show last: log[1].items.size', 'log += [Entry([1])]').labelsOf(0)).toEqual([{ name: 'last', text: '?' }]);
  expect(shownAt(2500, 'show last: log[1].items.size', 'log += [Entry([1])]').labelsOf(0)).toEqual([{ name: 'last', text: '1' }]);
});

describe('decisions', () => {
  const differs = 'log += [Entry([if ticks == 3 and self == members[1] then 9 else ticks])]';

  test.each(['log', 'log.map(entry => entry.items)', '(1..log.size).map(i => log[i - 1])'])('fork where `%s` first differs', (list) => {
    expect(shownAt(2500, `show decided: ${list}`, differs).findFork(() => true)).toBeNull();
    const fork = shownAt(4500, `show decided: ${list}`, differs).findFork(() => true);
    expect(fork).toMatchObject({ position: 2, camps: [{ nodes: [0] }, { nodes: [1] }] });
    expect(JSON.stringify(fork?.camps[1]?.value)).toContain('"9"');
  });

  test('that are taken back end the fork', () => {
    const step = `${differs}  if ticks == 4 { log = (1..4).map(i => Entry([if i < 3 then i else 10 * i])) }`;
    expect(shownAt(3500, 'show decided: log', step).findFork(() => true)?.position).toBe(2);
    expect(shownAt(4500, 'show decided: log', step).findFork(() => true)).toBeNull();
  });

  test('may be a single value', () => {
    const show = 'show decided: if ticks < 2 then none else self';
    expect(shownAt(1500, show).findFork(() => true)).toBeNull();
    expect(
      shownAt(2500, show)
        .findFork(() => true)
        ?.camps.map(({ value }) => value),
    ).toEqual(['a[0]', 'a[1]']);
  });
});

test('each member hears of an item once, whatever the other fields of the event', () => {
  const { table } = run('show spread: Heard', 'emit Heard(7, ticks)');
  expect(table).toMatchObject({ values: ['7'], node: [0, 1], time: [1e9, 1e9] });
});

test('a line changes neither the digest nor what a campaign stores, even if it keeps values that the protocol writes in place', () => {
  const step = 'if log.is_empty { log += [Entry((1..200).to_list())] }  log[0].items += [ticks]';
  const plain = run('show ticks', step, false);
  const watched = run('show decided: log.map(entry => entry.items), all: [log, log].size', step);
  expect(watched.table?.values.length).toBeGreaterThan(4);
  expect(watched.digest).toBe(plain.digest);
  expect(new RunningCode(watched.code).meaning).toBe(new RunningCode(check(fileWith('', step)).systems[0]!.code).meaning);
});

test.each([
  ['show ticks + 1', 'this label has no name'],
  ['show ticks, leading, size: log.size', 'a member can show only two labels'],
  ['show leader: leading  show leader: true', 'a member can show only one `leader`'],
  ['show spread: Herd', 'there is no event `Herd`'],
  ['show leader: ticks', 'Bool'],
  ['show time: now', 'now'],
])('`%s` is an error', (show, message) => {
  const errors = check(fileWith(show, '')).findings.filter(({ severity }) => severity === 'error');
  expect(errors.map((error) => error.message)).toEqual([expect.stringContaining(message)]);
});

test('`show` is still a name', () => {
  expect(shownAt(2500, 'var show = 5  show show', 'show += 1').labelsOf(0)).toEqual([{ name: 'show', text: '7' }]);
});

test('every protocol of the library says what to show', () => {
  const files = library.list().map(libraryFile);
  expect(files.flatMap(({ findings }) => findings.filter(({ severity }) => severity === 'error'))).toEqual([]);
  expect(
    files.flatMap(({ protocols }) => protocols.filter(({ shows, isExternal }) => !shows && !isExternal).map(({ name }) => name)),
  ).toEqual([]);
});
