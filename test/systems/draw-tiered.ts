/* Draws whole designs in which `web` calls `api` and `db`, with enough nodes and faults for twins and margins to matter. */
import { type Budget, type Design, type Group, type Leaf, type Line, type Need, named, namesOf, nodesOf, type Service } from './design.ts';
import type { Dice } from './dice.ts';
import { empty } from './draw.ts';
import { addFabric, drawRepair, drawRouteBudget, plainBudget } from './draw-whole.ts';

/** The goal that a design is drawn for. */
export type Purpose = 'staying up' | 'downtime' | 'availability' | 'latency';

const mostNodes = { 'staying up': 7, downtime: 4, availability: 2, latency: 4 };
const faultCounts = { 'staying up': [1, 2, 2, 3, 4], downtime: [1, 1, 2, 2, 3], availability: [1], latency: [1, 1, 2] };

const percentsWithGates = { 'staying up': 60, downtime: 25, availability: 0, latency: 25 };

const needs = (need: Need): Line => ({ edge: 'needs', need });

function drawQuorum(dice: Dice, { name, size, weight }: Group): Leaf {
  if (weight !== null) return { kind: 'weighted', name, count: dice.between(2, Math.min(3, size + 1)) };
  return dice.chance(15)
    ? { kind: 'majority', name }
    : { kind: 'atleast', name, count: Math.min(size, dice.pick([1, 1, 1, 2, 2, 3, Math.max(1, size - 2)])) };
}

function drawNeeds(dice: Dice, design: Design, purpose: Purpose): Design {
  const [web, api, db] = design.groups as [Group, Group, Group];
  const protocol = purpose === 'availability' ? 'Steady' : dice.pick(['Vote', 'Vote', 'Pair']);
  const deployments = dice.each(db.weight === null ? 35 : 0, [{ name: 'store', protocol, group: 'db', pause: 1, uses: null } as const]);
  const ofDb: Need = deployments.length > 0 ? { kind: 'part', name: 'store' } : drawQuorum(dice, db);
  const [front, ofApi] = [drawQuorum(dice, web), drawQuorum(dice, api)];
  const own: Leaf = { kind: dice.pick(['majority', 'all']), name: 'api', owner: 'web' };
  const either: Need = { kind: 'some', count: 1, of: [ofApi, ofDb] };
  const withGrace = (need: Need): Need =>
    purpose === 'downtime' && dice.chance(20) ? { kind: 'grace', of: [need], lasts: dice.seconds() } : need;
  const plans: Record<string, readonly Need[]>[] = [
    { Shop: [front, withGrace(ofDb)] },
    { Shop: [front, ofApi, withGrace(ofDb)] },
    { Shop: [front, either] },
    { Shop: [front], web: [ofApi], api: [ofDb] },
    { Shop: [front, ofDb], web: [own] },
    { Shop: [front, { kind: 'part', name: 'Ledger' }], Ledger: [ofApi, ofDb] },
    { Shop: [front, ofDb], Ledger: [ofApi, ofDb] },
  ];
  const owners = Object.entries(dice.pick(plans)).map(([name, items]) => ({ name, lines: items.map(needs) }));
  const isService = ({ name }: { name: string }) => /^[A-Z]/.test(name);
  const services = owners.filter(isService).map((owner) => ({ ...plainService, ...owner }));
  return { ...design, deployments, services, dependencies: owners.filter((owner) => !isService(owner)) };
}

const plainService: Service = { name: 'Shop', lines: [], survives: [], availability: null, downtime: null, loadGoals: [], serves: null };

/** The requests of `user` visit `web`, which calls `api`. */
function addRequests(dice: Dice, design: Design): Design {
  const lines = ['web', 'api'].map((name) => needs({ kind: 'called', name, calls: 1, cache: null, keys: null }));
  const groups = design.groups.map((group) =>
    group.name === 'db' ? { ...group, name: 'user', size: Math.min(2, group.size) } : { ...group, capacity: 1000, extras: ['cpu: 1ms'] },
  );
  return {
    ...design,
    groups,
    services: [{ ...plainService, lines, loadGoals: [`mean(latency) <= ${dice.between(20, 120)}ms`] }],
    scenery: [{ text: 'workload visits on user { call Shop with (rate: 1/s) }', doubt: 'queues' }],
  };
}

