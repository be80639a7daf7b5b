import { once } from '../../../base/once.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import type { Judge } from '../judge.ts';
import { type AuditStatement, assumedAt, clause, uncheckedAt } from '../statements.ts';
import { type Budget, type Budgets, evictedOf } from './budgets.ts';
import { canMeet, labelsOf, type Resource } from './documents.ts';
import { releasedBudgetLabels } from './operators.ts';
import { selects } from './selector.ts';
import type { Service } from './services.ts';
import { entriesOf, itemsOf, textOf, wholeOf } from './values.ts';
import { containersOf, type Inventory, isStateful, type Workload } from './workloads.ts';

/* Findings about the budgets themselves: those that block every drain, select nothing, or are refused. */

export interface BudgetContext {
  readonly budgets: Budgets;
  readonly inventory: Inventory;
  readonly workloads: readonly Workload[];
  readonly servicesOf: (workload: Workload) => readonly Service[];
  /** Whether the input has custom resources that may run pods that dsys knows nothing about. */
  readonly hasUnknownPods: boolean;
  readonly judge: Judge;
}

const source = "Kubernetes' documentation, Specifying a Disruption Budget for your Application";
const why = "A cluster upgrade drains one machine at a time, and hangs on a pod that can't be evicted.";

export function budgetResults(context: BudgetContext): readonly (Finding | AuditStatement)[] {
  const { budgets, workloads } = context;
  const hasCleaner = once(() =>
    workloads.flatMap(containersOf).some((each) => textOf(each.get('image')).includes('strimzi/drain-cleaner')),
  );
  return [
    ...budgets.all.flatMap((budget): readonly (Finding | AuditStatement)[] => {
      if (budget.stated.length > 1) return [refused(budget)];
      if (budget.pods === 0) return budget.covered.size > 0 ? [] : unused(budget, context);
      const blocked = blockedDrain(budget, context);
      const operator = blocked?.severity === 'error' ? releaserOf(budget, context, hasCleaner) : undefined;
      if (operator === undefined) return blocked ? [blocked] : [];
      const text = `${operator} moves the pods that the budget \`${budget.name}\` doesn't let a drain evict`;
      return [assumedAt(budget.at, text)];
    }),
    ...workloads.flatMap((workload) => doubled(workload, budgets)),
  ];
}

/** The operator that gets a pod out of the way of a drain, although its budget allows no eviction. */
function releaserOf({ resource, covered }: Budget, { servicesOf }: BudgetContext, hasCleaner: () => boolean): string | undefined {
  const workloads = [...covered.keys()];
  if (workloads.some(({ labels }) => labels['strimzi.io/cluster'] !== undefined) && hasCleaner()) return "Strimzi's Drain Cleaner";
  if (workloads.flatMap(servicesOf).some(({ cluster }) => cluster.product !== null && cluster.members.length === 1)) return undefined;
  return Object.entries(labelsOf(resource.get('spec', 'selector', 'matchLabels')))
    .map(([key, value]) => releasedBudgetLabels.get(key) ?? releasedBudgetLabels.get(`${key}=${value}`))
    .find(Boolean);
}

function refused({ name, spec, at }: Budget): Finding {
  return {
    code: 'DS6002',
    severity: 'error',
    span: spec?.at('maxUnavailable') ?? at,
    message: `The budget \`${name}\` protects nothing: Kubernetes refuses a budget that has both \`minAvailable\` and \`maxUnavailable\`.`,
    help: 'Remove one of the two.',
    source,
  };
}

function blocksAnything({ setting, value }: Budget): boolean {
  return value === '' || (setting === 'minAvailable' ? value === '100%' : Number.parseFloat(value) === 0);
}

