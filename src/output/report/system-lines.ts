import { adviseOnRisk } from '../../analysis/harms/accept-lines.ts';
import {
  addReasons,
  describeReason,
  drawPromiseTable,
  listWeakPoints,
  sumUpPromises,
} from '../../analysis/views/overview/promise-words.ts';
import type { FirstScreen, OpenReason, ReasonedPromises } from '../../analysis/views/overview/system-overview.ts';
import { isHint, isOpenPromise, type Mark, markOf, markSigns } from '../../findings/mark.ts';
import type { ByKind, Statement } from '../../findings/statement.ts';
import { adviseOnGap } from './gap-advice.ts';
import { type StatementLine, withSameRisksOnce } from './statement-lines.ts';

/** In display order. Verdicts need no label. */
const labels: ByKind<string | null> = {
  breaks: null,
  holds: null,
  risk: 'risk',
  accepted: 'accepted',
  assumed: 'assumed',
  'not-checked': 'not checked',
};

const indent = '    ';

export interface SystemPlace {
  readonly system: string;
  /** Null if there is only one file. */
  readonly path: string | null;
  readonly isAlone: boolean;
}

/** The verdict on one system, and below it what limits that. */
export function systemLines(statements: readonly Statement[], place: SystemPlace): StatementLine[] {
  const { system, path } = place;
  const file = path === null ? '' : `${path}: `;
  if (statements.length === 1 && statements[0]?.gap?.name === 'errors')
    return [{ kind: 'not-checked', text: `? ${file}\`${system}\` is not checked until its errors are fixed.` }];
  const mark = markSystem(statements);
  const verdicts = listVerdicts(statements, mark, place);
  const unclaimed: StatementLine =
    mark === 'holds'
      ? { kind: 'assumed', text: `${file}No guarantee is established for \`${system}\`.` }
      : { kind: 'not-checked', mark, text: `? ${file}No guarantee is established for \`${system}\`.` };
  return [...(verdicts.length > 0 ? verdicts : [unclaimed]), ...listLimits(statements)];
}

/**
 * The headline, who can halt or fork the system, its table with the reasons of open cells, and then the rest of its summary.
 * @param shown the part of the `whole` summary that is wanted beside the table.
 */
export function screenLines(
  screen: FirstScreen,
  whole: readonly Statement[],
  shown: readonly Statement[],
  place: SystemPlace,
): StatementLine[] {
  const promises = addReasons(screen, whole);
  const mark = markSystem(whole);
  const file = place.path === null ? '' : `${place.path}: `;
  const plain = (text: string): StatementLine => ({ kind: 'accepted', text: `${indent}${text}`.trimEnd() });
  const claims = shown.filter(({ kind }) => kind === 'holds');
  const blocks: StatementLine[][] = [
    [{ kind: mark, mark, text: `${markSigns[mark]} ${file}${writeHeadline(promises, whole)}.` }],
    listWeakPoints(promises).map(plain),
    drawPromiseTable(promises).map(plain),
    promises.reasons.flatMap(writeReason),
    [...listVerdicts(claims, mark, place), ...listLimits(shown.filter((each) => !isOpenPromise(each)))],
  ];
  return blocks.flatMap((block) => (block.length > 0 ? [...block, plain('')] : []));
}

/** Without its mark and full stop. */
export function writeHeadline(promises: ReasonedPromises, statements: readonly Statement[]): string {
  const failure = statements.find(({ kind }) => kind === 'breaks');
  if (failure) return failure.briefText ?? failure.text;
  const isOpenInRuns = promises.reasons.length === 0 && markSystem(statements) === 'not-checked';
  return isOpenInRuns ? `\`${promises.table.system}\`: nothing breaks, but a scenario is open` : sumUpPromises(promises);
}

function writeReason(reason: OpenReason, at: number): StatementLine[] {
  const { help } = reason;
  const number = `${markSigns['not-checked']}${at + 1} `;
  const lines = [`${number}${describeReason(reason)}`, ...(help ? [`${' '.repeat(number.length)}${help}`] : [])];
  return lines.map((line) => ({ kind: 'not-checked', text: `${indent}${line}` }));
}

export function markSystem(statements: readonly Statement[]): Mark {
  return markOf({ statements, runs: statements.some(({ isPartial }) => isPartial) ? ['not-checked'] : [] });
}

function listVerdicts(statements: readonly Statement[], mark: Mark, { system, path, isAlone }: SystemPlace): StatementLine[] {
  const file = path === null ? '' : `${path}: `;
  return statements
    .filter(({ kind }) => labels[kind] === null)
    .map(({ kind, text, recovery, namesSystem }): StatementLine => {
      const scope = isAlone || namesSystem ? '' : `\`${system}\`: `;
      return { kind, mark, text: `${markSigns[mark]} ${file}${scope}${text}.`, ...(recovery && { recovery }) };
    });
}

function listLimits(statements: readonly Statement[]): StatementLine[] {
  const byLabel = Map.groupBy(statements, ({ kind }) => labels[kind]);
  return Object.values(labels).flatMap((label) => {
    const own = label === null ? [] : (byLabel.get(label) ?? []);
    return (label === labels.risk ? withSameRisksOnce(own) : own).flatMap((statement): StatementLine[] => {
      const { kind, text } = statement;
      const advice = advise(statement);
      const lead = isHint(statement) ? `hint, ${label}` : label;
      return [{ kind, text: `${indent}${lead}: ${text}` }, ...(advice ? [{ kind, text: `${indent}  ${advice}` }] : [])];
    });
  });
}

function advise({ kind, gap, help, risk, trigger }: Statement): string | null {
  if (kind === 'not-checked') return help ?? adviseOnGap(gap);
  return kind === 'risk' && risk ? adviseOnRisk(risk, trigger) : null;
}
