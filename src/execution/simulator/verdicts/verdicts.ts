import { isLibraryUri } from '../../../base/source.ts';
import { counted, formatDuration, formatInstant, listed } from '../../../base/units.ts';
import { gapId } from '../../../findings/gap-names.ts';
import type { Property, SpecificationCode } from '../../../language/model/code.ts';
import { mayTearWrites } from '../../../language/model/disk-writes.ts';
import { asksForOneRun, type Expectation, type Scenario } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { actionText, callText } from '../../../language/model/text/action-text.ts';
import type { EarlyViolation } from '../monitors/property-monitor.ts';
import { isOpenEnded } from '../network/scripted-order.ts';
import type { Verdict, Violation } from '../result.ts';
import type { SeedOutcome } from '../scenario-setup.ts';
import { serviceVerdicts } from '../services/service-verdicts.ts';
import { leftOutDeployments } from '../services/simulated-deployments.ts';
import { waivesLiveness } from '../services/waived-liveness.ts';
import { limitOf } from '../summary/limit.ts';
import { describe, growsWorse, judgeValues, metricsOf, spansRuns } from './expectations.ts';
import { isExpected } from './expected-violations.ts';
import { frequency } from './frequency.ts';
import { noUpdate } from './histories.ts';
import { idleFaultVerdicts } from './idle-fault-verdicts.ts';
import { neverTriggered } from './not-checked.ts';
import { explainOpen, whyOpen } from './open-deadlines.ts';
import { withProductLimits } from './product-limits.ts';
import { listQuantities, listWorstQuantities } from './quantities.ts';
import { stuckRequestsText } from './stuck-requests.ts';
import { seedsOf, type Tallied, type TalliedOutcome } from './tally.ts';

export interface ScenarioVerdicts {
  readonly verdicts: readonly Verdict[];
  /** The failed expectations, with their index and a description. */
  readonly failedExpectations: readonly FailedExpectation[];
  readonly undecidedExpectations: readonly FailedExpectation[];
  /** Properties that broke though no expectation asked for it. */
  readonly brokenProperties: readonly BrokenProperty[];
  /** The first seed that fails; else the first that shows an expected violation; else the first. Null without a run. */
  readonly shownSeed: number | null;
}

export interface FailedExpectation {
  readonly index: number;
  readonly detail: string;
  readonly seed: number | null;
  /** The time to show in that run, in ns, or 0 if none is known. */
  readonly at: number;
  readonly hasConditionError: boolean;
}

export interface BrokenProperty {
  readonly violation: Violation;
  /** The first seed in which the property broke, and the number of such seeds. */
  readonly seed: number;
  readonly seeds: number;
}

/** What holds over all seeds: every expectation, every property of every deployment, and that no run ended in an error. */
export function verdictsOf(system: System, scenario: Scenario, tallied: Tallied): ScenarioVerdicts {
  const { outcomes, spreads } = tallied;
  const expectations = scenario.expectations.map((_, index) => expectationVerdict(system, scenario, index, outcomes, spreads[index] ?? []));
  const properties = propertyVerdicts(system, scenario, outcomes);
  const broken = brokenProperties(scenario, outcomes);
  const failing = [
    ...outcomes.filter(({ result }) => result.error).map(({ result }) => result.seed),
    ...broken.map((property) => property.seed),
    ...expectations.filter(({ verdict }) => !verdict.passed).map(({ verdict }) => verdict.seed),
  ].filter((seed) => seed !== null);
  const expected = expectations.find(({ verdict }, at) => verdict.passed && asksForOneRun(scenario.expectations[at] as Expectation));
  const failed = (at: number): FailedExpectation => {
    const { verdict } = expectations[at] as (typeof expectations)[number];
    const judged = outcomes.find(({ result }) => result.seed === verdict.seed)?.result.expectations[at];
    const hasConditionError = outcomes.some(({ result }) => !result.error && result.expectations[at]?.gap === 'condition-error');
    return { index: at, detail: verdict.detail, hasConditionError, seed: verdict.seed, at: judged?.at ?? 0 };
  };
  const indices = [...scenario.expectations.keys()];
  return {
    verdicts: [
      ...expectations.flatMap(({ verdict }, at) => {
        const expectation = scenario.expectations[at] as Expectation;
        const hidesOutage = outcomes.some(({ result }) => result.expectations[at]?.gap === 'unjudged-outage');
        if (expectation.isCalculated && verdict.notChecked !== undefined && !hidesOutage) return [];
        return { ...withProductLimits(system, scenario, expectation, verdict), limit: limitOf(system, expectation)?.limit };
      }),
      ...properties,
      ...lateVerdicts(system, scenario),
      ...unmetVerdicts(scenario, outcomes),
      ...missedVerdicts(system, scenario, outcomes),
      // Runs without any claim are reported as not checked as a whole.
      ...(scenario.expectations.some((line) => !line.isCalculated) || properties.length > 0
        ? idleFaultVerdicts(system, scenario, outcomes)
        : []),
      ...noteRelays(system, scenario, outcomes),
      ...tornWriteVerdict(system, scenario),
      ...serviceVerdicts(system, scenario, outcomes),
      ...idleVerdict(system, scenario, tallied),
      ...errorVerdict(scenario, outcomes),
    ],
    failedExpectations: indices
      .filter((at) => !expectations[at]?.verdict.passed && !expectations[at]?.unjudged && !expectations[at]?.undecided)
      .map(failed),
    undecidedExpectations: indices.filter((at) => expectations[at]?.undecided).map(failed),
    brokenProperties: broken,
    shownSeed: failing.length > 0 ? Math.min(...failing) : (expected?.verdict.seed ?? outcomes[0]?.result.seed ?? null),
  };
}

