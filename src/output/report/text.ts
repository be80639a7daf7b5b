import type { Finding, Severity } from '../../base/finding.ts';
import { groupBy } from '../../base/group-by.ts';
import { printable, printableLine } from '../../base/printable.ts';
import { counted } from '../../base/units.ts';
import { briefFindings } from './brief-findings.ts';
import { citedLabel } from './citation.ts';
import { codeFrame } from './code-frame.ts';
import {
  allFindings,
  type Counts,
  countFindings,
  countScenarios,
  countWarnedScenarios,
  type FileReport,
  type Report,
  scenariosText,
} from './report.ts';
import type { SourceLocator } from './sources.ts';
import { failureOf, statementsOf, strictFailure } from './statements.ts';
import type { Style } from './style.ts';
import { describeWitness } from './witness.ts';

export interface TextOptions {
  readonly style: Style;
  /** Whether to show hints too. */
  readonly verbose: boolean;
  /** Errors and warnings only. */
  readonly brief: boolean;
  /** Errors only. */
  readonly quiet: boolean;
  /** Whether all files describe one system. Its summary names no files, and is never made compact. */
  readonly isOneSystem?: boolean;
}

const words: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', information: 'info', hint: 'hint' };

const order: readonly Severity[] = ['error', 'warning', 'information'];

/** A finding as a block of text that ends with an empty line. The short form quotes no code, and has its advice in the third line. */
export function renderFinding(finding: Finding, places: SourceLocator, style: Style, isShort = false): string {
  const paint = painter(finding.severity, style);
  const head = `${paint(style.bold(`${words[finding.severity]}[${finding.code}]`))}${style.bold(`: ${printable(finding.message)}`)}`;
  const { labels = [] } = finding;
  const [framed, cited] = places.sources.isConfidential ? [[], labels] : [labels, []];
  const lines = [head, ...codeFrame(finding.span, framed, places, style, paint)];
  const gutter = ' '.repeat(/^ */.exec(lines[1] as string)?.[0].length ?? 1);
  const part = (name: string, text: string | undefined): string[] => (text ? entry(name, text, gutter, style) : []);
  const citations = cited.map((label) => citedLabel(label, places)).join('\n');
  const notes = [citations, ...(finding.notes ?? [])].flatMap((note) => part('note', note));
  const advice = [
    ...(fixesSayIt(finding) ? [] : part('help', finding.help)),
    ...(finding.fixes ?? []).flatMap((fix) => part('fix', fix.title + fixPreview(finding, fix.edits, places))),
  ];
  if (isShort) return `${[...lines.slice(0, 2), ...advice, ...notes].join('\n')}\n\n`;
  const trailer = [
    ...part('why', finding.why),
    ...part('witness', finding.witness && describeWitness(finding.witness)),
    ...notes,
    ...advice,
    ...part('source', finding.source?.replace(/\s+/g, ' ')),
  ];
  if (trailer.length > 0 && !places.sources.isConfidential) trailer.unshift(`${gutter} ${style.cyan('|')}`);
  return `${[...lines, ...trailer].join('\n')}\n\n`;
}

/** Whether a finding is shown under these options. */
export function isShown(finding: Finding, options: TextOptions): boolean {
  if (options.quiet) return finding.severity === 'error';
  if (options.verbose || finding.severity === 'error' || finding.severity === 'warning') return true;
  // The summary has a line for each finding that an `accept` line covers.
  return finding.severity === 'information' && !options.brief && !finding.isAccepted;
}

/** The last lines: what was found, and where to read more. */
export function renderSummary(report: Report, options: TextOptions): string {
  const all = allFindings(report).map(({ finding }) => finding);
  const findings = options.verbose ? all : [...groupBy(all, ({ span }) => span.uri).values()].flatMap(briefFindings);
  const { style } = options;
  const accepted = findings.filter(({ isAccepted, severity }) => isAccepted && severity === 'information' && !options.verbose);
  const counts = countFindings(findings.filter((finding) => !accepted.includes(finding)));
  const lines: string[] = [];
  const worst = order.flatMap((severity) => findings.filter((finding) => finding.severity === severity && isShown(finding, options)))[0];
  if (worst) lines.push(style.dim(`To learn more, run: dsys explain ${worst.code}`));
  const noun = report.scenarios.every(({ result }) => result.explored) ? 'exploration' : 'scenario';
  const warned = countWarnedScenarios(report);
  if (report.scenarios.length > 0) {
    const { breaks: failed, 'not-checked': open } = countScenarios(report);
    const warnings = warned > 0 ? ` (${warned} with a warning)` : '';
    const text = `${scenariosText(report, 'holds')} passed${warnings}, ${failed} failed${open > 0 ? `, ${open} without a result` : ''}`;
    lines.push(failed > 0 ? style.red(text) : open + warned > 0 ? style.yellow(text) : style.green(text));
  }
  const statements = statementsOf(report);
  const risks = statements.filter(({ kind }) => kind === 'risk').length;
  const decisions = new Set(statements.flatMap(({ because, isDetail }) => (isDetail && because) || [])).size;
  if ((report.command !== 'run' && report.command !== 'explore') || report.files.length > 0) {
    const failure = failureOf(report);
    const passedWithWarning = warned > 0 ? `${counted(warned, noun)} passed with a warning` : '';
    const problems = [
      failure?.kind === 'unread' ? failure.text : '',
      describeCounts(counts),
      passedWithWarning,
      risks > 0 ? counted(risks, 'risk') : '',
    ]
      .filter((part) => part !== '')
      .join(', ');
    const open = countScenarios(report)['not-checked'];
    const isIncomplete = failure !== null || open > 0 || statements.some((each) => each.lacksVerdict);
    const verdict =
      open > 0
        ? `${problems || 'no findings'}, but ${scenariosText(report, 'not-checked', true)} ${open === 1 ? 'has' : 'have'} no result`
        : warned > 0 && problems === passedWithWarning
          ? `no findings, but ${problems}`
          : problems ||
            (isIncomplete ? 'no findings, but the check is incomplete' : `no ${accepted.length + decisions > 0 ? 'open ' : ''}problems`);
    const hidden = decisions > 0 && !options.verbose ? ` (${counted(decisions, 'accepted decision')}; see --verbose)` : '';
    const text = `${counted(report.files.length, 'file')} checked: ${verdict}${hidden}`;
    lines.push(
      counts.error > 0 || failure?.kind === 'unread'
        ? style.red(text)
        : counts.warning + risks + warned > 0 || isIncomplete
          ? style.yellow(text)
          : style.green(text),
    );
  }
  if (report.strict) lines.push(...strictFailure(statements).map((line) => style.red(printableLine(line))));
  const { breaks } = countScenarios(report);
  const incomplete = `the ${report.command === 'explore' && report.stopped === 'limit' ? 'search' : 'output'} is incomplete.${breaks > 0 ? ` It already shows ${counted(breaks, 'failure')}.` : ''}`;
  // An exploration that has tried every run can leave a property undecided, but its output is complete.
  const stopped = report.scenarios.filter(({ result }) => result.stopped === 'limit');
  const isOnlyUndecided = stopped.length > 0 && stopped.every(({ result }) => result.explored?.ending === 'all');
  if (report.stopped === 'limit' && !isOnlyUndecided) lines.push(style.yellow(`Stopped by a limit: ${incomplete}`));
  if (report.stopped === 'cancelled') lines.push(style.yellow(`Stopped: ${incomplete}`));
  return `${lines.join('\n')}\n`;
}

