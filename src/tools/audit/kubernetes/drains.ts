import type { Span } from '../../../base/source.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { entryOf, stopsOf } from '../catalogue.ts';
import type { Judge, Loss, Share, Verdict } from '../judge.ts';
import { consequence, neededText, numbersOf, stoppedText } from '../words.ts';
import { budgetFix } from './blocked-drains.ts';
import type { Budget, Budgets } from './budgets.ts';
import { labelsOf } from './documents.ts';
import { alwaysSucceeds } from './probes.ts';
import { isSelectable } from './selector.ts';
import type { Service } from './services.ts';
import { isAbridged } from './storage.ts';
import { ownContainers } from './unread.ts';
import { entriesOf, itemsOf, textOf } from './values.ts';
import type { Workload } from './workloads.ts';

/* Works out how many members drains and updates can take at once, and asks the judge what that does to the service. */

export interface Evictions {
  /** The members that each budget lets go. */
  readonly limited: ReadonlyMap<Budget, Share>;
  /** The members without a budget, which can all be evicted. */
  readonly open: readonly number[];
  readonly loss: Loss;
}

export function evictionsOf({ workloads, slots }: Service, budgets: Budgets): Evictions {
  const among = new Map<Budget, number[]>(workloads.flatMap((workload) => budgets.of(workload)).map((budget) => [budget, []]));
  const open: number[] = [];
  // Drains leave static pods alone.
  for (const workload of workloads.filter(({ kind }) => kind !== 'Node')) {
    const covering = budgets.of(workload).map((budget) => ({ budget, positions: new Set(budget.covered.get(workload)) }));
    for (const [position, member] of (slots.get(workload) ?? []).entries()) {
      const [first, second] = covering.filter(({ positions }) => positions.has(position));
      if (!first) open.push(member);
      // A pod with two budgets is never evicted.
      else if (!second) among.get(first.budget)?.push(member);
    }
  }
  const limited = new Map([...among].map(([budget, own]) => [budget, { count: Math.min(budget.evicted, own.length), among: own }]));
  return { limited, open, loss: [...limited.values(), { count: open.length, among: open }].filter(({ count }) => count > 0) };
}

/** Whether drains only take standbys that the primary can do without. */
export function keepsPrimary({ workloads }: Service, budgets: Budgets): boolean {
  return workloads.every((each) => each.operated?.budget?.keepsPrimary && budgets.of(each).some(({ operator }) => operator !== null));
}

export function sizeOf(loss: Loss): number {
  return loss.reduce((sum, { count }) => sum + count, 0);
}

export function checkDrains(
  service: Service,
  budgets: Budgets,
  judge: Judge,
): { readonly findings: readonly Finding[]; readonly survives: boolean } {
  const { cluster, workloads } = service;
  const erased = workloads.flatMap((workload) => erasedData(service, workload));
  // A service without a spare member has a finding about its size, and no budget can help it.
  if (judge.tolerance(cluster) < 1) return { findings: erased, survives: false };
  const evictions = evictionsOf(service, budgets);
  const verdict = judge.lose(cluster, keepsPrimary(service, budgets) ? [] : evictions.loss);
  const isLimited = !verdict.stops && evictions.loss.length > 0 && erased.length === 0;
  const hasty =
    evictions.loss.length > 0 && cluster.product !== null ? workloads.flatMap((workload) => readyTooSoon(service, workload)) : [];
  return {
    findings: [
      ...(verdict.stops ? stoppingDrains(service, evictions, verdict, budgets, judge) : []),
      ...workloads.flatMap((workload) => stoppingUpdate(service, workload, judge)),
      ...erased,
      ...hasty,
    ],
    survives: isLimited && hasty.length === 0,
  };
}

/** A budget counts the pods that are ready. Unlike an update, it doesn't wait for `minReadySeconds`. */
function readyTooSoon({ cluster, early }: Service, workload: Workload): readonly Finding[] {
  const probes = ownContainers(workload).flatMap((each) => [each.get('readinessProbe'), each.get('startupProbe')]);
  const isEarly = early.has(workload);
  const isProbed =
    (!isEarly && probes.some((probe) => entriesOf(probe).length > 0 && !alwaysSucceeds(probe))) ||
    itemsOf(workload.specs[0]?.get('readinessGates')).length > 0;
  if (isProbed || workload.operated || isAbridged(workload)) return [];
  const flaw = isEarly
    ? 'a probe that only shows that the process is running'
    : probes.some(alwaysSucceeds)
      ? 'a probe that always succeeds'
      : 'no readiness probe';
  return [
    {
      code: 'DS6002',
      severity: 'warning',
      span: workload.nameAt,
      trigger: 'drain',
      message: `Drains can stop ${stopsOf(cluster)}: the pods of \`${workload.name}\` have ${flaw}, so the next member can be evicted while the last one is still joining.`,
      ...consequence(cluster, { outcomes: [] }),
      why: isEarly
        ? 'A member opens its ports before it has rejoined, so its pod counts as ready too soon. A rolling update can stop it in the same way.'
        : 'Without a real probe, a pod counts as ready as soon as it starts. `minReadySeconds` slows down updates, but not drains.',
      help: (isEarly && entryOf(cluster)?.listens?.help) || 'Add a `readinessProbe` that only succeeds once the member has rejoined.',
    },
  ];
}

