import { Engine } from '../../analysis/engine/index.ts';
import { worstCasesOf } from '../../analysis/goals/worst-cases.ts';
import { buildControl, listVariants } from '../../analysis/replay/variants.ts';
import type { Finding } from '../../base/finding.ts';
import { attackOf, injectedFaults, predictsHarm, type Replay } from '../../base/replay.ts';
import { ifDecided } from '../../base/work.ts';
import type { Verdict } from '../../execution/simulator/result.ts';
import type { System } from '../../language/model/system.ts';
import { type ChosenScenario, chooseScenario, type SystemSource } from './choose-scenario.ts';
import { nameOfReplay, replayScenarios } from './replay-scenarios.ts';
import type { WrittenScenario } from './scenario-text.ts';
import { findWrite } from './write-calls.ts';

/* From a finding to its run: which replays a system has, the scenario of each, and whether its runs show the harm. */

/** The open findings that carry a replay. */
export function replayable(findings: readonly Finding[]): (Finding & { readonly replay: Replay })[] {
  return findings.filter((finding): finding is Finding & { readonly replay: Replay } => Boolean(finding.replay) && !finding.expected);
}

export function worstCases(system: System): Replay[] {
  const engine = new Engine(system);
  return system.faultModels.flatMap((model) => ifDecided(() => worstCasesOf(engine, model)) ?? []);
}

/** @param namesake the replay of which this one is a variant. */
export function scenarioOfReplay(
  source: SystemSource,
  system: System,
  replay: Replay,
  isWorstCase: boolean,
  taken?: ReadonlySet<string>,
  namesake: Replay = replay,
): ChosenScenario {
  const name = nameOfReplay(namesake, isWorstCase);
  return chooseScenario(source, (suffix) => ifDecided(() => replayScenarios(system, replay, `${name}${suffix}`)) ?? [], taken);
}

/** A variant counts unless its control shows the harm too. */
export interface Retry {
  readonly variant: Replay;
  readonly control: Replay | null;
}

/** What to try next if a replay hasn't shown the harm that it predicts. */
export function listRetries(system: System, replay: Replay): Retry[] {
  const variants = ifDecided(() => listVariants(new Engine(system), replay)) ?? [];
  return variants.map((variant) => ({ variant, control: buildControl(replay, variant) }));
}

/** What the results of a worker and the editor's view of them have in common. */
type Judged = Pick<Verdict, 'kind' | 'text' | 'detail' | 'passed' | 'deployment' | 'property' | 'notChecked' | 'measured'>;

/** What the runs of a replay have shown. */
export interface Replayed<Shown extends Judged = Judged> {
  /** `harm`: they show it. `no-harm`: they don't, which doesn't rule it out. `not-checked`: they couldn't measure it. */
  readonly outcome: 'harm' | 'no-harm' | 'not-checked';
  /** The verdict that says so. Null if the runs have none that could show the harm. */
  readonly verdict: Shown | null;
  /** Set if the runs, or the check of their history, haven't come to an end. */
  readonly isAborted?: boolean | undefined;
  /** Why it is not checked, if the verdict doesn't say. */
  readonly obstacle?: 'no-faults' | 'no-invariant' | 'no-stores' | 'no-failing-server' | 'uncounted-copies' | 'brief-phase';
}

/** @param isOpen whether the runs neither confirm nor refute a verdict. */
export function judgeReplay<Shown extends Judged>(
  system: System,
  replay: Replay,
  { checksInvariants, hasUncountedCopies }: WrittenScenario,
  verdicts: readonly Shown[],
  isOpen: (verdict: Shown) => boolean,
): Replayed<Shown> {
  const { measure, trial } = replay;
  const property = (trial?.drill ?? attackOf(measure))?.property;
  const isOfProperties = checksInvariants || Boolean(property);
  const subject = system.deployments.find(({ called }) => called === (trial?.deployment ?? measure.subject?.name));
  const isOwn = ({ deployment = -1 }: Judged): boolean =>
    subject !== undefined && system.deployments[deployment]?.called === subject.called;
  const telling = verdicts.filter((each) => {
    if (each.kind === 'expectation') return !isOfProperties;
    if (!isOwn(each) || each.property === undefined) return false;
    if (trial?.drill) return each.property === property;
    if (trial) return trial.properties !== (each.kind === 'invariant' ? 'liveness' : 'safety');
    return property ? each.property === property : checksInvariants && each.kind === 'invariant';
  });
  const error = verdicts.find(({ kind, passed }) => kind === 'run' && !passed);
  const isEmpty = ({ measured = [] }: Shown): boolean => trial?.drill !== undefined && measured.some(({ value }) => value === null);
  // An expectation also fails if no run has finished, or if a history was too hard to decide.
  const isUnjudged = (each: Shown): boolean =>
    isOpen(each) || (each.kind === 'expectation' && (each.notChecked !== undefined || isEmpty(each)));
  const broken = telling.find((each) => !each.passed && !(error && each.kind === 'expectation') && !isUnjudged(each));
  if (broken) return { outcome: 'harm', verdict: broken };
  // A protocol whose settings make its own code fail or spin has stopped.
  const isFaultless = replay.faults.length === 0 && (!trial || trial.drill?.faults.length === 0);
  const isStopAsConfigured = measure.kind === 'downtime' && measure.isHarm && isFaultless;
  if (error && isStopAsConfigured && isOwn(error)) return { outcome: 'harm', verdict: error };
  if (error) return { outcome: 'not-checked', verdict: error, isAborted: true };
  const [first] = telling;
  if (checksInvariants && measure.kind === 'lost_writes')
    return { outcome: 'not-checked', verdict: null, obstacle: subject && findWrite(system, subject) ? 'no-failing-server' : 'no-stores' };
  if (first === undefined) return { outcome: 'not-checked', verdict: null, obstacle: 'no-invariant' };
  if (isUnjudged(first)) return { outcome: 'not-checked', verdict: first, isAborted: !first.passed };
  if (predictsHarm(measure) && hasUncountedCopies) return { outcome: 'not-checked', verdict: first, obstacle: 'uncounted-copies' };
  if (measure.kind === 'load' && measure.phase?.start) return { outcome: 'not-checked', verdict: first, obstacle: 'brief-phase' };
  if (predictsHarm(measure)) return { outcome: 'no-harm', verdict: first };
  // A worst case says nothing unless one of its faults has acted.
  const idle = verdicts.filter((each) => each.kind === 'when' && isOpen(each));
  const { length } = injectedFaults(replay);
  if (length === 0) return { outcome: 'not-checked', verdict: null, obstacle: 'no-faults' };
  return idle.length < length ? { outcome: 'no-harm', verdict: first } : { outcome: 'not-checked', verdict: idle[0] as Shown };
}
