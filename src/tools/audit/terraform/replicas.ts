import { availabilityOf } from '../availability.ts';
import { type AuditStatement, assumedAt } from '../statements.ts';
import { regionIn, regionOf } from './facts.ts';
import type { Resource } from './resource.ts';

/** What it takes to survive the loss of a region, for each database with a read replica in another one. */
export function replicaStatements(resources: readonly Resource[]): readonly AuditStatement[] {
  return resources.flatMap((replica) => {
    const path = 'replicate_source_db';
    if (replica.type !== 'aws_db_instance' || !replica.isSet(path)) return [];
    const original = replica.target(path, replica.type, 'arn');
    const [home, away] = [original && regionOf(original), regionOf(replica)];
    if (!original || home === undefined || away === undefined || home === away) return [];
    const lacks = [
      ...(replica.known('multi_az') === true || replica.isPending('multi_az') ? [] : ['standby']),
      ...(replica.known('backup_retention_period') === 0 ? ['backups'] : []),
    ];
    const promotion = `if ${home} fails, someone promotes \`${replica.address}\` in ${away} to replace \`${original.address}\``;
    return assumedAt(replica.at(), lacks.length === 0 ? promotion : `${promotion}; it has no ${lacks.join(' or ')}`);
  });
}

/** The regions of a replica and of its primary, if both are known. */
export function regionsOf(replica: Resource): { readonly own: string; readonly primary: string } | undefined {
  const path = availabilityOf(replica.type)?.replicates;
  if (!path || !replica.isSet(path)) return undefined;
  const original = ['arn', 'identifier', 'name'].map((key) => replica.target(path, replica.type, key)).find(Boolean);
  const [own, primary] = [regionOf(replica), original ? regionOf(original) : regionIn(replica.known(path))];
  return own && primary ? { own, primary } : undefined;
}
