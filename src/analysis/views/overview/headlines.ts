import { sameSpan, sameStart } from '../../../base/source.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';
import type { FaultKind } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { GapId } from '../../../findings/gap-names.ts';
import type { OutcomeName } from '../../../findings/outcomes.ts';
import { predicateOf } from '../../../findings/outcomes.ts';
import type { Statement } from '../../../findings/statement.ts';
import { phraseReasons } from '../../../findings/words/facts.ts';
import { headlineOf, mentionTwins } from '../../../findings/words/findings.ts';
import { onOneLine, quote } from '../../../findings/words/grammar.ts';
import { adviseOnRisk } from '../../harms/accept-lines.ts';
import { type ConcreteFailure, type FailureColumn, type Headline, noFailure, type OverviewRow } from './system-overview.ts';
import { tellWitnessRun } from './witness-run.ts';

/** A finding of a run. `lead` says what happened to the system, and the message then becomes the cause. */
export type ToldFinding = Finding & { readonly lead?: string };

export interface HeadlineInput {
  /** With each cause reported once. */
  readonly findings: readonly Finding[];
  readonly statements: readonly Statement[];
  readonly rows: readonly OverviewRow[];
  readonly columns: readonly FailureColumn[];
  /** Outages that neither a finding nor a statement describes. */
  readonly warnings?: readonly Headline[];
}

export const plainHeadline = { cause: null, fix: null, help: null, code: null, row: null, column: null } as const;

/** The open problems, the worst first. If there are none, the accepted ones, and then what is survived, starting with the top row. */
export function headlinesOf(input: HeadlineInput): Headline[] {
  const { findings, statements, rows, warnings = [] } = input;
  const depths = new Map(rows.map(({ name, depth }) => [name, depth]));
  const depthOf = ({ service = '' }: Finding): number => depths.get(service) ?? 0;
  const worstFirst = findings.toSorted((a, b) => rankOf(a, rows) - rankOf(b, rows) || depthOf(a) - depthOf(b));
  const problems = safetyFirst(
    worstFirst.filter(
      ({ code, severity, outcomes, service, expected }) =>
        severity === 'error' ||
        (code === 'DS3005' && !outcomes && !expected) ||
        (severity === 'warning' && (outcomes ?? service) !== undefined),
    ),
    input,
  );
  // A long stop is both a warning and a statement.
  const risks = statements
    .filter(({ kind, code, isTwin }) => kind === 'risk' && code === undefined && !isTwin)
    .map((risk) => riskOf(risk, input));
  if (problems.length + risks.length + warnings.length > 0) return [...problems, ...risks, ...warnings];
  const accepted = worstFirst
    .filter(({ expected, outcomes, service }) => expected && (outcomes ?? service))
    .map((finding): Headline => ({ ...problemOf(finding, input), verdict: 'accepted', help: null }));
  const acceptedRisks = statements.flatMap(({ risk, openText, parts, span }): Headline[] => {
    const row = rows.find((each) => sameSpan(each.span, span) && each.cells.some(({ isAccepted }) => isAccepted));
    return risk && openText && row ? [{ ...plainHeadline, text: openText, ...parts?.claim, verdict: 'accepted', span, row: row.id }] : [];
  });
  const places = new Map(rows.flatMap(({ kind, name }, at) => (kind === 'service' ? [[name, at]] : [])));
  const placeOf = (service: string = ''): number => places.get(service) ?? rows.length;
  const claims = statements
    .filter(({ kind }) => kind === 'holds')
    .toSorted((a, b) => placeOf(a.service) - placeOf(b.service))
    .map((claim): Headline => {
      const { span, service, namesSystem } = claim;
      const { text } = claim.forTwins ?? claim;
      return { ...plainHeadline, verdict: signOf(claim, statements), text, namesSystem, span, row: rows[placeOf(service)]?.id ?? null };
    });
  // If the first service survives something, a file that passes leads with that, and not with a decision that it has made.
  const hasClaim = rows[0]?.kind === 'service' && claims[0]?.row === rows[0].id;
  const isMinor = ({ row }: Headline): boolean => {
    const own = rows.find(({ id }) => id === row);
    // A service with a `survives` line has missed that goal.
    return !own?.recovery && (hasClaim || own?.isOptional === true);
  };
  const known = [...accepted, ...acceptedRisks];
  return [...singlePointOfFailure(input), ...known.filter((each) => !isMinor(each)), ...claims, ...known.filter(isMinor)];
}

