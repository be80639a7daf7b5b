import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Disk } from '../../../src/tools/programs/disk.ts';
import { OpenFiles } from '../../../src/tools/programs/open-files.ts';
import { casesOf, seedFrom } from '../../support/tries.ts';

const pickFrom = (draws: Iterator<number>) => (count: number) => draws.next().value % count;
const contentOf = (disk: Disk, path: string) => {
  const files = new OpenFiles(disk);
  return disk.find(path) ? files.read(files.open(path, {}), Number.POSITIVE_INFINITY, null).toString() : null;
};

const step = fc.oneof(
  fc.record({ kind: fc.constant('write' as const), at: fc.nat(1500), length: fc.integer({ min: 1, max: 1500 }) }),
  fc.record({ kind: fc.constant('truncate' as const), size: fc.nat(2000) }),
  fc.record({ kind: fc.constant('sync' as const) }),
);

test('after a power cut, a file has a state since its last sync, in which the next write may be torn at a sector', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), fc.iterator(fc.nat(), { minLength: Infinity }), (steps, draws) => {
      const disk = new Disk();
      const files = new OpenFiles(disk);
      const file = files.open('data', { creates: true });
      files.sync(file);
      let content = '';
      let possible = [content];
      const written = (at: number, data: string) => content.padEnd(at, '\0').slice(0, at) + data + content.slice(at + data.length);
      for (const [index, each] of steps.entries()) {
        if (each.kind === 'write') {
          const data = String.fromCharCode(97 + index).repeat(each.length);
          files.write(file, Buffer.from(data), each.at);
          for (let end = 512; end < each.at + each.length; end += 512)
            if (end > each.at) possible.push(written(each.at, data.slice(0, end - each.at)));
          content = written(each.at, data);
        } else if (each.kind === 'truncate') {
          files.truncate(file, each.size);
          content = content.padEnd(each.size, '\0').slice(0, each.size);
        } else {
          files.sync(file);
          possible = [];
        }
        possible.push(content);
      }
      expect(contentOf(disk, '/data')).toBe(content);
      disk.loseUnsynced(pickFrom(draws));
      expect(possible).toContain(contentOf(disk, '/data'));
    }),
    casesOf(2000),
  );
});

/** All contents of a file that was replaced by a rename, after a power cut. */
async function afterReplacing({ syncsFile = false, syncsFolder = false }) {
  const contents = (await fc.sample(fc.iterator(fc.nat(), { minLength: Infinity }), { seed: seedFrom(1), numRuns: 200 })).map((draws) => {
    const disk = new Disk();
    const files = new OpenFiles(disk);
    files.write(files.open('state', { creates: true, syncs: true }), Buffer.from('old'), null);
    const temporary = files.open('state.tmp', { creates: true });
    files.write(temporary, Buffer.from('new'), null);
    if (syncsFile) files.sync(temporary);
    files.rename('state.tmp', 'state');
    if (syncsFolder) files.sync(files.open('.', {}));
    disk.loseUnsynced(pickFrom(draws));
    return contentOf(disk, '/state');
  });
  return [...new Set(contents)].sort();
}

test('a rename needs a sync of the file before it, and of the folder after it', async () => {
  expect(await afterReplacing({})).toEqual(['', 'new', 'old']);
  expect(await afterReplacing({ syncsFile: true })).toEqual(['new', 'old']);
  expect(await afterReplacing({ syncsFolder: true })).toEqual(['', 'new']);
  expect(await afterReplacing({ syncsFile: true, syncsFolder: true })).toEqual(['new']);
});