type MetricCondition = Extract<Scenario['expectations'][number]['expect'], { kind: 'metric' }>['condition'];

interface ExpectationVerdict {
  readonly verdict: Verdict;
  readonly undecided: boolean;
  /** True if every run ended in an error. That error is then reported instead of this expectation. */
  readonly unjudged?: boolean;
}

type Expect = Expectation['expect'];

/** Whether one moment of a run satisfies the expectation, regardless of how the run continues. */
function isSeenAtOnce(expect: Expect): expect is Extract<Expect, { kind: 'violated' | 'reachable' }> {
  return expect.kind === 'violated' || expect.kind === 'reachable';
}

function expectationVerdict(
  system: System,
  scenario: Scenario,
  index: number,
  all: readonly TalliedOutcome[],
  spreads: readonly Float64Array[],
): ExpectationVerdict {
  const expectation = scenario.expectations[index] as Expectation;
  const { expect, text, span } = expectation;
  const base = { text, span, kind: 'expectation' as const };
  const of = (outcome: SeedOutcome): SeedOutcome['result']['expectations'][number] => outcome.result.expectations[index] as never;
  // A run that ended in an error has no meaningful metrics, but the violations before the error still count.
  const outcomes = all.filter((outcome) => !outcome.result.error || (isSeenAtOnce(expect) && of(outcome).held));
  if (outcomes.length === 0) {
    const detail = all.length === 0 ? 'no run' : `not judged: ${aborted}`;
    return { verdict: { ...base, passed: false, notChecked: 'no run finished', detail, seed: null }, undecided: false, unjudged: true };
  }
  const seeds = seedsOf(outcomes);
  if (isSeenAtOnce(expect)) {
    const shown = expect.kind === 'violated' ? 'broke' : 'was reached';
    const isOpen = ({ open }: SeedOutcome): boolean =>
      expect.kind === 'violated' && open.some((item) => item.deployment === expect.deployment && item.property === expect.property);
    const open = seedsOf(outcomes.filter(isOpen));
    const violating = outcomes.filter((outcome) => of(outcome).held);
    const first = violating[0];
    const early = !first && expect.kind === 'violated' ? earlyText(outcomes, expect.deployment, expect.property) : undefined;
    const stuck = expect.kind === 'violated' ? stuckRequestsText(outcomes, expect.deployment, expect.property) : undefined;
    const detail = first
      ? `${shown} in ${seedsOf(violating)} of ${counted(seeds, 'seed')}, first in seed ${first.result.seed} ${of(first).detail}`
      : expect.kind === 'violated'
        ? `${open > 0 ? 'was ' : ''}${heldDetail(open, false, seeds, stuck ?? explainOpen(scenario), early)}`
        : (outcomes.map(of).find(({ gap }) => gap === 'condition-error')?.detail ??
          `was not reached in ${seeds === 1 ? 'the only seed' : `any of ${seeds} seeds`}`);
    const rate = frequency('witnesses', seedsOf(violating), seeds);
    return { verdict: { ...base, passed: first !== undefined, early, detail, seed: first?.result.seed ?? null, rate }, undecided: false };
  }
  if (expect.kind === 'history' && expect.negated) {
    // Like an expected violation: one run that shows it is enough.
    const showing = outcomes.filter((outcome) => of(outcome).held);
    const undecided = outcomes.find((outcome) => outcome.undecided[index]);
    const told = showing[0] ?? undecided ?? (outcomes[0] as SeedOutcome);
    const share = `in ${seedsOf(showing)} of ${counted(seeds, 'seed')}`;
    const detail = `${share}${showing[0] ? ', for example in' : ';'} seed ${told.result.seed}: ${of(told).detail}`;
    const passed = showing.length > 0;
    const rate = frequency('witnesses', seedsOf(showing), seeds);
    return { verdict: { ...base, passed, detail, seed: told.result.seed, rate }, undecided: false };
  }
  if (expect.kind === 'history') {
    const failing = outcomes.find((outcome) => !of(outcome).held && !outcome.undecided[index]);
    const undecided = outcomes.find((outcome) => outcome.undecided[index]);
    const told = failing ?? undecided ?? (outcomes[0] as SeedOutcome);
    const evaluated = seeds < seedsOf(all) ? `the ${seeds} of ${seedsOf(all)} seeds that ended without an error` : 'every seed';
    const words = failing ? 'seed' : undecided ? 'undecided in seed' : `passed with ${evaluated}; seed`;
    const seed = failing || undecided ? told.result.seed : null;
    const decided = outcomes.filter((outcome) => !outcome.undecided[index]);
    const rate = frequency('failures', seedsOf(decided.filter((outcome) => !of(outcome).held)), seedsOf(decided));
    const notChecked = failing
      ? undefined
      : undecided
        ? 'a history was too hard to decide'
        : (unanswered(system.specifications[expect.specification], outcomes) ??
          (outcomes.every((outcome) => of(outcome).gap === 'no-update') ? `${noUpdate} in seed ${told.result.seed}` : undefined));
    const detail = (!undecided && notChecked) || `${words} ${told.result.seed}: ${of(told).detail}`;
    return {
      verdict: { ...base, passed: !failing && !undecided, notChecked, detail, seed, rate },
      undecided: !failing && undecided !== undefined,
    };
  }
  const open = outcomes.filter((outcome) => outcome.undecided[index]);
  const doubt = open[0] && `${of(open[0]).detail} (in ${seedsOf(open)} of ${counted(seeds, 'seed')}, first in seed ${open[0].result.seed})`;
  if (spansRuns(expect.condition)) {
    const judgement = judgeValues(expect.condition, spreads, system);
    const { held } = judgement;
    const worst = worstSeed(outcomes, index);
    const over = `over ${counted(seeds, 'run')}`;
    const detail = `${describe(judgement)} (${over}, longest in seed ${worst.result.seed})`;
    const notChecked = held || judgement.isMissing ? doubt : undefined;
    const passed = held || notChecked !== undefined;
    return {
      verdict: {
        ...base,
        passed,
        notChecked,
        detail,
        seed: worst.result.seed,
        measured: listQuantities(expectation, expect.condition, judgement),
      },
      undecided: false,
    };
  }
  const failing = outcomes.filter((outcome) => !of(outcome).held && !outcome.undecided[index]);
  const worst = worstSeed(failing.length > 0 ? failing : open.length > 0 ? open : outcomes, index);
  const share = failing.length > 0 && seeds > 1 ? `, fails in ${seedsOf(failing)} of ${seeds}` : '';
  const place = seeds === 1 ? `seed ${worst.result.seed}` : `worst of ${seeds} seeds, seed ${worst.result.seed}${share}`;
  const verdict = {
    ...base,
    passed: failing.length === 0,
    notChecked: failing.length === 0 ? (doubt ?? unmeasured(expect.condition, outcomes)) : undefined,
    detail: `${of(worst).detail} (${place})`,
    seed: worst.result.seed,
    rate: frequency('failures', seedsOf(failing), seeds - seedsOf(open)),
    measured: listWorstQuantities(expectation, expect.condition, worst, index),
    outage: of(worst).outage,
    ...(open.some((outcome) => of(outcome).gap === 'unfinished-outage') && { endsInOutage: true as const }),
  };
  return { verdict, undecided: false };

  function worstSeed(among: readonly TalliedOutcome[], at: number): SeedOutcome {
    const sign = expect.kind === 'metric' && growsWorse(expect.condition) ? 1 : -1;
    const badness = (outcome: SeedOutcome): number => {
      const measured = outcome.result.expectations[at]?.measured;
      return measured === null || measured === undefined ? Number.POSITIVE_INFINITY : sign * measured;
    };
    return among.reduce((worst, outcome) => (badness(outcome) > badness(worst) ? outcome : worst));
  }
}

