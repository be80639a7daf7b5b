import { counted, formatCount, listed } from '../../../base/units.ts';
import type { Member, Settings } from '../cluster.ts';
import { assumedAt, clause } from '../statements.ts';
import { errorAt, incomplete, type Line, type Listing, linesOf, machineOf, nameOf, requireDistinct } from './listing.ts';

interface Server {
  readonly id: string;
  readonly line: Line;
  readonly address: string;
  readonly flags: readonly string[];
  readonly isConnected: boolean;
  /** The ID of its master, or `-`. */
  readonly master: string;
  readonly slots: readonly (readonly [number, number])[];
}

const slotCount = 16_384;

export const redisListing: Listing = {
  command: 'redis-cli cluster nodes',
  isIn: (text) => /^[ \t]*[\da-f]{40} \S*:\d+/m.test(text),
  read([file]) {
    const servers = serversOf(linesOf(file));
    const name = nameOf(file, 'redis');
    const masters = servers.filter(({ slots }) => slots.length > 0);
    const positions = new Map(masters.map(({ id }, index) => [id, index]));
    // Only masters with slots vote, and only their replicas can take over.
    const replicas = servers.filter(({ master, flags }) => positions.has(master) && !flags.includes('nofailover'));
    const members = [...masters, ...replicas];
    const others = servers.filter((server) => !members.includes(server)).map(({ address }) => address);
    const replicaOf = replicas.map(({ master }) => positions.get(master) as number);
    const alone = masters.filter((_, index) => !replicaOf.includes(index));
    const settings: Settings = { cluster_replicas: { value: Math.min(1, replicas.length) }, replica_of: { value: replicaOf } };
    const { at } = (masters[0] as Server).line;
    const help = {
      machine: 'Put each replica on a different machine from its master (`CLUSTER REPLICATE`), and the masters on three or more machines.',
      size: alone.length > 0 ? `Add a replica to ${listed(alone.map(({ address }) => address))}.` : 'Run at least 3 masters.',
    };
    // Redis flags a server as failed only after `cluster-node-timeout`, but the link state changes at once.
    const unreachable = members.filter((server) => !server.isConnected && !memberOf(server).isDown).map(({ address }) => address);
    const doubts =
      unreachable.length > 0
        ? [clause('disconnected', unreachable, `the listing shows ${listed(unreachable)} as \`disconnected\`, although not yet as failed`)]
        : [];
    const leftOut = `${listed(others)} of \`${name}\` can't vote or take over, and ${others.length === 1 ? 'is' : 'are'} left out`;
    return {
      clusters: [
        { name, at, countAt: alone[0]?.line.at ?? at, product: 'RedisCluster', settings, members: members.map(memberOf), help, doubts },
      ],
      statements: [
        assumedAt(at, `\`${name}\` has the default settings of Redis, such as \`cluster-require-full-coverage yes\``),
        ...(others.length > 0 ? [assumedAt(at, leftOut)] : []),
      ],
    };
  },
};

function memberOf({ address, line, flags }: Server): Member {
  const isDown = flags.some((flag) => /^(fail\??|noaddr)$/.test(flag));
  // An IPv6 address has no brackets here.
  return { name: address, at: line.at, machine: machineOf(`[${address.replace(/:\d+$/, '')}]`), isDown };
}

function serversOf(lines: readonly Line[]): readonly Server[] {
  const servers = lines.filter(({ text }) => /^[\da-f]{40}( |$)/.test(text)).map(serverOf);
  const last = (servers.at(-1) as Server).line;
  const after = lines[last.number];
  if (after && /^[\da-f]+$/.test(after.text)) throw incomplete(after, "this server's line");
  requireDistinct(servers);
  const ids = new Set(servers.map(({ id }) => id));
  const orphan = servers.find(({ master }) => master !== '-' && !ids.has(master));
  if (orphan) throw errorAt(orphan.line, `the master of \`${orphan.address}\` isn't listed; is the output cut off?`);
  if (!servers.some(({ flags }) => flags.includes('myself')))
    throw errorAt(last, 'no server has the flag `myself`; is the output cut off?');
  const served = new Uint8Array(slotCount);
  for (const [from, to] of servers.flatMap(({ slots }) => slots)) served.fill(1, from, to + 1);
  const missing = served.filter((isServed) => !isServed).length;
  if (missing === 0) return servers;
  const what = `${counted(missing, 'slot')} of ${formatCount(slotCount)} ${missing === 1 ? 'has' : 'have'} no master`;
  throw errorAt(last, `${what}: either the output is cut off, or the cluster can't serve their keys`);
}

function serverOf(line: Line): Server {
  const [id = '', address = '', flags = '', master = '', , , , link = '', ...rest] = line.text.split(/\s+/);
  // Slots that are being moved are in brackets, and also appear in the ranges of their owner.
  const ranges = rest.filter((range) => !range.startsWith('['));
  if (!/^(dis)?connected$/.test(link) || ranges.some((range) => !/^\d+(-\d+)?$/.test(range))) throw incomplete(line, "this server's line");
  const slots = ranges.map((range) => {
    const [from = 0, to = from] = range.split('-').map(Number);
    return [from, to] as const;
  });
  return { id, line, address: address.replace(/[@,].*/, ''), flags: flags.split(','), isConnected: link === 'connected', master, slots };
}
