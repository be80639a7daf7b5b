import { type CheckedChange, checkChange } from '../../../analysis/checks/changes/index.ts';
import { jsonText, printableLine } from '../../../base/printable.ts';
import { contains } from '../../../base/source.ts';
import { counted, formatDuration } from '../../../base/units.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { renderChecklist } from '../../../output/report/checklist.ts';
import { renderFinding } from '../../../output/report/finding-text.ts';
import type { PlanReport } from '../../../output/report/json-report.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { plain } from '../../../output/report/style.ts';
import { type RunRequest, thorough } from '../../../pipeline/api.ts';
import { errorsIn } from '../../../pipeline/check.ts';
import { showFindings } from '../../../pipeline/copies/shown-findings.ts';
import type { SimulatedStep } from '../../../pipeline/simulate-change.ts';
import { Checker, suggestion } from '../../api/checker.ts';
import { ExitCode, UsageError } from '../../api/exit-code.ts';
import { singleFile } from '../../api/files.ts';
import { toolVersion } from '../../api/installation.ts';
import type { ExportOptions, PlanOptions } from '../options.ts';
import type { Terminal } from '../terminal.ts';
import { writeWhole } from '../whole-file.ts';

interface Chosen extends CheckedChange {
  readonly code: SystemCode;
}

/** `dsys plan FILE [CHANGE]`: the steps of each change, and with `--simulate` the runs that test them. */
export async function plan(terminal: Terminal, file: string, name: string | undefined, options: PlanOptions): Promise<void> {
  const misplaced = (['runs', 'jobs'] as const).find((option) => options[option] !== undefined);
  if (misplaced && !options.simulate) throw new UsageError(`--${misplaced} works only with --simulate`);
  const isJson = options.format === 'json';
  const say = (text: string): void => void (isJson || terminal.print(`${printableLine(text)}\n`));
  const { changes, errors, constants } = chosenChanges(terminal, file, name, options);
  const simulation = options.simulate
    ? {
        ...(await import('../../../pipeline/simulate-change.ts')),
        ...(await import('../../api/simulate.ts')),
        ...(await import('../simulated-steps.ts')),
      }
    : null;
  const pool = simulation?.simulationPool(options.jobs);
  const reported: PlanReport['changes'][number][] = [];
  try {
    for (const { code, verdict, findings, plan } of changes) {
      const { name, isSafe, headline, assumed, notChecked } = verdict;
      if (reported.length > 0) say('');
      say(`${headline}.`);
      const steps: PlanReport['changes'][number]['steps'][number][] = [];
      const request = simulation?.requestOf(code, name, { constants, runs: options.runs ?? 1, trace: false });
      const simulated = pool && request && plan && simulation?.simulateSteps(terminal, pool, request, name, plan);
      for (const [index, step] of verdict.steps.entries()) {
        const { text, exposure, accepted } = step;
        say(`  ${index + 1}. ${text}${exposure === null ? '' : ' (exposed)'}`);
        if (exposure !== null && exposure !== headline) say(`     ${exposure}.${accepted === null ? '' : ` Accepted: ${accepted}`}`);
        const ran = (await simulated?.next())?.value;
        steps.push({ ...step, simulation: ran ? { runs: ran.runs, agreement: ran.agreement, text: runsText(ran) } : null });
        if (ran) say(`     ${counted(ran.runs, 'run')}: ${runsText(ran)}.`);
      }
      const agreements = steps.flatMap((step) => step.simulation?.agreement ?? []);
      const help = [
        ...findings.flatMap(({ code, severity, message }) => (code === 'DS3950' && severity === 'warning' ? message : [])),
        ...new Set(findings.flatMap(({ severity, help }) => (severity === 'error' || severity === 'warning' ? (help ?? []) : []))),
      ];
      const notSimulated = simulation && plan ? simulation.notSimulated(plan) : null;
      help.flatMap((text) => text.split('\n')).forEach(say);
      if (agreements.length > 0 && agreements.every((each) => each === 'agrees')) say('The runs agree with the check.');
      if (assumed.length > 0) say(`Assumed: ${assumed.join('; ')}.`);
      if (plan !== null && notChecked.length > 0) say(`Not checked: ${notChecked.join('; ')}.`);
      if (notSimulated) say(`Not simulated: ${notSimulated.join('; ')}.`);
      if (errorsIn(findings) > 0 || agreements.includes('contradicts')) fail(ExitCode.specification);
      else if (notChecked.length > 0 || agreements.includes('undecided')) fail(ExitCode.stopped);
      reported.push({ system: code.name, name, isSafe, headline, help, steps, assumed, notChecked, notSimulated });
    }
  } finally {
    pool?.close();
  }
  const stopped = terminal.signal.aborted ? 'cancelled' : 'no';
  if (stopped !== 'no') fail(ExitCode.stopped);
  if (!isJson) return;
  const tool = { name: 'dsys', version: toolVersion() } as const;
  terminal.print(`${jsonText({ format: 'dsys-plan', version: 1, tool, stopped, errors, changes: reported } satisfies PlanReport, 2)}\n`);
}