/** A history in which no call returned a value satisfies every criterion. Undefined unless missing calls or answers are the cause. */
function unanswered(code: SpecificationCode | undefined, outcomes: readonly TalliedOutcome[]): string | undefined {
  const called = outcomes.flatMap(({ result }) => result.metrics.operations);
  const readers = code?.operations.filter(({ result }) => result.kind !== 'Unit') ?? [];
  const reads = called.filter(({ operation }) => readers.some(({ name }) => name === operation.split(' ', 1)[0]));
  const read = reads[0]?.operation ?? readers[0]?.name;
  const isSilent = (some: typeof called): boolean => some.every(({ succeeded }) => succeeded === 0);
  const call = isSilent(called) ? 'call' : read && isSilent(reads) ? `\`${read}\` call` : undefined;
  return call && `no ${call} was answered in seed ${outcomes[0]?.result.seed}`;
}

/** Why a condition about calls holds vacuously, or undefined if such calls were made. */
function unmeasured(condition: MetricCondition, outcomes: readonly TalliedOutcome[]): string | undefined {
  const called = outcomes.flatMap(({ result }) => result.metrics.operations.map(({ operation }) => operation.split(' ', 1)[0]));
  const [idle] = metricsOf(condition).flatMap((metric) =>
    'operation' in metric && !called.includes(metric.operation) ? [metric.operation] : [],
  );
  // The unanswered writes of a client that has crashed aren't among the calls.
  const verb = metricsOf(condition).every(({ kind }) => kind === 'lost_writes') ? 'acknowledged' : 'called';
  return idle === undefined ? undefined : `\`${idle}\` was never ${verb} in seed ${outcomes[0]?.result.seed}`;
}

