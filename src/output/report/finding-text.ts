import { printable } from '../../base/printable.ts';
import { isLibraryUri, sameSpan } from '../../base/source.ts';
import { counted, enumerated } from '../../base/units.ts';
import type { Finding, Fix, Label, Severity } from '../../findings/finding.ts';
import type { DiffLine } from '../../findings/fix-diff.ts';
import { diffFix } from '../../findings/fix-diff.ts';
import { findExtraHelp, headlineOf, listNotes, listReasons, listRemarks, rankFixes } from '../../findings/words/findings.ts';
import { citedLabel } from './citation.ts';
import { codeFrame, showLine } from './code-frame.ts';
import type { SourceLocator } from './sources.ts';
import type { Style } from './style.ts';
import { describeWitness } from './witness.ts';
import { wrapped } from './wrap.ts';

const words: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', information: 'info', hint: 'hint' };

export interface FindingLayout {
  /** `brief` leaves out the details of a harm. `short` quotes no code, and has its advice in the third line. */
  readonly form?: 'full' | 'brief' | 'short';
  /** The columns at which the prose about a harm wraps. */
  readonly width?: number | undefined;
}

const maxDiffLines = 12;

/** A finding as a block of text that ends with an empty line. */
export function renderFinding(
  finding: Finding,
  places: SourceLocator,
  style: Style,
  { form = 'full', width = 100 }: FindingLayout = {},
): string {
  const { explanation, severity, code } = finding;
  const { isConfidential } = places.sources;
  const isHarm = explanation !== undefined && form !== 'short';
  const hasDetails = !isHarm || form === 'full';
  const paint = painter(severity, style);
  const head = `${paint(style.bold(`${words[severity]}[${code}]`))}${style.bold(`: ${printable(isHarm ? headlineOf(finding) : finding.message)}`)}`;
  const labels = hasDetails ? (finding.labels ?? []) : listOwnLabels(finding);
  const [best] = rankFixes(finding);
  // The fix of a run adds a scenario that is printed above.
  const diff = isHarm && !explanation.trigger.run && best && !isConfidential ? diffOwnFile(best, finding, places) : [];
  const frame = codeFrame(finding.span, isConfidential ? [] : labels, places, style, paint, diff.slice(0, maxDiffLines).at(-1)?.line);
  const gutter = ' '.repeat(/^ */.exec(frame[0] as string)?.[0].length ?? 1);
  const part: Part = (name, text) => (text ? entry(name, text, gutter, style, isHarm ? width : Infinity) : []);

  const citations = isConfidential ? labels.map((label) => citedLabel(label, places)).join('\n') : '';
  const notes = [citations, ...(hasDetails ? listNotes(finding) : listBriefNotes(finding))].flatMap((note) => part('note', note));
  const advice = renderAdvice(hasDetails ? finding : withBestFixes(finding), renderDiff(diff, gutter, style), places, part);
  if (form === 'short') return `${[head, frame[0], ...advice, ...notes].join('\n')}\n\n`;
  const reasons = listReasons(finding, ({ span }) => !span || !labels.some((label) => sameSpan(label.span, span)));
  const { why, witness, source }: Partial<Finding> = hasDetails ? finding : {};
  const trailer = [
    ...part('why', [...new Set(why ? [...reasons, why] : reasons)].join('\n')),
    ...part('witness', witness && describeWitness(witness)),
    ...notes,
    ...advice,
    ...part('source', source?.replace(/\s+/g, ' ')),
  ];
  if (trailer.length > 0 && !isConfidential) trailer.unshift(`${gutter} ${style.cyan('|')}`);
  return `${[head, ...frame, ...trailer].join('\n')}\n\n`;
}

type Part = (name: string, text: string | undefined) => string[];

/** The labels on the user's own lines. */
export function listOwnLabels({ labels = [] }: Finding): Label[] {
  return labels.filter(({ span, isDetail }) => !isDetail && !isLibraryUri(span.uri));
}

function listBriefNotes(finding: Finding): string[] {
  const { expected } = finding;
  if (finding.explanation?.trigger.run) return listNotes(finding);
  if (expected === undefined) return listRemarks(finding);
  return [...listRemarks(finding), expected.because ? `expected: ${expected.because}` : 'expected'];
}

function withBestFixes(finding: Finding): Finding {
  const fixes = rankFixes(finding).filter(({ isRedundant }) => !isRedundant);
  return { ...finding, fixes: fixes.slice(0, 3) };
}

/** Empty if the fix touches another file, because the diff wouldn't be all of it. */
function diffOwnFile(fix: Fix, { span: { uri } }: Finding, places: SourceLocator): DiffLine[] {
  const isOwn = places.sources.textOf(uri) !== undefined && fix.edits.every(({ span }) => span.uri === uri);
  return isOwn ? diffFix(fix, uri, places.lines(uri)) : [];
}

function renderDiff(diff: readonly DiffLine[], gutter: string, style: Style): string[] {
  const lines = diff.slice(0, maxDiffLines).map(({ sign, line, text }) => {
    const paint = sign === '+' ? style.green : style.red;
    return `${style.cyan(String(line).padStart(gutter.length))} ${paint(`${sign} ${showLine(text)}`.trimEnd())}`;
  });
  return diff.length > lines.length ? [...lines, style.cyan(`... ${counted(diff.length - lines.length, 'more line')}`)] : lines;
}

function renderAdvice(finding: Finding, diff: readonly string[], places: SourceLocator, part: Part): string[] {
  const help = part('help', findExtraHelp(finding));
  if (diff.length === 0)
    return [...help, ...(finding.fixes ?? []).flatMap((fix) => part('fix', fix.title + fixPreview(finding, fix.edits, places)))];
  const [best, ...others] = rankFixes(finding);
  return [
    ...help,
    ...part('fix', `${best?.caption ?? best?.title}.`),
    ...diff,
    ...others.flatMap(({ title, isPartial }) => part(isPartial ? 'and' : 'or', `${title}.`)),
  ];
}

function painter(severity: Severity, style: Style): (text: string) => string {
  return { error: style.red, warning: style.yellow, information: style.blue, hint: style.green }[severity];
}

/** ` = note: text`, further lines of it indented below. */
function entry(name: string, text: string, gutter: string, style: Style, width: number): string[] {
  const indent = `${gutter} ${' '.repeat(name.length + 4)}`;
  return printable(text)
    .split('\n')
    .flatMap((line) => (width === Infinity || line[0] === ' ' ? line : wrapped(line, width - indent.length)))
    .map((line, index) => (index === 0 ? `${gutter} ${style.cyan('=')} ${style.bold(`${name}:`)} ${line}` : `${indent}${line}`));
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

/** One line for further findings like one above. */
export function renderRepeats(findings: readonly Finding[], places: SourceLocator, style: Style): string {
  const { severity, code, span } = findings[0] as Finding;
  const lines = enumerated(
    findings.map((each) => String(places.of(each.span).line)),
    Infinity,
  );
  const head = painter(severity, style)(style.bold(`${words[severity]}[${code}]`));
  return `${head}: ${findings.length} more with the same cause, in lines ${lines} of ${printable(places.of(span).path)}\n\n`;
}
