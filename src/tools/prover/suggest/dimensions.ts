import { DisjointItems } from '../../../base/disjoint-sets.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import type { Type } from '../../../language/model/types.ts';
import { childrenOf, walkExpression, walkStatements } from '../../../language/model/walk.ts';

/** The name that stands for the keys of a map. Its own name stands for its values, as that of a set does for its elements. */
export const keysName = (map: string): string => `${map}.keys`;

/**
 * Groups the names of integers that the code compares, adds or assigns to each other, such as all that hold terms. Returns a
 * function that gives one name for each group. Variables and fields of the same name count as one.
 */
export function dimensionsOf(code: ProtocolCode): (name: string) => string {
  const groups: (readonly string[])[] = [];
  const pass = (declared: readonly { readonly name: string }[] = [], given: readonly Expression[] = []): void => {
    for (const [at, { name }] of declared.entries()) groups.push([name, ...namesIn(given[at])]);
  };
  const visit = (part: Expression): void => {
    if (part.kind === 'binary') groups.push([...namesIn(part.left), ...elementsOf(part.right)]);
    else if (part.kind === 'call') pass(code.functions.find(({ name }) => name === part.function)?.parameters, part.arguments);
    else if (part.kind === 'record') pass(code.records.find(({ name }) => name === part.record)?.fields, part.fields);
    else if (part.kind === 'quantifier') groups.push([part.variable, ...elementsOf(part.domain)]);
  };
  for (const { body } of [...code.handlers, ...code.functions]) {
    walkStatements(
      body,
      (each) => {
        if (each.kind === 'let') pass([each], [each.value]);
        else if (each.kind === 'for') groups.push([each.variable, ...elementsOf(each.domain)]);
        else if ('message' in each) pass(code.messages.find(({ name }) => name === each.message)?.fields, each.fields);
        if (each.kind !== 'assign') return;
        const { root, steps, type } = each.place;
        const { name } = steps.findLast((step) => step.kind === 'field') ?? root;
        groups.push([type.kind === 'Map' && each.operator === 'remove' ? keysName(name) : name, ...namesIn(each.value)]);
        if (steps[0]?.kind === 'index') groups.push([keysName(root.name), ...namesIn(steps[0].index)]);
      },
      visit,
    );
  }
  for (const { condition } of code.invariants) walkExpression(condition, visit);
  const sets = new DisjointItems(groups.flat());
  for (const names of groups) for (const name of names) sets.join(name, names[0]!);
  return (name) => sets.find(name);
}

function holdsIntegers(type: Type): boolean {
  return type.kind === 'Map' ? holdsIntegers(type.value) : 'of' in type ? holdsIntegers(type.of) : type.kind === 'Int';
}

/** The names from which the integers in a value come. */
function namesIn(part: Expression | undefined): string[] {
  if (!part || !holdsIntegers(part.type) || part.kind === 'call') return [];
  if (part.kind === 'index') return namesIn(part.object);
  if (part.kind === 'method' && part.method === 'keys') return elementsOf(part.receiver);
  if (part.kind === 'method') return ['size', 'count'].includes(part.method) ? [] : namesIn(part.receiver);
  return 'name' in part && part.kind !== 'intrinsic' ? [part.name] : childrenOf(part).flatMap(namesIn);
}

function elementsOf(part: Expression): string[] {
  if (part.type.kind !== 'Map') return namesIn(part);
  return part.type.key.kind === 'Int' && 'name' in part ? [keysName(part.name)] : [];
}
