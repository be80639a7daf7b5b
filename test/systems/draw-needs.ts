/* Draws the services and dependencies of a system whose nodes, stores and fault models are drawn already. */
import {
  allLines,
  type Calls,
  type Dependencies,
  type Design,
  type Edge,
  type Group,
  type Leaf,
  type Line,
  leavesOf,
  type Need,
  named,
  namesOf,
  needsOf,
  reachable,
  requiredLeavesOf,
  type Service,
  storesOf,
  targetsOf,
  withLines,
} from './design.ts';
import type { Dice } from './dice.ts';
import type { Feature } from './features.ts';

export class NeedDrawing {
  /** @param focus the store that gets most of the attention. */
  constructor(
    private readonly dice: Dice,
    private readonly features: ReadonlySet<Feature>,
    private readonly design: Design,
    private readonly focus: string,
    private readonly serviceNames: readonly string[],
  ) {}

  private leaf(names: readonly string[], mayServe: boolean): Leaf {
    const { dice, design } = this;
    const name = names.includes(this.focus) && dice.chance(45) ? this.focus : dice.pick(names);
    const group = named(design.groups, name);
    if (mayServe && this.features.has('traffic') && dice.chance(group ? 70 : 30)) return { kind: 'called', name, ...this.calls(name) };
    if (group === undefined) return { kind: 'part', name };
    if (mayServe && this.features.has('capacity') && dice.chance(65)) return { kind: 'serving', name, rate: dice.pick([40, 60, 100, 100]) };
    const hasStandby = design.standbys.some(({ original }) => original === name);
    if (group.weight !== null && !hasStandby) return this.weighLeaf(group);
    return dice.pick<Leaf>([
      { kind: 'all', name },
      { kind: 'majority', name },
      this.countLeaf(group, dice.between(1, group.size)),
      { kind: 'atleast', name, count: dice.pick([1, Math.min(2, group.size)]) },
      { kind: 'active', name, after: dice.seconds() },
    ]);
  }

  private weighLeaf({ name, size }: Group): Leaf {
    return size % 2 === 0 ? { kind: 'weighted', name, count: 2 } : { kind: 'share', name, percent: 75, isWeighted: true };
  }

  /** More than one node is asked for as the largest whole percentage that means as many. */
  private countLeaf({ name, size, weight }: Group, count: number): Leaf {
    if (count === 1) return { kind: 'atleast', name, count };
    return { kind: 'share', name, percent: Math.floor((100 * count) / size), isWeighted: weight === null && count === size };
  }

  private calls(name: string): Calls {
    const { dice, design } = this;
    const cache = dice.pick(namesOf([...design.groups, ...design.deployments]).filter((other) => other !== name));
    return {
      calls: dice.pick([1, 1, 2, 0.5]),
      cache: dice.maybe(30, { name: cache, hits: dice.pick([50, 80]) }),
      keys: dice.maybe(named(design.groups, name) ? 15 : 0, { count: 10, isSkewed: dice.chance(70) }),
    };
  }

  /** @param percentOfLeaves how likely it is to have no alternatives. */
  private need(names: readonly string[], mayServe: boolean, percentOfLeaves = 60): Need {
    const { dice } = this;
    if (names.length < 2 || dice.chance(percentOfLeaves)) return this.leaf(names, mayServe);
    const first = names.includes(this.focus) && dice.chance(65) ? this.focus : dice.pick(names);
    const others = dice.several(
      names.filter((name) => name !== first),
      dice.pick([1, 1, 1, 2]),
    );
    const rest = names.filter((name) => !others.includes(name));
    const of = [this.need(dice.chance(50) ? [first] : rest, mayServe, 90), ...others.map((name) => this.leaf([name], mayServe))];
    return dice.chance(60) ? { kind: 'failover', of, after: dice.seconds() } : { kind: 'some', of, count: dice.between(1, of.length) };
  }

  private line(edge: Edge, names: readonly string[], percentOfLeaves?: number): Line {
    return { edge, need: this.need(names, edge === 'needs' || edge === 'prefers', percentOfLeaves) };
  }

  private readonly withGrace = ({ edge, need }: Line): Line => {
    const hasGrace = edge === 'needs' && this.features.has('grace') && this.dice.chance(50);
    return { edge, need: hasGrace ? { kind: 'grace', of: [need], lasts: this.dice.seconds() } : need };
  };

