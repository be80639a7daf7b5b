import type { Version } from '../../../../apps/cli/diff/versions.ts';
import { uniqueBy } from '../../../../base/unique-by.ts';
import { inBoth, type Versions } from '../../../../base/versions.ts';
import type { Uncompared } from '../../../../pipeline/diff/change.ts';
import type { DataFile } from '../../diff/audits.ts';
import { type EditedFile, editedFiles, mayFileHarm, uncomparedFile } from '../../diff/edited-files.ts';
import { planStarts } from '../../terraform/plan.ts';
import { isBehindPlan, unreadFormatOf } from '../../unread.ts';
import type { RenderingGap } from '../repository/bundles.ts';
import type { ComparedBundle } from './deployed-version.ts';

/* Finds the edits whose effect dsys can't see. */

/** The files of no known format that were edited, added or deleted. */
export function unknownFileChanges(files: Versions<readonly DataFile[]>): Uncompared[] {
  return editedFiles(files).map((file) => {
    const { path } = file;
    if (/(values|helmfile).*\.ya?ml$/i.test(path)) return uncomparedFile(file, `the Helm values in \`${path}\``, 'availability');
    const subject = `\`${path}\`, whose format dsys doesn't know`;
    if ([file.old, file.now].some((text) => unreadFormatOf({ uri: path, text }))) return uncomparedFile(file, subject, 'all');
    return /\.ya?ml$/i.test(path) && file.old && file.now ? uncomparedFile(file, subject, 'copies') : { subject, fields: [] };
  });
}

/** A changed plan stands for its source. */
export function skippedFileChanges(versions: Versions<Version>): Uncompared[] {
  const hasNewPlan = editedFiles(inBoth(versions, ({ data }) => data.filter(({ text }) => planStarts(text).length > 0))).length > 0;
  return editedFiles(inBoth(versions, ({ skipped }) => skipped)).map((file) => {
    const format = unreadFormatOf({ uri: file.path, text: '' });
    const subject = `\`${file.path}\`, ${format ? `because dsys doesn't read ${format.name}` : 'which dsys only reads if you name it'}`;
    return !format || (isBehindPlan(format) && hasNewPlan) ? { subject, fields: [] } : uncomparedFile(file, subject, 'all');
  });
}

/** A chart or overlay that wasn't rendered in some version, and whose files have changed. */
export interface UnrenderedChange {
  readonly name: string;
  readonly gaps: Versions<RenderingGap | undefined>;
  readonly edited: readonly EditedFile[];
  /** Whether an edit may concern availability. */
  readonly isReached: boolean;
}

export function unrenderedChanges(bundles: Versions<readonly ComparedBundle[]>): readonly UnrenderedChange[] {
  const all = [...bundles.old, ...bundles.now];
  const manifests = new Set(all.flatMap(({ files }) => files.map(({ path }) => path)));
  const byName = inBoth(bundles, (own) => Map.groupBy(own, ({ name }) => name));
  return uniqueBy(all.filter(({ gap }) => gap).reverse(), ({ name }) => name).flatMap(({ name, gap, unapplied }) => {
    const own = inBoth(byName, (each) => each.get(name) ?? []);
    const gaps = inBoth(own, (same) => same.find((each) => each.gap)?.gap);
    const edited = editedFiles(
      inBoth(own, (same) =>
        uniqueBy(
          same.flatMap(({ inputs }) => inputs),
          ({ uri }) => uri,
        ),
      ),
    );
    // The manifests are also compared as they are. Where rendering could settle the question, any other edit counts.
    const mayHarm = (file: EditedFile): boolean => {
      const isRemote = gap?.obstacle ?? gap?.lacksCharts;
      if (isRemote && !/\btemplates\//.test(file.path)) return mayFileHarm(file, manifests.has(file.path) ? 'copies' : 'availability');
      return !(manifests.has(file.path) && unapplied?.size === 0) && mayFileHarm(file, 'all');
    };
    const isNewlyBroken = reasonOf(gaps.now) !== undefined && reasonOf(gaps.old) === undefined;
    return edited.length > 0 || isNewlyBroken ? { name, gaps, edited, isReached: isNewlyBroken || edited.some(mayHarm) } : [];
  });
}

export function reasonOf(gap: RenderingGap | undefined): string | undefined {
  return gap?.failure ?? gap?.obstacle;
}
