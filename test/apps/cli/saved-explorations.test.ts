import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, assert, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { Checker } from '../../../src/apps/api/checker.ts';
import { Stopped, UsageError } from '../../../src/apps/api/exit-code.ts';
import type { SavedProgress } from '../../../src/pipeline/saved-progress.ts';
import { checkOrigin, originOf } from '../../../src/tools/explorer/cli/exploration-origin.ts';
import { SavedExploration } from '../../../src/tools/explorer/cli/saved-exploration.ts';
import { type StepChange, stepChanges, stepChangesSince, stepSemanticsVersion } from '../../../src/tools/explorer/search/step-semantics.ts';
import { exploredText, OftenSaved, outcomeOf } from '../../tools/explorer/kit.ts';
import { Package } from './dsys.ts';

/* A saved exploration resumes after an upgrade, unless the model or the step semantics changed. Then its files stay untouched. */

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsys-saved-'));
  cpSync(join(import.meta.dirname, '../../released/stored'), folder, { recursive: true });
  return () => rmSync(folder, { recursive: true, force: true });
});

const path = (name: string) => join(folder, name);
const text = (name: string) => readFileSync(path(name), 'utf8');
const edit = (name: string, from: string | RegExp, to: string) => writeFileSync(path(name), text(name).replace(from, to));
const filesIn = (saved: string) =>
  readdirSync(path(saved), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [name, readFileSync(join(parentPath, name), 'hex')]);

function wanted(file: string, settings: string[] = []) {
  const uri = pathToFileURL(path(file)).href;
  const checker = new Checker([uri]);
  const constants = checker.override(settings);
  const { code, system } = checker.check(uri, 1).systems[0] ?? assert.fail();
  assert(system?.explorations[0]);
  return { checker, code, system, exploration: system.explorations[0].name, settings, constants };
}

async function open(saved: string, file: string, settings: string[] = [], signal = new AbortController().signal) {
  const opened = await SavedExploration.open(path(saved), wanted(file, settings), signal);
  opened.close(false);
  return opened.saved;
}

const exploreFrom = (saved: SavedProgress, file: string) =>
  outcomeOf(exploredText(text(file), { checkpoints: new OftenSaved(saved, true) }).explored);

async function expectRefusal(saved: string, file: string, reason: string, settings: string[] = []) {
  const before = filesIn(saved);
  const error = await open(saved, file, settings).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(UsageError);
  expect(error.message).toContain(reason);
  expect(filesIn(saved)).toEqual(before);
}

function changeSteps(change: StepChange) {
  (stepChanges as StepChange[]).push(change);
  onTestFinished(() => void (stepChanges as StepChange[]).pop());
}

describe.each([
  ['5fc7739b-one-worker', 'election.dsys', 'Cluster.Election/1.search'],
  ['5fc7739b-two-workers', 'table.dsys', 'Table.Rolls/0.search'],
])('%s', (saved, file, search) => {
  // If this fails after a change to the explorer, the change needs an entry in src/tools/explorer/search/step-semantics.ts.
  it('resumes after zeros and a new comment with the result of an uninterrupted search, unless a step change affects it', async () => {
    const { system } = wanted(file);
    const [reason] = stepChangesSince(1, system, system.explorations[0] ?? assert.fail());
    if (reason !== undefined) return expectRefusal(saved, file, reason);
    const { length } = readFileSync(path(`${saved}/${search}`));
    appendFileSync(path(`${saved}/${search}`), Buffer.alloc(4096));
    edit(file, 'system ', '// A comment.\n\n\nsystem  ');
    const found = await open(saved, file);
    expect(found.bytes).toBe(length);
    expect(exploreFrom(found, file)).toEqual(outcomeOf(exploredText(text(file)).explored));
    expect((await open(saved, file)).bytes).toBeGreaterThan(length);
  });

  it('is refused after a step change, with its reason', async () => {
    changeSteps({ reason: 'dsys also tries cosmic rays' });
    await expectRefusal(saved, file, 'dsys also tries cosmic rays');
  });

  it('is refused after a change to the model', async () => {
    edit(file, /delay: \d+ms/, 'delay: 2ms');
    await expectRefusal(saved, file, "can't resume");
  });
});

