/* Turns the result of an exploration into verdicts, findings, and the sentences that say exactly what was proved. */

import type { Span } from '../../../base/source.ts';
import { counted, formatCount, formatDuration } from '../../../base/units.ts';
import type { ExplorationReport, ScenarioResult, Verdict } from '../../../execution/simulator/result.ts';
import type { Finding, Label, TextEdit } from '../../../findings/finding.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { forgesSignedMessages } from '../environment/signatures.ts';
import type { ExplorationResult } from '../explore.ts';
import { openingStates } from '../hunt/hunt.ts';
import type { Property } from '../properties/properties.ts';
import type { Counterexample } from '../search/violations.ts';
import { boundsAssumed, boundsReached } from './bounds-reached.ts';
import { growthOf } from './growth.ts';
import { withHeadline } from './headline.ts';
import { repeatedTimer } from './repeated-timer.ts';
import { type CounterexampleReplay, replayOf } from './replay.ts';
import { atMost, idleConstraints, ruleLimits, rulesAssumed, withinText } from './rules-text.ts';
import { slowTexts, stepTexts, timedTexts } from './steps-text.ts';
import { hasAsserts, type Vacuity, vacuityOf } from './vacuity.ts';

/** Uses the same result type as scenarios. `trace` says whether the replayed run includes its trace. */
export function resultOf(system: System, exploration: Exploration, explored: ExplorationResult, trace = false): ScenarioResult {
  const { properties, ending, found } = explored;
  const replays: (CounterexampleReplay | null)[] = [];
  for (const each of found) replays.push(replayOf(system, exploration, explored, each, replays));
  const isComplete = ending === 'all' || ending === 'settled';
  const findings = [
    ...found.flatMap((each, at) => foundFinding(system, exploration, explored, each, replays[at] ?? null)),
    ...(ending === 'all' ? properties.flatMap((property, at) => missingFinding(exploration, explored, property, at)) : []),
  ];
  const vacuity = vacuityOf(system, exploration, explored, findings.length > 0);
  const verdicts = properties.map((property, at) => verdictOf(property, at, explored, vacuity.unjudged[at]));
  const isUndecided = explored.undecided.some((reason) => reason !== undefined);
  // Like a simulation, a hunt passes if it breaks nothing. But it can't tell that an expected run doesn't exist.
  const isAnswered = isComplete || (isHuntOver(explored) && verdicts.every(({ passed }) => passed));
  const isStopped = !isAnswered || (findings.length === 0 && isUndecided);
  const result: ScenarioResult = {
    system: system.name,
    scenario: exploration.name,
    uri: system.uri,
    span: exploration.span,
    faultModel: exploration.faults === null ? null : (system.faultModels[exploration.faults]?.name ?? null),
    variant: null,
    verdicts,
    seeds: { count: 0, first: 0, last: 0, failing: 0 },
    runs: [],
    findings,
    passed: !isStopped && findings.length === 0,
    stopped: findings.length > 0 || !isStopped ? 'no' : ending === 'stopped' ? 'cancelled' : 'limit',
    shown: null,
    explored: reportOf(system, exploration, explored, replays, vacuity, findings.length > 0),
  };
  return withHeadline(system, explored, replays, result, trace);
}

const isHuntOver = ({ huntSeed, ending }: ExplorationResult): boolean => huntSeed !== null && (ending === 'states' || ending === 'memory');

/** The claim that an exploration proves if it finishes without a violation. */
export function claimOf(explored: ExplorationResult): string {
  return `No run${whichRuns(explored)} ${breaksText(
    explored.properties.filter(({ shouldBreak }) => !shouldBreak),
    explored,
  )}${boundsText(explored)}`;
}

/** The name of a property in a sentence. */
const nameOf = ({ kind, text }: Property): string => (kind === 'reachable' ? `\`${text}\`` : text);

