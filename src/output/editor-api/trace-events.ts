// When the events happen that the expectations of a scenario count.

import { uniqueBy } from '../../base/unique-by.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import { limitOf } from '../../execution/simulator/summary/limit.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import type { System } from '../../language/model/system.ts';
import type { CountedEvent } from './scene.ts';

const maxTimes = 500;

export function countEvents(system: System, { scenario, shown }: ScenarioResult, trace: Trace): CountedEvent[] {
  if (trace.truncated) return [];
  const { expectations = [] } = system.scenarios.find(({ name }) => name === scenario) ?? {};
  const events = expectations.flatMap((expectation, at) => {
    const { metric, limit } = limitOf(system, expectation) ?? {};
    if (metric?.kind !== 'count' || !limit) return [];
    const all = listRows(trace, metric.event, new Set(system.deployments[metric.deployment]?.members));
    const weight = Math.max(1, Math.ceil(all.length / maxTimes));
    const timesMs = all.filter((_, index) => (index + 1) % weight === 0).map((row) => (trace.time[row] as number) / 1e6);
    const [first, second] = new Set(all.map((row) => trace.node[row]));
    const node = second === undefined ? first : undefined;
    const { held, measured } = shown?.expectations[at] ?? {};
    // Two deployments on the same nodes may have an event of the same name.
    return measured === all.length ? { name: metric.event, node, timesMs, weight, total: measured, limit: limit.value, fails: !held } : [];
  });
  return uniqueBy(
    events.sort((a, b) => Number(b.fails) - Number(a.fails)),
    ({ name }) => name,
  );
}

/** What a Byzantine node emits doesn't count. */
function listRows({ length, kind, name, names, node }: Trace, event: string, members: ReadonlySet<number>): number[] {
  const lies = new Map<number, boolean>();
  const rows: number[] = [];
  for (let row = 0; row < length; row++) {
    const member = node[row] as number;
    if (kind[row] === EventKind.byzantine) lies.set(member, name[row] !== -1);
    if (kind[row] !== EventKind.emit || names[name[row] as number] !== event) continue;
    if (members.has(member) && !lies.get(member)) rows.push(row);
  }
  return rows;
}
