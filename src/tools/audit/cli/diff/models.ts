import { uriOf } from '../../../../apps/cli/diff/trees.ts';
import type { Version } from '../../../../apps/cli/diff/versions.ts';
import { inBoth, sides } from '../../../../base/versions.ts';
import type { Library } from '../../../../language/frontend/library.ts';
import { thorough } from '../../../../pipeline/api.ts';
import type { Change, Uncompared } from '../../../../pipeline/diff/change.ts';
import type { DataFile } from '../../diff/audits.ts';
import { Judge } from '../../judge.ts';
import { sourceChanges } from '../../sources/changes.ts';
import { auditModel, type ModelAudit } from '../../sources/compare.ts';
import { withheld } from '../repository/deliveries.ts';
import { auditEnvironments, type EnvironmentAudit } from '../repository/environments.ts';
import { addressesIn, environmentsFor } from '../repository/models.ts';
import { terraformEnvironments } from '../repository/terraform.ts';
import type { ComparedBundle } from './deployed-version.ts';
import type { InfrastructureChanges } from './infrastructure.ts';

/* Judges the goals of each model with `source` on both versions of its infrastructure. */

export interface ModelChanges {
  readonly changes: readonly Change[];
  /** The models on whose sources an edit may have an effect that dsys can't see. */
  readonly uncompared: readonly Uncompared[];
  /** Phrases for the models whose sources are missing, but weren't edited either. */
  readonly notCompared: readonly string[];
}

interface Judged {
  readonly path: string;
  readonly environment: string | null;
  readonly addresses: string;
  readonly audit: ModelAudit;
}

const unjudged: ModelAudit = { findings: [], statements: [], judged: [], isComplete: true };

export function modelChanges({ rest: versions, bundles, hasEditedManifests }: InfrastructureChanges, library: Library): ModelChanges {
  const judge = new Judge(library);
  const tied = new Set(
    [versions.old, versions.now].flatMap(({ files, workspace }) =>
      files.flatMap(({ uri, path }) => (addressesIn(workspace.check(uri)).length > 0 ? path : [])),
    ),
  );
  const both = inBoth(sides, (side) => judgedModels(versions[side], bundles[side], tied, library, judge));
  const changes: Change[] = [];
  const uncompared: Uncompared[] = [];
  const notCompared: string[] = [];
  for (const now of both.now) {
    const { path, environment, addresses, audit } = now;
    const earlier = both.old.filter((each) => each.path === path);
    const old = earlier.find((each) => each.environment === environment) ?? (earlier.length === 1 ? earlier[0] : undefined);
    const subject = `the goals of \`${path}\` on all of its sources${environment === null ? '' : ` in \`${environment}\``}`;
    const hasSources = audit.judged.length + (old?.audit.judged.length ?? 0) > 0;
    const own = hasSources ? sourceChanges({ old: old?.audit ?? unjudged, now: audit }) : [];
    changes.push(...own.map((change) => ({ ...change, system: environment })));
    if (audit.isComplete) continue;
    const isEdited = hasEditedManifests || (old !== undefined && old.addresses !== addresses);
    if (isEdited) uncompared.push({ subject: `${subject} (\`dsys audit\` says which are missing or unknown)`, fields: [] });
    else notCompared.push(subject);
  }
  return { changes, uncompared, notCompared };
}

function judgedModels(
  version: Version,
  bundles: readonly ComparedBundle[],
  tied: ReadonlySet<string>,
  library: Library,
  judge: Judge,
): Judged[] {
  const { data, workspace } = version;
  const waiting = bundles.flatMap(({ gap }) => (typeof gap?.of === 'object' ? gap.of : []));
  const auditsOf = (files: readonly DataFile[], own: readonly ComparedBundle[]): readonly EnvironmentAudit[] => {
    const environments = [
      withheld({ name: null, files: files.filter(({ folders }) => !folders) }, waiting),
      ...terraformEnvironments(
        files.filter(({ folders }) => folders),
        (folder) => version.pathOf(folder) || '.',
      ),
      ...own,
    ];
    return auditEnvironments({ environments, files, found: new Set() }, library, judge);
  };
  return version.files
    .filter(({ path }) => tied.has(path))
    .flatMap(({ uri, path, settings }) => {
      const file = workspace.check(uri);
      const listed = [...version.environments].filter(([, roots]) => roots.map(uriOf).includes(uri));
      const inputs = listed.map(([name, roots]) => ({
        name,
        audits: auditsOf(
          within(roots, data),
          bundles.filter(({ files, inputs }) => within(roots, [...files, ...inputs.slice(0, 1)]).length > 0),
        ),
      }));
      return (inputs.length > 0 ? inputs : [{ name: null, audits: auditsOf(data, bundles) }]).flatMap(({ name, audits }) =>
        environmentsFor(file, audits).map((each) => ({
          path,
          environment: [name ?? [], each.name ?? []].flat().join(', ') || null,
          addresses: `${addressesIn(file)}`,
          audit: auditModel(file, each.inventory, { effort: thorough, severities: settings.severity }),
        })),
      );
    });
}

/** The files of an environment in `dsys.json`. Those that it names come last, in its order. */
function within(roots: readonly string[], files: readonly DataFile[]): readonly DataFile[] {
  const uris = roots.map(uriOf);
  return files
    .filter(({ uri }) => uris.some((root) => uri === root || uri.startsWith(`${root}/`) || uri.startsWith(`${root}%20`)))
    .map((file) => ({ ...file, isNamed: uris.includes(file.uri) }))
    .toSorted((a, b) => uris.indexOf(a.uri) - uris.indexOf(b.uri));
}
