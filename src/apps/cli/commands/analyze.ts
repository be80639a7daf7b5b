import { printableLine } from '../../../base/printable.ts';
import type { Finding } from '../../../findings/finding.ts';
import { isHint, markOf } from '../../../findings/mark.ts';
import type { ByKind, Statement } from '../../../findings/statement.ts';
import { isSelected } from '../../../language/model/alternative.ts';
import { expand } from '../../../language/model/expand/expand.ts';
import { displayName } from '../../../language/model/product.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { Value } from '../../../language/model/values.ts';
import { type AnalysisReport, type AnalyzedFile, besideOverviews } from '../../../output/report/analysis.ts';
import { renderAnalysisJson } from '../../../output/report/analysis-json.ts';
import { renderAnalysisMarkdown } from '../../../output/report/analysis-markdown.ts';
import { type AnalysisTextOptions, CardPrinter, renderAnalysisSummary } from '../../../output/report/analysis-text.ts';
import { addWaysOut } from '../../../output/report/gap-advice.ts';
import { judgeOverview } from '../../../output/report/judged-overview.ts';
import { chartLatency } from '../../../output/report/latency-chart.ts';
import { withFailure, withoutHints } from '../../../output/report/overview-parts.ts';
import { overviewsText } from '../../../output/report/overview-text.ts';
import { overviewText } from '../../../output/report/service-overview-text.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { statementLines } from '../../../output/report/statement-lines.ts';
import { paintedLines } from '../../../output/report/statement-text.ts';
import { failureOfMark, markOfFailure, strictFailure, strictFailureOf } from '../../../output/report/statements.ts';
import { type CheckedSystem, type CheckReport, type DeploymentCard, type GrowingCard, thorough } from '../../../pipeline/api.ts';
import { type CheckOptions, errorsIn } from '../../../pipeline/check.ts';
import { isInSystem } from '../../../pipeline/copies/owners.ts';
import { showFindings } from '../../../pipeline/copies/shown-findings.ts';
import { latencyChartsOf } from '../../../pipeline/latency-charts.ts';
import type { MappedOverview } from '../../../pipeline/mapped-overview.ts';
import { advisedOverview, type SystemOverview, systemOverview } from '../../../pipeline/overview.ts';
import type { ServiceOverview } from '../../../pipeline/services.ts';
import { summaryOf, systemSummary } from '../../../pipeline/summary.ts';
import { AnalysisClient, type OnCard } from '../../../pipeline/workers/analysis-client.ts';
import type { AnalysisRequest, AnalysisResult } from '../../../pipeline/workers/analysis-worker.ts';
import { LazyPool, playIn } from '../../api/check.ts';
import { type Checker, suggestion } from '../../api/checker.ts';
import { UsageError } from '../../api/exit-code.ts';
import { installed, toolVersion } from '../../api/installation.ts';
import { exitCodeOf } from '../exit-code-of.ts';
import type { ReportedSystem } from '../html-report.ts';
import { checkerWithMaps } from '../map-input.ts';
import type { AnalyzeOptions } from '../options.ts';
import { writePlot } from '../plot.ts';
import { showErrors } from '../show-errors.ts';
import type { Terminal } from '../terminal.ts';

/** How often the progress line is updated. */
const INTERVAL_MS = 200;
/** The width to use if stdout is not a terminal. */
const WIDTH = 100;
/** Without `--verbose`, only this many services get their cut sets. */
const maxOverviews = 3;
const defaultCutSets = 2;
const notRun = 'No scenario or exploration was run; `dsys test` runs them.';
/** The kinds of statements to print in addition to the cards, which already cover results and assumptions. */
const isBesideCards: ByKind<boolean> = { holds: false, breaks: false, assumed: false, risk: true, accepted: true, 'not-checked': true };

