/*
 * Draws one valid system. Each system has only some of the features, but much of each, and most of its needs, copies and faults are
 * about one store in `eu`. That makes the features meet, and keeps other losses from hiding the result.
 */
import {
  type Accept,
  allLines,
  type Budget,
  type Dependencies,
  type Deployment,
  type Design,
  type Edge,
  type Fallible,
  type Group,
  innermostZones,
  type Leaf,
  type Line,
  leavesOf,
  type Need,
  named,
  namesOf,
  reachable,
  requiredLeavesOf,
  type Service,
  type Standby,
  targetsOf,
  withLines,
} from './design.ts';
import type { Dice } from './dice.ts';
import { protocols } from './protocols.ts';
import { budgetExtras, nodeExtras, regions, sceneryOf } from './scenery.ts';

/** The percentage of systems that have each feature. */
const shares = {
  nestedZones: 40,
  domains: 30,
  externals: 35,
  deployments: 50,
  products: 30,
  dependencies: 55,
  startsAfter: 30,
  cycles: 20,
  standbys: 55,
  backups: 45,
  rebuilds: 20,
  grace: 20,
  assumptions: 25,
  capacity: 40,
  repairs: 40,
  yearly: 25,
  unreachable: 30,
  partitions: 12,
  oddFaults: 10,
  accepts: 25,
  extras: 15,
};

export type Feature = keyof typeof shares;

const empty: Design = {
  zones: [],
  domains: [],
  groups: [],
  externals: [],
  deployments: [],
  services: [],
  dependencies: [],
  standbys: [],
  backups: [],
  rebuilds: [],
  assumptions: [],
  models: [],
  accepts: [],
  scenery: [],
  spelling: 0,
};

export function draw(dice: Dice, without: readonly Feature[] = []): Design {
  const features = (Object.keys(shares) as Feature[]).filter((feature) => dice.chance(shares[feature]) && !without.includes(feature));
  return withEnoughCapacity(withoutAlternativeCycles(new Drawing(dice, new Set(features)).design));
}

class Drawing {
  design = empty;
  /** The store that gets most of the attention. */
  private readonly focus: string;
  private readonly serviceNames: string[];

  constructor(
    private readonly dice: Dice,
    private readonly features: ReadonlySet<Feature>,
  ) {
    this.serviceNames = ['Shop', 'Ledger', 'Search'].slice(0, dice.between(1, 3));
    this.add('zones', this.zones());
    const groups = ['web', 'db', 'spare', 'aux'].slice(0, dice.between(2, features.has('partitions') ? 3 : 4));
    this.add('groups', groups.map(this.group));
    if (features.has('domains')) for (const name of ['cloud', 'vendor'].slice(0, dice.between(1, 2))) this.addDomain(name);
    if (features.has('externals')) for (const name of ['Pay', 'Vault'].slice(0, dice.between(1, 2))) this.addExternal(name);
    if (features.has('deployments')) for (const group of dice.several(groups.slice(1), dice.between(1, 2))) this.addDeployment(group);
    const onDb = this.design.deployments.findLast(({ group }) => group === 'db')?.name ?? 'db';
    this.focus = dice.chance(80) ? onDb : dice.pick(this.stores());
    if (features.has('standbys')) this.addStandbys();
    if (features.has('backups')) for (const at of dice.times(1, 2, (each) => each)) this.addBackup(`copy${at}`);
    this.add('models', ['Bad', 'Worse'].slice(0, dice.pick([1, 1, 2])).map(this.model));
    if (features.has('rebuilds')) this.addRebuild();
    if (features.has('assumptions')) this.addAssumptions();
    this.add('services', this.serviceNames.map(this.service));
    if (features.has('dependencies')) this.add('dependencies', this.dependencies());
    if (features.has('accepts')) this.add('accepts', dice.times(1, 3, this.accept));
    this.design = { ...this.design, scenery: sceneryOf(dice, this.design), spelling: dice.between(0, 999) };
  }

  private add<Key extends Exclude<keyof Design, 'spelling'>>(key: Key, items: Design[Key]): void {
    this.design = { ...this.design, [key]: [...this.design[key], ...items] };
  }

  private fallible(name: string): Fallible {
    const { dice, features } = this;
    const hasRates = features.has('yearly') ? dice.chance(98) : features.has('repairs') && dice.chance(85);
    const rates = hasRates ? { mtbf: dice.pick([10, 30, 300]) * 86_400, mttr: dice.between(1, 20) } : null;
    return { name, rates, extras: !rates && features.has('extras') ? dice.each(30, ['availability: 99.99%']) : [] };
  }

