import { getOrInsert } from '../../base/get-or-insert.ts';
import { type OutcomeName, outcomesOf } from '../../findings/outcomes.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { componentOf } from '../needs/service-graph.ts';
import { modelOf, nodeBudget } from '../rules/fault-models.ts';
import { type Condition, componentAt } from '../services/graph.ts';
import { sampledRule } from '../services/sampled-rule.ts';
import { always, type Rule } from '../services/what-if-map.ts';
import type { Verdicts } from './assessment.ts';
import type { ClickedFault } from './click-rules.ts';
import type { Engine } from './engine.ts';

/* What `deceptions.ts` and `leaders.ts` decide, as conditions on nodes. */

export function deceptionRules(engine: Engine, deployment: Deployment, fault: ClickedFault): Rule[] {
  if (fault !== 'byzantine') return [];
  const { system, deceptions } = engine;
  const sources = deceptions.sourcesOf(deployment);
  if (sources.length === 0) return [];
  const scope = [...new Set([...sources, ...deployment.members])].sort((a, b) => a - b);
  const known = new Map<string, Verdicts>();
  const verdictsOn: VerdictsOn = (count, among) =>
    getOrInsert(known, `${count} ${among}`, () => {
      const model = modelOf(system, [nodeBudget(system, 'byzantine', among, count)]);
      const { harms, gaps } = deceptions.of(componentOf(system, deployment), model);
      return { harms: [...harms, ...engine.rulesOf(deployment, model).harms], gaps };
    });
  const outcomes = new Set([...outcomesOf(verdictsOn(scope.length, scope).harms), 'unsafe' as const]);
  return [...outcomes].flatMap((outcome) => sampleOutcome(system, scope, outcome, verdictsOn));
}

/** The map counts a Byzantine node as down, so what its lies do to a service takes a rule. */
export function lieRules({ system, liedTo }: Engine, component: number, fault: ClickedFault): Rule[] {
  const scope = fault === 'byzantine' && component < system.services.length ? liedTo.listSources(component) : [];
  if (scope.length === 0) return [];
  const known = new Map<string, Verdicts>();
  const verdictsOn: VerdictsOn = (count, among) =>
    getOrInsert(known, `${count} ${among}`, () => liedTo.of(component, modelOf(system, [nodeBudget(system, 'byzantine', among, count)])));
  return (['unsafe', 'stops'] as const).flatMap((outcome) => sampleOutcome(system, scope, outcome, verdictsOn));
}

type VerdictsOn = (count: number, among: readonly number[]) => Verdicts;

function sampleOutcome({ zones }: System, scope: readonly number[], outcome: OutcomeName, verdictsOn: VerdictsOn): Rule[] {
  const holds = (count: number, among: readonly number[]): boolean | null => {
    const { harms, gaps } = verdictsOn(count, among);
    return !outcomesOf(harms).includes(outcome) && (gaps.length === 0 || null);
  };
  const rule = sampledRule({ scope, domains: zones.map(({ nodes }) => nodes), holds, matters: () => true });
  return rule === null ? [] : [{ outcomes: [outcome], ...rule }];
}

/** A rule can't ask whether a leader is down, so the stop is certain only if every member has these needs when it leads. */
export function leaderRules({ system, graph }: Engine, deployment: Deployment): Rule[] {
  return (componentAt(graph, componentOf(system, deployment)).leaders ?? []).map(({ candidates, needs }) => {
    const holdsIf: Condition = { kind: 'atleast', count: needs.length, of: needs };
    const isCertain = deployment.members.every((member) => candidates.includes(member));
    return { outcomes: ['stops'], cause: 'leader', holdsIf, failsUnless: isCertain ? holdsIf : always };
  });
}
