import { type Span, spanNear } from '../../../base/source.ts';
import type { Expression, Goal, Service } from '../generated/ast.ts';
import { spanOf, textOf } from '../syntax.ts';
import type { ExpectedLine } from './expectation.ts';
import { isRecoveryLine, reportRecoveryLines } from './recovery-goals.ts';
import { faultsOf } from './scenario.ts';
import type { SystemContext } from './system-context.ts';

/** A `requires` line, or one of the parts that `and` joins in it. */
export interface GoalClause extends ExpectedLine {
  /** The text of its condition. */
  readonly text: string;
  /** The declared ones among the names after `under`. Absent without that word. */
  readonly faultModels?: readonly string[];
  /** From the end of what comes before `under` to the end of the line. */
  readonly underSpan: Span;
}

/** The `requires` lines of a system and of its services, in the order of the file. */
export function listGoalLines(system: SystemContext): GoalClause[] {
  const { members } = system.node;
  const own = members.filter((member) => member.$type === 'Goal');
  const services = members.filter((member) => member.$type === 'Service').filter(({ name }) => system.services.has(name));
  const ofServices = services.flatMap((service) => {
    const goals = service.lines.filter((line) => line.$type === 'Goal');
    return readBlock(goals, service, system);
  });
  return [...readBlock(own, null, system), ...ofServices].sort((a, b) => a.span.start - b.span.start);
}

function readBlock(goals: readonly Goal[], service: Service | null, system: SystemContext): GoalClause[] {
  reportRecoveryLines(goals, service, system);
  const lines = goals.filter((line) => line.condition !== undefined && !isRecoveryLine(line));
  return lines.map((line): GoalClause => {
    const { condition, nodes, models } = line;
    const span = spanOf(line);
    return {
      condition,
      nodes,
      span,
      service: service?.name ?? null,
      text: textOf(condition),
      underSpan: spanNear(span, { start: spanOf(nodes ?? condition).end }),
      ...(models.length > 0 && { faultModels: [...new Set(models.flatMap((use) => faultsOf(use, system) ?? []))] }),
    };
  });
}

/** Findings about one of several clauses underline only that. */
export function splitClauses(line: GoalClause): GoalClause[] {
  const parts = listConjuncts(line.condition);
  return parts.map((condition) => ({ ...line, condition, text: textOf(condition), ...(parts.length > 1 && { span: spanOf(condition) }) }));
}

function listConjuncts(node: Expression): Expression[] {
  if (node.$type === 'Parenthesized') return listConjuncts(node.value);
  return node.$type === 'Binary' && node.operator === 'and' ? [node.left, node.right].flatMap(listConjuncts) : [node];
}
