import { isSpan, spanAfter, spanNear } from '../../base/source.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { uncapitalised } from '../../findings/words/grammar.ts';
import type { Expression } from '../../language/model/code.ts';
import { networkOf } from '../../language/model/network/carriers.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { Deployment, FaultModel, NodeGroup, System } from '../../language/model/system.ts';
import type { LinkCode, SystemCode } from '../../language/model/system-code.ts';
import type { Link } from '../../theory/graphs/edge-connectivity.ts';
import { graphOf } from '../../theory/graphs/graph.ts';
import { nodesOfGroup } from '../wording/words.ts';
import type { FixCandidate } from './candidates.ts';
import { addingAnd, both, groupsOf, sizeFixes } from './candidates.ts';
import type { FixDirection } from './fixes.ts';
import { LinkRule } from './link-rule.ts';
import { nodeMoves } from './moves.ts';
import { hasWrittenLinks, linkEachOther, writeNewLinks } from './new-links.ts';
import { placementFixes, zoneFixes } from './placement-fixes.ts';

/* Fixes for reach that change the nodes in between: their links among each other, their zones, their number, or what they run. */

/** With more nodes than this, a ring or a full mesh is too large a change to offer. */
export const maxMeshed: number = 40;

export function relayDirections(code: SystemCode, system: System, deployment: Deployment, model: FaultModel | null): FixDirection[] {
  if (system.network.complete) return [];
  const rule = new LinkRule(system, deployment);
  const groups = listRelayGroups(system, deployment, rule);
  const directions: FixDirection[] = [
    { candidates: joinRelays(code, system, deployment, rule), monotone: false },
    { candidates: groups.flatMap((group) => meshRelays(code, system, rule, group)), monotone: false },
    ...groups.map((group) => ({ candidates: addRelays(code, rule, group), monotone: true })),
    ...listHubGroups(code, system).map((group) => ({ candidates: addLinkedHubs(code, system, group), monotone: true })),
  ];
  if (!model?.budgets.some(({ kind }) => kind === 'outage')) return directions;
  const movable = groups.filter(({ size }) => size > 1 || !deployment.goal);
  const spreads = movable.flatMap((group) => [placementFixes(code, system, group, model), zoneFixes(code, system, group, model)]);
  return [
    { candidates: nodeMoves(code, system, movable.flatMap(nodesOfGroup), model), monotone: false },
    ...spreads.map((candidates) => ({ candidates, monotone: true })),
    ...directions,
  ];
}

/** A goal may be about its relays too. They are then the groups that serve more nodes than they have, and send no traffic. */
function listRelayGroups(system: System, deployment: Deployment, rule: LinkRule): NodeGroup[] {
  const { demands, workloads } = system;
  const members = new Set(deployment.members);
  const busy = new Set([
    ...listRunning(system).flatMap((each) => each.members),
    ...workloads.flatMap(({ clients }) => clients),
    ...new Set(demands?.from),
    ...new Set(demands?.to),
  ]);
  return system.groups.filter((group) => {
    const nodes = nodesOfGroup(group);
    if (group.map || nodes.some((node) => busy.has(node)) || networkOf(system, deployment).hosts?.[group.first]) return false;
    const served = rule.listNeighbors(nodes).filter((node) => system.nodes[node]!.group !== group.index);
    return served.length > (members.has(group.first) ? Math.max(2, group.size) : 0);
  });
}

/** The groups that forward, but are only linked to nodes that don't. Without links of their own, their nodes can't reach each other. */
export function listHubGroups(code: SystemCode, system: System): NodeGroup[] {
  const allHosts = system.deployments.flatMap((deployment) => {
    const { hosts } = networkOf(system, deployment);
    return hosts ? [hosts] : [];
  });
  if (allHosts.length === 0 || system.network.complete || !hasWrittenLinks(code)) return [];
  const { out } = graphOf(system.network, system.nodes.length);
  return system.groups.filter((group) => {
    if (group.map || group.size > maxMeshed || group.attributes.nat) return false;
    const neighbors = nodesOfGroup(group).flatMap((node) => out[node] ?? []);
    return neighbors.length > 0 && allHosts.some((hosts) => !hosts[group.first] && neighbors.every((node) => hosts[node]));
  });
}

function* addLinkedHubs(code: SystemCode, system: System, group: NodeGroup): Generator<FixCandidate> {
  const link = linkEachOther(code, system, group);
  for (const size of sizeFixes(group))
    yield { ...both(size, link, `${size.title}, and ${uncapitalised(link.title)}`, addingAnd(size, link)), part: size };
}

