import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { availabilityOf } from '../availability.ts';
import { stopsOf } from '../catalogue.ts';
import type { Cluster, SurvivedLoss } from '../cluster.ts';
import { exactly, type Judge } from '../judge.ts';
import { acceptancesIn } from '../kubernetes/annotations.ts';
import { entriesOf, textOf } from '../kubernetes/values.ts';
import { InputError, type InputFile, type Reader, type Reading } from '../reader.ts';
import { type AuditStatement, assumedAt, type Clause, clause, doubtAt, explained, statementAt, uncheckedAt } from '../statements.ts';
import { consequence, neededText, survivedLoss } from '../words.ts';
import { clusterOf, type Deployment, deployments, otherStores, retentionKeys, storesData } from './aws.ts';
import { terraformFacts } from './facts.ts';
import { planStarts, ShownPlan } from './plan.ts';
import { replicaStatements } from './replicas.ts';
import { NotKnown, type Plan, type Resource, valueAt } from './resource.ts';

export const noKnownResources: Clause<'no-known-resources'> = clause(
  'no-known-resources',
  [],
  "Terraform's resources, because none of them is a database or broker that dsys knows",
);

const onlyCompared: Clause = clause('only-compared', [], 'only `dsys diff` reads the settings of this type');

export const terraformReader: Reader = {
  format: 'the output of `terraform show -json`',
  detects: ({ text }) => planStarts(text).length > 0,
  read(files, judge) {
    const plans: Plan[] = [];
    const readings = files.flatMap((file) => readingsOf(file, judge, plans));
    return {
      plans,
      facts: () => plans.flatMap(({ resources }) => resources.flatMap(terraformFacts)),
      clusters: readings.flatMap(({ clusters }) => clusters),
      findings: readings.flatMap(({ findings = [] }) => findings),
      statements: readings.flatMap(({ statements = [] }) => statements),
      errors: readings.flatMap(({ errors = [] }) => errors),
    };
  },
};

/** Adds the file's plan to `plans`, even if one of its resources turns out to be invalid. */
function readingsOf(file: InputFile, judge: Judge, plans: Plan[]): readonly Reading[] {
  try {
    const plan = new ShownPlan(file);
    plans.push(plan);
    const steps = stepsOf(plan);
    const readings = resourceReadings(plan.resources, judge);
    if (readings.length > 0) return [steps, ...readings];
    const deletesData = steps.findings?.length || steps.statements?.some(({ kind }) => kind === 'accepted');
    if (deletesData && plan.resources.length === 0) return [steps];
    return [steps, { clusters: [], statements: [uncheckedAt({ uri: file.uri, start: 0, end: 0 }, noKnownResources)] }];
  } catch (error) {
    if (error instanceof InputError) return [{ clusters: [], errors: [error] }];
    throw error;
  }
}

