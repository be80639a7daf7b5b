import { noFailure } from '../../src/analysis/views/overview/system-overview.ts';
import { risksOf } from '../../src/analysis/views/summary/risks.ts';
import { sameSpan } from '../../src/base/source.ts';
import type { Explanation, Fact } from '../../src/findings/explanation/explanation.ts';
import { packInfinities } from '../../src/findings/explanation/infinities.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { predictsHarm, type Replay } from '../../src/findings/replay.ts';
import { headlineOf } from '../../src/findings/words/findings.ts';
import { toSentence } from '../../src/findings/words/grammar.ts';
import { writeHeadline } from '../../src/findings/words/headline.ts';
import { describeOmission, measurementText, obstacleText, predictionText } from '../../src/findings/words/replays.ts';
import type { System } from '../../src/language/model/system.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import type {
  FailureScenarioParams,
  FailureScenarioResult,
  ReplaysResult,
  RunParams,
  RunResult,
} from '../../src/output/editor-api/messages.ts';
import { rangeIn } from '../../src/output/editor-api/system-view.ts';
import { forEditor } from '../../src/output/report/brief-findings.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { isInSystem } from '../../src/pipeline/copies/owners.ts';
import { showFindings } from '../../src/pipeline/copies/shown-findings.ts';
import { type ChosenScenario, chooseScenario, type SystemSource } from '../../src/pipeline/replay/choose-scenario.ts';
import { failureScenarios } from '../../src/pipeline/replay/clicked-failure.ts';
import { judgeReplay, limitEvents, listOffers, scenarioOfReplay } from '../../src/pipeline/replay/replays.ts';
import { insertionOf, type WrittenScenario, withScenario } from '../../src/pipeline/replay/scenario-text.ts';
import { awaitHarm, type Tried } from '../../src/pipeline/replay/search.ts';
import { summaryOf } from '../features/summaries.ts';
import { refuse } from '../host/refuse.ts';
import { type Run, runEditedCopy } from './edited-copy.ts';
import { furtherFaultsOf } from './further-faults.ts';
import { findObstacle } from './obstacle.ts';
import type { Session } from './session.ts';

/** The request that replays a finding. Null if no run can show it. */
export function replayParams(session: Session, uri: string, finding: Finding): FailureScenarioParams | null {
  const { replay, span, code, alternative } = finding;
  const system = session.file(uri).systems.find((each) => isInSystem(each, finding));
  if (!system || !replay || replay.measure.kind === 'none') return null;
  const same = ({ findings }: CheckedSystem): boolean =>
    findings.some((each) => sameSpan(each.span, span) && each.code === code && each.alternative === alternative);
  const { name } = (system.alternative && session.report(uri).systems.find(same)?.code) ?? system;
  return { uri, system: name, failure: noFailure, row: replay.measure.subject.name, replay };
}

/** Writes scenarios for findings and for clicks in the system view, and runs the latest one in a copy of its file. */
export class FailureScenarios {
  private latest: (FailureScenarioParams & { readonly scenario: WrittenScenario }) | null = null;
  /** The variant that has shown the harm of a replay, which is the one to save. */
  private found: { readonly key: string; readonly variant: Replay } | null = null;

  constructor(private readonly session: Session) {}

  /** The runs that a file offers without any scenario: its findings, and then the worst case of each fault model. */
  offers(uri: string): ReplaysResult {
    const { session } = this;
    const report = session.report(uri);
    const [{ systems }, findings] = [report, showFindings(report)];
    const offers = [{ findings: true }, { worstCases: true }].flatMap((wanted) => listOffers(systems, forEditor(findings), wanted));
    const obstacle = offers.length === 0 ? findObstacle(session, uri) : undefined;
    if (obstacle) throw refuse(obstacle);
    return offers.flatMap(({ code, finding, replay }) => {
      if (finding) {
        const params = replayParams(session, uri, finding);
        return params ? { title: headlineOf(finding), params } : [];
      }
      return {
        title: `The worst case of \`${replay.faultModel}\`: ${predictionText(replay)}.`,
        params: { uri, system: code.name, failure: noFailure, row: null, replay, isWorstCase: true },
      };
    });
  }

