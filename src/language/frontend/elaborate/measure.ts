import { runDurations } from '../../model/builtins/metrics.ts';
import type { Expression } from '../../model/code.ts';
import { type Figure, findUnitOfType } from '../../model/figure.ts';
import { someExpression } from '../../model/walk.ts';
import type { Expression as ExpressionNode, Measure } from '../generated/ast.ts';
import { spanOf, textOf } from '../syntax.ts';
import { typeToString } from '../types/type.ts';
import { findUnmeasured } from './alternatives.ts';
import { callsNodes, canCountOnly } from './expectation.ts';
import { inferExpression } from './expressions.ts';
import { expectationScope } from './metrics.ts';
import type { SystemContext } from './system-context.ts';

/** Leaves out the figures with errors, and those that only other alternatives have. */
export function elaborateMeasure({ figures, nodes }: Measure, system: SystemContext): Figure[] {
  return figures.flatMap((node) => (findUnmeasured(node, system) ? [] : (elaborateFigure(node, nodes, system) ?? [])));
}

function elaborateFigure(node: ExpressionNode, nodes: ExpressionNode | undefined, system: SystemContext): Figure | null {
  if (nodes && !canCountOnly(nodes, node, system)) return null;
  const { context } = system;
  const value = inferExpression(node, null, expectationScope(system, { service: null, nodes }), context);
  if (value.type.kind === 'Error' || callsNodes(value, system)) return null;
  const span = spanOf(node);
  if (!findUnitOfType(value.type)) {
    const help = value.type.kind === 'Bool' ? 'To judge a condition, write it after `expect`.' : 'For example: `measure messages`.';
    context.error('DS1260', span, `\`measure\` needs a number, but this is ${typeToString(value.type)}`, { help });
    return null;
  }
  if (value.kind !== 'metric' && someExpression(value, isOverRuns)) {
    context.error('DS1260', span, 'a statistic of `time_to` is about all runs together, so no single run has this figure', {
      help: 'Measure it alone, or use `time_to_each`, which has a time for each member of a run.',
    });
    return null;
  }
  const text = nodes ? `${textOf(node)} on ${textOf(nodes)}` : textOf(node);
  return { text: text.replace(/\s+/g, ' '), span, value };
}

function isOverRuns(part: Expression): boolean {
  return part.kind === 'metric' && Object.hasOwn(runDurations, part.metric.kind);
}
