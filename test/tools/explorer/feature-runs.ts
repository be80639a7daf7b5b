/**
 * Compares an exploration with simulated runs of the same system. The comparison does not depend on a lucky invariant: every combination
 * of node states that the simulator reaches must be one that the explorer has checked. With `liveness`, the state in which a simulation
 * ends must also be one in which the explorer lets a run end.
 */
import { Random } from '../../../src/base/random.ts';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import type { Host, Instance, Program } from '../../../src/compiler/program.ts';
import type { Kernel } from '../../../src/execution/simulator/kernel.ts';
import { Flag } from '../../../src/execution/simulator/node-status.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import type { Scenario } from '../../../src/language/model/scenario.ts';
import type { System } from '../../../src/language/model/system.ts';
import { AbstractSearch } from '../../../src/tools/explorer/abstraction/abstract-search.ts';
import { unsupportedFeatures } from '../../../src/tools/explorer/environment/unsupported.ts';
import { explore } from '../../../src/tools/explorer/explore.ts';
import { Fairness } from '../../../src/tools/explorer/liveness/fairness.ts';
import { resultOf } from '../../../src/tools/explorer/output/result.ts';
import { SleepSets } from '../../../src/tools/explorer/reductions/sleep-sets.ts';
import { BreadthFirstSearch } from '../../../src/tools/explorer/search/bfs.ts';
import { setUp } from '../../../src/tools/explorer/search/setup.ts';
import type { TransitionSystem } from '../../../src/tools/explorer/transitions/transition-system.ts';
import { judgesOf } from './compared.ts';
import { FeatureSystem } from './feature-system.ts';
import type { Feature, Trap } from './features.ts';
import { checked } from './kit.ts';

type Observed = Parameters<Program['invariants'][number]['check']>;

const maxStates = 20_000;
const scenarios = 12;
const seeds = 4;

export function generated(wanted: ReadonlySet<Feature>, trap: Trap | null, seed: number, depth = 3, runs = scenarios) {
  const text = new FeatureSystem(wanted, trap, new Random(seed, 'feature system'), depth).text(runs, maxStates);
  const { systems, findings } = checked(text);
  const errors = findings.filter(({ severity, code }) => severity === 'error' && /^DS(10|2111)/.test(code) && code !== 'DS1090');
  const system = systems[0]?.system;
  if (!system || errors.length > 0) throw new Error(`${errors.map(({ message }) => message).join('\n')}\n${text}`);
  return { text, system, isRefused: unsupportedFeatures(system, system.explorations[0]!).length > 0 };
}

/** The first three variables of each honest member, and whether it is up. */
function snapshotOf(...[instances, members, correct]: [Observed[0], Observed[1], Observed[2]]): string {
  const textOf = (node: number) =>
    `r[${node}]${correct.includes(node) ? '' : ' down'}: ${[0, 1, 2].map((at) => instances[node]?.read(at))}`;
  return members.map(textOf).join('  ');
}

const changed = (program: Program, changes: Partial<Program>): Program => Object.assign(Object.create(program), changes);

/** The programs, with an invariant that tells of every state that it is asked about. */
function watching(programs: readonly Program[], see: ((snapshot: string) => void) | null): readonly Program[] {
  return programs.map((program) => {
    const invariants = program.invariants.map(({ pointwise: _, ...invariant }) => ({
      ...invariant,
      check: (...[instances, members, correct]: Observed) => {
        see?.(snapshotOf(instances, members, correct));
        return null;
      },
    }));
    return changed(program, { invariants: see ? invariants : [] });
  });
}

/** `isWatched`: an invariant that always holds keeps the search going to its end. */
function searched(system: System, programs: readonly Program[], isReduced: boolean, isWatched: boolean) {
  const seen = new Set<string>();
  const resting = new Set<string>();
  const { isAsleep } = SleepSets.prototype;
  const { isQuiescent } = Fairness.prototype;
  if (!isReduced) SleepSets.prototype.isAsleep = () => false;
  Fairness.prototype.isQuiescent = function (vector, length) {
    const result = isQuiescent.call(this, vector, length);
    if (result === false) return result;
    const { cache, properties } = (this as unknown as { model: TransitionSystem }).model;
    const { instances, members, correct } = properties.observe(cache, vector, programs.length - 1);
    resting.add(snapshotOf(instances, members, correct));
    return result;
  };
  try {
    const watched = watching(programs, isWatched ? (snapshot) => seen.add(snapshot) : null);
    const explored = explore(system, watched, system.explorations[0]!, { maxUnreducedStates: isReduced ? 30 : Number.POSITIVE_INFINITY });
    const broken = explored.found.map(({ property }) => explored.properties[property]?.text ?? 'a failure').sort();
    return { explored, broken, seen, resting };
  } finally {
    SleepSets.prototype.isAsleep = isAsleep;
    Fairness.prototype.isQuiescent = isQuiescent;
  }
}

