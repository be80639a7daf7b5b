import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Memo, WeakMemo } from '../../../base/memo.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import type { Network, System } from '../../../language/model/system.ts';
import { Paths } from '../../../theory/paths/paths.ts';
import type { Failure } from './failures.ts';

/** The steps that the route of one pair costs, with its share of the search. */
export const routeCost: number = 100;

/** Which nodes work while some faults last, and the routes that are left. The links must be listed. */
export class Situation {
  readonly down: ReadonlySet<number>;
  readonly cut: readonly LinkId[];
  private readonly paths = new Map<Network, Paths>();

  constructor(
    private readonly system: System,
    failures: readonly Failure[],
  ) {
    this.down = new Set(failures.flatMap(({ nodes }) => nodes));
    this.cut = failures.flatMap(({ links }) => links);
  }

  /** @param network that of the system, or the same links with other hosts. */
  pathsOn(network: Network = this.system.network): Paths {
    return getOrInsert(this.paths, network, () => new Paths(network, this.system.nodes.length, this));
  }
}

const known = new WeakMemo<System, Memo<Situation>>();

/** Routes take memory, so a larger network remembers fewer situations. */
const rememberedSize = 1e6;

export function situationOf(system: System, failures: readonly Failure[]): Situation {
  const situations = known.get(system, () => new Memo(rememberedSize / (system.nodes.length + system.network.from.length)));
  return situations.get(`${failures.map(({ key }) => key).sort()}.`, () => new Situation(system, failures));
}
