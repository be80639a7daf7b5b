import { fileURLToPath } from 'node:url';
import { jsonText } from '../../../base/printable.ts';
import { counted } from '../../../base/units.ts';
import { withEdits } from '../../../findings/edits.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { chartDesign } from '../../../output/report/design-chart.ts';
import { renderDesign } from '../../../output/report/design-text.ts';
import type { DesignedSystem } from '../../../pipeline/design.ts';
import { AnalysisClient } from '../../../pipeline/workers/analysis-client.ts';
import { Checker, suggestion } from '../../api/checker.ts';
import { ExitCode, UsageError } from '../../api/exit-code.ts';
import { isInput, singleFile } from '../../api/files.ts';
import { installed, toolVersion } from '../../api/installation.ts';
import type { DesignOptions } from '../options.ts';
import { writePlot } from '../plot.ts';
import { rewrite } from '../rewrite.ts';
import { listErrors } from '../show-errors.ts';
import type { Terminal } from '../terminal.ts';

/** The width to use if stdout is not a terminal. */
const WIDTH = 100;

/** `dsys design FILE`: the best quorums for the nodes of a system. */
export async function design(terminal: Terminal, file: string, options: DesignOptions): Promise<void> {
  const checker = new Checker([singleFile(file, options.stdinFilename)]);
  const [uri = ''] = checker.uris;
  const constants = checker.override(options.set);
  const path = checker.sources.pathOf(uri);
  const report = checker.check(uri, 1);
  const systems = report.systems.filter(({ system }) => system !== null).map(({ code }) => code);
  if (systems.length < Math.max(1, report.systems.length))
    throw new UsageError(listErrors(checker, report.findings).join('\n') || `${path} has no system`);
  const code = chosen(systems, options.system, path);
  const client = new AnalysisClient(installed('dist/worker/analysis.cjs'));
  terminal.signal.addEventListener('abort', () => client.cancel());
  const progress = setInterval(() => terminal.progress.update(`designing quorums for ${code.name}`), 200);
  try {
    const answer = await client.ask({ kind: 'design', code, constants, effort: options.effort, wish: designRequestOf(options) });
    if (answer.kind === 'stopped' || answer.design === null) {
      terminal.complain(`dsys: stopped${answer.kind === 'stopped' && answer.why === 'memory' ? ': out of memory' : ''}\n`);
      process.exitCode = ExitCode.stopped;
      return;
    }
    if ('refused' in answer.design) throw new UsageError(answer.design.refused);
    const { design: found } = answer.design;
    terminal.print(documentOf(found, path, terminal, options));
    if (options.plot !== undefined) plot(terminal, options.plot, found);
    if (options.fix) fix(terminal, uri, path, checker.sources.textOf(uri) ?? '', found);
    if (found.best === null) process.exitCode = found.isProved ? ExitCode.specification : ExitCode.stopped;
  } finally {
    clearInterval(progress);
    client.close();
  }
}

function chosen(systems: readonly SystemCode[], name: string | undefined, path: string): SystemCode {
  const names = systems.map((system) => system.name);
  const found = systems.filter((system) => name === undefined || system.name === name);
  const [first, second] = found;
  if (first === undefined && name === undefined) throw new UsageError(`${path} has no system`);
  if (first === undefined) throw new UsageError(`${path} has no system \`${name}\`${suggestion(name ?? '', names)}`);
  if (second !== undefined) throw new UsageError(`${path} has several systems; name one with --system: ${names.join(', ')}`);
  return first;
}

function designRequestOf(options: DesignOptions) {
  const { survive, surviveZones } = options;
  return {
    goal: options.goal,
    workload: options.reads,
    minThroughput: options.minThroughput ?? null,
    maxLatency: options.maxLatency ?? null,
    maxNodes: options.maxNodes ?? null,
    spare: options.spare,
    survive: survive === undefined && surviveZones === undefined ? null : { nodes: survive ?? null, zones: surviveZones ?? null },
    from: options.from ?? null,
    quorums: options.quorums ?? null,
    nodes: options.nodes ?? [],
  };
}

function documentOf(found: DesignedSystem, path: string, terminal: Terminal, options: DesignOptions): string {
  const { format, color } = options;
  if (format === 'text') return renderDesign(found, designRequestOf(options), terminal.style(color), terminal.width ?? WIDTH);
  const { edits: _, ...design } = found;
  return `${jsonText({ format: 'dsys-design', version: 1, tool: { name: 'dsys', version: toolVersion() }, path, ...design }, 2)}\n`;
}

function plot(terminal: Terminal, path: string, found: DesignedSystem): void {
  const sheet = chartDesign(found);
  writePlot(terminal, path, sheet.series.length > 0 ? [sheet] : [], 'no quorums meet the request');
}

/** Replaces the file's quorums with the designed ones. */
function fix(terminal: Terminal, uri: string, path: string, text: string, { edits, breaks, replaces, best }: DesignedSystem): void {
  if (best === null) return;
  if (breaks.length > 0)
    throw new UsageError(`didn't change ${path}: with these quorums it would have ${counted(breaks.length, 'more error')}`);
  if (replaces === null) {
    throw new UsageError(
      `didn't change ${path}: it has no quorums to replace; paste the lines into the system and use them, or name two with --quorums`,
    );
  }
  if (isInput(uri)) throw new UsageError("can't change standard input; name a file");
  if (edits.some(({ span }) => span.uri !== uri)) throw new UsageError(`didn't change ${path}: its quorums are in another file`);
  const changed = withEdits(text, edits);
  if (changed !== text) rewrite(fileURLToPath(uri), text, changed);
  terminal.complain(`dsys: ${path}: ${changed === text ? 'already has these quorums' : `replaced ${replaces.join(' and ')}`}\n`);
}
