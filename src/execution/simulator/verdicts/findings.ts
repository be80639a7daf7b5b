import { judgedByGoals } from '../../../analysis/needs/judged-by-goals.ts';
import { isLibraryUri, type Span } from '../../../base/source.ts';
import { counted, formatInstant } from '../../../base/units.ts';
import type { Finding, Label } from '../../../findings/finding.ts';
import { phraseOutcome } from '../../../findings/words/headline.ts';
import type { Expectation, Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { missedGuarantee, propertiesOf } from '../cause/property.ts';
import type { RunError, Violation } from '../result.ts';
import { metricsOf } from './expectations.ts';
import { programAdvice } from './program-findings.ts';
import { seedsOf, type TalliedOutcome } from './tally.ts';
import type { BrokenProperty, FailedExpectation, ScenarioVerdicts } from './verdicts.ts';

/**
 * What CI reports about a scenario: run-time errors (DS5001, limits DS5006, programs DS5010), properties that broke (DS5002 `invariant`,
 * DS5003 `eventually`, DS5008 `leads_to`, DS5009 `always`, DS5004 `assert`), failed expectations (DS5005), and expected
 * violations that never came (DS5007).
 */
export function findingsOf(system: System, scenario: Scenario, outcomes: readonly TalliedOutcome[], report: ScenarioVerdicts): Finding[] {
  const seeds = seedsOf(outcomes);
  return [
    ...errorFindings(system, scenario, outcomes),
    ...report.brokenProperties.map((broken) => propertyFinding(system, scenario, broken, seeds)),
    ...report.failedExpectations.map((failed) => expectationFinding(scenario, failed, seeds)),
    ...report.undecidedExpectations.map((undecided) => undecidedFinding(scenario, undecided)),
  ];
}

/** Run-time errors, each at the seed in which it came first. */
export function firstErrors(outcomes: readonly TalliedOutcome[]): { error: RunError; seed: number; seeds: number }[] {
  const first = new Map<string, { error: RunError; seed: number; seeds: number }>();
  for (const { result, seeds } of outcomes) {
    const { error } = result;
    if (!error) continue;
    const key = `${error.span.uri} ${error.span.start} ${error.kind} ${error.fault}`;
    const known = first.get(key);
    if (known) known.seeds += seeds;
    else first.set(key, { error, seed: result.seed, seeds });
  }
  return [...first.values()];
}

function errorFindings(system: System, scenario: Scenario, outcomes: readonly TalliedOutcome[]): Finding[] {
  return firstErrors(outcomes).map(({ error, seed, seeds }): Finding => {
    const { span, labels } = place(system, scenario, error.span, error.deployment);
    const limit = error.kind === 'limit';
    const where = error.node ? `\`${error.node}\` at ${formatInstant(error.time)}` : formatInstant(error.time);
    return {
      code: error.fault ? 'DS5010' : limit ? 'DS5006' : 'DS5001',
      severity: 'error',
      span,
      message: `${error.message} (${where}, \`${scenario.name}\`, seed ${seed})`,
      why: limit
        ? "Every run has limits, so that a specification can't hang the tool."
        : 'After this error the node has no valid state to continue from, so the run ends.',
      help: limit ? 'Look for messages or timers that keep triggering each other, or make the scenario smaller.' : adviceFor(error),
      ...(error.fault && programAdvice[error.fault]),
      notes: [failsWith(seeds, seedsOf(outcomes))],
      labels,
      witness: { kind: 'run', scenario: scenario.name, seed, time: error.time },
    };
  });
}

/** Advice for the run-time errors of `src/compiler/runtime/failure.ts`. */
function adviceFor({ missing }: RunError): string {
  if (missing === 'key') {
    return 'Read it with a default, `m.get(k, 0)`, or check first, `if k in m { … }`. To create an entry, assign it: `m[k] = m.get(k, 0) + 1`.';
  }
  if (missing === 'index')
    return 'Indices go from 0 to `xs.size - 1`. Check the index first, or read it with `xs.get(i)`, which can be `none`.';
  return "Handle this case before the line that fails, or make sure that it can't occur.";
}

const ofProperty = {
  invariant: { code: 'DS5002', why: "An invariant must hold after every step, for all members that aren't Byzantine." },
  eventually: {
    code: 'DS5003',
    why: 'An `eventually` must come true within its time. The time counts from GST or the last fault, whichever is later.',
  },
  leads_to: {
    code: 'DS5008',
    why: 'When the left side of a `leads_to` holds, the right side must follow in time. This counts after GST and the last fault.',
  },
  always: {
    code: 'DS5009',
    why: 'An `always` must hold after every step once its `after` time is over. The time counts from GST or the last fault, whichever is later.',
  },
  assert: { code: 'DS5004', why: 'An `assert` must be true whenever its line runs.' },
} as const;

function propertyFinding(system: System, scenario: Scenario, { violation, seed, seeds }: BrokenProperty, runs: number): Finding {
  const { span, labels } = place(system, scenario, violation.span, violation.deployment);
  const { code, why } = ofProperty[violation.kind];
  const guarantee = missedGuarantee(system, violation);
  // The variables of the library's properties mean nothing to its users.
  const hidden = isLibraryUri(violation.span.uri) && violation.detail !== '' ? [violation.detail] : [];
  const told = propertyMessage(scenario, hidden.length > 0 ? { ...violation, detail: '' } : violation, seed);
  return {
    code,
    severity: 'error',
    span,
    message: `${guarantee ? `${phraseOutcome(guarantee)}. ` : ''}${told}`,
    why,
    help: guarantee
      ? adviseOnStop(system, scenario, violation)
      : `If the property should break here, add ${writeViolated(system, violation)}.`,
    notes: [failsWith(seeds, runs), ...hidden],
    labels,
    witness: { kind: 'run', scenario: scenario.name, seed, time: violation.time },
  };
}

/** For a liveness property of the library, whose name the user has never seen. */
function adviseOnStop(system: System, { expectations }: Scenario, violation: Violation): string {
  const { called } = system.deployments[violation.deployment]!;
  const lead = `If \`${called}\` may stop here, add`;
  const isOfService = ({ expect }: Expectation): boolean =>
    expect.kind === 'metric' && metricsOf(expect.condition).some((metric) => metric.kind === 'downtime' && 'service' in metric);
  const goal = judgedByGoals(system).has(called) && expectations.find(isOfService);
  if (goal) return `${lead} \`expect ${goal.text}\` to the scenario, which then judges the service instead.`;
  return `${lead} ${writeViolated(system, violation)} to the scenario. That is the library's name for the guarantee that it misses.`;
}

function writeViolated({ deployments, protocols }: System, { deployment, property }: Violation): string {
  const owners = deployments.filter(({ protocol }) => propertiesOf(protocols[protocol]!).some(({ name }) => name === property));
  return `\`expect violated(${owners.length > 1 ? `${deployments[deployment]?.called}.` : ''}${property})\``;
}

function propertyMessage(scenario: Scenario, { property, kind, time, detail }: Violation, seed: number): string {
  const run = `(\`${scenario.name}\`, seed ${seed})${detail ? `: ${detail}` : ''}`;
  const at = formatInstant(time);
  if (kind === 'eventually' || kind === 'leads_to') return `\`${property}\` hadn't happened by ${at} ${run}`;
  if (kind === 'assert') return `an assert in \`${property}\` failed at ${at} ${run}`;
  return `\`${property}\` broke at ${at} ${run}`;
}

function failsWith(seeds: number, of: number): string {
  return `fails with ${seeds} of ${counted(of, 'seed')}`;
}

function expectationFinding(scenario: Scenario, { index, detail, seed, at, hasConditionError }: FailedExpectation, seeds: number): Finding {
  const { text, span, expect } = scenario.expectations[index] as Scenario['expectations'][number];
  if (expect.kind === 'violated' || expect.kind === 'reachable') {
    const [wanted, why] =
      expect.kind === 'violated'
        ? [`\`${expect.property}\` to break`, 'The scenario expects this property to be violated. It never was']
        : [`to reach \`${expect.text}\``, 'The scenario expects this to happen. It never did'];
    return {
      code: 'DS5007',
      severity: 'error',
      span,
      message: `\`${scenario.name}\` expects ${wanted}, but it ${detail}`,
      why: `${why}, so the scenario shows nothing.`,
      help: hasConditionError
        ? 'Correct the condition, or guard the part that fails with `and`.'
        : seeds < 1000
          ? 'Try more seeds, a longer run or harsher faults, or remove the expectation.'
          : 'Use a longer run or harsher faults, or remove the expectation.',
    };
  }
  return {
    code: 'DS5005',
    severity: 'error',
    span,
    message: `expected ${text}, but ${expect.kind === 'history' && !expect.negated ? 'that fails in ' : ''}${detail}`,
    help: 'Change the system, or relax the expectation.',
    witness: seed === null ? undefined : { kind: 'run', scenario: scenario.name, seed, time: at },
  };
}

function undecidedFinding(scenario: Scenario, { index, detail, seed, at }: FailedExpectation): Finding {
  const { text, span } = scenario.expectations[index] as Scenario['expectations'][number];
  return {
    code: 'DS5006',
    // A pass would claim something that nobody has checked.
    severity: 'error',
    span,
    message: `couldn't decide ${text}: ${detail}`,
    why: 'Finding an order that explains the results is NP-complete (Papadimitriou 1979, Gibbons & Korach 1997), so the search has a limit.',
    help: 'Make fewer concurrent calls, or shorten the scenario.',
    witness: seed === null ? undefined : { kind: 'run', scenario: scenario.name, seed, time: at },
  };
}

/** A finding is shown at its own line if that is in the user's file, and otherwise at the `run` line of the protocol. */
function place(system: System, scenario: Scenario, span: Span, deployment: number): { span: Span; labels: readonly Label[] } {
  const run = system.deployments[deployment];
  if (span.uri === system.uri || !run) {
    return { span, labels: span === scenario.nameSpan ? [] : [{ span: scenario.nameSpan, message: 'in this scenario' }] };
  }
  return {
    span: run.nameSpan,
    labels: [
      { span, message: 'here' },
      { span: scenario.nameSpan, message: 'in this scenario' },
    ],
  };
}
