import type { Span } from '../../../base/source.ts';
import { Attributes, allRead } from '../attributes.ts';
import { assumeAttributes, backupAttributes, rebuildAttributes, standbyAttributes } from '../builtins/services.ts';
import type { Backup, Dependencies, Rebuild, Standby, Store } from '../service.ts';
import type { Deployment, FaultModel, System } from '../system.ts';
import type { BackupCode, RebuildCode, StandbyCode } from '../system-code.ts';
import type { ExpandContext } from './context.ts';
import { expandNeed } from './services.ts';

/** A line without its figures breaks the system, because an unknown time is never zero. */
export function expandCopies(
  context: ExpandContext,
  deployments: readonly Deployment[],
  faultModels: readonly FaultModel[],
): Pick<System, 'standbys' | 'backups' | 'rebuilds'> {
  const { standbys, backups, rebuilds, domains } = context.code;
  for (const { original, span } of [...(standbys ?? []), ...(backups ?? [])]) rejectMembers(context, deployments, original, span);
  for (const { copy, span } of standbys ?? []) rejectMembers(context, deployments, copy, span);
  for (const { fault, span } of domains) if (fault) rejectMembers(context, deployments, fault.store, span);
  return {
    ...(standbys && { standbys: standbys.map((code) => expandStandby(context, code, faultModels)) }),
    ...(backups && { backups: backups.map((code) => expandBackup(context, code)) }),
    ...(rebuilds && { rebuilds: rebuilds.map((code) => expandRebuild(context, deployments, code)) }),
  };
}

/** The deployments with the figures of their `assume` lines. */
export function withAssumedFigures(context: ExpandContext, deployments: Deployment[]): Deployment[] {
  const { assumptions } = context.code;
  if (assumptions === undefined) return deployments;
  return deployments.map((deployment) => {
    const line = assumptions.find((each) => each.deployment === deployment.index);
    if (line === undefined) return deployment;
    const { failover, lag, ...unread } = new Attributes(context, assumeAttributes, line.attributes).values();
    allRead(unread);
    return { ...deployment, assumed: { failover, lag, because: line.because, span: line.span } };
  });
}

function expandRebuild(context: ExpandContext, deployments: readonly Deployment[], { attributes, place, ...code }: RebuildCode): Rebuild {
  const { takes, ...unread } = new Attributes(context, rebuildAttributes, attributes).values();
  allRead(unread);
  const data = signOfData(context, deployments, code.group);
  if (data !== null) {
    context.report('DS1274', 'error', code.span, `\`rebuild\` only replaces stateless nodes, but \`${code.group}\` ${data}.`, {
      help: 'If the nodes hold data, remove this line and use a `backup`. Otherwise remove the line that says so.',
    });
  }
  context.broken ||= takes === null || data !== null;
  return { ...code, place: place === null ? null : (context.zone(place)?.index ?? -1), takes: takes ?? Infinity };
}

/** A copy replaces a node group as a whole, so its nodes can't have different needs. */
export function rejectCopiedOwners(
  context: ExpandContext,
  deployments: readonly Deployment[],
  dependencies: readonly Dependencies[],
): void {
  const owners = new Map(
    dependencies.flatMap(({ of, node, span }) => (of.kind === 'group' && node !== undefined ? [[of.group, span]] : [])),
  );
  for (const [group, span] of owners) {
    if (ownerOf(context, deployments, group)) continue;
    const copy = context.code.rebuilds?.some((each) => each.group === group)
      ? 'has a `rebuild` line'
      : signOfData(context, deployments, group);
    if (copy === null) continue;
    context.report('DS1274', 'error', span, `The dependencies of \`${group}\` can't use \`own\`, because it ${copy}.`, {
      why: 'Such a group fails and is replaced as a whole, so all its nodes must have the same needs.',
      help: 'Name the needed nodes without `own`, or declare a group for each node.',
    });
    context.broken = true;
  }
}

/** What shows that a node group holds data, to follow its name. */
function signOfData(context: ExpandContext, deployments: readonly Deployment[], group: string): string | null {
  const { standbys = [], backups = [], domains } = context.code;
  const isGroup = (store: Store | undefined): boolean => store?.kind === 'group' && store.group === group;
  const owner = ownerOf(context, deployments, group);
  if (owner) return `runs the deployment \`${owner.called}\``;
  if (backups.some(({ original }) => isGroup(original))) return 'has a backup';
  if (standbys.some(({ original }) => isGroup(original))) return 'has a standby';
  if (standbys.some(({ copy }) => isGroup(copy))) return 'is a standby';
  return domains.some(({ fault }) => isGroup(fault?.store)) ? 'has data that a `corrupt` fault damages' : null;
}

function ownerOf({ groups, nodes }: ExpandContext, deployments: readonly Deployment[], name: string): Deployment | undefined {
  const group = groups.findIndex((each) => each.name === name);
  return deployments.find(({ members }) => members.some((node) => nodes[node]?.group === group));
}

function expandStandby(context: ExpandContext, { attributes, ...code }: StandbyCode, faultModels: readonly FaultModel[]): Standby {
  const { lag, failover, catch_up: speed, ...unread } = new Attributes(context, standbyAttributes, attributes).values();
  allRead(unread);
  context.broken ||= lag === null || failover === null;
  if (speed === null || lag === null || failover === null) return { ...code, lag: lag ?? Infinity, failover: failover ?? Infinity };
  // The others go on while it fetches, so it gains only `speed` - 1 on them.
  const partition = findLongestPartition(faultModels);
  const time = Math.round((lag + partition) / (speed - 1));
  return { ...code, lag: 0, failover: failover + time, catchUp: { lag, partition, time } };
}

function findLongestPartition(faultModels: readonly FaultModel[]): number {
  const budgets = faultModels.flatMap((model) => model.budgets);
  return Math.max(0, ...budgets.map((budget) => (budget.kind === 'partition' ? (budget.for ?? Infinity) : 0)));
}

function expandBackup(context: ExpandContext, { attributes, place, needs, ...code }: BackupCode): Backup {
  const { every, restore, source, ...unread } = new Attributes(context, backupAttributes, attributes).values();
  allRead(unread);
  context.broken ||= every === null || restore === null;
  return {
    ...code,
    place: context.zone(place)?.index ?? -1,
    every: every ?? Infinity,
    restore: restore ?? Infinity,
    ...(source !== null && { source }),
    needs: needs.map((need) => expandNeed(context, need)),
  };
}

/** The data on the members of a deployment belongs to the deployment. */
function rejectMembers(context: ExpandContext, deployments: readonly Deployment[], store: Store, span: Span): void {
  if (store.kind !== 'group') return;
  const owner = ownerOf(context, deployments, store.group);
  if (owner === undefined) return;
  context.report('DS1274', 'error', span, `The data on \`${store.group}\` belongs to the deployment \`${owner.called}\`.`, {
    help: `Name \`${owner.called}\` instead of its nodes.`,
  });
  context.broken = true;
}
