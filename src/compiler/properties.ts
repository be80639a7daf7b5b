import type { Expression, Property } from '../language/model/code.ts';
import { childrenOf, walkExpression, walkStatements } from '../language/model/walk.ts';
import { emitAgreement, isSymmetric } from './agreement.ts';
import { Context, type Module } from './context.ts';
import { PROTOCOL_SCOPE } from './declarations.ts';
import { emit } from './emit/expression.ts';
import { topConstant } from './emit/given.ts';
import { elementType, emitLoop, propertyDomain } from './emit/loops.ts';
import { dirtyBit } from './emit/place.ts';
import { stringText } from './emit/values.ts';
import { usedState } from './used.ts';

/*
 * Compiles properties to functions that return null or a counterexample. Invariants are evaluated after every step, so
 * two optimizations avoid most of the work. Each property has a mask of the state variables that it reads, and can be
 * skipped if none was written. And if its leading quantifiers range over nodes and its body reads only those nodes,
 * only the tuples that contain the changed node are checked again.
 */

/** The step budget for one evaluation of a property. */
export const maxPropertySteps = 20_000_000;

/** The first statement of every property function, which stores its arguments in the module's variables. */
export const ASK = 'ask(instances,members,correct);';

/** Generates the `ask` function. It recomputes the members of each role only when the list of members has changed. */
export function emitAsk(module: Module): string {
  const { rolesAsked, deployment } = module;
  const roles = [...rolesAsked].map(([name, variable]) => {
    const nodes = deployment.roles.find((role) => role.name === name)?.nodes ?? [];
    return `${variable}=members.filter((node)=>${topConstant(`NodeSet.of([${nodes.join(',')}])`, { module })}.has(node));`;
  });
  const declared = ['I', 'MEMBERS', 'CORRECT', ...rolesAsked.values()].map((name) => `${name}=[]`).join(',');
  const masks = module.smallNodes ? ['MEMBERS', ...rolesAsked.values()] : [];
  return `var ${declared}${masks.map((name) => `,${name}_mask=0`).join('')};
function ask(instances,members,correct){I=instances;CORRECT=correct;G.fuel=${maxPropertySteps};if(members!==MEMBERS)regroup(members);}
function regroup(members){MEMBERS=members;${roles.join('')}${masks.map((name) => `${name}_mask=maskOf(${name});`).join('')}}`;
}

export type Forall = Extract<Expression, { kind: 'quantifier' }>;

/** A variable of the property's leading quantifiers, for the text of a counterexample. */
interface Bound {
  readonly name: string;
  readonly js: string;
  readonly format: string;
}

/**
 * Generates a function of (instances, members, correct, changed) for a property. Its leading quantifiers become loops
 * around a single test.
 */
export function emitProperty(property: Pick<Property, 'condition' | 'span'>, name: string, module: Module): string {
  const sink: string[] = [];
  const c = new Context(module, 'property', PROTOCOL_SCOPE, sink);
  const where = module.span(property.span);
  const prefix = nodePrefix(property.condition, c);
  let body: string;
  if (prefix.quantifiers.length === 0) {
    body = `${spine(property.condition, c, [])}return null;`;
  } else {
    const test = testFunction(prefix, module, sink);
    const full = loops(prefix.quantifiers, -1, test, c);
    const positions = isOfPairs(prefix, c) ? [0] : prefix.quantifiers.keys();
    const restricted = isLocal(prefix) ? Array.from(positions, (position) => loops(prefix.quantifiers, position, test, c)).join('') : null;
    // An agreement property over all pairs can often be confirmed in a single pass.
    const agreed = agreement(prefix, c);
    const all = agreed === '' ? full : `if(${agreed})return null;G.fuel=${maxPropertySteps};${full}`;
    body = restricted === null ? `${all}return null;` : `if(changed<0){${all}}else{${restricted}}return null;`;
  }
  const text = c.functionText(
    `function ${name}`,
    ['instances', 'members', 'correct', 'changed'],
    `${ASK}try{${body}}catch(e){throw translate(e,${maxPropertySteps},'property',${where});}`,
  );
  return `${sink.join('\n')}\n${text}`;
}

function agreement(prefix: QuantifierPrefix, c: Context): string {
  const domain = commonDomain(prefix, c);
  return domain === null ? '' : emitAgreement(prefix.quantifiers, prefix.body, domain, c);
}

/** Whether the property quantifies over a pair of nodes and is symmetric in them. */
function isOfPairs(prefix: QuantifierPrefix, c: Context): boolean {
  const [first, second, third] = prefix.quantifiers;
  if (!first || !second || third || commonDomain(prefix, c) === null) return false;
  return isSymmetric(prefix.body, first.variable, second.variable);
}