/** A service gets a tick only if it meets all of its goals, whatever the file accepts. */
export function signOf({ unmetGoals, excludesRisks }: Statement, statements: readonly Statement[]): Headline['verdict'] {
  const isAccepted = ({ name, subjects }: GapId): boolean =>
    statements.some(({ kind, gap }) => kind === 'accepted' && gap?.name === name && subjects.every((each) => gap.subjects.includes(each)));
  if (unmetGoals) return unmetGoals.every(isAccepted) ? 'accepted' : 'not-checked';
  // The risks that keep the goal of one service open also qualify the claims about the others.
  const risk = excludesRisks && statements.find(({ gap }) => gap?.name === 'downtime-risks' || gap?.name === 'availability-risks');
  if (!risk) return 'holds';
  return risk.kind === 'accepted' ? 'accepted' : 'not-checked';
}

/** If Byzantine members make a system both unsafe and stop, a fix for the stop alone would leave it unsafe, so it isn't offered. */
function safetyFirst(findings: readonly Finding[], input: HeadlineInput): Headline[] {
  const headlines = findings.map((finding) => problemOf(finding, input));
  const isUnsafe = (at: number): boolean => findings[at]?.outcomes?.some((outcome) => outcome !== 'stops') === true;
  return headlines.map((headline, at) => {
    const isByzantine = input.columns.some(({ id, failure }) => id === headline.column && failure.byzantine.length > 0);
    const unsafe = headlines.find(({ column }, other) => column === headline.column && isUnsafe(other));
    if (!isByzantine || isUnsafe(at) || !unsafe || (headline.fix !== null && headline.fix.title === unsafe.fix?.title)) return headline;
    return { ...headline, fix: null, help: 'Fix the safety problem first. A change that only keeps it running would leave it unsafe.' };
  });
}

/** The headlines of a whole overview. The first is never green above a problem in the table, an unchecked top row or an open goal. */
export function overviewHeadlines(input: HeadlineInput): Headline[] {
  const headlines = headlinesOf(input);
  if (headlines[0]?.verdict !== 'holds') return headlines;
  // A node group matters only through what runs on it.
  const cells = input.rows
    .filter(({ kind }) => kind !== 'group')
    .flatMap((row) => row.cells.map((cell, at) => ({ row, cell, column: input.columns[at] as FailureColumn })));
  const found =
    cells.find(({ cell }) => cell.status === 'unsafe' && !cell.isAccepted) ??
    cells.find(({ cell }) => cell.status === 'stops' && !cell.isAccepted) ??
    cells.find(({ row, cell }) => row.depth === 0 && cell.status === 'not-checked');
  if (found === undefined) {
    const unmet = headlines.find(({ verdict }) => verdict === 'not-checked');
    return unmet ? [unmet, ...headlines.filter((each) => each !== unmet)] : headlines;
  }
  const { row, cell, column } = found;
  const isOpen = cell.status === 'not-checked';
  const [node] = cell.failure.crashed;
  if (column.faultModels.length === 0 && node !== undefined && cell.outcomes.includes('stops'))
    return [nodeOutage(row, column.id, node), ...headlines];
  const harm = cell.outcomes.length > 0 ? predicateOf(cell.outcomes) : 'misses a goal';
  const text = `${subjectOf(row)} ${isOpen ? 'is not fully checked' : harm}`;
  const failure = column.id.startsWith('model:')
    ? `the faults that \`${column.id.slice('model:'.length)}\` allows`
    : `the failure "${column.title}"`;
  const cause = isOpen
    ? `dsys couldn't determine whether it survives ${failure}`
    : `this takes ${failure}${column.faultModels.length === 0 ? ', which no fault model allows' : ''}`;
  const verdict = isOpen ? 'not-checked' : 'at-risk';
  return [{ ...plainHeadline, verdict, text, cause, span: row.span, row: row.id, column: column.id }, ...headlines];
}

/** Inserts warnings about outages that no finding describes after the open problems, and before everything else. */
export function withWarnings(headlines: readonly Headline[], warnings: readonly Headline[]): Headline[] {
  const at = headlines.findLastIndex(({ verdict }) => verdict === 'breaks' || verdict === 'at-risk') + 1;
  return headlines.toSpliced(at, 0, ...warnings);
}

export function subjectOf({ name }: OverviewRow): string {
  return quote(name);
}