  write(params: FailureScenarioParams): FailureScenarioResult {
    const { session } = this;
    const { uri, system: name, replay } = params;
    const { text, systems } = session.report(uri);
    const checked = systems.find(({ code }) => code.name === name);
    if (!checked) throw refuse(`this file has no system ${name}`);
    const { code, system, runnable } = checked;
    if (!system || !runnable) throw refuse(`fix the errors in ${name} first`);
    const chosen = choose({ text, code, fileAs: (other) => session.fileAs(uri, other) }, system, params, this.findVariant(params));
    if (chosen.kind === 'none') throw refuse(obstacleText(replay?.measure, chosen.error));
    const { scenario } = chosen;
    this.latest = { ...params, scenario };
    if (chosen.kind === 'saved') return { scenario: scenario.name, edit: null };
    const { start, end, text: added } = insertionOf(text, code, [scenario]);
    return { scenario: scenario.name, edit: { span: rangeIn(session.linesOf(uri), { uri, start, end }), text: added } };
  }

  /** Calls `run`. If the scenario is the latest generated one, the result also says what the checks predict and what it doesn't measure. */
  async run(params: RunParams, run: Run, isCancelled: () => boolean): Promise<RunResult> {
    const { latest, session } = this;
    const isLatest = latest?.uri === params.uri && latest.system === params.system && latest.scenario.name === params.scenario;
    const checked = isLatest ? session.report(params.uri).systems.find(({ code }) => code.name === params.system) : undefined;
    if (!latest || !checked?.system) return run(params);
    const { code, system } = checked;
    const isSaved = code.scenarios.some(({ name }) => name === params.scenario);
    const isStale = isOutdated(latest, checked);
    const isAsWritten = !latest.isAltered && !isStale && !params.lines?.length && params.seed === undefined;
    const searched = isAsWritten && !isSaved ? await this.search(latest, system, code, params, run, isCancelled) : null;
    // An edit may have changed the goal or the services since the scenario was generated.
    const isInFile = isSaved || this.write(latest).edit === null;
    const { scenario, isAltered } = this.latest ?? latest;
    const replay = this.findVariant(latest) ?? latest.replay;
    const current: RunParams = { ...params, scenario: scenario.name };
    const result = searched ?? (await (isInFile ? run(current) : this.runInCopy(current, code, scenario, run)));
    if (latest.shrunk) return result;
    if (replay) {
      const facts = checked.findings.find((finding) => JSON.stringify(finding.replay) === JSON.stringify(latest.replay))?.explanation
        ?.facts;
      const compared = isAltered || isStale || params.lines?.length ? result : withPrediction(system, replay, scenario, result, facts);
      return { ...compared, further: furtherFaultsOf(system, replay, result.bands) };
    }
    const omitted = scenario.omitsWorkloads && !isSaved ? ['the workloads, whose load can make it worse'] : [];
    return {
      ...result,
      ...(result.passed && scenario.predicted && { unreproduced: scenario.predicted }),
      notChecked: [
        ...new Set([...(result.notChecked ?? []), ...omitted, ...this.unmeasured(params.uri, checked, system, result, isSaved)]),
      ],
    };
  }

  /** Looks for the scenario that shows the harm. Returns its result if it ran last, because the server keeps only that run's events. */
  private async search(
    asked: FailureScenarioParams,
    system: System,
    code: SystemCode,
    params: RunParams,
    run: Run,
    isCancelled: () => boolean,
  ): Promise<RunResult | null> {
    const { session } = this;
    const { uri, replay } = asked;
    if (!replay) return null;
    const source: SystemSource = { text: session.report(uri).text, code, fileAs: (other) => session.fileAs(uri, other) };
    const basis = session.versions.basisOf(uri);
    let last: RunResult | null = null;
    const found = await awaitHarm<Tried & { variant: Replay; result?: RunResult }>(system, replay, async (variant) => {
      if (isCancelled() || !session.versions.isCurrent(basis)) return null;
      const chosen = choose(source, system, asked, variant);
      if (chosen.kind === 'none') return { outcome: 'not-checked', isAborted: true, variant };
      const { kind, scenario } = chosen;
      const named: RunParams = { ...params, scenario: scenario.name };
      last = await (kind === 'saved' ? run(named) : this.runInCopy(named, code, scenario, run));
      return { ...judgeReplay(system, variant, scenario, last.verdicts, ({ isOpen }) => isOpen), variant, result: last };
    });
    if (!session.versions.isCurrent(basis) && found?.result !== last) throw refuse('the file has changed during the replay');
    this.found = found && { key: identify(asked), variant: found.variant };
    return found?.result === last ? last : null;
  }