/** A simulated run: the states that it reaches while it is within the limits of the exploration, and whether it stays within them. */
function simulated(system: System, programs: readonly Program[], scenario: Scenario, seed: number) {
  const { timeouts, duration, duplicates } = system.explorations[0]!;
  const seen: string[] = [];
  let kernel: Kernel;
  let fired = 0;
  let isWithin = true;
  const look = () => {
    const crashed = kernel.status.downFor.filter((reasons) => reasons !== 0).length;
    isWithin &&= crashed <= 1 && kernel.network.duplicated <= duplicates && (duration !== null || fired <= (timeouts ?? 0));
    return isWithin;
  };
  const counting = (instance: Instance, host: Host) => {
    kernel = (host as unknown as { kernel: Kernel }).kernel;
    const { timeout } = instance;
    instance.timeout = (timer) => {
      fired += 1;
      timeout.call(instance, timer);
    };
    return instance;
  };
  const see = (snapshot: string) => {
    const { status } = kernel;
    const isStarting = system.deployments[0]!.members.some((node) => !status.started[node] && !status.has(node, Flag.down | Flag.paused));
    if (look() && !isStarting) seen.push(snapshot);
  };
  const counted = watching(programs, see).map((program) =>
    changed(program, {
      instantiate: (node, host) => counting(program.instantiate(node, host), host),
      instantiateAdversary: (node, host, adversary) => counting(program.instantiateAdversary(node, host, adversary), host),
    }),
  );
  const result = runOnce(system, counted, scenario, seed, { trace: false, specifications: judgesOf(system, scenario) });
  const broken = [
    ...result.violations.map(({ property }) => property),
    ...scenario.expectations.flatMap(({ text }, at) => (result.expectations[at]?.detail.match(/conflict|impossible/) ? [text] : [])),
    ...(result.error ? ['an error'] : []),
  ];
  return { seen, broken, isWithin: look() };
}

interface Comparison {
  text: string;
  system: System;
  compared: 'refused' | 'too large' | 'no proof' | 'fully';
  wrong: string[];
}

/** What is wrong with the exploration of one generated case. A case with too many states is repeated with shorter traces. */
export function featureRuns(wanted: ReadonlySet<Feature>, trap: Trap | null, seed: number, depth = 3): Comparison {
  const { text, system, isRefused } = generated(wanted, trap, seed, depth);
  const wrong = new Set<string>();
  const outcome = (compared: Comparison['compared']) => ({ text, system, compared, wrong: [...wrong].slice(0, 5) });
  if (isRefused) return outcome('refused');
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  // Without an invariant, the search may end as soon as the expected runs are found.
  const isWatched = !wanted.has('expect reachable') || !wanted.has('statement assert');
  const { explored, broken, seen, resting } = searched(system, programs, false, isWatched);
  // With a clock, a result that still limits the timeouts is undecided because the search without that limit gave up.
  const isQuickOnly = explored.clock !== null && explored.limits.timeouts !== null && explored.undecided.some(Boolean);
  if (explored.ending === 'states' || isQuickOnly) return depth > 1 ? featureRuns(wanted, trap, seed, depth - 1) : outcome('too large');
  const hasFailed = broken.includes('a failure');

  if (explored.clock === null) {
    const reduced = searched(system, programs, true, isWatched);
    const isSame = hasFailed ? reduced.broken.includes('a failure') : reduced.broken.join() === broken.join();
    if (!isSame) wrong.add(`with reductions [${reduced.broken}] break, and without them [${broken}]`);
    for (const state of hasFailed ? [] : seen) if (!reduced.seen.has(state)) wrong.add(`reductions leave out ${state}`);
  }

  if (explored.mayAbstract) {
    const covered = new Set<string>();
    const model = setUp(system, watching(programs, isWatched ? (snapshot) => covered.add(snapshot) : null), system.explorations[0]!);
    // The exact search that precedes the abstraction checks the states in which only some nodes have started.
    const limits = { maxStates, maxBytes: 1e9, maxCacheSize: 1e6, shouldStop: () => false };
    new BreadthFirstSearch(model, { ...limits, maxStatesAfterRefutation: 0, shouldStop: () => true }).run();
    const { ending, suspected } = new AbstractSearch(model, limits).run();
    if (ending === 'all') {
      for (const state of seen) if (!covered.has(state)) wrong.add(`the abstraction leaves out ${state}`);
      for (const { property, path } of explored.found)
        if (path.length > model.layout.nodeCount && !suspected.includes(property)) wrong.add(`the abstraction misses property ${property}`);
    }
  }

  const result = resultOf(system, system.explorations[0]!, explored);
  for (const { what, scenario } of result.explored?.found ?? []) {
    if (!scenario && what !== 'Never') wrong.add(`the simulator doesn't repeat the run that breaks ${what}`);
  }
  if (wanted.has('violated assert') && !result.verdicts.some((verdict) => verdict.text.includes('check')))
    wrong.add('`check` is not judged');
  if (hasFailed) return outcome('fully');
  // The simulated runs have these gaps as well, so they must still agree with the exploration.
  const gaps = explored.gaps.filter(({ gap }) => !['relay-omissions', 'byzantine-clients', 'other-attacks'].includes(gap.name));
  if (explored.hasUntriedMessages || gaps.length > 0) return outcome('no proof');

  const undecided = explored.properties.flatMap(({ text }, at) => (explored.undecided[at] ? [text] : []));
  for (const scenario of system.scenarios) {
    for (let run = 1; run <= seeds; run++) {
      const simulation = simulated(system, programs, scenario, run);
      const report = (what: string) => wrong.add(`${scenario.name} with seed ${run} ${what}`);
      const missed = simulation.seen.find((state) => !seen.has(state));
      if (isWatched && missed !== undefined) report(`reaches ${missed}`);
      if (!simulation.isWithin) continue;
      for (const name of simulation.broken) if (![...broken, ...undecided].includes(name)) report(`breaks ${name}`);
      const last = simulation.seen.at(-1) ?? '';
      // With a clock, a run ends at its `duration`, whether or not it has come to rest.
      const mustRest = wanted.has('explore liveness') && explored.clock === null;
      if (mustRest && isWatched && !resting.has(last)) report(`ends in ${last}`);
    }
  }
  return outcome('fully');
}