function brokenProperties(scenario: Scenario, outcomes: readonly TalliedOutcome[]): BrokenProperty[] {
  const broken = new Map<string, { violation: Violation; seed: number; seeds: number }>();
  for (const { result, seeds } of outcomes) {
    for (const violation of result.violations) {
      if (isExpected(scenario, violation.property, violation.deployment)) continue;
      const key = `${violation.deployment} ${violation.kind} ${violation.property} ${violation.span.start}`;
      const known = broken.get(key);
      if (known) known.seeds += seeds;
      else broken.set(key, { violation, seed: result.seed, seeds });
    }
  }
  return [...broken.values()];
}

function propertyVerdicts(system: System, scenario: Scenario, outcomes: readonly TalliedOutcome[]): Verdict[] {
  const verdicts: Verdict[] = [];
  const seeds = seedsOf(outcomes);
  for (const deployment of system.deployments) {
    const protocol = system.protocols[deployment.protocol];
    if (!protocol || leftOutDeployments(system, scenario).has(deployment.index)) continue;
    const groups = [
      { kind: 'invariant' as const, properties: protocol.invariants },
      { kind: 'eventually' as const, properties: protocol.eventualities },
      { kind: 'leads_to' as const, properties: protocol.responses },
      { kind: 'always' as const, properties: protocol.persistences },
    ];
    for (const { kind, properties } of groups) {
      if (kind !== 'invariant' && waivesLiveness(system, scenario, deployment)) continue;
      for (const property of properties) {
        if (isExpected(scenario, property.name, deployment.index)) continue;
        const matches = (violation: Violation): boolean =>
          violation.deployment === deployment.index && violation.kind === kind && violation.property === property.name;
        const violated = outcomes.filter(({ result }) => result.violations.some(matches));
        const first = violated[0];
        const violation = first?.result.violations.find(matches);
        const among = (items: SeedOutcome['open']): boolean =>
          items.some((item) => item.deployment === deployment.index && item.property === property.name);
        const open = seedsOf(outcomes.filter((outcome) => among(outcome.open)));
        const isAborted = outcomes.length > 0 && outcomes.every(({ result }) => result.error);
        const idle = outcomes.length > 0 && outcomes.every((outcome) => outcome.result.error || among(outcome.unexercised));
        const early = violation ? undefined : earlyText(outcomes, deployment.index, property.name);
        const errors = seedsOf(outcomes.filter(({ result }) => result.error));
        const cutShort = errors > 0 ? ` (${counted(errors, 'seed')} ended early with an error)` : '';
        const whyIdle = kind === 'eventually' ? haltedSince : neverTriggered;
        const stuck = stuckRequestsText(outcomes, deployment.index, property.name);
        const why = stuck ?? explainOpen(scenario);
        const held = isAborted ? `not judged: ${aborted}` : heldDetail(open, idle && whyIdle, seeds, why, early) + cutShort;
        const gap = isAborted ? aborted : (stuck ?? unexercised(open, idle && whyIdle + ownersOf(system, property), seeds, scenario));
        const name = nameIn(system, deployment, property.name);
        const isUntriggered = idle && !isAborted && open < seeds;
        verdicts.push({
          text: `${kind} ${name}`,
          span: property.nameSpan,
          kind,
          deployment: deployment.index,
          property: property.name,
          passed: violated.length === 0,
          notChecked: violated.length > 0 ? undefined : gap,
          gap: gapId(isUntriggered ? 'vacuous-property' : 'open-property', [name]),
          ...(isUntriggered && { isUntriggered }),
          ...(gap === whyOpen(scenario) && !isOpenEnded(scenario) && { due: Math.max(0, ...outcomes.map(({ due }) => due ?? 0)) }),
          early,
          detail: violation ? brokenDetail(violation, violated, outcomes) : held,
          seed: first?.result.seed ?? null,
          rate: frequency('failures', seedsOf(violated), seeds - open),
        });
      }
    }
  }
  return verdicts;
}

