import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import type { Deployment } from '../../language/model/system.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import type { Rule } from '../services/what-if-map.ts';
import type { Cause } from './assessment.ts';
import { type ClickedFault, requirementRules } from './click-rules.ts';
import type { Engine } from './engine.ts';
import { overloadRules } from './load-rules.ts';
import { deceptionRules, leaderRules, lieRules } from './member-click-rules.ts';
import { recoveryRules } from './recovery-rules.ts';

/*
 * The harms that start in a component, as conditions on nodes, for callers that need a formula instead of one assessment. They add to
 * the needs in the service graph. Between `holdsIf` and `failsUnless`, a harm is not checked.
 */

interface Source {
  readonly rules: (engine: Engine, component: number, fault: ClickedFault) => readonly Rule[];
  /** Whether the component is down for as long as the condition is unmet, so that the repair times of nodes say how long. */
  readonly endsWithRepair: boolean;
}

function ofDeployment(rules: (engine: Engine, deployment: Deployment, fault: ClickedFault) => Rule[]): Source['rules'] {
  return (engine, component, fault) => {
    const deployment = deploymentAt(engine.system, component);
    return deployment ? rules(engine, deployment, fault) : [];
  };
}

/** The needs and sites in the service graph are the condition. */
const inGraph: Source = { rules: () => [], endsWithRepair: true };
/** It takes a partition, a pause, or one failure after another, so no set of nodes that are down causes it. */
const overTime: Source = { rules: () => [], endsWithRepair: false };
const ofProtocol: Source = { rules: ofDeployment(requirementRules), endsWithRepair: false };
const ofGoals: Source = { rules: recoveryRules, endsWithRepair: false };

/** A kind of harm that has no formula needs an `uncheckedRule`. */
const sources: Readonly<Record<Cause['kind'], Source>> = {
  needs: inGraph,
  'no-quorum': inGraph,
  corruption: inGraph,
  sequence: overTime,
  disruption: overTime,
  requirement: ofProtocol,
  risk: ofProtocol,
  deception: { rules: ofDeployment(deceptionRules), endsWithRepair: false },
  lies: { rules: lieRules, endsWithRepair: false },
  leader: { rules: ofDeployment(leaderRules), endsWithRepair: true },
  overloaded: { rules: ofDeployment(overloadRules), endsWithRepair: true },
  timeline: ofGoals,
  rto: ofGoals,
  rpo: ofGoals,
};

const distinct: readonly Source[] = [...new Set(Object.values(sources))];

/** Throws OutOfWork. */
export function conditionsOf(engine: Engine, component: number, fault: ClickedFault): Rule[] {
  return distinct.flatMap(({ rules }) => rules(engine, component, fault));
}

const knownStops = new WeakMemo<Engine, Map<number, readonly Rule[]>>();

/** The stops that last until enough nodes are repaired, which is what yearly downtime can count. */
export function stopConditionsOf(engine: Engine, component: number): readonly Rule[] {
  const known = knownStops.get(engine, () => new Map());
  return getOrInsert(known, component, () =>
    distinct.flatMap(({ rules, endsWithRepair }) => (endsWithRepair ? rules(engine, component, 'crash') : [])),
  );
}