  private findVariant(params: FailureScenarioParams): Replay | undefined {
    return this.found?.key === identify(params) ? this.found.variant : undefined;
  }

  private unmeasured(uri: string, checked: CheckedSystem, system: System, result: RunResult, isSaved: boolean): string[] {
    const gaps = summaryOf(this.session, uri, checked).flatMap(({ kind, text }) => (kind === 'not-checked' ? [text] : []));
    // The user may have added expectations since saving it.
    const isExtended = isSaved && result.verdicts.some(({ kind, text }) => kind === 'expectation' && !text.startsWith('downtime('));
    if (isExtended || !result.passed) return gaps;
    // The summary counts lost writes where it can, but only in the run that it describes.
    const harm = result.summary?.countsLostWrites
      ? 'stale reads, and lost writes in other runs or operations than the one described'
      : 'lost writes and stale reads';
    return [
      ...gaps,
      `${harm}, because this scenario only limits downtime and checks the protocols' own properties`,
      ...risksOf(system).map(({ text }) => `the known risk that ${text}`),
    ];
  }

  private async runInCopy(params: RunParams, code: SystemCode, scenario: WrittenScenario, run: Run): Promise<RunResult> {
    const { session } = this;
    const text = withScenario(session.workspace.text(params.uri) ?? '', code, scenario);
    const result = await runEditedCopy(session, { ...params, maxEvents: limitEvents(scenario), skipsGoals: true }, text, run);
    return { ...result, summary: dropScenarioName(result.summary), limitNote: scenario.limitNote, isGenerated: true };
  }
}

/** A headline that has no room for its faults would name the scenario. */
function dropScenarioName(summary: RunResult['summary']): RunResult['summary'] {
  if (!summary?.explanation?.trigger.run || summary.namesSeed) return summary;
  const { trigger } = summary.explanation;
  const explanation: Explanation = { ...summary.explanation, trigger: { ...trigger, run: { ...trigger.run, scenario: null } } };
  return { ...summary, explanation, sentence: toSentence(writeHeadline(explanation)) };
}

/** Whether an edit has ended the finding of a replay. Its scenario still runs, but nothing is predicted any more. */
function isOutdated({ replay, isWorstCase }: FailureScenarioParams, { findings }: CheckedSystem): boolean {
  if (!replay || isWorstCase) return false;
  const topicOf = ({ faultModel, measure }: Replay): string => JSON.stringify([faultModel, measure.kind, measure.subject]);
  return !findings.some((finding) => finding.replay && topicOf(finding.replay) === topicOf(replay));
}

function identify({ uri, system, replay }: FailureScenarioParams): string {
  return JSON.stringify([uri, system, replay]);
}

function choose(
  source: SystemSource,
  system: System,
  { failure, row, replay, isWorstCase = false, shrunk }: FailureScenarioParams,
  variant: Replay | undefined,
): ChosenScenario {
  const { code } = source;
  if (shrunk) return { kind: code.scenarios.some(({ name }) => name === shrunk.name) ? 'saved' : 'new', scenario: shrunk, code };
  if (replay) return scenarioOfReplay(source, system, variant ?? replay, isWorstCase, undefined, replay);
  return chooseScenario(source, (suffix) => failureScenarios(system, failure, row, suffix, source.code.acceptances));
}

function withPrediction(system: System, replay: Replay, scenario: WrittenScenario, result: RunResult, facts?: readonly Fact[]): RunResult {
  const { measure } = replay;
  const replayed = judgeReplay(system, replay, scenario, result.verdicts, ({ isOpen }) => isOpen);
  const predicted = predictionText(replay);
  const isDecided = !replay.isOpen && replayed.outcome !== 'not-checked';
  const isMissed = replayed.outcome !== 'harm' && predictsHarm(measure);
  return {
    ...result,
    comparison: {
      predicted,
      measured: measurementText(replay, replayed),
      facts: packInfinities(facts),
      ...(isDecided && { agrees: (replayed.outcome === 'harm') === predictsHarm(measure) }),
    },
    ...(scenario.omitsWorkloads && { notChecked: [...(result.notChecked ?? []), describeOmission(replay)] }),
    ...(isMissed && { unreproduced: predicted }),
  };
}
