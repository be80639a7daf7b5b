import type { ProtocolCode, Statement } from '../../model/code.ts';
import { walkStatements } from '../../model/walk.ts';

interface Contents {
  /** With those inside them. */
  readonly statements: readonly Statement[];
  /** Names of functions. */
  readonly called: ReadonlySet<string>;
}

/** Many lints ask of many handlers, which call the same functions. */
const known = new WeakMap<readonly Statement[], Contents>();

/** All statements that may run with these: those inside them, and those of the functions that they call, each once. */
export function statementsReached(protocol: ProtocolCode, statements: readonly Statement[]): Statement[] {
  const reached: (readonly Statement[])[] = [];
  const visited = new Set<string>();
  const visit = (body: readonly Statement[]): void => {
    const contents = contentsOf(body);
    reached.push(contents.statements);
    for (const name of contents.called) {
      if (visited.has(name)) continue;
      visited.add(name);
      for (const code of protocol.functions) if (code.name === name) visit(code.body);
    }
  };
  visit(statements);
  return ([] as Statement[]).concat(...reached);
}

function contentsOf(body: readonly Statement[]): Contents {
  const before = known.get(body);
  if (before) return before;
  const contents = { statements: [] as Statement[], called: new Set<string>() };
  walkStatements(
    body,
    (statement) => contents.statements.push(statement),
    (expression) => {
      if (expression.kind === 'call') contents.called.add(expression.function);
    },
  );
  known.set(body, contents);
  return contents;
}
