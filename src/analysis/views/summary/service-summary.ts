import { type CopyName, familyOf, findCopy, foldNames } from '../../../base/copy-names.ts';
import { listed } from '../../../base/units.ts';
import type { FindingCode } from '../../../findings/finding.ts';
import type { GapId } from '../../../findings/gap-names.ts';
import { gapId } from '../../../findings/gap-names.ts';
import type { RecoveryRow } from '../../../findings/recovery-row.ts';
import type { Statement } from '../../../findings/statement.ts';
import { type Answer, asAnswer } from '../../../findings/verdict.ts';
import type { Service } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import { zoneNames } from '../../../language/model/text/node-names.ts';
import { availabilityGoal } from '../../goals/availability/index.ts';
import { downtimeGoal } from '../../goals/downtime/index.ts';
import { UncountedOutages } from '../../goals/downtime/uncounted-outages.ts';
import { goalKinds } from '../../goals/index.ts';
import { loadGoal } from '../../goals/load/index.ts';
import { partitionGoal } from '../../goals/partitions/index.ts';
import { recoveryGoal } from '../../goals/recovery/index.ts';
import { listRecoveryRows } from '../../goals/recovery/rows.ts';
import { findBriefStop, findDemand, listRiskyNeeds, stopVerdict } from '../../goals/staying-up/cases.ts';
import { apartFrom } from '../../goals/staying-up/words.ts';
import { externalFailures } from '../../needs/external-failures.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import { combineScores, type Score, type Scorecard } from '../../scorecard/scorecard.ts';
import type { Remarks } from '../../scorecard/sheet.ts';
import type { Interval } from '../../services/unavailability.ts';
import { bypassedBy } from './bypassed.ts';

/** The scores of one service as plain data, in the shape of the JSON report. Nothing is decided here. */
export interface ServiceSummary {
  /** Index in System.services. */
  readonly service: number;
  readonly name: string;
  /** The worst thing that is true of the service, or else what it survives, without the final full stop. */
  readonly headline: string;
  /** The code of the harm that the headline describes. */
  readonly code?: FindingCode;
  /** What has been established, in the same form. Null if nothing has. */
  readonly claim: string | null;
  /** The claim without the name. Only set in a copy of a part, whose claim can stand for those of its twins. */
  readonly predicate?: string;
  /** Whether it survives every fault model, comes back by itself and meets its goals. */
  readonly holds: Answer;
  /** Set unless it meets all of its goals, to the gaps that the summary lists for it. */
  readonly unmetGoals?: readonly GapId[];
  /** One entry with a null name if the system has no fault model. */
  readonly faultModels: readonly { readonly name: string | null; readonly survives: Answer }[];
  /** `down` is the share of time. It is only a lower bound unless `isComplete`. Null without a goal. */
  readonly availability: { readonly goal: number; readonly holds: Answer; readonly down: Interval; readonly isComplete: boolean } | null;
  /** The goal is in ns. Null without a goal. */
  readonly downtime: { readonly goal: number; readonly holds: Answer } | null;
  /** Whether it meets all of its `requires serves` lines. Null without any. */
  readonly servesCutOff: Answer | null;
  /** Whether it meets its goals for latency and utilization, if it has any. */
  readonly meetsLoadGoals?: Answer;
  readonly statesGoals?: true;
  readonly missedLimits?: readonly MissedLimit[];
  /** One row for each fault model, if it has a `survives` line. */
  readonly recovery?: readonly RecoveryRow[];
  /** The longest stop during a partition or pause that is short enough to count as survived, in ns. */
  readonly briefStop?: number;
  /** The external services of which a single outage stops it. */
  readonly externals?: readonly string[];
  /** The deployments that it needs and that declare a risk of stopping under a fault model that it survives otherwise. */
  readonly risky?: readonly string[];
}

interface MissedLimit {
  readonly name: string;
  readonly faultModel: string | null;
  readonly value: number | 'unbounded';
  readonly limit: number;
}

