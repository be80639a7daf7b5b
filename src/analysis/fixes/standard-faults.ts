import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { ifDecided } from '../../base/work.ts';
import type { Budget, Deployment, FaultModel, System } from '../../language/model/system.ts';
import { equalValues } from '../../language/model/value-operations.ts';
import { withoutVirtual } from '../../language/model/virtual-nodes.ts';
import type { DeploymentRules } from '../engine/index.ts';
import type { Facts } from '../facts/facts.ts';
import { parametersOf } from '../facts/mentions.ts';
import { worstPause } from '../facts/worst-pause.ts';
import { modelOf, nodeBudget } from '../rules/fault-models.ts';
import { applies } from '../rules/risk-lines.ts';
import { comesWithReplication } from './partition-harm.ts';
import { maxFailover } from './prices.ts';

/** A deployment before or after a change, as a function from a fault model to its rules. */
export type Version = (model: FaultModel | null) => DeploymentRules;

/** Faults that happen to every system sooner or later, whether or not its fault models list them. */
const standardFaults = {
  'one crash': (crash: Budget) => crash,
  'one lost disk': (crash: Budget) => ({ ...crash, loses: 'all', recovers: true }) as Budget,
  'a lasting partition': ({ span }: Budget): Budget => ({ kind: 'partition', for: null, span }),
  'a long pause': (crash: Budget) => ({ ...crash, kind: 'timing', pause: maxFailover, recovers: true }) as Budget,
} as const;

type StandardFault = keyof typeof standardFaults;

/**
 * Whether a change of settings makes a deployment worse under the standard faults: it brings a safety violation or risk, gives up
 * the tolerance of one crash, or raises a pause above ten minutes.
 */
export function harmsUnderStandardFaults(before: Version, after: Version): boolean {
  const changed = changedSettings(before(null).facts, after(null).facts.deployment);
  // More members can regroup the shards of a deployment, so that one of them has no replica.
  if (changed.length === 0)
    return (
      before(null).facts.deployment.members.length !== after(null).facts.deployment.members.length && losesCrashTolerance(before, after)
    );
  const switches = changed.flatMap(({ name, value }) => (typeof value === 'boolean' || typeof value === 'string' ? [name] : []));
  // A deployment that never starts violates nothing in practice, so a switch that starts it answers for what depends on the switch.
  const enabling = before(null).requirements.every(({ requirement, outcome }) => requirement.kind !== 'liveness' || outcome.holds === true)
    ? []
    : switches;
  return (
    losesCrashTolerance(before, after) ||
    pausesTooLong(before, after) ||
    (Object.keys(standardFaults) as StandardFault[]).some((fault) => isLessSafe(under(before, fault), under(after, fault), enabling))
  );
}

/** Defaults that merely follow the number of members don't count. */
function changedSettings({ system, deployment: before }: Facts, after: Deployment): Deployment['arguments'] {
  const parameters = system.protocols[before.protocol]?.parameters ?? [];
  const isResized = before.members.length !== after.members.length;
  return after.arguments.filter(({ value, span }, index) => {
    const isSetting = !parameters[index]?.isDerived && !(isResized && span === null);
    return isSetting && !equalValues(value, before.arguments[index]?.value ?? value);
  });
}

/** The engine caches by the identity of a fault model. */
const models = new WeakMemo<System, Map<StandardFault, FaultModel>>();

function under(version: Version, fault: StandardFault): DeploymentRules {
  const { system } = version(null).facts;
  const make = (): FaultModel =>
    modelOf(system, [standardFaults[fault](nodeBudget(system, 'crash', withoutVirtual(system, [...system.nodes.keys()]), 1))], fault);
  return version(
    getOrInsert(
      models.get(system, () => new Map()),
      fault,
      make,
    ),
  );
}

function holds({ requirements }: DeploymentRules, index: number): boolean {
  return requirements[index]?.outcome.holds === true;
}

function losesCrashTolerance(before: Version, after: Version): boolean {
  // A requirement that is violated without any fault would hide the tolerance of the others.
  const met = before(null).requirements.flatMap(({ requirement, outcome }, at) =>
    requirement.kind === 'liveness' && outcome.holds === true ? at : [],
  );
  const survives = (rules: DeploymentRules): boolean => met.every((at) => holds(rules, at));
  return !survives(under(after, 'one crash')) && survives(under(before, 'one crash'));
}

function pausesTooLong(before: Version, after: Version): boolean {
  const longest = (version: Version): number => {
    const { system, deployment, model } = under(version, 'one crash').facts;
    return Math.max(...[model, ...system.faultModels].map((each) => pauseUnder(system, deployment, each)));
  };
  const pause = longest(after);
  return pause > maxFailover && pause > longest(before);
}

function pauseUnder(system: System, deployment: Deployment, model: FaultModel | null): number {
  return ifDecided(() => worstPause(system, [deployment], model).time) ?? 0;
}

/**
 * A new violation or risk is excused only if the change also removes one with the same outcomes under the same fault, as when
 * semisynchronous replication replaces the certain loss of writes with a possible one.
 */
function isLessSafe(then: DeploymentRules, now: DeploymentRules, enabling: readonly string[]): boolean {
  const protocol = now.facts.system.protocols[now.facts.deployment.protocol];
  if (protocol === undefined) return false;
  const dangers = [
    ...protocol.requirements.flatMap((requirement, index) => {
      // A liveness requirement can guard data too, as when only a lost server has the last writes.
      const outcomes = requirement.outcomes.filter((name) => name !== 'stops');
      if (requirement.kind !== 'safety' && outcomes.length === 0) return [];
      const isEnabled = enabling.some((name) => parametersOf(protocol, index).has(name));
      const isPresent = (rules: DeploymentRules): boolean => !(rules === then && isEnabled) && !holds(rules, index);
      return [{ outcomes, isPresent }];
    }),
    ...protocol.risks
      .filter(({ outcomes }) => outcomes.some((name) => name !== 'stops'))
      .filter(({ outcomes }) => !comesWithReplication(then.facts.deployment, now.facts.deployment, outcomes))
      .map((risk) => ({ outcomes: risk.outcomes, isPresent: ({ facts }: DeploymentRules): boolean => applies(risk, facts) })),
  ];
  const present = dangers.filter(({ isPresent }) => isPresent(now));
  const added = present.filter(({ isPresent }) => !isPresent(then));
  if (added.length === 0) return false;
  const removed = dangers.filter((danger) => !present.includes(danger) && danger.isPresent(then)).flatMap(({ outcomes }) => outcomes);
  return added.some(({ outcomes }) => outcomes.length === 0 || outcomes.some((name) => name !== 'stops' && !removed.includes(name)));
}