/** What applying the plan destroys, or leaves without backups. The planned values alone look the same whether a database is kept or replaced. */
function stepsOf({ changes, resources, source }: ShownPlan): Reading {
  const findings: Finding[] = [];
  const statements: AuditStatement[] = [];
  const others: string[] = [];
  const turnedOff = new Set<string>();
  for (const entry of changes) {
    const [name, type] = [String(entry.address), String(entry.type)];
    const get = (...keys: string[]): unknown => valueAt(entry.change, keys);
    const note = (kind: 'risk' | 'assumed', said: Clause, reason?: string): number =>
      statements.push(statementAt(source.at(entry, 'address'), kind, said, reason));
    const actions = [get('actions')].flat();
    const isReplaced = actions.includes('create');
    // A destroyed resource has no configuration left, so its tag must have been applied earlier. `tags_all` would include the provider's
    // default tags, which aren't about one resource.
    const accepted = acceptedBy(get(isReplaced ? 'after' : 'before', 'tags'));
    if (!actions.includes('delete')) {
      const deferred = ['multi_az', 'automatic_failover_enabled'].find((key) => get('before', key) === false && get('after', key) === true);
      if (deferred && !get('after', 'apply_immediately'))
        note(
          'assumed',
          clause(
            'maintenance-window',
            [name, deferred],
            `\`${name}\` doesn't fail before its next maintenance window, when \`${deferred}\` takes effect`,
          ),
        );
      if (retentionKeys.some((key) => get('before', key) && get('after', key) === 0)) {
        turnedOff.add(name);
        note('risk', clause('backups-turned-off', [name], `the plan turns off the automated backups of \`${name}\``));
      }
    } else if (storesData(type, get('before'))) {
      const effect = `this plan ${isReplaced ? 'replaces' : 'destroys'} \`${name}\`, which deletes its data`;
      const reason = accepted.get('data_loss');
      if (reason) note('risk', clause(isReplaced ? 'replaced-store' : 'destroyed-store', [name], `applying ${effect}`), reason);
      else
        findings.push({
          code: 'DS6011',
          severity: 'warning',
          span: source.at(entry, 'address'),
          ...(isReplaced && { trigger: 'replacement' }),
          message: `Applying ${effect}.`,
          deployment: name,
          outcome: 'data_loss',
          outcomes: ['data_loss', 'stops'],
          help: `${isReplaced ? 'Undo the change that forces the replacement' : 'If you only renamed it, add a `moved` block'}. Otherwise, back up or migrate the data first, and accept the loss with the tag \`dsys-accept = "data_loss: REASON"\`.`,
        });
    } else if (isReplaced && type.endsWith('_cluster_instance')) {
      const question = `whether the cluster of \`${name}\` stays up while the plan replaces this instance`;
      statements.push(uncheckedAt(source.at(entry, 'address'), clause('replaced-instance', [name], question), accepted.get('stops')));
    } else others.push(name);
  }
  statements.push(...backupRisks(resources.filter(({ address }) => !turnedOff.has(address))));
  if (changes[0] && others.length > 0) {
    const text = `no data or service depends on ${listed(others, others.length)}, which the plan destroys or replaces`;
    statements.push(assumedAt(source.at(changes[0]), text));
  }
  return { clusters: [], findings, statements };
}

export function backupRisks(resources: readonly Resource[]): readonly AuditStatement[] {
  return resources.flatMap((resource) => {
    const { address, type } = resource;
    // ElastiCache's `snapshot_retention_limit` doesn't count here, because a cache usually has no snapshots.
    const key = 'backup_retention_period';
    const isDefault =
      type === 'aws_db_instance' && ![key, 'replicate_source_db', 'snapshot_identifier'].some((path) => resource.isSet(path));
    if ((resource.known(key) !== 0 && !isDefault) || !storesData(type, resource.entry.values)) return [];
    const text = `\`${address}\` has no automated backups, because \`backup_retention_period\` is 0${isDefault ? ' by default' : ''}`;
    const reason = acceptedBy(resource.known('tags')).get('setting backup_retention_period');
    return statementAt(resource.at(), 'risk', clause(isDefault ? 'no-backups-by-default' : 'no-backups', [address], text), reason);
  });
}

/** Empty if none of the resources is a database or broker. */
export function resourceReadings(resources: readonly Resource[], judge: Judge): readonly Reading[] {
  const readings = resources.flatMap((resource) => readingOf(resource, judge));
  return readings.length === 0 ? [] : [...readings, { clusters: [], statements: replicaStatements(resources) }];
}

function readingOf(resource: Resource, judge: Judge): Reading | readonly Reading[] {
  const skipped = (cause: Clause): Reading => {
    const gap = explained(resource.address, `\`${resource.address}\`, because `, cause);
    const reason = acceptedBy(resource.known('tags')).get('stops');
    return { clusters: [], statements: [doubtAt(resource.at(), gap, reason)] };
  };
  if (otherStores.test(resource.type))
    return skipped(clause('unknown-type', [], availabilityOf(resource.type) ? onlyCompared.text : 'dsys has no rules for this type'));
  if (availabilityOf(resource.type)?.more && !deployments.has(resource.type)) return skipped(onlyCompared);
  const isInstance = /^aws_(rds|docdb|neptune)_cluster_instance$/.test(resource.type);
  if (resource.doubt) return isInstance || deployments.has(resource.type) ? skipped(resource.doubt) : [];
  if (isInstance) return clusterOf(resource) ? [] : skipped(clause('missing-cluster', [], "its cluster wasn't found"));
  try {
    return [deployments.get(resource.type)?.(resource) ?? []].flat().map((deployment) => checked(resource, deployment, judge));
  } catch (error) {
    if (error instanceof NotKnown) return skipped(error.reason);
    throw error;
  }
}

