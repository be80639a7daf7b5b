/*
 * Draws one valid system. Each system has only some of the features, but much of each, and most of its needs, copies and faults are
 * about one store in `eu`. That makes the features meet, and keeps other losses from hiding the result.
 */

import {
  type Accept,
  type Budget,
  type Design,
  type Fallible,
  type Group,
  innermostZones,
  labelOf,
  named,
  namesOf,
  plainGroupsOf,
  type Standby,
  storesOf,
  type Traffic,
} from './design.ts';
import type { Dice } from './dice.ts';
import { NeedDrawing, withEnoughCapacity, withoutAlternativeCycles } from './draw-needs.ts';
import { addOwnNeeds } from './draw-own.ts';
import { addStake } from './draw-stake.ts';
import { addVirtualNode } from './draw-virtual.ts';
import { type Feature, shares } from './features.ts';
import { protocols } from './protocols.ts';
import { doubtsOf } from './reference/doubts.ts';
import { addRoutes } from './routes.ts';
import { budgetExtras, listPartitionExtras, nodeExtras, regions, sceneryOf, zoneExtras } from './scenery.ts';
import { addSlowness } from './slowness.ts';

const isPause = ({ kind, extras }: Budget) => kind === 'timing' && extras.length === 0;
const isPauseOrSkew = ({ kind, extras }: Budget) => kind === 'timing' && !extras.includes('factor: 2');

export const empty: Design = {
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
  traffic: [],
  scenery: [],
  spelling: 0,
  packing: 0,
};

export function draw(dice: Dice, without: readonly Feature[] = []): Design {
  const features = (Object.keys(shares) as (keyof typeof shares)[]).filter(
    (feature) => dice.chance(shares[feature]) && !without.includes(feature),
  );
  const design = withEnoughCapacity(withoutAlternativeCycles(new Drawing(dice, new Set(features)).design));
  const slowed = design.traffic.length > 0 && dice.chance(30) ? addSlowness(dice, design) : design;
  const own = dice.fork();
  const hasRelays = design.scenery.some(({ doubt }) => doubt === 'relays');
  const routed = hasRelays && !without.includes('routes') && own.chance(60) ? addRoutes(own, slowed) : slowed;
  const models = routed.models.map((model) => ({ ...model, budgets: model.budgets.map((each) => vary(own, routed, each)) }));
  const varied = { ...routed, models };
  const hasOwn = features.includes('dependencies') && !without.includes('own') && own.chance(40);
  const owning = hasOwn ? withEnoughCapacity(withoutAlternativeCycles(addOwnNeeds(own, varied))) : varied;
  const staked = !without.includes('stake') && own.chance(25) ? addStake(own, owning) : owning;
  const hasVirtual = features.includes('dependencies') && !without.includes('virtual') && own.chance(15);
  const packing = own.fork().chance(20) ? 1 + design.spelling : 0;
  return { ...(hasVirtual ? addVirtualNode(own, staked) : staked), packing };
}

