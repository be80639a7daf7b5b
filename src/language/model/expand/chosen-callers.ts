/* Finds the nodes after `on` for the metrics of calls and events. */

import { sameSpan } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { callersOf } from '../callers.ts';
import type { Expression } from '../code.ts';
import type { Metric } from '../metric.ts';
import type { Deployment } from '../system.ts';
import type { CallCode } from '../system-code.ts';
import { someExpression } from '../walk.ts';
import type { ExpandContext } from './context.ts';

type Measured = Extract<Expression, { readonly kind: 'metric' }>;

/** Returns null after reporting an `on` that leaves nobody to count. */
export function chooseCallers(context: ExpandContext, condition: Expression, deployments: readonly Deployment[]): Expression | null {
  const hasNodes = (part: Expression): boolean => part.kind === 'metric' && callersOf(part.metric)?.on !== undefined;
  if (!someExpression(condition, hasNodes)) return condition;
  if (someExpression(condition, (part) => part.kind === 'metric' && choosesNobody(context, part, deployments))) return null;
  return replaceMetrics(condition, (part) => withNodes(context, part)) as Expression;
}

/** Expressions are plain trees, so a generic copy handles every kind. */
function replaceMetrics(part: unknown, replace: (measured: Measured) => Measured): unknown {
  if (Array.isArray(part)) return part.map((item) => replaceMetrics(item, replace));
  if (typeof part !== 'object' || part === null) return part;
  if ('kind' in part && part.kind === 'metric') return replace(part as Measured);
  const isKept = (key: string): boolean => key === 'span' || key === 'type';
  return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, isKept(key) ? value : replaceMetrics(value, replace)]));
}

function withNodes(context: ExpandContext, part: Measured): Measured {
  const callers = callersOf(part.metric);
  if (!callers || !part.nodes) return part;
  return { ...part, metric: { ...part.metric, callers: { ...callers, nodes: context.nodeSet(part.nodes) ?? [] } } as Metric };
}

function choosesNobody(context: ExpandContext, { metric, nodes: written }: Measured, deployments: readonly Deployment[]): boolean {
  const callers = callersOf(metric);
  if (!callers || !written) return false;
  // A goal is expanded for each of its scenarios.
  if (context.findings.some(({ span, severity }) => severity === 'error' && sameSpan(span, written.span))) return true;
  const nodes = context.nodeSet(written);
  if (!nodes) return true;
  const possible = new Set('event' in metric ? deployments[metric.deployment]?.members : listClients(context, metric));
  if (nodes.some((node) => possible.has(node))) return false;
  const names = [...possible].sort((a, b) => a - b).map((node) => context.nodes[node]?.name ?? '');
  context.report('DS2002', 'error', written.span, `No node of \`${callers.on}\` ${phraseLack(metric)}, so there is nothing to measure.`, {
    help: names.length > 0 ? `Choose among ${listed(names)}.` : 'Give the callers a place, as in `workload users on browsers { … }`.',
  });
  return true;
}

function phraseLack(metric: Metric): string {
  if ('event' in metric) return `runs the protocol that emits \`${metric.event}\``;
  const workload = callersOf(metric)?.workload;
  if (workload !== undefined) return `is a client of \`${workload}\``;
  return `calls \`${'service' in metric ? metric.name : 'operation' in metric && metric.operation}\``;
}

/** A goal applies to several scenarios, so the calls of all of them count. */
function listClients(context: ExpandContext, metric: Metric): number[] {
  const { workloads, serviceCalls = [], scenarios } = context.code;
  const chosen = callersOf(metric)?.workload;
  const isChosen = (name: string | null): boolean => chosen === undefined || name === chosen;
  const isCalled = ({ run, operation }: Pick<CallCode, 'run' | 'operation'>): boolean =>
    'operation' in metric && metric.deployment === run && metric.operation === operation;
  const lines = [
    ...serviceCalls.filter(({ workload, service }) => isChosen(workload) && 'service' in metric && metric.service === service),
    ...workloads.filter(({ name, calls }) => isChosen(name) && calls.some(isCalled)),
    ...scenarios.flatMap(({ calls }) => (isChosen(null) ? calls.filter(isCalled) : [])),
  ];
  return lines.flatMap(({ clients }) => (clients && context.nodeSet(clients)) ?? []);
}
