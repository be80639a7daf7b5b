import { isClose } from '../../../base/traffic.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { formatShare } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { allOf, gapsOf, harmsOf, leaveOpen, mapNonEmpty, type Verdict } from '../../../findings/verdict.ts';
import type { Service } from '../../../language/model/service.ts';
import type { LoadGoal } from '../../../language/model/service-goal.ts';
import { hasLoadGoals, listLoadGoals } from '../../../language/model/service-goal.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { type Assessment, type Engine, isWorkLimit, type LoadGap, type LoadMiss, type LoadRisk } from '../../engine/index.ts';
import { groupsOf, sizeFixes } from '../../fixes/candidates.ts';
import { canRunsDecideLoad } from '../../harms/for-runs.ts';
import { gapReason } from '../../harms/gap-words.ts';
import { adviseSharing } from '../../harms/shared-load.ts';
import { isWithinError } from '../../needs/load-figures.ts';
import type { FixSearch } from '../../scorecard/check-findings.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import { combineScores, type Score, type Scorecard } from '../../scorecard/scorecard.ts';
import { type GapItem, leftToRuns, type Sheet } from '../../scorecard/sheet.ts';
import { bottleneckOf } from '../../services/traffic/visits.ts';
import { figureText, goalName, stationText } from '../../wording/load-words.ts';
import { untimedText } from '../../wording/service-words.ts';
import { callerGoal } from '../callers/index.ts';
import { Stops } from '../staying-up/stops.ts';
import { listRetryDecisions } from './decisions.ts';
import { describeLoadChanges, listLoadCases, listLoadLimits, measureLoad } from './figures.ts';
import { LoadFindings } from './findings.ts';
import { findUnroutedCall } from './unrouted-calls.ts';

interface LoadScore extends Score {
  readonly goal: LoadGoal;
  readonly cases: readonly { readonly faults: FaultModel | null; readonly verdict: Verdict<LoadMiss, LoadGap> }[];
}

/** `requires p99(latency) <= …` and `requires utilization <= …`, and what retries, timeouts and caches risk. */
export const loadGoal: GoalKind<Service, LoadScore> = {
  noun: 'goals for load',
  isFigure: true,
  listLimits: listLoadLimits,
  measure: measureLoad,
  describeChanges: describeLoadChanges,
  listDecisions: listRetryDecisions,

  score(card, service) {
    return listLoadGoals(service).map((goal) => {
      const judge = (assessment: Assessment): Verdict<LoadMiss, LoadGap> => {
        if (isAlwaysCutOff(card.engine, service)) return leaveOpen({ kind: 'unserved' });
        const verdict = loadVerdict(assessment, goal);
        const isPartial = verdict.kind === 'holds' && goal.measure !== 'utilization' && losesCaller(card, assessment);
        return isPartial ? leaveOpen({ kind: 'lost-caller' }) : verdict;
      };
      const cases = mapNonEmpty(listLoadCases(card, service, goal), (each) => ({ faults: each.faults, verdict: judge(each) }));
      return { faults: null, part: goal.measure, goal, cases, verdict: allOf(mapNonEmpty(cases, ({ verdict }) => verdict)) };
    });
  },

  explain(sheet, service, scores) {
    explainRisks(sheet, service);
    explainLost(sheet, service);
    const unrouted = findUnroutedCall(sheet.card.engine, service);
    if (unrouted) sheet.remarks.findings.push(unrouted);
    for (const score of scores) {
      if (score.verdict.kind === 'breaks') explainMisses(sheet, service, score);
      else sheet.remarks.gaps.push(...describeGaps(sheet.card.engine, score));
    }
    if (combineScores(scores)?.kind === 'holds') sheet.remarks.claims.push('meets its goals for load');
  },

  findMissedCell(card, service, model, part) {
    for (const { goal } of listMisses(card, service, model)) {
      const [miss] = harmsOf(loadVerdict(card.engine.assess(service.index, part), goal));
      if (miss)
        return {
          code: 'DS3907',
          text: `${goalName(goal.measure)} ${figureText(goal.measure, miss)}, misses the goal`,
          witness: miss.sample,
        };
    }
    return null;
  },

  listWorstCases(card, service, model) {
    return listMisses(card, service, model).flatMap(({ goal, miss }) => {
      const { replay } = new LoadFindings(card.engine, service, model).missed(goal, miss);
      return replay ? { topic: goal.measure, size: miss.value / goal.limit, replay } : [];
    });
  },
};

