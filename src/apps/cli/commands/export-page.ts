import { toStoredView } from '../../../output/editor-api/stored-run.ts';
import { PartReader } from '../../../stored/trace/read-in-parts.ts';
import { UsageError } from '../../api/exit-code.ts';
import { toolVersion } from '../../api/installation.ts';
import { pageOf } from '../html-report.ts';
import type { ExportOptions } from '../options.ts';
import { readTraceFile } from '../read-trace.ts';
import type { Terminal } from '../terminal.ts';
import { writeExport } from './export.ts';

/** `dsys export html TRACE`: the panel's page of a run, in one file. */
export function exportPage(terminal: Terminal, path: string, options: ExportOptions): void {
  const refused = (['from', 'to', 'nodes', 'limit', 'change'] as const).find((option) => options[option] !== undefined);
  if (refused) throw new UsageError(`--${refused} doesn't work with html, which shows the whole run`);
  const run = toStoredView(readTraceFile(path, new PartReader()), toolVersion());
  for (const note of run.stored?.notes ?? []) terminal.complain(`dsys: \`${path}\`: ${note}\n`);
  const title = `${run.topology.system}.${run.scenario}, seed ${run.seed}`;
  const summaries = run.summary ? [{ title, summary: run.summary }] : [];
  writeExport(terminal, [pageOf({ systems: [], summaries, run }, 'export')], options.out);
}
