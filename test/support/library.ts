import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Span } from '../../src/base/source.ts';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { spanOf } from '../../src/language/frontend/syntax.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { ProtocolCode } from '../../src/language/model/code.ts';
import type { CheckedSystem, CheckReport } from '../../src/pipeline/api.ts';
import { checkFile } from '../../src/pipeline/check.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
export const library = nodeLibrary(import.meta.url);
/** The files whose protocols have handlers. Those in `maelstrom/` need a program, so `test/tools/programs` runs them. */
export const runnableFiles = library.list().filter((path) => !/^(maelstrom|parts)\//.test(path));
const readText = (uri: string) => (existsSync(new URL(uri)) ? readFileSync(new URL(uri), 'utf8') : undefined);
/** Of all files, so that what they import is read once. */
export const workspace = new Workspace({ readText, library });

/** The checked systems of the file that tests a file of the library. */
export type LibraryTests = Pick<CheckReport, 'systems'>;

/** A protocol of the library and what its test file says of it. */
export interface LibraryEntry {
  readonly protocol: ProtocolCode;
  /** For each `requires` clause, in their order: the systems outside it, those outside nothing else first. */
  readonly outside: readonly (readonly CheckedSystem[])[];
}

/** A file below the package's folder, checked; imports of the library are read from its folder. */
export function checkedFile(path: string, text = readFileSync(join(root, path), 'utf8')): CheckReport {
  const uri = pathToFileURL(join(root, path)).href;
  workspace.setText(uri, text);
  return checkFile(workspace, uri);
}

/** The systems of a file below the package's folder, with names and types resolved but not yet analyzed. */
export function uncheckedSystems(path: string, text = readFileSync(join(root, path), 'utf8')): CheckedFile['systems'] {
  const uri = pathToFileURL(join(root, path)).href;
  workspace.setText(uri, text);
  return workspace.check(uri).systems;
}

/** A file of the library. `path` is as in an import: `consensus/raft`. */
export function libraryFile(path: string): CheckedFile {
  const uri = pathToFileURL(join(root, `library/${path}.dsys`)).href;
  workspace.setText(uri, readFileSync(join(root, `library/${path}.dsys`), 'utf8'));
  return workspace.check(uri);
}

interface Documented {
  readonly name: string;
  readonly span: Span;
  readonly documentation: string;
}

export interface LibraryPart extends Documented {
  readonly parameters: readonly Documented[];
  readonly lines: readonly Span[];
}

export function libraryParts(path: string): LibraryPart[] {
  return [...libraryFile(path).exports.values()].flatMap((exported) => {
    if (exported.kind !== 'part') return [];
    const { node, members, declaration } = exported.value;
    const parameters = node.parameters.map(({ name }) => members.values().find((member) => member.name === name)!);
    return { ...declaration, parameters, lines: node.members.map((line) => spanOf(line)) };
  });
}

/** The systems with a copy of a part that expect a finding. */
export function listOutside({ name }: LibraryPart, tests: LibraryTests): CheckedSystem[] {
  return tests.systems.filter(({ system }) => system?.copies?.some(({ part }) => part === name) && system.expectedFindings.length > 0);
}

/** What the tests say of the protocols of a file of the library. */
export function libraryEntries(path: string, tests: LibraryTests): readonly LibraryEntry[] {
  return libraryFile(path).protocols.map((protocol) => ({
    protocol,
    outside: protocol.requirements.map((_, clause) => outsideOf(protocol.name, clause, tests)),
  }));
}

/**
 * The systems in which a clause of a protocol does not hold under some fault model. Those that say what breaks come first,
 * of these the ones in which the fewest clauses fail.
 */
function outsideOf(protocol: string, clause: number, tests: LibraryTests): readonly CheckedSystem[] {
  const failing = (system: CheckedSystem): ReadonlySet<number> =>
    new Set(
      system.cards
        .filter((card) => card.protocol === protocol)
        .flatMap((card) => card.requirements.flatMap(({ holds }, index) => (holds === false ? [index] : []))),
    );
  return tests.systems
    .map((system) => ({ system, failed: failing(system) }))
    .filter(({ failed }) => failed.has(clause))
    .sort((a, b) => Number(isBare(a.system)) - Number(isBare(b.system)) || a.failed.size - b.failed.size)
    .map(({ system }) => system);
}

function isBare({ code }: CheckedSystem): boolean {
  return code.documentation === '';
}
