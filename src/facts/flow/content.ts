import { kinOf } from '../../compiler/used.ts';
import { anchored } from '../../model/anchored.ts';
import type { ProtocolCode } from '../../model/code.ts';
import { mean } from '../../model/distributions.ts';
import { Fingerprint } from '../../model/fingerprint.ts';
import { originOf } from '../../model/moved.ts';
import type { Deployment, Network, System } from '../../model/system.ts';
import { usedHeight } from '../../model/uses.ts';
import { Memo, shortName } from '../../theory/memo.ts';
import { Routes } from './routes.ts';

/**
 * What a deployment's flow depends on, as text: the same text, the same flow. Places in the file are left out, so that an
 * edit above a protocol changes nothing; so are rates, which the flow of one call does not depend on, and the latencies and
 * service times of nodes that none of its messages can come to.
 *
 * @param down nodes that are down from the beginning.
 */
export function flowContent(system: System, deployment: Deployment, down: readonly number[], waits: Waits | null): string {
  const content = remembered(system, `flow ${deployment.index}|${down}`, () => contentOf(system, deployment, down));
  return `${content}|${waits === null ? '' : `${waits.nodes}|${[...waits.lines]}`}`;
}

/** What other calls cost a message that comes by. */
export interface Waits {
  /** Mean wait for a service by node, ns. */
  readonly nodes: Float64Array;
  /** Mean wait for a line (from · nodes + to), as a multiple of the time that the message itself is sent for. */
  readonly lines: ReadonlyMap<number, number>;
}

/** Mean service time of a message by node, ns; 0 where nothing is said. */
export function serviceTimes(system: System): Float64Array {
  const times = new Float64Array(system.nodes.length);
  for (const { first, size, attributes } of system.groups) {
    const time = attributes.cpu === null ? 0 : Math.max(0, mean(attributes.cpu));
    times.fill(Number.isFinite(time) ? time : 0, first, first + size);
  }
  return times;
}

const systems = new WeakMap<System, Map<string, string>>();

function remembered(system: System, key: string, compute: () => string): string {
  const known = systems.get(system) ?? new Map<string, string>();
  systems.set(system, known);
  const content = known.get(key) ?? compute();
  known.set(key, content);
  return content;
}

/** With more nodes, the network as a whole takes less text than the ways between each two of them. */
const mostPairwise = 64;

function contentOf(system: System, deployment: Deployment, down: readonly number[]): string {
  const parts = takingPart(system, deployment);
  if (parts.length > 1) return composedContent(system, deployment, parts, down);
  const { members } = deployment;
  const calls = callsOf(system, deployment);
  const known = nodesKnownTo(system, deployment);
  const reached = known && withOutsiders(system, deployment, known, down);
  const ways = reached === null || reached.size > mostPairwise ? everyWay(system) : waysBetween(system, members, [...reached], down);
  const callsContent = remembered(system, `calls ${deployment.index}`, () => JSON.stringify(calls, withoutPlaces));
  return `${codeContent(system, deployment)}|${callsContent}|${down}|${ways}`;
}

function callsOf(system: System, deployment: Deployment): readonly unknown[] {
  return system.workloads.flatMap(({ clients, calls: each }) =>
    each
      .filter((call) => call.deployment === deployment.index)
      .map(({ operation, arguments: values, targets, limit }) => [operation, clients, values, targets, limit]),
  );
}

/** A deployment, then all that it uses, directly or not: each behind all who use it. */
export function takingPart(system: System, deployment: Deployment): readonly Deployment[] {
  const found = new Set([deployment]);
  for (const { uses } of found) {
    for (const { bound } of uses) {
      for (const index of bound) {
        const used = system.deployments[index];
        if (used) found.add(used);
      }
    }
  }
  const height = (each: Deployment): number => usedHeight(each.protocol, system.deployments);
  return [...found].sort((a, b) => height(b) - height(a));
}

/** Whom the code may reach through the protocols that are used is not asked: all that the network is counts. */
function composedContent(system: System, deployment: Deployment, parts: readonly Deployment[], down: readonly number[]): string {
  const code = parts.map((part) => codeContent(system, part)).join('|');
  return `${code}|${JSON.stringify(callsOf(system, deployment), withoutPlaces)}|${down}|${everyWay(system)}`;
}

/** What the compiled code of a deployment depends on, as text. */
export function codeContent(system: System, deployment: Deployment): string {
  return remembered(system, `code ${deployment.index}`, () => codeContentOf(system, deployment));
}