  private zones(): Design['zones'] {
    const flat = { eu: null, us: null, ...(this.dice.chance(60) && { asia: null }) };
    const nested = { eu: null, eu1: 'eu', eu2: 'eu', us: null, ...(this.dice.chance(40) && { us1: 'us', us2: 'us' }) };
    return Object.entries(this.features.has('nestedZones') ? nested : flat).map(([name, parent]) => ({
      ...this.fallible(name),
      parent,
      region: parent === null && this.features.has('extras') ? this.dice.maybe(30, this.dice.pick(regions)) : null,
    }));
  }

  private readonly group = (name: string): Group => {
    const { dice, features } = this;
    const size = dice.pick(features.has('partitions') ? [1, 1, 2] : [1, 1, 2, 2, 3, 3]);
    const [home, all] = [innermostZones(this.design, 'eu'), innermostZones(this.design)];
    const usual = name === 'db' ? home : all.filter((zone) => !home.includes(zone));
    const zones = dice.chance(1) ? [] : dice.several(dice.chance(60) ? usual : all, dice.between(1, size));
    const { extras, ...fallible } = this.fallible(name);
    const more = features.has('extras') ? dice.each(20, nodeExtras) : [];
    return { ...fallible, extras: [...extras, ...more], size, zones, capacity: 100, weight: dice.maybe(10, 2) };
  };

  private places(): string[] {
    return [...namesOf(this.design.zones), ...namesOf(this.design.domains)];
  }

  private addDomain(name: string): void {
    const { dice } = this;
    const groups = dice.several(namesOf(this.design.groups), dice.pick([0, 0, 1, 2]));
    const places = dice.several(this.places(), dice.between(groups.length > 0 ? 0 : 1, 2));
    this.add('domains', [{ ...this.fallible(name), members: [...places, ...groups] }]);
  }

  private addExternal(name: string): void {
    const place = this.dice.maybe(75, this.dice.pick(this.places()));
    this.add('externals', [{ ...this.fallible(name), place, failover: place ? this.dice.maybe(40, this.dice.seconds()) : null }]);
  }

  private addDeployment(group: string): void {
    const { dice } = this;
    const protocol = this.features.has('products')
      ? dice.pick(['Etcd', 'Postgres', 'SQS', 'Memorystore', 'Memorystore'])
      : dice.pick(['Vote', 'Vote', 'Pair', 'Pair', 'Steady', 'Opaque', 'Front', 'Front']);
    const { uses } = protocols[protocol];
    const usedGroup = protocol === 'Postgres' ? `${group}_etcd` : group;
    if (usedGroup !== group) this.add('groups', [this.group(usedGroup)]);
    if (uses) this.add('deployments', [{ name: `${group}_log`, protocol: uses, group: usedGroup, pause: dice.seconds(), uses: null }]);
    this.add('deployments', [{ name: `${group}_run`, protocol, group, pause: dice.seconds(), uses: uses ? `${group}_log` : null }]);
  }

  private plainGroups(): string[] {
    return namesOf(this.design.groups).filter((name) => !this.design.deployments.some(({ group }) => group === name));
  }

  private stores(): string[] {
    return [...this.plainGroups(), ...namesOf(this.design.deployments), ...namesOf(this.design.externals)];
  }

  private store(): string {
    return this.dice.chance(65) ? this.focus : this.dice.pick(this.stores());
  }

  /** Gives a store a new standby of its own kind, which may get one too. */
  private addStandbys(): void {
    const { dice } = this;
    let original = this.focus;
    for (const name of ['replica', 'reserve'].slice(0, dice.pick([1, 1, 1, 2]))) {
      const deployment = named(this.design.deployments, original);
      const standby: Standby = { name: deployment ? `${name}_run` : name, original, lag: dice.seconds(), takes: dice.seconds() };
      if (named(this.design.externals, original)) this.addExternal(name);
      else this.add('groups', [this.group(name)]);
      if (deployment) {
        const protocol = deployment.uses ? 'Pair' : deployment.protocol;
        this.add('deployments', [{ name: standby.name, protocol, group: name, pause: dice.seconds(), uses: null }]);
      }
      this.add('standbys', [standby]);
      original = dice.chance(60) ? standby.name : original;
    }
  }

  private addBackup(name: string): void {
    const { dice } = this;
    const original = this.store();
    const hosts = namesOf(this.design.externals).filter((each) => each !== original);
    const keptIn = dice.pick(['us', 'us', ...this.places(), ...hosts]);
    this.add('backups', [{ name, original, keptIn, every: dice.seconds(), takes: dice.seconds() }]);
  }

