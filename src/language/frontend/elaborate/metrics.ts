import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { criteria, isCriterion } from '../../model/builtins/criteria.ts';
import {
  type CallDuration,
  callDurations,
  eventMetrics,
  type MetricName,
  metrics,
  metricTable,
  networkMetrics,
  type RunDuration,
  reachable,
  runDurations,
  runMetrics,
  type Statistic,
  spreadMetrics,
  statistics,
  violated,
  yearlyMetrics,
} from '../../model/builtins/metrics.ts';
import { signaturePattern } from '../../model/builtins/signature.ts';
import type { WordEntry } from '../../model/builtins/word.ts';
import { type Callers, callersOf } from '../../model/callers.ts';
import type { Expression } from '../../model/code.ts';
import type { Metric, NodeMetric } from '../../model/metric.ts';
import type { Expression as ExpressionNode, NameUse } from '../generated/ast.ts';
import { didYouMean } from '../suggestions.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { REAL, sameType, simpleType, typeToString } from '../types/type.ts';
import { builtinDeclaration, type Declaration, errorExpression, withExample } from './context.ts';
import { elaborateExpression } from './expressions.ts';
import { resolveMember, resolveSubject } from './metric-subjects.ts';
import { yieldsToSystem } from './precedence.ts';
import type { NamedSymbol, Scope, UseSite } from './scope.ts';
import type { SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';
import { elaborateTurnMetric, measuresTurns } from './turn-metric.ts';

const durations = {
  ...callDurations,
  ...runDurations,
  time_to_reach: spreadMetrics.time_to_reach,
  time_between: spreadMetrics.time_between,
  time_to_each: spreadMetrics.time_to_each,
};
const durationPer: Readonly<Record<keyof typeof durations, string>> = {
  latency: 'call',
  time_to: 'run',
  time_to_reach: 'value',
  time_between: 'value and member',
  time_to_each: 'member',
};

const has = <Table extends object>(table: Table, name: PropertyKey): name is keyof Table => Object.hasOwn(table, name);

export const expectationEntries: Readonly<Record<string, WordEntry>> = {
  violated,
  reachable,
  ...criteria,
  ...metrics,
  ...yearlyMetrics,
  ...statistics,
};

/** The editor's information about a built-in of `expect` lines. */
export interface ExpectationWord {
  readonly declaration: Declaration;
  /** The type of its argument: `Event`, `Operation`, `Property`, `Specification` or `Durations`. Null if it names nothing. */
  readonly of: string | null;
  readonly isOptional: boolean;
  /** Whether it yields a sample of durations, which a statistic must reduce to one value. */
  readonly isMany: boolean;
}

const known = new Map<string, ExpectationWord>();

export function expectationWord(name: string): ExpectationWord {
  return getOrInsert(known, name, () => declaredWord(name));
}

const choices = {
  callers: " With `on NODES` at the end of the line, or a workload's name as its argument, only those callers count.",
  emitters: ' With `on NODES` at the end of the line, it counts only if one of those nodes emits the (first) event.',
  nobody: '',
} as const;

function declaredWord(name: string): ExpectationWord {
  const { signature, summary, example } = metricTable.get(name) ?? expectationEntries[name]!;
  const { parameters } = signaturePattern(signature);
  const documentation = isCriterion(name)
    ? withExample(`${summary} With \`not\`, at least one run must fail this.`, `${example}\n${example.replace('expect', 'expect not')}`)
    : withExample(`${summary}${choices[metricTable.get(name)?.on ?? 'nobody']}`, example);
  return {
    declaration: builtinDeclaration(name, signature, documentation),
    of: has(networkMetrics, name) ? null : (parameters[0]?.type.name ?? null),
    isOptional: parameters[0]?.optional ?? true,
    isMany: has(durations, name),
  };
}

export function expectationWords(): ExpectationWord[] {
  return Object.keys(expectationEntries).map(expectationWord);
}

/** What the metrics of a line are about if they have no argument. */
export interface MetricDefaults {
  /** The service in which the line stands. */
  readonly service: string | null;
  /** What follows `on`. */
  readonly nodes: ExpressionNode | undefined;
  /** Set in a `requires` line. */
  readonly isGoal?: true;
}

export function isOfNodes(name: string): name is keyof typeof networkMetrics | NodeMetric {
  return has(networkMetrics, name) || name === 'upload' || name === 'uplink_use' || name === 'cpu_use';
}

/** The system's scope, extended with the built-ins of `expect` lines. */
export function expectationScope(system: SystemContext, defaults: MetricDefaults): Scope {
  const scope = system.scope.child('expectation');
  const declare = (name: string, use: NamedSymbol['use']): void => {
    const { declaration } = expectationWord(name);
    scope.declare({ name, declaration, callable: true, isBuiltin: true, use });
  };
  for (const name of ['violated', 'reachable', ...Object.keys(criteria)]) declare(name, standsAlone);
  for (const name of Object.keys(metrics) as MetricName[]) {
    if (isOfNodes(name)) declare(name, (site) => nodesMetricOf(name, site, defaults, system));
    else if (has(durations, name)) declare(name, (site) => manyDurations(name, site));
    else
      declare(name, ({ node }) =>
        chooseNodes(metricExpression(metricOf(name, node, defaults, system), name, spanOf(node)), defaults, system),
      );
  }
  declare('availability', (site) => rejectYearly(site, defaults, system));
  for (const name of Object.keys(statistics) as Statistic[]) {
    // `max` is also an ordinary function, which applies unless the argument is a sample of durations.
    const outer = system.scope.find(name, true);
    declare(name, (site) =>
      outer && !durationsIn(site.node) ? outer.use(site) : chooseNodes(statisticOf(name, site, defaults, system), defaults, system),
    );
  }
  // A system's names aren't callable, so `downtime(Write) <= downtime` finds both the metric and the constant.
  const inner = scope.child();
  for (const name of Object.keys(expectationEntries)) {
    const own = system.scope.find(name);
    const builtin = scope.find(name);
    if (own && !own.isBuiltin && builtin && yieldsToSystem(builtin)) inner.declare(own);
  }
  return inner;
}

/** Limits a metric of calls or events to the nodes after `on`. */
export function chooseNodes(measured: Expression, { nodes }: MetricDefaults, system: SystemContext): Expression {
  if (!nodes || measured.kind !== 'metric') return measured;
  const callers: Callers = { ...callersOf(measured.metric), on: textOf(nodes).replace(/\s+/g, ' ') };
  return { ...measured, metric: { ...measured.metric, callers } as Metric, nodes: elaborateNodes(nodes, system) };
}

function nodesMetricOf(
  kind: keyof typeof networkMetrics | NodeMetric,
  { node, context }: UseSite,
  defaults: MetricDefaults,
  system: SystemContext,
): Expression {
  const span = spanOf(node);
  const [nodes, second] = [...(node.arguments?.items ?? []).map(({ value }) => value), ...(defaults.nodes ? [defaults.nodes] : [])];
  if (second) return context.invalid('DS1260', span, `\`${kind}\` takes one set of nodes`, { help: 'Join several with `+`.' });
  if (nodes) return Object.assign(metricExpression({ kind, on: textOf(nodes) }, kind, span), { nodes: elaborateNodes(nodes, system) });
  if (has(networkMetrics, kind)) return metricExpression({ kind }, kind, span);
  return context.invalid('DS1260', span, `\`${kind}\` needs one set of nodes`, { help: `For example: \`${metrics[kind].example}\`.` });
}

function rejectYearly({ node, context }: UseSite, defaults: MetricDefaults, system: SystemContext): Expression {
  const span = spanOf(node);
  if (resolveSubject(node, defaults.service, system) === null) return errorExpression(span);
  return context.invalid('DS1260', span, '`availability` needs a `requires` line of its own, about a part of the system', {
    why: 'It is calculated for a whole year, so no run can measure it.',
    help: 'Write `requires availability >= 99.9%` in the service or system. In a scenario, use `success` or `downtime`.',
  });
}

function timeToReachOf(statistic: Statistic, node: NameUse, span: Span, system: SystemContext): Expression {
  const { context, scope } = system;
  const [, share, surplus] = node.arguments?.items ?? [];
  const help = `For example: \`${metrics.time_to_reach.example}\`.`;
  if (!share?.value || surplus) return context.invalid('DS1260', spanOf(node), '`time_to_reach` needs an event and a share', { help });
  const event = resolveMember(node, 'events', system, 2);
  const metric: Metric | null = event && { kind: 'time_to_reach', event: event.name, ...event.run, share: textOf(share.value), statistic };
  const value = elaborateExpression(share.value, REAL, scope, context);
  context.shares.push(value);
  return Object.assign(metricExpression(metric, statistic, span), { share: value });
}

function timeBetweenOf(statistic: Statistic, node: NameUse, span: Span, system: SystemContext): Expression {
  const reject = (what: string, help: string): Expression =>
    system.context.invalid('DS1260', spanOf(node), `\`time_between\` needs ${what}`, { help });
  if (node.arguments?.items.length !== 2) return reject('two events', 'For example: `max(time_between(Proposed, Decided))`.');
  const first = resolveMember(node, 'events', system, 2);
  const second = first && resolveMember(node, 'events', system, 2, 1);
  if (!first || !second) return errorExpression(span);
  if (first.run.deployment !== second.run.deployment) return reject('two events of the same `run`', 'Emit both in one protocol.');
  const { events } = system.deployments.find(({ run }) => run === first.run.deployment)!.protocol.environment;
  const [one, other] = [first, second].map(({ name }) => events.get(name)?.fields[0]?.type);
  if (one && other && !sameType(one, other)) {
    const types = `\`${first.name}\` starts with ${typeToString(one)}, and \`${second.name}\` with ${typeToString(other)}.`;
    return reject('events whose first fields have the same type', types);
  }
  return metricExpression({ kind: 'time_between', event: first.name, second: second.name, ...first.run, statistic }, statistic, span);
}

function standsAlone({ node, context }: UseSite): Expression {
  return context.invalid('DS1260', spanOf(node), `\`${node.name}\` can't be combined with other conditions`, {
    help: 'Put it in a separate `expect`.',
  });
}

/** The `latency(Submit)` of `p99(latency(Submit))`; null for other arguments. */
function durationsIn({ arguments: given }: NameUse): NameUse | null {
  const [inner, ...more] = given?.items ?? [];
  return inner?.value?.$type === 'NameUse' && has(durations, inner.value.name) && more.length === 0 ? inner.value : null;
}

function statisticOf(name: Statistic, { node, context }: UseSite, defaults: MetricDefaults, system: SystemContext): Expression {
  const inner = durationsIn(node);
  if (!inner) {
    const span = spanOf(node);
    const [only, other] = node.arguments?.items ?? [];
    const meant = only ? `${name}(latency(${textOf(only)}))` : `${name}(latency)`;
    const advice = didYouMean(other ? null : meant, span, `For example: \`${statistics[name].example}\`.`);
    return context.invalid('DS1260', span, `\`${name}\` needs \`latency(Operation)\` or \`time_to(Event)\``, advice);
  }
  context.use(nameSpanOf(inner), expectationWord(inner.name).declaration);
  if (inner.name === 'time_between') return timeBetweenOf(name, inner, spanOf(node), system);
  if (inner.name === 'time_to_reach') return timeToReachOf(name, inner, spanOf(node), system);
  return metricExpression(
    durationOf(inner.name as CallDuration | RunDuration | 'time_to_each', name, inner, defaults, system),
    name,
    spanOf(node),
  );
}

/** Reports a sample of durations that is used without a statistic. */
function manyDurations(name: keyof typeof durations, { node, context }: UseSite): Expression {
  const span = spanOf(node);
  const text = context.textOf(span);
  return context.invalid('DS1262', span, `\`${name}\` is one duration for each ${durationPer[name]}, not a single one`, {
    help: `Say which to compare: ${listed(Object.keys(statistics), 9)}.`,
    fixes: ['p99', 'mean', 'max'].map((each) => ({ title: `Write \`${each}(${text})\``, edits: [{ span, text: `${each}(${text})` }] })),
  });
}

/** Returns null after reporting an invalid event or operation. */
function metricOf(
  name: Exclude<MetricName, keyof typeof durations | keyof typeof networkMetrics | NodeMetric>,
  node: NameUse,
  defaults: MetricDefaults,
  system: SystemContext,
): Metric | null {
  if (has(runMetrics, name) && !node.arguments?.items.length) return { kind: name };
  if (has(runMetrics, name) || name === 'duplicates' || name === 'hops') {
    const message = resolveMember(node, 'messages', system);
    return message && { kind: name, message: message.name, ...message.run };
  }
  if (has(eventMetrics, name) || name === 'repeats' || name === 'time_to_all') {
    const event = resolveMember(node, 'events', system);
    return event && { kind: name, event: event.name, ...event.run };
  }
  if (measuresTurns(node, system)) return elaborateTurnMetric(node, defaults.isGoal === true, system);
  const about = resolveSubject(node, defaults.service, system, defaults.nodes !== undefined);
  return about && ({ kind: name, ...about } as Metric);
}

function durationOf(
  name: CallDuration | RunDuration | 'time_to_each',
  statistic: Statistic,
  node: NameUse,
  defaults: MetricDefaults,
  system: SystemContext,
): Metric | null {
  if (has(callDurations, name)) {
    const about = resolveSubject(node, defaults.service, system);
    return about && { kind: name, ...about, statistic };
  }
  const event = resolveMember(node, 'events', system);
  return event && { kind: name, event: event.name, ...event.run, statistic };
}

/** `word` names the built-in whose signature gives the result type. */
export function metricExpression(metric: Metric | null, word: string, span: Span): Expression {
  const type = simpleType(signaturePattern(expectationEntries[word]!.signature).result.name)!;
  return metric ? { kind: 'metric', metric, type, span } : errorExpression(span);
}