function listMisses(card: Scorecard, service: Service, model: FaultModel): { goal: LoadGoal; miss: LoadMiss }[] {
  return card.get(loadGoal, service).flatMap(({ goal, cases }) => {
    const misses = cases.flatMap(({ faults, verdict }) => (faults === model ? harmsOf(verdict) : []));
    return misses.map((miss) => ({ goal, miss }));
  });
}

/** Its queues would give figures for requests that never get through. */
function isAlwaysCutOff(engine: Engine, { index }: Service): boolean {
  const cause = engine.assess(index, null).stop?.cause;
  return cause?.kind === 'needs' && cause.breach.sides.length > 0;
}

/** The figures are those of the requests that get through, and say nothing about a caller that is cut off for good. */
function losesCaller(card: Scorecard, { component, faults }: Assessment): boolean {
  const own = card.get(callerGoal, card.system).filter((score) => score.caller.callee === component && score.faults === faults);
  return own.some(({ verdict }) => harmsOf(verdict).some(({ time }) => time === Infinity));
}

function loadVerdict({ load }: Assessment, goal: LoadGoal): Verdict<LoadMiss, LoadGap> {
  return load ? load.verdictOn(goal) : leaveOpen({ kind: 'no-capacity' });
}

/** A goal that is missed without faults is reported once. */
function explainMisses(sheet: Sheet, service: Service, { goal, cases }: LoadScore): void {
  const { engine } = sheet.card;
  const misses = cases.flatMap(({ faults, verdict }) => harmsOf(verdict).map((miss) => ({ faults, miss })));
  const isMet = (assessment: Assessment): boolean => {
    const verdict = loadVerdict(assessment, goal);
    // A trial has less work than a check, which may still find the miss.
    return verdict.kind !== 'breaks' && !gapsOf(verdict).some((gap) => gap.kind === 'other' && isWorkLimit(gap.gap));
  };
  for (const { faults, miss } of misses[0]?.faults === null ? misses.slice(0, 1) : misses) {
    const nodes = (miss.fullLink ?? miss.lossyLink) ? [] : (bottleneckOf(engine.graph, miss.sample.hops)?.station.pool.nodes ?? []);
    const missed = new LoadFindings(engine, service, faults).missed(goal, miss);
    const search = addNodes(nodes, listLoadCases(sheet.card, service, goal), isMet, (each) => loadVerdict(each, goal).kind === 'holds');
    const finding = addFinding(sheet, missed, search, adviseSharing(engine.graph, service.index, nodes));
    const isOverloaded = !miss.sample.serves && engine.assess(service.index, faults).stop?.cause.kind === 'needs';
    if (isOverloaded) sheet.report.use(Stops).addConsequence(service, faults, finding);
  }
}

