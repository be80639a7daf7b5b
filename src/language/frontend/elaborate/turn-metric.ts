/* `success(Event)`, for an event that reports turns. */

import type { TurnMetric } from '../../model/metric.ts';
import { findTurnFields, type TurnFlaw } from '../../model/turns.ts';
import type { NameUse } from '../generated/ast.ts';
import { spanOf } from '../syntax.ts';
import { resolveMember } from './metric-subjects.ts';
import { calledAs, runMember, type SystemContext } from './system-context.ts';

const flaws: Readonly<Record<TurnFlaw, string>> = {
  'no-fields': 'it needs the fields `due` and `done`',
  'no-key': 'its first field must say which turn it is',
  due: 'its `due` must be a Set<Node>',
  done: 'its `done` must be a Set<Node>',
  took: 'its `took` must be a Duration, or an optional one',
};

/** Whether it is the `success` of an event. Anything that can be called hides an event of the same name. */
export function measuresTurns(node: NameUse, system: SystemContext): boolean {
  const named = node.name === 'success' ? runMember(node.arguments?.items[0]?.value) : null;
  if (!named || system.offered('events', named.name).length === 0) return false;
  const { name, of } = named;
  const runs = system.deployments.filter((deployed) => !of || of.name === calledAs(deployed) || of.name === deployed.local);
  if (system.offered('operations', name, runs).length > 0) return false;
  if (of) return runs.length > 0 || !system.workloads.has(of.name);
  return !system.services.has(name) && !system.workloads.has(name) && !runs.some((deployed) => calledAs(deployed) === name);
}

/** Returns null after reporting an event that reports no turns. */
export function elaborateTurnMetric(node: NameUse, isOfGoal: boolean, system: SystemContext): TurnMetric | null {
  const event = resolveMember(node, 'events', system);
  if (!event) return null;
  const { name, run } = event;
  const declared = system.deployments.find((each) => each.run === run.deployment)!.protocol.environment.events.get(name)!;
  const found = findTurnFields(declared.fields);
  if (typeof found !== 'string') return { kind: 'success', event: name, ...run, ...(isOfGoal && { excusesOwnFaults: true }) };
  system.context.error('DS1260', spanOf(node), `\`success\` measures calls or turns, but the event \`${name}\` reports no turns`, {
    why: `To report turns, ${flaws[found]}.`,
    help: `Use \`count(${name})\`, or declare it like \`event ${name}(height: Int, due: Set<Node>, done: Set<Node>)\`.`,
  });
  return null;
}