/** Completes "No run …", as in `breaks Agreement or Validity or reaches a.leads`. For `unjudged`, see `Vacuity`. */
function breaksText(kept: readonly Property[], { cache, properties }: ExplorationResult, unjudged: Vacuity['unjudged'] = []): string {
  // Several deployments of a protocol have the same properties.
  const broken = [...new Set(kept.filter(({ kind }) => kind !== 'reachable').map(nameOf))];
  const reached = kept.filter(({ kind }) => kind === 'reachable').map(nameOf);
  const parts = [...(broken.length > 0 ? [`breaks ${either(broken)}`] : []), ...(reached.length > 0 ? [`reaches ${either(reached)}`] : [])];
  if (parts.length > 0) return either(parts);
  if (hasAsserts(cache.system) && !properties.some(({ kind }) => kind === 'assert')) return 'fails an `assert` or ends in an error';
  return properties.every((_, at) => unjudged[at] !== undefined) ? 'ends in an error, but no property was checked' : 'ends in an error';
}

function reportOf(
  system: System,
  exploration: Exploration,
  explored: ExplorationResult,
  replays: readonly (CounterexampleReplay | null)[],
  { notChecked, unjudged, isIdle }: Vacuity,
  isBroken: boolean,
): ExplorationReport {
  const { ending, properties, found, states, transitions, undecided, huntSeed, prefix } = explored;
  const start = prefix && stepTexts(explored, prefix.path);
  const depth = explored.depth + (start?.length ?? 0);
  const [which, bounds] = [whichRuns(explored), boundsText(explored)];
  const claims: string[] = [];
  const shown = found.map(({ property, failure, path, late }, at) => {
    const steps = timedTexts(explored, path);
    const violated = properties[property];
    const what = violated?.text ?? failure?.message ?? '';
    const replay = replays[at];
    const does: 'breaks' | 'reaches' | 'fails' = !violated ? 'fails' : violated.kind === 'reachable' ? 'reaches' : 'breaks';
    const failed = failure?.kind === 'assert' ? `fails \`assert ${what}\`` : `ends in an error: ${what}`;
    const run =
      steps.length > 0
        ? `of ${counted(steps.length, 'step')}`
        : `in which the nodes only start${isOnlyWaiting(explored, property, steps) ? ' and wait' : ''}`;
    claims.push(`A run ${run} ${violated ? `${does} ${nameOf(violated)}` : failed}`);
    claims.push(...slowTexts(explored.cache, late).map((text) => `In that run, ${text}`));
    return { what, does, steps, scenario: replay ? { name: replay.name, text: replay.text, adversaries: replay.adversaries } : null };
  });
  const isComplete = ending === 'all' || ending === 'settled';
  const kept = properties.filter((_, at) => !found.some(({ property }) => property === at) && !undecided[at] && !unjudged[at]);
  const breaks = breaksText(kept, explored, unjudged);
  if (isIdle) claims.push(`Nothing ran: no handler was triggered after the nodes started. ${idleAdvice(explored)}`);
  if (ending === 'all') claims.push(`No run${which} ${breaks}${bounds}`);
  claims.push(...idleConstraints(explored));
  if (!isComplete && huntSeed !== null) {
    claims.push(`Not proved: a hunt tries only some runs. With seed ${huntSeed}, it found no run${which} that ${breaks}${bounds}`);
  } else if (!isComplete && depth === 0 && ending !== 'stopped') {
    const starts = `the initial states${transitions === 0 ? '' : ' and their successors'}`;
    claims.push(
      `Not proved: ${starts} already exceed the ${ending === 'memory' ? 'memory' : '`states`'} limit, so no run${which} was explored${bounds}`,
    );
  } else if (!isComplete) {
    claims.push(
      `Not proved: the search only reached runs of ${counted(depth, 'step')}. Up to that length, no run${which} ${breaks}${bounds}`,
    );
  }
  const open = undecided.flatMap((reason, at) => (reason ? [`Not decided: ${properties[at]?.text}: ${reason}`] : []));
  // If no property was decided, that matters more than the absence of errors.
  claims.splice(isComplete && kept.length + found.length === 0 ? 0 : claims.length, 0, ...open);
  return {
    claims,
    brief: uncapitalized(
      isIdle
        ? 'nothing ran'
        : found.length > 0
          ? (claims[0] ?? '')
          : isComplete
            ? `no run${which} ${breaks}`
            : `${huntSeed === null ? '' : 'not found, but '}not proved: ${counted(states, 'state')} tried`,
    ),
    isProof:
      ending === 'all' &&
      !isBroken &&
      !explored.hasUntriedMessages &&
      explored.untriedMessages.length + explored.gaps.length === 0 &&
      [...undecided, ...unjudged].every((reason) => reason === undefined),
    notChecked: [...notChecked, ...(isBroken ? [] : explored.gaps)],
    assumed: [
      ...(ending === 'all' && !isBroken && (kept.length > 0 || (found.length === 0 && hasAsserts(system)))
        ? boundsAssumed(system, exploration, explored)
        : []),
      ...(ending === 'all' && !isBroken ? rulesAssumed(explored) : []),
    ],
    ending,
    states,
    ...(explored.otherStates ? { otherStates: explored.otherStates } : {}),
    transitions,
    depth,
    found: shown,
    ...(found.length > 0 && !explored.isShortest ? { mayBeLonger: true } : {}),
    ...(huntSeed === null ? {} : { hunt: { seed: huntSeed } }),
    ...(explored.abstractCache ? { isAbstract: true } : {}),
    ...(isIdle ? { isIdle } : {}),
    ...(start ? { start: { steps: start } } : {}),
    growth: [
      ...furtherRuns(system, exploration, explored, kept),
      ...(ending === 'all' && kept.length > 0 && found.length === 0 ? boundsReached(system, exploration, explored) : []),
      ...(isComplete || ending === 'stopped' ? [] : huntSeed === null ? growthOf(explored) : [huntAdvice(explored, exploration)]),
    ],
  };
}

