import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Cluster } from '../cluster.ts';
import { type AuditStatement, clause, uncheckedAt } from '../statements.ts';
import type { Signer } from './signer.ts';

/* Two processes that sign with one key can sign conflicting votes, for which the chain destroys stake. More copies are thus never safer. */

const advice =
  'Never run a second copy with the same keys, because that gets the stake slashed. Keep one signer, and give it fallback beacon nodes.';

const slashing = {
  code: 'DS6014',
  outcome: 'unsafe',
  outcomes: ['unsafe'],
  why: 'Each copy signs on its own, and two conflicting signatures with one key get the stake slashed.',
} as const;

/** Copies with the same keys must not run, and one with other keys replaces none. Only the user can know that they hold shares of one key. */
export function withSigners(cluster: Cluster, signers: readonly Signer[]): Cluster {
  if (signers.length === 0) return cluster;
  const { members, product, help } = cluster;
  const sharesKeys = signers.some(({ areShared, copies }) => areShared && copies > 1) || readingSameFiles(signers).length > 0;
  const marked = { ...cluster, signers, isStateless: false, help: { ...help, size: advice } };
  if (members.length === 1 || (product !== null && !sharesKeys)) return marked;
  return { ...marked, product: { needs: members.length }, isUnreplicated: true };
}

/** @param clusters all that are deployed together. */
export function signerFindings(clusters: readonly Cluster[]): readonly Finding[] {
  const own = clusters.flatMap(({ name, signers = [] }) =>
    signers
      .filter(({ areShared }) => areShared)
      .flatMap((signer) => [...copiesFinding(signer), ...overlapFinding(signer)])
      .map((finding) => ({ ...finding, deployment: name })),
  );
  return [...own, ...readingSameFiles(clusters.flatMap(({ signers = [] }) => signers)).map(sameFilesFinding)];
}

/** The signers with several copies whose keys the input doesn't show. */
export function signerGaps(clusters: readonly Cluster[]): readonly AuditStatement[] {
  return clusters.flatMap(({ signers = [], accepted }) =>
    signers
      .filter(({ areShared, copies, overlapAt }) => !areShared && (copies > 1 || overlapAt))
      .map(({ name, at, copies }) => {
        const which = copies > 1 ? `the ${copies} copies of \`${name}\`` : `the old and the new pod in an update of \`${name}\``;
        const text = `whether ${which} sign with the same keys, which would get the stake slashed`;
        return uncheckedAt(at, clause('signing-keys', [name], text, [copies]), accepted?.get('unsafe'));
      }),
  );
}

function readingSameFiles(signers: readonly Signer[]): readonly (readonly Signer[])[] {
  const byFiles = Map.groupBy(
    signers.filter(({ files }) => files !== undefined),
    ({ files }) => files,
  );
  return [...byFiles.values()].filter((same) => same.length > 1);
}

function copiesFinding({ name, at, copies, setting, entry: { source } }: Signer): readonly Finding[] {
  if (copies < 2) return [];
  const reason = setting === undefined ? 'they have the same settings and files' : `\`${setting}\` leads to the same files in all of them`;
  return [
    {
      ...slashing,
      severity: 'error',
      span: at,
      message: `The ${copies} copies of \`${name}\` sign with the same keys, which gets the stake slashed: ${reason}.`,
      help: 'Run one copy, or give each copy its own keys.',
      figures: [copies],
      ...(source && { source }),
    },
  ];
}

function overlapFinding({ name, overlapAt }: Signer): readonly Finding[] {
  if (!overlapAt) return [];
  return [
    {
      ...slashing,
      severity: 'warning',
      span: overlapAt,
      trigger: 'update',
      message: `An update of \`${name}\` starts a new pod before it stops the old one, and both sign with the same keys.`,
      help: 'Use a StatefulSet, or `strategy: {type: Recreate}`.',
    },
  ];
}

function sameFilesFinding(same: readonly Signer[]): Finding {
  const names = same.map(({ name }) => name);
  const { at, name } = same.at(-1) as Signer;
  return {
    ...slashing,
    severity: 'error',
    span: at,
    deployment: name,
    workloads: names,
    message: `${listed(names)} sign with the same keys, which gets the stake slashed: they read them from the same files.`,
    help: 'Remove all but one of them, or give each its own keys.',
    figures: [same.length],
  };
}