/** Sentries can simply dial each other. Between routers, a mesh would take many cables. */
function meshRelays(code: SystemCode, system: System, rule: LinkRule, group: NodeGroup): FixCandidate[] {
  const { name, size, attributes } = group;
  const shields = rule.listShielded().some((node) => !system.network.hosts?.[node] || !rule.network.hosts?.[node]);
  if (!shields || attributes.forwards || size < 2 || size > maxMeshed || !rule.relays.includes(group.first)) return [];
  const links = listMeshLinks(nodesOfGroup(group));
  if (!links.every(rule.allows) || !hasWrittenLinks(code)) return [];
  const line = `${name} -- ${name}`;
  return [{ ...writeNewLinks(code, system, { title: `Add \`link ${line}\``, line, links }), cost: 0.95 }];
}

export function listMeshLinks(nodes: readonly number[]): Link[] {
  return nodes.flatMap((a, at) => nodes.slice(at + 1).map((b): Link => [a, b]));
}

/** A further relay keeps the design, so its links count half. */
function* addRelays(code: SystemCode, rule: LinkRule, group: NodeGroup): Generator<FixCandidate> {
  const price = Math.max(1, rule.listNeighbors([group.first]).length / 2);
  for (const fix of group.sizeSpan ? sizeFixes(group) : doubleNode(code, group)) yield { ...fix, cost: fix.cost * price };
}

/** Turns a single node into a group of two, if its name is only used for sets of nodes. */
function doubleNode(code: SystemCode, { name, nameSpan }: NodeGroup): FixCandidate[] {
  const isNamed = (part: Expression): boolean => part.kind === 'group' && part.name === name;
  let needsOne = false;
  const widen = <Part>(part: Part): Part => {
    if (typeof part !== 'object' || part === null || isSpan(part)) return part;
    const expression = part as unknown as Expression;
    // Where a set is expected, a single node is wrapped in one that has no braces.
    const [item] = expression.kind === 'set' ? expression.items : [];
    if (item && isNamed(item) && item.span.start === expression.span.start) return { ...item, type: expression.type } as Part;
    needsOne ||= isNamed(expression);
    const changed = Object.entries(part)
      .map(([key, value]) => [key, widen(value), value])
      .filter(([, now, old]) => !Object.is(now, old));
    return changed.length === 0 ? part : Object.assign(Array.isArray(part) ? [...part] : { ...part }, Object.fromEntries(changed));
  };
  const { protocols: _, groups: __, ...others } = code;
  const stars = code.links.map((link) => openStar(link, name));
  const overrides = { groupSizes: { [name]: 2 }, declarations: widen({ ...others, links: stars.map(({ link }) => link) }) };
  const edits = [{ span: spanAfter(nameSpan), text: '[2]' }, ...stars.flatMap((star) => star.edits)];
  return needsOne ? [] : [{ title: `Add a second \`${name}\``, edits, cost: 1, key: `size ${name} 2`, overrides }];
}

/** A star has one hub, so `star(hub, others)` becomes `hub -- others`. */
function openStar(link: LinkCode, name: string): { readonly link: LinkCode; readonly edits: readonly TextEdit[] } {
  const { edges, span, text } = link;
  const [hub, to] = edges.kind === 'shape' && edges.shape === 'star' ? edges.nodes : [];
  if (hub?.kind !== 'group' || hub.name !== name || !to) return { link, edits: [] };
  const from: Expression = { kind: 'set', items: [hub], type: to.type, span: hub.span };
  return {
    link: { ...link, edges: { kind: 'pairs', from, to, directed: false } },
    edits: [
      { span: spanNear(span, { end: to.span.start }), text: `link ${link.name ? `${link.name} = ` : ''}${name} -- ` },
      { span: spanNear(span, { start: to.span.end }), text: text ? ` with (${text})` : '' },
    ],
  };
}

/** If only members pass messages on, the nodes between them have to become members. */
function joinRelays(code: SystemCode, system: System, { index, members, carriers }: Deployment, rule: LinkRule): FixCandidate[] {
  const run = code.runs[index];
  if (!run?.nodes || carriers?.hasRouters !== false) return [];
  const own = groupsOf(system, members);
  if (own.flatMap(nodesOfGroup).length !== members.length) return [];
  const others = groupsOf(system, rule.listNeighbors(members)).filter(
    (group) => !own.includes(group) && group.attributes.forwards !== false,
  );
  const { span, type } = run.nodes;
  return [...others.map((group) => [group]), ...(others.length > 1 ? [others] : [])].map((added): FixCandidate => {
    const groups = [...own, ...added];
    const text = groups.map(({ name }) => name).join(' + ');
    const items = groups.flatMap(nodesOfGroup).sort((a, b) => a - b);
    const runs = code.runs.with(index, { ...run, nodes: { kind: 'literal', value: { kind: 'set', items }, type, span } });
    return {
      title: `Run it on \`${text}\``,
      edits: [{ span, text }],
      cost: added.length,
      key: `run ${index} ${text}`,
      overrides: { declarations: { runs } },
    };
  });
}