/** How many members a fix may let go. If nobody knows how many must be up, it is one. A majority always stays, for the data's sake. */
function spareOf({ cluster }: Service, judge: Judge): number {
  const tolerance = Math.min(judge.tolerance(cluster), Math.max(1, Math.floor((cluster.members.length - 1) / 2)));
  return cluster.product === null || cluster.doubts?.length || judge.gapsOf(cluster).length > 0 ? 1 : tolerance;
}

/** Reports each budget that is too permissive on its own, or otherwise the combined effect of all. */
function stoppingDrains(
  service: Service,
  { limited, open, loss }: Evictions,
  verdict: Verdict,
  budgets: Budgets,
  judge: Judge,
): readonly Finding[] {
  const { cluster, workloads, slots } = service;
  const spare = spareOf(service, judge);
  const loose = [...limited].flatMap(([budget, share]): readonly Finding[] => {
    const alone = judge.lose(cluster, [share]);
    if (!alone.stops) return [];
    const fix = budgetFix(budget, spare, budget.pods);
    const others = budget.pods - share.among.length;
    const setting = `${budget.spec === null ? "the operator's default of " : ''}\`${budget.setting}: ${budget.value}\``;
    const subject = `${setting}${others > 0 ? ` counts ${counted(others, 'other pod')} too, so it` : ''} lets`;
    const finding = drainFinding(service, budget.at, subject, share.count, alone, judge);
    // A higher number would only last until the other pods are scaled.
    if (others > 0 && budget.setting === 'minAvailable' && budget.operator === null) {
      const help = `Narrow the budget's \`selector\` to the pods of \`${cluster.name}\`, and allow only ${counted(spare, 'eviction')} at a time.`;
      return [{ ...finding, help }];
    }
    const help = workloads[0]?.operated?.budget?.help ?? `Make the budget allow only ${counted(spare, 'eviction')} at a time.`;
    // An operator's own configuration can change its default.
    if (!fix) return [{ ...finding, help, ...(budget.spec === null && ({ severity: 'warning' } as const)) }];
    return [{ ...finding, fixes: [{ ...fix, preferred: cluster.product !== null }] }];
  });
  if (loose.length > 0) return loose;
  const together = `Cover all its pods with one budget, \`maxUnavailable: ${spare}\`: give them a common label.`;
  const uncovered = new Set(open);
  const bare = workloads.filter((workload) => slots.get(workload)?.some((member) => uncovered.has(member)));
  const [first] = bare;
  if (!first) {
    const subject = `its ${limited.size} disruption budgets together let`;
    return [{ ...drainFinding(service, ([...limited.keys()].at(-1) as Budget).at, subject, sizeOf(loss), verdict, judge), help: together }];
  }
  const own = first.operated?.noBudgetHelp;
  const fix = limited.size === 0 && !own ? newBudget(service, spare, budgets) : null;
  const missing =
    limited.size === 0
      ? `no disruption budget here covers its ${cluster.members.length} pods, so all can be evicted at once`
      : `no disruption budget here covers ${listed(bare.map(({ name }) => name))}, so ${sizeOf(loss)} of its ${cluster.members.length} members can be evicted at once`;
  return [
    {
      code: 'DS6002',
      severity: 'warning',
      span: first.nameAt,
      trigger: 'drain',
      figures: [sizeOf(loss), cluster.members.length],
      message: `Drains can stop ${stoppedText(cluster, verdict)}: ${missing}.`,
      ...consequence(cluster, verdict),
      ...(fix
        ? { fixes: [fix] }
        : { help: own ?? (limited.size === 0 ? `Add a PodDisruptionBudget with \`maxUnavailable: ${spare}\`.` : together) }),
      numbers: { members: cluster.members.length, ...numbersOf(cluster, verdict, judge) },
    },
  ];
}

function drainFinding({ cluster }: Service, span: Span, subject: string, evicted: number, verdict: Verdict, judge: Judge): Finding {
  const members = cluster.members.length;
  return {
    code: 'DS6002',
    severity: cluster.product === null ? 'warning' : 'error',
    span,
    trigger: 'drain',
    message: `Drains can stop ${stoppedText(cluster, verdict)}: ${subject} ${evicted} of its ${counted(members, 'member')} go at once, and ${neededText(cluster, verdict, judge)}.`,
    ...consequence(cluster, verdict),
    why: 'Several machines can be drained at the same time, as in an upgrade.',
    numbers: { members, ...numbersOf(cluster, verdict, judge), evicted },
  };
}

