import { getOrInsert } from '../base/get-or-insert.ts';
import type { Finding, Label } from '../findings/finding.ts';
import { withAsides } from '../findings/finding.ts';
import { spanKey } from '../language/model/span-key.ts';

/**
 * Reports findings with the same `sharedCause` as one: the first error among them, which points to the other deployments.
 * Accepted findings stay apart, so that accepting one deployment says nothing about another. The findings about one outage
 * of services that `expect finding` lines cover are merged with each other.
 */
export function withSharedCausesOnce(findings: readonly Finding[]): readonly Finding[] {
  const groups = new Map<string, Finding[]>();
  const leaders = new Map<readonly Finding[], Finding>();
  const ofServices = new Set(findings.flatMap(({ service, sharedCause }) => (service === undefined ? [] : [sharedCause])));
  const groupOf = ({ sharedCause, expected, isExpectedByCode, system }: Finding): Finding[] | undefined => {
    if (isExpectedByCode && ofServices.has(sharedCause)) return getOrInsert(groups, `expected ${system} ${sharedCause}`, () => []);
    if (sharedCause === undefined || expected !== undefined) return undefined;
    return getOrInsert(groups, `${system} ${sharedCause}`, () => []);
  };
  for (const finding of findings) groupOf(finding)?.push(finding);
  return findings.flatMap((finding) => {
    const group = groupOf(finding);
    if (group === undefined) return [finding];
    return finding === getOrInsert(leaders, group, () => leaderOf(group)) ? [merged(finding, group)] : [];
  });
}

function leaderOf(group: readonly Finding[]): Finding {
  const errors = group.filter(({ severity }) => severity === 'error');
  return (errors.length > 0 ? errors : group).reduce((best, next) => ((next.sharedRank ?? 0) > (best.sharedRank ?? 0) ? next : best));
}

function merged(first: Finding, group: readonly Finding[]): Finding {
  // One cause can stop hundreds of services.
  const most = (first.service ?? first.caller) === undefined ? Number.POSITIVE_INFINITY : 10;
  const places = new Map(group.map(({ span }) => [spanKey(span), span]));
  for (const { span } of [first, ...(first.service === undefined ? [] : (first.labels ?? []))]) places.delete(spanKey(span));
  const labels = [...places.values()].slice(0, most).map((span): Label => ({ span, message: 'affected too', isDetail: true }));
  const names = new Set(group.flatMap(({ deployment, service, caller }) => deployment ?? service ?? caller ?? []));
  names.delete(first.deployment ?? first.service ?? first.caller ?? '');
  // The fixes of a stop remove one trigger of a restart cycle, but leave the cycle.
  const fixes = (first.code === 'DS3905' ? [first] : [first, ...group]).find((finding) => finding.fixes?.length)?.fixes;
  // A service stops with its first partition, so only the deployment's finding says how much of the data is affected.
  const others = group.filter((finding) => finding !== first);
  const kept = others
    .flatMap(({ explanation }) => explanation?.asides ?? [])
    .filter(({ kind }) => kind === 'partitions' || kind === 'implied-role');
  const examples = others.flatMap(({ numbers, notes = [] }) => (numbers?.affected_share === undefined ? [] : notes.slice(0, 1)));
  const notes = [...examples, ...(first.notes ?? [])];
  return {
    ...withAsides(first, kept),
    ...(labels.length > 0 && { labels: [...(first.labels ?? []), ...labels] }),
    ...(names.size > 0 && { notes, affected: [...names] }),
    ...(fixes && { fixes }),
  };
}