/** Timelines are only played for services that need them anyway. A storm that an allowed fault starts is an error of its own. */
function explainRisks(sheet: Sheet, service: Service): void {
  const { engine } = sheet.card;
  const sources = engine.graph.traffic?.sources.filter(({ component }) => component === service.index) ?? [];
  if (sources.length === 0) return;
  const all = listLoadCases(sheet.card, service);
  const asked =
    sources.some(({ retries }) => retries > 0) || hasLoadGoals(service) || service.survives
      ? all
      : all.filter(({ faults, gaps, load }) => faults === null || load?.mayBeBusy || gaps.some(({ kind }) => kind === 'surges'));
  const found = asked.flatMap(({ load, faults }) => {
    const cold = faults === null && load?.coldRisk();
    return [...(load?.risks() ?? []), ...(cold ? [cold] : [])].map((risk) => ({ risk, faults }));
  });
  const rankOf = (risk: LoadRisk): number => Number(isOpen(risk)) - Number(risk.kind === 'timeouts' && risk.failsOnDetour);
  const certainFirst = found.toSorted((a, b) => rankOf(a.risk) - rankOf(b.risk));
  for (const { risk, faults } of uniqueBy(certainFirst, (each) => ('source' in each.risk ? each.risk.source : each.risk.kind))) {
    if (isOpen(risk)) {
      sheet.remarks.gaps.push(describeOpenRisk(engine, risk));
      continue;
    }
    const isGone = ({ load }: Assessment): boolean =>
      risk.kind === 'cold' ? !load?.coldRisk() : !load?.risks().some(({ kind }) => kind === risk.kind);
    const { nodes } = risk.station.pool;
    const finding = new LoadFindings(engine, service, faults).risk(risk);
    addFinding(sheet, finding, addNodes(nodes, asked, isGone), adviseSharing(engine.graph, service.index, nodes));
  }
}

/** The worst fault model of each source is reported. */
function explainLost({ card, remarks }: Sheet, service: Service): void {
  const { engine } = card;
  if (!engine.graph.traffic?.sources.some(({ component }) => component === service.index)) return;
  const found = listLoadCases(card, service).flatMap(({ load, faults }) => load?.listLost().map((lost) => ({ ...lost, faults })) ?? []);
  const worstFirst = found.toSorted((a, b) => (b.miss?.value ?? 0) - (a.miss?.value ?? 0));
  for (const { source, miss, faults } of uniqueBy(worstFirst, (each) => each.source)) {
    if (miss) remarks.findings.push(new LoadFindings(engine, service, faults).lost(source, miss));
  }
  if (found.every(({ miss }) => miss !== null)) return;
  const rest = ' can answer most requests despite lost messages and their retries; a run can decide';
  remarks.gaps.push({ id: leftToRuns(gapId('service-load')), lead: 'whether', rest });
}

function isOpen(risk: LoadRisk): boolean {
  return risk.kind === 'timeouts' ? risk.isRough : risk.mayEnd === true;
}

function describeOpenRisk({ graph }: Engine, { kind, station }: LoadRisk): GapItem {
  const nodes = stationText(graph, station);
  const question =
    kind === 'timeouts'
      ? `can answer most requests in time: by a rough estimate, they wait too long for ${nodes}`
      : `can recover from an overload of ${nodes}: a switch takes load away for a while, so the overload may die out`;
  return { id: leftToRuns(gapId('service-load')), lead: 'whether', rest: ` ${question}; a run can decide` };
}

/** @param advice what to do about a likely mistake, which no fix replaces. */
function addFinding({ report, remarks }: Sheet, finding: Finding, search: FixSearch, advice: string | null): Finding {
  const added = report.fixing('load')(search, ([fix]) => {
    // Fewer retries are often cheaper than more nodes.
    const help = advice ?? (finding.explanation?.outcome.kind === 'retry-storm' ? null : fix?.title);
    return help ? { ...finding, help: `${help}.`, isHelpInFixes: !advice } : finding;
  });
  remarks.findings.push(added);
  return added;
}