function codeContentOf(system: System, deployment: Deployment): string {
  const { content, words } = protocolContent(system.protocols[deployment.protocol]);
  const nodes = [system.nodes.map(({ weight }) => weight), system.groups.map(({ name, first, size }) => [name, first, size])];
  const delay = words.has('delay') ? system.timing.delay : undefined;
  const own = JSON.stringify([content, nodes, deployment.members, valuesOf(system, deployment, words), delay]);
  const protocol = system.protocols[deployment.protocol];
  const kin = protocol ? kinOf(system, protocol) : [];
  if (kin.length === 0) return own;
  // Values go from one to the other, and each names the other by its number.
  const others = kin.map((each) => protocolContent(each).content);
  const used = takingPart(system, deployment).map((each) => [each.index, each.members, each.arguments, each.quorums, each.roles]);
  return JSON.stringify([own, deployment.index, deployment.uses, others, used], withoutPlaces);
}

/** The values that the code of a deployment has names for. */
function valuesOf(system: System, deployment: Deployment, words: ReadonlySet<string>) {
  const named = <T extends { readonly name: string }>(all: readonly T[]): T[] => all.filter(({ name }) => words.has(name));
  return {
    roles: deployment.roles.map(({ name, nodes, isLeftOut }) => [name, nodes, isLeftOut]),
    arguments: deployment.arguments.map(({ name, value }) => [name, value] as const),
    quorums: deployment.quorums.map(({ name, system: quorums }) => [name, quorums]),
    constants: named(system.constants).map(({ name, value }) => [name, value]),
    zones: named(system.zones).map(({ name, nodes }) => [name, nodes]),
    groups: named(system.groups).map(({ first, size }) => Array.from({ length: size }, (_, i) => first + i)),
  };
}

/** The nodes that a message may come to: members, clients, and whatever node the code has a name or a value for. Null: any. */
export function nodesKnownTo(system: System, deployment: Deployment): ReadonlySet<number> | null {
  const protocol = system.protocols[deployment.protocol];
  const { words } = protocolContent(protocol);
  if (deployment.uses.length > 0 || words.has('all-nodes') || words.has('neighbors')) return null;
  const found = new Set<number>(deployment.members);
  const add = (value: unknown, left: ReadonlySet<string>): void => {
    if (typeof value === 'number') {
      // A number that could be a node counts as one.
      if (system.nodes[value] !== undefined) found.add(value);
    } else if (typeof value === 'object' && value !== null) {
      for (const key in value) if (!left.has(key)) add((value as Record<string, unknown>)[key], left);
    }
  };
  const { arguments: given, quorums, ...others } = valuesOf(system, deployment, words);
  add([callsOf(system, deployment), others], places);
  add(quorums, numbersOfQuorums);
  for (const [name, value] of given) {
    const type = protocol?.parameters.find((parameter) => parameter.name === name)?.type.kind;
    if (typeof value !== 'number' || type === undefined || type === 'Node') add(value, places);
  }
  return found;
}

/** Operations that no workload calls are called from outside. */
function withOutsiders(system: System, deployment: Deployment, known: ReadonlySet<number>, down: readonly number[]): ReadonlySet<number> {
  const found = new Set(known);
  const own = system.workloads.flatMap((workload) => workload.calls.filter((call) => call.deployment === deployment.index));
  const called = new Set(own.map(({ operation }) => operation));
  if (system.protocols[deployment.protocol]?.operations.some(({ name }) => !called.has(name))) {
    const outside = system.nodes.find(({ index }) => !down.includes(index) && !found.has(index));
    for (const { index } of outside === undefined ? system.nodes : system.nodes.slice(0, outside.index + 1)) found.add(index);
  }
  return found;
}

/** How long messages are under way between members and other nodes and in service, and over which lines where those are counted. */
function waysBetween(system: System, members: readonly number[], nodes: readonly number[], down: readonly number[]): string {
  const routes = routesOf(system, down);
  const service = serviceTimes(system);
  const known = knownWays.get(routes) ?? new Memo<string>(2_000);
  knownWays.set(routes, known);
  const ways = known.get(`${members}|${nodes}`, () => waysContent(system, routes, members, nodes));
  return `${nodes}|${nodes.map((node) => service[node])}|${ways}`;
}

const knownWays = new WeakMap<Routes, Memo<string>>();

