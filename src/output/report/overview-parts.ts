import { plainHeadline } from '../../analysis/views/overview/headlines.ts';
import { addReasons, sumUpPromises } from '../../analysis/views/overview/promise-words.ts';
import {
  type FirstScreen,
  type Headline,
  needNotes,
  type OverviewCell,
  type OverviewRow,
  type Premise,
  type SystemOverview,
  severityOf,
  type YearlyOverview,
} from '../../analysis/views/overview/system-overview.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { counted, formatSpacedTime } from '../../base/units.ts';
import { isHint, isOpenPromise } from '../../findings/mark.ts';
import type { Statement } from '../../findings/statement.ts';
import { joined } from '../../findings/words/grammar.ts';
import { withProductsFolded } from './statement-lines.ts';
import type { CommandFailure } from './statements.ts';
import { foldTwinDowntimes, foldTwinRows } from './twin-rows.ts';

/* Selects and words the parts of an overview that fit on one screen. The text and the Markdown report show the same parts. */

export const verdictMarks: Readonly<Record<Headline['verdict'], string>> = {
  breaks: '✗',
  'at-risk': '!',
  'not-checked': '?',
  accepted: '!',
  holds: '✓',
};

/** The worst first. */
export function byVerdict(overviews: readonly SystemOverview[]): SystemOverview[] {
  const order = Object.keys(verdictMarks);
  return overviews.toSorted((a, b) => order.indexOf(a.headline.verdict) - order.indexOf(b.headline.verdict));
}

/** The overview of a command that fails leads with the reason, unless it leads with an error already. */
export function withFailure(overview: SystemOverview, failure: CommandFailure | null): SystemOverview {
  const { headline, others, span } = overview;
  if (failure === null || failure.kind === 'open' || (headline.verdict === 'breaks' && failure.kind !== 'unread')) return overview;
  const reason: Headline = { ...plainHeadline, verdict: failure.kind === 'stopped' ? 'not-checked' : 'breaks', text: failure.text, span };
  return headline.verdict === 'breaks'
    ? { ...overview, others: [reason, ...others] }
    : { ...overview, headline: reason, others: [headline, ...others] };
}

/** The overview with the mark of its system, and with its table of promises if it has one. */
export function withPromises(overview: SystemOverview, statements: readonly Statement[], screen: FirstScreen | null): SystemOverview {
  if (!screen) return withOpenPromises(overview, statements);
  const promises = addReasons(screen, statements);
  if (promises.reasons.length === 0) return { ...withOpenPromises(overview, statements), promises };
  const told = new Set(statements.filter((each) => each.subject === overview.system && isOpenPromise(each)).map(({ text }) => text));
  const notChecked = overview.notChecked.map((each) => (told.has(each.text) ? { ...each, isTold: true as const } : each));
  if (overview.headline.verdict === 'breaks') return { ...overview, promises, notChecked };
  const { span } = overview;
  const headline: Headline = { ...plainHeadline, verdict: 'not-checked', text: sumUpPromises(promises), namesSystem: true, span };
  // The table has the claims.
  const others = [overview.headline, ...overview.others].filter(({ verdict }) => verdict === 'at-risk' || verdict === 'accepted');
  return { ...overview, headline, others, promises, notChecked };
}