/** The shared part checks the number of instances. The zones are checked here, because AWS doesn't name them before apply. */
function checked(resource: Resource, deployment: Deployment, judge: Judge): Reading {
  const { product, settings = {}, replicaSets, instances, size, failover, assumes = [] } = deployment;
  const name = deployment.part ? `${resource.address} (${deployment.part})` : resource.address;
  const at = resource.at();
  const members = instances.map(({ zone }, index) => ({
    name: `instance ${index + 1}`,
    at,
    rack: zone == null ? undefined : String(zone),
  }));
  const accepted = acceptedBy(resource.known('tags'));
  const countAt = resource.at(size.path);
  const cluster: Cluster = {
    name,
    at,
    countAt,
    product,
    settings,
    ...(replicaSets && { replicaSets }),
    members,
    isReadOnly: true,
    accepted,
    help: { size: size.help },
  };
  const hasSpare = members.length > 1 && judge.tolerance(cluster) > 0;
  if (failover && members.length > 1 && !hasSpare) {
    const message = `Losing the primary of \`${name}\` stops writes until it is replaced: no replica takes over automatically.`;
    const span = resource.at(failover.path);
    const finding: Finding = {
      code: 'DS6002',
      severity: 'warning',
      span,
      message,
      trigger: 'primary',
      help: failover.help,
      ...consequence(cluster, { outcomes: [] }),
    };
    return { clusters: [], findings: [finding] };
  }
  const findings = hasSpare ? zoneFindings(resource, deployment, cluster, judge) : [];
  const isOpen = hasSpare && findings.length === 0 && !survivesUnknownZones(deployment, cluster, judge);
  const survives: SurvivedLoss[] =
    findings.length > 0 || isOpen
      ? survivedLoss(['instance'], 'always')
      : [{ failures: ['instance', 'zone'], text: 'the loss of any one instance or Availability Zone' }];
  const unplaced = `what losing a zone does to \`${name}\`, because the input doesn't say where its instances run`;
  return {
    clusters: [{ ...cluster, possible: { survives } }],
    findings,
    statements: [
      ...(isOpen ? [uncheckedAt(at, clause('unknown-zones', [name], unplaced))] : []),
      ...assumes.map((assumed) => assumedAt(at, `\`${resource.address}\` ${assumed}`)),
    ],
  };
}

/** The indices of the instances in each zone. */
function zonesOf({ instances }: Deployment): ReadonlyMap<string | number | undefined, readonly number[]> {
  return Map.groupBy(instances.keys(), (index) => instances[index]?.zone);
}

/** Whether it survives the loss of each zone, even if all instances without a known zone are in it. */
function survivesUnknownZones(deployment: Deployment, cluster: Cluster, judge: Judge): boolean {
  const zones = zonesOf(deployment);
  const unknown = zones.get(undefined);
  return !unknown || [...zones.values()].every((lost) => !judge.lose(cluster, exactly([...new Set([...lost, ...unknown])])).stops);
}

function zoneFindings(resource: Resource, deployment: Deployment, cluster: Cluster, judge: Judge): readonly Finding[] {
  const { path, help } = deployment.spread ?? deployment.size;
  const { length } = cluster.members;
  for (const [zone, lost] of zonesOf(deployment)) {
    const verdict = judge.lose(cluster, exactly(lost));
    if (zone === undefined || !verdict.stops) continue;
    const held =
      lost.length === length
        ? `all ${length} instances`
        : `${lost.length} of the ${length} instances, and ${neededText(cluster, verdict, judge)}`;
    const message = `Losing ${typeof zone === 'string' ? `zone \`${zone}\`` : 'one Availability Zone'} stops ${stopsOf(cluster)}: it hosts ${held}.`;
    const numbers = { members: length, lost: lost.length };
    return [
      {
        code: 'DS6001',
        severity: 'error',
        span: resource.at(path),
        trigger: 'zone',
        message,
        help,
        numbers,
        ...consequence(cluster, verdict),
      },
    ];
  }
  return [];
}

/** A tag holds only one line, so further acceptances have numbered tags. */
function acceptedBy(tags: unknown): ReadonlyMap<string, string> {
  const own = entriesOf(tags).filter(([key]) => /^dsys-accept(-\d+)?$/.test(key));
  return new Map(own.flatMap(([, value]) => [...(acceptancesIn(textOf(value)) ?? [])]));
}