function unused(budget: Budget, { inventory, workloads, budgets, hasUnknownPods }: BudgetContext): readonly (Finding | AuditStatement)[] {
  const { name, resource, setting, value, at } = budget;
  const selector = resource.get('spec', 'selector');
  const isOther = ({ kind, labels, get, namespace }: Resource): boolean =>
    canMeet(namespace, resource.namespace) &&
    selects(selector, kind === 'Pod' ? labels : labelsOf(get('spec', 'template', 'metadata', 'labels')));
  const isCounted = resource.get('status', 'expectedPods') !== undefined && resource.get('metadata', 'uid') !== undefined;
  if (!isCounted && ['DaemonSet', 'Job', 'Pod'].some((kind) => inventory.ofKind(kind).some(isOther))) {
    return [uncheckedAt(at, clause('unreplicated-budget', [name], `the budget \`${name}\`, whose pods belong to no replicated workload`))];
  }
  if (!isCounted && (hasUnknownPods || workloads.length === 0)) {
    if (!blocksAnything(budget))
      return [uncheckedAt(at, clause('budget-without-pods', [name], `the budget \`${name}\`, whose pods aren't in the input`))];
    const reason = value === '' ? 'it has no number' : `\`${setting}: ${value}\` allows no eviction`;
    const message = `Draining a machine that runs a pod of the budget \`${name}\` never finishes: ${reason}.`;
    return [
      {
        code: 'DS6005',
        severity: 'error',
        span: at,
        message,
        why,
        help: 'Use `maxUnavailable: 1`, if the service can lose a pod.',
        source,
      },
    ];
  }
  const wanted = Object.entries(labelsOf(resource.get('spec', 'selector', 'matchLabels')));
  const differing = ({ labels }: Workload): readonly (readonly [string, string])[] => wanted.filter(([key, text]) => labels[key] !== text);
  const bare = workloads.filter((each) => canMeet(each.resource.namespace, resource.namespace) && budgets.of(each).length === 0);
  const near = bare.filter((each) => differing(each).length === 1 && (each.replicas > 1 || each.name === name));
  const meant = near.find((each) => each.name === name) ?? (near.length === 1 ? near[0] : undefined);
  const [key = ''] = (meant && differing(meant)[0]) ?? [];
  const label = itemsOf(resource.get('spec', 'selector', 'matchExpressions')).length === 0 ? meant?.labels[key] : undefined;
  const span = label === undefined ? resource.at('metadata', 'name') : resource.at('spec', 'selector', 'matchLabels', key);
  const reason = entriesOf(selector).length === 0 ? 'it has no selector' : 'its selector matches no pods in its namespace';
  return [
    {
      code: 'DS6002',
      // Charts often have a budget for a part that is switched off. That only matters if some pods are left without one.
      severity: bare.some(({ replicas }) => replicas > 1) ? 'warning' : 'information',
      span,
      message: `The budget \`${name}\` protects nothing: ${reason}.`,
      ...(meant && label !== undefined
        ? { fixes: [{ title: `Select the pods of \`${meant.name}\``, edits: [{ span, text: JSON.stringify(label) }] }] }
        : { help: 'Correct the selector, or pass the manifests of its pods too.' }),
      source,
    },
  ];
}

function blockedDrain(budget: Budget, context: BudgetContext): Finding | null {
  const { name, resource, covered, setting, value, at, pods, operator } = budget;
  const workloads = [...covered.keys()];
  const names = workloads.length === 0 ? `a pod of the budget \`${name}\`` : listed(workloads.map((workload) => workload.name));
  const size = (end: 'fewest' | 'most'): number =>
    workloads.reduce((sum, { scaled, replicas }) => sum + (scaled ? scaled[end] - replicas : 0), pods);
  const [fewest, most] = [size('fewest'), size('most')];
  const status = (key: string): number | undefined => (operator === null ? wholeOf(resource.get('status', key)) : undefined);
  const isWaiting = status('disruptionsAllowed') === 0 && (status('expectedPods') ?? 0) > 0;
  const healthy = status('currentHealthy') ?? 0;
  if (evictedOf(budget, fewest) > 0 && !(isWaiting && healthy >= pods)) {
    if (!isWaiting) return null;
    const message = `Drains of the machines that run ${names} are blocked now: only ${healthy} of ${counted(pods, 'pod')} are healthy, so the budget allows no eviction.`;
    return { code: 'DS6005', severity: 'information', span: at, message, numbers: { pods, evicted: 0 } };
  }
  const isAlways = most === fewest || evictedOf(budget, most) === 0;
  const exact = (fewest * Number.parseFloat(value)) / 100;
  const reason =
    value === ''
      ? 'a budget without `minAvailable` and `maxUnavailable` allows no eviction'
      : budget.spec === null
        ? `the budget that ${operator} makes ${budget.sole ? `${budget.sole.when} allows no eviction while only one pod has the role \`${budget.sole.role}\`` : 'allows no eviction of its only pod'}`
        : value.endsWith('%') && setting === 'minAvailable' && exact !== fewest
          ? `\`${setting}: ${value}\` of ${fewest} is ${Number(exact.toFixed(2))}, which Kubernetes rounds up to ${fewest}`
          : `\`${setting}: ${value}\` allows no eviction of its ${counted(isAlways ? most : fewest, 'pod')}`;
  return {
    code: 'DS6005',
    workloads: workloads.map((workload) => workload.name),
    severity: isAlways ? 'error' : 'warning',
    span: at,
    message: `Draining a machine that runs ${names} ${isAlways ? 'never finishes' : 'is blocked while its autoscaler is at the minimum'}: ${reason}.`,
    why,
    ...advice(budget, fewest, context),
    source,
    numbers: { pods, evicted: 0 },
  };
}

