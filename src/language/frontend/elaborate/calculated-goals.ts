import { getOrInsert } from '../../../base/get-or-insert.ts';
import { metricTable, statistics } from '../../model/builtins/metrics.ts';
import type { Expression } from '../../model/code.ts';
import type { Calls, Goal } from '../../model/service-goal.ts';
import { callsText } from '../../model/text/metric-text.ts';
import type { Binary, NameUse } from '../generated/ast.ts';
import { didYouMean } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty } from '../syntax.ts';
import { DURATION, REAL } from '../types/type.ts';
import { elaborateExpression } from './expressions.ts';
import { namesIn } from './fault-states.ts';
import type { GoalClause } from './goal-clauses.ts';
import { findOwnService, resolveSubject } from './metric-subjects.ts';
import { chooseNodes, expectationWord, metricExpression } from './metrics.ts';
import type { SystemContext } from './system-context.ts';

/** A clause of the form `METRIC(X) <= LIMIT` or `STATISTIC(latency(X)) <= LIMIT`. */
export interface CalculatedClause {
  readonly clause: GoalClause;
  readonly comparison: Binary;
  readonly metric: NameUse;
  readonly statistic: NameUse | null;
}

/** The goals of each service, and then of each deployment, by their positions. */
export type CalculatedGoals = Map<number, Goal<Expression>[]>;

/** `check` calculates these for any subject, and the others only for all callers of a service. */
const ofOutages: readonly string[] = ['downtime', 'availability'];

const operators: Readonly<Record<'upper' | 'lower', readonly string[]>> = { upper: ['<=', '<'], lower: ['>=', '>'] };

/** Null if `check` can't calculate the clause. A queue has no longest wait, so that includes `max(latency)`. */
export function readCalculatedGoal(clause: GoalClause, system: SystemContext): CalculatedClause | null {
  const { condition: comparison, nodes } = clause;
  if (comparison.$type !== 'Binary' || comparison.left.$type !== 'NameUse') return null;
  if (![...operators.upper, ...operators.lower].includes(comparison.operator)) return null;
  if (namesIn(comparison.right).some((name) => metricTable.has(name) && !system.scope.find(name))) return null;
  const { left } = comparison;
  const statistic = Object.hasOwn(statistics, left.name) && left.name !== 'max' ? left : null;
  const metric = statistic ? findOnlyArgument(statistic) : left;
  if (!metric || !metricTable.get(metric.name)?.limit || (metric.name === 'latency') !== (statistic !== null)) return null;
  const isCalculated = ofOutages.includes(metric.name)
    ? !namesExternal(metric, system)
    : !nodes && findOwnService(metric, clause.service, system) !== null;
  return isCalculated ? { clause, comparison, metric, statistic } : null;
}

function namesExternal(metric: NameUse, { externals }: SystemContext): boolean {
  return externals.has(findOnlyArgument(metric)?.name ?? '');
}

function findOnlyArgument({ arguments: given }: NameUse): NameUse | null {
  const [first, other] = given?.items ?? [];
  return first?.value?.$type === 'NameUse' && !other ? first.value : null;
}

/** Adds a goal to the earlier ones of its service or deployment. That of some calls belongs to what they call. */
export function addCalculatedGoal(all: CalculatedGoals, read: CalculatedClause, system: SystemContext): void {
  const { context, scope } = system;
  const { clause, comparison, metric, statistic } = read;
  for (const word of statistic ? [statistic, metric] : [metric]) context.use(nameSpanOf(word), expectationWord(word.name).declaration);
  const subject = resolveSubject(metric, clause.service, system, clause.nodes !== undefined);
  const { faultModels, span } = clause;
  const measure = (statistic?.name ?? (metric.name === 'success' ? 'failures' : metric.name)) as Goal['measure'];
  const unit = metricTable.get(metric.name)?.unit;
  const limit = elaborateExpression(comparison.right, unit === 'duration' ? DURATION : REAL, scope, context);
  if (unit === 'ratio') context.shares.push(limit);
  reportMistakes(read, system);
  if (subject === null) return;
  const measured = chooseNodes(metricExpression({ kind: 'downtime', ...subject }, 'downtime', spanOf(metric)), clause, system);
  const calls = 'operation' in subject || subject.callers || clause.nodes ? measured : undefined;
  const goals = getOrInsert(all, 'service' in subject ? subject.service : system.services.size + subject.deployment, () => []);
  const isSame = (goal: Goal<Expression>): boolean =>
    goal.measure === measure && `${goal.faultModels}` === `${faultModels}` && nameSubject(goal.calls) === nameSubject(calls);
  const earlier = goals.find(isSame);
  if (earlier) {
    context.error('DS1270', nameSpanOf(statistic ?? metric), `\`${nameSubject(measured)}\` already has this goal`, {
      help: 'Keep the stricter one.',
      labels: [{ span: earlier.span, message: 'the first one' }],
    });
  }
  const isStrict = comparison.operator === '<' || comparison.operator === '>';
  goals.push({ measure, limit, span, ...(isStrict && { isStrict }), ...(faultModels && { faultModels }), ...(calls && { calls }) });
}

function nameSubject(measured: Expression | undefined): string {
  return measured?.kind === 'metric' ? callsText(measured.metric as Calls) : '';
}

function reportMistakes({ clause, comparison, metric }: CalculatedClause, { context }: SystemContext): void {
  const right = operators[metricTable.get(metric.name)?.limit ?? 'upper'];
  if (!right.includes(comparison.operator)) {
    const at = spanOfProperty(comparison, 'operator');
    context.error('DS1270', at, `a goal for \`${metric.name}\` is written with \`${right[0]}\``, didYouMean(right[0], at));
  }
  if (metric.name !== 'availability' || !clause.faultModels) return;
  const { underSpan: span } = clause;
  context.error('DS1270', span, "availability follows from failure rates, so it can't have a fault model", {
    fixes: [{ title: `Remove \`${context.textOf(span).trim()}\``, edits: [{ span, text: '' }], preferred: true }],
  });
}
