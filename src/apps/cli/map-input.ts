import { basename, dirname, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { standInEnding } from '../../base/map-stand-in.ts';
import { describeUnread, type UnreadNote } from '../../findings/unread.ts';
import { areColumns } from '../../language/frontend/elaborate/maps.ts';
import { isSpecialFile } from '../../language/project/read-file.ts';
import { writeMapSystem } from '../../readers/import/write-map.ts';
import { isDataFile, mapExtensions } from '../../readers/maps/formats.ts';
import { Checker, disk } from '../api/checker.ts';
import { UsageError } from '../api/exit-code.ts';
import { collectFiles, isInput, readNamed, singleFile } from '../api/files.ts';
import type { AnalyzeOptions, ImportOptions } from './options.ts';

/** Loads the files of `dsys analyze`. A map stands for the specification that `dsys import graph` would write. */
export function checkerWithMaps(paths: readonly string[], { stdinFilename, columns }: AnalyzeOptions): Checker {
  const uris = collectFiles(paths, stdinFilename);
  const maps = uris.filter(isMap);
  if (columns !== undefined && maps.length === 0) throw new UsageError('--columns works only with a map');
  return checkerOf(uris, maps, columns);
}

export function importMap(
  [path = '', ...more]: readonly string[],
  { columns, out }: ImportOptions,
): { readonly text: string; readonly notes: readonly UnreadNote[] } {
  if (more.length > 0 || !isDataFile(path))
    throw new UsageError(`\`import graph\` takes one file that ends in ${mapExtensions.map((each) => `.${each}`).join(', ')}`);
  const uris = [singleFile(path)];
  const [system] = checkerOf(uris, uris, columns).systemsOf(uris[0] + encodeURI(standInEnding));
  const text = writeMapSystem(relative(dirname(out ?? ''), path).replaceAll(sep, '/'), columnsOf(columns));
  return { text, notes: system?.groups[0]?.map?.unread.map((part) => describeUnread(path, part)) ?? [] };
}

/** A specification may have any extension, such as `.txt`. */
function isMap(uri: string): boolean {
  if (!isDataFile(uri) || isInput(uri) || isSpecialFile(fileURLToPath(uri))) return false;
  return !/^[ \t]*(system|protocol)\s+[^\s{(]+\s*[{(]/m.test(readNamed(uri));
}

/** Throws UsageError if a map can't be read. */
function checkerOf(uris: readonly string[], maps: readonly string[], columns: string | undefined): Checker {
  const standIn = (uri: string): string => (maps.includes(uri) ? uri + encodeURI(standInEnding) : uri);
  const texts = new Map(maps.map((uri) => [standIn(uri), writeMapSystem(basename(fileURLToPath(uri)), columnsOf(columns))]));
  const checker = new Checker(uris.map(standIn), { ...disk, readNamed: (uri) => texts.get(uri) ?? readNamed(uri) });
  const mistake = [...texts.keys()].flatMap((uri) => checker.languageFindingsOf(uri)).find(({ code }) => code === 'DS1282');
  if (mistake) throw new UsageError([mistake.message, mistake.help].filter(Boolean).join('. '));
  return checker;
}

function columnsOf(option: string | undefined): (string | number)[] | undefined {
  const columns = option?.split(',').map((column) => (/^\s*\d+\s*$/.test(column) ? Number(column) : column.trim()));
  if (columns && !areColumns(columns)) throw new UsageError('--columns needs two or three different headings or numbers, such as `1,3`');
  return columns;
}