/** Searches for the fewest further nodes that fix it in all of these cases. */
function addNodes(
  nodes: readonly number[],
  cases: readonly Assessment[],
  isFixed: (assessment: Assessment) => boolean,
  isCertain: typeof isFixed = isFixed,
): FixSearch {
  return (trials) => {
    const assessIn = (tried: System, { component, faults }: Assessment): Assessment =>
      trials.harm.engineOf(tried).assess(component, tried.faultModels.find(({ name }) => name === faults?.name) ?? null);
    const find = (holds: typeof isFixed): Fix[] => {
      const directions = groupsOf(trials.system, nodes).map((group) => ({ candidates: sizeFixes(group), monotone: true }));
      return trials.find(directions, (tried) => cases.every((each) => holds(assessIn(tried, each))), 1);
    };
    // The same nodes can also be why the service stops, so a size that ends both is the better fix.
    const isComplete = (assessment: Assessment): boolean => isFixed(assessment) && assessment.problems.length === 0;
    const complete = find(isComplete);
    const fixed = complete[0] && trials.systemAfter(complete[0]);
    // That size may only turn the error into "not checked".
    const isLeftOpen = fixed && cases.some((each) => assessIn(fixed, each).gaps.length > each.gaps.length);
    const certain = isLeftOpen ? find((assessment) => isComplete(assessment) && assessment.gaps.length === 0 && isCertain(assessment)) : [];
    return [certain, complete].find(({ length }) => length > 0) ?? find(isFixed);
  };
}

/** One reason is enough, and one that a line removes comes first. */
function describeGaps(engine: Engine, { goal, cases }: LoadScore): GapItem[] {
  const open = cases.flatMap(({ faults, verdict }) => gapsOf(verdict).map((gap) => ({ faults, gap })));
  const first = open.find(({ gap }) => !canRunsDecideLoad(goal.measure, gap)) ?? open[0];
  if (!first) return [];
  const { faults, gap } = first;
  const faultModels = [...new Set(open.map((each) => each.faults?.name ?? null))];
  const id = leftToRuns({ ...gapId('load-goal', [goal.measure]), faultModels }, canRunsDecideLoad(goal.measure, gap));
  const rest = `: ${loadGapText(engine, goal, faults, gap)}`;
  return [{ id, lead: `the ${goalName(goal.measure)} goal of`, rest, isLimit: gap.kind === 'other' && isWorkLimit(gap.gap) }];
}

function loadGapText({ graph }: Engine, { measure, limit }: LoadGoal, model: FaultModel | null, gap: LoadGap): string {
  if (gap.kind === 'untimed') return untimedText(graph, gap.parts);
  if (gap.kind === 'no-capacity') return 'no requests reach a node of it that has a `capacity` or a `cpu`';
  if (gap.kind === 'unserved') return `no request gets through${model ? ` under \`${model.name}\`` : ''}`;
  if (gap.kind === 'lost-caller') return `some of its callers can't reach it${model ? ` under \`${model.name}\`` : ''}`;
  if (gap.kind === 'distant-clients')
    return `\`${model?.name}\` can stop its nearest clients, and the others may wait too long; a run can decide`;
  if (gap.kind === 'failures') {
    const failing = `about ${formatShare(gap.share)} of its requests fail${model ? ` under \`${model.name}\`` : ''}`;
    return `${failing} and count as infinitely late; if some may fail, add \`requires success >= …\``;
  }
  if (gap.kind === 'degraded') return `\`${model?.name}\` slows its nodes down or loses the messages of a deployment`;
  if (gap.kind === 'losses') return `lost messages may or may not miss it${model ? ` under \`${model.name}\`` : ''}; a run can decide`;
  if (gap.kind === 'full-link')
    return `its requests may cross a link that \`traffic\` overloads${model ? ` under \`${model.name}\`` : ''}; a run can decide`;
  if (gap.kind === 'other') return gapReason(graph, gap.gap);
  const closeness =
    isClose(gap.value, limit) || isWithinError(gap, limit)
      ? 'which is too close to the goal'
      : 'but a slightly unluckier mix of requests misses the goal';
  const doubt = {
    close: gap.error === Infinity ? 'but that is only a rough estimate' : closeness,
    arrivals: 'but less with `arrival: constant`',
    'absent-calls': 'but that counts calls that may not arrive',
  }[gap.kind];
  return `it is ${figureText(measure, gap)}${model ? ` under \`${model.name}\`` : ''}, ${doubt}; a run can decide`;
}
