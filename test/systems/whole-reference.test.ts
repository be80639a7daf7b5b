/* Whole designs against a brute force that tries every set of faults, and knows neither twins nor margins. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { availabilityGoal } from '../../src/analysis/goals/availability/index.ts';
import { casesOf, moreCasesThan, scaleToSample } from '../support/tries.ts';
import { assess, cardOf, cellsOf, findWorstLatency } from './cells.ts';
import { type Design, isRouter, type Model, nodesOf } from './design.ts';
import { allNodes, type Disaster, nodesIn } from './reference/disasters.ts';
import { doubtsOf, hasRestartWaits } from './reference/doubts.ts';
import { Layout } from './reference/layout.ts';
import { type Course, coursesOf } from './reference/outcomes.ts';
import { type Demand, mayBeMet, Reference, surelyMeets } from './reference/reference.ts';
import { listRoutedDisasters, listSides, type RoutedDisaster } from './reference/sides.ts';
import {
  type Failure,
  listFaultSets,
  measureOutage,
  measureRoundTrips,
  type Reading,
  Situation,
  sumDowntime,
} from './reference/situations.ts';
import { tieredDesigns, wholeDesigns } from './systems.ts';

type Expected = 'holds' | 'breaks' | null;

class Tally {
  readonly counts = { holds: 0, breaks: 0, open: 0 };

  /** The cell must follow the brute force wherever its two readings agree. */
  compare(cell: keyof Tally['counts'] | undefined, expected: Expected, message: string): void {
    expect(cell, message).toBeDefined();
    if (expected === null) return;
    this.counts[cell!]++;
    if (cell !== 'open') expect(cell, message).toBe(expected);
  }

  get openShare(): number {
    const { holds, breaks, open } = this.counts;
    return open / (holds + breaks + open);
  }

  expectDecided(): void {
    const { holds, breaks, open } = this.counts;
    expect(Math.min(holds, breaks) / (holds + breaks + open)).toBeGreaterThan(0.1);
    expect(this.openShare).toBeLessThan(0.1);
  }
}

const listCases = ({ services, models }: Design) => services.flatMap((service) => models.map((model) => ({ service, model })));

const describeSet = (failures: readonly Failure[] = []) => failures.map(({ name }) => name).join(', ');

const judge = (isSurelyMet: boolean, isSurelyMissed: boolean) => (isSurelyMissed ? 'breaks' : (isSurelyMet || null) && 'holds');

test('a service stays up exactly if it does after each set of faults', async () => {
  const tally = new Tally();
  const withoutRepairs = ({ name, budgets }: Model) => ({
    name,
    budgets: budgets.map((each) => ({ ...each, recovers: null, length: null })),
  });
  const law = fc.property(tieredDesigns('staying up'), (drawn) => {
    const design = { ...drawn, models: drawn.models.map(withoutRepairs) };
    const cells = cellsOf(cardOf(design));
    for (const { service, model } of listCases(design)) {
      const sets = listFaultSets(design, model, 4000);
      if (sets === null) continue;
      const findStop = (reading: Reading) => sets.find((set) => !new Situation(design, set, reading).serves(service.name));
      const possible = findStop('wary');
      const certain = possible && findStop('hopeful');
      const key = `${service.name}: goal of staying up  under ${model.name}`;
      tally.compare(cells[key], judge(!possible, certain !== undefined), `${key}, after ${describeSet(certain)}`);
    }
  });
  await fc.assert(law, casesOf(scaleToSample(5000)));
  tally.expectDecided();
});

