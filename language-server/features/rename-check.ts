// Whether a rename keeps the meaning of all files. It checks a copy with the new name, and compares what each name refers to.

import type { Span } from '../../src/base/source.ts';
import { withEdits } from '../../src/findings/edits.ts';
import type { Finding, TextEdit } from '../../src/findings/finding.ts';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import { type Declaration, withArticle } from '../../src/language/frontend/elaborate/context.ts';
import type { Workspace } from '../../src/language/frontend/workspace.ts';

/** Where a span begins in the renamed text. */
type Locate = (span: Span) => number;

interface Meaning {
  readonly declaration: Declaration;
  /** Equal for the same declaration in both versions. */
  readonly key: string;
}

/** Why the edits would change a meaning, or null. */
export function findChangeOfMeaning(workspace: Workspace, edits: readonly TextEdit[]): string | null {
  const byFile = Map.groupBy(edits, ({ span }) => span.uri);
  const copy = workspace.fork();
  for (const [uri, own] of byFile) copy.setText(uri, withEdits(workspace.text(uri) ?? '', own));
  const locate: Locate = ({ uri, start }) =>
    (byFile.get(uri) ?? []).reduce(
      (moved, { span, text }) => moved + (span.end <= start ? text.length - (span.end - span.start) : 0),
      start,
    );
  for (const uri of new Set([...byFile.keys()].flatMap((edited) => [edited, ...workspace.dependants(edited)]))) {
    const reason = compare(workspace.check(uri), copy.check(uri), locate);
    if (reason) return reason;
  }
  return null;
}

function compare(before: CheckedFile, after: CheckedFile, locate: Locate): string | null {
  const describe = (offset: number): string =>
    `line ${after.lines.position(offset).line + 1} of ${decodeURIComponent(after.uri.split('/').at(-1) ?? '')}`;
  const known = new Map(listErrors(before).map(({ span, code }) => [locate(span), code]));
  const error = listErrors(after).find(({ span, code }) => known.get(span.start) !== code);
  if (error) return `it would cause an error in ${describe(error.span.start)}: ${error.message}`;
  const old = listMeanings(before, locate);
  const now = listMeanings(after, ({ start }) => start);
  const unknown = new Set(listErrors(before).map(({ span }) => before.text.slice(span.start, span.end)));
  for (const offset of new Set([...old.keys(), ...now.keys()])) {
    const [was, is] = [old.get(offset), now.get(offset)];
    // Correcting a mistyped declaration gives its uses their meaning.
    if (was?.key === is?.key || (!was && is && unknown.has(is.declaration.name))) continue;
    const word = /^[^\s\p{P}]+(?:_[^\s\p{P}]*)*/u.exec(after.text.slice(offset, offset + 100))?.[0];
    return `\`${word}\` in ${describe(offset)} would mean ${describeMeaning(is, was)} instead of ${describeMeaning(was, undefined)}`;
  }
  return null;
}

function listErrors({ proposed }: CheckedFile): Finding[] {
  return proposed.filter(({ severity }) => severity === 'error');
}

/** By the offset of each name that declares or uses something. */
function listMeanings({ uri, declarations, uses }: CheckedFile, locate: Locate): Map<number, Meaning> {
  const names = [...declarations.map((declaration) => ({ span: declaration.nameSpan, declaration })), ...uses];
  const identify = ({ uri, kind, name, nameSpan }: Declaration): string => `${kind} ${uri ? `${uri} ${locate(nameSpan)}` : name}`;
  return new Map(
    names
      .filter(({ span }) => span.uri === uri)
      .map(({ span, declaration }) => [locate(span), { declaration, key: identify(declaration) }]),
  );
}

function describeMeaning(meaning: Meaning | undefined, other: Meaning | undefined): string {
  if (!meaning?.declaration.uri) return 'a word of the language';
  const described = withArticle(meaning.declaration.kind);
  return meaning.declaration.kind === other?.declaration.kind ? described.replace(/^an? /, 'another ') : described;
}