function commonDomain({ quantifiers }: QuantifierPrefix, c: Context): string | null {
  const [domain = null, ...others] = quantifiers.map((quantifier) => propertyDomain(quantifier.domain, c));
  return others.every((other) => other === domain) ? domain : null;
}

/** A function of (instances, members, correct) that lists the nodes of a set. */
export function emitSelection(nodes: Expression, name: string, module: Module): string {
  const sink: string[] = [];
  const c = new Context(module, 'property', PROTOCOL_SCOPE, sink);
  const where = module.span(nodes.span);
  const body = emitLoop(nodes, module.fresh('x'), c, { span: nodes.span }, (node) => `out.push(${node});`);
  const text = c.functionText(
    `function ${name}`,
    ['instances', 'members', 'correct'],
    `${ASK}const out=[];try{${body}return out;}catch(e){throw translate(e,${maxPropertySteps},'property',${where});}`,
  );
  return `${sink.join('\n')}\n${text}`;
}

/** The local that holds the last argument of an observation. No name in the source can hide it. */
export const WANTED = 'wanted items';

/** A function of (instances, members, correct, node, wanted) that evaluates an expression in which `variable` is that node. */
export function emitObservation(value: Expression, variable: string, module: Module): string {
  const sink: string[] = [];
  const c = new Context(module, 'property', PROTOCOL_SCOPE, sink);
  const [name, js, instance] = [module.fresh('q'), module.fresh('l'), module.fresh('n')];
  c.declare(variable, { js, instance });
  const wanted = module.fresh('l');
  c.declare(WANTED, { js: wanted });
  const failed = `throw translate(e,${maxPropertySteps},'property',${module.span(value.span)});`;
  const body = `${ASK}const ${instance}=instances[${js}];try{return ${emit(value, c)};}catch(e){${failed}}`;
  const text = c.functionText(`function ${name}`, ['instances', 'members', 'correct', js, wanted], body);
  return `(()=>{${sink.join('\n')}\n${text}\nreturn ${name};})()`;
}

export interface QuantifierPrefix {
  readonly quantifiers: readonly Forall[];
  readonly body: Expression;
}

/** Splits off the leading `forall` quantifiers that range over nodes. */
export function nodePrefix(condition: Expression, c: Context): QuantifierPrefix {
  const quantifiers: Forall[] = [];
  let body = condition;
  while (body.kind === 'quantifier' && body.quantifier === 'forall' && propertyDomain(body.domain, c) !== null) {
    // A name that is bound twice shadows the first binding, so the prefix ends here.
    const { variable } = body;
    if (quantifiers.some((each) => each.variable === variable)) break;
    quantifiers.push(body);
    body = body.body;
  }
  return { quantifiers, body };
}

/** Whether the result for a tuple of nodes depends only on the state of those nodes. */
export function isLocal(prefix: QuantifierPrefix): boolean {
  if (prefix.quantifiers.length > 3) return false;
  return isLocalIn(prefix.body, new Set(prefix.quantifiers.map(({ variable }) => variable)));
}

function isLocalIn(e: Expression, nodes: ReadonlySet<string>): boolean {
  if (e.kind === 'remote-state' && !(e.node.kind === 'local' && nodes.has(e.node.name))) return false;
  if (e.kind === 'given' && e.name === 'correct') return false;
  const hidden = e.kind === 'quantifier' ? [e.variable] : e.kind === 'lambda' ? e.parameters : [];
  const inner = hidden.some((name) => nodes.has(name)) ? new Set([...nodes].filter((name) => !hidden.includes(name))) : nodes;
  return childrenOf(e).every((part) => isLocalIn(part, inner));
}

/** The body of a loop over tuples of nodes. */
export interface TupleLoopBody {
  readonly call: (nodes: readonly string[], instances: readonly string[]) => string;
}

/** Generates a function that evaluates the body for one tuple of nodes, and returns null or the counterexample. */
function testFunction(prefix: QuantifierPrefix, module: Module, sink: string[]): TupleLoopBody {
  const c = new Context(module, 'property', PROTOCOL_SCOPE, sink);
  const parameters: string[] = [];
  const bound = prefix.quantifiers.map((quantifier) => {
    const js = module.fresh('l');
    const instance = module.fresh('n');
    parameters.push(js, instance);
    c.declare(quantifier.variable, { js, instance });
    return { name: quantifier.variable, js, format: module.operations({ kind: 'Node' }) };
  });
  const name = module.fresh('q');
  const body = `${boundSpine(prefix.body, c, bound)}return null;`;
  sink.push(c.functionText(`function ${name}`, parameters, body));
  return {
    call(nodes, instances) {
      const values = nodes.flatMap((node, i) => [node, instances[i] as string]);
      return `{const r=${name}(${values.join(',')});if(r!==null)return r;}`;
    },
  };
}

