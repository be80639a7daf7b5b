import { type AllowedPlacement, productFactsOf, type SourceFacts } from '../facts.ts';
import { InputError } from '../input.ts';
import { type Deployment, dbInstanceOrReplica, deployments } from './aws.ts';
import { NotKnown, type Resource, valueAt } from './resource.ts';

const endpointKeys = [
  'address',
  'endpoint',
  'reader_endpoint',
  'primary_endpoint_address',
  'reader_endpoint_address',
  'configuration_endpoint_address',
];

/** The facts of a resource, and of its parts if it has several. */
export function terraformFacts(resource: Resource): readonly SourceFacts[] {
  const { address, type, doubt } = resource;
  if (doubt) return [{ address, at: resource.at(), doubts: [doubt.text], hidesResources: true }];
  const texts = (keys: readonly string[]): string[] => keys.map((key) => resource.known(key)).filter((each) => typeof each === 'string');
  const common: SourceFacts = {
    address,
    at: resource.at(),
    doubts: [],
    names: [address, ...texts(['arn', 'identifier', 'cluster_identifier'])],
    identifier: /^aws_(db_instance|rds_cluster)$/.test(type) ? texts(['identifier', 'cluster_identifier'])[0] : undefined,
    endpoints: texts(endpointKeys).map((endpoint) => endpoint.replace(/:\d+$/, '').toLowerCase()),
    replicates: replicationOf(resource),
    backups: backupsOf(resource),
  };
  const rule = type === 'aws_db_instance' ? dbInstanceOrReplica : deployments.get(type);
  if (!rule) return [{ ...common, doubts: ['dsys has no rules for its type'] }];
  try {
    const parts = [rule(resource)].flat().map((deployment) => factsOf(common, resource, deployment));
    const names = parts.map((part) => `\`${part.address}\``).join(' or ');
    return parts.length === 1 ? parts : [{ ...common, doubts: [`it has several kinds of instances; name ${names}`] }, ...parts];
  } catch (error) {
    if (error instanceof NotKnown) return [{ ...common, doubts: [error.reason.text] }];
    if (error instanceof InputError) return [{ ...common, doubts: ['one of its values is invalid'] }];
    throw error;
  }
}

function factsOf(common: SourceFacts, resource: Resource, deployment: Deployment): SourceFacts {
  const { part, instances, size } = deployment;
  const settings = Object.entries(deployment.settings ?? {}).map(([name, setting]) => [name, { ...setting, at: resource.at(name) }]);
  return {
    ...common,
    address: part ? `${common.address} (${part})` : common.address,
    instances: {
      count: instances.length,
      countAt: resource.at(size.path),
      countedBy: 'other',
      placement: placementOf(resource, deployment),
    },
    products: productFactsOf({ product: deployment.product, settings: Object.fromEntries(settings) }),
  };
}

function placementOf(resource: Resource, { instances }: Deployment): AllowedPlacement {
  const own = instances.length === 1 ? resource.known('availability_zone') : undefined;
  const zones = typeof own === 'string' ? [own] : instances.map(({ zone }) => zone);
  const named = zones.filter((zone) => typeof zone === 'string');
  const isNamed = named.length === zones.length;
  // AWS keeps instances with different numbers apart. Nothing is known about the others.
  const isSpread = zones.every((zone) => typeof zone === 'number');
  const most = isSpread ? Math.max(...[...Map.groupBy(zones, (zone) => zone).values()].map(({ length }) => length)) : zones.length;
  return {
    at: resource.at(['region', 'availability_zone', 'arn'].find((key) => resource.known(key) !== undefined)),
    members: isNamed ? named.map((zone) => ({ zone })) : undefined,
    region: regionOf(resource) ?? named[0]?.match(/^[a-z]+(-[a-z]+)+-\d+/)?.[0],
    zones: null,
    mostInZone: () => most,
    doubt: zones.length > 1 && zones.includes(undefined) ? "the input doesn't say in which zones its instances run" : undefined,
    isEven: false,
    canWait: false,
  };
}

export function regionOf(resource: Resource): string | undefined {
  const stated = resource.known('region') ?? resource.known('location');
  if (typeof stated === 'string') return stated;
  return regionIn(resource.known('arn')) ?? resource.providerRegion();
}

export function regionIn(arn: unknown): string | undefined {
  return /^arn:[^:]*:[^:]*:([^:]+):/.exec(String(arn))?.[1];
}

function replicationOf(resource: Resource): SourceFacts['replicates'] {
  const path = 'replicate_source_db';
  if (resource.type !== 'aws_db_instance') return undefined;
  if (!resource.isSet(path)) return { of: null, at: resource.at() };
  const of = resource.known(path) ?? resource.target(path, resource.type, 'arn')?.address;
  return typeof of === 'string' ? { of, at: resource.at(path) } : undefined;
}

function backupsOf(resource: Resource): SourceFacts['backups'] {
  const path = /^aws_elasticache_/.test(resource.type) ? 'snapshot_retention_limit' : 'backup_retention_period';
  const days = valueAt(resource.entry.values, [path]);
  if (typeof days === 'number') return { areOn: days > 0, at: resource.at(path) };
  const isDefault =
    resource.type === 'aws_db_instance' && ![path, 'replicate_source_db', 'snapshot_identifier'].some((key) => resource.isSet(key));
  return isDefault ? { areOn: false, at: resource.at() } : undefined;
}