/** The name of a property, qualified if several deployments have it: `east.Agreement`. */
function nameIn({ deployments }: System, { index, protocol, called }: Deployment, property: string): string {
  if (deployments.every((other) => other.index === index || other.protocol !== protocol)) return property;
  const isNamed = deployments.every((other) => other.index === index || other.called !== called);
  return isNamed ? `${called}.${property}` : `${property} of deployment ${index + 1}`;
}

function brokenDetail(violation: Violation, violated: readonly TalliedOutcome[], outcomes: readonly TalliedOutcome[]): string {
  const how = violation.kind === 'eventually' || violation.kind === 'leads_to' ? "hadn't happened by" : 'broke at';
  const detail = violation.detail ? `: ${violation.detail}` : '';
  const share = `${seedsOf(violated)} of ${counted(seedsOf(outcomes), 'seed')}`;
  return `${how} ${formatInstant(violation.time)} in seed ${violated[0]?.result.seed}${detail} (${share})`;
}

function earlyText(outcomes: readonly TalliedOutcome[], deployment: number, property: string): string | undefined {
  const earlyIn = ({ early }: SeedOutcome): EarlyViolation | undefined =>
    early?.find((each) => each.deployment === deployment && each.property === property);
  const affected = outcomes.filter(earlyIn);
  const first = affected[0] && earlyIn(affected[0]);
  if (!first) return undefined;
  const { kind, dropped } = first;
  const how =
    dropped === undefined
      ? kind === 'always'
        ? 'was violated'
        : 'missed its deadline'
      : `was never fulfilled${dropped && ` for ${dropped}`} after being triggered`;
  const share = `${seedsOf(affected)} of ${counted(seedsOf(outcomes), 'seed')}`;
  return `it ${how} at ${formatInstant(first.time)} in seed ${affected[0]?.result.seed} (${share}), but that doesn't count because a fault followed at ${formatDuration(first.restart)}`;
}

