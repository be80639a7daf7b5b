// The worst case of each fault model, which the user can put in the place of the headline.

import { cellText, type Headline, type OverviewCell, severityOf } from '../../../analysis/views/overview/system-overview.ts';
import type { Located, SystemView } from '../../../output/editor-api/system-view.ts';
import type { SystemChoices } from './host.ts';

type Overview = SystemView['overview'];

export function listCases(overview: Overview): Map<string, Located<Headline>> {
  const problems = [overview.headline, ...overview.others];
  const models = [...overview.columns.flatMap(({ faultModels }) => faultModels), ...problems.flatMap((each) => modelOf(each) ?? [])];
  return new Map(
    [...new Set(models)].flatMap((model) => {
      const worst = problems.find((each) => modelOf(each) === model) ?? tellWorstCell(overview, model);
      return worst ? [[model, worst]] : [];
    }),
  );
}

export function modelOf({ explanation }: Located<Headline>): string | undefined {
  return explanation?.trigger.model ?? undefined;
}

/** The view with the chosen case as its headline, and the chosen fix first. */
export function chooseCase(view: SystemView, choices: SystemChoices): SystemView {
  const { overview } = view;
  const chosen = (choices.faultModel && listCases(overview).get(choices.faultModel)) || overview.headline;
  const others = [overview.headline, ...overview.others].filter((each) => each !== chosen);
  const fixes = chosen.fix ? [chosen.fix, ...(chosen.otherFixes ?? [])] : [];
  const first = Math.max(
    0,
    fixes.findIndex(({ title }) => title === choices.fix),
  );
  const [fix = null, ...otherFixes] = [...fixes.slice(first), ...fixes.slice(0, first)];
  return { ...view, overview: { ...overview, headline: { ...chosen, fix, otherFixes }, others } };
}

/** A finding names only one of the fault models that do its harm, so the table gives a tick only if nothing breaks. */
function tellWorstCell({ rows, columns, headline }: Overview, model: string): Located<Headline> | undefined {
  const cells = rows
    .filter(({ kind }) => kind !== 'group')
    .flatMap((row) =>
      columns.flatMap((column, at) => (column.faultModels.includes(model) ? { row, column, cell: row.cells[at] as OverviewCell } : [])),
    );
  const [worst] = cells.sort((a, b) => severityOf(b.cell) - severityOf(a.cell));
  if (!worst) return undefined;
  const { row, column, cell } = worst;
  const isBroken = cell.status === 'stops' || cell.status === 'unsafe';
  const otherwise = cell.status !== 'not-checked' && headline.verdict === 'holds' ? 'holds' : 'not-checked';
  return {
    verdict: isBroken ? 'at-risk' : otherwise,
    text: `\`${row.name}\` in the worst case of \`${model}\`: ${cellText(cell)}`,
    cause: `the overall result is: ${headline.text}`,
    fix: null,
    help: null,
    code: null,
    span: row.span,
    row: row.id,
    column: column.id,
    failure: cell.failure,
  };
}