/** Never allows more than one eviction, and none that is known to stop a service. */
function advice(budget: Budget, pods: number, { servicesOf, judge }: BudgetContext): Pick<Finding, 'fixes' | 'help'> {
  const workloads = [...budget.covered.keys()];
  if (budget.sole) return { help: `Give the role \`${budget.sole.role}\` to more pods, or set a disruption budget in the resource.` };
  const own = workloads[0]?.operated?.budget?.help;
  const services = workloads.flatMap(servicesOf);
  const signer = services.find(({ cluster }) => cluster.signers);
  if (signer) return { help: `Let a drain stop one pod, with \`maxUnavailable: 1\`. ${signer.cluster.help?.size}` };
  const plain = services.find(({ cluster }) => cluster.isUnreplicated);
  if (plain) return { help: `${plain.cluster.help?.size} Until then, \`maxUnavailable: 1\` lets a drain stop it.` };
  const tight = services.find(
    ({ cluster }) => cluster.members.length > 1 && (judge.tolerance(cluster) < 1 || judge.gapsOf(cluster).length > 0),
  );
  if (tight) {
    const { name, members } = tight.cluster;
    const first = members.length < 3 ? 'Run 3 members' : 'Make sure that it can lose a member';
    return { help: `Evicting one of the ${members.length} members can stop \`${name}\`. ${first}, and only then allow one eviction.` };
  }
  if (pods < 2 && workloads.some(({ scaled }) => scaled))
    return { help: "Raise the autoscaler's minimum to 2, and use `maxUnavailable: 1`." };
  if (pods < 2) return { help: own ?? 'With one pod, any drain stops the service. Run more pods, or allow that (`maxUnavailable: 1`).' };
  const isUnknown = services.some(({ cluster, isTool }) => cluster.product === null && !isTool);
  // Two members of an unknown product may be a quorum of two.
  if (isUnknown && pods === 2 && workloads.some(isStateful))
    return { help: 'If it needs a majority, run 3 members. Then allow one eviction.' };
  const fix = budgetFix(budget, 1, pods);
  const help = own ?? (isUnknown ? "dsys doesn't know how many of these pods must be up, so make sure that one can be spared." : undefined);
  return { fixes: fix ? [{ ...fix, preferred: !isUnknown }] : [], help: help ?? (fix ? undefined : 'Set `maxUnavailable: 1`.') };
}

/** A fix that makes the budget allow `evicted` evictions, with the setting that the budget already has. */
export function budgetFix({ setting, value, at, spec }: Budget, evicted: number, pods: number): Fix | null {
  const number = setting === 'minAvailable' ? pods - evicted : evicted;
  const title = `Set \`${setting}\` to ${number}`;
  if (spec && value !== '') return { title, edits: [{ span: at, text: String(number) }], preferred: true };
  const place = spec?.get(setting) === undefined ? spec?.inside() : null;
  return place ? { title, edits: [{ span: place.span, text: `${setting}: ${number}\n${place.indent}` }], preferred: true } : null;
}

function doubled(workload: Workload, budgets: Budgets): readonly Finding[] {
  const own = budgets.of(workload);
  const overlap = (a: Budget, b: Budget): boolean => {
    const positions = new Set(a.covered.get(workload));
    return (
      canMeet(a.resource.namespace, b.resource.namespace) && (b.covered.get(workload) ?? []).some((position) => positions.has(position))
    );
  };
  const second = own.find((budget, index) => own.slice(0, index).some((earlier) => overlap(earlier, budget)));
  if (!second) return [];
  const written = second.operator === null ? second : (own[0] as Budget);
  const maker = second.operator === null ? '' : `, one of which ${second.operator} makes`;
  return [
    {
      code: 'DS6005',
      severity: 'error',
      workloads: [workload.name],
      span: written.resource.at('metadata', 'name'),
      message: `Draining a machine that runs \`${workload.name}\` never finishes: its pods have two disruption budgets${maker}, and Kubernetes evicts no pod that has more than one.`,
      help: 'Remove one of the budgets, or change its selector.',
      source: "Kubernetes' documentation, API-initiated Eviction",
    },
  ];
}
