import { copyOf } from '../../analysis/fixes/copy-fixes.ts';
import { findCopy, foldNames } from '../../base/copy-names.ts';
import { WeakMemo } from '../../base/memo.ts';
import { contains, fixedSpan, writtenSpan } from '../../base/source.ts';
import { listed } from '../../base/units.ts';
import type { Finding, Label } from '../../findings/finding.ts';
import { nameSystems } from '../../findings/words/findings.ts';
import { getDeclaredName } from '../../language/model/alternative.ts';
import type { PartCopy } from '../../language/model/parts.ts';
import { textKey } from '../../language/model/span-key.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckReport } from '../api.ts';
import { groupTwins, identifyProblem } from './twins.ts';

/*
 * A report has a finding for each copy and variant, because verdicts are about single subjects. People see the equal ones once, in a line
 * of their own file. No verdict may read the result.
 */

const maxCopyLabels = 3;

const shown = new WeakMemo<readonly Finding[], readonly Finding[]>();

/** The findings of a report, or some of them, as people see them. */
export function showFindings(
  report: Pick<CheckReport, 'systems' | 'findings'>,
  findings: readonly Finding[] = report.findings,
): readonly Finding[] {
  if (!findings.some(({ system }) => system !== undefined)) return findings;
  return shown.get(findings, () => fold(new Map(report.systems.map(({ code }) => [getDeclaredName(code), code])), findings));
}

function fold(codes: ReadonlyMap<string, SystemCode>, findings: readonly Finding[]): Finding[] {
  const leaders = new Map<Finding, Finding>();
  for (const [name, own] of Map.groupBy(findings, ({ system }) => system)) {
    const code = codes.get(name ?? '');
    for (const twins of code ? groupTwins(code, own) : own.map((each) => [each])) {
      const [first] = twins as [Finding];
      leaders.set(first, code ? moveIntoFile(code, pointToCopies(code, nameCopies(code, twins))) : first);
    }
  }
  const once = findings.flatMap((finding) => leaders.get(finding) ?? []);
  const keyOf = (each: Finding): Finding | string => (each.system ? `${identifyProblem(each)} ${each.message}` : each);
  return [...Map.groupBy(once, keyOf).values()].flatMap(groupByCopies).map((same) => nameOwners(codes, same));
}

/** A finding stands for that of another system if it names all of its copies. */
function groupByCopies(same: readonly Finding[]): Finding[][] {
  const covers = (one: Finding, { alike, copies }: Finding): boolean =>
    (one.alike?.isAll && alike?.isAll && `${one.alike.names}` === `${alike.names}`) || new Set(one.copies).isSupersetOf(new Set(copies));
  return [...Map.groupBy(same, (each) => same.find((one) => covers(one, each))).values()];
}

/** The first of some equal findings, with the names of all their copies. */
export function nameCopies(code: SystemCode, twins: readonly Finding[]): Finding {
  const [first] = twins as [Finding];
  const copies = [...new Set(twins.flatMap((each) => copyOf(code, each)?.name ?? []))];
  if (copies.length < 2) return copies.length === 0 ? first : { ...first, copies };
  const subjects = twins.flatMap(({ deployment, service, caller }) => deployment ?? service ?? caller ?? []);
  const isOfSubjects = subjects.length === twins.length && new Set(subjects).size === subjects.length;
  const all = isOfSubjects ? subjects : copies;
  const folded = foldNames(code.copies, all);
  const alike = folded.length === 1 ? { names: folded, isAll: true as const } : { names: foldNames(code.copies, all.slice(1)) };
  return { ...first, copies, alike };
}

/** If only some copies have a finding in their part, their arguments are the cause, so it points to their `part` lines too. */
function pointToCopies(code: SystemCode, finding: Finding): Finding {
  const { span, labels = [], copies: names = [] } = finding;
  const ofPart = span.uri === code.uri && span.copy !== undefined ? findCopy(code.copies, span.copy) : undefined;
  const all = code.copies?.filter(({ body }) => body === ofPart?.body) ?? [];
  const failing = new Set(names);
  const own = all.filter(({ name }) => failing.has(name));
  if (own.length === all.length) return finding;
  const lines = [...Map.groupBy(own, ({ nameSpan }) => textKey(nameSpan)).values()].slice(0, maxCopyLabels);
  const label = (same: readonly PartCopy[]): Label => ({
    span: writtenSpan((same[0] as PartCopy).nameSpan),
    message: `makes ${listed(
      same.map(({ name }) => name),
      maxCopyLabels,
    )}`,
  });
  return { ...finding, labels: [...lines.map(label), ...labels] };
}

/** A finding in the text of another file appears at the `part` line, or at the name of the variant. */
function moveIntoFile(code: SystemCode, finding: Finding): Finding {
  const { span, labels = [] } = finding;
  if (span.uri === code.uri) return finding;
  const copy =
    code.copies?.find(({ body }) => contains(body, span)) &&
    (copyOf(code, finding) ?? code.copies.find(({ body }) => contains(body, span)));
  const base = code.bases?.find((each) => contains(each.span, span));
  if (!copy && !base) return finding;
  const line = fixedSpan(writtenSpan(findOwnLine(code, copy)?.nameSpan ?? code.nameSpan));
  return {
    ...finding,
    span: line,
    labels: [{ span: writtenSpan(span), message: `in this line of \`${copy?.part ?? base?.name}\`` }, ...labels],
  };
}

/** The innermost copy around this one whose `part` line is in the system's file. */
function findOwnLine(code: SystemCode, copy: PartCopy | undefined): PartCopy | undefined {
  if (!copy || copy.span.uri === code.uri) return copy;
  return findOwnLine(code, findCopy(code.copies, copy.name.slice(0, Math.max(0, copy.name.lastIndexOf('.')))));
}

/** A finding in the text of its own system needs no name. */
function nameOwners(codes: ReadonlyMap<string, SystemCode>, same: readonly Finding[]): Finding {
  const [first] = same as [Finding];
  if (codes.size < 2 || first.system === undefined) return first;
  const isAtHome = ({ system = '', span }: Finding): boolean => contains((codes.get(system) ?? first).span, span);
  const home = same.find(isAtHome);
  const others = [...new Set(same.flatMap((each) => (each.system === home?.system ? [] : (each.system ?? []))))];
  if (!home) return nameSystems(first, others);
  return others.length > 0 ? { ...home, variants: others } : home;
}