function runsText({ agreement, failure, longestPause, doubt }: SimulatedStep): string {
  if (agreement === 'contradicts') return `${failure}, which the check didn't predict`;
  if (agreement === 'undecided') return `undecided, because ${doubt}`;
  if (agreement === 'not-reproduced') return 'none shows this stop, but runs inject only crashes and outages, so the finding stands';
  return failure ?? `all recover, after at most ${formatDuration(longestPause)}`;
}

/** `dsys export checklist FILE` */
export function exportChecklist(terminal: Terminal, file: string, options: ExportOptions): void {
  const other = (['from', 'to', 'nodes', 'limit'] as const).find((option) => options[option] !== undefined);
  if (other !== undefined) throw new UsageError(`--${other} works only with traces`);
  const { changes } = chosenChanges(terminal, file, options.change, { set: [] });
  for (const { verdict, findings, plan } of changes) {
    if (plan !== null && errorsIn(findings) === 0) continue;
    terminal.complain(`dsys: ${plan === null ? `\`${verdict.name}\` has no checklist. ` : ''}${printableLine(verdict.headline)}\n`);
    fail(ExitCode.specification);
  }
  const text = changes.flatMap(({ code, verdict, plan }) => (plan === null ? [] : renderChecklist(code.name, verdict))).join('\n');
  if (options.out === undefined || text === '') terminal.print(text);
  else writeWhole(options.out, text);
}

/** A problem in the specification takes precedence over an incomplete answer. */
function fail(code: number): void {
  if (process.exitCode !== ExitCode.specification) process.exitCode = code;
}

/** Checks the wanted changes. Errors elsewhere in the file are printed, because a plan for a broken system proves nothing. */
function chosenChanges(
  terminal: Terminal,
  file: string,
  name: string | undefined,
  { set, stdinFilename }: Pick<PlanOptions, 'set' | 'stdinFilename'>,
): { readonly changes: Chosen[]; readonly errors: string[]; readonly constants: RunRequest['constants'] } {
  const checker = new Checker([singleFile(file, stdinFilename)]);
  const [uri = ''] = checker.uris;
  const constants = checker.override(set);
  const report = checker.check(uri, 1);
  const { systems, findings } = report;
  const all = systems.flatMap(({ code, system }) => (code.changes ?? []).map((change) => ({ code, system, change })));
  const isOfChange = ({ code, span }: (typeof findings)[number]): boolean =>
    code.startsWith('DS395') && all.some(({ change }) => contains(change.span, span));
  const errors = showFindings(
    report,
    findings.filter((finding) => finding.severity === 'error' && !isOfChange(finding)),
  );
  for (const finding of errors) terminal.complain(renderFinding(finding, new SourceLocator(checker.sources), plain));
  if (errors.length > 0) fail(ExitCode.specification);
  const wanted = all.filter(({ code, change }) => name === undefined || name === change.name || name === `${code.name}.${change.name}`);
  if (wanted.length === 0 && errors.length === 0) {
    const names = all.map(({ change }) => change.name);
    throw new UsageError(`\`${file}\` has no ${name === undefined ? '`change`' : `change \`${name}\`${suggestion(name, names)}`}`);
  }
  const changes = wanted.flatMap(({ code, system, change }) =>
    system === null ? [] : { code, ...checkChange({ code, system, effort: thorough, leaveOpen: () => {} }, change) },
  );
  return { changes, constants, errors: errors.map(({ message }) => message) };
}