/** Inserts a budget in front of the first workload, if some labels select exactly the service's pods. */
function newBudget({ workloads }: Service, evicted: number, budgets: Budgets): Fix | null {
  const [{ resource, labels, operated, name }] = workloads as [Workload];
  const place = resource.kind === 'Pod' ? null : resource.inside();
  if (place?.indent !== '' || budgets.isTaken(name)) return null;
  const own = operated?.identity ?? labelsOf(resource.get('spec', 'selector', 'matchLabels') ?? labels);
  const shared = Object.entries(own).filter(([key, value]) => workloads.every((workload) => workload.labels[key] === value));
  if (!/^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/.test(name) || !shared.every(([, value]) => isSelectable(value))) return null;
  if (shared.length === 0 || budgets.selected({ matchLabels: Object.fromEntries(shared) }, resource.namespace).size !== workloads.length)
    return null;
  const lines = [
    'apiVersion: policy/v1',
    'kind: PodDisruptionBudget',
    'metadata:',
    `  name: ${JSON.stringify(name)}`,
    ...(resource.namespace === null ? [] : [`  namespace: ${JSON.stringify(resource.namespace)}`]),
    'spec:',
    `  maxUnavailable: ${evicted}`,
    '  selector:',
    '    matchLabels:',
    ...shared.map(([key, value]) => `      ${JSON.stringify(key)}: ${JSON.stringify(value)}`),
    '---',
    '',
  ];
  return { title: `Add a PodDisruptionBudget with \`maxUnavailable: ${evicted}\``, edits: [{ span: place.span, text: lines.join('\n') }] };
}

/** Budgets don't limit updates. The controllers round a percentage down, and a StatefulSet takes at least one pod. */
function stoppingUpdate(service: Service, workload: Workload, judge: Judge): readonly Finding[] {
  const { cluster, slots } = service;
  const { resource, kind, replicas } = workload;
  if (resource.kind !== kind || (kind !== 'StatefulSet' && kind !== 'Deployment')) return [];
  const strategy = kind === 'StatefulSet' ? 'updateStrategy' : 'strategy';
  const type = resource.get('spec', strategy, 'type');
  const path = type === 'Recreate' ? ['spec', strategy, 'type'] : ['spec', strategy, 'rollingUpdate', 'maxUnavailable'];
  const stated = textOf(resource.get(...path));
  const value = stated || (kind === 'Deployment' ? '25%' : '1');
  const number = value.endsWith('%') ? Math.floor((replicas * Number.parseFloat(value)) / 100) : Number.parseInt(value, 10);
  const count = type === 'Recreate' ? replicas : Math.min(replicas, number);
  if (type === 'OnDelete' || !(count > 1)) return [];
  const verdict = judge.lose(cluster, [{ count, among: slots.get(workload) ?? [] }]);
  if (!verdict.stops) return [];
  const span = stated ? resource.at(...path) : workload.nameAt;
  const [setting, better] = type === 'Recreate' ? ['type', 'RollingUpdate'] : ['maxUnavailable', String(spareOf(service, judge))];
  return [
    {
      code: 'DS6002',
      severity: 'warning',
      span,
      trigger: 'update',
      figures: [count, cluster.members.length],
      message: `An update can stop ${stoppedText(cluster, verdict)}: \`${setting}: ${value}\` takes ${count} of its ${cluster.members.length} members at once, and ${neededText(cluster, verdict, judge)}.`,
      ...consequence(cluster, verdict),
      why: `Disruption budgets don't limit updates.${kind === 'StatefulSet' ? ' The setting applies where the feature gate `MaxUnavailableStatefulSet` is on.' : ''}`,
      ...(stated
        ? { fixes: [{ title: `Set \`${setting}\` to ${better}`, edits: [{ span, text: better }] }] }
        : { help: `Set \`${setting}\` to ${better}.` }),
      numbers: { members: cluster.members.length, evicted: count },
    },
  ];
}

export function erasedData({ cluster, erased }: Service, workload: Workload): readonly Finding[] {
  const erasure = erased.get(workload);
  if (!erasure) return [];
  return [
    {
      code: 'DS6010',
      severity: 'warning',
      span: erasure.at,
      message: `Each eviction erases the data of a member of \`${cluster.name}\`, because ${erasure.because}.`,
      deployment: cluster.name,
      outcome: 'data_loss',
      outcomes: ['data_loss', 'lost_writes', 'stops'],
      why: 'A member that comes back empty has forgotten what it acknowledged, so data can be lost and the service can stop.',
      help: erasure.hiddenAt
        ? `Mount the claim at exactly \`${erasure.hiddenAt}\`. Copy the data out first, because this change restarts the pods.`
        : workload.operated
          ? 'Use persistent storage.'
          : workload.kind === 'Deployment' && workload.replicas === 1
            ? 'Keep the data on a PersistentVolumeClaim.'
            : 'Keep the data on a volume from `volumeClaimTemplates`.',
    },
  ];
}
