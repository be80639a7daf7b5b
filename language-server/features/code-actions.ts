import { type CodeAction, CodeActionKind, type Range, type WorkspaceEdit } from 'vscode-languageserver';
import { acceptLines } from '../../src/analysis/harms/accept-lines.ts';
import { type LineIndex, spanNear } from '../../src/base/source.ts';
import { uniqueBy } from '../../src/base/unique-by.ts';
import { enumerated } from '../../src/base/units.ts';
import type { Finding, Fix } from '../../src/findings/finding.ts';
import { predicateOf } from '../../src/findings/outcomes.ts';
import { rankFixes } from '../../src/findings/words/findings.ts';
import { isLibraryUri } from '../../src/language/frontend/library.ts';
import { type PreviewParams, previewCommand, repairCommand, simulateCommand } from '../../src/output/editor-api/messages.ts';
import { forEditor, listMergedWith } from '../../src/output/report/brief-findings.ts';
import { isInSystem } from '../../src/pipeline/copies/owners.ts';
import { replayable } from '../../src/pipeline/replay/replays.ts';
import { tryWithheldFixes } from '../../src/pipeline/withheld-fixes.ts';
import { removeMarkup, toTextEdit } from '../host/convert.ts';
import { chooseFitting, limits } from '../host/limits.ts';
import { replayParams } from '../runs/failure-scenarios.ts';
import type { Session } from '../runs/session.ts';
import { acceptInCopies } from './accept-copies.ts';
import { previewFix } from './previews.ts';
import { openRisks, titleAcceptance } from './risks.ts';

const maxActions = 5;

/** The menu for a range: the repair, then edits with the smallest first, then replays, and last what accepts a problem. */
export function codeActions(session: Session, uri: string, range: Range): CodeAction[] {
  const lines = session.linesOf(uri);
  if (!lines) return [];
  const findings = findingsAt(session, uri, range);
  const tried = tryWithheldFixes(session.workspace, uri, findings);
  const harms: readonly Finding[] = session.hasPanel() ? replayable(findings) : [];
  const errors = forEditor(session.findings(uri)).filter(({ severity }) => severity === 'error');
  const menus = findings.map((finding) => {
    const fixes = rankFixes(tried.get(finding) ?? finding).filter((fix) => fix.edits.length > 0 && !fix.isPartial && !fix.isInsufficient);
    const edits = fixes.flatMap((fix) => offerFix(session, finding, fix) ?? []);
    const isHarm = harms.includes(finding);
    const repairs =
      isHarm && finding.severity === 'error' && (errors.length > 1 || edits.length === 0) ? [offerRepair(session, finding)] : [];
    const replays = isHarm ? offerReplay(session, finding, harms) : [];
    const accepts = acceptance(session, finding, lines).flatMap((fix) => fixAction(session, fix) ?? []);
    const room = maxActions - repairs.length - replays.length - accepts.length;
    const diagnostics = [session.diagnosticOf(finding) ?? []].flat();
    return [repairs, edits.slice(0, room), replays, accepts].map((actions) => actions.map((action) => ({ ...action, diagnostics })));
  });
  return [0, 1, 2, 3].flatMap((rank) => menus.flatMap((menu) => menu[rank] ?? []));
}

/** A menu has each title once. It counts as a fix for all the findings that proposed the same change. */
export function mergeEqual(actions: readonly CodeAction[]): CodeAction[] {
  const changeOf = ({ edit, command }: CodeAction): string => JSON.stringify([edit, command]);
  return [...Map.groupBy(actions, ({ title }) => title).values()].map((named) => {
    const same = named.filter((action) => changeOf(action) === changeOf(named[0]!));
    const diagnostics = same.flatMap((action) => action.diagnostics ?? []);
    return { ...named[0]!, diagnostics, ...(same.some(({ isPreferred }) => isPreferred) && { isPreferred: true }) };
  });
}

/** The menu has no room for a price, so the panel shows it first. */
function offerFix(session: Session, finding: Finding, fix: Fix): CodeAction | undefined {
  const title = removeMarkup(fix.action ?? fix.title, finding);
  const action = fixAction(session, fix, title);
  const { uri } = finding.span;
  if (!action || !fix.hasPrice || !session.hasPanel()) return action;
  const system = session.workspace.check(uri).systems.find((code) => isInSystem(code, finding))?.name;
  const params: PreviewParams = { uri, system, preview: previewFix(session, uri, fix) };
  return { ...offerCommand(`${title}…`, previewCommand, params), isPreferred: fix.preferred };
}

/** The search for a repair only starts when the user asks for it. */
function offerRepair(session: Session, { span }: Finding): CodeAction {
  const systems = session.workspace.check(span.uri).systems;
  const name = systems.length === 1 ? systems[0]!.name : 'this file';
  return offerCommand(chooseFitting(limits.fix, `Repair ${name}…`, 'Repair the system…'), repairCommand, span.uri);
}

/** The title says what tells this harm from the others in the menu. */
function offerReplay(session: Session, finding: Finding, harms: readonly Finding[]): CodeAction[] {
  const params = replayParams(session, finding.span.uri, finding);
  const { outcomes, faultModel } = finding;
  const how = outcomes && harms.some((other) => `${other.outcomes}` !== `${outcomes}`) ? `how it ${predicateOf(outcomes)}` : 'this failure';
  const under = faultModel && harms.some((other) => (other.faultModel ?? faultModel) !== faultModel) ? ` under ${faultModel}` : '';
  const title = chooseFitting(limits.fix, `Simulate ${how}${under}`, `Simulate ${how}`, 'Simulate this failure');
  return params ? [offerCommand(title, simulateCommand, params)] : [];
}

