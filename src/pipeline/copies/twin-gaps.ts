import { type CopyName, familyOf, findCopy, foldNames } from '../../base/copy-names.ts';
import { listed } from '../../base/units.ts';
import type { GapId } from '../../findings/gap-names.ts';
import type { Statement } from '../../findings/statement.ts';

/** Gives an item about a single copy its name as a path, by which one line can accept it in all copies. */
export function placeInCopy<Item extends { readonly gap: GapId }>(copies: readonly CopyName[] | undefined, item: Item): Item {
  const { subjects, qualifiers = [] } = item.gap;
  const names = [...subjects, ...qualifiers];
  const [copy, other] = new Set(names.flatMap((name) => findCopy(copies, name)?.name ?? []));
  if (copy === undefined || other !== undefined) return item;
  const toPaths = (some: readonly string[]): string[] => some.map((name) => familyOf(copies, name));
  const inCopy = { copy, subjects: toPaths(subjects), qualifiers: toPaths(qualifiers) };
  return { ...item, gap: { ...item.gap, inCopy } };
}

/** Of the unchecked items that equal copies share, the first stands for all in a brief summary, and the others become details. */
export function foldTwinGaps(copies: readonly CopyName[], statements: readonly Statement[]): Statement[] {
  const keyOf = ({ kind, because, isDetail, gap }: Statement): string =>
    JSON.stringify([
      kind,
      because,
      isDetail,
      { ...gap, subjects: gap?.inCopy?.subjects, qualifiers: gap?.inCopy?.qualifiers, inCopy: null },
    ]);
  const ofCopies = statements.filter(({ gap }) => gap?.inCopy);
  // A copy can have several items with one name, which differ only in their words.
  const rows = [...Map.groupBy(ofCopies, (each) => `${each.gap?.inCopy?.copy} ${keyOf(each)}`).values()];
  const keys = new Map(rows.flatMap((row) => row.map((each, at) => [each, `${keyOf(each)} ${at} of ${row.length}`])));
  const folded = new Map<Statement, Statement>();
  for (const [first, ...others] of Map.groupBy(ofCopies, (each) => keys.get(each)).values()) {
    if (!first || others.length === 0) continue;
    const nameOf = ({ gap }: Statement): string[] => gap?.subjects.filter((name) => findCopy(copies, name)).slice(0, 1) ?? [];
    const all = foldNames(copies, [first, ...others].flatMap(nameOf));
    const subject = listed(all.length === 1 ? all : others.flatMap(nameOf), 3);
    folded.set(first, { ...first, forTwins: { subject, text: `${first.text} (the same for ${subject})`, others } });
    for (const other of others) folded.set(other, { ...other, isDetail: true, isTwin: true });
  }
  return statements.map((statement) => folded.get(statement) ?? statement);
}
