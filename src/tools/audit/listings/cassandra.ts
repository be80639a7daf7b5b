import { counted } from '../../../base/units.ts';
import type { Cluster } from '../cluster.ts';
import type { InputFile, Reading } from '../reader.ts';
import { type AuditStatement, assumedAt, clause, uncheckedAt } from '../statements.ts';
import { errorAt, incomplete, type Line, type Listing, linesOf, machineOf, nameOf, requireDistinct } from './listing.ts';

interface RingNode {
  /** Its address. */
  readonly id: string;
  readonly line: Line;
  readonly datacenter: string;
  readonly heading: Line;
  readonly rack: string;
  readonly isDown: boolean;
  /** Whether it is normal (N), leaving (L), joining (J) or moving (M). */
  readonly mode: string | undefined;
  /** The share of the keyspace that it stores, in percent. It is NaN if nodetool doesn't show the effective ownership. */
  readonly owns: number;
}

/** The rack of every node that was given none. It says nothing about the node's zone. */
const defaultRack = /^(rack1|rac1|r1|default|unknown_rack)$/i;

export const cassandraListing: Listing = {
  command: 'nodetool status',
  isIn: (text) => /^[ \t]*(Datacenter: .*\n\s*=+\s*\n\s*Status=Up|--\s+Address\s+Load\b)/m.test(text),
  read([file]) {
    const nodes = nodesOf(file).filter(({ mode }) => mode !== 'J');
    const last = nodes.at(-1);
    if (!last) throw errorAt(linesOf(file)[0] as Line, 'no node has joined the ring');
    if (copiesIn(nodes) === 'fraction') throw errorAt(last.line, "the nodes' shares don't add up to whole copies; is the output cut off?");
    const datacenters = [...Map.groupBy(nodes, ({ datacenter }) => datacenter)];
    // SimpleStrategy ignores data centers and racks, so a data center then holds a fraction of a copy.
    const isSimple = datacenters.some(([, own]) => copiesIn(own) === 'fraction');
    const readings = isSimple
      ? [ringOf(nameOf(file, 'cassandra'), nodes, false)]
      : datacenters.map(([name, own]) => ringOf(name, own, !hasCrowdedRack(own)));
    const between = clause('datacenter-failover', [], 'whether clients fail over to another data center of Cassandra when theirs is lost');
    return {
      clusters: readings.flatMap(({ clusters }) => clusters),
      statements: [
        ...readings.flatMap(({ statements = [] }) => statements),
        ...(datacenters.length > 1 ? [uncheckedAt(last.heading.at, between)] : []),
      ],
    };
  },
};

/** The effective shares add up to the replication factor. */
function copiesIn(nodes: readonly RingNode[]): number | 'unknown' | 'fraction' {
  const sum = shareOf(nodes);
  if (Number.isNaN(sum)) return 'unknown';
  const copies = Math.round(sum / 100);
  return Math.abs(sum - 100 * copies) <= roundingOf(nodes) ? copies : 'fraction';
}

/** Whether a rack holds more than one copy although there are enough racks, which rules out `NetworkTopologyStrategy`. */
function hasCrowdedRack(nodes: readonly RingNode[]): boolean {
  const racks = [...Map.groupBy(nodes, ({ rack }) => rack).values()];
  const isSettled = nodes.every(({ mode }) => mode === 'N');
  return isSettled && racks.length >= Number(copiesIn(nodes)) && racks.some((own) => shareOf(own) > 100 + roundingOf(own));
}

function shareOf(nodes: readonly RingNode[]): number {
  return nodes.reduce((total, { owns }) => total + owns, 0);
}

/** The largest error of their total share. Each share is rounded to a tenth of a percent. */
function roundingOf(nodes: readonly RingNode[]): number {
  return 0.05 * nodes.length + 0.1;
}

