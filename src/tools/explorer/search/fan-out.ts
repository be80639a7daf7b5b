import { formatCount } from '../../../base/units.ts';
import type { Program } from '../../../compiler/program.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { membersOf } from '../environment/explored-code.ts';
import { StepCacheFull } from '../nodes/step-cache.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';
import { setUp } from './setup.ts';

/**
 * Messages that the start and the first timeouts of all nodes may send together. Delivering one adds about four entries to the tables of
 * a search, which hold a million, so a search with more messages cannot even try every first delivery.
 */
const maxFirstMessages = 250_000;
/** Up to this many nodes, every node may send a message to every other one. */
const maxAllToAllNodes = Math.sqrt(maxFirstMessages);
/** The estimate runs the handlers of this many nodes, evenly spaced. */
const sampledNodes = 16;

/**
 * DS1090 for a large system whose first steps alone exceed what a search can store. The number of nodes does not tell: a thousand nodes
 * can be explored completely if few of them act.
 */
export function excessiveFanOut(system: System, programs: readonly Program[], exploration: Exploration): Finding[] {
  const nodes = membersOf(system).length;
  if (nodes <= maxAllToAllNodes) return [];
  // The estimate builds a separate model, because running a handler would change the ids that the search assigns.
  if (!exceedsLimit(setUp(system, programs, { ...exploration, adversary: 'written' }))) return [];
  return [
    {
      code: 'DS1090',
      severity: 'error',
      span: exploration.nameSpan,
      message: `${formatCount(nodes)} nodes are too many to try every run: their first steps send more than ${formatCount(maxFirstMessages)} messages`,
      why: 'The search would run out of memory before it had delivered each of these messages once.',
      help: 'Explore a smaller system: three nodes are a good start. To test this size, simulate it in a `scenario`.',
    },
  ];
}

function exceedsLimit({ cache, clock, timeouts }: TransitionSystem): boolean {
  const nodes = cache.nodes.length;
  const allowed = (maxFirstMessages * sampledNodes) / nodes;
  cache.maxSize = cache.size + maxFirstMessages;
  let sent = 0;
  try {
    for (let sample = 0; sample < sampledNodes && sent <= allowed; sample++) {
      const start = cache.step(
        cache.nodeStates.initial(Math.floor((sample * nodes) / sampledNodes)),
        cache.actions.start,
        cache.contextOf(0, []),
      );
      if (start === 0 || cache.outcomes.failures[start]) continue;
      sent += cache.outcomes.sentCount(start);
      const state = cache.outcomes.nextOf(start);
      for (const timer of timeouts > 0 ? (cache.nodeStates.timers[state] ?? []) : []) {
        const moment = clock?.momentOf(cache.actions.dueOf(timer)) ?? 0;
        const timeout = cache.step(state, cache.actions.timeoutOf(timer), cache.contextOf(moment, []));
        if (timeout !== 0) sent += cache.outcomes.sentCount(timeout);
      }
    }
  } catch (error) {
    if (error instanceof StepCacheFull) return true;
    throw error;
  }
  return sent > allowed;
}
