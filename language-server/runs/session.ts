import type { Diagnostic } from 'vscode-languageserver';
import { LineIndex, type Span } from '../../src/base/source.ts';
import type { Steps } from '../../src/base/steps.ts';
import type { Finding, Severities } from '../../src/findings/finding.ts';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import type { Declaration } from '../../src/language/frontend/elaborate/context.ts';
import type { Pages } from '../../src/language/frontend/pages.ts';
import type { Workspace } from '../../src/language/frontend/workspace.ts';
import type { Basis } from '../../src/output/editor-api/basis.ts';
import type { CheckReport } from '../../src/pipeline/api.ts';
import { type CheckOptions, type CheckStep, checkFile, checkInSteps } from '../../src/pipeline/check.ts';
import { showFindings } from '../../src/pipeline/copies/shown-findings.ts';
import type { LinesOf } from '../host/convert.ts';
import { toDiagnostic, touches } from '../host/convert.ts';
import { StepwiseChecks } from '../state/stepwise-check.ts';
import { type Surroundings, Versions } from '../state/versions.ts';
import type { LastRun } from './last-run.ts';

const noSurroundings: Surroundings = { severitiesOf: () => undefined, versionOfManifest: () => undefined, versionOfProgram: () => '' };

/** The state that all features share: the workspace and the results computed from it. Only `FileChanges` changes the texts. */
export class Session {
  /** Numbers the edited copies of files that runs use. */
  copies = 0;
  readonly stepwise: StepwiseChecks = new StepwiseChecks((uri) => this.advance(uri));
  readonly versions: Versions;
  private reports = new WeakMap<CheckedFile, CheckReport>();
  /** The checks that have begun, but not ended. */
  private paused = new WeakMap<CheckedFile, Steps<CheckStep, CheckReport>>();
  private readonly foreignLines = new Map<string, { text: string; lines: LineIndex }>();
  private readonly runs = new Map<string, { readonly basis: Basis; readonly run: LastRun }>();

  constructor(
    readonly workspace: Workspace,
    /** All known files: open ones and those of the workspace's folders. */
    readonly files: () => Iterable<string>,
    readonly pages: Pages,
    private readonly surroundings: Surroundings = noSurroundings,
    /** Whether the editor has the panel, so that it needs no reasons beside the text. */
    readonly hasPanel: () => boolean = () => false,
  ) {
    this.versions = new Versions(workspace, surroundings);
  }

  /** The severity overrides from `dsys.json`. */
  readonly severitiesOf = (uri: string): Severities | undefined => this.surroundings.severitiesOf(uri);

  /** The file's syntax, names and types. */
  file(uri: string): CheckedFile {
    return this.workspace.check(uri);
  }

  /** Checks the file as if it had different text. Completion uses this to insert a name at the cursor. */
  fileAs(uri: string, text: string): CheckedFile {
    // Use a URI in the same folder, so that relative imports resolve to the same files.
    const neighbour = `${uri}~`;
    this.workspace.setText(neighbour, text);
    const file = this.workspace.check(neighbour);
    this.workspace.delete(neighbour);
    return file;
  }

  /** The full check, at first without quick fixes. It is cached until the file or one of its imports changes. */
  report(uri: string): CheckReport {
    const file = this.file(uri);
    while (!this.reports.has(file)) this.advance(uri);
    return this.reports.get(file) as CheckReport;
  }

  /** Takes one step of the check. Returns the next one, or null once the report is complete. */
  advance(uri: string): CheckStep | null {
    const file = this.file(uri);
    if (this.reports.has(file)) return null;
    const steps = this.paused.get(file) ?? checkInSteps(this.workspace, uri, this.optionsFor(uri));
    // A check that throws starts again the next time.
    this.paused.delete(file);
    const next = steps.next();
    if (next.done) this.reports.set(file, next.value);
    else this.paused.set(file, steps);
    return next.done ? null : next.value;
  }

  /** Adds the quick fixes to the report, for a user who asks before the background analysis has found them. */
  findFixes(uri: string): void {
    if (!this.report(uri).systems.some(({ lacksFixes }) => lacksFixes)) return;
    this.improve(uri, checkFile(this.workspace, uri, { ...this.optionsFor(uri), fixes: true }));
  }

  private optionsFor(uri: string): CheckOptions {
    return { severities: this.severitiesOf(uri), fixes: false };
  }

  /** Whether `report` can return quickly from cached results. */
  isReportAtHand(uri: string): boolean {
    const file = this.file(uri);
    return this.reports.has(file) || (!this.paused.has(file) && this.advance(uri) === null);
  }

  /** Invalidates all reports, after a change to something other than the texts, such as the configuration. */
  forgetReports(): void {
    this.reports = new WeakMap();
    this.paused = new WeakMap();
  }

  /** Replaces the report of the current text with a more thorough one. */
  improve(uri: string, report: CheckReport): void {
    this.reports.set(this.file(uri), report);
  }

  /** Lines of any file that a span may point into, the library's too. */
  readonly linesOf: LinesOf = (uri) => {
    const text = this.workspace.text(uri);
    if (text === undefined) return undefined;
    const known = this.foreignLines.get(uri);
    if (known?.text === text) return known.lines;
    const lines = new LineIndex(text);
    this.foreignLines.set(uri, { text, lines });
    return lines;
  };

  rememberRun(basis: Basis, system: string, scenario: string, run: LastRun): void {
    this.runs.set(`${basis.files[0].file} ${system} ${scenario}`, { basis, run });
  }

  /** The result of the last run, if it is current. */
  runOf(uri: string, system: string, scenario: string): LastRun | undefined {
    const known = this.runs.get(`${uri} ${system} ${scenario}`);
    return known && this.versions.isCurrent(known.basis) ? known.run : undefined;
  }

  /** The files whose results depend on a program. */
  listFilesWithPrograms(): string[] {
    return [...this.runs.values()].flatMap(({ basis }) => (basis.programs.length > 0 ? basis.files[0].file : []));
  }

  /** All findings of a file, from its check and from the last runs of its scenarios. */
  findings(uri: string): readonly Finding[] {
    const report = this.report(uri);
    const ofRuns = report.systems.flatMap(({ code }) =>
      [...code.scenarios, ...code.explorations].flatMap(({ name }) => this.runOf(uri, code.name, name)?.findings ?? []),
    );
    return [...showFindings(report), ...ofRuns];
  }

  diagnosticOf(finding: Finding): Diagnostic | undefined {
    return toDiagnostic(finding, this.linesOf, this.pages, this.hasPanel() ? 'panel' : 'hover');
  }

  /** The word at an offset that declares or uses a name. */
  nameAt(uri: string, offset: number): { readonly span: Span; readonly declaration: Declaration } | undefined {
    const file = this.file(uri);
    const holds = (span: Span) => span.uri === uri && touches(span, offset);
    const use = file.uses.find(({ span }) => holds(span));
    if (use) return use;
    const declaration = file.declarations.find(({ nameSpan }) => holds(nameSpan));
    return declaration && { span: declaration.nameSpan, declaration };
  }
}

/** Whether two declarations are the same place in the same file. */
export function sameDeclaration(a: Declaration, b: Declaration): boolean {
  return a.uri === b.uri && a.nameSpan.start === b.nameSpan.start && a.name === b.name && a.kind === b.kind;
}
