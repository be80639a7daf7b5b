import type { Range, WorkspaceEdit } from 'vscode-languageserver';
import { uniqueBy } from '../../src/base/unique-by.ts';
import { pluralOf } from '../../src/base/units.ts';
import type { TextEdit } from '../../src/findings/finding.ts';
import type { Declaration } from '../../src/language/frontend/elaborate/context.ts';
import { isLibraryUri } from '../../src/language/frontend/library.ts';
import { reservedWords } from '../../src/language/frontend/syntax/tokens.ts';
import { toRange } from '../host/convert.ts';
import { refuse } from '../host/refuse.ts';
import type { Session } from '../runs/session.ts';
import { spansOf } from './references.ts';
import { findChangeOfMeaning } from './rename-check.ts';

const identifier = /^[_a-zA-Z\u00a1-\uffff][_a-zA-Z0-9\u00a1-\uffff]*$/;

/** The range to rename. Throws an error with the reason if the name isn't declared in one of the user's files. */
export function prepareRename(session: Session, uri: string, offset: number): { range: Range; placeholder: string } {
  const { declaration, span } = renameable(session, uri, offset);
  const lines = session.linesOf(uri);
  if (!lines) throw refuse("this file isn't available");
  return { range: toRange(span, lines), placeholder: declaration.name };
}

export function rename(session: Session, uri: string, offset: number, newName: string): WorkspaceEdit {
  const { declaration } = renameable(session, uri, offset);
  if (!identifier.test(newName))
    throw refuse(`"${newName}" isn't a valid name: use letters, digits and underscores, and don't start with a digit`);
  if (reservedWords.has(newName)) throw refuse(`"${newName}" is a reserved word`);
  const edits = listEdits(session, declaration, newName);
  const reason = findSharedLabel(session, declaration, newName) ?? findChangeOfMeaning(session.workspace, edits);
  if (reason) throw refuse(`\`${declaration.name}\` can't be renamed to \`${newName}\`, because ${reason}`);
  const changes: NonNullable<WorkspaceEdit['changes']> = {};
  for (const { span, text } of edits) {
    const lines = session.linesOf(span.uri);
    if (!lines) continue;
    changes[span.uri] ??= [];
    changes[span.uri]?.push({ range: toRange(span, lines), newText: text });
  }
  return { changes };
}

/** A plural stays one, and the other name that an import gives stays as it is. */
function listEdits(session: Session, declaration: Declaration, newName: string): TextEdit[] {
  const spans = uniqueBy(spansOf(session, declaration, true), ({ uri, start }) => `${start} ${uri}`);
  return spans.flatMap((span) => {
    const written = session.workspace.text(span.uri)?.slice(span.start, span.end);
    if (written === declaration.name) return { span, text: newName };
    const isAlias = session.file(span.uri).imports.some(({ names }) => names.some(({ local }) => local === written));
    return !isAlias && written === pluralOf(declaration.name) ? { span, text: pluralOf(newName) } : [];
  });
}

/** Equal labels join domains across files, without any import of their own. */
function findSharedLabel(session: Session, { kind, name, uri }: Declaration, newName: string): string | undefined {
  if (kind !== 'label') return undefined;
  const { workspace } = session;
  const related = new Set([uri, ...workspace.dependants(uri)].flatMap((each) => workspace.withImports(each)));
  related.delete(uri);
  const others = [...related].filter((each) => !workspace.hasTable(each)).flatMap((each) => session.file(each).declarations);
  const shared = others.find((other) => (other.kind === 'label' || other.isPlural) && (other.name === name || other.name === newName));
  return shared && `${decodeURIComponent(shared.uri.split('/').at(-1) ?? '')} has the label \`${shared.name}\` too`;
}

function renameable(session: Session, uri: string, offset: number) {
  const name = session.nameAt(uri, offset);
  if (!name) throw refuse('no name here to rename');
  if (!name.declaration.uri) throw refuse(`\`${name.declaration.name}\` is part of the language`);
  if (isLibraryUri(name.declaration.uri)) throw refuse(`\`${name.declaration.name}\` is part of the standard library`);
  return name;
}
