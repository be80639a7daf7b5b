/* Compares Terraform's resources attribute by attribute, as objects.ts does for Kubernetes. */

import type { Span } from '../../../base/source.ts';
import { inBoth, type Versions } from '../../../base/versions.ts';
import { type LocalChange, paired, type Uncompared } from '../../../pipeline/diff/change.ts';
import type { Side } from '../../../pipeline/diff/system-match.ts';
import type { AuditedCluster } from '../audit.ts';
import { availabilityOf } from '../availability.ts';
import { retentionKeys, storesData } from '../terraform/aws.ts';
import type { Plan, Resource } from '../terraform/plan.ts';
import { changedFields } from './fields.ts';
import { joinsPrimary, replacesStore, settingChanges } from './resource-settings.ts';

/** The attributes whose only effect is on the number and the zones of the instances. */
const placement = /^(multi_az(_enabled)?|automatic_failover_enabled|num_cache_clusters|replicas_per_node_group|deployment_mode)$/;

/**
 * @param paths the path of each file by its URI.
 * @param audited the differences between the audits of the same files.
 * @param gone the clusters that `audited` reports as gone.
 */
export function resourceChanges(
  plans: Versions<readonly Plan[]>,
  paths: Versions<ReadonlyMap<string, string>>,
  audited: readonly LocalChange[],
  gone: readonly AuditedCluster[],
): { changes: LocalChange[]; uncompared: Uncompared[] } {
  // Several plans can have the same address, so it takes the path to identify a resource.
  const idOf = (address: unknown, { uri }: { readonly uri: string }, side: Side): string => `${address} ${paths[side].get(uri)}`;
  const idAt = (span: Span, side: Side): string => idOf(plans[side].find(({ uri }) => uri === span.uri)?.addressAt(span.start), span, side);
  const reported = Map.groupBy(audited, ({ span }) => span && idAt(span, 'now'));
  const reportedAsGone = new Set(gone.map(({ cluster }) => idAt(cluster.at, 'old')));
  const all = inBoth(plans, (own) => own.flatMap(({ resources }) => resources));
  const { pairs, deleted, added } = paired(all, [
    ({ address, plan }, side) => idOf(address, plan, side),
    ({ address }) => address,
    ({ address, plan }, side) => (side === 'old' ? address : plan.changes.find((each) => each.address === address)?.previous_address),
    (resource) => resource.known('arn') ?? null,
  ]);
  const about = ({ address, plan }: Resource, side: Side): readonly LocalChange[] => reported.get(idOf(address, plan, side)) ?? [];
  const edits = pairs.map((pair) => attributeChanges(pair, about(pair.now, 'now')));
  const changes = edits.flatMap((each) => each.changes);
  const uncompared = edits.flatMap((each) => each.uncompared);
  for (const resource of deleted) {
    const { address, type, entry, plan } = resource;
    if (reportedAsGone.has(idOf(address, plan, 'old')) || about(resource, 'old').some(({ effect }) => effect === 'worse')) continue;
    if (storesData(type, entry.values))
      changes.push({ effect: 'worse', kind: 'survival', text: `\`${address}\`, which keeps data, is gone`, span: null });
    else if (!resource.doubt && resource.isSet('replicate_source_db'))
      changes.push({ effect: 'worse', kind: 'survival', text: `the replica \`${address}\` is gone`, span: null });
    else uncompared.push({ subject: `the deleted \`${address}\``, fields: [], ...(availabilityOf(type) && { openIn: plan.uri }) });
  }
  for (const resource of added)
    if (about(resource, 'now').length === 0) uncompared.push({ subject: `the new \`${resource.address}\``, fields: [] });
  return { changes, uncompared };
}

/** @param audited what the audits say about this resource. */
function attributeChanges(pair: Versions<Resource>, audited: readonly LocalChange[]): { changes: LocalChange[]; uncompared: Uncompared[] } {
  const resource = pair.now;
  const subject = `\`${resource.address}\``;
  const harms = new Map<string, string>();
  const fields = changedFields(inBoth(pair, (each) => each.entry.values)).map((each) => ({
    ...each,
    path: each.name.replace(/\.\d+/g, ''),
  }));
  const settings = audited.some(({ effect }) => effect === 'worse') ? [] : settingChanges(pair);
  for (const { path, lowered } of settings)
    if (lowered) harms.set(path, `is less protected against failures: \`${path}\` is now ${lowered.now} instead of ${lowered.old}`);
  for (const { path } of settings)
    if (replacesStore(pair, path)) harms.set(path, `loses its data: Terraform replaces it, because its \`${path}\` has changed`);
  for (const { name, path, old, now } of fields) {
    const isLower = retentionKeys.includes(name) && typeof now === 'number' && now < Number(old);
    const isOff = /^(deletion_protection|point_in_time_recovery)/.test(name) && old === true && now === false;
    if (isLower || isOff) harms.set(path, `is less protected against data loss: \`${name}\` is now ${now} instead of ${old}`);
  }
  if (joinsPrimary(pair)) harms.set('region', 'is now in the same region as its primary, so the loss of that region takes both');
  const isAudited = (path: string): boolean => placement.test(path) && audited.length > 0;
  const open = settings.flatMap(({ path }) => (harms.has(path) || isAudited(path) ? [] : path));
  const isCovered = (path: string): boolean => harms.has(path) || open.includes(path) || /^tags(_all)?\b/.test(path) || isAudited(path);
  const left = new Set([...open, ...fields.flatMap(({ path, outermost }) => (isCovered(path) ? [] : outermost))]);
  return {
    changes: [...harms].map(([path, harm]) => ({ effect: 'worse', kind: 'survival', text: `${subject} ${harm}`, span: resource.at(path) })),
    uncompared: left.size > 0 ? [{ subject, fields: [...left], ...(open.length > 0 && { openIn: resource.plan.uri }) }] : [],
  };
}
