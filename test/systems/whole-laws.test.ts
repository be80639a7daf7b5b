/* What must not change the cells of a whole design, and the work that one check does. */

import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { Engine } from '../../src/analysis/engine/engine.ts';
import { Planner } from '../../src/analysis/engine/recovery/planner.ts';
import { getOrInsert } from '../../src/base/get-or-insert.ts';
import type { FaultModel } from '../../src/language/model/system.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { goneNodes } from '../../src/theory/quorums/fault-sets.ts';
import { check } from '../analysis/engine/commands.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { type Cells, cardOf, cellsOf, findWorstLatency } from './cells.ts';
import { type Budget, type Design, type Group, innermostZones, isRouter, namesOf, nodesOf } from './design.ts';
import { cableOf } from './draw-whole.ts';
import { textOf } from './print.ts';
import { tieredDesigns, wholeDesigns } from './systems.ts';

const designs = fc.oneof(
  { arbitrary: wholeDesigns, weight: 3 },
  tieredDesigns('staying up'),
  tieredDesigns('downtime'),
  tieredDesigns('latency'),
);

const cases = casesOf(scaleToSample(1500));

afterEach(() => vi.restoreAllMocks());

function expectKept(before: Cells, after: Cells): void {
  const decided = Object.fromEntries(Object.entries(before).filter(([, kind]) => kind !== 'open'));
  expect(after).toMatchObject(decided);
}

/** Names the targets of each budget, so that further nodes and zones don't fail. */
function withNamedTargets(design: Design): Design {
  const listAll = ({ isOfPlaces }: Budget) => (isOfPlaces ? innermostZones(design) : namesOf(design.groups));
  const aim = (budget: Budget) => (budget.targets.length > 0 || budget.kind === 'cut' ? budget : { ...budget, targets: listAll(budget) });
  return { ...design, spelling: 0, models: design.models.map(({ name, budgets }) => ({ name, budgets: budgets.map(aim) })) };
}

const perfect: Omit<Group, 'name' | 'size' | 'extras'> = { zones: [], capacity: 100, weight: null, rates: null };

test('a perfect router without latency in a link changes no decided cell', async () => {
  // A partition can put any router on the other side.
  const unsplit = fc
    .oneof(designs, tieredDesigns('availability'))
    .filter(({ models }) => models.every(({ budgets }) => budgets.every(({ kind }) => kind !== 'partition')));
  const law = fc.property(unsplit, fc.nat(), (drawn, pick) => {
    const design = withNamedTargets(drawn);
    const cables = design.cables!;
    // A message prefers a direct link, even to a quicker path. No path is quicker than 1 ms.
    const choices = cables.filter(
      ({ count, ms }) => count === 1 && (ms === 1 || design.services.every((each) => each.loadGoals.length === 0)),
    );
    fc.pre(choices.length > 0);
    const cable = choices[pick % choices.length]!;
    const wire = { ...perfect, name: 'wire', size: 1, extras: ['forwards: true', 'availability: 100%'] };
    const halves = [{ ...cable, to: 'wire' }, cableOf('wire', cable.to, 0)];
    const longer = { ...design, groups: [...design.groups, wire], cables: cables.flatMap((each) => (each === cable ? halves : each)) };
    expectKept(cellsOf(cardOf(design)), cellsOf(cardOf(longer)));
  });
  await fc.assert(law, cases);
});

test('the order of services, fault models and questions changes no cell', async () => {
  const law = fc.property(designs, fc.constantFrom({ effort: 1 }, { limit: 50_000 }), (design, options) => {
    const cells = cellsOf(cardOf(design, options));
    const reversed = { ...design, services: design.services.toReversed(), models: design.models.toReversed() };
    expect(
      cellsOf(cardOf(design, options), (questions) => questions.toReversed()),
      'other questions first',
    ).toEqual(cells);
    expect(cellsOf(cardOf(reversed, options)), 'other declarations first').toEqual(cells);
  });
  await fc.assert(law, cases);
});