/** It has a `?` only if a promise is open, and then no ✓. */
function withOpenPromises(overview: SystemOverview, statements: readonly Statement[]): SystemOverview {
  const open = statements.filter(isOpenPromise);
  const [first] = open;
  const [replaced, verdict] = first ? (['holds', 'not-checked'] as const) : (['not-checked', 'at-risk'] as const);
  const remark = (each: Headline): Headline => (each.verdict === replaced ? { ...each, verdict } : each);
  const headline = remark(overview.headline);
  const others = overview.others.map(remark);
  if (!first || headline.verdict === 'breaks') return { ...overview, headline, others };
  const helps = new Map(open.map(({ text, help }) => [text, help]));
  const notChecked = overview.notChecked.map((each) => {
    const help = helps.get(each.text);
    return help ? { ...each, text: `${mentionTwins(each)}. ${help.slice(0, -1)}`, twins: undefined } : each;
  });
  // The list leaves out what a headline tells.
  const told = open.find(({ text }) => overview.notChecked.some((each) => each.isTold && each.text === text));
  const help = told?.help ?? null;
  if (headline.verdict === 'not-checked')
    return { ...overview, headline: { ...headline, help: help ?? headline.help }, others, notChecked };
  const text = `\`${overview.system}\` has ${counted(open.length, 'open promise')}`;
  const lead: Headline = { ...plainHeadline, verdict: 'not-checked', text, namesSystem: true, help, span: overview.span };
  return { ...overview, headline: lead, others: [headline, ...others], notChecked };
}

function mentionTwins({ text, twins }: Premise): string {
  return twins ? `${text} (the same for ${twins})` : text;
}

export function withoutHints(overview: SystemOverview, statements: readonly Statement[]): SystemOverview {
  const hints = new Set(statements.filter(isHint).map(({ text }) => text));
  return { ...overview, notChecked: overview.notChecked.filter(({ text }) => !hints.has(text)) };
}

export const shortLimits = { others: 3, rows: 12, downtimes: 3, causes: 4, premises: 6 };
export type Limits = Readonly<typeof shortLimits>;
/** For a system that has to share the screen with the headlines of others. */
export const tightLimits: Limits = { others: 2, rows: 8, downtimes: 1, causes: 3, premises: 3 };
export const noLimits: Limits = { others: Infinity, rows: Infinity, downtimes: Infinity, causes: Infinity, premises: Infinity };

/** The headline as a sentence. With `needsSystem`, it says which system it is about. */
export function headlineSentence(
  { system }: SystemOverview,
  { text, verdict, namesSystem, cause, code }: Headline,
  needsSystem: boolean,
): string {
  const scope = needsSystem && !namesSystem ? `In \`${system}\`, ` : '';
  return `${scope}${text}${verdict === 'accepted' ? ' (accepted)' : ''}${cause === null && code !== null ? ` [${code}]` : ''}.`;
}

export function causeSentence({ cause, code }: Headline): string[] {
  return cause === null ? [] : [`Why: ${cause}${code === null ? '' : ` [${code}]`}.`];
}

/** The further problems. Guarantees would only repeat the table, so just the first follows a headline that is no finding. */
export function otherProblems({ headline, others }: SystemOverview, { others: most }: Limits): { shown: Headline[]; notes: string[] } {
  const problems = others.filter(({ verdict }) => verdict === 'breaks' || verdict === 'at-risk');
  // Findings that differ only in their cause are shown once.
  const distinct = uniqueBy(problems, ({ text }) => text).filter(({ text }) => text !== headline.text);
  const shown = distinct.slice(0, most);
  const hidden = problems.length - shown.length;
  // Some warnings exist only in the overview, and `dsys check` has no finding for them.
  const warnings = problems.filter((each) => each.code === null && distinct.includes(each) && !shown.includes(each)).length;
  const note = (command: string, count: number, noun: string): string[] =>
    count > 0 ? [`\`dsys ${command}\` shows ${counted(count, noun)}.`] : [];
  const claim =
    headline.verdict === 'accepted' || (headline.verdict !== 'holds' && headline.code === null)
      ? others.find(({ verdict }) => verdict === 'holds')
      : undefined;
  return {
    shown: headline.isGoal ? [...others.filter(({ isGoal }) => isGoal).slice(0, most), ...shown] : claim ? [...shown, claim] : shown,
    notes: [...note('check', hidden - warnings, 'more problem'), ...note('analyze --verbose', warnings, 'more warning')],
  };
}

/** The cause of a further problem, unless it is that of the first. The first problem below a goal or an open promise also has its advice. */
export function otherCause({ headline, others }: SystemOverview, other: Headline): string[] {
  const lead = others.find(({ isGoal }) => (headline.isGoal || headline.verdict === 'not-checked') && !isGoal) ?? headline;
  if (other === lead) return [...causeSentence(other), ...(other.help ? [other.help] : [])];
  return other.cause === lead.cause ? [] : causeSentence(other);
}