/** A node that stops a top-level row, and that the fault models leave out. */
function singlePointOfFailure({ statements, rows, columns }: HeadlineInput): Headline[] {
  const gap = statements.find((each) => each.gap?.name === 'node-failure');
  const at = columns.findIndex(({ faultModels }) => faultModels.length === 0);
  const row = rows.find(({ depth, cells }) => depth === 0 && cells[at]?.outcomes.includes('stops') && !cells[at].isAccepted);
  const node = row?.cells[at]?.failure.crashed[0];
  if (!gap || !row || node === undefined) return [];
  return [{ ...nodeOutage(row, columns[at]?.id ?? null, node), verdict: gap.kind === 'accepted' ? 'accepted' : 'at-risk' }];
}

function nodeOutage(row: OverviewRow, column: string | null, node: string): Headline {
  const text = `${subjectOf(row)} stops if \`${node}\` fails`;
  const cause = `\`${node}\` is a single point of failure, and no fault model covers its crash`;
  return { ...plainHeadline, verdict: 'at-risk', text, cause, span: row.span, row: row.id, column };
}

/** Marks the rows that have a finding which none of their cells shows, such as a missed availability goal. */
export function withProblems(rows: readonly OverviewRow[], headlines: readonly Headline[]): OverviewRow[] {
  return rows.map((row) => {
    const code = headlines.find((each) => each.row === row.id && each.code && each.verdict !== 'accepted')?.code;
    const isShown = row.cells.some(
      ({ status, isAccepted, outcomes }) =>
        !isAccepted && (status === 'stops' || (status === 'unsafe' && (row.kind !== 'service' || outcomes.includes('stops')))),
    );
    return code && !isShown ? { ...row, problem: `see ${code}` } : row;
  });
}

/** Wrong answers are worse than outages, and the outage of a service says more than the stops and lost writes of its parts. */
const worstKindFirst = ['unsafe', 'service-stops', 'part-loses-writes', 'part-stops', 'goal', 'optional', 'other'] as const;

function rankOf(finding: Finding, rows: readonly OverviewRow[]): number {
  const rank = worstKindFirst.indexOf(problemKindOf(finding, rows));
  return finding.severity === 'error' ? rank : rank + worstKindFirst.length;
}

function problemKindOf({ outcomes, service }: Finding, rows: readonly OverviewRow[]): (typeof worstKindFirst)[number] {
  if (service === undefined && outcomes?.join() === 'lost_writes') return 'part-loses-writes';
  if (outcomes?.some((outcome) => outcome !== 'stops')) return 'unsafe';
  if (rows.some(({ name, isOptional }) => isOptional && name === service)) return 'optional';
  if (outcomes) return service === undefined ? 'part-stops' : 'service-stops';
  return service === undefined ? 'other' : 'goal';
}

function riskOf({ text, parts, span, risk, trigger, forTwins }: Statement, { rows, columns }: HeadlineInput): Headline {
  const row = rows.find((each) => sameSpan(each.span, span));
  const words = { text, ...parts?.claim };
  const twins = forTwins && { text: `${words.text} (the same for ${forTwins.subject})` };
  const headline: Headline = { ...plainHeadline, ...words, ...twins, verdict: 'at-risk', span, row: row?.id ?? null };
  if (!risk) return headline;
  const { deployment, outcomes, faultModels } = risk;
  const column = columns.find(
    (each, at) => each.faultModels.some((name) => faultModels.includes(name)) && row?.cells[at]?.outcomes.includes(outcomes[0]),
  );
  return {
    ...headline,
    help: adviseOnRisk({ ...risk, deployment: forTwins?.path ?? deployment }, trigger),
    harm: { subject: deployment, outcomes },
    column: column?.id ?? null,
  };
}

