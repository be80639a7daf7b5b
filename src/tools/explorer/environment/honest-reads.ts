import type { Span } from '../../../base/source.ts';
import type { AdversaryCode, Expression, Statement } from '../../../language/model/code.ts';
import { walkStatements } from '../../../language/model/walk.ts';

/** The first read of a protocol's variable on a node that isn't plainly taken from `byzantine`. */
export function findHonestRead({ handlers, functions, state }: AdversaryCode): Span | undefined {
  const reads: Span[] = [];
  for (const { body } of [...handlers, ...functions]) {
    const accomplices = new Set<string>();
    const isByzantine = (nodes: Expression): boolean => {
      if (nodes.kind === 'given') return nodes.name === 'byzantine';
      if (nodes.kind === 'local') return accomplices.has(nodes.name);
      if (nodes.kind === 'binary') return nodes.operator === '-' && isByzantine(nodes.left);
      return nodes.kind === 'method' && ['first', 'last', 'filter'].includes(nodes.method) && isByzantine(nodes.receiver);
    };
    const bind = (name: string, source: Expression): void => {
      if (isByzantine(source)) accomplices.add(name);
      else accomplices.delete(name);
    };
    const onStatement = (statement: Statement): void => {
      if (statement.kind === 'for') bind(statement.variable, statement.domain);
      if (statement.kind === 'let') bind(statement.name, statement.value);
      if (statement.kind === 'assign') accomplices.delete(statement.place.root.name);
    };
    const onExpression = (part: Expression): void => {
      if (part.kind === 'method' && part.arguments[0]?.kind === 'lambda') bind(part.arguments[0].parameters[0]!, part.receiver);
      if (part.kind !== 'remote-state' || state.some(({ name }) => name === part.name)) return;
      if (!isByzantine(part.node)) reads.push(part.span);
    };
    walkStatements(body, onStatement, onExpression);
  }
  return reads[0];
}
