import { type Condition, componentAt, leavesOf, type ServiceGraph, type Threshold } from './graph.ts';
import { needOn, type Route, storeNeeds, storeOf } from './stores.ts';

/** How far the wrong answers of some Byzantine nodes get. */
export interface Lies {
  /** The components that believe them. */
  readonly misled: ReadonlySet<number>;
  /** Whether a node is Byzantine, or its group is misled. */
  isWrongNode(node: number): boolean;
}

/** Whether a deployment gives wrong answers with these wrong nodes. */
export type IsUnsafe = (deployment: number, isWrongNode: Lies['isWrongNode']) => boolean;

/**
 * A component believes its needs, so it is misled once wrong nodes and components alone meet one of them.
 * @param moved the stores that have been replaced.
 * @param isUnsafe without it, lies end at deployments, which answer for their own safety.
 * @param forked the deployments that give wrong answers from the start.
 */
export function spreadLies(
  graph: ServiceGraph,
  byzantine: readonly number[],
  moved?: ReadonlyMap<number, Route>,
  isUnsafe?: IsUnsafe,
  forked: readonly number[] = [],
): Lies {
  const movable = new Set(moved?.size ? graph.components.flatMap(({ believes = [] }) => storeNeeds(graph, believes)) : []);
  const sources = new Set(byzantine);
  const misled = new Set(forked);
  const isWrongNode = (node: number): boolean => sources.has(node) || misled.has(graph.nodes[node]?.component ?? -1);
  const isWrongComponent = (component: number): boolean => {
    if (componentAt(graph, component).kind !== 'deployment') return misled.has(component);
    return isUnsafe !== undefined && (misled.has(component) || isUnsafe(component, isWrongNode));
  };
  const isWrong = (need: Condition): boolean => {
    const route = movable.has(need) && moved?.get(storeOf(graph, need));
    if (route && !route.restore && isWrong(needOn(graph, route.host, need))) return true;
    if (need.kind === 'node') return isWrongNode(need.node);
    if (need.kind === 'component') return isWrongComponent(need.component);
    if (need.pool || need.isGuard || !comparesAnswers(graph, need)) return listAsked(need).some(isWrong);
    const weight = need.of.reduce((sum, part, at) => (isWrong(part) ? sum + (need.weights?.[at] ?? 1) : sum), 0);
    return weight > 0 && weight >= need.count;
  };
  for (let before = -1; before < misled.size;) {
    before = misled.size;
    for (const [at, { believes }] of graph.components.entries()) if (believes?.some(isWrong)) misled.add(at);
  }
  return { misled, isWrongNode };
}

/** The nodes that these needs ask for answers. */
export function listAskedNodes(needs: readonly Condition[]): number[] {
  return needs.flatMap((need) => (need.kind === 'atleast' ? listAskedNodes(listAsked(need)) : leavesOf([need]).nodes));
}

/** The other parts of a pool, and guards, only say how much load there is. A key has a single node, whose answer nobody compares. */
function listAsked({ of, pool, isGuard }: Threshold): readonly Condition[] {
  if (!pool) return isGuard ? [] : of;
  const [written] = of as [Condition];
  return (pool.routing === 'key' || pool.routing === 'cache') && written.kind === 'atleast' ? written.of : [written];
}

/** `serving` spreads calls over nodes, and `a and b` asks different things, so one wrong answer is enough there. */
function comparesAnswers({ nodes }: ServiceGraph, { count, of, rate, weights }: Threshold): boolean {
  if (rate !== undefined) return false;
  if (weights !== undefined || count < of.length) return true;
  return new Set(of.map((part) => (part.kind === 'node' ? nodes[part.node]?.group : part))).size === 1;
}