/** `dsys analyze FILE…` prints the overview of each system. Its details are a card for each deployment under each fault model. */
export async function analyze(terminal: Terminal, paths: readonly string[], options: AnalyzeOptions): Promise<void> {
  const checker = checkerWithMaps(paths, options);
  const analysis = new Analysis(terminal, checker, options);
  try {
    const wanted = chosen(checker, analysis.constants, options);
    for (const uri of checker.uris) await analysis.file(uri, wanted);
    if (options.plot !== undefined) {
      const sound = checker.uris.flatMap((uri) => checker.soundSystemsOf(uri)).filter((code) => wanted.has(code));
      const systems = sound.flatMap((code) => expand(code, { constants: analysis.constants }).system ?? []);
      const sheets = systems.flatMap((system) => latencyChartsOf(system, options.effort)).map(chartLatency);
      writePlot(terminal, options.plot, sheets, 'no workload calls a service whose nodes all have a `cpu`');
    }
  } finally {
    analysis.end();
  }
  const { files, stopped } = analysis;
  const { strict = false } = options;
  const statements = files.flatMap((file) => file.statements);
  const mark = files.some(({ errors }) => errors > 0) ? 'breaks' : markOf({ statements });
  const failure = failureOfMark(mark, statements, { stopped, strict });
  const report: AnalysisReport = { version: toolVersion(), effort: options.effort, mark: markOfFailure(failure), files, stopped };
  if (options.format === 'html') {
    const { htmlOf } = await import('../html-report.ts');
    terminal.print(htmlOf(analysis.systems, new SourceLocator(checker.sources), 'analyze', failure));
  } else if (options.format === 'svg') {
    const { diagramSvg } = await import('../../../output/report/diagram-svg.ts');
    terminal.print(diagramSvg(analysis.systems));
  } else terminal.print(documentOf(report, checker, terminal, options));
  for (const line of strict ? strictFailure(statements) : []) terminal.complain(`${printableLine(line)}\n`);
  process.exitCode = exitCodeOf(failure);
}

/**
 * Analyzes files one by one. Searches that go beyond those of `dsys check` run in a worker, so that the main thread can react to
 * Ctrl-C. After a stop, the remaining files are skipped.
 */
class Analysis {
  readonly files: AnalyzedFile[] = [];
  /** Only for HTML and SVG. */
  readonly systems: ReportedSystem[] = [];
  stopped: AnalysisReport['stopped'] = 'no';
  private readonly pool = new LazyPool();
  private readonly client = new AnalysisClient(installed('dist/worker/analysis.cjs'));
  readonly constants: Readonly<Record<string, Value>>;

  constructor(
    private readonly terminal: Terminal,
    private readonly checker: Checker,
    private readonly options: AnalyzeOptions,
  ) {
    // Start the worker first, so that it loads while the files are parsed.
    if (!this.isQuick || isDetailed(options)) this.client.start();
    this.constants = checker.override(options.set);
  }

  /** Whether the check and the overview have the work limits of `dsys check`. A worker would then double their cost. */
  private get isQuick(): boolean {
    return this.options.effort <= thorough;
  }

  /** A worker checks the system again, and would forget what its runs have shown. */
  private needsWorker({ system, runs }: CheckedSystem): boolean {
    return system !== null && !this.isQuick && !runs;
  }

  async file(uri: string, wanted: ReadonlySet<SystemCode>): Promise<void> {
    const { terminal, checker, options } = this;
    await this.noteInterrupt();
    if (this.stopped !== 'no') return;
    const isText = options.format === 'text';
    const isPicture = options.format === 'html' || options.format === 'svg';
    const systems = checker.soundSystemsOf(uri).filter((system) => wanted.has(system));
    const early = options.deployment === undefined ? await this.check(uri) : null;
    const overviews = early && !isPicture ? await this.overviews(early, wanted) : [];
    const places = new SourceLocator(checker.sources);
    if (isText && checker.uris.length > 1 && overviews.length > 0) terminal.print(`${printableLine(checker.sources.pathOf(uri))}\n`);
    if (isText) terminal.print(overviewsText(overviews, { ...textOptions(terminal, options), places, strict: options.strict ?? false }));
    // A system that only declares quorums has no table, so its cards are the answer.
    const hasTable = ({ name }: SystemCode): boolean => overviews.some(({ system, rows }) => system === name && rows.length > 0);
    const { services, cards } = await this.details(isPicture ? [] : systems.filter((code) => isDetailed(options) || !hasTable(code)));
    const checked = early ?? (await this.check(uri));
    const errors = checked ? errorsIn(showFindings(checked)) : checker.languageErrorsOf(uri);
    const names = new Set<string | null>([null, ...[...wanted].map(({ name }) => name)]);
    const summary = checked ? summaryOf(checked, { scenarios: 'apart', isImported: () => checker.isImported(uri) }) : [];
    const statements = addWaysOut(summary).filter(
      ({ kind, subject }) =>
        (isBesideCards[kind] || (kind === 'assumed' && services.some(({ system }) => system === subject))) && names.has(subject),
    );
    if (checked && isPicture) await this.addSystems(checked, wanted);
    const rest = statementLines(
      besideOverviews({ statements, overviews }).filter((each) => showsHints(options) || !isHint(each)),
      null,
    );
    if (isText) terminal.print(paintedLines(rest, terminal.style(options.color), options.strict ?? false));
    const hasRuns = systems.some(({ scenarios, explorations }) => scenarios.length + explorations.length > 0);
    if (isText && hasRuns && !isDetailed(options)) terminal.print(`${terminal.style(options.color).dim(notRun)}\n`);
    this.files.push({ uri, errors, overviews, services, cards, statements });
    const findings = checked ? showFindings(checked) : checker.languageFindingsOf(uri);
    const isInOverview = (finding: Finding): boolean =>
      isText && checker.systemsOf(uri).some((code) => isInSystem(code, finding) && overviews.some(({ system }) => system === code.name));
    showErrors(
      terminal,
      checker,
      findings.filter((finding) => !isInOverview(finding)),
    );
    await this.noteInterrupt();
  }

