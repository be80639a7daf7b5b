// Laws that relate the answers of `check` to each other, so they hold even where the reference abstains. The law that one plan must
// meet all goals is part of the comparison with the reference.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/index.ts';
import { leavesOf as listLeaves } from '../../src/analysis/services/graph.ts';
import type { RecoveryFigure } from '../../src/findings/recovery-row.ts';
import { check } from '../analysis/engine/commands.ts';
import { casesOf, isSoak } from '../support/tries.ts';
import {
  type Assumption,
  allLines,
  type Budget,
  type Deployment,
  type Design,
  type Goal,
  type Line,
  leavesOf,
  type Need,
  named,
  namesOf,
  needsOf,
  partsOf,
  requiredLeavesOf,
  withLines,
} from './design.ts';
import { textOf } from './print.ts';
import { comparisons, drafts, draftsWithout, isValid, wholeDesigns } from './systems.ts';
import { answersOf, conditionOf } from './verdicts.ts';

const cases = casesOf(isSoak ? 2000 : 200);

const lengthOf = ({ value }: RecoveryFigure) => (value === 'unbounded' ? Infinity : value);

function withGoals(design: Design, change: (goal: Goal) => Goal): Design {
  return { ...design, services: design.services.map((service) => ({ ...service, survives: service.survives.map(change) })) };
}

const hasPartition = ({ models }: Design, model: string) => named(models, model)!.budgets.some(({ kind }) => kind === 'partition');

const crashOf = (group: string, count: number): Budget => ({
  kind: 'crash',
  count,
  isOfPlaces: false,
  targets: [group],
  recovers: null,
  loses: null,
  length: null,
  extras: [],
});

/** The design with one fault model, under which every service has generous goals. */
function under(design: Design, ...budgets: Budget[]): Design {
  const survives = [{ model: 'Only', rto: 1000, rpo: 1000 }];
  const services = design.services.map((service) => ({ ...service, survives, downtime: null }));
  return { ...design, services, models: [{ name: 'Only', budgets }], accepts: [] };
}

test('equivalent spellings and orders give one verdict', async () => {
  await fc.assert(
    fc.property(drafts, fc.nat(999), (design, spelling) => {
      const reversed = { ...design, spelling, services: design.services.toReversed(), backups: design.backups.toReversed() };
      const [first, second] = [answersOf(design), answersOf(reversed)];
      expect(second.meetsGoals).toBe(first.meetsGoals);
      expect(second.errors.length > 0).toBe(first.errors.length > 0);
    }),
    cases,
  );
});

function listVerdicts(design: Design) {
  const { services, meetsGoals, errors } = answersOf(design);
  // If no plan meets all goals, any of them may take the blame.
  const hasChoice = design.standbys.length + design.backups.length > 0;
  return [meetsGoals, errors.length > 0, hasChoice || Object.fromEntries(services.map(({ name, holds }) => [name, holds]))];
}

