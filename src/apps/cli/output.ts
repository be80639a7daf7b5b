import type { Finding } from '../../findings/finding.ts';
import { briefFindings, foldRepeats } from '../../output/report/brief-findings.ts';
import { briefRunFindings, isToldByFinding } from '../../output/report/brief-run.ts';
import type { FindingLayout } from '../../output/report/finding-text.ts';
import { renderFinding, renderRepeats } from '../../output/report/finding-text.ts';
import { renderGithub } from '../../output/report/github.ts';
import { renderJson } from '../../output/report/json.ts';
import { renderJunit } from '../../output/report/junit.ts';
import { type FileReport, isTabled, type Report, type ScenarioReport } from '../../output/report/report.ts';
import { renderMarkdown } from '../../output/report/report-markdown.ts';
import { renderRunsCsv } from '../../output/report/run-rows.ts';
import { listRunTables, renderRunTable } from '../../output/report/run-table.ts';
import { markOfScenario } from '../../output/report/scenario-mark.ts';
import { renderScenario, renderScenarioBriefly } from '../../output/report/scenario-text.ts';
import { SourceLocator, type Sources } from '../../output/report/sources.ts';
import { renderStatements } from '../../output/report/statement-text.ts';
import { failureOf } from '../../output/report/statements.ts';
import { isShown, renderCards, renderSummary, type TextOptions } from '../../output/report/text.ts';
import { pages } from '../api/installation.ts';
import { Results } from '../api/results.ts';
import { exitCodeOf } from './exit-code-of.ts';
import type { CommonOptions, Format } from './options.ts';
import type { Terminal } from './terminal.ts';
import { refuseUnwritable, writeWhole } from './whole-file.ts';

const runsToLookAt = 1_000;

interface OwnText {
  /** Replaces all text, which is then printed at the end. */
  readonly renderText?: ((report: Report, options: TextOptions) => string) | undefined;
}

/** Prints a command's results. Text is printed immediately; every other format is printed as one document at the end. */
export class Output extends Results {
  private readonly places: SourceLocator;
  /** The results whose table hasn't been printed yet. */
  private readonly tabled: ScenarioReport[] = [];
  private readonly explained: Set<string> = new Set();
  private readonly text: TextOptions | null;

  constructor(
    private readonly terminal: Terminal,
    command: Report['command'],
    sources: Sources,
    private readonly options: Omit<CommonOptions, 'set'> &
      Pick<TextOptions, 'isOneSystem' | 'judgedFiles'> &
      Pick<Report, 'allowsOpen'> &
      OwnText,
    /** Set by the commands that offer HTML. */
    private readonly html?: (report: Report, places: SourceLocator) => Promise<string>,
  ) {
    super(command, options.allowsOpen);
    this.places = new SourceLocator(sources);
    for (const { path } of options.report) refuseUnwritable(path, 'the report to ');
    const { verbose, quiet, isOneSystem, judgedFiles } = options;
    this.text =
      options.format === 'text'
        ? { style: terminal.style(options.color), verbose, brief: command === 'test', quiet, isOneSystem, judgedFiles }
        : null;
  }

  /** The maximum number of runs that a result lists. JSON and CSV list all of them. */
  get runsListed(): number | undefined {
    return this.has('json') || this.has('csv') ? undefined : runsToLookAt;
  }

  override get showsCards(): boolean {
    return this.has('json') || this.text?.verbose === true;
  }

  override get hidesHints(): boolean {
    return this.text?.verbose === false && this.options.report.length === 0;
  }

  has(wanted: Format): boolean {
    return [this.options, ...this.options.report].some(({ format }) => format === wanted);
  }

  override file(file: FileReport): void {
    super.file(file);
    if (!this.text) return;
    this.printFindings(file);
    if (this.text.verbose) this.terminal.print(renderCards(file, this.text.style));
  }

  override late(uri: string, findings: readonly Finding[]): void {
    super.late(uri, findings);
    this.printFindings({ findings });
  }

