// The roles of a protocol, in the order in which messages reach them.

import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import { nameAt } from '../../execution/simulator/trace/trace-steps.ts';
import type { System } from '../../language/model/system.ts';
import type { RoleView } from './scene.ts';

const maxNodes = 200;

/** Clients come first. Empty unless the only deployment has several roles, and each member has one of them. */
export function listRoles({ deployments, nodes }: System, trace: Trace): RoleView[] {
  const { roles: declared = [], members = [] } = deployments[0] ?? {};
  const roles = declared.filter((role) => role.nodes.length > 0);
  const cast = roles.flatMap((role) => role.nodes);
  const hasOneEach = cast.length === members.length && new Set(cast).size === cast.length;
  if (deployments.length !== 1 || roles.length < 2 || nodes.length > maxNodes || !hasOneEach) return [];
  const sends = listFirstSends(trace);
  const callers = [...new Set(sends.map(({ from }) => from))].filter((node) => !members.includes(node)).sort((a, b) => a - b);
  const ordered: Pick<RoleView, 'name' | 'nodes'>[] = callers.length > 0 ? [{ name: 'client', nodes: callers }] : [];
  while (roles.length > 0) {
    const findRole = (node: number = -1): number => roles.findIndex((role) => role.nodes.includes(node));
    const onward = sends.find(({ from, to }) => ordered.at(-1)?.nodes.includes(from) && findRole(to) >= 0);
    const next = onward?.to ?? sends.find(({ from }) => findRole(from) >= 0)?.from;
    ordered.push(...roles.splice(Math.max(0, findRole(next)), 1));
  }
  return ordered.map(({ name, nodes: own }) => ({
    name,
    nodes: own,
    sends: sends.filter(({ from, to }) => own.includes(from) && !own.includes(to)),
  }));
}

function listFirstSends(trace: Trace): RoleView['sends'] {
  const { length, kind, node, peer, nodes } = trace;
  const firsts = new Map<number, RoleView['sends'][number]>();
  for (let row = 0; row < length; row++) {
    const from = node[row] as number;
    const to = peer[row] as number;
    const pair = from * nodes.length + to;
    if (kind[row] === EventKind.send && !firsts.has(pair)) firsts.set(pair, { from, to, message: nameAt(trace, row) });
  }
  return [...firsts.values()];
}
