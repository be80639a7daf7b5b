import { formatDuration, listed } from '../../base/units.ts';
import { isRolling } from '../../language/model/budget.ts';
import type { ProtocolCode, Requirement } from '../../language/model/code.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import type { Budget, Deployment, FaultModel } from '../../language/model/system.ts';
import type { DeploymentRules, Engine } from '../engine/index.ts';
import { mentioned, mentions, withDependencies } from '../facts/mentions.ts';
import { reaches } from '../rules/gaps/fault-coverage.ts';
import { shortName } from '../wording/names.ts';

/** A fault model limits how many faults coincide and how long they last, but not how soon the next one follows. */
export function spacingAssumptions(engine: Engine, deployment: Deployment): string[] {
  const { system } = engine;
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined) return [];
  return [...catchUp(engine, deployment, protocol), ...partitionGaps(engine, deployment, protocol)];
}

function catchUp(engine: Engine, deployment: Deployment, protocol: ProtocolCode): string[] {
  const { system } = engine;
  const members = new Set(deployment.members);
  const restarts = (budget: Budget): boolean =>
    (budget.kind === 'crash' || budget.kind === 'outage') && budget.recovers && !isRolling(budget) && reaches(system, budget, members);
  const models = system.faultModels.filter(({ budgets }) => budgets.some(restarts));
  if (models.length === 0) return [];
  if (protocol.afterRestart !== undefined) return members.size > 1 ? [`in ${shortName(system, deployment)}, ${protocol.afterRestart}`] : [];
  const asked = mentioned(protocol.requirements, 'intrinsic');
  // `latest_up` judges any sequence of faults, whereas `keeps_last` only asks about permanent ones.
  const isAssumed =
    (asked.has('keeps_last') && !asked.has('latest_up')) || models.some((model) => reliesOnCatchUp(engine.rulesOf(deployment, model)));
  return isAssumed ? ['a copy that comes back catches up before the last up-to-date copy fails'] : [];
}

/** Whether a requirement holds only because of `catches_up`. */
export function reliesOnCatchUp(rules: DeploymentRules, kind?: Requirement['kind']): boolean {
  const { system, deployment } = rules.facts;
  const requirements = system.protocols[deployment.protocol]?.requirements ?? [];
  return requirements
    .filter((each) => (kind === undefined || each.kind === kind) && mentions(each.condition, 'given', 'catches_up'))
    .map((each) => rules.evaluate(each))
    .some((outcome) => outcome.holds === true && outcome.used.includes('catches_up'));
}

/** Longer than any timeout, in ns (about 100 days). */
const endless = 2 ** 53;

function partitionGaps(engine: Engine, deployment: Deployment, protocol: ProtocolCode): string[] {
  const { system } = engine;
  if (system.faultModels.every((model) => healingTime(model) === 0)) return [];
  const timed = protocol.requirements.filter(({ condition }) =>
    mentions(withDependencies(protocol, condition), 'given', 'longest_partition'),
  );
  /** Whether a requirement holds only because partitions are shorter than this. */
  const breaksAt = (model: FaultModel, heals: number): boolean => {
    const rules = engine.rulesOf(deployment, model);
    const longer = engine.rulesOf(deployment, {
      ...model,
      budgets: model.budgets.map((each) => (each.kind === 'partition' ? { ...each, for: heals } : each)),
    });
    return timed.some((each) => rules.evaluate(each).holds === true && longer.evaluate(each).holds !== true);
  };
  const models = system.faultModels.filter((model) => healingTime(model) > 0 && breaksAt(model, endless));
  if (models.length === 0) return [];
  const hasty = system.scenarios.flatMap((scenario) => {
    const model = system.faultModels[scenario.faults ?? -1];
    if (model === undefined || !models.includes(model)) return [];
    const pairs = partitionPairs(scenario).filter(({ gap, total }) => gap < healingTime(model) && breaksAt(model, total));
    return pairs.length === 0 ? [] : [{ name: scenario.name, gap: Math.min(...pairs.map(({ gap }) => gap)) }];
  });
  const gap = formatDuration(Math.min(endless, ...hasty.map((each) => each.gap)));
  const exception = ` (${listed(hasty.map(({ name }) => name))} may break this, with partitions as little as ${gap} apart)`;
  return [
    `partitions are far enough apart for ${shortName(system, deployment)} to recover in between, because two in quick succession act like one long partition${hasty.length === 0 ? '' : exception}`,
  ];
}

function healingTime({ budgets }: FaultModel): number {
  return Math.max(0, ...budgets.map((budget) => (budget.kind === 'partition' ? (budget.for ?? 0) : 0)));
}

/** For partitions that follow each other at fixed times: the time between them, and from the start of one to the end of the other. */
function partitionPairs({ actions, duration }: Scenario): { readonly gap: number; readonly total: number }[] {
  const fixed = actions.filter(({ when }) => when === undefined).sort((a, b) => a.at - b.at);
  const spans = fixed.flatMap(({ at, action }) => {
    if (action.kind !== 'partition' && action.kind !== 'isolate') return [];
    const healed = fixed.find((other) => other.action.kind === 'heal' && other.at > at)?.at ?? duration;
    return [{ start: at, end: Math.min(healed, at + (action.for ?? duration)) }];
  });
  return spans.flatMap((first, index) => {
    const second = spans[index + 1];
    return second && second.start >= first.end ? [{ gap: second.start - first.end, total: second.end - first.start }] : [];
  });
}
