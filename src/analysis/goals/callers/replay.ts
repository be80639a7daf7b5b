import type { Measure, Replay } from '../../../findings/replay.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { nameCaller } from '../../harms/caller-outage.ts';
import type { Caller, CallerOutage } from '../../needs/callers.ts';
import { measureDowntime, subjectAt } from '../../replay/replays.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import type { OutageLimit } from './scores.ts';

/** It measures the calls of the one node that is out. Runs send no `traffic`, but they know whether its route works. */
export function replayOutage(system: System, caller: Caller, model: FaultModel, outage: CallerOutage, limit: OutageLimit): Replay {
  // In a run, a silent attacker still forwards the messages of others.
  const { byzantine, omitting } = outage.faults;
  const relays = byzantine.filter((node) => !outage.targets.includes(node));
  const dropping = { ...outage.faults, byzantine: byzantine.filter((node) => !relays.includes(node)), omitting: [...omitting, ...relays] };
  const faults = new WitnessFaults(system, model).of({ ...outage, faults: dropping }, outage.time < Infinity ? 'mttr' : 'late', 'silence');
  return { faults, measure: measureCaller(system, caller, outage, limit), faultModel: model.name };
}

function measureCaller(system: System, caller: Caller, outage: CallerOutage, { time, goal }: OutageLimit): Measure {
  const { workload, callee, line } = caller;
  const subject = { kind: 'caller', name: nameCaller(system, caller, outage) } as const;
  const [node = '', target] = nodeNames(system, [outage.from, ...outage.targets.slice(0, 1)]);
  if (callee === null) {
    // `traffic` spreads over all equal routes, so a relay can drop some of it although the nodes stay connected.
    const lost = outage.route?.reroute === Infinity ? ['link_utilization <= 100%'] : [];
    return { kind: 'network', subject, expectations: [`stays_connected(${node} + ${target})`, ...lost], isHarm: true };
  }
  const called = line?.operation ?? subjectAt(system, callee).name;
  const hasOtherCalls = countCalled(system, subject.name) > 1;
  const calls = { metric: `${workload}${hasOtherCalls ? `.${called}` : ''}`, node, limit: time };
  return { ...measureDowntime(subject, outage.time, goal && time), calls };
}

function countCalled({ workloads, traffic = [] }: System, name: string): number {
  const operations = workloads.find((each) => each.name === name)?.calls.map(({ operation }) => operation) ?? [];
  const services = traffic.flatMap(({ workload, callee }) => (workload === name ? JSON.stringify(callee) : []));
  return new Set([...operations, ...services]).size;
}
