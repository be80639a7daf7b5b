/*
 * The one way from the source text of an earlier release to today's. The sources in campaigns and saved explorations pass through it,
 * and `dsys fmt --upgrade` applies it to users' files. It changes no text that is valid today, and keeps every line at its number.
 */

import { isLibraryUri, withLineFeeds } from '../../base/source.ts';
import { withEdits } from '../../findings/edits.ts';
import type { ElaboratedFile } from '../../language/frontend/check-file.ts';
import { libraryUri } from '../../language/frontend/library.ts';
import { parseText } from '../../language/frontend/parser.ts';
import { allowances } from '../../language/frontend/try-fixes.ts';
import { Workspace, type WorkspaceHost } from '../../language/frontend/workspace.ts';
import { nameAcceptedItems } from './accepted-items.ts';
import { nameArguments, qualifyNames, renameMembers } from './library-names.ts';
import { type FormerOrders, replaceOldKeywords } from './old-keywords.ts';
import { listRespellings } from './respellings.ts';
import { type RewrittenBudget, rewriteBudgets } from './rewritten-budgets.ts';

export interface UpgradedText {
  readonly text: string;
  readonly rewritten: readonly RewrittenBudget[];
}

/** Upgrades these files and the specifications that they import, by URI. `host` supplies them as written. */
export function upgradeText(uris: readonly string[], host: WorkspaceHost): Map<string, UpgradedText> {
  const orders: FormerOrders = new Map();
  const respell = (uri: string, text: string): string => {
    if (workspace.hasTable(uri)) return text;
    const file = replaceOldKeywords(uri, withLineFeeds(text), orders);
    return withEdits(file.text, [...listRespellings(file.ast), ...nameAcceptedItems(file)]);
  };
  const workspace: Workspace = new Workspace({ ...withEditedTexts(host, respell), fixAllowance: allowances.none });
  const specifications = new Set(uris.flatMap((uri) => workspace.withImports(uri)).filter((uri) => !workspace.hasTable(uri)));
  return new Map(
    [...specifications].map((uri) => {
      const file = isLibraryUri(uri) ? workspace.parse(uri) : parseText(uri, resolveNames(workspace, uri, orders));
      // This step is last, because its result has positions in the final text.
      const { edits, rewritten } = rewriteBudgets(file.ast);
      return [uri, { text: withEdits(file.text, edits), rewritten }];
    }),
  );
}

export function withEditedTexts(host: WorkspaceHost, edit: (uri: string, text: string) => string): WorkspaceHost {
  return {
    ...host,
    readText: (uri) => {
      const text = host.readText(uri);
      return typeof text === 'string' ? edit(uri, text) : text;
    },
    library: {
      list: () => host.library.list(),
      read: (path) => {
        const text = host.library.read(path);
        return text && edit(libraryUri(path), text);
      },
    },
  };
}

/** The steps that need types. */
function resolveNames(workspace: Workspace, uri: string, orders: FormerOrders): string {
  const file = workspace.check(uri);
  const trials = workspace.fork();
  const check = (text: string): ElaboratedFile => {
    trials.setText(uri, text);
    return trials.check(uri);
  };
  return withEdits(file.text, [...nameArguments(file, orders, check), ...renameMembers(file), ...qualifyNames(file, check)]);
}