  private async noteInterrupt(): Promise<void> {
    if (this.stopped === 'no' && (await this.terminal.isInterrupted())) this.stopped = 'cancelled';
  }

  private async addSystems({ systems, ...report }: CheckReport, wanted: ReadonlySet<SystemCode>): Promise<void> {
    for (const checked of systems.filter((each) => wanted.has(each.code))) {
      if (this.stopped !== 'no') break;
      const view = await this.view({ ...report, systems }, checked);
      if (!view) continue;
      const overview = judgeOverview(view.overview, { ...report, systems }, checked);
      this.systems.push({ ...view, overview, system: checked.system });
    }
    // The overview of a system that can't be checked has the errors of its file.
    if (systems.some(({ code, system }) => system === null && wanted.has(code))) return;
    const inSystems = new Set(systems.flatMap(({ findings }) => findings.map(({ message }) => message)));
    const { withoutSystem } = await import('../html-report.ts');
    this.systems.push(...withoutSystem({ uri: report.uri, findings: report.findings.filter(({ message }) => !inSystems.has(message)) }));
  }

  private async view({ systems, ...report }: CheckReport, checked: CheckedSystem): Promise<MappedOverview | null | undefined> {
    if (!checked.system) return { overview: systemOverview({ ...report, systems }, checked), map: null };
    if (this.needsWorker(checked)) return (await this.ask('view', checked.code, { report }))?.view;
    const { advisedMappedOverview } = await import('../../../pipeline/mapped-overview.ts');
    return advisedMappedOverview({ ...report, systems }, checked, this.checkOptions);
  }

  private async overviews({ systems, ...report }: CheckReport, wanted: ReadonlySet<SystemCode>): Promise<SystemOverview[]> {
    const overviews: SystemOverview[] = [];
    for (const checked of systems.filter(({ code }) => wanted.has(code))) {
      if (this.stopped !== 'no') break;
      const overview = await this.overview({ ...report, systems }, checked);
      if (!overview) continue;
      const statements = summarize({ ...report, systems }, checked);
      const shown = showsHints(this.options) ? overview : withoutHints(overview, statements);
      overviews.push(
        withFailure(judgeOverview(shown, { ...report, systems }, checked), this.options.strict ? strictFailureOf(statements) : null),
      );
    }
    return overviews;
  }

  private async overview({ systems, ...report }: CheckReport, checked: CheckedSystem): Promise<SystemOverview | null | undefined> {
    if (this.needsWorker(checked)) return (await this.ask('overview', checked.code, { report }))?.overview;
    return advisedOverview({ ...report, systems }, checked, this.checkOptions);
  }

  private get checkOptions(): CheckOptions {
    return { constants: this.constants, effort: this.options.effort, getWorkspace: this.checker.getWorkspace };
  }

  /** The cut sets and fixes of services, and the cards of deployments. As text, each is printed as soon as it is ready. */
  private async details(systems: readonly SystemCode[]): Promise<Pick<AnalyzedFile, 'services' | 'cards'>> {
    const { terminal, options } = this;
    const cards: DeploymentCard[] = [];
    const printer = options.format === 'text' ? new CardPrinter(textOptions(terminal, options)) : null;
    const take = (card: DeploymentCard | GrowingCard): void => {
      if (!('open' in card)) cards.push(card);
      if (printer !== null) terminal.print(printer.print(card));
    };
    const services: ServiceOverview[] = [];
    for (const code of systems) {
      const hasServices = this.stopped === 'no' && code.services.length > 0 && options.deployment === undefined;
      const overviews = hasServices ? ((await this.ask('services', code))?.overviews ?? []) : [];
      services.push(...overviews);
      if (printer !== null) terminal.print(overviewText(overviews, textOptions(terminal, options)));
      // `--cut-sets` alone asks only for the services.
      if (overviews.length > 0 && !options.verbose && printer !== null) continue;
      if (this.stopped === 'no') await this.ask('cards', code, { take });
      if (this.stopped === 'no' && options.deployment === undefined) await this.ask('explored', code, { take });
    }
    if (printer !== null) terminal.print(printer.end());
    return { services, cards };
  }

  end(): void {
    this.client.close();
    this.pool.close();
  }