  /** The stores that a line may name. Standbys, used deployments and the nodes of deployments are rare. */
  private targets(): string[] {
    const { standbys, deployments, groups } = this.design;
    const rare = [...namesOf(standbys), ...deployments.flatMap(({ uses }) => uses ?? [])];
    const usual = storesOf(this.design).filter((name) => !rare.includes(name));
    return [...new Set([...usual, ...this.dice.each(25, rare), ...this.dice.each(5, namesOf(groups))])];
  }

  /** Deployments and loaded standbys, which a failure of the focus reaches only along other lines. */
  private bystanders(): string[] {
    const { deployments, standbys } = this.design;
    const unused = namesOf(deployments).filter((name) => !deployments.some(({ uses }) => uses === name) && !named(standbys, name));
    return [...unused, ...(this.features.has('capacity') ? namesOf(standbys) : [])].filter((name) => name !== this.focus);
  }

  private linesOf(service: string, at: number): Line[] {
    const { dice, features } = this;
    const others = this.serviceNames.filter((other, index) => (features.has('cycles') ? other !== service : index > at));
    const names = [...this.targets(), ...others];
    const edges = [
      ...dice.times(1, dice.pick([1, 2]), (): Edge => 'needs'),
      ...dice.each<Edge>(20, ['prefers']),
      ...dice.each<Edge>(features.has('startsAfter') ? 50 : 0, ['starts_after']),
    ];
    const edgeToOther = () => (features.has('cycles') ? 'needs' : dice.pick(['needs', 'prefers']));
    const onOthers = dice.each(features.has('cycles') ? 70 : 30, others).map((other) => this.line(edgeToOther(), [other]));
    const onBystanders = dice.several(this.bystanders(), 1).map((other) => this.line('needs', [other]));
    if (!features.has('chains')) return [...edges.map((edge) => this.line(edge, names)), ...onOthers, ...dice.each(40, onBystanders)];
    const link = [...dice.each(75, onBystanders), ...onOthers.filter(({ edge }) => edge === 'needs'), this.line('needs', names, 40)][0]!;
    return [link, ...dice.each(50, onOthers).filter((line) => line !== link)];
  }

  /** Where nodes can lie, half of the services check all answers. */
  private withChecks(lines: Line[]): Line[] {
    const hasLiars = this.design.models.some(({ budgets }) => budgets.some(({ kind }) => kind === 'byzantine'));
    if (!hasLiars || this.dice.fork().chance(50)) return lines;
    return lines.map((line) => (line.edge === 'needs' ? { ...line, edge: 'verifies' } : line));
  }

  readonly service = (name: string, at: number): Service => {
    const { dice, features, design } = this;
    const goalUnder = (model: string) => ({
      model,
      rto: dice.maybe(85, dice.pick([dice.between(1, 12), dice.between(1, 25), 60, 60])),
      rpo: dice.maybe(75, dice.pick([dice.between(0, 9), dice.between(1, 12), 60, 60])),
    });
    const [side, from] = dice.several(namesOf(design.groups), 2);
    return {
      name,
      lines: this.withChecks(this.linesOf(name, at).map(this.withGrace)),
      survives: dice.chance(at === 0 ? 92 : 70) ? dice.each(90, namesOf(design.models)).map(goalUnder) : [],
      availability: dice.maybe(features.has('yearly') ? 80 : 2, dice.pick(['99.99', '99.999', '99.9999'])),
      downtime: dice.maybe(10, dice.between(1, 25)),
      loadGoals: dice.each(features.has('traffic') ? 20 : 0, ['utilization <= 70%', 'p99(latency) <= 300ms', 'mean(latency) <= 40ms']),
      serves: dice.maybe(8, { side: side!, from: dice.maybe(70, from!) }),
    };
  };

  dependencies(): Dependencies[] {
    const { dice, features, design } = this;
    const { groups, deployments, backups } = design;
    const members = deployments.map(({ group }) => group);
    const likely = [...namesOf([...deployments, ...backups]), ...members];
    const owners = [...namesOf(groups), ...likely, ...likely, ...likely];
    const behindBystanders = [...reachable(this.bystanders(), (name) => targetsOf(design, name, []))].filter((name) =>
      owners.includes(name),
    );
    return [...new Set([...dice.several(behindBystanders, 1), ...dice.several(owners, dice.between(1, 2))])].flatMap((name) => {
      const isBackup = named(backups, name) !== undefined;
      const isApart = (other: string) => other !== name && !reachable([other], (each) => targetsOf(design, each, [])).has(name);
      const services = features.has('cycles') ? this.serviceNames : dice.each(30, this.serviceNames.slice(1));
      const names = [...this.targets().filter(isApart), ...services];
      const edges: Edge[] = ['needs', 'needs'];
      if (!isBackup) edges.push('verifies');
      if (members.includes(name)) edges.push('leader needs', 'leader needs', 'leader needs');
      if (features.has('startsAfter')) edges.push('starts_after', 'starts_after');
      const lineOf = (edge: Edge) => (isBackup ? { edge, need: this.need(names, false) } : this.line(edge, names, 35));
      return names.length === 0 ? [] : { name, lines: dice.times(1, dice.pick([1, 1, 2]), () => lineOf(dice.pick(edges))) };
    });
  }
}

