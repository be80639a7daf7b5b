import type { Diagnostic } from 'vscode-languageserver';
import { sameEnds } from '../../src/base/same-ends.ts';
import type { Span } from '../../src/base/source.ts';
import { type Finding, movedFinding } from '../../src/findings/finding.ts';
import { spanKey } from '../../src/language/model/span-key.ts';
import { type CheckStep, languageFindings } from '../../src/pipeline/check.ts';
import { showFindings } from '../../src/pipeline/copies/shown-findings.ts';
import { type OpenRisk, openRisks } from '../features/risks.ts';
import { toRange } from '../host/convert.ts';
import type { Session } from '../runs/session.ts';

/** The findings to show for an edited text until its full check has finished. */
export interface InterimFindings {
  /** The findings of syntax, names and types, which are already final. */
  readonly settled: readonly Finding[];
  /** What the check has found so far, and the other findings of the previous text, moved to their new positions. */
  readonly updating: readonly Finding[];
  /** The risks of the previous text, moved in the same way. */
  readonly risks: readonly Diagnostic[];
}

/** The last text of a file that was checked in full. */
interface Checked {
  readonly text: string;
  /** Without those of syntax, names and types. */
  readonly findings: readonly Finding[];
  readonly risks: readonly OpenRisk[];
}

/** A check that takes longer than this many ms doesn't delay the findings of syntax, names and types, which are due within 30 ms. */
const patienceMs = 15;

/** Provides interim findings for files whose full check is slow. Requests never see them, because they wait for the full check. */
export class InterimChecks {
  private readonly checked = new Map<string, Checked>();
  /** By file: the text whose interim findings were given last. */
  private readonly given = new Map<string, string>();
  /** By file: the duration of the last check after an edit that wasn't served from caches, in ms. */
  private readonly tookMs = new Map<string, number>();

  constructor(private readonly session: Session) {}

  /** Returns the interim findings once per edited text. Null if the full check is cached or was fast the last time. */
  findingsOf(uri: string): InterimFindings | null {
    const before = this.checked.get(uri);
    // Until a file has been edited, its checks count as slow.
    if (before === undefined || (this.tookMs.get(uri) ?? Infinity) <= patienceMs) return null;
    const { text } = this.session.file(uri);
    if (text === before.text || text === this.given.get(uri) || this.session.isReportAtHand(uri)) return null;
    this.given.set(uri, text);
    return this.findingsAt(uri, null);
  }

  /** What the check has found up to a step replaces the earlier findings with the same place or subject. */
  findingsAt(uri: string, step: CheckStep | null): InterimFindings {
    const { session } = this;
    const file = session.file(uri);
    const before = this.checked.get(uri) ?? { text: file.text, findings: [], risks: [] };
    const move = following(uri, before.text, file.text);
    const found = step?.listFindings() ?? [];
    const places = new Set(found.map(keyOf));
    const judged = new Set(step?.judged);
    const earlier = before.findings
      .map((finding) => movedFinding(finding, move))
      .filter((finding) => !places.has(keyOf(finding)) && !judged.has(finding.service ?? ''));
    const lines = session.linesOf(uri);
    const risks = lines ? before.risks.map(({ span, diagnostic }) => ({ ...diagnostic, range: toRange(move(span), lines) })) : [];
    return { settled: languageFindings(file, session.severitiesOf(uri)), updating: [...found, ...earlier], risks };
  }

  recordDuration(uri: string, tookMs: number): void {
    if (this.checked.has(uri)) this.tookMs.set(uri, tookMs);
  }

  /** Keeps the report of an open file for the next edit. */
  remember(uri: string): void {
    const { session } = this;
    const file = session.file(uri);
    const ofLanguage = new Set(file.findings.map(keyOf));
    const findings = showFindings(session.report(uri)).filter((finding) => !ofLanguage.has(keyOf(finding)));
    this.checked.set(uri, { text: file.text, findings, risks: openRisks(session, uri) });
    this.given.delete(uri);
  }

  forget(uri: string): void {
    this.tookMs.delete(uri);
    this.checked.delete(uri);
    this.given.delete(uri);
  }
}

const keyOf = ({ code, span }: Finding): string => `${code} ${spanKey(span)}`;

/** Maps spans across an edit as an editor moves its underlines. A span that overlaps the replaced text grows to cover the replacement. */
function following(uri: string, before: string, now: string): (span: Span) => Span {
  const { head, tail } = sameEnds(before, now);
  const behind = before.length - tail;
  const grown = now.length - before.length;
  return (span) => {
    if (span.uri !== uri) return span;
    const start = span.start >= behind ? span.start + grown : Math.min(span.start, head);
    const end = span.end <= head ? span.end : Math.max(span.end, behind) + grown;
    return { uri, start, end: Math.max(start, end) };
  };
}