  /** Checks a file as `dsys check` does. Returns null if the analysis was stopped. */
  private async check(uri: string): Promise<CheckReport | null> {
    const report = await this.checkSystems(uri);
    if (!report) return null;
    const { checker, terminal } = this;
    const checked = this.options.strict ? await checker.vary(report, false) : report;
    return checker.addRuns(checked, 'check', playIn(this.pool.open, terminal, `analyzing ${checker.sources.pathOf(uri)}`));
  }

  private async checkSystems(uri: string): Promise<CheckReport | null> {
    const { checker } = this;
    if (this.isQuick) return this.stopped === 'no' ? checker.check(uri, this.options.effort) : null;
    const systems: CheckedSystem[] = [];
    for (const code of checker.soundSystemsOf(uri)) {
      const check = this.stopped === 'no' ? ((await this.ask('check', code))?.check ?? null) : null;
      if (check === null) return null;
      systems.push({ code, system: expand(code, { constants: this.constants }).system, runnable: false, ...check });
    }
    return checker.reportWith(uri, systems);
  }

  private async ask(
    kind: AnalysisRequest['kind'],
    code: SystemCode,
    { take, report }: { readonly take?: OnCard; readonly report?: AnalysisRequest['report'] } = {},
  ): Promise<AnalysisResult | null> {
    const { terminal, constants, options } = this;
    const { signal } = terminal;
    const cancel = (): void => this.client.cancel();
    signal.addEventListener('abort', cancel);
    const progress = setInterval(() => terminal.progress.update(`analyzing ${code.name}`), INTERVAL_MS);
    try {
      const mostOverviews = options.format === 'text' && !options.verbose ? maxOverviews : undefined;
      const only = options.deployment === undefined ? {} : { protocol: options.deployment };
      const answer = await this.client.ask(
        {
          kind,
          code,
          files: this.checker.getWorkspace().snapshot(code.uri),
          constants,
          effort: options.effort,
          cutSetSize: options.cutSets ?? defaultCutSets,
          ...(report && { report }),
          mostOverviews,
          growing: options.format === 'text',
          ...only,
        },
        take,
      );
      if (answer.kind === 'stopped') this.stopped = answer.why === 'memory' ? 'limit' : 'cancelled';
      await this.noteInterrupt();
      return answer.kind === 'done' ? answer : null;
    } finally {
      clearInterval(progress);
      signal.removeEventListener('abort', cancel);
    }
  }
}

function summarize(report: CheckReport, checked: CheckedSystem): Statement[] {
  return addWaysOut(systemSummary(report, checked, { scenarios: 'apart' }));
}

function showsHints({ verbose, strict, format }: AnalyzeOptions): boolean {
  return verbose || strict === true || format === 'json';
}

/** The systems that the options select. An unknown name is a usage error. */
function chosen(
  checker: Checker,
  constants: Readonly<Record<string, Value>>,
  { system, deployment }: AnalyzeOptions,
): ReadonlySet<SystemCode> {
  const all = checker.uris.flatMap((uri) => checker.systemsOf(uri));
  const named = all.filter((code) => isSelected(code, system));
  if (named.length === 0 && system !== undefined && all.length > 0) {
    throw new UsageError(
      `unknown system \`${system}\`${suggestion(
        system,
        all.map(({ name }) => name),
      )}`,
    );
  }
  if (deployment === undefined) return new Set(named);
  const sound = new Set(checker.uris.flatMap((uri) => checker.soundSystemsOf(uri)));
  const expanded = named.flatMap((code) => (sound.has(code) ? (expand(code, { constants }).system ?? []) : []));
  const protocols = expanded.flatMap((each) => each.deployments.map(({ protocol }) => displayName(each.protocols[protocol])));
  if (expanded.length > 0 && !protocols.includes(deployment))
    throw new UsageError(`no system runs \`${deployment}\`${suggestion(deployment, protocols)}`);
  return new Set(named);
}

function textOptions(terminal: Terminal, { color, verbose }: AnalyzeOptions): AnalysisTextOptions {
  return { style: terminal.style(color), verbose, width: Math.min(terminal.width ?? WIDTH, 300) };
}

/** Whether the details follow the overviews. Options that select a detail imply them. */
function isDetailed({ verbose, format, deployment, cutSets }: AnalyzeOptions): boolean {
  return verbose || format === 'json' || deployment !== undefined || cutSets !== undefined;
}

function documentOf(report: AnalysisReport, checker: Checker, terminal: Terminal, options: AnalyzeOptions): string {
  const { format, color, verbose } = options;
  if (format === 'json') return renderAnalysisJson(report, checker.sources);
  if (format === 'markdown') return renderAnalysisMarkdown(report, checker.sources, verbose);
  return renderAnalysisSummary(report, terminal.style(color), isDetailed(options));
}