/** Bounds some repairs by a `for`, which can be above or below the `mttr`. Widens some budgets to all domains of their label. */
function vary(dice: Dice, design: Design, budget: Budget): Budget {
  const { kind, recovers, isOfPlaces, targets } = budget;
  const isRepaired = (kind === 'crash' || kind === 'outage') && recovers === true;
  // Where the reference has doubts, it can't confirm that a shorter repair meets a goal.
  const percent = doubtsOf(design, { budgets: [budget] }).length === 0 ? 60 : 20;
  const length = isRepaired ? dice.maybe(percent, dice.chance(70) ? dice.between(1, 20) : 70) : budget.length;
  const providers = namesOf(design.domains).filter((name) => labelOf(name) === 'provider');
  const isWidened = isOfPlaces && targets.some((name) => providers.includes(name)) && dice.chance(30);
  return { ...budget, length, targets: isWidened ? providers : targets };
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
    if (features.has('deployments')) for (const group of dice.several(groups, dice.between(1, 2))) this.addDeployment(group);
    const onDb = this.design.deployments.findLast(({ group }) => group === 'db')?.name ?? 'db';
    this.focus = dice.chance(80) ? onDb : dice.pick(storesOf(this.design));
    if (features.has('standbys')) this.addStandbys();
    if (features.has('backups')) for (const at of dice.times(1, 2, (each) => each)) this.addBackup(`copy${at}`);
    this.add('models', ['Bad', 'Worse'].slice(0, dice.pick([1, 1, 2])).map(this.model));
    if (features.has('rebuilds')) this.addRebuild();
    if (features.has('assumptions')) this.addAssumptions();
    const needs = new NeedDrawing(dice, features, this.design, this.focus, this.serviceNames);
    this.add('services', this.serviceNames.map(needs.service));
    if (features.has('dependencies')) this.add('dependencies', needs.dependencies());
    if (features.has('traffic'))
      this.add('traffic', [this.serviceNames[0]!, ...dice.each(40, this.serviceNames.slice(1))].map(this.traffic));
    if (features.has('accepts')) this.add('accepts', dice.times(1, 3, this.accept));
    this.design = { ...this.design, scenery: sceneryOf(dice, this.design), spelling: dice.between(0, 999) };
  }

  private add<Key extends Exclude<keyof Design, 'spelling' | 'packing' | 'cables'>>(key: Key, items: Design[Key]): void {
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
      ...this.withZoneExtras(this.fallible(name)),
      parent,
      region: parent === null && this.features.has('extras') ? this.dice.maybe(30, this.dice.pick(regions)) : null,
    }));
  }

  private withZoneExtras(zone: Fallible): Fallible {
    return this.features.has('extras') ? { ...zone, extras: [...zone.extras, ...this.dice.each(10, zoneExtras)] } : zone;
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
    const { extras, ...fallible } = this.fallible(name);
    const latency = this.features.has('traffic') ? this.dice.each(50, ['latency: 20ms']) : [];
    this.add('externals', [
      { ...fallible, extras: [...extras, ...latency], place, failover: place ? this.dice.maybe(40, this.dice.seconds()) : null },
    ]);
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

  private store(): string {
    return this.dice.chance(65) ? this.focus : this.dice.pick(storesOf(this.design));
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
    const stateless = plainGroupsOf(this.design).filter((name) => !stateful.includes(name));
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
    const extras = dice.each(25, budgetExtras[kind] ?? []).slice(0, 1);
    const plain: Budget = { kind, count: 1, isOfPlaces: false, targets: [], recovers: null, loses: null, length: null, extras };
    const length = dice.maybe(90, dice.chance(70) ? dice.between(1, 20) : 70);
    const isAimed = dice.chance(55);
    const groups = isAimed ? ['db'] : dice.several(namesOf(design.groups), dice.between(0, 2));
    if (kind === 'partition') return { ...plain, length, extras: listPartitionExtras(length) };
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
      recovers: isFailure || (kind !== 'rolling' && dice.chance(15) && !isPauseOrSkew(plain)) ? recovers : null,
      loses: isFailure && recovers ? dice.maybe(25, dice.pick(['all', 'all', 'unsynced'])) : null,
      length: isPause(plain) ? length : null,
    };
  };

  private readonly traffic = (name: string): Traffic => {
    const { dice } = this;
    const timeout = dice.maybe(65, 1);
    const extras = dice.each(10, ['arrival: constant', 'start: 1s']);
    return { name, rate: dice.pick([20, 40, 60, 80]), timeout, retries: timeout && dice.maybe(40, dice.between(1, 3)), extras };
  };

  private readonly accept = (): Accept => {
    const { dice, design } = this;
    const under = dice.maybe(30, dice.pick(namesOf(design.models)));
    if (design.deployments.length === 0 || dice.chance(30)) return { outcome: 'stops', name: dice.pick(this.serviceNames), under };
    return { outcome: dice.pick(['stops', 'lost_writes', 'lost_writes', 'data_loss']), name: dice.pick(design.deployments).name, under };
  };
}
