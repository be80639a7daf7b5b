import type { PlainAction } from '../../src/language/model/builtins/fault-actions.ts';
import type { System } from '../../src/language/model/system.ts';
import type { Cluster } from './cluster.ts';
import type { Links } from './links.ts';

/** Injects a fault into the real cluster, and returns the function that ends it. */
type Injection = (cluster: Cluster, links: Links) => () => Promise<unknown> | undefined;

/** A fault of a simulated run. Times are in ms. */
export interface Fault {
  readonly at: number;
  /** Null if it lasts until the end. */
  readonly length: number | null;
  /** The nodes that it takes away from the others. */
  readonly victims: readonly number[];
  readonly cutsLinks: boolean;
  readonly inject: Injection;
}

/** Throws for the faults that signals and a TCP proxy cannot reproduce, such as lost messages and wrong clocks. */
export function faultOf(at: number, action: PlainAction, system: System): Fault {
  const length = 'for' in action && action.for !== null ? action.for / 1e6 : null;
  const cutsLinks = action.kind !== 'crash' && action.kind !== 'pause';
  const fault = (victims: readonly number[], inject: Injection): Fault => ({ at, length, victims, cutsLinks, inject });
  if ((action.kind === 'crash' || action.kind === 'outage') && action.loses !== null) {
    throw new Error(`a drill cannot replay \`${action.kind}\` with \`loses\``);
  }
  switch (action.kind) {
    case 'crash':
      if (action.after_sends !== null) throw new Error('a drill cannot replay `crash` with `after_sends`');
      return fault(action.nodes, crash(action.nodes));
    case 'outage': {
      const nodes = system.zones[action.zone]?.nodes ?? [];
      return fault(nodes, outage(nodes));
    }
    case 'pause':
      return fault(action.nodes, pause(action.nodes));
    case 'partition':
      return fault(action.sides[0] ?? [], partition(action.sides));
    case 'isolate':
      return fault(action.nodes, partition(action.nodes.map((node) => [node])));
    case 'cut': {
      const leads = (a: number, b: number): boolean => action.from.includes(a) && action.to.includes(b);
      return fault(
        [...action.from, ...action.to],
        cut((a, b) => leads(a, b) || (!action.one_way && leads(b, a))),
      );
    }
    default:
      throw new Error(`a drill cannot replay \`${action.kind}\``);
  }
}

function cut(affects: (from: number, to: number) => boolean): Injection {
  return (_, links) => {
    const heal = links.cut(affects);
    return () => void heal();
  };
}

/** The nodes that no side names form one more side. */
function partition(sides: readonly (readonly number[])[]): Injection {
  const sideOf = (node: number): number => sides.findIndex((side) => side.includes(node));
  return cut((from, to) => sideOf(from) !== sideOf(to));
}

function crash(nodes: readonly number[], machine: 'refuses' | 'silent' = 'refuses'): Injection {
  return (cluster) => {
    const servers = cluster.playing(nodes);
    const killed = Promise.all(servers.map((server) => cluster.kill(server, machine)));
    return () => killed.then(() => Promise.all(servers.map((server) => cluster.start(server))));
  };
}

/** The cut comes first, so that the peers never see the connections of the killed processes close. */
function outage(nodes: readonly number[]): Injection {
  return (cluster, links) => {
    const heal = links.cut((from, to) => nodes.includes(from) || nodes.includes(to));
    const restart = crash(nodes, 'silent')(cluster, links);
    return () => {
      heal();
      return restart();
    };
  };
}

function pause(nodes: readonly number[]): Injection {
  return (cluster) => {
    for (const server of cluster.playing(nodes)) cluster.signal(server, 'SIGSTOP');
    return () => {
      for (const server of cluster.playing(nodes)) cluster.signal(server, 'SIGCONT');
      return undefined;
    };
  };
}