function waysContent(system: System, routes: Routes, members: readonly number[], nodes: readonly number[]): string {
  const isMember = new Set(members);
  const countLines = system.network.classes.some(({ bandwidth }) => bandwidth !== null);
  const ways = new Fingerprint();
  const addLine = (at: number, via: number): void => {
    ways.word(at);
    ways.number(system.network.classes[routes.classOf(at, via)]?.bandwidth ?? Number.POSITIVE_INFINITY);
  };
  for (const from of nodes) {
    for (const to of nodes) {
      // Whoever is no member sends to members only, and members to it.
      if (from === to || !(isMember.has(from) || isMember.has(to))) continue;
      ways.number(routes.delay(from, to));
      if (countLines) routes.followBack(from, to, addLine);
    }
  }
  return `${countLines}|${ways.text}`;
}

function everyWay(system: System): string {
  const { network, timing, groups } = system;
  return JSON.stringify([timing.delay, networkContent(network), groups.map(({ attributes }) => attributes.cpu)], withoutPlaces);
}

const routes = new WeakMap<System, Map<string, Routes>>();
/** A few dozen: most edits leave the network as it was. */
const smallRoutes = new Memo<Routes>(1_200);

/** The ways in a system while some nodes are down. */
export function routesOf(system: System, down: readonly number[]): Routes {
  const known = routes.get(system) ?? new Map<string, Routes>();
  routes.set(system, known);
  const key = down.join();
  let found = known.get(key);
  if (found === undefined) {
    const { nodes, timing, network } = system;
    const make = (): Routes => {
      const isDown = new Uint8Array(nodes.length);
      for (const node of down) isDown[node] = 1;
      return new Routes(system, isDown);
    };
    found =
      nodes.length > mostPairwise
        ? make()
        : smallRoutes.get(`${nodes.length}|${timing.delay}|${key}|${shortName(networkContent(network))}`, make);
    known.set(key, found);
  }
  return found;
}

/** The code of a protocol by a fingerprint, and every name, keyword and text in it. */
interface ProtocolContent {
  readonly content: string;
  readonly words: ReadonlySet<string>;
}

const noProtocol: ProtocolContent = { content: '', words: new Set() };
const protocols = new WeakMap<ProtocolCode, ProtocolContent>();
const networks = new WeakMap<Network, string>();

function protocolContent(protocol: ProtocolCode | undefined): ProtocolContent {
  if (protocol === undefined) return noProtocol;
  const known = protocols.get(protocol);
  if (known !== undefined) return known;
  const origin = originOf(protocol);
  if (origin !== undefined) return protocolContent(origin.original);
  const { requirements: _requirements, invariants: _invariants, eventualities: _eventualities, ...code } = protocol;
  const { responses: _responses, persistences: _persistences, ...unjudged } = code;
  const { scaling: _scaling, solves: _solves, documentation: _documentation, ...rest } = unjudged;
  const words = new Set<string>();
  collectWords(rest, words);
  const content = { content: anchored(rest).content, words };
  protocols.set(protocol, content);
  return content;
}

function collectWords(value: object, words: Set<string>): void {
  for (const key in value) {
    const part = (value as Record<string, unknown>)[key];
    if (typeof part === 'string') words.add(part);
    else if (typeof part === 'object' && part !== null && !places.has(key)) collectWords(part, words);
  }
}

function networkContent(network: Network): string {
  const known = networks.get(network);
  if (known !== undefined) return known;
  const { complete, kinds } = network;
  const columns = [network.from, network.to, network.directed, network.linkClass, network.kind, network.pairClass];
  const content = JSON.stringify([complete, kinds, columns.map(digest), network.classes], withoutPlaces);
  networks.set(network, content);
  return content;
}

/** A mesh of a thousand nodes has half a million links, too many to keep as text. */
function digest(column: Int32Array | Uint8Array): string {
  const fingerprint = new Fingerprint();
  for (const value of column) fingerprint.word(value);
  return fingerprint.text;
}

/** Fields of a quorum system that hold numbers and no nodes. */
const numbersOfQuorums: ReadonlySet<string> = new Set(['count', 'threshold', 'weights']);
const places: ReadonlySet<string> = new Set(['span', 'nameSpan', 'headSpan', 'documentation', 'text', 'uri']);

function withoutPlaces(key: string, value: unknown): unknown {
  return places.has(key) ? undefined : value;
}