  override scenario(scenario: ScenarioReport): void {
    super.scenario(scenario);
    const { text, command } = this;
    if (!text) return;
    const { result } = scenario;
    if (isTabled(scenario)) {
      this.tabled.push(scenario);
      if (!text.verbose && !this.isNews(scenario)) return;
    }
    const findings = this.renderFindings(text.verbose ? result.findings : briefRunFindings(result));
    if (!text.verbose && !result.passed && isToldByFinding(result)) {
      this.terminal.print(`${renderScenario(scenario, this.places, text.style, false, findings)}\n`);
      return;
    }
    if (command === 'test' && result.passed && !text.verbose) {
      if (!text.quiet) this.terminal.print(renderScenarioBriefly(scenario, text.style));
    } else if (!text.quiet || !result.passed) {
      this.terminal.print(`${renderScenario(scenario, this.places, text.style, text.verbose)}${command === 'test' ? '' : '\n'}`);
    }
    if (findings) this.terminal.print(findings);
  }

  /** A table has all the rest. Of the cells of a grid that fail in the same way, only the first is explained. */
  private isNews(scenario: ScenarioReport): boolean {
    const { result, isInGrid } = scenario;
    const mark = markOfScenario(scenario) ?? 'holds';
    if (mark === 'holds' && result.findings.length === 0) return false;
    const key = JSON.stringify([result.uri, result.system, result.scenario, mark, result.findings.map(({ code, span }) => [code, span])]);
    const isExplained = isInGrid && this.explained.has(key);
    this.explained.add(key);
    return !isExplained;
  }

  printTables(): void {
    const { text } = this;
    if (!text || text.quiet) return;
    for (const table of listRunTables(this.tabled.splice(0))) this.terminal.print(`${renderRunTable(table, text.style)}\n`);
  }

  /** Writes the summary and the documents, and returns the exit code. */
  async finish(unread = 0): Promise<number> {
    this.printTables();
    const report = this.report(this.options.strict, unread);
    const listing = this.withRanFile(report);
    this.terminal.print(await this.document(this.text ? report : listing, this.options.format));
    for (const { format, path } of this.options.report) writeWhole(path, await this.document(listing, format), 'the report to ');
    return exitCodeOf(failureOf(report));
  }

  private async document(report: Report, format: Format): Promise<string> {
    switch (format) {
      case 'text':
        if (!this.text) return '';
        if (this.options.renderText) return this.options.renderText(report, this.text);
        return `${renderStatements(report, this.places, this.text)}${this.text.quiet ? '' : renderSummary(report, this.text)}`;
      case 'json':
        return renderJson(report, this.places);
      case 'sarif':
        // Imported lazily, because its fingerprints need `node:crypto`, which is slow to load.
        return (await import('../../output/report/sarif.ts')).renderSarif(report, this.places, (code) => pages.text(code));
      case 'junit':
        return renderJunit(report, this.places);
      case 'github':
        return renderGithub(report, this.places);
      case 'html':
        return this.html?.(report, this.places) ?? '';
      case 'csv':
        return renderRunsCsv(report);
      case 'markdown':
        return renderMarkdown(report, this.places);
    }
  }

  private printFindings({ findings }: Pick<FileReport, 'findings'>): void {
    const text = this.renderFindings(findings);
    if (text) this.terminal.print(text);
  }

  private renderFindings(findings: readonly Finding[]): string {
    const { text } = this;
    if (!text || this.options.renderText) return '';
    const wanted = (text.verbose ? findings : briefFindings(findings)).filter((finding) => isShown(finding, text));
    const { shown, folded } = text.verbose ? { shown: wanted, folded: [] } : foldRepeats(wanted);
    const layout: FindingLayout = { form: text.verbose ? 'full' : 'brief', width: this.terminal.width };
    return [
      ...shown.map((finding) => renderFinding(finding, this.places, text.style, layout)),
      ...folded.map((repeats) => renderRepeats(repeats, this.places, text.style)),
    ].join('');
  }
}
