/* Edits for what 0.8 read differently because of the library's history. Each applies only where today's type checker reports an error. */

import { contains, type Span, spanBefore } from '../../base/source.ts';
import { withEdits } from '../../findings/edits.ts';
import type { Finding, TextEdit } from '../../findings/finding.ts';
import type { ElaboratedFile } from '../../language/frontend/check-file.ts';
import type { File } from '../../language/frontend/generated/ast.ts';
import { libraryUri } from '../../language/frontend/library.ts';
import { spanOf } from '../../language/frontend/syntax.ts';
import history from './library-0.8.json' with { type: 'json' };
import type { FormerOrders } from './old-keywords.ts';
import { findAll } from './respellings.ts';

/** Type-checks another text of the same file. */
type Check = (text: string) => ElaboratedFile;

const formerOrders: FormerOrders = new Map(Object.entries(history.formerOrders));
export const formerNames: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map(Object.entries(history.formerNames));
const laterNames: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(history.laterNames).map(([path, names]) => [libraryUri(path), names]),
);

/** Names the positional arguments that fit only the order in a protocol's `formerly` line. */
export function nameArguments(file: ElaboratedFile, orders: FormerOrders, check: Check): TextEdit[] {
  return [...findAll(file.ast, 'Run'), ...findAll(file.ast, 'RunAlternative')].flatMap((run): TextEdit[] => {
    const protocol = findDeclaredName(file.ast, run.protocol);
    const order = orders.get(protocol) ?? formerOrders.get(protocol) ?? [];
    const positional = run.arguments?.items.filter(({ name }) => name === undefined) ?? [];
    if (!run.arguments || positional.length === 0 || positional.length > order.length) return [];
    const call = { uri: file.uri, start: spanOf(run).start, end: spanOf(run.arguments).end };
    if (listErrors(file, call).length === 0) return [];
    const edits = positional.map((item, at) => ({ span: spanBefore(spanOf(item)), text: `${order[at]}: ` }));
    const named = withEdits(file.text, edits);
    return listErrors(check(named), { ...call, end: call.end + named.length - file.text.length }).length === 0 ? edits : [];
  });
}

/** Renames the functions and quorums that adversaries and lemmas call by a name that the library no longer has. */
export function renameMembers(file: ElaboratedFile): TextEdit[] {
  return [...findAll(file.ast, 'Adversary'), ...findAll(file.ast, 'Lemmas')].flatMap((block) => {
    const names = new Map(Object.entries(formerNames.get(findDeclaredName(file.ast, block.protocol)) ?? {}));
    return listErrors(file, spanOf(block)).flatMap(({ span }) => {
      const text = names.get(file.text.slice(span.start, span.end));
      return text === undefined ? [] : [{ span, text }];
    });
  });
}

/** Qualifies a name that two deployments have. It meant the one whose protocol didn't gain it in a later release. */
export function qualifyNames(file: ElaboratedFile, check: Check): readonly TextEdit[] {
  return file.proposed.flatMap(({ code, fixes = [] }) => {
    if (code !== 'DS1241') return [];
    const [meant, other] = fixes.filter(({ edits }) => !namesLaterAddition(check(withEdits(file.text, edits)), edits));
    return meant && !other && fixes.length > 1 ? meant.edits : [];
  });
}

function namesLaterAddition({ uses }: ElaboratedFile, edits: readonly TextEdit[]): boolean {
  const ends = edits.map(({ span, text }) => span.start + text.length);
  return uses.some(({ span, declaration }) => ends.includes(span.end) && laterNames.get(declaration.uri)?.includes(declaration.name));
}

/** The name of a protocol before `import … as`. */
function findDeclaredName({ imports }: File, local: string): string {
  return imports.flatMap(({ names }) => names).find(({ alias }) => alias === local)?.name ?? local;
}

function listErrors({ proposed }: ElaboratedFile, within: Span): Finding[] {
  return proposed.filter(({ severity, span }) => severity === 'error' && contains(within, span));
}