/**
 * Generates loops over all tuples if `position` is -1, and otherwise over the tuples in which the changed node first
 * occurs at `position`. Across all positions, every tuple with that node is visited exactly once. `firsts` replaces the
 * domain of the first quantifier.
 */
export function loops(quantifiers: readonly Forall[], position: number, test: TupleLoopBody, c: Context, firsts?: string): string {
  const nodes: string[] = [];
  const instances: string[] = [];
  const domainAt = (depth: number): string => (depth === 0 && firsts) || (propertyDomain(quantifiers[depth]!.domain, c) as string);
  const nest = (depth: number): string => {
    if (depth === quantifiers.length) return test.call(nodes, instances);
    const node = c.module.fresh('l');
    const instance = c.module.fresh('n');
    nodes.push(node);
    instances.push(instance);
    let text: string;
    if (depth === position) {
      text = `{const ${node}=changed,${instance}=instances[changed];${nest(depth + 1)}}`;
    } else {
      const i = c.module.fresh('i');
      const array = c.module.fresh('d');
      const skip = depth < position ? `if(${node}===changed)continue;` : '';
      text = `for(let ${i}=0,${array}=${domainAt(depth)};${i}<${array}.length;${i}++){const ${node}=${array}[${i}];${skip}const ${instance}=instances[${node}];${nest(depth + 1)}}`;
    }
    nodes.pop();
    instances.pop();
    return text;
  };
  return position < 0 ? nest(0) : `if(${hasChanged(domainAt(position), c)}){${nest(0)}}`;
}

/** Whether the changed node is in a domain. */
function hasChanged(domain: string, c: Context): string {
  if (c.module.smallNodes) return domain === 'CORRECT' ? 'CORRECT.includes(changed)' : `(${domain}_mask>>>changed&1)===1`;
  return `isAmong(${domain},changed)`;
}

/** Generates statements that return a counterexample if the condition fails. It includes the variables of nested `forall`s. */
function spine(e: Expression, c: Context, bound: readonly Bound[]): string {
  if (e.kind === 'quantifier' && e.quantifier === 'forall') {
    return emitLoop(e.domain, e.variable, c, { span: e.span }, (js) =>
      boundSpine(e.body, c, [...bound, { name: e.variable, js, format: c.module.operations(elementType(e.domain.type)) }]),
    );
  }
  if (e.kind === 'binary' && e.operator === 'implies') return `if(${emit(e.left, c)}){${spine(e.right, c, bound)}}`;
  if (e.kind === 'binary' && e.operator === 'and') return `${spine(e.left, c, bound)}${spine(e.right, c, bound)}`;
  return `if(!${emit(e, c)})return ${bindingsText(bound)};`;
}

/** Like `spine`, for the body of a quantifier. The innermost quantifier attaches its bindings to any run-time error. */
function boundSpine(e: Expression, c: Context, bound: readonly Bound[]): string {
  return `try{${spine(e, c, bound)}}catch(e){e.bindings??=${bindingsText(bound)};throw e;}`;
}

/** An expression for `a = replica[0], i = 2`. */
function bindingsText(bound: readonly Bound[]): string {
  const texts = bound.map(({ name, js, format }) => `${stringText(`${name} = `)}+${format}.format(${js})`);
  return texts.length === 0 ? "''" : texts.join(`+', '+`);
}

/** The state variables that a property reads, as a mask of dirty bits. */
export function readsOf(condition: Expression, module: Module): number {
  let mask = 0;
  const seen = new Set<number>();
  const visit = (e: Expression) => {
    // After a step of a used protocol, all variables count as written, so any one bit is enough.
    if (e.kind === 'remote-state' && e.name.includes('.')) mask |= dirtyBit(31);
    else if (e.kind === 'remote-state' || e.kind === 'state')
      mask |= dirtyBit(module.declarations.stateVariable(e.name, PROTOCOL_SCOPE).index);
    if (e.kind === 'call') {
      const entry = module.declarations.function(e.function, PROTOCOL_SCOPE);
      if (seen.has(entry.index)) return;
      seen.add(entry.index);
      walkStatements(entry.code.body, () => {}, visit);
    }
  };
  walkExpression(condition, visit);
  return mask;
}

/** Like `readsOf`, with a mask for each used protocol, or empty if none is read. Functions called by properties can't read that state. */
export function readsOfUsed(condition: Expression, module: Module): readonly number[] {
  const masks = module.protocol.uses.map(() => 0);
  let any = false;
  walkExpression(condition, (e) => {
    const place = e.kind === 'remote-state' ? usedState(e.name, module) : null;
    if (place === null) return;
    any = true;
    masks[place.use] = (masks[place.use] as number) | dirtyBit(place.variable);
  });
  return any ? masks : [];
}