test('a goal for downtime or recovery is met exactly if it is after each set of faults and their repairs', async () => {
  const tally = new Tally();
  const law = fc.property(tieredDesigns('downtime'), (design) => {
    const card = cardOf(design);
    const cells = cellsOf(card);
    for (const { service, model } of listCases(design)) {
      const rto = service.survives.find((goal) => goal.model === model.name)?.rto;
      const limit = service.survives.length > 0 ? rto : service.downtime;
      const sets = listFaultSets(design, model, 1000, !rto);
      if (!sets || !limit) continue;
      const measure = (reading: Reading) => sets.map((set) => measureOutage(design, service.name, set, reading));
      const times = measure('hopeful');
      const least = Math.max(...times);
      // A store may fail over after each fault, and is lost for good with the disks of too many members.
      const pauses = design.deployments.reduce((sum, { pause }) => sum + pause, 0) * (1 + Math.max(...sets.map(({ length }) => length)));
      const most = Math.max(...measure('wary')) + pauses;
      const key = `${service.name}: ${rto ? '`survives` goals rto' : 'downtime goal outages'} under ${model.name}`;
      const message = `${key}: down for ${least}..${most} s after ${describeSet(sets[times.indexOf(least)])}`;
      tally.compare(cells[key], judge(most <= limit, least > limit), message);
      if (!rto || cells[key] === 'open') continue;
      const { recovery } = assess(card, service.name, model.name);
      const said = (recovery?.slowest.time ?? 0) / 1e9;
      // A goal can be missed already, while the report says that some routes weren't timed.
      const isPartial = cells[key] === 'breaks' && recovery?.gaps.some((gap) => gap.kind === 'recovery' && gap.limit === 'routes');
      if (!isPartial) expect(said, message).toBeGreaterThanOrEqual(least);
      expect(said, message).toBeLessThanOrEqual(most);
    }
  });
  await fc.assert(law, casesOf(scaleToSample(3000)));
  tally.expectDecided();
});

/** Whether a goal for downtime is certainly missed or met, whatever the side that serves. Null if the reference can't tell. */
function judgeSides(design: Design, model: Model, demand: Demand, disasters: readonly RoutedDisaster[]): [Expected, string] {
  const layout = new Layout(design);
  const known = new Map<string, Course[]>();
  const play = (side: Disaster) => {
    const key = JSON.stringify(side);
    if (!known.has(key)) known.set(key, coursesOf(layout, side));
    return known.get(key)!;
  };
  const fatal = disasters.find((each) =>
    listSides(design, each, 'hopeful', allNodes(design)).every((side) => !mayBeMet(play(side), [demand])),
  );
  if (fatal) return ['breaks', fatal.name];
  const doubts = doubtsOf({ ...design, cables: undefined }, { budgets: model.budgets.filter(({ kind }) => kind !== 'cut') });
  if (doubts.length + design.deployments.length > 0 || hasRestartWaits(design)) return [null, ''];
  const withoutHealing = ({ faults }: Disaster): Disaster => ({
    faults: faults.map((fault) => (fault.origin === 'route' ? { ...fault, end: Infinity } : fault)),
    partition: null,
  });
  // Without a limit, waiting for the repair of a router is a stop, however brief it is.
  const isSafe = (side: Disaster) =>
    play(demand.limit === null ? withoutHealing(side) : side).every((course) => surelyMeets(course, demand));
  const neverServes = (side: Disaster) =>
    play(withoutHealing(side)).every(({ outcomes }) => outcomes.get(demand.service)!.time.low === Infinity);
  // All that one router reaches also reach each other. Any side that can serve may have the clients.
  const routers = design.groups.filter(isRouter).flatMap(nodesOf);
  const isMet = (each: RoutedDisaster) =>
    listSides(design, each, 'wary', routers).some(isSafe) &&
    listSides(design, each, 'wary', allNodes(design)).every((side) => isSafe(side) || neverServes(side));
  return [disasters.every(isMet) ? 'holds' : null, ''];
}

test('with any constructs, a service recovers in time exactly if one side of the network does', async () => {
  const tally = new Tally();
  const law = fc.property(wholeDesigns, (design) => {
    const cells = cellsOf(cardOf(design));
    for (const model of design.models) {
      const disasters = listRoutedDisasters(design, model);
      if (disasters === null) continue;
      for (const demand of new Reference(design).demandsUnder(model.name).filter(({ figure }) => figure === 'downtime')) {
        const key = `${demand.service}: ${demand.isStated ? '`survives` goals rto' : 'goal of staying up '} under ${model.name}`;
        // The goals of its users may judge a service that has none, and one that never serves has no recovery.
        if (!(key in cells)) continue;
        // Only a `survives` line is about corrupt data.
        if (!demand.isStated && model.budgets.some(({ kind }) => kind === 'corrupt')) continue;
        const [expected, cause] = judgeSides(design, model, demand, disasters);
        tally.compare(cells[key], expected, `${key}, after ${cause}`);
      }
    }
  });
  await fc.assert(law, casesOf(scaleToSample(1200)));
  tally.expectDecided();
});

