import type { GivenName, RunName } from '../../language/model/builtins/names.ts';
import { countCores, findCores } from '../../language/model/cores.ts';
import type { Type } from '../../language/model/types.ts';
import type { Context, Module } from '../context.ts';
import { maskOf } from '../runtime/node-set.ts';
import { usedNodes } from '../used.ts';

/** Translates a built-in name whose value comes from the deployment or the run, such as `members` or `now`. */
export function emitGiven(name: GivenName, type: Type, c: Context): string {
  if (!isRunName(name)) throw new Error(`\`${name}\` is known before a run, in requirements`);
  return emitters[name](type, c);
}

const emitters: Readonly<Record<RunName, (type: Type, c: Context) => string>> = {
  n: (_, c) => String(c.module.deployment.members.length),
  cores: (_, { module }) => String(countCores(module.deployment.members, (node) => findCores(module.system, node))),
  members: (type, c) => memberNodes('MEMBERS', type, c),
  correct: (type, c) => memberNodes('CORRECT', type, c),
  self: (_, c) => ofNode('this.node', c),
  now: (_, c) => ofNode('this.h.now(this.node)', c),
  monotonic: (_, c) => ofNode('this.h.now(this.node, true)', c),
  has_clock: (_, c) => ofNode('(this.h.hasClock !== false)', c),
  peers: (type, c) => ofNode(type.kind === 'List' ? 'constantList(this.peerList)' : 'this.peers', c),
  neighbors: (type, c) => nodesFrom(ofNode('this.h.neighbors(this.node)', c), type, c, 'ofFixed'),
  refusing: (type, c) => nodesFrom(ofNode('this.h.refusing(this.node)', c), type, c),
  byzantine: (type, c) => nodesFrom(ofNode('this.h.byzantineNodes()', c), type, c),
};

function isRunName(name: GivenName): name is RunName {
  return Object.hasOwn(emitters, name);
}

function ofNode(text: string, c: Context): string {
  if (c.mode !== 'node') throw new Error(`${text} needs a node`);
  return text;
}

/** The nodes for `members` or `correct`. A property reads them from the given module variable; elsewhere they are constant. */
function memberNodes(variable: string, type: Type, c: Context): string {
  if (c.mode === 'property') return nodesFrom(variable, type, c);
  return emitNodeSet(c.module.deployment.members, type, c);
}

/** A set or list of the nodes in an array, which belongs to the host and stays unchanged. */
function nodesFrom(array: string, type: Type, c: Context, factory: 'of' | 'ofFixed' = 'of'): string {
  if (type.kind === 'List') return `constantList(${array}.slice())`;
  return c.module.smallNodes ? `maskOf(${array})` : `NodeSet.${factory}(${array})`;
}

/** A set or list of nodes that is known at compile time. */
export function emitNodeSet(nodes: readonly number[], type: Type, c: Pick<Context, 'module'>): string {
  if (type.kind === 'List') return topConstant(`constantList([${nodes.join(',')}])`, c);
  if (c.module.smallNodes) return String(maskOf(nodes));
  return topConstant(`shared(NodeSet.of([${nodes.join(',')}]))`, c);
}

/** The nodes of a role. In a property, Byzantine nodes are excluded. */
export function emitRole(name: string, type: Type, c: Context): string {
  const used = usedNodes(name, c, (nodes) => emitNodeSet(nodes, type, c));
  if (used !== null) return used;
  const nodes = roleNodes(name, c.module);
  if (c.mode !== 'property') return emitNodeSet(nodes, type, c);
  if (type.kind === 'List') return `constantList(within(${topConstant(`[${nodes.join(',')}]`, c)},MEMBERS))`;
  return c.module.smallNodes ? `(maskOf(MEMBERS)&${maskOf(nodes)})` : `NodeSet.of(MEMBERS).intersection(${emitNodeSet(nodes, type, c)})`;
}

export function roleNodes(name: string, { deployment }: Module): readonly number[] {
  const role = deployment.roles.find((each) => each.name === name);
  if (role === undefined) throw new Error(`unknown role ${name}`);
  return role.nodes;
}

/** Returns the name of a top-level `const` with this initializer, declaring it on first use. */
export function topConstant(text: string, c: Pick<Context, 'module'>): string {
  let name = c.module.topNames.get(text);
  if (name === undefined) {
    name = c.module.fresh('v');
    c.module.top.push(`const ${name}=${text};`);
    c.module.topNames.set(text, name);
  }
  return name;
}