function offerCommand(title: string, command: string, argument: unknown): CodeAction {
  return { title, kind: CodeActionKind.QuickFix, command: { title, command, arguments: [argument] } };
}

/** The fixes that accept the risks in a range. */
export function riskActions(session: Session, uri: string, range: Range): CodeAction[] {
  const offsets = offsetsOf(session, uri, range);
  if (!offsets) return [];
  return openRisks(session, uri).flatMap(({ span, diagnostic, fix }) => {
    if (fix === null || span.end < offsets.start || offsets.end < span.start) return [];
    const action = fixAction(session, fix);
    return action ? [{ ...action, diagnostics: [diagnostic] }] : [];
  });
}

/** How long an explicit request for code actions waits for fixes that are still being verified, in ms. */
export const fixesPatienceMs = 3000;

/** Whether an error in a range has no fix, at least so far. */
export function lacksFix(session: Session, uri: string, range: Range): boolean {
  return findingsAt(session, uri, range).some(
    ({ severity, fixes = [], untried }) => severity === 'error' && fixes.length === 0 && !untried,
  );
}

/** Searches for fixes at once if a range has an open finding, because the user is about to see them. */
export function findFixesAt(session: Session, uri: string, range: Range): void {
  if (findingsAt(session, uri, range).some(({ isAccepted }) => !isAccepted)) session.findFixes(uri);
}

function findingsAt(session: Session, uri: string, range: Range): Finding[] {
  return touching(session, uri, range, forEditor(session.findings(uri)));
}

function touching(session: Session, uri: string, range: Range, findings: readonly Finding[]): Finding[] {
  const offsets = offsetsOf(session, uri, range);
  if (!offsets) return [];
  return findings.filter(({ span }) => span.uri === uri && span.start <= offsets.end && offsets.start <= span.end);
}

/** Converts a range to offsets. Returns null if the file is unavailable. */
export function offsetsOf(session: Session, uri: string, { start, end }: Range): { readonly start: number; readonly end: number } | null {
  const lines = session.linesOf(uri);
  const offset = ({ line, character }: Range['start']): number => lines?.offset({ line, column: character }) ?? 0;
  return lines ? { start: offset(start), end: offset(end) } : null;
}

/**
 * A fix that accepts a finding: `accept` lines if it has an outcome, and otherwise an `expect finding` comment. Errors
 * that prevent building the system can't be accepted.
 */
function acceptance(session: Session, finding: Finding, lines: LineIndex): Fix[] {
  const { code, span, expected } = finding;
  if (!/^DS(21|3|4)/.test(code) || code === 'DS3090' || expected) return [];
  const indentation = findIndentation(lines, lines.position(span.start).line);
  for (const system of session.workspace.check(span.uri).systems) {
    const under = finding.faultModel && system.faultModels.length > 1 ? ` under ${finding.faultModel}` : '';
    const ofCopies = isInSystem(system, finding) ? acceptInCopies(system, [finding], lines) : null;
    if (ofCopies) return [{ title: titleAcceptance(enumerated(ofCopies.subjects), finding.outcomes ?? [], under), edits: [ofCopies.edit] }];
    const subject = [...system.runs, ...system.services].find((each) => each.span.start <= span.start && span.end <= each.span.end);
    const accepts = subject && acceptLines(system, [finding]);
    if (!subject || !accepts || subject.span.copy !== undefined) continue;
    const { start } = subject.span;
    const text = accepts.map((accept) => `${accept}\n${indentation}`).join('');
    const title = titleAcceptance(finding.deployment ?? finding.service ?? finding.caller ?? 'it', finding.outcomes ?? [], under);
    return [{ title, edits: [{ span: spanNear(span, { start, end: start }), text }] }];
  }
  // It also stands for the goals on other lines that the same cause misses.
  const merged = listMergedWith(finding, session.findings(span.uri)).filter((other) => other.code === code);
  const edits = uniqueBy([finding, ...merged], (each) => lines.position(each.span.start).line).map((each) => expectAbove(each, lines));
  return [{ title: `Accept ${code} here, with a comment`, edits }];
}

function expectAbove({ code, span }: Finding, lines: LineIndex): Fix['edits'][number] {
  const { line } = lines.position(span.start);
  const indentation = findIndentation(lines, line);
  const start = lines.offset({ line, column: indentation.length });
  return { span: spanNear(span, { start, end: start }), text: `// expect finding ${code}\n${indentation}` };
}

function findIndentation(lines: LineIndex, line: number): string {
  return /^\s*/.exec(lines.line(line))?.[0] ?? '';
}

/** Undefined for a fix that would have to change the library. */
export function fixAction(
  session: Pick<Session, 'linesOf'>,
  fix: Fix,
  title: string = removeMarkup(fix.action ?? fix.title),
): CodeAction | undefined {
  const changes: NonNullable<WorkspaceEdit['changes']> = {};
  for (const edit of fix.edits) {
    const lines = session.linesOf(edit.span.uri);
    // The library is read-only.
    if (!lines || isLibraryUri(edit.span.uri)) return undefined;
    changes[edit.span.uri] ??= [];
    changes[edit.span.uri]?.push(toTextEdit(edit, lines));
  }
  return { title, kind: CodeActionKind.QuickFix, isPreferred: fix.preferred, edit: { changes } };
}
