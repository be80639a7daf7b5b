// The worst case of each fault model, which the user can put in the place of the headline.

import {
  describeCell,
  describeReason,
  identifyRow,
  listShownRows,
  type ShownCell,
  type ShownRow,
} from '../../../analysis/views/overview/promise-words.ts';
import { cellText, type Headline, type OverviewCell, severityOf } from '../../../analysis/views/overview/system-overview.ts';
import { kindOfOutcome, kindsOfCodes } from '../../../findings/promise-table.ts';
import type { Located, SystemView } from '../../../output/editor-api/system-view.ts';
import type { ChosenCell, SystemChoices } from './host.ts';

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
  const ofCell = choices.cell && tellCell(overview, choices.cell);
  const chosen = ofCell || (choices.faultModel && listCases(overview).get(choices.faultModel)) || overview.headline;
  const others = [overview.headline, ...overview.others].filter((each) => each !== chosen);
  const fixes = chosen.fix ? [chosen.fix, ...(chosen.otherFixes ?? [])] : [];
  const first = Math.max(
    0,
    fixes.findIndex(({ title }) => title === choices.fix),
  );
  const [fix = null, ...otherFixes] = [...fixes.slice(first), ...fixes.slice(0, first)];
  return { ...view, overview: { ...overview, headline: { ...chosen, fix, otherFixes }, others } };
}

/** The worst case of one promise under one fault model. Undefined if an edit has removed the cell. */
function tellCell(overview: Overview, chosen: ChosenCell): Located<Headline> | undefined {
  const { promises, rows, columns } = overview;
  const shown = promises && listShownRows(promises).find((row) => identifyRow(row) === chosen.row);
  const cell = shown?.cells[chosen.column];
  if (!promises || !shown || !cell) return undefined;
  const model = shown.cells.length > 1 ? promises.table.faultModels[chosen.column] : undefined;
  const problem = cell.mark === 'holds' || cell.mark === 'open' ? undefined : findProblem(overview, shown, model);
  if (problem) return problem;
  const own = rows.filter(({ name }) => shown.subjects.includes(name));
  const [worst] = model === undefined ? [] : listWorstCells(own.length > 0 ? own : rows, columns, model, shown.kind);
  const reasons = cell.reasons.map((at) => promises.reasons[at]!);
  // The table of failures tells of outages, which say nothing about safety or about a caller.
  const isTold = worst && own.length > 0 && worst.cell.status !== 'not-checked' && (shown.kind !== 'safe' || cell.mark !== 'holds');
  const outcome = isTold ? `the worst case for \`${worst.row.name}\`: ${cellText(worst.cell)}` : null;
  return {
    verdict: verdictsOfMarks[cell.mark],
    text: describeCell(shown, cell, model),
    cause: reasons.length > 0 ? reasons.map(describeReason).join(' ') : outcome,
    fix: null,
    help: reasons[0]?.help ?? null,
    code: null,
    span: reasons[0]?.span ?? own[0]?.span ?? overview.span,
    row: worst?.row.id ?? null,
    column: worst?.column.id ?? null,
    failure: worst?.cell.failure,
  };
}

const verdictsOfMarks: Readonly<Record<ShownCell['mark'], Headline['verdict']>> = {
  breaks: 'breaks',
  open: 'not-checked',
  'at-risk': 'at-risk',
  withdrawn: 'at-risk',
  holds: 'holds',
};

/** The finding that tells why a promise is broken or limited. */
function findProblem({ headline, others, rows }: Overview, shown: ShownRow, model: string | undefined): Located<Headline> | undefined {
  const isAbout = ({ row, harm, code }: Located<Headline>): boolean => {
    const subject = harm?.subject ?? rows.find(({ id }) => id === row)?.name;
    if (subject === undefined || !shown.subjects.includes(subject)) return false;
    const kind = code && kindsOfCodes[code];
    return kind ? kind === shown.kind : (harm?.outcomes ?? ['stops']).some((outcome) => kindOfOutcome(outcome) === shown.kind);
  };
  return [headline, ...others].find((each) => each.explanation && isAbout(each) && (modelOf(each) ?? model) === (model ?? modelOf(each)));
}

interface PlacedCell {
  readonly row: Overview['rows'][number];
  readonly column: Overview['columns'][number];
  readonly cell: OverviewCell;
}

/**
 * The cells of the table of failures that a fault model allows, the worst first.
 * @param kind a promise to rank them by. A column can be shared, so those with a failure of this very model then come first.
 */
function listWorstCells(rows: Overview['rows'], columns: Overview['columns'], model: string, kind?: ShownRow['kind']): PlacedCell[] {
  const cells = rows
    .filter((row) => row.kind !== 'group')
    .flatMap((row) => columns.flatMap((column, at) => (column.faultModels.includes(model) ? { row, column, cell: row.cells[at]! } : [])));
  const rank = ({ cell }: PlacedCell): number =>
    kind ? 2 * Number(cell.failure.faultModel === model) + Number(cell.outcomes.some((outcome) => kindOfOutcome(outcome) === kind)) : 0;
  const size = ({ cell: { failure } }: PlacedCell): number => failure.zones.length + failure.byzantine.length;
  return cells.sort(
    (a, b) =>
      rank(b) - rank(a) || severityOf(b.cell) - severityOf(a.cell) || (b.cell.pause ?? 0) - (a.cell.pause ?? 0) || size(b) - size(a),
  );
}

/** A finding names only one of the fault models that do its harm, so the table gives a tick only if nothing breaks. */
function tellWorstCell({ rows, columns, headline }: Overview, model: string): Located<Headline> | undefined {
  const [worst] = listWorstCells(rows, columns, model);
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
