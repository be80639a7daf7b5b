import { getOrInsert } from '../../base/get-or-insert.ts';
import { ifDecided } from '../../base/work.ts';
import type { Budget, Deployment, FaultModel, System } from '../../language/model/system.ts';
import { hasLoad } from '../facts/load.ts';
import { mayOverload } from '../facts/may-overload.ts';
import { lastingLoad, type Overload, overloadsUnder } from '../facts/overload.ts';
import { withUsedDeployments } from '../facts/pauses.ts';
import { isReliedOn } from '../needs/goal-owners.ts';
import { componentOf } from '../needs/service-graph.ts';
import { modelOf, modelsOf, nodeBudget, outageBudget } from '../rules/fault-models.ts';
import { sampledRule } from '../services/sampled-rule.ts';
import type { Rule } from '../services/what-if-map.ts';
import { alikeNodes } from './alike-nodes.ts';
import type { Engine } from './engine.ts';

/** When the members that are left can't carry the workloads. As in `Searches.loadOf`, this concerns only what services or goals rely on. */
export function overloadRules(engine: Engine, deployment: Deployment): Rule[] {
  const { system } = engine;
  const component = componentOf(system, deployment);
  if (!hasLoad(system) || !isReliedOn(system, engine.graph, component)) return [];
  const { facts } = engine.rulesOf(deployment, null);
  const overloadUnder = (model: FaultModel | null): Overload | undefined =>
    overloadsUnder(facts, model).find((overload) => overload.deployment === deployment.index);
  if (!mayOverload(system, lastingLoad(facts)) && !modelsOf(system).some(overloadUnder)) return [];

  const calls = system.workloads.flatMap((workload) => workload.calls).filter((call) => call.deployment === deployment.index);
  const clients = new Set(system.workloads.flatMap((workload) => workload.clients));
  const carries = (budget: Budget | null): boolean | null => {
    const model = budget && modelOf(system, [budget]);
    const overload = overloadUnder(model);
    if (overload) return overload.kind === 'overloaded' ? false : null;
    // A deployment that is down has no load, which says nothing about fewer failures.
    return ifDecided(() => engine.survivals.breachOf(component, model) === null) || null;
  };
  /** The outage of a zone also takes away the calls of its clients. */
  const isRelieved = (failed: readonly number[]): boolean =>
    system.zones.some(
      ({ index, nodes }) =>
        failed.every((node) => nodes.includes(node)) &&
        nodes.some((node) => clients.has(node)) &&
        carries(outageBudget(system, [index], 1)),
    );
  const holds = (count: number, among: readonly number[]): boolean | null => {
    if (count === 0) return carries(null);
    const found = carries(nodeBudget(system, 'crash', among, count));
    if (found === false) return isRelieved(among) ? null : false;
    // Neither is there load from a call that has lost all of its targets.
    const losesCall = count > 1 && calls.some(({ targets }) => targets.length <= count && targets.every((node) => among.includes(node)));
    return losesCall ? null : found;
  };

  const scope = sharingWork(system, deployment);
  const classes = alikeNodes(system).filter(([first = -1]) => scope.includes(first));
  // Each sample takes a reference run.
  const known = new Map<string, boolean | null>();
  const rule = sampledRule({
    scope,
    classes,
    domains: system.zones.map(({ nodes }) => nodes),
    holds: (count, among) => {
      const sizes = classes.map((nodes) => nodes.filter((node) => among.includes(node)).length);
      return getOrInsert(known, `${count} ${sizes}`, () => holds(count, among));
    },
    matters: (nodes) => engine.survivals.outageOf({ nodes }).isUp(component),
  });
  return rule === null ? [] : [{ outcomes: ['stops'], cause: 'overloaded', ...rule }];
}

/** The nodes whose failures can move work to the members of a deployment, ascending. */
function sharingWork(system: System, { members }: Deployment): number[] {
  const own = new Set(members);
  const stacks = system.deployments.map((top) => withUsedDeployments(system, [top]).flatMap((each) => each.members));
  return [...new Set(stacks.filter((nodes) => nodes.some((node) => own.has(node))).flat())].sort((a, b) => a - b);
}
