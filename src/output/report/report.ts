import type { ResilienceCard } from '../../analysis/checks/resilience.ts';
import type { FirstScreen } from '../../analysis/views/overview/system-overview.ts';
import type { ServiceSummary } from '../../analysis/views/summary/service-summary.ts';
import type { Span } from '../../base/source.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Result, Statement } from '../../findings/statement.ts';
import type { Alternative } from '../../language/model/alternative.ts';
import type { Schedule } from '../../language/model/builtins/schedules.ts';
import type { AcceptedGap } from '../../language/model/system-code.ts';

/** The result of a command, independent of the output format. It is the only input of every renderer. */
export interface Report {
  readonly command: 'check' | 'run' | 'test' | 'explore';
  /** Version of dsys. */
  readonly version: string;
  /** In the order in which they are shown. */
  readonly files: readonly FileReport[];
  readonly scenarios: readonly ScenarioReport[];
  /** Whether a limit or the user stopped the command before it was complete. */
  readonly stopped: 'no' | 'limit' | 'cancelled';
  /** Whether hints, risks and open promises count as broken. */
  readonly strict: boolean;
  /** Set for an audit, an exploration and a merge. They list all that they didn't check, and an open promise doesn't fail them. */
  readonly allowsOpen?: boolean;
  /** The number of inputs that could not be read. */
  readonly unread?: number;
}

export interface FileReport {
  readonly uri: string;
  /** The findings of static checks. Those of runs are in `Report.scenarios`. */
  readonly findings: readonly Finding[];
  /** The summary of the static checks. Renderers use `statementsOf`, which adds the results of the runs. */
  readonly statements: readonly Statement[];
  /** For the systems that have a table of promises. */
  readonly screens?: readonly FirstScreen[];
  /** Only for JSON and verbose text. */
  readonly cards: readonly { readonly system: string; readonly card: ResilienceCard }[];
  readonly services?: readonly { readonly system: string; readonly verdict: ServiceSummary }[];
  /** How long the check took, if it was measured. */
  readonly seconds?: number;
}

export interface ScenarioReport {
  readonly result: ScenarioResult;
  readonly alternative?: Alternative | undefined;
  /** Set if its scenario has results for several cells. */
  readonly isInGrid?: boolean | undefined;
  /** Set if other values of its `vary` may have no result, because of an error or a stop. */
  readonly missing?: Exclude<Result['kind'], 'holds'> | undefined;
  /** The command that repeats the shown run. */
  readonly repeat: string;
  /** Likewise for each seed that the findings in the terminal are about. */
  readonly repeats?: readonly string[];
  /** The `accept unchecked` lines of its system. */
  readonly acceptedGaps?: readonly AcceptedGap[];
  /** The statements about the system that limit this result. */
  readonly caveats?: readonly Statement[];
  /** Whether the system has bundles, or work for `cores`. */
  readonly modelsPerformance?: boolean;
  /** For each shrunk run, the command that runs it once its scenario has been pasted into the file. */
  readonly shrunk?: readonly string[];
  /** The number of additional runs with adversarial schedules that found no violation, if there were any. */
  readonly searched?: number | undefined;
  readonly searchedWith?: readonly Schedule[] | undefined;
  /** How long its seeds took, if it was measured. */
  readonly seconds?: number;
}

export interface Counts {
  readonly error: number;
  readonly warning: number;
  readonly information: number;
  readonly hint: number;
}

/** The other commands don't judge the promises of the check. */
export function listShownScreens({ command, files }: Report, uri: string): readonly FirstScreen[] {
  return command === 'check' || command === 'test' ? (files.find((file) => file.uri === uri)?.screens ?? []) : [];
}

/** The shrunk run for a finding, as a scenario with the command that runs it. Null if there is none. */
export function reducedRunOf(report: Report, finding: Finding): { readonly scenario: string; readonly command: string | null } | null {
  for (const { result, shrunk } of report.scenarios) {
    const index = (result.shrunk ?? []).findIndex((reduced) => reduced.finding !== null && result.findings[reduced.finding] === finding);
    const reduced = result.shrunk?.[index];
    if (reduced) return { scenario: reduced.text, command: shrunk?.[index] ?? null };
  }
  return null;
}

/** A finding, with a location in the user's own files. */
export interface ReportedFinding {
  readonly finding: Finding;
  readonly scenario: ScenarioResult | null;
  /** The finding's own span or, if that is in the library, the scenario that triggered it or the start of the checked file. */
  readonly home: Span;
}

/** All findings of a report: first those of static checks, file by file, and then those of runs. */
export function allFindings(report: Report): readonly ReportedFinding[] {
  const isOfUser = ({ span }: Finding): boolean => span.uri.startsWith('file:');
  return [
    ...report.files.flatMap(({ uri, findings }) =>
      findings.map((finding) => ({ finding, scenario: null, home: isOfUser(finding) ? finding.span : { uri, start: 0, end: 0 } })),
    ),
    ...report.scenarios.flatMap(({ result }) =>
      result.findings.map((finding) => ({ finding, scenario: result, home: isOfUser(finding) ? finding.span : result.span })),
    ),
  ];
}

export function countFindings(findings: readonly Finding[]): Counts {
  const counts = { error: 0, warning: 0, information: 0, hint: 0 };
  for (const finding of findings) counts[finding.severity]++;
  return counts;
}

/** `Bank.LeaderCrash [n = 4]` */
export function scenarioName(result: ScenarioResult): string {
  const { system, scenario, variant, schedule } = result;
  return `${system}.${scenario}${variant === null ? '' : ` [${variant}]`}${schedule ? ` (schedule ${schedule})` : ''}`;
}

export function judgeMissing(findings: readonly Finding[], stopped: Report['stopped']): ScenarioReport['missing'] {
  if (findings.some(({ severity }) => severity === 'error')) return 'breaks';
  return stopped === 'no' ? undefined : 'not-checked';
}

/** Whether it is a column of a `RunTable`. */
export function isTabled({ result, alternative, isInGrid = false }: ScenarioReport): boolean {
  return !result.explored && (isInGrid || alternative !== undefined || result.search !== undefined);
}