/** The fix of a further problem, unless it is that of the headline. */
export function otherFix({ headline }: SystemOverview, { fix }: Headline): string[] {
  return fix === null || fix.title === headline.fix?.title ? [] : [`Fix: ${fix.title}.`];
}

export interface Table {
  readonly header: readonly string[];
  readonly rows: readonly { readonly label: string; readonly row: OverviewRow }[];
  readonly notes: readonly string[];
}

export function columnTitles({ columns }: Pick<SystemOverview, 'columns'>): string[] {
  return columns.map(({ title, faultModels }) => (faultModels.length === 0 ? `${title} (in no fault model)` : title));
}

/** If there are too many rows, those with problems are kept, together with the rows above them. */
export function tableOf(overview: SystemOverview, { rows: most }: Limits): Table {
  const { columns, headline } = overview;
  const rows = Number.isFinite(most) ? foldTwinRows(overview) : overview.rows;
  const harmless = severityOf({ status: 'pauses', isAccepted: false });
  const severity = ({ id, cells }: OverviewRow): number =>
    id === headline.row ? Infinity : Math.max(harmless, ...cells.filter((_, at) => columns[at]?.faultModels.length).map(severityOf));
  const parents = new Map<OverviewRow, OverviewRow | undefined>();
  const path: OverviewRow[] = [];
  for (const row of rows) {
    parents.set(row, path[row.depth - 1]);
    path[row.depth] = row;
  }
  const kept = new Set<OverviewRow>();
  for (const row of rows.toSorted((a, b) => Number(severity(b) > severity(a)) - Number(severity(b) < severity(a)))) {
    const chain: OverviewRow[] = [];
    for (let each: OverviewRow | undefined = row; each !== undefined && !kept.has(each); each = parents.get(each)) chain.push(each);
    if (kept.size === 0 || kept.size + chain.length <= most) for (const each of chain) kept.add(each);
  }
  const hidden = rows.filter((row) => !kept.has(row));
  const bad = hidden.filter((row) => severity(row) > harmless).length;
  const among = bad === 0 ? 'none with a problem' : `${bad} of them with a problem or something not checked`;
  return {
    header: columnTitles(overview),
    rows: rows.flatMap((row) =>
      kept.has(row)
        ? [
            {
              row,
              label: `${'  '.repeat(Math.min(row.depth, 8))}${row.name}${needNotes(row)
                .map((note) => ` (${note})`)
                .join('')}${row.problem ? ` (${row.problem})` : ''}`,
            },
          ]
        : [],
    ),
    notes: hidden.length === 0 ? [] : [`\`--verbose\` shows ${counted(hidden.length, 'more row')}, ${among}.`],
  };
}

/** The columns whose cells are all no worse than those of another column, in the order in which a table can leave them out. */
export function redundantColumns({ columns, rows, headline }: SystemOverview): number[] {
  const isWithin = (cell: OverviewCell, other: OverviewCell): boolean =>
    cell.text === other.text
      ? severityOf(cell) <= severityOf(other)
      : cell.status !== 'not-checked' &&
        severityOf(cell) <= severityOf(other) &&
        cell.outcomes.every((outcome) => other.outcomes.includes(outcome)) &&
        !missesGoal(cell) &&
        (cell.pause ?? Infinity) <= (other.pause ?? (other.outcomes.includes('stops') ? Infinity : 0));
  const kept = new Set([...columns.keys()].filter((at) => columns[at]?.faultModels.length));
  const isCovered = (at: number): boolean =>
    [...kept].some((other) => other !== at && rows.every(({ cells }) => isWithin(cells[at] as OverviewCell, cells[other] as OverviewCell)));
  const redundant: number[] = [];
  for (const at of [...kept].reverse()) {
    if (columns[at]?.id === headline.column || !isCovered(at)) continue;
    kept.delete(at);
    redundant.push(at);
  }
  return redundant;
}