describe('an exploration in the current format', () => {
  const search = 'saved/Table.Rolls/0.search';
  let bytes = 0;
  beforeEach(async () => {
    edit('table.dsys', 'node player[3]', 'const players = 3  node player[players]');
    edit('table.dsys', '1..3', '1..2');
    exploreFrom(await open('saved', 'table.dsys'), 'table.dsys');
    bytes = readFileSync(path(search)).length;
  });

  it('states its format and its step semantics', () => {
    expect(JSON.parse(text(search).split('\n')[0] ?? '')).toMatchObject({
      format: 'dsys-exploration',
      version: 2,
      semantics: stepSemanticsVersion(),
    });
  });

  it('survives comments, a move, and a step change that does not affect it', async () => {
    changeSteps({ reason: 'dsys also tries lost disks', affects: (_, { faults }) => faults !== null });
    mkdirSync(path('moved'));
    writeFileSync(path('moved/dice.dsys'), `\n/** Dice. */\n${text('table.dsys').replaceAll('  ', '    ')}`);
    expect(await open('saved', 'moved/dice.dsys')).toMatchObject({ search: 0, bytes });
  });

  it('is refused after a step change that affects it', async () => {
    changeSteps({ reason: 'timers can also fire late', affects: (_, { duration }) => duration !== null });
    await expectRefusal('saved', 'table.dsys', 'Since it was saved, timers can also fire late. The saved files are unchanged.');
  });

  it.each([
    ['m.seen < 512', 'm.seen < 511', 'the protocol `Dice` has changed'],
    ['players = 3', 'players = 2', 'the system `Table` has changed'],
  ])('is refused when `%s` becomes `%s`', async (from, to, reason) => {
    edit('table.dsys', from, to);
    await expectRefusal('saved', 'table.dsys', reason);
  });

  it('is refused with other constants', () => expectRefusal('saved', 'table.dsys', 'it was saved without --set', ['players=2']));

  it('is refused in a newer format', async () => {
    writeFileSync(path(search), '{"format":"dsys-exploration","version":3}\n');
    await expectRefusal('saved', 'table.dsys', 'a newer dsys saved it (format 3');
  });

  it('stops verifying at Ctrl-C', async () => {
    await expect(open('saved', 'table.dsys', [], AbortSignal.abort())).rejects.toBeInstanceOf(Stopped);
  });

  describe('on the command line', () => {
    let dsys: Package;
    beforeAll(() => {
      dsys = new Package();
    });
    afterAll(() => dsys.remove());
    const resume = (jobs: string) => dsys.runNext(['explore', 'table.dsys', '--jobs', jobs, '--resume', 'saved'], folder);

    it('exits with 2 for a changed byte, and continues once the file is truncated as the message says', async () => {
      const content = readFileSync(path(search));
      content.writeUInt8(content.readUInt8(bytes - 100) ^ 4, bytes - 100);
      writeFileSync(path(search), content);
      const { code, stderr } = await resume('1');
      expect(code).toBe(2);
      writeFileSync(path(search), content.subarray(0, Number(/Truncate the file to (\d+) bytes/.exec(stderr)?.[1])));
      expect(await resume('1')).toMatchObject({ code: 0, stderr: '' });
    });

    it.each(['1', '2'])('exits with 2 if %s workers replay its steps differently', async (jobs) => {
      // This imitates a change to the explorer that has no entry in the history of the step semantics.
      rmSync(path(search));
      const saved = await open('saved', 'table.dsys');
      const journal = new OftenSaved(saved, true);
      const write = journal.write.bind(journal);
      journal.write = (part) => write({ ...part, progress: { ...part.progress, numbers: part.progress.numbers + 1 } });
      exploredText(text('table.dsys'), { checkpoints: journal });
      const before = filesIn('saved');
      expect(await resume(jobs)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('replaying the saved steps gives different states'),
      });
      expect(filesIn('saved')).toEqual(before);
    });
  });
});

describe('after an upgrade', () => {
  beforeEach(() =>
    writeFileSync(path('library.dsys'), text('election.dsys').replace(/^.*(?=^system )/ms, 'import Raft from "dsys/consensus/raft"\n')),
  );

  function savedWith(change: (source: string) => string, fields = {}) {
    const now = wanted('library.dsys');
    const origin = originOf(now);
    const sources = origin.sources.map((source) => (source.path.startsWith('dsys/') ? { ...source, text: change(source.text) } : source));
    return () => checkOrigin({ ...origin, tool: '0.0.1', sources, ...fields }, now);
  }

  it('new comments in the library change nothing', () => expect(savedWith((source) => `// Old.\n${source}`)).not.toThrow());

  it('a changed library protocol is named', () => {
    expect(savedWith((source) => source.replace('batch: Int = 64', 'batch: Int = 1'))).toThrow('the library protocol `Raft` has changed');
  });

  it('the older dsys refuses newer step semantics', () => {
    expect(savedWith((source) => source, { semantics: stepSemanticsVersion() + 1 })).toThrow('a newer dsys saved it');
  });
});

it.each([
  ['', false],
  ['link line(replica + client)', false],
  ['link line(replica + client)  link spare = replica[0] -- replica[1]', true],
  ['link ring(replica + client) with (metric: 1)', true],
  ['link line(replica + client)  link replica[0] -- client with (latency: 9ms)', true],
])('a save from before routes were shared, with `%s`, is refused: %s', (links, isRefused) => {
  edit('election.dsys', 'node client', `node client  ${links}`);
  const now = wanted('election.dsys');
  const semantics = 1 + stepChanges.findIndex(({ reason }) => reason.includes('the routes of runs'));
  const resume = () => checkOrigin({ ...originOf(now), semantics }, now);
  if (isRefused) expect(resume).toThrow('the routes of runs');
  else expect(resume).not.toThrow();
  expect(() => checkOrigin(originOf(now), now)).not.toThrow();
});