export function summarizeService(card: Scorecard, service: Service, remarks: Remarks): ServiceSummary {
  const { index, name } = service;
  const listScores = (kinds: readonly GoalKind<Service>[]): Score[] => kinds.flatMap((kind) => card.get(kind, service));
  const answerFor = (...kinds: readonly GoalKind<Service>[]): Answer => {
    const verdict = combineScores(listScores(kinds));
    return verdict ? asAnswer(verdict) : 'undecided';
  };
  const [yearly] = card.get(availabilityGoal, service);
  const externals = externalFailures(card.engine.graph).flatMap(({ external, stopped }) => (stopped.has(index) ? external.name : []));
  const risky = listRiskyNeeds(card, service);
  const briefStop = findBriefStop(card, service);
  const [longest] = downtimeGoal.listLimits?.(card, service) ?? [];
  const missedLimits = listMissedLimits(card, service);
  const stated = listScores(goalKinds.service.filter(({ isImplied }) => !isImplied));
  const hasRecovery = card.system.faultModels.some((model) => findDemand(card.system, index, model.name).stated);
  const meetsGoals = stated.every(({ verdict }) => verdict.kind === 'holds');
  const answers: Answers = {
    service: index,
    name,
    holds: answerFor(...goalKinds.service),
    faultModels: listSurvivals(card, service),
    availability: yearly
      ? { goal: yearly.goal.limit, holds: asAnswer(yearly.verdict), down: yearly.down, isComplete: yearly.isComplete }
      : null,
    downtime: longest ? { goal: Math.round(longest.value), holds: answerFor(downtimeGoal) } : null,
    servesCutOff: card.get(partitionGoal, service).length > 0 ? answerFor(partitionGoal) : null,
    ...(card.get(loadGoal, service).length > 0 && { meetsLoadGoals: answerFor(loadGoal) }),
    ...(stated.length > 0 && { statesGoals: true }),
    ...(missedLimits.length > 0 && { missedLimits }),
    ...(hasRecovery && { recovery: listRecoveryRows(card, service) }),
    ...(externals.length > 0 && { externals }),
    ...(risky.length > 0 && { risky }),
    ...(briefStop !== undefined && { briefStop }),
    ...(!meetsGoals && { unmetGoals: listGapIds(card.system, name, remarks) }),
  };
  const claims = listClaims(answers, remarks.claims);
  const { copies } = card.system;
  const toPath = (external: string): string =>
    findCopy(copies, external) === findCopy(copies, name) ? familyOf(copies, external) : external;
  const forAllCopies = (): string[] =>
    listClaims({ ...answers, ...(externals.length > 0 && { externals: externals.map(toPath) }) }, remarks.claims);
  const uncounted = remarks.claims.length > 0 ? describeUncounted(card, service, answers) : '';
  const join = (sentences: readonly string[]): string => `${sentences.join('. It ')}${uncounted}`;
  const claim = claims.length > 0 ? `${name} ${join(claims)}` : null;
  const isInCopy = claim !== null && service.span.copy !== undefined;
  const errors = remarks.findings.filter(({ severity }) => severity === 'error');
  const worst = errors.find(({ code }) => code === 'DS3905') ?? errors[0] ?? remarks.findings[0];
  const headline = worst?.message.replace(/\.$/, '') ?? claim ?? `It is unknown whether ${name} stays up`;
  return {
    ...answers,
    claim,
    ...(isInCopy && { predicate: join(forAllCopies()) }),
    headline,
    ...(worst?.explanation && { code: worst.code }),
  };
}

type Answers = Omit<ServiceSummary, 'claim' | 'headline'>;

/** The figures beyond their limits, for the kinds of goal whose figures have no field of their own. */
function listMissedLimits(card: Scorecard, service: Service): MissedLimit[] {
  const others = goalKinds.service.filter((kind) => kind !== availabilityGoal && kind !== recoveryGoal);
  const missed = others.filter((kind) => combineScores(card.get(kind, service))?.kind === 'breaks');
  const figures = missed.flatMap((kind) => kind.measure?.(card, service) ?? []);
  return figures.flatMap(({ part, faults, value, limit = null }): MissedLimit[] => {
    if (limit === null || value <= limit) return [];
    return [{ name: part, faultModel: faults?.name ?? null, value: value === Infinity ? 'unbounded' : value, limit }];
  });
}

