import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { contentsOf } from './contents.ts';

type Body = readonly Statement[];

/** These bodies, each followed by those of the functions that it calls, directly or not. A function is listed once. */
export function bodiesReached(protocol: ProtocolCode, ...bodies: readonly Body[]): Body[] {
  const reached: Body[] = [];
  const visited = new Set<string>();
  const visit = (body: Body): void => {
    reached.push(body);
    contentsOf(body).calls.forEach(({ function: name }) => {
      if (visited.has(name)) return;
      visited.add(name);
      protocol.functions.forEach((code) => {
        if (code.name === name) visit(code.body);
      });
    });
  };
  bodies.forEach(visit);
  return reached;
}

/** All statements that these bodies may execute, including nested statements and the bodies of called functions. */
export function statementsReached(protocol: ProtocolCode, ...bodies: readonly Body[]): readonly Statement[] {
  return ([] as Statement[]).concat(...bodiesReached(protocol, ...bodies).map((body) => contentsOf(body).statements));
}

/** The same for the expressions of a body. */
export function expressionsReached(protocol: ProtocolCode, body: Body): readonly Expression[] {
  return bodiesReached(protocol, body).flatMap((each) => contentsOf(each).expressions);
}
