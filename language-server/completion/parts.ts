import { type CompletionItem, CompletionItemKind, InsertTextFormat } from 'vscode-languageserver';
import { contains } from '../../src/base/source.ts';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import type { Declaration } from '../../src/language/frontend/elaborate/context.ts';
import type { Session } from '../runs/session.ts';
import { declarationItem } from './arguments.ts';
import type { CompletionContext } from './context.ts';
import { importableItems } from './library-names.ts';
import type { NamesAt } from './names.ts';
import type { NextTokens } from './next.ts';
import { fit } from './ranking.ts';
import { item } from './scope.ts';

/** What a copy, an array or a label has after its dot. It reads the path from the text, because the line may not parse yet. */
export function copyMembers(session: Session, file: CheckedFile, at: NamesAt, dot: number): CompletionItem[] | null {
  const [path = ''] = /[\p{L}\p{N}_]+(?:\[[^[\]\n]*\]|\.[\p{L}\p{N}_]+)*$/u.exec(file.text.slice(Math.max(0, dot - 200), dot)) ?? [];
  let members = at.ofSystem('copy');
  let copy: Declaration | undefined;
  for (const step of path.replace(/\[[^[\]]*\]/g, '').split('.')) {
    copy = members.find(({ kind, name }) => kind === 'copy' && name === step);
    if (!copy) return null;
    members = listMembers(session, copy);
  }
  const size: CompletionItem = {
    label: 'size',
    kind: CompletionItemKind.Property,
    detail: 'The number of copies.',
    sortText: fit.possible,
  };
  const isPlural = !path.endsWith(']') && copy?.isPlural;
  return [...members.filter(({ name }) => !isPlural || name !== size.label).map(item), ...(isPlural ? [size] : [])];
}

/** The declarations of the part that a `part` line names. */
function listMembers(session: Session, copy: Declaration): Declaration[] {
  const part = session
    .file(copy.uri)
    .uses.find(({ span, declaration }) => declaration.kind === 'part' && contains(copy.span, span))?.declaration;
  if (!part) return [];
  return session.file(part.uri).declarations.filter(({ kind, span }) => kind !== 'part' && kind !== 'local' && contains(part.span, span));
}

/** The parts, bases, parameters and constants that a `part` line or a variant can name at the cursor. Null elsewhere. */
export function partItems(
  session: Session,
  file: CheckedFile,
  context: CompletionContext,
  next: NextTokens,
  at: NamesAt,
): CompletionItem[] | null {
  const { block, statement, parentheses } = context;
  if (next.parts.has('Copy.part')) return [...at.ofFile('part').map(item), ...importableItems(session, file, 'part')];
  if (next.parts.has('System.base')) return at.ofFile('system').map(item);
  if (!parentheses?.isOutermost || !parentheses.isEmpty || parentheses.argument !== null) return null;
  const isVariant = block === 'file' && statement === 'system' && parentheses.callee === 'with';
  const part = block === 'system' && statement === 'part' && at.ofFile('part').find(({ name }) => name === parentheses.callee);
  if (!part && !isVariant) return null;
  const names = part ? listParameters(session, part) : at.ofBases('constant');
  return names
    .filter(({ name }) => !parentheses.names.has(name))
    .map((each) => ({
      ...declarationItem(each, CompletionItemKind.Property),
      insertText: `${each.name}: $1`,
      insertTextFormat: InsertTextFormat.Snippet,
    }));
}

function listParameters(session: Session, part: Declaration): Declaration[] {
  const { ast, declarations } = session.file(part.uri);
  const node = ast.declarations.find((each) => each.$type === 'Part' && each.$cstNode?.offset === part.span.start);
  const starts = node?.$type === 'Part' ? node.parameters.map((parameter) => parameter.$cstNode?.offset) : [];
  return declarations.filter(({ span }) => starts.includes(span.start));
}

/** The types that only the parameters of a part can have. */
export const wiringTypes: readonly CompletionItem[] = ['Zone', 'Service', 'Faults'].map((label) => ({
  label,
  kind: CompletionItemKind.Class,
}));