function idleAdvice({ cache, clock, limits }: ExplorationResult): string {
  const hasTimers = cache.programs.some(({ timers }) => timers.length > 0);
  if (hasTimers && limits.timeouts === 0) return 'To let timers fire, add `timeouts: 2`';
  if (hasTimers && clock) return 'To let timers fire, raise the `duration`';
  return 'Add a `call`, or send a message in `on start`';
}

/** Whether a run misses a deadline without taking a step. */
function isOnlyWaiting({ clock, properties }: ExplorationResult, property: number, steps: readonly string[]): boolean {
  return clock !== null && steps.length === 0 && ['eventually', 'leads_to'].includes(properties[property]?.kind ?? '');
}

/** Advice on how to try the runs that the limits left out. */
function furtherRuns(
  system: System,
  exploration: Exploration,
  { clock, ending, hasUntriedMessages, properties, rules, undecided }: ExplorationResult,
  kept: readonly Property[],
): readonly string[] {
  const finer = ending === 'all' && kept.length > 0 ? (clock?.finerStep ?? null) : null;
  const signing = forgesSignedMessages(system, exploration)
    ? ' They signed with their own keys, and replayed signatures that they had received.'
    : '';
  // A liveness property is undecided if some run could have continued with more timeouts.
  const isOpen = properties.some(({ kind }, at) => undecided[at]?.includes('`timeouts`') && (kind === 'eventually' || kind === 'leads_to'));
  const repeated = isOpen
    ? Object.values(system.protocols).reduce<string | null>(
        (timer, protocol) =>
          timer ??
          repeatedTimer(
            protocol,
            rules?.timeouts.filter(({ count }) => count === null),
          ),
        null,
      )
    : null;
  return [
    ...(finer === null
      ? []
      : [`Messages take up to ${formatDuration(finer)} here, so \`step: ${formatDuration(finer)}\` would try more runs`]),
    ...(hasUntriedMessages && ending === 'all' && kept.length > 0
      ? [
          `Byzantine nodes built their messages from a sample of the values that honest nodes send, plus one larger integer and one unused string.${signing} To try other values, write an \`adversary\``,
        ]
      : []),
    ...(repeated === null
      ? []
      : [
          `\`${repeated}\` is set again each time it fires, so raising \`timeouts\` may not help. Add the line \`timeouts ${repeated}: unlimited\`, or test this in a scenario`,
        ]),
  ];
}

function huntAdvice({ ending, states }: ExplorationResult, exploration: Exploration): string {
  if (ending === 'memory')
    return 'the hunt ended early, because it had seen too many different node states: to try other runs, change the `seed`';
  if (states < Math.min(exploration.states, openingStates)) return 'the state space is small enough to explore without hunting';
  return 'to try other runs, change the `seed` or raise `states`';
}

/** Follows "no run": the state that all runs pass through, and the constraints that they stay within. */
const whichRuns = (explored: ExplorationResult): string =>
  `${explored.startText ? ` continuing from ${explored.startText}` : ''}${withinText(explored)}`;

