import type { AstNode } from 'langium';
import type { Span } from '../../../base/source.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import type { ParsedFile } from '../parser.ts';
import { nameSpanOf, spanOf } from '../syntax.ts';
import type { Elaboration } from './context.ts';

/** Removes findings that only follow from another error, so that the cause stays visible while the user is typing. */
export function withoutCascadingErrors(
  { findings, missing }: Pick<Elaboration, 'findings' | 'missing'>,
  parsed: ParsedFile,
  failed: ReadonlySet<string>,
): Finding[] {
  // If a declaration failed to parse or import, its uses are not reported as further errors.
  const known = findings.filter(
    (finding) => finding.severity !== 'error' || !failed.has(parsed.text.slice(finding.span.start, finding.span.end)),
  );
  // In a member with a syntax error, other findings are likely to be caused by that error.
  const misread = membersWithSyntaxErrors(parsed);
  const apart = known.filter((finding) => finding.severity === 'information' || !misread.some((span) => contains(span, finding.span)));
  return onceForEachName(parsed.lacksName ? withoutLostName(apart, missing, parsed) : apart, missing, parsed);
}

/** The first unknown name that resembles no other is probably the one that a declaration lacks. */
function withoutLostName(findings: readonly Finding[], missing: ReadonlySet<Finding>, { text }: ParsedFile): Finding[] {
  const nameOf = ({ span }: Finding): string => text.slice(span.start, span.end);
  const lost = findings.find((finding) => missing.has(finding) && !finding.fixes?.some(({ isGuess }) => isGuess));
  return findings.filter((finding) => !lost || finding.severity !== 'error' || nameOf(finding) !== nameOf(lost));
}

/** Reports an unknown name once per declaration. The first use lists the other lines, and its quick fix changes all uses. */
function onceForEachName(findings: readonly Finding[], missing: ReadonlySet<Finding>, parsed: ParsedFile): Finding[] {
  const places = parsed.ast.declarations.map(spanOf);
  const unknown = findings.filter((finding) => missing.has(finding));
  const byName = Map.groupBy(
    unknown,
    ({ span }) => `${places.findIndex((place) => contains(place, span))} ${parsed.text.slice(span.start, span.end)}`,
  );
  const merged = new Map<Finding, Finding | null>();
  for (const same of byName.values()) {
    const [first, ...others] = same.sort((a, b) => a.span.start - b.span.start);
    if (!first || others.length === 0) continue;
    for (const other of others) merged.set(other, null);
    const lines = [...new Set(others.map(({ span }) => parsed.lines.position(span.start).line + 1))];
    const shown = lines.length > 5 ? `${lines.slice(0, 5).join(', ')} and ${lines.length - 5} more` : lines.join(', ');
    const fixes = first.fixes?.map((fix) => joined(fix, others));
    merged.set(first, { ...first, notes: [`Also in line ${shown}.`], ...(fixes ? { fixes } : {}) });
  }
  return findings.flatMap((finding) => (merged.has(finding) ? (merged.get(finding) ?? []) : [finding]));
}

/** Extends a fix with the edits of the same fix in the other findings. */
function joined(fix: Fix, others: readonly Finding[]): Fix {
  const same = others.flatMap((other) => other.fixes?.find(({ title }) => title === fix.title)?.edits ?? []);
  const places = new Set(fix.edits.map(({ span }) => span.start));
  return { ...fix, edits: [...fix.edits, ...same.filter(({ span }) => !places.has(span.start))] };
}

/** Members of declarations (handlers, node groups, …), and declarations without members, that contain a syntax error. */
function membersWithSyntaxErrors(parsed: ParsedFile): Span[] {
  if (parsed.findings.length === 0) return [];
  const spans: Span[] = [];
  const heads: Span[] = [];
  const visit = (node: AstNode): void => {
    const parts = 'members' in node ? node.members : 'budgets' in node ? node.budgets : 'calls' in node ? node.calls : undefined;
    if (!Array.isArray(parts) || node.$type === 'Enum') spans.push(spanOf(node));
    else {
      const places = (parts as AstNode[]).map(spanOf);
      const own = spanOf(node);
      // A member that error recovery dropped may have contained whatever its parent now seems to lack.
      const lost = parsed.findings.some(({ span }) => contains(own, span) && !places.some((place) => contains(place, span)));
      if (lost) heads.push(nameSpanOf(node));
      for (const part of parts as AstNode[]) visit(part);
    }
  };
  for (const declaration of parsed.ast.declarations) visit(declaration);
  // A member ends early if the parser can't go on in its line.
  const blanks = /[ \t]*/y;
  const cutsShort = ({ end }: Span, { start }: Span): boolean => {
    blanks.lastIndex = end;
    return blanks.test(parsed.text) && blanks.lastIndex === start;
  };
  return [
    ...heads,
    ...spans.filter((span) => parsed.findings.some((finding) => contains(span, finding.span) || cutsShort(span, finding.span))),
  ];
}

const contains = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.start <= outer.end;
