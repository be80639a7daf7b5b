/*
 * Vacuity detection. A property can hold only because the interesting case never occurs: no call is answered, a handler never runs, or a
 * fault is never injected. This file finds such cases, so that the result can list them as not checked.
 */

import { isLibraryUri } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { enumerated, formatDuration, listed } from '../../../base/units.ts';
import { limitsUnder } from '../../../execution/simulator/verdicts/product-limits.ts';
import { type OpenItem, openItem } from '../../../findings/gap-names.ts';
import { isRefusable } from '../../../language/model/answers.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { protocolsOf, statementsOf } from '../environment/explored-code.ts';
import type { ExplorationResult } from '../explore.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Property } from '../properties/properties.ts';
import { signaturesOf } from '../transitions/seen-signatures.ts';
import { Coverage } from './coverage.ts';
import { untriedFaults } from './untried-faults.ts';

export interface Vacuity {
  readonly notChecked: readonly OpenItem[];
  /** By property, the reason why no run gave it anything to check. It is undefined for the other properties. */
  readonly unjudged: readonly (string | undefined)[];
  /** Whether no handler but `on start` ran, so that the exploration tested nothing. */
  readonly isIdle: boolean;
}

/** A sentence lists this many names, and counts the rest. */
const maxNames = 8;

export function vacuityOf(system: System, exploration: Exploration, explored: ExplorationResult, isBroken: boolean): Vacuity {
  const { abstractCache, cache, ending, limits, properties, undecided } = explored;
  const latencies = [...earlyArrivals(explored), ...earlyReplays(explored)];
  const coverageIn = (steps: StepCache): Coverage => new Coverage(steps, limits.timeouts !== 0, exploration.rules?.timeouts);
  // Only a search that has tried every run knows what never happens.
  const coverage = ending === 'all' && !isBroken ? coverageIn(abstractCache ?? cache) : null;
  const unjudged = properties.map((property, at) =>
    coverage && undecided[at] === undefined ? whyUnjudged(system, exploration, explored, coverage, property, at) : undefined,
  );
  // Like a scenario, an exploration that answers the user's own questions needn't trigger every `leads_to` of the library.
  const isAnswered =
    exploration.expectations.length > 0 && properties.every(({ expectation }, at) => expectation < 0 || !(undecided[at] ?? unjudged[at]));
  const reasons = properties.map(
    ({ kind, span }, at) => undecided[at] ?? (isAnswered && kind === 'leads_to' && isLibraryUri(span.uri) ? undefined : unjudged[at]),
  );
  const open = [...new Set(reasons)].flatMap((reason) => {
    if (reason === undefined) return [];
    const names = [...new Set(properties.filter((_, at) => reasons[at] === reason).map(({ text }) => text))];
    const name = undecided.includes(reason) ? 'open-property' : 'vacuous-property';
    return [openItem(name, names, `${listed(names, maxNames)}, because ${reason}`)];
  });
  const errors = [...explored.conditionErrors].map(([name, error]) =>
    openItem('condition-error', [name], `\`${name}\` in states where its condition ends in an error, which counts as false: ${error}`),
  );
  if (isBroken) return { notChecked: [...open, ...errors, ...latencies], unjudged, isIdle: false };
  const unchecked = [...open, ...errors, ...skippedProperties(exploration, explored)];
  const hasNothingToCheck = properties.length === 0 && unchecked.length === 0 && !hasAsserts(system);
  const items = [
    ...(hasNothingToCheck
      ? [openItem('no-property', [], 'any property, because there is no `invariant`, `assert` or `expect`')]
      : unchecked),
    // An exploration that only asks for runs proves nothing, so it needs no faults.
    ...(ending === 'settled' ? [] : [...untriedFaults(system, exploration), ...limitsUnder(system, exploration.faults)]),
    ...(coverage
      ? [
          ...unreachedTime(explored),
          ...lateDeadlines(explored),
          ...unansweredCalls(system, explored, coverage),
          ...idleHandlers(system, coverage),
          ...(abstractCache ? unconfirmedCoverage(system, explored, coverage, coverageIn(cache)) : []),
          ...explored.untriedMessages,
        ]
      : []),
    ...latencies,
  ];
  return { notChecked: uniqueBy(items, ({ text }) => text), unjudged, isIdle: explored.found.length === 0 && coverage?.isIdle === true };
}

export function hasAsserts(system: System): boolean {
  return protocolsOf(system).some((protocol) => statementsOf(protocol, 'assert').length > 0);
}