const uncapitalized = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** Follows a claim: `. Bounds: at most 1 crash, the 2 listed calls, no timeouts`. It is empty if nothing limits the runs. */
function boundsText(explored: ExplorationResult): string {
  const { limits, calls, cache, clock, rules } = explored;
  const { crashes, timeouts, duplicates, byzantine, omitting, partitions, outages, slow, pauses, longestPause } = limits;
  const parts: string[] = clock ? [`the first ${formatDuration(clock.end)} in time steps of ${formatDuration(clock.step)}`] : [];
  if (byzantine > 0) parts.push(atMost(byzantine, 'Byzantine node'));
  if (omitting > 0) parts.push(`${atMost(omitting, 'node')} that ${omitting === 1 ? 'loses' : 'lose'} messages`);
  if (crashes > 0) parts.push(atMost(crashes, 'crash', 'crashes'));
  if (outages > 0) parts.push(atMost(outages, 'outage'));
  if (partitions > 0) parts.push(atMost(partitions, 'partition'));
  if (slow > 0) parts.push(atMost(slow, 'slow node'));
  if (pauses > 0) parts.push(`${atMost(pauses, 'pause')} of up to ${formatDuration(longestPause)}`);
  parts.push(...(clock?.nodeClocks?.tried ?? []));
  parts.push(...ruleLimits(explored));
  if (duplicates > 0) parts.push(`${atMost(duplicates, 'duplicate')}${calls.length > 0 ? ' (never of a client call)' : ''}`);
  const isChain = calls.every(({ after }, at) => at === 0 || after.includes(calls[at - 1]?.handle.id ?? -1));
  const order = isChain ? ' in the given order' : calls.some(({ after }) => after.length > 0) ? ' in any order that `then` allows' : '';
  if (calls.length > 0) parts.push(calls.length === 1 ? 'the listed call' : `the ${formatCount(calls.length)} listed calls${order}`);
  const isQuiet =
    timeouts === 0 && cache.programs.some(({ timers }) => timers.some((timer) => !rules?.timeouts.some(({ name }) => name === timer)));
  if (isQuiet) parts.push(`no ${rules?.timeouts.length ? 'other ' : ''}timeouts`);
  return parts.length === 0 ? '' : `. Bounds: ${parts.join(', ')}`;
}

function either(parts: readonly string[]): string {
  return parts.length <= 1 ? (parts[0] ?? '') : `${parts.slice(0, -1).join(', ')} or ${parts.at(-1)}`;
}

function verdictOf(
  { kind, text, span, deployment, shouldBreak }: Property,
  at: number,
  explored: ExplorationResult,
  unjudged: string | undefined,
): Verdict {
  const { found, ending, undecided } = explored;
  const broken = found.find(({ property }) => property === at);
  const reason = undecided[at];
  const isProved = ending === 'all' && !broken && reason === undefined;
  const isReached = kind === 'reachable';
  const detail = broken
    ? `${isReached ? 'reached' : 'breaks'} after ${counted(stepTexts(explored, broken.path).length, 'step')}${detailText(broken)}`
    : reason !== undefined
      ? `not decided: ${reason}`
      : isProved
        ? isReached
          ? `no run${whichRuns(explored)} reaches it`
          : `holds in every run${withinText(explored)}${explored.hasUntriedMessages || explored.gaps.length > 0 ? ' that was tried' : ''}`
        : isReached
          ? 'not reached so far'
          : explored.huntSeed === null
            ? 'not proved'
            : 'no violation found, but not proved';
  return {
    text: isReached ? `reachable(${text})` : kind === 'history' ? `${shouldBreak ? 'not ' : ''}${text}` : `${kind} ${text}`,
    span,
    kind: kind === 'history' || kind === 'reachable' || kind === 'assert' ? 'expectation' : kind,
    ...(deployment >= 0 ? { deployment } : {}),
    passed: shouldBreak ? broken !== undefined : isProved || (isHuntOver(explored) && !broken && reason === undefined),
    notChecked: unjudged ?? reason,
    detail: unjudged === undefined ? detail : `not checked: ${unjudged}`,
    seed: null,
  };
}

