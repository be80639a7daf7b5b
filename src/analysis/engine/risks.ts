import { ifDecided } from '../../base/work.ts';
import { isLoss } from '../../findings/outcomes.ts';
import type { ProtocolCode, Requirement, Risk } from '../../language/model/code.ts';
import type { Facts } from '../facts/facts.ts';
import { budgetsThatLose, membersWithDisk } from '../facts/lost-disks.ts';
import { mentioned } from '../facts/mentions.ts';
import { everyPartition } from '../facts/shards/partitions.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { componentOf } from '../needs/service-graph.ts';
import { evaluateRequirement } from '../rules/evaluate.ts';
import { firstNumber } from '../rules/hints.ts';
import { applies, chancesIn, mayHold, measureStop } from '../rules/risk-lines.ts';
import type { Harm } from './assessment.ts';

/**
 * The guarantees that a deployment doesn't give, although no requirement is violated. These faults may not trigger all of them.
 * @param ofAlike those of a deployment that differs only in the names of its nodes, to which the same lines apply.
 */
export function listedRisks(facts: Facts, ofAlike?: readonly Harm[]): Harm[] {
  const { system, deployment } = facts;
  const origin = componentOf(system, deployment);
  const declared = (system.protocols[deployment.protocol]?.risks ?? []).filter(
    (risk) =>
      ofAlike?.some(({ cause }) => cause.kind === 'risk' && cause.risk === risk) ?? (applies(risk, facts) && !isSuperseded(risk, facts)),
  );
  const harms = declared.map((risk): Harm => ({ outcomes: risk.outcomes, origin, cause: { kind: 'risk', risk, facts } }));
  const isLossDeclared = harms.some((harm) => harm.outcomes.some(isLoss) && isTriggered(harm, facts));
  if (isLossDeclared || !losesEveryCopy(facts)) return harms;
  return [...harms, { outcomes: ['lost_writes'], origin, cause: { kind: 'risk', risk: null, facts } }];
}

/** The stop of a `risks stops` line. */
export interface RiskedStop {
  readonly harm: Harm;
  /** The longest time that it lasts, in ns. Infinity if it may not end by itself. */
  readonly time: number;
  /** Whether it is a failover that the `pauses` lines already put into timelines and yearly figures. */
  readonly isAmongPauses: boolean;
}

/** The stops among some risks, the longest first. */
export function listStops(risks: readonly Harm[], facts: Facts): RiskedStop[] {
  const stops = risks.flatMap((harm): RiskedStop[] => {
    const { cause, outcomes } = harm;
    if (cause.kind !== 'risk' || cause.risk === null || !outcomes.includes('stops')) return [];
    const time = measureStop(cause.risk, facts);
    return [{ harm, time, isAmongPauses: time <= pauseBound(facts.system, facts.deployment) }];
  });
  return stops.sort((a, b) => Number(b.time > a.time) - Number(b.time < a.time));
}

/** Null unless the harm is a risk that states its probability. */
export function chanceOfRisk({ cause }: Harm): number | null {
  return cause.kind === 'risk' && cause.risk ? firstNumber(chancesIn(cause.risk.sentence), cause.facts) : null;
}

/** A probability without a value, as in an endless partition, adds nothing to an error with the same outcomes. */
function isSuperseded({ sentence, outcomes }: Risk, facts: Facts): boolean {
  const chances = chancesIn(sentence);
  if (chances.length === 0 || firstNumber(chances, facts) !== null) return false;
  return (facts.system.protocols[facts.deployment.protocol]?.requirements ?? []).some(
    (each) => outcomes.every((name) => each.outcomes.includes(name)) && evaluateRequirement(each, facts).holds === false,
  );
}

/** The risks whose harm the faults of these facts can do. */
export function takenRisks(facts: Facts): Harm[] {
  return listedRisks(facts).filter((harm) => isTriggered(harm, facts));
}

/** Whether the faults of these facts do the harm of a listed risk. Without a `when` clause, they are taken to. */
export function isTriggered({ cause }: Harm, facts: Facts): boolean {
  return cause.kind !== 'risk' || cause.risk === null || mayHold(cause.risk.trigger, cause.risk, facts);
}

/** Whether all members with `durable` state can lose it, and no violated requirement reports that writes are lost. */
function losesEveryCopy(facts: Facts): boolean {
  const { system, deployment, model } = facts;
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || budgetsThatLose('lost', model).length === 0 || !storesData(protocol)) return false;
  // A protocol that asks about lost regions keeps its data apart from its members, and says itself when that is lost.
  if (protocol.risks.some(({ condition, trigger }) => mentioned([condition, trigger], 'given').has('region_lost'))) return false;
  const isLost = (partition: Facts): boolean => {
    const copies = membersWithDisk(system, partition.deployment).length;
    return copies > 0 && partition.lostDisks('lost').value >= copies;
  };
  // Beyond the work limit, the requirements are undecided too, which the summary reports.
  if (!ifDecided(() => everyPartition(facts).some(isLost))) return false;
  return !protocol.requirements.some((each) => each.outcomes.some(isLoss) && evaluateRequirement(each, facts).holds === false);
}

/** A protocol whose requirements say that lost disks can only stop it or make it stale, such as a cache, has nothing to lose. */
function storesData({ operations, requirements }: ProtocolCode): boolean {
  const aboutDisks = requirements.filter(({ condition }) => mentioned(condition, 'given').has('wiped'));
  const isHarmless = ({ outcomes }: Requirement): boolean => outcomes.every((outcome) => outcome === 'stops' || outcome === 'stale_reads');
  return operations.length > 0 && (aboutDisks.length === 0 || !aboutDisks.every(isHarmless));
}
