/* Which failures of a generated run break a promise, and the finding for one. */

import { Engine } from '../../analysis/engine/index.ts';
import { acceptHead, orAccept } from '../../analysis/harms/accept-lines.ts';
import { componentOf } from '../../analysis/needs/service-graph.ts';
import { nodesHitBy } from '../../analysis/replay/witness-faults.ts';
import { isLibraryUri, type Span, sameStart } from '../../base/source.ts';
import { formatDuration } from '../../base/units.ts';
import type { ScenarioResult, Verdict } from '../../execution/simulator/result.ts';
import { listSplitFacts } from '../../execution/simulator/summary/explain-splits.ts';
import { listTurnFacts } from '../../execution/simulator/summary/explain-turns.ts';
import { metricsOf } from '../../execution/simulator/verdicts/expectations.ts';
import { type Fact, findFact } from '../../findings/explanation/explanation.ts';
import type { Finding } from '../../findings/finding.ts';
import { describeFact } from '../../findings/words/facts.ts';
import { onOneLine } from '../../findings/words/grammar.ts';
import { adviseOnSplit } from '../../findings/words/run-help.ts';
import { writeGist } from '../../findings/words/run-summary.ts';
import type { Deployment } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { deploymentsBehind } from '../../language/model/used-deployments.ts';
import { thorough } from '../api.ts';
import { faultText } from '../replay/fault-text.ts';
import { type Case, isAccepted, isExpected } from '../scenario-goals.ts';
import { judgedIn } from './plan.ts';
import type { Playable, Played } from './play.ts';
import { listCalls, type ServedLine } from './served-lines.ts';

export interface Witness {
  readonly run: Playable;
  readonly verdict: Verdict;
}

export function findWitness(judged: Case, { run, results }: Played): Witness | null {
  const failed = results.flatMap(({ verdicts }) => verdicts).filter(({ passed, notChecked }) => !passed && notChecked === undefined);
  const verdict = failed.find((each) => isPromised(judged, run, each));
  return verdict ? { run, verdict } : null;
}

function isPromised(judged: Case, run: Playable, verdict: Verdict): boolean {
  if (lacksCallers(judged, run, verdict)) return false;
  if (verdict.kind === 'expectation') return judgedIn[run.kind].goals || findLine(run, verdict) !== undefined;
  const deployment = judged.system.deployments[verdict.deployment ?? -1];
  return judgedIn[run.kind].properties && deployment !== undefined && !isWithdrawn(judged, deployment, verdict);
}

/** A goal says nothing about a run whose faults leave nobody to make its calls. */
export function lacksCallers(judged: Case, { faults }: Playable, { measured = [] }: Verdict): boolean {
  if (!measured.some(({ value }) => value === null)) return false;
  const hit = new Set(nodesHitBy(judged.system, faults));
  return listCalls(judged).some(({ clients }) => clients.length > 0 && nodeNames(judged.system, clients).every((name) => hit.has(name)));
}

export function findLine({ lines }: Playable, { text }: Pick<Verdict, 'text'>): ServedLine | undefined {
  return lines.find((line) => line.text === text);
}

/** A protocol keeps its properties only while its requirements hold, and apart from the guarantees that it says it gives up. */
export function isWithdrawn(
  judged: Case,
  deployment: Deployment,
  { kind, property, span }: Pick<Verdict, 'kind' | 'property' | 'span'>,
): boolean {
  const { code, system, model } = judged;
  const expected = [...code.scenarios, ...code.explorations].flatMap(({ expectations }) => expectations);
  if (expected.some(({ expect }) => expect.kind === 'violated' && expect.property === property)) return true;
  const engine = Engine.of(system, { effort: thorough });
  const behind = deploymentsBehind(system, deployment);
  const isHarmed = behind.some((each) => engine.assess(componentOf(system, each), model ?? null).harms.length > 0);
  const isAtRisk = isLibraryUri(span.uri) && behind.some((each) => engine.rulesOf(each, model ?? null).risks.length > 0);
  if (isHarmed || isAtRisk) return true;
  return kind === 'invariant' || kind === 'run'
    ? isAccepted(judged, 'unsafe', [deployment.called])
    : isAccepted(judged, 'stops', [deployment.called]) || isExpected(judged, 'stops');
}

/** What a witness is about, and the outcome by which an `accept` line names it. */
type Broken = Pick<Finding, 'span' | 'deployment' | 'service' | 'caller' | 'outcome'> & { readonly what: string; readonly remedy?: string };

function describeBroken({ code, system }: Case, { run, verdict }: Witness): Broken {
  const line = findLine(run, verdict);
  if (line) return describeUnserved(system, line);
  const inFile = (span: Span, fallback: Span): Span => (span.uri === code.uri ? span : fallback);
  const deployment = system.deployments[verdict.deployment ?? -1];
  if (!deployment)
    return { span: inFile(verdict.span, code.nameSpan), what: `\`${system.name}\` misses its goal \`${onOneLine(verdict.text)}\`` };
  const { called, nameSpan } = deployment;
  return {
    span: inFile(verdict.span, nameSpan),
    what: verdict.property ? `\`${called}\` breaks its property \`${verdict.property}\`` : `\`${called}\` fails with an error`,
    deployment: called,
    outcome: verdict.kind === 'invariant' || verdict.kind === 'run' ? 'unsafe' : 'stops',
  };
}

