import { acceptLines } from '../../src/analysis/harms/accept-lines.ts';
import { findCopy, foldNames } from '../../src/base/copy-names.ts';
import { type LineIndex, spanNear, writtenSpan } from '../../src/base/source.ts';
import type { Finding, TextEdit } from '../../src/findings/finding.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';

type Problem = Pick<Finding, 'service' | 'caller' | 'deployment' | 'outcomes' | 'faultModel'>;

/**
 * Accepts the problems of some copies of a part, above the `part` line of the system. The part itself can't name its copies, and may
 * have others. Null if they aren't about copies, or if that line is in another file.
 * @param problems each with the names of all copies that have it, if it stands for several.
 */
export function acceptInCopies(
  code: SystemCode,
  problems: readonly (Problem & Pick<Finding, 'copies'>)[],
  lines: LineIndex,
): { readonly subjects: readonly string[]; readonly edit: TextEdit } | null {
  const all = problems.flatMap((problem) => listTwins(code, problem));
  const line = findCopy(code.copies, subjectOf(all[0] ?? {}).split('.')[0] ?? '')?.span;
  if (line?.uri !== code.uri || acceptLines(code, all) === null) return null;
  const alike = [...Map.groupBy(all, ({ outcomes, faultModel }) => `${outcomes} ${faultModel}`).values()];
  const folded = alike.flatMap((same) =>
    foldNames(code.copies, same.map(subjectOf)).map((service) => ({ ...same[0], deployment: service, service })),
  );
  const indentation = /^\s*/.exec(lines.line(lines.position(line.start).line))?.[0] ?? '';
  const text = (acceptLines(code, folded) ?? []).map((accept) => `${accept}\n${indentation}`).join('');
  const span = spanNear(writtenSpan(line), { start: line.start, end: line.start });
  return { subjects: foldNames(code.copies, all.map(subjectOf)), edit: { span, text } };
}

function subjectOf({ deployment, service, caller }: Problem): string {
  return deployment ?? service ?? caller ?? '';
}

/** The problem in each of its copies, which can have their own fault models too. */
function listTwins(code: SystemCode, problem: Problem & Pick<Finding, 'copies'>): Problem[] {
  const own = findCopy(code.copies, subjectOf(problem))?.name;
  if (own === undefined) return [];
  const { deployment, service, caller, faultModel, outcomes, copies = [] } = problem;
  return (copies.includes(own) ? copies : [own]).map((copy) => {
    const move = (name: string | undefined): string | undefined =>
      name?.startsWith(`${own}.`) ? `${copy}${name.slice(own.length)}` : name;
    return { deployment: move(deployment), service: move(service), caller: move(caller), faultModel: move(faultModel), outcomes };
  });
}
