import { uniqueBy } from '../../../base/unique-by.ts';
import { inBoth, type Versions } from '../../../base/versions.ts';
import { type Effect, type LocalChange, paired } from '../../../pipeline/diff/change.ts';
import type { CheckedApplication } from '../application/check.ts';
import { singlePointText } from '../application/check.ts';
import type { Part } from '../application/topology.ts';
import type { Audit } from '../audit.ts';
import type { Cluster } from '../cluster.ts';

/** The workloads that have become, or are no longer, single points of failure of an application. */
export function singlePointChanges(applications: Versions<readonly CheckedApplication[]>): LocalChange[] {
  const points = inBoth(applications, (all) =>
    all.flatMap((application) => (application.singlePoints ?? []).map((part) => ({ application, part }))),
  );
  const names = inBoth(
    applications,
    (all) => new Set([...new Set(all.map(({ environment }) => environment))].flat().map(({ name }) => name)),
  );
  const { added, deleted } = paired(points, [
    ({ application, part }) => `${application.name} ${part.name}`,
    ({ part }) => part.name,
    // A renamed workload keeps its image.
    ({ part }, side) => (names[side === 'old' ? 'now' : 'old'].has(part.name) ? null : part.image),
  ]);
  // An address that is gone may only have moved out of sight.
  const repaired = deleted.flatMap(({ part: { name } }) =>
    applications.now
      .flatMap((application) => {
        const part = [...application.needed.keys()].find((each) => each.name === name);
        return part && application.singlePoints?.includes(part) === false ? [{ application, part }] : [];
      })
      .slice(0, 1),
  );
  const change = (effect: Effect, verb: string, { application, part }: (typeof added)[number]): LocalChange => ({
    effect,
    kind: 'survival',
    text: singlePointText(part, application.name, verb),
    span: application.needed.get(part)?.at ?? part.at,
    about: [part.name],
  });
  return [
    ...added.map((each) => change(isAddition(each.part, each.application, applications.old) ? 'neutral' : 'worse', 'is a new', each)),
    ...repaired.map((each) => change('better', 'is no longer a', each)),
  ];
}

/** Whether only new entry points need a container. In Compose, nearly every new service is a single point of failure of itself. */
function isAddition(part: Part, application: CheckedApplication, old: readonly CheckedApplication[]): boolean {
  const { name, unit, entries, edges, environment } = application;
  if (unit !== 'container') return false;
  const has = (parts: readonly Part[], wanted: Part): boolean => parts.some((each) => each.name === wanted.name);
  // A project may be named after its folder, which can differ between the versions.
  const sameName = old.filter((each) => each.name === name);
  const earlier = sameName.length > 0 ? sameName : old.filter((each) => each.entries.some((entry) => has(environment, entry)));
  // A new entry point, such as a proxy, may have taken over the requests of an old one.
  if (earlier.some((each) => each.entries.some((entry) => !has(entries, entry)))) return false;
  const needed = new Set(entries.filter((entry) => earlier.some((each) => has(each.environment, entry))));
  for (const caller of needed) for (const { from, to, isOptional } of edges) if (from === caller && !isOptional) needed.add(to);
  return !needed.has(part);
}

/** The workloads that had a writable volume to themselves, and now have copies that share it. These may corrupt it, or sign twice. */
export function newSharers(audits: Versions<Audit>): readonly Cluster[] {
  const { old, now } = inBoth(audits, ({ clusters, applications }) => {
    const parts = [...new Set(applications.map(({ environment }) => environment))].flat();
    return uniqueBy([...clusters, ...parts.flatMap((part) => part.clusters)], ({ name, at }) => `${name} ${at.uri}`);
  });
  const wasAlone = ({ name }: Cluster): boolean => old.some((each) => each.name === name && each.members.length === 1);
  const shared = inBoth({ old, now }, (all) => all.filter(({ sharesVolume }) => sharesVolume));
  return paired(shared, [({ name }) => name]).added.filter(wasAlone);
}