function ringOf(name: string, nodes: readonly RingNode[], isRackAware: boolean): Reading {
  const { at } = (nodes[0] as RingNode).heading;
  const shown = copiesIn(nodes);
  if (shown === 0)
    return {
      clusters: [],
      statements: [uncheckedAt(at, clause('no-keyspace', [name], `\`${name}\`, which stores none of this keyspace`))],
    };
  const copies = typeof shown === 'number' ? shown : Math.min(3, nodes.length);
  const hasRacks = new Set(nodes.map(({ rack }) => rack)).size > 1 || nodes.some(({ rack }) => !defaultRack.test(rack));
  // `rack1` beside `rack2` was chosen on purpose, but beside `eu-west-1a` it was probably never set.
  const stemOf = (rack: string): string => rack.replace(/\d+$/, '').toLowerCase();
  const unplaced = nodes.find(
    ({ rack }) => hasRacks && defaultRack.test(rack) && !nodes.some((other) => other.rack !== rack && stemOf(other.rack) === stemOf(rack)),
  );
  const level = { value: isRackAware ? 'LOCAL_QUORUM' : 'QUORUM' };
  const cluster: Cluster = {
    name,
    at,
    product: 'Cassandra',
    settings: {
      replication_factor: { value: copies },
      read_consistency: level,
      write_consistency: level,
      rack_aware: { value: isRackAware && hasRacks },
    },
    members: nodes.map(({ id, line, datacenter, rack, isDown }) => ({
      name: id,
      at: line.at,
      machine: machineOf(id),
      zone: isRackAware ? (hasRacks ? rack : undefined) : `${datacenter}/${rack}`,
      rack: isRackAware && hasRacks ? rack : undefined,
      isDown,
    })),
    doubts: nodes.flatMap(({ id, mode }) =>
      mode === 'L' || mode === 'M'
        ? clause(`node-mode ${mode}`, [id], `\`${id}\` is ${mode === 'L' ? 'leaving' : 'moving'}, which changes where the copies are`)
        : [],
    ),
    help: { zone: `Use at least ${Math.max(3, copies)} racks, each in a zone of its own.`, racks: 'Use `NetworkTopologyStrategy`.' },
  };
  const assumed = (text: string): AuditStatement => assumedAt(at, text);
  const unknown = `the keyspaces of \`${name}\` have ${counted(copies, 'copy', 'copies')}; \`nodetool status KEYSPACE\` shows the real number`;
  return {
    clusters: [cluster],
    statements: [
      assumed(`\`${name}\` is read and written at ${level.value}`),
      ...(typeof shown === 'number' ? [] : [assumed(unknown)]),
      ...(unplaced
        ? [
            uncheckedAt(
              at,
              clause(
                'default-rack',
                [unplaced.id, unplaced.rack],
                `whether \`${unplaced.id}\` shares a zone with another rack, because \`${unplaced.rack}\` looks like a default name`,
              ),
            ),
          ]
        : []),
      ...(isRackAware && hasRacks ? [assumed(`\`${name}\` uses \`NetworkTopologyStrategy\`, and each rack is a zone`)] : []),
    ],
  };
}

function nodesOf(file: InputFile): readonly RingNode[] {
  const nodes: RingNode[] = [];
  let [heading, columns]: (Line | undefined)[] = [];
  const requireNodes = (): void => {
    if (heading && nodes.at(-1)?.heading !== heading) throw errorAt(heading, 'this data center has no nodes; is the output cut off?');
  };
  for (const line of linesOf(file)) {
    if (line.text.startsWith('Datacenter:')) {
      requireNodes();
      heading = line;
    } else if (/^--\s+Address\s/.test(line.text)) columns = line;
    else if (columns && /^[UDX?][NLJMS](\s|$)/.test(line.text)) {
      if (!heading) throw errorAt(columns, 'the line `Datacenter:` is missing; is the output cut off?');
      nodes.push(nodeOf(line, heading, columns.text));
    }
  }
  requireNodes();
  requireDistinct(nodes);
  // A rack whose name is cut off would count as one more zone.
  const last = nodes.at(-1);
  const isPrefix =
    last &&
    nodes.every(({ rack }, index) => rack !== last.rack || index === nodes.length - 1) &&
    nodes.some(({ rack }) => rack !== last.rack && rack.startsWith(last.rack));
  if (isPrefix && last.line.at.end === file.text.length) throw incomplete(last.line, "this node's line");
  return nodes;
}

function nodeOf(line: Line, heading: Line, columns: string): RingNode {
  const [state = '', id = '', ...cells] = line.text.split(/\s+/);
  const hostId = cells.findIndex((cell) => /^([\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|null)$/.test(cell));
  // Without virtual nodes, the token stands between the host ID and the rack.
  const rack = cells.slice(hostId + (/Host ID\s+Token\b/.test(columns) ? 2 : 1)).join(' ');
  if (hostId < 1 || rack === '') throw incomplete(line, "this node's line");
  const share = columns.includes('(effective)') ? /^(\d+(?:[.,]\d+)?)%$/.exec(cells[hostId - 1] ?? '')?.[1] : undefined;
  const datacenter = heading.text.slice('Datacenter:'.length).trim();
  const owns = Number(share?.replace(',', '.'));
  return { id, line, datacenter, heading, rack, isDown: state[0] !== 'U', mode: state[1], owns };
}