test('a higher work limit changes no decided cell', async () => {
  let opened = 0;
  const law = fc.property(fc.oneof(designs, tieredDesigns('availability')), fc.constantFrom(1000, 10_000, 100_000), (design, limit) => {
    const [hasty, thorough] = [cellsOf(cardOf(design, { limit })), cellsOf(cardOf(design))];
    expectKept(hasty, thorough);
    if (Object.keys(hasty).some((key) => hasty[key] !== thorough[key])) opened++;
  });
  await fc.assert(law, cases);
  expect(opened).toBeGreaterThan(0);
});

test('telling twins apart changes no cell, and no worst latency', async () => {
  const law = fc.property(fc.oneof(designs, tieredDesigns('latency')), (drawn) => {
    const design = withNamedTargets(drawn);
    const hosts = design.groups.filter((group) => !isRouter(group)).flatMap(nodesOf);
    const stub: Group = { ...perfect, name: 'stub', size: hosts.length, extras: ['forwards: false'] };
    const cables = [...design.cables!, ...nodesOf(stub).map((node, at) => cableOf(node, hosts[at]!))];
    const cards = [design, { ...design, groups: [...design.groups, stub], cables }].map((each) => cardOf(each));
    const [alike, distinct] = cards.map((card) => cellsOf(card));
    expectKept(distinct!, alike!);
    for (const { name: service } of design.services) {
      for (const { name: model } of design.models) {
        if ((distinct![`${service}: goals for load mean under ${model}`] ?? 'open') === 'open') continue;
        const worst = cards.map((card) => findWorstLatency(card, service, model)!);
        // The mean then counts a client that is down, and the goal stays open if the others miss it.
        const { system } = cards[1]!;
        const clients = system.traffic!.flatMap((source) => source.clients);
        if (worst.some(({ sample }) => goneNodes(system, sample.faults).some((node) => clients.includes(node)))) continue;
        const [few, all] = worst.map(({ value }) => value);
        // Both are infinite in an overload.
        expect(few === all ? 1 : few! / all!, `${service} under ${model}`).toBeCloseTo(1, 4);
      }
    }
  });
  await fc.assert(law, casesOf(scaleToSample(2000)));
});

test('a check with its summary has one engine for the system, and plans for no disaster twice', async () => {
  type Searching = { search(...question: unknown[]): unknown; keyOf(disaster: unknown): string };
  const engines = [vi.spyOn(Engine.prototype, 'assess'), vi.spyOn(Engine.prototype, 'rulesOf')];
  const search = vi.spyOn(Planner.prototype as unknown as Searching, 'search');
  let played = 0;
  const law = fc.property(designs, (design) => {
    vi.clearAllMocks();
    const { report, system } = check(textOf(design));
    summaryOf(report, { scenarios: 'apart' });
    // A margin asks about faults of its own, with a smaller work limit.
    const isDeclared = (faults: FaultModel | null) => faults === null || system.faultModels.includes(faults);
    const used = engines.flatMap(({ mock }) => (mock.contexts as Engine[]).filter((_, at) => isDeclared(mock.calls[at]![1])));
    expect(new Set(used.filter((engine) => engine.system === system)).size).toBeLessThanOrEqual(1);
    const numbers = new Map<unknown, number>();
    const keys = search.mock.calls.flatMap((question, at) => {
      const planner = search.mock.contexts[at] as Planner;
      if (planner.system !== system || !system.faultModels.includes(planner.model)) return [];
      const [{ scope, users }, disaster, figures] = question as Parameters<Planner['choose']>;
      const faults = (planner as unknown as Searching).keyOf(disaster);
      // A deployment has clusters of its own, even if a service needs nothing else.
      const deployments = [...users.keys()].filter((user) => user >= system.services.length);
      // So has an item that is only preferred.
      const owners = [deployments, [...users.values()].some(({ length }) => length > 0)];
      // Two lines are two questions, even if their rates add up to the same need.
      const lines = scope.watched.map((need) => (need.kind === 'component' ? need : getOrInsert(numbers, need, () => numbers.size)));
      return JSON.stringify([planner.model.name, planner.waitsForRepairs, owners, scope.components, lines, faults, figures]);
    });
    expect(keys.filter((key, at) => keys.indexOf(key) < at)).toEqual([]);
    played += keys.length;
  });
  await fc.assert(law, cases);
  expect(played).toBeGreaterThan(0);
});
