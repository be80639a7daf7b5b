import { dirname, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isPlaceholderReason } from '../../../../analysis/harms/accept-lines.ts';
import { acceptedFor } from '../../../../analysis/views/summary/accepted-gaps.ts';
import { acceptedUnread } from '../../../../apps/api/configuration.ts';
import { UsageError } from '../../../../apps/api/exit-code.ts';
import { displayPath } from '../../../../apps/api/files.ts';
import { counted, listed } from '../../../../base/units.ts';
import { gapId } from '../../../../findings/gap-names.ts';
import type { Sentence, Statement } from '../../../../findings/statement.ts';
import { readableNames } from '../../terraform/source/folders.ts';
import { isBehindPlan, type UnreadFormat } from '../../unread.ts';
import { isWithin } from './delivered-folders.ts';

/* Says which files of the input weren't judged: those that a rule makes irrelevant, and those that dsys doesn't read. */

export interface SkippedFiles {
  /** By URI, the name of the folder that makes each irrelevant. */
  readonly irrelevant: ReadonlyMap<string, string>;
  /** The URIs of fragments, of files for development, and of those that Flux or Argo CD leaves out. */
  readonly undeployed: readonly string[];
  /** By URI. */
  readonly unread: ReadonlyMap<string, UnreadFormat>;
}

/** Third-party code and test fixtures, by Go's conventions. */
const irrelevantFolders = ['vendor', 'testdata'];

/** The path of a file from the innermost searched folder that contains it, with slashes. */
export function pathBelow(folders: readonly string[], file: string): string {
  const [folder = dirname(file)] = folders.filter((each) => isWithin(file, each)).sort((a, b) => b.length - a.length);
  return relative(folder, file).replaceAll(sep, '/');
}

/** @param path from `pathBelow`. */
export function irrelevantFolderIn(path: string): string | undefined {
  return path.split('/').find((name) => irrelevantFolders.includes(name));
}

/** @param hasPlan whether the input has a plan or state, which stands for Terraform's source. */
export function skippedStatements(
  { irrelevant, undeployed, unread }: SkippedFiles,
  home: string,
  hasPlan: boolean,
  listsAll: boolean,
): readonly Statement[] {
  const say = <Kind extends 'assumed' | 'not-checked'>(kind: Kind, text: string): Sentence<Kind> => ({
    kind,
    text,
    subject: null,
    span: { uri: home, start: 0, end: 0 },
    ...(kind === 'not-checked' && { lacksVerdict: true }),
  });
  const names = (uris: readonly string[]): string => listed(uris.map(displayPath), listsAll ? uris.length : 3);
  const byRule = [...Map.groupBy(irrelevant.keys(), (uri) => irrelevant.get(uri))].map(([folder, uris]) =>
    say('assumed', `the ${counted(uris.length, 'file')} below \`${folder}/\` can be ignored: ${names(uris)}; name a file to audit it`),
  );
  const byFormat = [...Map.groupBy(unread.keys(), (uri) => unread.get(uri) as UnreadFormat)].flatMap(([format, all]) => {
    if (isBehindPlan(format) && hasPlan) return say('assumed', `the plans and states in the input are up to date with ${names(all)}`);
    const advice = format.next ? `; ${format.next}` : '';
    return [...Map.groupBy(all, reasonForUnread)].map(([reason, uris]) =>
      acceptedFor(
        {
          ...say('not-checked', `${names(uris)}, because dsys doesn't read ${format.name}${reason ? '' : advice}`),
          gap: gapId('unread-input', uris.map(displayPath)),
        },
        reason,
      ),
    );
  });
  const idle = say('assumed', `nobody deploys ${names(undeployed)}; name a file to audit it`);
  return [...byFormat, ...byRule, ...(undeployed.length > 0 ? [idle] : [])];
}

/** `acceptUnread` also covers what dsys can't evaluate in a file of Terraform's source. */
export function withAcceptedSource(statement: Statement): Statement {
  const isOpen = statement.kind === 'not-checked' && readableNames.test(statement.span.uri);
  return isOpen ? acceptedFor(statement, reasonForUnread(statement.span.uri)) : statement;
}

/** The reason that `acceptUnread` of `dsys.json` gives for a file, or for a folder that contains it. */
export function reasonForUnread(uri: string): string | undefined {
  const file = fileURLToPath(uri);
  const [path, reason] = [...acceptedUnread()].find(([each]) => file === each || file.startsWith(each + sep)) ?? [];
  if (reason !== undefined && (reason.trim() === '' || isPlaceholderReason(reason)))
    throw new UsageError(`\`acceptUnread\` in dsys.json needs your reason for accepting \`${relative('.', path ?? '')}\``);
  return reason;
}
