import type { AssignmentTarget, Expression, ProtocolCode, Statement } from '../../language/model/code.ts';
import type { Type } from '../../language/model/types.ts';
import { blocksOf, childrenOf, expressionsOf, walkStatements, walkWithCalls } from '../../language/model/walk.ts';

export type Loop = Extract<Statement, { kind: 'for' }>;
type Root = AssignmentTarget['root'];

/** The state variables that a loop assigns, itself or in functions, and the local variables from outside that it assigns. */
export function assignedBy(loop: Pick<Loop, 'body'>, { functions }: ProtocolCode): Root[] {
  const found = new Map<string, Root>();
  const inner = new Set<string>();
  const add = (each: Statement, kind: Root['kind']): void => {
    if (each.kind === 'assign' && each.place.root.kind === kind) found.set(`${kind} ${each.place.root.name}`, each.place.root);
  };
  walkWithCalls(
    loop.body,
    (name) => functions.find((each) => each.name === name)?.body ?? [],
    (each) => add(each, 'state'),
  );
  walkStatements(loop.body, (each) => (each.kind === 'let' ? inner.add(each.name) : add(each, 'local')));
  return [...found.values()].filter(({ kind, name }) => kind === 'state' || !inner.has(name));
}

/** Whether each iteration reads and writes a set or map only at the loop's variable, so that iterations don't affect each other. */
export function isKeyedBy(loop: Loop, root: Root, { functions }: ProtocolCode): boolean {
  const isRoot = (each: Expression | Root): boolean => each.kind === root.kind && each.name === root.name;
  const isMap = (type: Type): boolean => type.kind === 'Map';
  const block = (body: readonly Statement[], keys: readonly string[], calls: readonly string[]): boolean => {
    const isKey = (each: Expression | Root | undefined): boolean => each?.kind === 'local' && keys.includes(each.name);
    const expression = (each: Expression): boolean => {
      if (isRoot(each)) return false;
      if (each.kind === 'index' && isRoot(each.object) && isMap(each.object.type) && isKey(each.index)) return true;
      if (each.kind === 'binary' && each.operator === 'in' && isRoot(each.right) && isKey(each.left)) return true;
      if (each.kind === 'method' && each.method === 'get' && isRoot(each.receiver) && isKey(each.arguments[0]))
        return each.arguments.every(expression);
      if (each.kind === 'call') {
        const callee = functions.find(({ name }) => name === each.function);
        if (!callee || calls.includes(callee.name)) return false;
        const passed = callee.parameters.filter((_, at) => isKey(each.arguments[at])).map(({ name }) => name);
        if (!block(callee.body, passed, [...calls, callee.name])) return false;
      }
      return childrenOf(each).every(expression);
    };
    const isAtKey = ({ place, operator, value }: Extract<Statement, { kind: 'assign' }>): boolean => {
      const [step] = place.steps;
      return step ? step.kind === 'index' && isMap(step.container) && isKey(step.index) : operator !== 'set' && isKey(value);
    };
    return body.every(
      (each) =>
        (each.kind !== 'assign' || (!isKey(each.place.root) && (!isRoot(each.place.root) || isAtKey(each)))) &&
        expressionsOf(each).every(expression) &&
        blocksOf(each).every((inner) => block(inner, keys, calls)),
    );
  };
  return block(loop.body, [loop.variable], []);
}