function describeUnserved(
  { workloads, traffic = [], services, deployments }: Case['system'],
  { subject, callee, limit: allowed }: ServedLine,
): Broken {
  const { kind, name } = subject;
  const limit = formatDuration(allowed ?? 0);
  if (kind === 'caller') {
    const calls = workloads.find((each) => each.name === name)?.calls ?? [];
    const endless = calls.find(({ rate, timeout }) => rate === null && timeout === null);
    const { span } = (endless ?? calls[0] ?? traffic.find(({ workload }) => workload === name))!;
    const what = allowed === null ? `Most calls of \`${name}\` fail` : `\`${name}\` gets no answer for over ${limit}`;
    return {
      span,
      what,
      caller: name,
      outcome: 'stops',
      ...(allowed !== null && callee !== null && { remedy: `Shorten that outage, allow it with \`requires downtime(${callee}) <= …\`` }),
      ...(endless && { remedy: "Give the call a `timeout`, so that a lost one doesn't block its client" }),
    };
  }
  const { nameSpan } = (
    kind === 'service' ? services.find((each) => each.name === name) : deployments.find(({ called }) => called === name)
  )!;
  return { span: nameSpan, what: `\`${name}\` is down for over ${limit}`, [kind]: name, outcome: 'stops' };
}

/** Whether messages are lost, and too many calls fail that are never repeated. */
function failsWithoutRetries(judged: Case, { run, verdict }: Witness): boolean {
  const { system, model } = judged;
  const missed = run.expanded.expectations.find(({ text }) => text === verdict.text)?.expect;
  if (missed?.kind !== 'metric' || !metricsOf(missed.condition).some((metric) => metric.kind === 'success' && !('event' in metric)))
    return false;
  const isLossy = model?.budgets.some(({ kind }) => kind === 'loss') || system.network.classes.some(({ loss }) => loss > 0);
  return isLossy && listCalls(judged).every(({ retries }) => retries === 0);
}

/** The run's own finding about a missed goal, if it says more than the figure. */
function findExplained(described: ScenarioResult | null, { span }: Verdict): Finding | undefined {
  const isCause = ({ kind }: Fact): boolean => kind !== 'expected' && kind !== 'failure-period' && kind !== 'slow-calls';
  return described?.findings.find((each) => sameStart(each.span, span) && each.explanation?.facts.some(isCause));
}

/** The summary of a run tells of a broken property first, even if the file has withdrawn that promise. */
function findSummary(judged: Case, { run }: Witness, described: ScenarioResult | null): ScenarioResult['summary'] {
  const isWithdrawnFailure = (each: Verdict): boolean => !each.passed && each.kind !== 'expectation' && !isPromised(judged, run, each);
  return described?.verdicts.some(isWithdrawnFailure) ? undefined : described?.summary;
}

/**
 * @param described the run of the witness, with its summary.
 * @param contradicts whether the calculation had found that all promises hold under these faults.
 */
export function reportWitness(judged: Case, witness: Witness, described: ScenarioResult | null, contradicts: boolean): Finding {
  const { run, verdict } = witness;
  const { what, outcome, remedy: given, ...about } = describeBroken(judged, witness);
  const model = run.model?.name;
  const seed = verdict.seed ?? 1;
  const subject = about.deployment ?? about.service ?? about.caller;
  const summary = findSummary(judged, witness, described);
  const explanation = summary?.explanation;
  const split = findFact(explanation?.facts ?? [], 'split-layer');
  const lacksRetries = failsWithoutRetries(judged, witness);
  const ofRun = lacksRetries ? 'Give the calls `retries`' : 'Find the cause in that run';
  const explained = subject || split || lacksRetries ? undefined : findExplained(described, verdict);
  const remedy = split ? adviseOnSplit(split) : (given ?? ofRun);
  const faults = run.faults.map((fault) => `\`${faultText(fault)}\``);
  const firstFault = run.start + Math.min(0, ...run.faults.map(({ at }) => at));
  const notes = [
    ...(summary && verdict.kind === 'expectation' ? [`${verdict.detail}.`] : []),
    ...(explained?.explanation?.facts ?? []).map(describeFact),
    ...listSplitFacts(explanation).map(describeFact),
    ...listTurnFacts(explanation).map(describeFact),
    ...(faults.length > 0 ? [`At ${formatDuration(firstFault)}, the run injects ${faults.join(', ')}.`] : []),
    `To see the run, give \`dsys run\` this file and \`${run.scenario.name} --seed ${seed} --runs 1\`.`,
    ...(contradicts ? ['The calculation has overlooked this. Please report it, with this file.'] : []),
  ];
  return {
    code: 'DS5040',
    severity: 'error',
    ...about,
    message: `${what} ${model ? `under \`${model}\`` : 'without any fault'}.`,
    why: summary ? writeGist(summary) : `${verdict.detail}.`,
    notes: [...new Set(notes)],
    ...(outcome && subject
      ? { ...orAccept(remedy, acceptHead(outcome, subject, model)), outcome, outcomes: [outcome] }
      : { help: explained?.help ?? `${remedy}.` }),
    ...(model && { faultModel: model }),
    witness: { kind: 'run', scenario: run.scenario.name, seed, time: faults.length > 0 ? run.start : 0 },
    run: {
      scenario: run.scenario,
      actions: run.faults.map((fault) => faultText(fault)),
      start: firstFault,
      faults: run.faults,
      explanation: explanation?.trigger.run?.isHarmless ? undefined : explanation,
    },
  };
}
