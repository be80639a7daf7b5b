import type { Backup, External, Standby } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { SourceFacts } from '../facts.ts';
import { innermostZones, lacksZone, zoneNamed } from './placement.ts';
import { holdersOf } from './reliance.ts';
import type { Difference, Substitution } from './substitution.ts';

/* The infrastructure decides whether standbys and backups exist. Their times stay those of the model. */

/** Removes the `standby` lines whose copy is this part, unless its source replicates that of the original. */
export function withStandbys(written: SystemCode, system: System, copy: Substitution, all: readonly Substitution[]): Substitution {
  const lines = (system.standbys ?? []).flatMap((standby, index) =>
    holdersOf(system, standby.copy).includes(copy.part)
      ? { code: written.standbys?.[index], ...replication(system, standby, copy, all) }
      : [],
  );
  const removed = lines.flatMap(({ code, difference }) => (difference ? [code] : []));
  return {
    ...copy,
    differences: [...lines.flatMap(({ difference }) => difference ?? []), ...copy.differences],
    doubts: [...copy.doubts, ...lines.flatMap(({ doubt }) => doubt ?? [])],
    apply(code, order) {
      const applied = copy.apply(code, order);
      return removed.length === 0 ? applied : { ...applied, standbys: (applied.standbys ?? []).filter((each) => !removed.includes(each)) };
    },
  };
}

function replication(
  system: System,
  standby: Standby,
  copy: Substitution,
  all: readonly Substitution[],
): { readonly difference?: Difference; readonly doubt?: string } {
  const gone = goneAddress(copy);
  if (gone !== undefined) return { difference: { kind: 'gone', address: gone, at: copy.at, modelAt: standby.span } };
  const [facts, other] = copy.facts;
  if (!facts || copy.unmatched.length > 0) return {};
  const originals = sourcesOfStore(system, standby.original, all);
  if (other || !facts.replicates || (facts.replicates.of !== null && originals.length === 0))
    return { doubt: "the input doesn't show whether it replicates the original of its `standby` line" };
  if (isReplicaOf(facts, originals)) return {};
  const original = originals[0]?.address ?? 'the original';
  return { difference: { kind: 'no-replica', original, address: facts.address, at: facts.replicates.at, modelAt: standby.span } };
}

/** Automated backups are kept in the region of their database. */
export function backupSubstitution(system: System, backup: Backup, found: Substitution, all: readonly Substitution[]): Substitution {
  const changed = (difference: Difference, place: string | null): Substitution => ({
    ...found,
    differences: [difference],
    apply: (code) => ({
      ...code,
      backups: (code.backups ?? []).flatMap((each) => {
        if (each.name !== backup.name) return each;
        return place === null ? [] : { ...each, place };
      }),
    }),
  });
  const unknown = (doubt: string): Substitution => ({ ...found, doubts: [doubt] });
  const gone = goneAddress(found);
  if (gone !== undefined) return changed({ kind: 'gone', address: gone, at: found.at, modelAt: backup.nameSpan }, null);
  const [facts, other] = found.facts;
  if (!facts || found.unmatched.length > 0) return found;
  if (!facts.backups || other) return unknown("the input doesn't show whether it takes backups");
  const { address, instances } = facts;
  if (!facts.backups.areOn) return changed({ kind: 'no-backups', address, at: facts.backups.at, modelAt: backup.nameSpan }, null);
  const originals = sourcesOfStore(system, backup.original, all);
  if (originals.length > 0 && !originals.includes(facts) && !isReplicaOf(facts, originals))
    return unknown("it isn't known to hold the data of the original");
  const region = instances?.placement.region;
  if (!instances || region === undefined) return unknown("the input doesn't name its region");
  const zone = zoneNamed(system, region);
  if (!zone) return unknown(lacksZone(region));
  // One zone of the region is a worse place than the whole region.
  const inner = innermostZones(system, zone.index);
  if (innermostZones(system, backup.place).every((each) => inner.includes(each))) return found;
  const modeled = [system.zones[backup.place]?.name ?? ''];
  return changed(
    { kind: 'zones', deployed: [zone.name], modeled, address, at: instances.placement.at, modelAt: backup.placeSpan },
    zone.name,
  );
}

/** An external service has no nodes that could take the facts of a database or workload. */
export function externalSubstitution(system: System, { place }: External, found: Substitution): Substitution {
  const isAsPlaced = ({ instances }: SourceFacts): boolean =>
    !instances || place === undefined || (instances.count > 1 && zoneNamed(system, instances.placement.region)?.index === place);
  if (found.facts.every(isAsPlaced)) return found;
  return { ...found, doubts: ["its instances aren't known to span the place of the `external` line; declare them as nodes"] };
}

/** The address of a source that is missing or has no instances. */
function goneAddress({ unmatched }: Substitution): string | undefined {
  return unmatched.find(({ matches }) => matches.length < 2)?.address;
}

function sourcesOfStore(system: System, store: Backup['original'], all: readonly Substitution[]): readonly SourceFacts[] {
  const holders = holdersOf(system, store);
  return all.flatMap(({ part, facts }) => (holders.includes(part) ? facts : []));
}

function isReplicaOf({ replicates, address }: SourceFacts, originals: readonly SourceFacts[]): boolean {
  const of = replicates?.of;
  return typeof of === 'string' && originals.some((each) => each.address !== address && each.names?.includes(of));
}