test('the yearly bounds contain the sum over all states', async () => {
  const tally = new Tally();
  const law = fc.property(tieredDesigns('availability'), (design) => {
    const card = cardOf(design);
    for (const service of card.system.services) {
      const { low, high } = sumDowntime(design, service.name);
      for (const { down, isComplete, verdict, goal } of card.get(availabilityGoal, service)) {
        const message = `${service.name} is down for ${low}..${high} of the time, not ${down.low}..${down.high}`;
        expect(down.low, message).toBeLessThanOrEqual(high * (1 + 1e-9));
        if (isComplete) expect(down.high, message).toBeGreaterThanOrEqual(low * (1 - 1e-9));
        tally.compare(verdict.kind, judge(high < 1 - goal.limit, low > 1 - goal.limit), message);
      }
    }
  });
  await fc.assert(law, casesOf(scaleToSample(4000)));
  tally.expectDecided();
});

const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** In ms, with two visits of 1 ms. Null unless all that work reach each other. */
function measureLatency(design: Design, failures: readonly Failure[]): number | null {
  const timeOf = measureRoundTrips(design, failures);
  const listWorking = (group: string) => nodesIn(design, group).filter((node) => !failures.some(({ lost }) => lost.includes(node)));
  const measureCall = (from: string, to: string) => mean(listWorking(from).flatMap((a) => listWorking(to).map((b) => timeOf(a, b))));
  const time = measureCall('user', 'web') + measureCall('web', 'api') + 2;
  return Number.isFinite(time) ? time : null;
}

test.each([
  { clients: 'work', losesClients: false, cases: 5000 },
  { clients: 'can fail', losesClients: true, cases: 10_000 },
])('a goal for latency follows the worst set of faults, if the clients $clients', async ({ losesClients, cases }) => {
  const tally = new Tally();
  const law = fc.property(tieredDesigns('latency'), (drawn) => {
    const hitsClient = (set: readonly Failure[]) => nodesIn(drawn, 'user').some((node) => set.some(({ lost }) => lost.includes(node)));
    const design = {
      ...drawn,
      models: drawn.models.filter((model) => listFaultSets(drawn, model, 1000)?.some(hitsClient) === losesClients),
    };
    if (design.models.length === 0) return;
    const card = cardOf(design);
    const cells = cellsOf(card);
    for (const { service, model } of listCases(design)) {
      const sets = listFaultSets(design, model, 1000);
      if (!sets || service.loadGoals.length === 0) continue;
      const times = sets.map((set) => measureLatency(design, set));
      const worst = Math.max(...times.map((time) => time ?? 0));
      const isExact = !times.includes(null);
      const key = `Shop: goals for load mean under ${model.name}`;
      const message = `${key}: ${worst} ms after ${describeSet(sets[times.indexOf(worst)])}`;
      const limit = Number(/\d+/.exec(service.loadGoals[0]!));
      tally.compare(cells[key], judge(isExact && worst < 0.8 * limit, worst > 1.2 * limit), message);
      // The figure counts all clients, so only the verdict reflects those that fail.
      if (cells[key] === 'open' || losesClients) continue;
      const said = findWorstLatency(card, service.name, model.name)!.value / 1e6;
      expect(said, message).toBeGreaterThan(worst - 0.1);
      if (isExact) expect(said, message).toBeLessThan(worst + 0.1);
    }
  });
  const first = casesOf(scaleToSample(cases));
  await fc.assert(law, first);
  // Few designs have such a fault model, so one open cell can tip the share.
  if (tally.openShare >= 0.1) await fc.assert(law, moreCasesThan(first));
  tally.expectDecided();
});