  private addRebuild(): void {
    const { dice } = this;
    const { standbys, backups, models, zones } = this.design;
    const corrupted = models.flatMap(({ budgets }) => budgets.flatMap(({ kind, targets }) => (kind === 'corrupt' ? targets : [])));
    const stateful = [...[...standbys, ...backups].map(({ original }) => original), ...namesOf(standbys), ...corrupted];
    const stateless = this.plainGroups().filter((name) => !stateful.includes(name));
    for (const original of dice.several(stateless, 1))
      this.add('rebuilds', [{ original, place: dice.maybe(60, dice.pick(namesOf(zones))), takes: dice.seconds() }]);
  }

  private addAssumptions(): void {
    const { dice } = this;
    for (const { name } of dice.each(70, this.design.deployments)) {
      const maxLag = dice.maybe(50, dice.seconds());
      this.add('assumptions', [{ name, maxLag, failover: dice.maybe(maxLag === null ? 100 : 50, dice.seconds()) }]);
    }
  }

  private readonly model = (name: string) => {
    const budgets = this.dice.times(1, this.dice.pick([1, 1, 2]), this.budget);
    return { name, budgets: budgets.filter(({ kind }, at) => kind !== 'partition' || budgets[at - 1]?.kind !== kind) };
  };

  private budgetKind(): Budget['kind'] {
    const { dice, features } = this;
    if (features.has('partitions') && dice.chance(60)) return 'partition';
    if (features.has('oddFaults') && dice.chance(60)) return dice.pick(['cut', 'loss', 'duplicate', 'byzantine', 'rolling']);
    if (features.has('unreachable') && dice.chance(60)) return dice.pick(['timing', 'timing', 'timing', 'omission', 'byzantine']);
    if (dice.chance(features.has('backups') ? 15 : 2)) return 'corrupt';
    return dice.pick(['outage', 'outage', 'crash']);
  }

  private readonly budget = (): Budget => {
    const { dice, features, design } = this;
    const kind = this.budgetKind();
    const extras = dice.each(25, budgetExtras[kind] ?? []);
    const plain: Budget = { kind, count: 1, isOfPlaces: false, targets: [], recovers: null, loses: null, length: null, extras };
    const length = dice.maybe(90, dice.chance(70) ? dice.between(1, 20) : 70);
    const isAimed = dice.chance(55);
    const groups = isAimed ? ['db'] : dice.several(namesOf(design.groups), dice.between(0, 2));
    if (kind === 'partition') return { ...plain, length };
    if (kind === 'corrupt') return { ...plain, targets: [this.store()] };
    if (kind === 'cut') return plain;
    if (kind === 'loss' || kind === 'duplicate') return { ...plain, targets: groups };
    const isOfPlaces = kind === 'outage' || dice.chance(15);
    const isFailure = kind === 'crash' || kind === 'outage';
    const places = [...this.places(), ...namesOf(design.domains), ...(kind === 'outage' ? namesOf(design.externals) : [])];
    const home = dice.pick(['eu', ...innermostZones(design, 'eu'), ...namesOf(design.domains)]);
    const zones = isAimed ? [home] : [...new Set(dice.several(places, dice.pick([0, 1, 2, 2, 3])))];
    const targets = isOfPlaces ? zones : groups;
    const recovers = features.has('repairs') || features.has('yearly') ? dice.maybe(75, true) : dice.maybe(10, false);
    return {
      ...plain,
      count: (isOfPlaces ? targets.length !== 1 : targets.length > 0) && dice.chance(35) ? 2 : 1,
      isOfPlaces,
      targets,
      recovers: isFailure || (kind !== 'rolling' && dice.chance(15)) ? recovers : null,
      loses: isFailure && recovers ? dice.maybe(25, dice.pick(['all', 'all', 'unsynced'])) : null,
      length: kind === 'timing' ? length : null,
    };
  };

  private leaf(names: readonly string[], mayServe: boolean): Leaf {
    const { dice, design } = this;
    const name = names.includes(this.focus) && dice.chance(45) ? this.focus : dice.pick(names);
    const group = named(design.groups, name);
    if (group === undefined) return { kind: 'part', name };
    if (mayServe && this.features.has('capacity') && dice.chance(65)) return { kind: 'serving', name, rate: dice.pick([40, 60, 100, 100]) };
    const hasStandby = design.standbys.some(({ original }) => original === name);
    if (group.weight !== null && !hasStandby) return { kind: 'weighted', name, count: 2 };
    return dice.pick<Leaf>([
      { kind: 'all', name },
      { kind: 'majority', name },
      { kind: 'atleast', name, count: dice.between(1, group.size) },
      { kind: 'atleast', name, count: dice.pick([1, Math.min(2, group.size)]) },
      { kind: 'active', name, after: dice.seconds() },
    ]);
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
    const usual = this.stores().filter((name) => !rare.includes(name));
    return [...new Set([...usual, ...this.dice.each(25, rare), ...this.dice.each(5, namesOf(groups))])];
  }

