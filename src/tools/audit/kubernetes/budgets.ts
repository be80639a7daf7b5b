import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import { type Clause, clause } from '../statements.ts';
import { below, canMeet, type Field, type Labels, type Resource } from './documents.ts';
import { LabelIndex, surelySelects } from './selector.ts';
import { textOf, wholeOf } from './values.ts';
import { type Inventory, ownerOf, replicasOf, type Workload } from './workloads.ts';

/* Works out which pods each PodDisruptionBudget covers, and how many of them it lets a drain evict, as the disruption controller does. */

export interface Budget {
  readonly name: string;
  /** The budget, or the resource whose operator makes it. */
  readonly resource: Resource;
  /** The operator that makes it, if it isn't in the input. */
  readonly operator: string | null;
  /** The mapping with its number. Null if the operator's default applies. */
  readonly spec: Field | null;
  /** The settings that have a value. Kubernetes refuses a budget with both. */
  readonly stated: readonly BudgetSetting[];
  readonly setting: BudgetSetting;
  /** The setting's value as written, such as `67%`. Empty if it has none. */
  readonly value: string;
  readonly at: Span;
  /** The positions of the covered pods in each workload. */
  readonly covered: ReadonlyMap<Workload, readonly number[]>;
  readonly pods: number;
  /** How many pods may be evicted while all are healthy. */
  readonly evicted: number;
  /** The role that only one pod has, if the operator allows no eviction for that reason. */
  readonly sole?: { readonly role: string; readonly when: string };
}

export type BudgetSetting = 'minAvailable' | 'maxUnavailable';

/** Pods of a workload that have the same labels. */
interface LabelledPods {
  readonly workload: Workload;
  readonly labels: Labels;
  readonly positions: readonly number[];
}

/** How many of `pods` healthy pods a budget lets go. Percentages are rounded up for both settings, and no number allows nothing. */
export function evictedOf({ setting, value }: Pick<Budget, 'setting' | 'value'>, pods: number): number {
  const count = value.endsWith('%') ? Math.ceil((pods * Number.parseFloat(value)) / 100) : Number.parseInt(value, 10);
  return Number.isNaN(count) ? 0 : Math.min(pods, Math.max(0, setting === 'minAvailable' ? pods - count : count));
}

/** Why a budget of the input may never exist in the cluster, as a clause. */
export function absenceOf({ name, resource, operator, setting }: Budget): readonly Clause[] {
  if (operator !== null) return [];
  const [budget, value] = [`the disruption budget \`${name}\``, resource.get('spec', setting)];
  if (typeof value === 'string' && /^\d+$/.test(value))
    return [
      clause('quoted-budget', [name], `Kubernetes rejects ${budget}: remove the quotes from \`${setting}: "${value}"\``, [setting, value]),
    ];
  if (!/^(policy\/v1(beta1)?)?$/.test(textOf(resource.get('apiVersion'))))
    return [clause('budget-version', [name], `Kubernetes rejects ${budget}: its \`apiVersion\` must be \`policy/v1\``)];
  return /install/.test(resource.annotations['helm.sh/hook'] ?? 'install')
    ? []
    : [clause('budget-hook', [name], `${budget} is a Helm hook that an install doesn't create`)];
}

/** What a budget in an old API version takes for granted. */
export function versionAssumption({ name, resource }: Budget): readonly string[] {
  return resource.get('apiVersion') === 'policy/v1beta1'
    ? [`your Kubernetes is older than 1.25, because later versions reject the \`policy/v1beta1\` of the disruption budget \`${name}\``]
    : [];
}

export class Budgets {
  readonly all: readonly Budget[];
  private readonly byWorkload = new Map<Workload, Budget[]>();
  private readonly index: LabelIndex<LabelledPods>;

  constructor(
    workloads: readonly Workload[],
    private readonly inventory: Inventory,
  ) {
    const pods = workloads.flatMap(labelledPods);
    this.index = new LabelIndex(pods);

    const written = inventory.ofKind('PodDisruptionBudget').map((resource) => {
      const selector = resource.get('spec', 'selector');
      // Before policy/v1, an empty selector matched no pods.
      const isVoid = JSON.stringify(selector) === '{}' && textOf(resource.get('apiVersion')).includes('beta');
      return budgetOf(
        resource.name,
        resource,
        below(resource, 'spec'),
        isVoid ? new Map() : this.selected(selector, resource.namespace),
        null,
      );
    });
    for (const budget of written) this.register(budget);
    // In a listing, the operator's budget is there as an object.
    const isMade = (workload: Workload): boolean => this.of(workload).some(({ resource }) => ownerOf(resource) !== null);
    const scopes = Map.groupBy(
      workloads.filter((workload) => workload.operated?.budget && !isMade(workload)),
      ({ resource, operated }) => `${resource.namespace ?? 'default'} ${operated?.budget?.scope}`,
    );
    const implied = [...scopes.values()].map(impliedBudget);
    for (const budget of implied) this.register(budget);
    this.all = [...written, ...implied];
  }