function whyUnjudged(
  system: System,
  { expectations }: Exploration,
  { cache, calls, clock, triggered }: ExplorationResult,
  coverage: Coverage,
  { kind, text, deployment, expectation }: Property,
  at: number,
): string | undefined {
  if (kind === 'leads_to' && !triggered.has(at)) return `its left side never holds${clock?.gst ? ' after GST' : ''} in any explored run`;
  if (kind === 'always' && clock) {
    const from = clock.gst + (cache.programs[deployment]?.persistences.find(({ name }) => name === text)?.after ?? 0);
    return from > clock.latest ? `it applies from ${formatDuration(from)} on, and no run gets that far` : undefined;
  }
  const expect = expectations[expectation]?.expect;
  if (expect?.kind !== 'history') return undefined;
  const specification = system.specifications[expect.specification];
  // For each call that the specification describes: its answers, and those of them that are no refusal.
  const judged = calls.flatMap(({ call, handle }) => {
    const specified = specification?.operations.find(({ name }) => name === call.operation);
    const operation = cache.programs[call.deployment]?.operations[handle.operation];
    if (!specified || !operation) return [];
    const answers = coverage.answers[handle.id] ?? [];
    return [{ answers, results: isRefusable(operation.result, specified.result) ? answers.filter((value) => value !== null) : answers }];
  });
  if (judged.some(({ results }) => results.length > 0)) return undefined;
  if (judged.length === 0) return `the exploration calls no operation of \`${specification?.name}\``;
  return judged.some(({ answers }) => answers.length > 0) ? 'every answer is a refusal (`none`)' : 'no call is answered in any run';
}

/** The properties that `Properties` leaves out, and the deadlines that it ignores. */
function skippedProperties({ liveness }: Exploration, { cache, clock, properties }: ExplorationResult): readonly OpenItem[] {
  return cache.programs.flatMap(({ deployment, persistences, eventualities, responses }) => {
    const isChecked = (name: string): boolean => properties.some((each) => each.deployment === deployment && each.text === name);
    const gst = cache.system.timing.gst ?? 0;
    const late = persistences
      .filter(({ name }) => !isChecked(name))
      .map(({ name, after }) =>
        openItem('skipped-property', [name], `\`${name}\`, because it needs a \`duration\` of at least ${formatDuration(gst + after)}`),
      );
    const live = [...eventualities, ...responses].filter(({ within }) => !liveness || within !== null).map(({ name }) => name);
    if (live.length === 0) return late;
    const names = listed(live, maxNames);
    if (liveness && clock) return late;
    if (liveness)
      return [
        ...late,
        openItem('ignored-deadline', live, `the \`within\` of ${names}, because \`liveness\` ignores time without a \`duration\``),
      ];
    return [...late, openItem('skipped-property', live, `${names}, because \`eventually\` needs \`liveness: true\``)];
  });
}

function lateDeadlines({ clock, lateDeadlines: late, properties, undecided }: ExplorationResult): readonly OpenItem[] {
  const names = properties.flatMap(({ text }, at) => (late.has(at) && undecided[at] === undefined ? [text] : []));
  if (!clock || names.length === 0) return [];
  return [
    openItem(
      'late-deadline',
      names,
      `deadlines of ${listed([...new Set(names)], maxNames)} after ${formatDuration(clock.end)}, because the runs end there`,
    ),
  ];
}

function unreachedTime({ clock }: ExplorationResult): readonly OpenItem[] {
  if (!clock || clock.latest >= clock.end) return [];
  return [
    openItem(
      'unreached-time',
      [],
      `the time after ${formatDuration(clock.latest)}, because no run gets closer to the \`duration\` of ${formatDuration(clock.end)}`,
    ),
  ];
}

function unansweredCalls({ nodes }: System, { calls }: ExplorationResult, coverage: Coverage): readonly OpenItem[] {
  const unanswered = calls.filter(({ handle }) => coverage.answers[handle.id]?.length === 0);
  if (unanswered.length === 0) return [];
  const names = unanswered.map(({ call, handle }) => {
    const sameOperation = calls.filter((other) => other.call.operation === call.operation);
    if (sameOperation.every((other) => unanswered.includes(other))) return `\`${call.operation}\``;
    return `\`${call.operation}\` (call ${handle.id + 1}, from \`${nodes[handle.client]?.name}\`)`;
  });
  const operations = unanswered.map(({ call }) => call.operation);
  const which = unanswered.length === 1 ? 'that call' : 'these calls';
  return [
    openItem(
      'unanswered-calls',
      operations,
      `the ${unanswered.length === 1 ? 'result' : 'results'} of ${enumerated([...new Set(names)], maxNames)}, because no run answers ${which}`,
    ),
  ];
}

function idleHandlers(system: System, coverage: Coverage): readonly OpenItem[] {
  return system.deployments.flatMap((deployment) => {
    const idle = coverage.idleHandlers(deployment);
    if (idle.length === 0) return [];
    const subjects = [deployment.called, ...idle.map(({ name }) => name)];
    const texts = idle.map(({ text }) => text);
    const handlers = idle.length === 1 ? 'a handler' : 'handlers';
    return [
      openItem(
        'idle-handlers',
        subjects,
        `${handlers} of ${deploymentText(system, deployment)} that never ran: ${enumerated(texts, maxNames)}`,
      ),
    ];
  });
}

