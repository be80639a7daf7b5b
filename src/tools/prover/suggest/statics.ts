import type { Expression } from '../../../language/model/code.ts';
import { ALL_MEMBERS, type Claim } from '../../../language/model/lemmas.ts';
import type { FieldType } from '../../../language/model/types.ts';
import { childrenOf, someExpression, walkStatements } from '../../../language/model/walk.ts';
import { Untranslatable } from '../frame.ts';
import { type TransitionSystem, walkCode } from '../transition-system.ts';
import { isNodeSet } from './vocabulary.ts';

/** Type-checks conditions as lemmas of the block. One with an error yields null. */
export type Parse = (conditions: readonly string[]) => (Claim | null)[];

/** An expression whose value depends only on the deployment and its arguments: a constant, a predicate on nodes, or a quorum test. */
export interface Static {
  readonly kind: 'constant' | 'predicate' | 'quorum';
  /** Each `#` stands for the next argument. */
  readonly form: string;
  readonly parameters: readonly FieldType[];
  readonly body: Expression;
}

const maxArity = 3;

export function textOf({ form }: Pick<Static, 'form'>, given: readonly string[]): string {
  const operand = (text = '', next = ''): string => (next.startsWith('.') && text.includes(' | ') ? `(${text})` : text);
  return form.split('#').reduce((text, part, at) => `${text}${operand(given[at - 1], part)}${part}`);
}

/** The roles, predicates, quorums and thresholds of a protocol that a lemma can use. */
export function staticsOf(system: TransitionSystem, parse: Parse): Static[] {
  const written = formsOf(system).map((each) => ({
    ...each,
    names: each.form
      .split('#')
      .slice(1)
      .map((_, at) => `argument_${at}`),
  }));
  const claims = parse(
    written.map(({ kind, form, names }) =>
      kind === 'constant'
        ? `${form} == ${form}`
        : `forall ${names} in ${kind === 'quorum' ? '[members]' : 'members'}: ${textOf({ form }, names)}`,
    ),
  );
  return written.flatMap(({ kind, form, names }, at) => {
    const claim = claims[at];
    if (!claim || (kind !== 'quorum' && !isTranslatable(claim, system))) return [];
    const parameters: FieldType[] = [];
    let body = kind === 'constant' ? (childrenOf(claim.condition)[0] as Expression) : claim.condition;
    for (; body.kind === 'quantifier' && 'of' in body.domain.type && parameters.length < names.length; body = body.body)
      parameters.push({ name: body.variable, type: body.domain.type.of });
    return { kind, form, parameters, body };
  });
}

function formsOf({ code, quorums: { cast } }: TransitionSystem): Pick<Static, 'kind' | 'form'>[] {
  const [constants, tests] = [new Set<string>(), new Set<string>()];
  const sets = new Set(code.roles.map(({ name }) => name));
  walkCode(code, (part) => {
    if (part.kind === 'parameter' && part.type.kind === 'Int') constants.add(part.name);
    if (part.kind === 'constant' && isNodeSet(part.type) && part.name !== ALL_MEMBERS) sets.add(part.name);
    const receiver = part.kind === 'method' ? constantText(part.receiver) : null;
    if (receiver && part.kind === 'method' && part.method === 'met') tests.add(`${receiver}.met(#)`);
    const threshold = thresholdText(part);
    if (threshold) tests.add(threshold);
  });
  // A fixed node that receives messages, or that is singled out by a comparison, has state that the others depend on.
  const addServer = (part: Expression): void => {
    const server = part.type.kind === 'Node' ? constantText(part) : null;
    if (server) constants.add(server);
  };
  for (const { body } of [...code.handlers, ...code.functions]) {
    walkStatements(
      body,
      (each) => each.kind === 'send' && addServer(each.target),
      (part) => part.kind === 'binary' && childrenOf(part).forEach(addServer),
    );
  }
  const predicates = code.functions
    .filter(({ result, parameters: { length } }) => result.kind === 'Bool' && length > 0 && length <= maxArity)
    .filter(({ parameters }) => parameters.every(({ type }) => type.kind === 'Node'))
    .map(({ name, parameters }) => `${name}(${parameters.map(() => '#').join(', ')})`);
  const groups = [...(cast.hasOutsiders ? ['members'] : []), ...(cast.hasByzantine ? ['byzantine'] : []), ...sets];
  return [
    ...[...constants].map((form) => ({ kind: 'constant', form }) as const),
    ...[...groups.map((name) => `# in ${name}`), ...predicates].map((form) => ({ kind: 'predicate', form }) as const),
    ...[...tests].map((form) => ({ kind: 'quorum', form }) as const),
  ];
}

/** For a comparison of the size of a changing set of nodes with a constant, the test that the set is large enough. */
function thresholdText(part: Expression): string | null {
  if (part.kind !== 'binary' || !['<', '<=', '>', '>=', '=='].includes(part.operator)) return null;
  const isSize = (each: Expression): boolean =>
    each.kind === 'method' && each.method === 'size' && isNodeSet(each.receiver.type) && !constantText(each);
  const isMirrored = someExpression(part.right, isSize);
  const size = constantText(isMirrored ? part.right : part.left, (each) => (isSize(each) ? '#.size' : null));
  const bound = constantText(isMirrored ? part.left : part.right);
  const isStrict = (isMirrored ? ['<', '>='] : ['>', '<=']).includes(part.operator);
  return size && bound && /^(\d+ \* )?#\.size( \* \d+)?$/.test(size) ? `${size} ${isStrict ? '>' : '>='} ${bound}` : null;
}

/** The source text of arithmetic on constants, or null. `other` writes the parts that aren't constant. */
function constantText(part: Expression, other: (part: Expression) => string | null = () => null): string | null {
  if (part.kind === 'literal') return part.type.kind === 'Int' ? String(part.value) : null;
  if (part.kind === 'parameter' || part.kind === 'constant' || part.kind === 'role' || part.kind === 'quorum') return part.name;
  if (part.kind === 'given') return part.name === 'n' || part.name === 'members' ? part.name : null;
  const operands = childrenOf(part).map((each) => {
    const text = constantText(each, other);
    return text && each.kind === 'binary' ? `(${text})` : text;
  });
  if (operands.includes(null)) return other(part);
  if (part.kind === 'binary') return operands.join(` ${part.operator} `);
  if (part.kind === 'intrinsic' && part.type.kind === 'Quorum') return `${part.name}(${operands.join(', ')})`;
  return part.kind === 'method' && ['size', 'first', 'last'].includes(part.method) ? `${operands[0]}.${part.method}` : null;
}

export function isTranslatable(claim: Claim, system: TransitionSystem): boolean {
  try {
    system.state(claim, system.before);
    return true;
  } catch (error) {
    if (error instanceof Untranslatable) return false;
    throw error;
  }
}
