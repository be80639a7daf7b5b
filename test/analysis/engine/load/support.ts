import { Engine } from '../../../../src/analysis/engine/engine.ts';
import { loadOverviewOf } from '../../../../src/analysis/views/overview/load.ts';
import { replaysOf } from '../../../support/replays.ts';
import { told } from '../../../support/told.ts';

/** Checks a file with one system. */
export function loadOf(text: string) {
  const { system, checked, shown, findings, run } = replaysOf(text);
  const engine = new Engine(system);
  const indexOf = (service: string) => system.services.findIndex(({ name }) => name === service);
  return {
    checked,
    messages: shown.filter(({ severity }) => severity === 'error' || severity === 'warning').map(told),
    gaps: checked.caveats
      .filter((each) => 'gap' in each && ['service-load', 'load-goal'].includes(each.gap?.name ?? ''))
      .map(({ text }) => text),
    table: (service: string) => loadOverviewOf(engine, indexOf(service))!,
    /** The utilization of each pool, in percent, in the case with this index. */
    shares(service: string, at = 0) {
      const { pools, cases } = this.table(service);
      return Object.fromEntries(pools.map((name, pool) => [name, Math.round(1000 * (cases[at]!.utilization[pool] ?? 0)) / 10]));
    },
    /** In seconds, under the first fault model. */
    downtime: (service: string) => engine.assess(indexOf(service), system.faultModels[0]!).recovery!.slowest.time / 1e9,
    replays: () => findings.map(({ code, replay }) => [code, run(replay).outcome]),
  };
}

export const systemOf = (lines: string) => `system S {\n${lines}\n}`;
