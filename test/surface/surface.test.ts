/*
 * What the user docs of the last release teach keeps working, or has an upgrade step in the changelog.
 * test/released/surface.txt is the record of it, which RECORD_SURFACE=1 replaces for a release.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { library, libraryFile } from '../support/library.ts';
import { type Break, findBreaks, findUnannounced, isCoveredBy } from './breaks.ts';
import { recordFormats } from './formats.ts';
import { recordApi, recordCommands, recordConfiguration, recordEditor, recordMcpTools } from './interfaces.ts';
import { recordLanguage } from './language.ts';
import { recordModule } from './library.ts';
import { parseSurface, Recorder, type Surface, surfaceText } from './record.ts';
import { keepTaught } from './taught.ts';
import { upgradeSteps } from './upgrade-steps.ts';

const record = new URL('../released/surface.txt', import.meta.url);
const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

let breaks: Break[];
beforeAll(async () => {
  const today = await collectSurface();
  if (process.env.RECORD_SURFACE) writeRecord(today);
  breaks = findBreaks(parseSurface(readFileSync(record, 'utf8')), today);
});

it('keeps everything in the record that has no upgrade step', () => {
  const unlisted = breaks.filter((each) => !upgradeSteps.some((step) => isCoveredBy(each, step)));
  expect(unlisted, 'Undo the change, or add it to test/surface/upgrade-steps.ts').toEqual([]);
});

it('lists only items that have gone or changed', () => {
  const isBroken = (item: string, fact: string | undefined) => breaks.some((each) => each.item === item && each.fact === fact);
  expect(upgradeSteps.flatMap(({ items, fact }) => items.filter((item) => !isBroken(item, fact)))).toEqual([]);
});

it('has each upgrade step in the first section of the changelog', () => {
  expect(findUnannounced(upgradeSteps, read('CHANGELOG.md'))).toEqual([]);
});

async function collectSurface(): Promise<Surface> {
  const recorder = new Recorder();
  for (const path of [...library.list()].sort()) recordModule(recorder, path, libraryFile(path));
  recordLanguage(recorder);
  recordCommands(recorder);
  recordConfiguration(recorder);
  recordEditor(recorder);
  recordApi(recorder);
  await recordMcpTools(recorder);
  await recordFormats(recorder);
  return recorder.surface;
}

function writeRecord(surface: Surface): void {
  const { version } = JSON.parse(read('package.json'));
  writeFileSync(
    record,
    `# What the user docs of dsys ${version} teach. Only a release replaces this file.\n${surfaceText(keepTaught(surface))}`,
  );
}