function heldDetail(open: number, whyIdle: string | false, seeds: number, whyOpen: string, early: string | undefined): string {
  // A property that holds only because its premise never came true is vacuous (Beer et al. 1997).
  if (whyIdle && open < seeds) return `never exercised: ${whyIdle}`;
  if (open === 0) return `held in ${seeds === 1 ? 'the only seed' : `all ${seeds} seeds`}${early ? ', but only after the last fault' : ''}`;
  return `${open === seeds ? 'not judged' : `not judged in ${open} of ${seeds} seeds`}: ${whyOpen}`;
}

/** Why no run has put a property to the test; undefined if one has. */
function unexercised(open: number, whyIdle: string | false, seeds: number, scenario: Scenario): string | undefined {
  if (seeds === 0) return 'no run finished';
  if (open === seeds) return whyOpen(scenario);
  return whyIdle || undefined;
}

/**
 * Says where a property comes from if the user didn't write it. Properties with the same name are one item, so this lists every
 * deployment that has one.
 */
function ownersOf({ deployments, protocols }: System, { name, nameSpan }: Pick<Property, 'name' | 'nameSpan'>): string {
  const owners = deployments.filter(({ protocol }) =>
    [...(protocols[protocol]?.responses ?? []), ...(protocols[protocol]?.eventualities ?? [])].some((each) => each.name === name),
  );
  return isLibraryUri(nameSpan.uri) ? `; the library declares this property for ${listed(owners.map(({ called }) => called))}` : '';
}

/** An `eventually` stays true once something has happened, such as the first block of a chain. */
const haltedSince = 'it was already true before the last fault, which halted the deployment for the rest of the run';

const aborted = 'every run ended in an error';

/** A verdict for each action or call that is planned for a time that no run reaches. */
function lateVerdicts(system: System, { actions, calls, duration }: Scenario): Verdict[] {
  return [...actions, ...calls].flatMap((planned): Verdict[] => {
    const earliest = planned.at + (planned.when?.after ?? 0);
    if (earliest < duration) return [];
    const text = 'action' in planned ? actionText(planned, system) : callText(planned, system);
    const detail = `it never happened, because it isn't due until ${formatDuration(earliest)} and the run ends at ${formatDuration(duration)}`;
    return [{ text, span: planned.span, kind: 'when', passed: true, notChecked: detail, detail, seed: null }];
  });
}

/**
 * A verdict for each `when` that never came true. Its action was not tested, which is reported but is not a failure. If it came true in
 * only some runs of a study, the means mix two kinds of run, which gets a note.
 */
function unmetVerdicts({ actions, calls, measures = [] }: Scenario, outcomes: readonly TalliedOutcome[]): Verdict[] {
  const whole = outcomes.filter(({ result }) => !result.error);
  return [...actions, ...calls].flatMap(({ when, span }): Verdict | [] => {
    if (!when) return [];
    const place = spanKey(when.condition.span);
    const [runs, idle] = [seedsOf(whole), seedsOf(whole.filter(({ unmet }) => unmet.includes(place)))];
    if (idle === 0) return [];
    const verdict = { text: `when ${when.text.replace(/\s+/g, ' ')}`, span, kind: 'when', passed: true, seed: null } as const;
    if (idle < runs)
      return measures.length > 0 ? { ...verdict, isNote: true, detail: `came true in only ${runs - idle} of ${runs} runs` } : [];
    return { ...verdict, notChecked: 'it never came true, so its action never ran', detail: `never came true in ${counted(runs, 'run')}` };
  });
}

/** A verdict for each fault that no run injected, because it had no targets or no fault model to draw from. */
function missedVerdicts(system: System, { actions, faults }: Scenario, outcomes: readonly TalliedOutcome[]): Verdict[] {
  const whole = outcomes.filter(({ result }) => !result.error);
  return actions.flatMap((action): Verdict[] => {
    const { span, when } = action;
    const due = whole.filter(({ unmet }) => !when || !unmet.includes(spanKey(when.condition.span)));
    const lacksModel = action.action.kind === 'chaos' && faults === null;
    if (due.length === 0 || !(lacksModel || due.every(({ unmet }) => unmet.includes(spanKey(span))))) return [];
    const notChecked = lacksModel ? 'it injected no faults; name a fault model with `under`' : 'its target matched no node in any run';
    return [{ text: actionText(action, system), span, kind: 'when', passed: true, notChecked, detail: notChecked, seed: null }];
  });
}

