// What each side of a partition has: members, clients, failed calls and votes.

import type { BandView } from '../../../../output/editor-api/view-model.ts';
import { bandsAt, Faults } from '../faults.ts';
import { type Footage, findQuorum, hasOnePart, type Rank } from '../figure/footage.ts';
import { isGroupedByZone } from '../network/shape.ts';

export interface Side {
  readonly nodes: readonly number[];
  /** The one that leads for longest comes first. */
  readonly members: readonly number[];
  /** The other nodes. Those that the words name come first, and then those whose calls fail. */
  readonly clients: readonly number[];
  /** The calls from this side that fail during the partition, by where they went. */
  readonly failedHere: number;
  readonly failedAcross: number;
  readonly targets: ReadonlySet<number>;
}

const maxSides = 4;
const maxMembers = 200;

/** On few links, the nodes of a side may not even reach each other. */
export function rankSides(film: Footage): Rank {
  const quorum = findQuorum(film);
  const partitions = listPartitions(film);
  if (!quorum || quorum.nodes.length > maxMembers || partitions.length === 0 || !isGroupedByZone(film.topology)) return null;
  if (!partitions.map((band) => splitNodes(film, band).length).every((sides) => sides > 1 && sides <= maxSides)) return null;
  const { trigger, facts = [] } = film.account.explanation ?? {};
  // A click that fails one more node keeps the picture.
  if (!trigger && film.isPredicted && hasOnePart(film)) return 'leads';
  if (!trigger || trigger.run?.isHarmless || trigger.faults.some(({ kind }) => kind === 'cut')) return 'follows';
  const isBlamed = trigger.faults.some(({ kind }) => kind === 'partition' || kind === 'isolation');
  const isAboutVotes = facts.some(({ kind }) => kind === 'wrong-side' || kind === 'quorum-split');
  return isAboutVotes || (isBlamed && hasOnePart(film)) ? 'leads' : 'follows';
}

/** The latest one that lasts, or else the last one, or the first. */
export function findPartition(film: Footage, timeMs: number): BandView {
  const all = listPartitions(film);
  const begun = all.filter(({ fromMs }) => fromMs <= timeMs);
  return begun.findLast(({ toMs }) => timeMs < toMs) ?? begun.at(-1) ?? (all[0] as BandView);
}

/** The side with the most failed calls comes first. A third side of mere bystanders is left out. */
export function listSides(film: Footage, band: BandView): Side[] {
  const members = new Set(findQuorum(film)?.nodes);
  const failures = film.run.scene.failures?.filter(({ from, to }) => from / 1e6 < band.toMs && to / 1e6 >= band.fromMs) ?? [];
  const ledMs = new Map<number, number>();
  for (const { node, fromMs, toMs } of film.shown.listReigns(film.run))
    ledMs.set(node, (ledMs.get(node) ?? 0) + Math.max(0, Math.min(toMs, band.toMs) - Math.max(fromMs, band.fromMs)));
  const weigh = (node: number): number => 2 * Number(film.account.named.has(node)) + Number(failures.some(({ client }) => client === node));
  const sides = splitNodes(film, band).map((nodes): Side => {
    const own = failures.filter(({ client }) => nodes.includes(client));
    const total = (isHere: boolean): number =>
      own.reduce((sum, { target, count }) => sum + (nodes.includes(target) === isHere ? count : 0), 0);
    return {
      nodes,
      members: nodes.filter((node) => members.has(node)).sort((a, b) => (ledMs.get(b) ?? 0) - (ledMs.get(a) ?? 0)),
      clients: nodes.filter((node) => !members.has(node)).sort((a, b) => weigh(b) - weigh(a)),
      failedHere: total(true),
      failedAcross: total(false),
      targets: new Set(own.map(({ target }) => target)),
    };
  });
  const telling = sides.filter((side) => side.members.length > 0 || side.clients.some((node) => weigh(node) > 0));
  return (telling.length > 1 ? telling : sides).sort((a, b) => b.failedHere + b.failedAcross - a.failedHere - a.failedAcross);
}

/** Whose votes a member has counted last. */
export function listVoters({ run }: Footage, node: number, timeMs: number): readonly number[] {
  return run.scene.votes?.findLast((row) => row.node === node && row.time <= timeMs * 1e6)?.voters ?? [];
}

function listPartitions({ run }: Footage): BandView[] {
  return run.bands.filter(({ reach }) => reach?.kind === 'sides');
}

/** Earlier partitions that outlast it divide its sides further. */
function splitNodes({ run, topology }: Footage, { fromMs, toMs }: BandView): Faults['sides'] {
  const lasting = bandsAt(run, fromMs).filter((band) => band.toMs >= toMs);
  return new Faults(lasting, topology).sides;
}