function drawBudget(dice: Dice, design: Design, purpose: Purpose, count: number): Budget {
  const tiers = design.groups.slice(0, purpose === 'latency' ? 2 : 3);
  const crash = { ...plainBudget, count, ...drawRepair(dice) };
  // Only routes show what these take, and a margin decides whether that is too much.
  if (named(design.groups, 'gate') && dice.chance(50)) return { ...crash, targets: ['gate', ...dice.each(30, namesOf(tiers))] };
  const some = dice.several(tiers.flatMap(nodesOf), dice.between(count, count + 4));
  const ofHosts: Budget[] = [
    { ...crash, targets: namesOf([...tiers, ...design.groups.slice(3)]) },
    { ...crash, targets: namesOf(dice.several(tiers, 2)) },
    { ...crash, targets: [...some, 'core'] },
    { ...crash, kind: 'outage', count: 1, isOfPlaces: true, targets: namesOf(design.zones) },
  ];
  const isSilent = design.deployments.length === 0 && purpose === 'staying up';
  if (isSilent) ofHosts.push({ ...plainBudget, kind: 'omission', count, targets: namesOf(dice.several(tiers, 2)) });
  return dice.chance(55) ? drawRouteBudget(dice, design, count) : dice.pick(ofHosts);
}

function addGoals(dice: Dice, design: Design, purpose: Purpose): Design {
  const drawGoals = (): Partial<Service> => {
    if (purpose === 'availability') return { availability: dice.pick(['90', '99', '99.9']) };
    if (purpose !== 'downtime') return {};
    const limit = dice.between(1, 15);
    return dice.chance(40) ? { downtime: limit } : { survives: design.models.map(({ name }) => ({ model: name, rto: limit, rpo: null })) };
  };
  return { ...design, services: design.services.map((service) => ({ ...service, ...drawGoals() })) };
}

export function drawTiered(dice: Dice, purpose: Purpose): Design {
  const isYearly = purpose === 'availability';
  const ratesOf = () => ({ mtbf: dice.pick([1, 10]) * 86_400, mttr: dice.between(1, 20) * (isYearly ? 100 : 1) });
  const zones = ['eu', 'us', 'asia']
    .slice(0, isYearly ? 2 : dice.between(2, 3))
    .map((name) => ({ name, rates: ratesOf(), extras: [], parent: null, region: null }));
  const groups = ['web', 'api', 'db'].map((name): Group => {
    const size = dice.between(isYearly ? 1 : 2, mostNodes[purpose]);
    const weight = dice.maybe(purpose === 'latency' || size < 2 ? 0 : 12, 2);
    return {
      name,
      size,
      weight,
      zones: dice.several(namesOf(zones), dice.pick([1, 2, 3, 3])),
      capacity: 100,
      rates: ratesOf(),
      extras: [],
    };
  });
  const hosts = { ...empty, zones, groups };
  const needed = purpose === 'latency' ? addRequests(dice, hosts) : drawNeeds(dice, hosts, purpose);
  const design = addFabric(dice, needed, { mostRouters: isYearly ? 3 : 5, percentWithGates: percentsWithGates[purpose], ratesOf });
  const models = ['Bad', 'Worse'].slice(0, isYearly ? 1 : 2).map((name) => {
    const count = dice.pick(faultCounts[purpose]);
    const counts = count > 1 && dice.chance(45) ? [count - 1, 1] : [count];
    return { name, budgets: counts.map((each) => drawBudget(dice, design, purpose, each)) };
  });
  return addGoals(dice, { ...design, models }, purpose);
}
