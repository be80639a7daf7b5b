/* Cuts a surface down to what the user docs teach, because only that is promised. */
import { readdirSync, readFileSync } from 'node:fs';
import { documentedFiles, libraryPage } from '../support/library-page.ts';
import { nesting, parentOf, type Surface } from './record.ts';

const docs = new URL('../../docs/', import.meta.url);

/** A protocol's page lists all its parameters, roles, operations, events and properties, but only some of its other names. */
const innerName = /^library (\S+) > protocol \w+ > (?:variable|function|message|timer|type|constant|quorum) (?:\w+\.)?(\w+)$/;
const undocumentedEntry = /^API > entry \.\/(?!langium)/;

export function keepTaught(surface: Surface): Surface {
  const pages = ['guides/', 'reference/'].flatMap((folder) => readdirSync(new URL(folder, docs)).map((name) => folder + name));
  const wordsOfManual = new Set(pages.flatMap((page) => listCodeWords(readFileSync(new URL(page, docs), 'utf8'))));
  const wordsOfLibrary = new Map(documentedFiles.map((path) => [path, listCodeWords(libraryPage(path))]));
  const taught: Surface = new Map();
  for (const [item, facts] of surface) {
    const parent = parentOf(item);
    if (parent !== '' && !taught.has(parent)) continue;
    if (isTaught(item, wordsOfManual, wordsOfLibrary)) taught.set(item, facts);
  }
  return taught;
}

function isTaught(item: string, wordsOfManual: ReadonlySet<string>, wordsOfLibrary: ReadonlyMap<string, readonly string[]>): boolean {
  const [, module, name = ''] = innerName.exec(item) ?? [];
  if (module) return wordsOfLibrary.get(module)?.includes(name) ?? false;
  if (item.startsWith('JSON of ') && item.includes(nesting)) return isTaughtKey(item, wordsOfManual);
  return !undocumentedEntry.test(item);
}

/** The manual promises all fields of a row's `data`, without listing them. */
function isTaughtKey(item: string, wordsOfManual: ReadonlySet<string>): boolean {
  return item.includes('.data.') || wordsOfManual.has(item.slice(item.lastIndexOf('.') + 1));
}

/** The words in the code blocks and code spans of a page. */
function listCodeWords(page: string): string[] {
  const code = page.match(/(`+).*?\1/gs) ?? [];
  return code.flatMap((text) => text.match(/\w+/g) ?? []);
}