/** A cycle must not pass through an alternative, so such a line keeps only its first item. */
export function withoutAlternativeCycles(drawn: Design): Design {
  const design = withoutCacheCycles(drawn);
  const leadsTo = (from: string, to: string) => reachable([from], (name) => targetsOf(design, name, ['needs', 'verifies'])).has(to);
  return withLines(design, (lines, owner) =>
    lines.map(({ edge, need }) => {
      const optional = leavesOf(need).filter((leaf) => !requiredLeavesOf(need).includes(leaf));
      const isRejected = (edge === 'needs' || edge === 'verifies') && optional.some(({ name }) => leadsTo(name, owner));
      return { edge, need: isRejected ? leavesOf(need)[0]! : need };
    }),
  );
}

/** The nodes of a cache are alternatives too. */
function withoutCacheCycles(design: Design): Design {
  const cachesOf = (name: string) =>
    allLines(withLines(design, (lines, owner) => (owner === name ? lines : [])))
      .flatMap(({ need }) => leavesOf(need))
      .flatMap((leaf) => (leaf.kind === 'called' && leaf.cache ? leaf.cache.name : []));
  const nextOf = (name: string) => [...targetsOf(design, name, ['needs', 'verifies']), ...cachesOf(name)];
  const pruned = (need: Need, owner: string): Need => {
    if ('of' in need) return { ...need, of: need.of.map((item) => pruned(item, owner)) };
    return need.kind === 'called' && need.cache && reachable([need.cache.name], nextOf).has(owner) ? { ...need, cache: null } : need;
  };
  return withLines(design, (lines, owner) => lines.map(({ edge, need }) => ({ edge, need: pruned(need, owner) })));
}

/** No node is overloaded while nothing fails. */
export function withEnoughCapacity(design: Design): Design {
  const leaves = allLines(design).flatMap(({ need }) => leavesOf(need));
  const loadOn = (group: string) => leaves.reduce((sum, leaf) => sum + (leaf.kind === 'serving' && leaf.name === group ? leaf.rate : 0), 0);
  const called = mostCallsOf(design);
  const neededBy = ({ name, size }: Group) => Math.ceil(loadOn(name) / size + 1.1 * (called.get(name) ?? 0));
  const raised = (group: Group) => ({ ...group, capacity: Math.max(group.capacity, neededBy(group)) });
  return { ...design, groups: design.groups.map(raised) };
}

/** For each node group, the most that one node gets from the workloads while the caches are warm, if every alternative is in use. */
function mostCallsOf(design: Design): Map<string, number> {
  const most = new Map<string, number>();
  const add = (name: string, rate: number) => most.set(name, (most.get(name) ?? 0) + rate);
  const send = (owner: string, rate: number, path: readonly string[]): void => {
    const group = named(design.deployments, owner)?.group;
    if (group) add(group, rate);
    if (group) send(group, rate, [...path, owner]);
    for (const leaf of path.includes(owner) ? [] : needsOf(design, owner, ['needs', 'prefers', 'verifies']).flatMap(leavesOf)) {
      const { calls = 1, cache = null, keys = null } = leaf.kind === 'called' ? leaf : {};
      const passed = rate * calls * (1 - (cache?.hits ?? 0) / 100);
      const shares = leaf.kind === 'called' && !keys ? (named(design.groups, leaf.name)?.size ?? 1) : 1;
      if (cache) add(cache.name, rate * calls);
      if (cache) send(cache.name, rate * calls, [...path, owner]);
      add(leaf.name, passed / shares);
      send(leaf.name, passed, [...path, owner]);
    }
  };
  for (const { name, rate } of design.traffic) send(name, rate, []);
  // The workloads that call operations have two clients.
  for (const { name } of design.scenery.some(({ text }) => text.includes('rate:')) && design.traffic.length > 0 ? design.deployments : [])
    send(name, design.scenery.some(({ text }) => text.includes('600/s')) ? 1200 : 10, []);
  return most;
}