  private readonly service = (name: string, at: number): Service => {
    const { dice, features, design } = this;
    const others = this.serviceNames.filter((other, index) => (features.has('cycles') ? other !== name : index > at));
    const names = [...this.targets(), ...others];
    const edges = [
      ...dice.times(1, dice.pick([1, 2]), (): Edge => 'needs'),
      ...dice.each<Edge>(20, ['prefers']),
      ...dice.each<Edge>(features.has('startsAfter') ? 50 : 0, ['starts_after']),
    ];
    const edgeToOther = () => (features.has('cycles') ? 'needs' : dice.pick(['needs', 'prefers']));
    const onOthers = dice.each(features.has('cycles') ? 70 : 30, others).map((other) => this.line(edgeToOther(), [other]));
    const bystanders = [
      ...namesOf(design.deployments.filter((each) => each.name.endsWith('_run'))),
      ...(features.has('capacity') ? namesOf(design.standbys) : []),
    ];
    const onBystander = dice.several(bystanders, dice.between(0, 1)).map((other) => this.line('needs', [other]));
    const goalUnder = (model: string) => ({
      model,
      rto: dice.maybe(85, dice.pick([dice.between(1, 12), dice.between(1, 25), 60, 60])),
      rpo: dice.maybe(75, dice.pick([dice.between(0, 9), dice.between(1, 12), 60, 60])),
    });
    const [side, from] = dice.several(namesOf(design.groups), 2);
    return {
      name,
      lines: [...edges.map((edge) => this.line(edge, names)), ...onOthers, ...onBystander].map(this.withGrace),
      survives: dice.chance(at === 0 ? 92 : 70) ? dice.each(90, namesOf(design.models)).map(goalUnder) : [],
      availability: dice.maybe(features.has('yearly') ? 80 : 2, dice.pick(['99.99', '99.999', '99.9999'])),
      downtime: dice.maybe(10, dice.between(1, 25)),
      serves: dice.maybe(8, { side: side!, from: dice.maybe(70, from!) }),
    };
  };

  private dependencies(): Dependencies[] {
    const { dice, features, design } = this;
    const { groups, deployments, backups } = design;
    const members = deployments.map(({ group }) => group);
    const likely = [...namesOf([...deployments, ...backups]), ...members];
    const owners = [...namesOf(groups), ...likely, ...likely, ...likely];
    return [...new Set(dice.several(owners, dice.between(1, 3)))].flatMap((name) => {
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

  private readonly accept = (): Accept => {
    const { dice, design } = this;
    const under = dice.maybe(30, dice.pick(namesOf(design.models)));
    if (design.deployments.length === 0 || dice.chance(30)) return { outcome: 'stops', name: dice.pick(this.serviceNames), under };
    return { outcome: dice.pick(['stops', 'lost_writes', 'lost_writes', 'data_loss']), name: dice.pick(design.deployments).name, under };
  };
}

/** A cycle must not pass through an alternative, so such a line keeps only its first item. */
function withoutAlternativeCycles(design: Design): Design {
  const leadsTo = (from: string, to: string) => reachable([from], (name) => targetsOf(design, name, ['needs', 'verifies'])).has(to);
  return withLines(design, (lines, owner) =>
    lines.map(({ edge, need }) => {
      const optional = leavesOf(need).filter((leaf) => !requiredLeavesOf(need).includes(leaf));
      const isRejected = (edge === 'needs' || edge === 'verifies') && optional.some(({ name }) => leadsTo(name, owner));
      return { edge, need: isRejected ? leavesOf(need)[0]! : need };
    }),
  );
}

/** No node is overloaded while nothing fails. */
function withEnoughCapacity(design: Design): Design {
  const leaves = allLines(design).flatMap(({ need }) => leavesOf(need));
  const loadOn = (group: string) => leaves.reduce((sum, leaf) => sum + (leaf.kind === 'serving' && leaf.name === group ? leaf.rate : 0), 0);
  const raised = (group: Group) => ({ ...group, capacity: Math.max(group.capacity, Math.ceil(loadOn(group.name) / group.size)) });
  return { ...design, groups: design.groups.map(raised) };
}
