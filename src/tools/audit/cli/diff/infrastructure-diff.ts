import type { InfrastructureDiff } from '../../../../apps/cli/diff/infrastructure-diff.ts';
import { listingReader } from '../../listings/reader.ts';
import { planStarts } from '../../terraform/plan.ts';
import { unreadNames } from '../../unread.ts';
import { mentionsSources } from './mentions-sources.ts';

export const infrastructureDiff: InfrastructureDiff = {
  maySkip: (name) => /\.(txt|out)$/i.test(name) || unreadNames.test(name),
  isSkipped: (path, file) => unreadNames.test(path) || listingReader.detects(file) || planStarts(file.text).length > 0,

  async compare(versions, args, mayRun, library) {
    const hasData = [versions.old, versions.now].some(({ data, skipped }) => data.length + skipped.length > 0);
    const isTied = mentionsSources(versions);
    if (!hasData && !isTied) return undefined;
    // The readers of manifests take as long to load as a small comparison takes to run.
    const data = await (await import('./infrastructure.ts')).infrastructureChanges(versions, args, mayRun, library);
    const models = isTied ? (await import('./models.ts')).modelChanges(data, library) : undefined;
    const hidden = models?.uncompared ?? [];
    return {
      changes: data.changes,
      ofModels: models?.changes ?? [],
      uncompared: [...hidden, ...data.uncompared],
      notCompared: models?.notCompared ?? [],
      isIncomplete: data.isIncomplete || hidden.length > 0,
      hasEditedManifests: data.hasEditedManifests,
      hasFailed: data.hasFailed,
      locate: (span) => data.origins.locate(span),
      textOf: (uri) => data.textOf(uri),
    };
  },
};