test('parts and variants change no verdict', async () => {
  await fc.assert(
    fc.property(fc.oneof({ arbitrary: drafts, weight: 9 }, wholeDesigns), fc.integer({ min: 1, max: 999 }), (design, packing) => {
      // A shape such as `ring(nodes)` follows the order of the nodes, which copies change.
      fc.pre(!design.scenery.some(({ text }) => /\blink \w+\(nodes/.test(text)));
      expect(listVerdicts({ ...design, packing })).toEqual(listVerdicts({ ...design, packing: 0 }));
    }),
    cases,
  );
});

const calling = (name: string, calls: number): Need => ({ kind: 'called', name, calls, cache: null, keys: null });

test('the order of declarations changes no verdict', async () => {
  // Load in a cycle is rare in the drawn systems, so half of them get a ring of calls.
  const withRing = (design: Design): Design => {
    const { services, groups } = design;
    const linesAt = (at: number): Line[] => [
      { edge: 'needs', need: calling(groups[at % groups.length]!.name, 1) },
      { edge: 'prefers', need: calling(services[(at + 1) % services.length]!.name, 2) },
    ];
    const traffic = namesOf(services).map((name) => ({ name, rate: 40, timeout: null, retries: null, extras: [] }));
    return { ...design, traffic, services: services.map((service, at) => ({ ...service, lines: linesAt(at) })) };
  };
  await fc.assert(
    fc.property(drafts, fc.boolean(), (drawn, hasRing) => {
      const design = hasRing && drawn.services.length > 1 ? withRing(drawn) : drawn;
      fc.pre(isValid(design));
      const lists = ['services', 'externals', 'deployments', 'dependencies', 'standbys', 'backups', 'models', 'traffic'] as const;
      const reversed = { ...design, ...Object.fromEntries(lists.map((list) => [list, design[list].toReversed()])) };
      expect(listVerdicts(design)).toEqual(listVerdicts(reversed));
    }),
    cases,
  );
});

test('adding a goal never removes an error', async () => {
  const withRelay = (design: Design): Design => {
    const relay = { name: 'relay', size: 1, zones: [], capacity: 100, weight: null, rates: { mtbf: 864_000, mttr: 600 }, extras: [] };
    const scenery = [{ text: 'link star(relay, nodes \\ relay)', doubt: 'relays' }];
    return under({ ...design, groups: [...design.groups, relay], scenery }, { ...crashOf('relay', 1), recovers: true });
  };
  // A `survives` line allows copies, graces and repairs that are fast enough. None is as fast as this one asks.
  const rto = 0.5;
  await fc.assert(
    fc.property(draftsWithout('accepts', 'oddFaults'), fc.boolean(), (drawn, hasRelay) => {
      const design = hasRelay ? withRelay(drawn) : drawn;
      const asking = (survives: Goal[]): Design => ({ ...design, services: design.services.map((each) => ({ ...each, survives })) });
      const plain = asking([]);
      fc.pre(isValid(plain) && !allLines(design).some(({ need }) => partsOf(need).some(({ kind }) => kind === 'grace')));
      // It also allows the stop of a part that no service misses.
      if (!answersOf(plain).errors.some(({ service }) => service !== undefined)) return;
      expect(answersOf(asking(namesOf(design.models).map((model) => ({ model, rto, rpo: null })))).errors).not.toEqual([]);
    }),
    cases,
  );
});

test('nothing recovers before what it needs', async () => {
  await fc.assert(
    fc.property(drafts, (drawn) => {
      // Without an `rto`, a row shows a short stop rather than a longer failover.
      const design = withGoals(drawn, (goal) => ({ ...goal, rto: goal.rto ?? 60 }));
      const { rows, row } = answersOf(design);
      for (const { service, faultModel, downtime } of rows.filter((each) => each.goal && !hasPartition(design, each.faultModel))) {
        for (const { name } of needsOf(design, service, ['needs']).flatMap(requiredLeavesOf)) {
          const needed = row(name, faultModel);
          const [own, other] = [lengthOf(downtime), needed?.goal ? lengthOf(needed.downtime) : 'unknown'];
          if (own !== 'unknown' && other !== 'unknown') expect(own, `${service} needs ${name}`).toBeGreaterThanOrEqual(other);
        }
      }
    }),
    cases,
  );
});

test('`accept` never makes a goal met', async () => {
  await fc.assert(
    fc.property(drafts, (design) => {
      const outcomes = ['stops', 'lost_writes', 'data_loss'] as const;
      const accepts = [
        ...namesOf(design.deployments).flatMap((name) => outcomes.map((outcome) => ({ outcome, name, under: null }))),
        ...namesOf([...design.services, ...design.externals]).map((name) => ({ outcome: 'stops' as const, name, under: null })),
      ];
      const verdictsOf = (of: Design) => answersOf(of).rows.map((row) => [row.service, row.downtime.meetsGoal, row.loss.meetsGoal]);
      const [accepting, strict] = [
        { ...design, accepts },
        { ...design, accepts: [] },
      ];
      expect(answersOf(accepting).meetsGoals === true).toBe(answersOf(strict).meetsGoals === true);
      // If no plan meets all goals, an accepted loss decides which of them a plan gives up.
      const hasChoice = design.standbys.length + design.backups.length > 0 && answersOf(strict).meetsGoals !== true;
      const neutral = hasChoice ? accepts.filter(({ outcome }) => outcome === 'stops') : accepts;
      expect(verdictsOf({ ...design, accepts: neutral })).toEqual(verdictsOf(strict));
    }),
    cases,
  );
});

test('`prefers` hides no error', async () => {
  await fc.assert(
    fc.property(draftsWithout('accepts', 'cycles'), (design) => {
      const need: Need = { kind: 'part', name: design.services[0]?.name ?? '' };
      const survives = design.models.map(({ name }) => ({ model: name, rto: 1000, rpo: 1000 }));
      const lines = [{ edge: 'needs', need: { kind: 'part', name: 'Steadfast' } } as const, { edge: 'prefers', need } as const];
      const fan = { name: 'Fan', lines, survives, availability: null, downtime: null, serves: null, loadGoals: [] };
      const steadfast = { name: 'Steadfast', place: null, failover: null, rates: null, extras: [] };
      const preferred = { ...design, services: [...design.services, fan], externals: [...design.externals, steadfast] };
      fc.pre(isValid(preferred));
      const failsIn = (of: Design) => answersOf(of).errors.some(({ service }) => service !== undefined && service !== 'Fan');
      if (!failsIn(preferred)) expect(failsIn(design)).toBe(false);
    }),
    cases,
  );
});

test('looser goals never hurt', async () => {
  await fc.assert(
    fc.property(drafts, fc.nat(9), fc.nat(9), (design, time, loss) => {
      const looser = withGoals(design, ({ model, rto, rpo }) => ({ model, rto: rto && rto + time, rpo: (rpo ?? 0) + loss }));
      const [before, after] = [answersOf(design).meetsGoals, answersOf(looser).meetsGoals];
      if (before !== false) expect([true, before]).toContain(after);
    }),
    cases,
  );
});

test('another backup never hurts', async () => {
  await fc.assert(
    fc.property(drafts, fc.nat(9), fc.nat(9), fc.nat(9), (design, place, every, takes) => {
      // The first copy of a node group says that it holds data, which can then be lost.
      const original = [...design.standbys, ...design.backups][0]?.original;
      const keptIn = design.zones[place % design.zones.length]?.name;
      fc.pre(original !== undefined && keptIn !== undefined);
      const more = { ...design, backups: [...design.backups, { name: 'extra', original, keptIn, every, takes: takes + 1 }] };
      const [before, after] = [answersOf(design).meetsGoals, answersOf(more).meetsGoals];
      if (before !== false) expect([true, before]).toContain(after);
    }),
    cases,
  );
});

test('traffic that is far below every capacity keeps no service down for good', async () => {
  const copiedIn = ({ standbys, backups, deployments, groups }: Design) => {
    const original = [...standbys, ...backups][0]?.original ?? '';
    return named(groups, named(deployments, original)?.group ?? original);
  };
  await fc.assert(
    fc.property(
      drafts.filter((design) => copiedIn(design) !== undefined),
      (copied) => {
        const { name, size } = copiedIn(copied)!;
        const drawn = under(copied, crashOf(name, size));
        const groups = drawn.groups.map((group) => ({ ...group, capacity: 1_000_000 }));
        const services = drawn.services.map((service) => ({ ...service, loadGoals: [] }));
        const idle = { ...drawn, groups, services, traffic: [] };
        const busy = { ...idle, traffic: namesOf(services).map((name) => ({ name, rate: 1, timeout: null, retries: null, extras: [] })) };
        fc.pre(isValid(idle) && isValid(busy));
        const lostIn = (design: Design) =>
          answersOf(design).rows.flatMap(({ service, faultModel, downtime }) =>
            downtime.value === 'unbounded' ? `${service} ${faultModel}` : [],
          );
        expect(lostIn(idle)).toEqual(expect.arrayContaining(lostIn(busy)));
      },
    ),
    cases,
  );
});

test('an endless freeze causes at least the downtime of a crash', async () => {
  await fc.assert(
    // What a crash has stopped must start again, so it can take longer if starting has conditions.
    fc.property(draftsWithout('startsAfter', 'cycles', 'dependencies'), fc.nat(9), fc.integer({ min: 1, max: 2 }), (design, at, count) => {
      const crash = crashOf(design.groups[at % design.groups.length]?.name ?? '', count);
      const [crashed, frozen] = [under(design, crash), under(design, { ...crash, kind: 'timing', length: 1_000_000 })];
      fc.pre(isValid(crashed));
      const { rows } = answersOf(crashed);
      if (answersOf(frozen).meetsGoals !== true || rows.some(({ loss }) => loss.meetsGoal !== true)) return;
      expect(rows.filter(({ downtime }) => downtime.meetsGoal === false)).toEqual([]);
      if (design.standbys.length + design.backups.length + design.rebuilds.length > 0) return;
      for (const { service, downtime } of rows) {
        const [ofCrash, ofFreeze] = [lengthOf(downtime), lengthOf(answersOf(frozen).row(service, 'Only')!.downtime)];
        if (ofCrash !== 'unknown' && ofFreeze !== 'unknown') expect(ofFreeze).toBeGreaterThanOrEqual(ofCrash);
      }
    }),
    cases,
  );
});

test('a promotion preserves the load and the rules of the needs', async () => {
  const plain = draftsWithout('deployments', 'externals', 'dependencies', 'backups', 'rebuilds');
  await fc.assert(
    fc.property(plain, fc.nat(1), (design, lost) => {
      fc.pre(design.standbys.length === 1);
      const { name: standby, original } = design.standbys[0]!;
      const { size } = named(design.groups, original)!;
      const moved = (need: Need): Need => {
        if ('of' in need) return { ...need, of: need.of.map(moved) };
        if (need.name !== original) return need;
        return need.kind === 'all' && size === 1 ? { kind: 'atleast', name: standby, count: 1 } : { ...need, name: standby };
      };
      const isOptional = allLines(design).some(({ edge, need }) =>
        leavesOf(need).some((leaf) => leaf.name === original && (edge !== 'needs' || !requiredLeavesOf(need).includes(leaf))),
      );
      const promoted = under(design, crashOf(original, size), ...(lost > 0 ? [crashOf(standby, lost)] : []));
      const direct = withLines({ ...promoted, standbys: [] }, (lines) => lines.map(({ edge, need }) => ({ edge, need: moved(need) })));
      fc.pre(!isOptional && isValid(direct));
      if (answersOf(direct).rows.some(({ downtime }) => downtime.value === 'unbounded')) expect(answersOf(promoted).meetsGoals).toBe(false);
    }),
    cases,
  );
});

test('the limit of a condition meets the goal once it is assumed, and a second more misses it', async () => {
  const assuming = (design: Design, name: string, figure: Partial<Assumption>): Design => {
    const assumption = { name, maxLag: null, failover: null, ...named(design.assumptions, name), ...figure };
    return { ...design, assumptions: [...design.assumptions.filter((each) => each.name !== name), assumption] };
  };
  await fc.assert(
    fc.property(draftsWithout('unreachable', 'partitions', 'oddFaults'), (drawn) => {
      const isTimed = ({ protocol }: Deployment) => protocol === 'Pair' || protocol === 'Steady';
      const deployments = drawn.deployments.map((each): Deployment => (isTimed(each) ? { ...each, protocol: 'Opaque' } : each));
      const design = { ...drawn, deployments };
      for (const { service, faultModel, ...row } of answersOf(design).rows) {
        for (const figure of ['downtime', 'loss'] as const) {
          const condition = conditionOf(row[figure]);
          if (condition === undefined) continue;
          expect(row[figure].meetsGoal).toBe('undecided');
          const assumed = (seconds: number) => {
            const figureOf = (at: number) => ({ [figure === 'loss' ? 'maxLag' : 'failover']: at === 0 ? seconds : 0 });
            return answersOf(condition.names.reduce((of, name, at) => assuming(of, name, figureOf(at)), design as Design));
          };
          const atLimit = assumed(condition.limit / 1e9);
          // If the limit makes other goals fail, any of them may take the blame.
          if (atLimit.meetsGoals !== false) expect(atLimit.row(service, faultModel)![figure].meetsGoal).toBe(true);
          if (condition.names.length > 1) continue;
          const beyond = assumed(condition.limit / 1e9 + 1);
          // Like a freeze, members that wait for a dependency only may cause an election.
          const mayElect = deployments.some(({ group }) => named(design.dependencies, group));
          if (mayElect && beyond.meetsGoals !== false) expect(beyond.row(service, faultModel)![figure].meetsGoal).toBe('undecided');
          else expect(beyond.meetsGoals).toBe(false);
        }
      }
    }),
    cases,
  );
});

test('nothing serves while something that it waits for is down', async () => {
  let jammed = 0;
  await fc.assert(
    fc.property(
      drafts.filter(({ traffic }) => traffic.length > 0),
      (design) => {
        // This service puts no load on the nodes that it needs, so only their states can stop it.
        const lines = namesOf(design.groups).map((name) => ({ edge: 'needs', need: { kind: 'all', name } }) as const);
        const bystanders = lines.map((line, at) => ({
          name: `Bystander${at}`,
          lines: [line],
          survives: [],
          availability: null,
          downtime: null,
          serves: null,
          loadGoals: [],
        }));
        const { system } = check(textOf({ ...design, services: [...design.services, ...bystanders] }));
        const engine = new Engine(system);
        const timelines = system.faultModels.flatMap((model) =>
          system.services
            .flatMap(({ index }) => engine.assess(index, model).recovery?.slowest.details?.().timeline ?? [])
            .map((timeline) => ({ ...timeline, model })),
        );
        for (const { scope, intervals, jams, model } of timelines.filter((each) => each.state.moved.size === 0)) {
          for (const user of scope.components.filter((each) => scope.graph.components[each]!.kind === 'service')) {
            const { name, needs } = scope.graph.components[user]!;
            const nodes = name.startsWith('Bystander') ? listLeaves(needs).nodes : [];
            const own = jams.filter(({ from, to, station }) => from < to && station.nodes.some((node) => nodes.includes(node)));
            const outages = needs.flatMap((need) => (need.kind === 'component' && intervals.get(need.component)) || []);
            jammed += own.length;
            for (const cause of [...own, ...outages].filter(({ from, to }) => from < to)) {
              if (intervals.get(user)?.some(({ from, to }) => from <= cause.from && cause.from < to)) continue;
              // A storm may jam only one of several equally busy pools. A lower bound then stops no bystander, but none may pass.
              expect(cause, name).toMatchObject({ mayBeSpared: true });
              const { stop, gaps } = engine.assess(user, model);
              expect(stop !== null || gaps.some(({ kind }) => kind === 'absent-calls' || kind === 'close-storm'), name).toBe(true);
            }
          }
        }
      },
    ),
    cases,
  );
  expect(jammed).toBeGreaterThan(0);
});

test('an alternative has the errors of a system of its own', async () => {
  const errorsOf = (text: string) =>
    check(text).report.systems.map(({ findings }) =>
      findings.flatMap(({ severity, code, service, deployment, faultModel, numbers }) =>
        severity === 'error' ? { code, service, deployment, faultModel, numbers } : [],
      ),
    );
  const law = fc.property(comparisons, ({ text, apart }) => {
    expect(errorsOf(text)).toEqual(apart.flatMap(errorsOf));
  });
  await fc.assert(law, casesOf(isSoak ? 2000 : 100, 10));
});