  isTaken(name: string): boolean {
    return this.inventory.named('PodDisruptionBudget', name, null) !== undefined;
  }

  /** The budgets that cover any pod of a workload. */
  of(workload: Workload): readonly Budget[] {
    return this.byWorkload.get(workload) ?? [];
  }

  /** The pods that a selector matches. An object without a namespace can be in any, but one with the same namespace is preferred. */
  selected(selector: unknown, namespace: string | null): ReadonlyMap<Workload, readonly number[]> {
    const all = this.index
      .selected(selector)
      .filter(({ workload }) => canMeet(workload.resource.namespace, namespace))
      .filter(({ workload, labels }) => !workload.operated || workload.pods || surelySelects(selector, labels));
    const same = all.filter(({ workload }) => (workload.resource.namespace ?? 'default') === (namespace ?? 'default'));
    const chosen = same.length > 0 && new Set(all.map(({ workload }) => workload.resource.namespace ?? '')).size > 1 ? same : all;
    return new Map(
      [...Map.groupBy(chosen, ({ workload }) => workload)].map(([workload, own]) => [workload, own.flatMap(({ positions }) => positions)]),
    );
  }

  private register(budget: Budget): void {
    // Kubernetes doesn't create a budget with both numbers.
    if (budget.stated.length > 1) return;
    for (const workload of budget.covered.keys()) getOrInsert(this.byWorkload, workload, () => []).push(budget);
  }
}

/** Running pods can have labels of their own, such as the role of a primary. */
function labelledPods(workload: Workload): readonly LabelledPods[] {
  const positions = Array.from({ length: workload.replicas }, (_, position) => position);
  const byPod = Map.groupBy(positions, (position) => workload.pods?.[position]?.pod);
  if (byPod.size === 0) return [{ workload, labels: workload.labels, positions }];
  return [...byPod].map(([pod, own]) => ({
    workload,
    labels: pod ? { ...workload.labels, ...pod.labels } : workload.labels,
    positions: own,
  }));
}

function budgetOf(name: string, resource: Resource, spec: Field | null, covered: Budget['covered'], operator: string | null): Budget {
  const stated = (['minAvailable', 'maxUnavailable'] as const).filter((setting) => textOf(spec?.get(setting)) !== '');
  const [setting = 'maxUnavailable'] = stated;
  const value = textOf(spec?.get(setting));
  const counted = [...covered.values()].reduce((sum, { length }) => sum + length, 0);
  const pods = Math.max(counted, (operator === null ? wholeOf(resource.get('status', 'expectedPods')) : undefined) ?? 0);
  const at = spec && value !== '' ? spec.at(setting) : resource.at('metadata', 'name');
  return { name, resource, operator, spec, stated, setting, value, at, covered, pods, evicted: evictedOf({ setting, value }, pods) };
}

function impliedBudget(workloads: readonly Workload[]): Budget {
  const [{ resource, operated, countAt }] = workloads as [Workload];
  const covered = new Map(workloads.map((workload) => [workload, Array.from({ length: workload.replicas }, (_, position) => position)]));
  const budget = budgetOf(operated?.cluster ?? '', resource, operated?.budget?.field ?? null, covered, operated?.operator ?? '');
  if (budget.stated.length > 0) return { ...budget, stated: [budget.setting] };
  const { minAvailable, sole } = operated?.budget ?? {};
  const rolesOf = (workload: Workload): readonly string[] => workload.operated?.budget?.sole?.roles ?? [];
  const role = workloads
    .flatMap(rolesOf)
    .find((each) => replicasOf(workloads.filter((workload) => rolesOf(workload).includes(each))) === 1);
  if (sole && role && budget.pods > 1) return { ...budget, spec: null, value: '0', evicted: 0, sole: { role, when: sole.when } };
  if (minAvailable !== undefined && budget.pods > 1) {
    const rule = { setting: 'minAvailable', value: minAvailable } as const;
    return { ...budget, ...rule, spec: null, stated: [rule.setting], at: countAt, evicted: evictedOf(rule, budget.pods) };
  }
  const isBlocking = operated?.budget?.blocksSingle === true && replicasOf(workloads) === 1;
  const setting = isBlocking ? 'minAvailable' : 'maxUnavailable';
  return { ...budget, spec: null, stated: [setting], setting, value: '1', at: countAt, evicted: isBlocking ? 0 : 1 };
}