export function describeCounts(counts: Counts): string {
  return [
    counts.error > 0 ? counted(counts.error, 'error') : '',
    counts.warning > 0 ? counted(counts.warning, 'warning') : '',
    counts.information > 0 ? counted(counts.information, 'informational finding') : '',
  ]
    .filter((text) => text !== '')
    .join(', ');
}

function painter(severity: Severity, style: Style): (text: string) => string {
  return { error: style.red, warning: style.yellow, information: style.blue, hint: style.green }[severity];
}

/** ` = note: text`, further lines of it indented below. */
function entry(name: string, text: string, gutter: string, style: Style): string[] {
  const indent = `${gutter} ${' '.repeat(name.length + 4)}`;
  return printable(text)
    .split('\n')
    .map((line, index) => (index === 0 ? `${gutter} ${style.cyan('=')} ${style.bold(`${name}:`)} ${line}` : `${indent}${line}`));
}

/** Whether the help only repeats the fixes, which say where as well. */
function fixesSayIt({ help = '', fixes = [] }: Finding): boolean {
  const rest = fixes.reduce((text, fix) => text.replace(fix.title.toLowerCase(), ''), help.toLowerCase());
  return fixes.length > 0 && /^((or|[\s.,;])*|did you mean .*\?)$/.test(rest);
}

/** ` (line 4: \`[3]\` → \`[5]\`)` for a fix that changes one short stretch. */
function fixPreview(
  finding: Finding,
  edits: readonly { readonly span: Finding['span']; readonly text: string }[],
  places: SourceLocator,
): string {
  const [edit] = edits;
  if (!edit || edits.length !== 1) return '';
  const old = places.sources.textOf(edit.span.uri)?.slice(edit.span.start, edit.span.end) ?? '';
  // A manifest has no quick fix on the command line, so its reader needs the lines.
  if (old === '' && edit.text.includes('\n') && !edit.span.uri.endsWith('.dsys')) {
    const indent = edit.text.slice(edit.text.lastIndexOf('\n'));
    return `. Insert before line ${places.of(edit.span).line}:\n${edit.text.replaceAll(indent, '\n').trimEnd()}`;
  }
  if (old.length > 40 || edit.text.length > 40 || /\n/.test(old + edit.text)) return '';
  const place = places.of(edit.span);
  const where = edit.span.uri === finding.span.uri ? `line ${place.line}` : `${place.path}:${place.line}`;
  if (old === '') return ` (${where}: insert \`${edit.text.trim()}\`)`;
  if (places.sources.isConfidential) return ` (${where})`;
  return edit.text === '' ? ` (${where}: remove \`${old}\`)` : ` (${where}: \`${old}\` → \`${edit.text}\`)`;
}

/** What each deployment of a file survives. */
export function renderCards({ cards }: FileReport, style: Style): string {
  if (cards.length === 0) return '';
  const lines = cards.map(({ system, card }) => {
    const under = card.faultModel === null ? '' : ` under ${card.faultModel}`;
    const head = `${style.bold(printable(`${system}: ${card.protocol}${under}`))}: ${printable(card.summary)}`;
    const requirements = card.requirements.map((requirement) => {
      const sign =
        requirement.holds === true ? style.green('holds') : requirement.holds === false ? style.red('broken') : style.yellow('not checked');
      return `  ${sign}  ${requirement.kind} ${printable(requirement.text)}${requirement.detail === '' ? '' : `: ${printable(requirement.detail)}`}`;
    });
    return [head, ...requirements].join('\n');
  });
  return `${lines.join('\n')}\n\n`;
}