/** Only the `survives` lines give a problem a known length. */
function missesGoal({ status, isAccepted, pause, outcomes }: OverviewCell): boolean {
  return !isAccepted && pause !== null && (status === 'stops' || (status === 'unsafe' && outcomes.includes('stops')));
}

export function listDowntimes(overview: SystemOverview, { downtimes: most }: Limits): readonly YearlyOverview[] {
  return Number.isFinite(most) ? foldTwinDowntimes(overview) : overview.downtime;
}

export function downtimeSentence({ row, name, text, goal }: YearlyOverview): string {
  const missed = goal?.holds === false ? ', so it is missed' : '';
  return `${row.startsWith('service:') ? name : `\`${name}\``} is ${text}.${goal === null ? '' : ` The goal of ${goal.text}${missed}.`}`;
}

/** The time and the text of each cause. The smallest causes share a row. */
export function causeRows(
  { causes }: Pick<YearlyOverview, 'causes'>,
  { causes: most }: Pick<Limits, 'causes'>,
): [time: string, text: string][] {
  const shown = causes.length > most ? causes.slice(0, most - 1) : causes;
  const rest = causes.slice(shown.length);
  const others = { time: rest.reduce((sum, { time }) => sum + time, 0), text: `${rest.length} smaller causes` };
  return [...shown, ...(rest.length > 0 ? [others] : [])].map(({ time, text }) => [roughly(time), text]);
}

/** Two significant digits are enough to compare causes. */
export function roughly(time: number): string {
  const step = time >= 600e9 ? 60e9 : time >= 10e9 ? 1e9 : 10 ** Math.floor(Math.log10(time) - 1);
  return formatSpacedTime(time === 0 ? 0 : Math.round(time / step) * step);
}

export interface PremiseList {
  readonly kind: 'accepted' | 'assumed' | 'not-checked';
  readonly label: string;
  readonly items: readonly string[];
}

/** What was accepted, assumed and not checked. Empty lists are left out. */
export function premiseLists({ accepted, assumed, notChecked }: SystemOverview, { premises: most }: Limits): PremiseList[] {
  const isShort = Number.isFinite(most);
  const isShown = ({ isTwin }: Premise): boolean => !isShort || !isTwin;
  const texts = (premises: readonly Premise[]): string[] =>
    premises.filter(isShown).map((each) => (isShort ? mentionTwins(each) : each.text));
  const lists: PremiseList[] = [
    {
      kind: 'accepted',
      label: 'Accepted',
      items: [...new Set(texts(accepted.map((each) => (isShort ? { ...each, text: each.briefText ?? each.text } : each))))],
    },
    { kind: 'assumed', label: 'Assumed', items: texts(isShort ? withProductsFolded(assumed) : assumed) },
    { kind: 'not-checked', label: 'Not checked', items: texts(notChecked.filter(({ isTold }) => !isTold)) },
  ];
  return lists.flatMap(({ items, ...list }) => {
    const rest = items.length > most + 1 ? [`${items.length - most} more, which \`--verbose\` lists`] : [];
    return items.length === 0 ? [] : [{ ...list, items: rest.length === 0 ? items : [...items.slice(0, most), ...rest] }];
  });
}

/** For a system of which only the headline is shown: what else there is to see. */
export function remainderSentence({ system, others, accepted, assumed, notChecked }: SystemOverview): string {
  const problems = others.filter(({ verdict }) => verdict === 'breaks' || verdict === 'at-risk');
  const counts = [
    [problems.length, 'more problem'],
    [accepted.length, 'accepted item'],
    [assumed.length, 'assumption'],
    [notChecked.length, 'unchecked item'],
  ] as const;
  const parts = counts.flatMap(([count, noun]) => (count === 0 ? [] : [counted(count, noun)]));
  return `\`--system ${system}\` shows ${joined(['its table', ...parts])}.`;
}
