/*
 * Nothing that a release offered may be removed, reordered or given another default. test/released/surface.txt
 * records what each release offered; CONTRIBUTING.md tells how to record the next one.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { library, libraryFile } from '../support/library.ts';
import { fullyRecordedReleases, releasedSurface } from '../upgrade/releases.ts';
import { recordFormats } from './formats.ts';
import { recordApi, recordCommands, recordConfiguration, recordEditor, recordMcpTools } from './interfaces.ts';
import { recordLanguage } from './language.ts';
import { recordModule } from './library.ts';
import { addRelease, brokenPromises, type Exception, Recorder } from './record.ts';

const exceptions: readonly Exception[] = [
  {
    item: 'action > input paths',
    fact: 'default',
    reason: 'The default `.` hid `paths` in dsys.json. The action still falls back to `.` when dsys.json names no paths.',
  },
  ...['dsys-check', 'dsys-test'].map((id) => ({
    item: `pre-commit hook ${id}`,
    fact: 'entry',
    release: 'c85255be',
    reason: "The `.` that 0.7 added checked untracked files, and those that the hook's `files` and `exclude` leave out.",
  })),
  {
    item: 'library products/kafka-producer > product KafkaIdempotentProducer > parameter retry',
    fact: 'default',
    reason: 'It stands for TCP, and 200ms stopped a producer behind a link of 100ms. Below that delay, it is still 200ms.',
  },
  {
    item: 'JSON of test > .findings[](DS3801).numbers',
    reason: "The sample's warning said that a latency can't exceed the timeout. A failed call now does. Other findings keep the key.",
  },
  ...['Jolteon', 'Minimmit', 'Mysticeti'].map((name) => ({
    item: `library consensus/${name.toLowerCase()} > protocol ${name} > parameter order`,
    fact: 'default',
    reason:
      'All seeds had the same order of leaders, so a scenario could pass by luck. Seed 1 is unchanged, and `order: 0` restores the others.',
  })),
];

const record = new URL('../released/surface.txt', import.meta.url);
const today = new Recorder();

beforeAll(async () => {
  for (const path of [...library.list()].sort()) recordModule(today, path, libraryFile(path));
  recordLanguage(today);
  recordCommands(today);
  recordConfiguration(today);
  recordEditor(today);
  recordApi(today);
  await recordMcpTools(today);
  await recordFormats(today);
  if (process.env.RECORD_SURFACE) writeRecord(process.env.RECORD_SURFACE);
});

/** Fails if the product differs from that commit, or if it is already recorded. */
function writeRecord(commit: string): void {
  const changed = execFileSync('git', ['diff', '--name-only', commit, '--', ':/', ':(top,exclude)test'], { encoding: 'utf8' });
  if (changed !== '') throw new Error(`Can't record ${commit}, because these files differ from it:\n${changed}`);
  writeFileSync(record, addRelease(readFileSync(record, 'utf8'), commit, today.surface));
}

it('keeps everything that the releases offered', () => {
  const broken = fullyRecordedReleases.flatMap(({ commit }) => brokenPromises(commit, releasedSurface(commit), today.surface, exceptions));
  expect(broken, `${broken.join('\n')}\nUndo the change, or if it corrects a wrong result, add it to \`exceptions\``).toEqual([]);
});