/** Puts the values of quantified variables into a sentence. A variable that is named like its node is not repeated, as in `r = r`. */
const detailText = ({ detail }: Counterexample): string =>
  detail && `: ${detail.replace(/(^|; )(?=\w+ = )/, '$1it is false for ').replace(/\b(\w+) = \1(?=,|$)/g, 'node $1')}`;

const codes = { invariant: 'DS5002', always: 'DS5009', history: 'DS5005', eventually: 'DS5003', leads_to: 'DS5008' } as const;

/** The finding for an unexpected counterexample. */
function foundFinding(
  system: System,
  exploration: Exploration,
  explored: ExplorationResult,
  found: Counterexample,
  replay: CounterexampleReplay | null,
): Finding[] {
  const steps = timedTexts(explored, found.path);
  const after = isOnlyWaiting(explored, found.property, steps) ? 'while the nodes wait' : `after ${counted(steps.length, 'step')}`;
  const property = explored.properties[found.property];
  if (property?.shouldBreak) return [];
  const { failure } = found;
  const more = {
    notes: [
      steps.length === 0
        ? 'the run: the nodes start, and no other handler runs'
        : `the run:\n${steps.map((step, i) => `${String(i + 1).padStart(3)}  ${step}`).join('\n')}`,
      ...slowTexts(explored.cache, found.late),
    ],
    fixes: replay ? [{ title: `Add this run as scenario \`${replay.name}\``, edits: insertions(system, exploration, replay) }] : [],
  };
  if (failure) {
    const code = failure.kind === 'assert' ? 'DS5004' : failure.kind === 'limit' ? 'DS5006' : 'DS5001';
    const message = failure.kind === 'assert' ? `\`assert ${failure.message}\` can fail` : failure.message;
    const location = locate(system, exploration, failure.span, failure.deployment);
    return [{ code, severity: 'error', ...location, message: `${message} (\`${exploration.name}\`, ${after})`, ...more }];
  }
  if (!property || property.kind === 'reachable' || property.kind === 'assert') return [];
  const detail = detailText(found);
  return [
    {
      code: codes[property.kind],
      severity: 'error',
      ...locate(system, exploration, property.span, property.deployment),
      message: `\`${property.text}\` can break ${after} (\`${exploration.name}\`)${detail}`,
      ...(replay && (property.kind === 'eventually' || property.kind === 'leads_to')
        ? { help: 'To check a fix, explore again. The scenario allows only the steps above, so it can keep failing after a fix.' }
        : {}),
      ...more,
    },
  ];
}

function insertions(
  { span: system }: System,
  { span: { uri, end } }: Exploration,
  { text, adversaries }: CounterexampleReplay,
): TextEdit[] {
  const scenario = { span: { uri, start: end, end }, text: `\n\n${text}` };
  if (adversaries === '') return [scenario];
  return [{ span: { uri, start: system.start, end: system.start }, text: `${adversaries}\n\n` }, scenario];
}

/** The finding for an expected violation that is proved not to happen. */
function missingFinding({ name, expectations }: Exploration, explored: ExplorationResult, property: Property, at: number): Finding[] {
  const { kind, shouldBreak, text, expectation } = property;
  if (!shouldBreak || explored.undecided[at] !== undefined || explored.found.some(({ property: broken }) => broken === at)) return [];
  const span = expectations[expectation]?.span ?? property.span;
  const [wanted, does] = kind === 'reachable' ? [`to reach \`${text}\``, 'reaches it'] : [`\`${text}\` to break`, 'breaks it'];
  const message = `\`${name}\` expects ${wanted}, but no run${whichRuns(explored)} ${does}${boundsText(explored)}`;
  const help =
    explored.reached > 0
      ? 'A different run through the last waypoint may still succeed. Make that waypoint more specific, or allow more faults, timeouts or calls.'
      : 'Allow more faults, timeouts or calls, or remove the expectation.';
  return [{ code: 'DS5007', severity: 'error', span, message, help }];
}

/** A finding is placed at its own line if that is in the user's file, and otherwise at the `run` of its protocol. */
function locate(system: System, { nameSpan }: Exploration, span: Span, deployment: number): Pick<Finding, 'span' | 'labels'> {
  const here: Label = { span: nameSpan, message: 'in this exploration' };
  const run = system.deployments[deployment];
  if (span.uri === system.uri || !run) return { span, labels: [here] };
  return { span: run.nameSpan, labels: [{ span, message: 'here' }, here] };
}
