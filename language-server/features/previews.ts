import { diffLines } from 'diff';
import { counted } from '../../src/base/units.ts';
import { withEdits } from '../../src/findings/edits.ts';
import type { Finding, Fix, TextEdit } from '../../src/findings/finding.ts';
import { diffFix } from '../../src/findings/fix-diff.ts';
import type { Repair } from '../../src/findings/repair.ts';
import { rankFixes } from '../../src/findings/words/findings.ts';
import { uncapitalised } from '../../src/findings/words/grammar.ts';
import { type Change, type Preview, rangeIn } from '../../src/output/editor-api/system-view.ts';
import { forEditor } from '../../src/output/report/brief-findings.ts';
import { repairLines, sizeText } from '../../src/output/report/repair-words.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import type { Session } from '../runs/session.ts';

export function previewFix(session: Session, uri: string, fix: Fix): Preview {
  return {
    title: fix.action ?? fix.title,
    notes: [fix.price ? `This comes at the cost of ${fix.price}.` : `${fix.title}.`],
    change: locate(session, uri, fix),
  };
}

/** The changes of a repair, and a quick fix that removes more. Each count comes from checking that text. Null if nothing is wrong. */
export function previewRepair(session: Session, uri: string, { text, systems }: Repair): Preview | null {
  const original = session.file(uri).text;
  if (text === original) {
    const [first, ...notes] = systems.flatMap((system) => repairLines(system, false));
    return first === undefined ? null : { title: first.replace(/[.:]$/, ''), notes };
  }
  const repaired = systems.filter(({ outcome }) => outcome === 'repaired' || outcome === 'partial');
  const changes = repaired.flatMap((system) => system.changes);
  const links = changes.reduce((sum, change) => sum + (change.links ?? Number.NaN), 0);
  const [only] = changes.length === 1 ? changes : [];
  const title = links > 1 ? `Add ${links} links` : (only?.action ?? only?.title);
  const errors = listErrors(session, uri, original).length;
  const left = listErrors(session, uri, text);
  const toChange = (edited: string): Change => locate(session, uri, { title: '', edits: listEdits(uri, original, edited) });
  const preview: Preview = {
    title: title ?? `Make ${repaired.map(sizeText).join(', and ')}`,
    ...(errors > left.length && { effect: describeRemoval(errors - left.length, errors) }),
    notes: changes.flatMap((each) => {
      if (each.price) return `${each.action ?? each.title}, at the cost of ${each.price}.`;
      return title ? [] : `${each.action ?? each.title}.`;
    }),
    change: toChange(text),
  };
  const fix = left.flatMap(rankFixes).find(({ edits }) => edits.length > 0 && edits.every(({ span }) => span.uri === uri));
  const further = fix && withEdits(text, fix.edits);
  const removed = further === undefined ? 0 : left.length - listErrors(session, uri, further).length;
  if (!fix || further === undefined || removed <= 0) return preview;
  const effect = removed === left.length && removed === 1 ? 'Removes the last.' : `Removes ${removed} more.`;
  return { ...preview, also: { title: `Also ${uncapitalised(fix.action ?? fix.title)}. ${effect}`, change: toChange(further) } };
}

function describeRemoval(removed: number, all: number): string {
  if (removed < all) return `Removes ${removed} of ${all} errors.`;
  return all === 1 ? 'Removes the error.' : `Removes all ${counted(all, 'error')}.`;
}

/** The errors that the editor would show if the file had this text. */
function listErrors(session: Session, uri: string, text: string): Finding[] {
  const workspace = session.workspace.fork();
  workspace.setText(uri, text);
  const { findings } = checkFile(workspace, uri, { severities: session.severitiesOf(uri), fixes: true });
  return forEditor(findings).filter(({ severity, span }) => severity === 'error' && span.uri === uri);
}

/** One edit for each run of changed lines. */
function listEdits(uri: string, before: string, after: string): TextEdit[] {
  const edits: TextEdit[] = [];
  let end = 0;
  for (const { added, removed, value } of diffLines(before, after)) {
    const start = end;
    if (!added) end += value.length;
    if (!added && !removed) continue;
    const last = edits.at(-1)?.span.end === start ? edits.pop() : undefined;
    edits.push({ span: { uri, start: last?.span.start ?? start, end }, text: (last?.text ?? '') + (added ? value : '') });
  }
  return edits;
}

function locate({ linesOf }: Session, uri: string, fix: Fix): Change {
  const edits = fix.edits.map(({ span, text }) => ({ span: rangeIn(linesOf(span.uri), span), text }));
  return { edits, diff: diffFix(fix, uri, linesOf(uri)!) };
}