/** An abstraction can reach handlers and results that no real run reaches, which must not hide that a proof is vacuous. */
function unconfirmedCoverage(system: System, { calls }: ExplorationResult, possible: Coverage, real: Coverage): readonly OpenItem[] {
  const handlers = system.deployments.flatMap((each) =>
    real.idleHandlers(each).flatMap(({ name, text }) => (possible.idleHandlers(each).some((other) => other.name === name) ? [] : text)),
  );
  // A result counts for more than a refusal, and a refusal for more than no answer.
  const progress = (answers: readonly unknown[] = []): number =>
    answers.some((value) => value !== null) ? 2 : Math.min(1, answers.length);
  const results = calls
    .filter(({ handle: { id } }) => progress(real.answers[id]) < progress(possible.answers[id]))
    .map(({ call }) => `the result of \`${call.operation}\``);
  const names = [...new Set([...handlers, ...results])];
  return names.length === 0
    ? []
    : [
        openItem(
          'abstract-coverage',
          [],
          `whether a real run reaches ${enumerated(names, maxNames)}, because only the abstraction got that far`,
        ),
      ];
}

function deploymentText({ deployments, nodes }: System, { called, members }: Deployment): string {
  const isAmbiguous = deployments.filter((other) => other.called === called).length > 1;
  const names = members.map((node) => `\`${nodes[node]?.name}\``);
  return `\`${called}\`${isAmbiguous ? ` on ${enumerated(names)}` : ''}`;
}

/** Byzantine nodes know a signature as soon as it is sent (`SeenSignatures.after`). That only adds runs, so a proof is unaffected. */
function earlyReplays({ cache, clock, found }: ExplorationResult): readonly OpenItem[] {
  const { actions, messages, outcomes } = cache;
  if (!clock) return [];
  let most = 0;
  for (const { path } of found) {
    const byzantine = path.flatMap(({ outcome }) => (outcomes.action[outcome] === actions.byzantine ? [cache.nodeOf(outcome)] : []));
    const knownAt = new Map<string, number>();
    for (const { outcome } of path) {
      const now = clock.timeOf(outcomes.moment[outcome] as number);
      const message = (outcomes.action[outcome] as number) - actions.firstMessage;
      for (const { key, signed } of byzantine.includes(messages.sender[message] ?? -1) ? signaturesOf(cache, message) : []) {
        if (!byzantine.includes(signed.signer)) most = Math.max(most, (knownAt.get(key) ?? 0) + messages.minimumLatencyOf(message) - now);
      }
      for (const sent of outcomes.emitted[outcome]?.filter((each) => byzantine.includes(messages.receiverNode(each))) ?? []) {
        const arrival = now + messages.minimumLatencyOf(sent);
        for (const { key } of signaturesOf(cache, sent)) knownAt.set(key, Math.min(arrival, knownAt.get(key) ?? arrival));
      }
    }
  }
  if (most === 0) return [];
  return [
    openItem(
      'early-replay',
      [],
      `whether the run that was found can happen on your links, because a replayed signature arrives ${formatDuration(most)} sooner than their latencies allow; a written \`adversary\` respects them`,
    ),
  ];
}

/** A run can be slightly faster than its links (`MinimumLatencies.earliest`). That only adds runs, so a proof is unaffected. */
function earlyArrivals({ cache: { actions, messages, outcomes }, clock, found }: ExplorationResult): readonly OpenItem[] {
  const { minimumLatencies } = messages;
  if (!clock || !minimumLatencies) return [];
  let most = 0;
  for (const { path } of found) {
    const inFlight: { readonly content: number; readonly sentAt: number }[] = [];
    for (const { outcome, leavesCopy } of path) {
      const now = clock.timeOf(outcomes.moment[outcome] as number);
      const message = (outcomes.action[outcome] as number) - actions.firstMessage;
      const at = inFlight.findIndex(({ content }) => content === message);
      const sent = inFlight[at];
      if (sent) {
        most = Math.max(most, sent.sentAt + messages.minimumLatencyOf(message) - now);
        if (!leavesCopy) inFlight.splice(at, 1);
      }
      for (const each of outcomes.emitted[outcome] ?? []) inFlight.push({ content: messages.contentOf(each), sentAt: now });
    }
  }
  if (most === 0) return [];
  return [
    openItem(
      'early-arrival',
      [],
      `whether the run that was found can happen on your links, because rounding to the \`step\` lets a message arrive ${formatDuration(most)} sooner than its link allows; a shorter \`step\` is more exact`,
    ),
  ];
}
