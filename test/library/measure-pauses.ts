import { pauseLength, pausesOf } from '../../src/analysis/facts/pauses.ts';
import { SeedRunner } from '../../src/execution/simulator/scenario.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { planOf, setUp } from '../../src/pipeline/plan.ts';
import { PreparedSystems } from '../../src/pipeline/prepared-system.ts';
import { checkText, systemIn } from '../support/pauses.ts';
import type { PauseCase } from './pause-cases.ts';

/** The failures happen at this many points of the protocol's period. */
const phases = 10;
/** The number of probing calls in one mean pause. */
const probes = 50;

const time = (nanoseconds: number) => `${Math.round(nanoseconds / 1e3)}us`;

function textOf({ imports, system, latency = '1ms' }: PauseCase, more = ''): string {
  const lines = Object.entries(imports).map(([name, path]) => `import ${name} from "dsys/${path}"`);
  return `${lines.join('\n')}
    system S {
      ${system}  node client
      channel nodes -- nodes with (latency: ${latency}, fifo: true)
      channel client -- nodes with (latency: 1us)
      ${more}
    }`;
}

/** The mean and the 99th percentile that the library states, in nanoseconds. */
export function statedPause(test: PauseCase) {
  const system = systemIn(textOf(test));
  const all = system.deployments.flatMap((deployment) => pausesOf(system, deployment).pauses);
  const lengths = test.pauses.map((entry) => {
    const [name, crashed] = typeof entry === 'string' ? [entry, 1] : entry;
    const pause = all.find((each) => each.name === name);
    if (!pause) throw new Error(`no pause "${name}": ${system.deployments.map((each) => pausesOf(system, each).unknown)}`);
    return pauseLength(pause, test.silent ? 'silent' : 'killed', crashed);
  });
  return { mean: lengths.reduce((sum, { mean }) => sum + mean, 0), p99: lengths.reduce((sum, { p99 }) => sum + p99, 0) };
}

/**
 * The downtimes of simulated failures in nanoseconds, ascending, and the time between two probing calls. A pause that
 * outlasts its run counts with the length of the run.
 */
export function measuredPauses(test: PauseCase, runs: number) {
  const { mean, p99 } = statedPause(test);
  const [settled, period] = test.timing.map((seconds) => seconds * 1e9) as [number, number];
  const gap = test.until ? 0 : mean / probes;
  const watched = 1.5 * Math.max(p99, mean);
  const operation = /^\w+/.exec(test.call)?.[0];
  const scenarios = Array.from({ length: phases }, (_, phase) => {
    const at = settled + (period * (phase + 0.5)) / phases;
    const faults = test.victims.map((nodes) => `at ${time(at)} ${test.silent ? 'partition' : 'crash'}(${nodes})`);
    // A call that is never answered starts the measured outage, and the calls that wait for the condition end it.
    const markers = [
      `at ${time(at + 1e3)} loss(client, nodes, for: 10us)`,
      `at ${time(at + 2e3)} call ${test.call} from client to r[0]`,
      ...[0, 1].map(
        (node) => `at ${time(at + 1e6)} when ${test.until} call ${test.call} from client to r[${node}] with (timeout: ${time(mean / 4)})`,
      ),
    ];
    return `scenario Phase${phase} (duration: ${time(at + watched)}, seed: ${1 + phase * runs}, seeds: ${runs / phases}) {
      ${[...faults, ...(test.until ? markers : [])].join('\n')}
      expect downtime(${operation}) >= 0s
    }`;
  });
  const workload = `workload Probes on client { call ${test.call} with (rate: ${(1e9 / gap).toFixed(3)}/s, arrival: constant, start: ${time(settled - 4 * gap > 0 ? settled - 4 * gap : settled / 2)}) }`;
  const text = textOf(test, [...(test.until ? [] : [workload]), ...scenarios].join('\n'));
  systemIn(text);
  const code = checkText(text).systems[0]?.code;
  if (!code) throw new Error(text);
  const request = { code, scenarios: [], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits };
  const prepared = new PreparedSystems().of(0, request, {});
  const times = planOf(request, prepared).parts.flatMap((part) => {
    const setup = setUp(request, part, prepared);
    if ('findings' in setup) throw new Error(setup.findings[0]?.message);
    const runner = new SeedRunner(setup);
    return Array.from({ length: part.seeds }, (_, turn) => {
      const result = runner.outcome(part.firstSeed + turn)?.outcome.result;
      if (result?.error) throw new Error(result.error.message);
      return result?.expectations[0]?.measured ?? watched;
    });
  });
  return { times: times.sort((a, b) => a - b), gap };
}