/** Where no goal applies, it says whether the service stays up. */
function listSurvivals(card: Scorecard, service: Service): Answers['faultModels'] {
  const lines = card.get(recoveryGoal, service).filter(({ part }) => part === 'line');
  return modelsOf(card.system).map((model) => {
    const verdict = lines.find(({ faults }) => faults === model)?.verdict ?? stopVerdict(card.engine.assess(service.index, model));
    return { name: model?.name ?? null, survives: asAnswer(verdict) };
  });
}

function listGapIds(system: System, name: string, { gaps, openZones }: Remarks): GapId[] {
  const ofZones = openZones.length > 0 ? [gapId('downtime-zones', zoneNames(system, openZones))] : [];
  return [...gaps.map(({ id }) => gapId(id.name, [name, ...id.subjects])), ...ofZones];
}

/** "stays up under `ZoneLoss`", "recovers within its goal of 1min" */
function listClaims({ faultModels, externals, risky, briefStop }: Answers, [first, ...others]: readonly string[]): string[] {
  const but = externals ? `, but goes down with ${anyOf(externals)}` : '';
  if (first) return [`${first}${but}`, ...others];
  const models = faultModels.flatMap((model) => model.name ?? []);
  return faultModels.every(({ survives }) => survives === true)
    ? [`${models.length > 0 ? `stays up under ${listed(models)}` : 'is up when nothing fails'}${apartFrom(risky, briefStop)}${but}`]
    : [];
}

/** The failovers and switches that the claimed times leave out. */
function describeUncounted(card: Scorecard, service: Service, { availability, recovery }: Answers): string {
  const recovers = card.get(downtimeGoal, service).some((score) => score.part === 'total' && score.isNearlyMet);
  const bypassed = recovers || availability?.holds === true ? bypassedBy(card.system, card.engine.graph, service.index) : [];
  const isTimed = recovers || recovery?.some(({ goal }) => goal && goal.rto !== null);
  const active = isTimed ? card.use(UncountedOutages).instantChoices(service.index) : [];
  const ignoring = bypassed.length > 0 ? `. This doesn't count the failovers of ${listed(bypassed)}` : '';
  return `${ignoring}${active.length > 0 ? `. This counts no time to switch among ${listed(active, 3)}` : ''}`;
}

const anyOf = (names: readonly string[]): string => `${names.length > 1 ? 'any of ' : ''}${listed(names)}`;

/** A summary has a sentence for each of this many services. */
const maxClaims = 10;

type ServiceClaim = Pick<Statement, 'text' | 'service' | 'excludesRisks' | 'recovery' | 'unmetGoals'>;

function ownClaim({ name, claim, risky, recovery, unmetGoals }: ServiceSummary): ServiceClaim[] {
  if (claim === null) return [];
  return [
    { text: claim, service: name, excludesRisks: risky !== undefined, ...(recovery && { recovery }), ...(unmetGoals && { unmetGoals }) },
  ];
}

/** What holds for the services of a system. If there are many, those without any problem share one sentence. */
export function serviceClaims(verdicts: readonly ServiceSummary[], copies?: readonly CopyName[]): ServiceClaim[] {
  const fold = (some: readonly ServiceSummary[]): readonly string[] =>
    foldNames(
      copies,
      some.map(({ name }) => name),
    );
  const sound =
    verdicts.length > maxClaims
      ? verdicts.filter(
          ({ holds, faultModels, briefStop, recovery }) =>
            holds === true && !recovery && faultModels.every(({ survives }) => survives === true) && !briefStop && faultModels[0]?.name,
        )
      : [];
  if (sound.length < 2) return verdicts.flatMap(ownClaim);
  const goals = sound.some(({ availability, downtime }) => availability ?? downtime) ? ' and meet their goals' : '';
  const rest = verdicts.flatMap((verdict) => (sound.includes(verdict) ? [] : ownClaim(verdict)));
  const exposed = sound.filter(({ externals }) => externals);
  const externals = [...new Set(exposed.flatMap((each) => each.externals ?? []))];
  const but = exposed.length > 0 ? `, but ${listed(fold(exposed))} can go down with ${listed(externals)}` : '';
  const exception = apartFrom([...new Set(sound.flatMap(({ risky }) => risky ?? []))]);
  const text = `${fold(sound).length === 1 ? 'All copies of ' : ''}${listed(fold(sound))} stay up under every fault model${exception}${goals}${but}`;
  return [{ text, excludesRisks: sound.some(({ risky }) => risky) }, ...rest];
}