function problemOf(finding: ToldFinding, { rows, columns, findings }: HeadlineInput): Headline {
  const {
    code,
    severity,
    span,
    message,
    explanation,
    fixes = [],
    help = null,
    service,
    deployment,
    outcomes,
    faultModel,
    witness,
  } = finding;
  const named = rows.filter(({ name, kind }) => (service === undefined ? kind === 'deployment' && name === deployment : name === service));
  const row = [...named, ...rows.filter(({ isGoal }) => isGoal)].find((each) => sameStart(each.span, span)) ?? named[0];
  // A finding about a restart cycle has no outcome of its own.
  const shown: readonly OutcomeName[] = outcomes ?? (code === 'DS3905' ? ['stops'] : []);
  const showing = columns.filter(
    ({ faultModels }, at) =>
      (faultModel === undefined || faultModels.includes(faultModel)) && row?.cells[at]?.outcomes.some((each) => shown.includes(each)),
  );
  const zones = witness?.kind === 'fault-set' ? witness.outages : [];
  const column = showing.find(({ failure }) => zones.length > 0 && `${failure.zones}` === `${zones}`) ?? showing[0];
  const told = explanation && findFailure(explanation, witness);
  const cell = column && row?.cells[columns.indexOf(column)];
  const fix = fixes.find(({ preferred }) => preferred) ?? fixes[0] ?? null;
  return {
    verdict: severity === 'error' ? 'breaks' : 'at-risk',
    text: `${onOneLine(headlineOf(finding))}${mentionTwins(finding)}`,
    ...(explanation?.subject.kind === 'network' && { namesSystem: true }),
    cause: explanation ? phraseCause(explanation) : tellWitness(finding),
    ...(finding.lead !== undefined && { text: finding.lead, cause: onOneLine(message).replace(/\.$/, '') }),
    ...(outcomes && { harm: { subject: deployment ?? service, outcomes } }),
    explanation,
    ...listScope(finding, findings),
    fix,
    otherFixes: fixes.filter((other) => other !== fix),
    help: fix === null ? help : null,
    code,
    span,
    row: row?.id ?? null,
    column: (column ?? columns.find((_, at) => isSlowdownOf(finding, row?.cells[at]?.failure)))?.id ?? null,
    ...(told && !includesFaults(cell?.failure, told) && { failure: told }),
    ...tellWitnessRun(finding),
  };
}

/** A cell has a search of its own, which may find other faults than the finding names. */
function includesFaults(failure: ConcreteFailure | undefined, told: ConcreteFailure): boolean {
  const kinds = ['zones', 'crashed'] as const;
  return failure !== undefined && kinds.every((kind) => told[kind].every((name) => failure[kind].includes(name)));
}

function listScope(
  { explanation, service, affected = [], witness }: Finding,
  findings: readonly Finding[],
): Pick<Headline, 'affected' | 'quorums'> {
  const { faults = [] } = explanation?.trigger ?? {};
  const key = JSON.stringify(faults);
  const alike = findings.filter((other) => faults.length > 0 && other.service && JSON.stringify(other.explanation?.trigger.faults) === key);
  const names = new Set([...affected, ...alike.flatMap((other) => other.service ?? [])]);
  return { affected: [...names].filter((name) => name !== service), ...(witness?.kind === 'quorums' && { quorums: witness.quorums }) };
}

const drawnFaults: readonly FaultKind[] = ['crash', 'outage', 'slow', 'byzantine', 'omission'];

/** Undefined unless it takes only faults of nodes and zones, or one partition. */
function findFailure({ outcome, trigger: { faults, model } }: Explanation, witness: Finding['witness']): ConcreteFailure | undefined {
  if (outcome.kind === 'unserved' && witness?.kind === 'cut') return { ...noFailure, sides: witness.sides };
  if (faults.length === 0 || faults.some(({ kind }) => !drawnFaults.includes(kind))) return undefined;
  const listHit = (wanted: FaultKind): string[] => faults.flatMap(({ kind, names }) => (kind === wanted ? names : []));
  return {
    ...noFailure,
    zones: listHit('outage'),
    crashed: listHit('crash'),
    slow: listHit('slow'),
    byzantine: listHit('byzantine'),
    omitting: listHit('omission'),
    faultModel: model,
  };
}

/** Without these asides, a reader would fix only one point of failure, or fear for all partitions. */
function phraseCause({ facts, asides = [] }: Explanation): string | null {
  return phraseReasons([...facts, ...asides.filter(({ kind }) => kind === 'single-points' || kind === 'partitions')]) || null;
}

/** A service that only gets too slow has no outcome in its cell. */
function isSlowdownOf({ witness, faultModel }: Finding, failure: ConcreteFailure | undefined): boolean {
  if (witness?.kind !== 'fault-set' || !failure?.slow.length || failure.faultModel !== faultModel) return false;
  return `${witness.slow}|${witness.crashed}|${witness.outages}` === `${failure.slow}|${failure.crashed}|${failure.zones}`;
}

export function uncheckedHeadline(system: string, span: Headline['span'], gaps: readonly Pick<Statement, 'text'>[]): Headline {
  const cause = gaps[0] === undefined ? null : `it didn't check ${gaps[0].text}`;
  return { ...plainHeadline, verdict: 'not-checked', text: `dsys can't tell what \`${system}\` survives`, cause, span };
}

/** What happened in the generated run that has broken a promise. */
function tellWitness({ code, why }: Finding): string | null {
  return code === 'DS5040' && why ? why.replace(/\.$/, '') : null;
}