function noteRelays({ groups }: System, { span }: Scenario, outcomes: readonly TalliedOutcome[]): Verdict[] {
  const names = groups.filter(({ index }) => outcomes.some(({ relays }) => relays?.includes(index))).map(({ name }) => name);
  if (names.length === 0) return [];
  const detail = `${listed(names)} passed messages on; add \`forwards: true\` to routers, and \`forwards: false\` to hosts`;
  return [{ text: 'assumed relays', span, kind: 'run', passed: true, isNote: true, detail, seed: null }];
}

/** Chaos crashes a node only between handlers or after a send. More crash points would change the runs of existing seeds. */
function tornWriteVerdict({ faultModels, protocols }: System, { span, faults, actions }: Scenario): Verdict[] {
  const losesWrites = faultModels[faults ?? -1]?.budgets.some((budget) => 'loses' in budget && budget.loses === 'unsynced');
  if (!losesWrites || !actions.some(({ action }) => action.kind === 'chaos') || !protocols.some(mayTearWrites)) return [];
  const detail = "chaos doesn't try it; use an exploration, or `crash` with `after_syncs`";
  const text = 'a crash between two syncs of a handler is safe';
  return [{ text, span, kind: 'run', passed: true, notChecked: detail, gap: gapId('torn-writes'), detail, seed: null }];
}

/** Properties hold vacuously in runs that end before the first message arrives or, without messages, before the first timer fires. */
function idleVerdict(system: System, scenario: Scenario, { outcomes, runs }: Tallied): Verdict[] {
  const { protocols, deployments } = system;
  const isQuiet = ({ result }: TalliedOutcome): boolean =>
    !result.error &&
    result.violations.length === 0 &&
    result.delivered === 0 &&
    !scenario.expectations.some(({ expect }, at) => expect.kind === 'history' && result.expectations[at]?.held === expect.negated);
  if (outcomes.length === 0 || !outcomes.every(isQuiet) || runs.some(({ delivered }) => delivered > 0)) return [];
  const handles = (kind: 'message' | 'timeout', fewestMembers: number): boolean =>
    deployments.some(
      ({ index, protocol, members }) =>
        !leftOutDeployments(system, scenario).has(index) &&
        members.length >= fewestMembers &&
        protocols[protocol]?.handlers.some(({ trigger }) => trigger.kind === kind),
    );
  // The start of the nodes is the first step.
  const isOnlyStart = outcomes.every(({ result }) => result.steps <= 1);
  if (!handles('message', 2) && !(isOnlyStart && handles('timeout', 1))) return [];
  const detail = `${isOnlyStart ? 'no handler but `on start` ran' : 'no message was delivered'} in ${formatDuration(scenario.duration)}`;
  const notChecked = `${detail}, so the runs say little about the protocol`;
  const text = `${scenario.name} exercises the protocol`;
  return [{ text, span: scenario.span, kind: 'run', passed: true, notChecked, gap: gapId('idle-runs'), detail, seed: null }];
}

function errorVerdict(scenario: Scenario, outcomes: readonly TalliedOutcome[]): Verdict[] {
  const failed = outcomes.filter(({ result }) => result.error);
  const first = failed[0]?.result;
  if (!first?.error) return [];
  const { message, node, time, span, deployment } = first.error;
  const where = node ? ` at ${node}` : '';
  const detail = `${message}${where}, ${formatDuration(time)} into seed ${first.seed} (${seedsOf(failed)} of ${counted(seedsOf(outcomes), 'seed')})`;
  const rate = frequency('failures', seedsOf(failed), seedsOf(outcomes));
  const owner = deployment >= 0 && { deployment };
  return [{ text: `${scenario.name} runs to its end`, span, kind: 'run', ...owner, passed: false, detail, seed: first.seed, rate }];
}
