import type { Slowness } from '../../../base/traffic.ts';
import { type Budget, isSlowdown } from '../../../language/model/budget.ts';
import { budgetChoices } from '../../../language/model/domains.ts';
import { goneNodes } from '../../../theory/quorums/fault-sets.ts';
import { componentAt } from '../../services/graph.ts';
import type { Scope } from '../../services/timeline/scope.ts';
import type { Timeline } from '../../services/timeline/timeline.ts';
import type { Course } from '../assessment.ts';
import type { Setting } from './damage.ts';
import { type Disaster, faultsOfDisaster, spendingsOf } from './disasters.ts';

/** Yields the disasters, and then each of them with every slowdown that the rest of the budgets allows. */
export function* addSlowness(
  { system, model }: Setting,
  scope: Scope,
  classOf: (node: number) => number,
  disasters: Iterable<Disaster>,
): Generator<Disaster> {
  const { graph } = scope;
  const slowing = graph.traffic ? model.budgets.filter(isSlowdown) : [];
  if (slowing.length === 0) return yield* disasters;
  const plain: Disaster[] = [];
  for (const disaster of disasters) {
    plain.push(disaster);
    yield disaster;
  }
  const sized = [...scope.nodes.keys()].filter((node) => graph.nodes[node]?.capacity !== undefined).sort((a, b) => a - b);
  for (const disaster of plain) {
    const gone = new Set(goneNodes(system, faultsOfDisaster(disaster)));
    const working = sized.filter((node) => !gone.has(node));
    const classes = [...Map.groupBy(working, (node) => `${classOf(node)} ${disaster.split?.sides?.[0].includes(node)}`).values()];
    const left = slowing.map((budget) => ({
      ...budget,
      count: budget.count - (disaster.spending.find((each) => each.budget === budget)?.targets.length ?? 0),
    }));
    for (const { budgets } of budgetChoices(system.zones, left, working))
      for (const slowness of listSlowness(scope, budgets, classes)) yield { ...disaster, slowness };
  }
}

/** The fewest first. External services are drawn like nodes, with the numbers after theirs. */
function* listSlowness(
  { graph, components }: Scope,
  budgets: readonly Budget[],
  classes: readonly (readonly number[])[],
): Generator<Slowness[]> {
  const first = graph.nodes.length;
  const externals = components.flatMap((each) => (componentAt(graph, each).kind === 'external' ? first + each : []));
  const findName = (target: number): string => componentAt(graph, target - first).name;
  const drawn = budgets.filter(isSlowdown).map((budget) => {
    if (!budget.externals) return budget;
    const { count, names } = budget.externals;
    return { ...budget, count, nodes: externals.filter((target) => names.includes(findName(target))) };
  });
  const most = Math.min(
    first + externals.length,
    drawn.reduce((sum, { count }) => sum + count, 0),
  );
  for (let size = 1; size <= most; size++) {
    for (const spending of spendingsOf(drawn, [...classes, ...externals.map((target) => [target])], size)) {
      yield spending.map(({ budget, targets }) => {
        const { factor, for: heals = null, externals: named } = budget as (typeof drawn)[number];
        return { nodes: named ? [] : targets, externals: named ? targets.map(findName) : [], factor, heals };
      });
    }
  }
}

/** How long a slowdown takes to fill a queue, in ns. */
export function findOnset({ incident, jams }: Timeline): number {
  const [first] = incident.slowness ? jams : [];
  return first?.cause.kind === 'overload' ? Math.min(first.cause.onset, first.to - first.from) : 0;
}

/** A mild overload grows at random, so its queue can take a few times as long to fill. */
const onsetMargin = 4;

/** Whether a slowdown may heal before callers notice it. */
export function mayGoUnnoticed({ time, faults, details }: Course): boolean {
  if (time === Infinity || !faults.slowness || details === null) return false;
  return onsetMargin * findOnset(details().timeline) > time;
}
