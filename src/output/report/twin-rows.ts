import type { OverviewRow, SystemOverview, YearlyOverview } from '../../analysis/views/overview/system-overview.ts';
import { type CopyName, familyOf, findCopy, foldNames } from '../../base/copy-names.ts';
import { enumerated } from '../../base/units.ts';

/* A short report shows the equal copies of a part once. */

interface Tree {
  readonly row: OverviewRow;
  readonly below: Tree[];
}

/** One row for the copies whose cells are equal, and those of their own rows below. It has the id of the headline's row, if that is one. */
export function foldTwinRows({ rows, copies, headline }: SystemOverview): readonly OverviewRow[] {
  if (!copies) return rows;
  const keyOf = (tree: Tree): Tree | string => (findCopy(copies, tree.row.name) ? JSON.stringify(describeTree(copies, tree)) : tree);
  const fold = (siblings: readonly Tree[]): OverviewRow[] =>
    [...Map.groupBy(siblings, keyOf).values()].flatMap((same) => {
      const { row } = same.find((each) => each.row.id === headline.row) ?? (same[0] as Tree);
      const names = same.map((each) => each.row.name);
      return [{ ...row, name: enumerated(foldNames(copies, names), 3) }, ...fold(same.flatMap(({ below }) => below))];
    });
  return fold(buildTrees(rows));
}

function buildTrees(rows: readonly OverviewRow[]): Tree[] {
  const levels: Tree[][] = [[]];
  for (const row of rows) {
    const below: Tree[] = [];
    levels[row.depth]?.push({ row, below });
    levels[row.depth + 1] = below;
  }
  return levels[0] as Tree[];
}

/** What all copies need is listed below only one of them, so it doesn't tell them apart. */
function describeTree(copies: readonly CopyName[], { row, below }: Tree): unknown {
  const { name, isOptional, isAlternative, problem, cells } = row;
  const own = below.filter((tree) => findCopy(copies, tree.row.name));
  const looks = cells.map(({ text, status, isAccepted }) => [text, status, isAccepted]);
  return [familyOf(copies, name), isOptional, isAlternative, problem, looks, own.map((tree) => describeTree(copies, tree))];
}

/** One yearly downtime for the copies that have the same. */
export function foldTwinDowntimes({ downtime, copies }: SystemOverview): readonly YearlyOverview[] {
  if (!copies) return downtime;
  const keyOf = ({ name, text, goal }: YearlyOverview): string => JSON.stringify([familyOf(copies, name), text, goal]);
  return [...Map.groupBy(downtime, keyOf).values()].map((same) => {
    const first = same[0] as YearlyOverview;
    const names = foldNames(
      copies,
      same.map(({ name }) => name),
    );
    return { ...first, name: names.length === 1 ? `${names[0]}` : `each of ${enumerated(names, 3)}` };
  });
}
