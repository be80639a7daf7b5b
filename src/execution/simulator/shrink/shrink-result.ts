import type { Finding } from '../../../findings/finding.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { ScenarioResult } from '../result.ts';
import { type ScenarioSetup, setUpSeed } from '../scenario-setup.ts';
import { firstErrors } from '../verdicts/findings.ts';
import type { Tallied } from '../verdicts/tally.ts';
import { verdictsOf } from '../verdicts/verdicts.ts';
import type { RunFailure } from './failure.ts';
import type { ShrinkReport } from './report.ts';
import { type ShrinkHooks, shrink } from './shrink.ts';

export interface ShrinkOptions {
  /** The budget for shrinking all failures of a scenario, in runs. Short runs count less (see `ShrinkBudget`). */
  readonly runs: number;
  /** Whether expected violations are shrunk too. */
  readonly expected: boolean;
}

/** The budget for shrinking all failures of a scenario, in events. This takes about ten seconds. */
const maxEvents = 20_000_000;
/** Only this many failures of a scenario are shrunk, because further ones often have the same cause. */
const maxFailures = 4;

/** Shrinks the failures of a result, and adds the outcome to each finding. */
export function shrinkResult(
  setup: ScenarioSetup,
  tallied: Tallied,
  result: ScenarioResult,
  { runs, expected }: ShrinkOptions,
  hooks: ShrinkHooks = {},
): ScenarioResult {
  const failures = failuresOf(setup, tallied, expected).slice(0, maxFailures);
  const findings = [...result.findings];
  const shrunk: ShrinkReport[] = [];
  let spent = 0;
  for (const [turn, { failure, finding }] of failures.entries()) {
    if (hooks.shouldStop?.()) break;
    const share = failures.length - turn;
    const budget = { runs: Math.max(1, Math.floor((runs - spent) / share)), events: maxEvents / failures.length };
    const made = shrink(
      setUpSeed(setup, failure.seed ?? 1),
      failure,
      budget,
      hooks,
      shrunk.map(({ name }) => name),
    );
    const of = finding === null ? undefined : findings[finding];
    if (!made) continue;
    spent += made.spent;
    shrunk.push({ finding, ...made.report });
    if (of && finding !== null) findings[finding] = withScenario(of, made.report, setup.scenario);
  }
  return { ...result, findings, shrunk };
}

/** The failures in the order of the findings, each with the index of its finding. */
function failuresOf(
  { system, scenario }: ScenarioSetup,
  tallied: Tallied,
  expected: boolean,
): { failure: RunFailure; finding: number | null }[] {
  const { outcomes } = tallied;
  const report = verdictsOf(system, scenario, tallied);
  const found: RunFailure[] = [
    ...firstErrors(outcomes).map(({ error, seed }): RunFailure => ({ kind: 'error', error, seed })),
    ...report.brokenProperties.map(({ violation, seed }): RunFailure => ({ kind: 'property', violation, seed })),
    ...report.failedExpectations.map(({ index, seed }): RunFailure => ({ kind: 'expectation', index, seed })),
  ];
  const failing = found.map((failure, finding) => ({ failure, finding }));
  return expected ? [...failing, ...expectedViolations(scenario, outcomes)] : failing;
}

function expectedViolations({ expectations }: Scenario, outcomes: Tallied['outcomes']): { failure: RunFailure; finding: null }[] {
  return expectations.flatMap(({ expect }) => {
    if (expect.kind !== 'violated') return [];
    for (const { result } of outcomes) {
      const violation = result.violations.find(
        ({ property, deployment }) => property === expect.property && deployment === expect.deployment,
      );
      if (violation) return [{ failure: { kind: 'property' as const, violation, seed: result.seed }, finding: null }];
    }
    return [];
  });
}

/** Adds a quick fix that inserts the scenario of the shrunk run after the original one. */
function withScenario(finding: Finding, report: Omit<ShrinkReport, 'finding'>, scenario: Scenario): Finding {
  const { name, text, before, after } = report;
  if (JSON.stringify(before) === JSON.stringify(after)) return finding;
  const end = { uri: scenario.span.uri, start: scenario.span.end, end: scenario.span.end };
  return {
    ...finding,
    fixes: [
      ...(finding.fixes ?? []),
      { title: `Add the smallest failing run as scenario \`${name}\``, edits: [{ span: end, text: `\n\n${text}` }] },
    ],
  };
}
