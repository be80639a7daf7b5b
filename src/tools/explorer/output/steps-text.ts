import { counted, formatDuration } from '../../../base/units.ts';
import type { Program } from '../../../compiler/program.ts';
import { faultEventText } from '../environment/network-faults.ts';
import { type NodeClock, nodeClockText } from '../environment/node-clocks.ts';
import type { ExplorationResult } from '../explore.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { TraceStep } from '../transitions/transition-system.ts';

/** In characters. */
const maxFieldLength = 100;

/** Describes the steps of a run, one line each, with their times if there is a clock. Ordinary starts are left out. */
export function timedTexts(explored: Pick<ExplorationResult, 'cache' | 'calls' | 'clock'>, path: readonly TraceStep[]): readonly string[] {
  const { cache, clock } = explored;
  return textsOf(explored, path).flatMap((text, at) => {
    const { outcome } = path[at] as TraceStep;
    const time = clock && !isFirst(cache, outcome) ? `${formatDuration(clock.timeOf(cache.outcomes.moment[outcome] as number))}: ` : '';
    return text === null ? [] : [time + text];
  });
}

/** Names the slow nodes of a run, each with its first late message. */
export function slowTexts(cache: StepCache, late: readonly number[] = []): readonly string[] {
  const { messages } = cache;
  return [...Map.groupBy(late, (message) => messages.sender[message] as number)].map(([from, [message = 0]]) => {
    const to = messages.receiverNode(message);
    const relay = messages.wayOf(message).relays.length > 0 ? ' or a relay' : '';
    const due = formatDuration(messages.onTime[message] as number);
    return `${nameOf(cache, from)}${relay} is slow: the ${messages.typeOf(message).name} that should reach ${nameOf(cache, to)} by ${due} is late`;
  });
}

/** Whether an outcome belongs to the startup, which is shown without a time. */
function isFirst(cache: StepCache, outcome: number): boolean {
  return cache.outcomes.initialSteps.has(outcome) || cache.outcomes.faultEvents.get(outcome)?.kind === 'omission';
}

/** Like `timedTexts`, but without times. */
export function stepTexts(explored: Pick<ExplorationResult, 'cache' | 'calls'>, path: readonly TraceStep[]): readonly string[] {
  return textsOf(explored, path).filter((text) => text !== null);
}

/** One text for each step, or null for a step that is left out. */
function textsOf({ cache, calls }: Pick<ExplorationResult, 'cache' | 'calls'>, path: readonly TraceStep[]): readonly (string | null)[] {
  const { actions, outcomes } = cache;
  const called = new Set<number>();
  const stepText = ({ outcome, leavesCopy }: TraceStep): string | null => {
    const event = outcomes.faultEvents.get(outcome);
    if (event) return faultEventText(event, cache.system);
    const action = outcomes.action[outcome] as number;
    const node = nameOf(cache, cache.nodeOf(outcome));
    if (action === actions.start) return outcomes.initialSteps.has(outcome) ? null : `${node} starts`;
    if (outcomes.initialSteps.has(outcome) && action < actions.start) {
      return `${node} ${action === actions.pause ? 'is paused' : 'goes down'} before it starts`;
    }
    const taken = outcomes.localSteps.get(outcome);
    if (taken) return `${taken.text} at ${node}`;
    if (action < actions.crash) {
      const { deployment, timer } = actions.timer(action);
      return `\`${cache.programs[deployment]?.timers[timer]}\` fires at ${node}`;
    }
    if (action === actions.recover) return `${node} restarts`;
    if (action < actions.recover) return `${node} crashes${lossTexts[action - actions.crash]}`;
    if (action < actions.firstCall) {
      const adversary = cache.system.adversaries[action - actions.byzantine - 1];
      return `${node} ${outcomes.initialSteps.has(outcome) ? 'is' : 'turns'} Byzantine${adversary ? ` and follows \`${adversary.name}\`` : ''}`;
    }
    if (action < actions.firstMessage) {
      const handle = calls[action - actions.firstCall]?.handle;
      if (!handle) return null;
      const program = cache.programs[handle.deployment ?? 0] as Program;
      const { name, fields } = program.operations[handle.operation] as Program['operations'][number];
      const given = fieldTexts(program, fields, program.fieldsOfOperation(handle.operation, handle.fields));
      const again = called.has(action) ? ' again' : '';
      called.add(action);
      return `${nameOf(cache, handle.client)} calls ${name}(${given}) at ${node}${again}`;
    }
    const message = action - actions.firstMessage;
    const { name, fields } = cache.messages.typeOf(message);
    const given = fieldTexts(cache.messages.programOf(message), fields, cache.messages.valuesOf(message));
    return `${name}(${given}) from ${nameOf(cache, cache.messages.sender[message] as number)} arrives at ${node}${leavesCopy ? ', and a duplicate stays in flight' : ''}`;
  };
  const withCrash = (step: TraceStep): string | null => {
    const crashStatus = outcomes.midStepCrashes.get(step.outcome);
    if (crashStatus === undefined) return stepText(step);
    const text = stepText(step) ?? `${nameOf(cache, cache.nodeOf(step.outcome))} starts`;
    const point = outcomes.endsAtSync.has(step.outcome)
      ? counted(outcomes.syncs[step.outcome] as number, 'sync')
      : `sending ${counted(outcomes.sends[step.outcome] as number, 'message')}`;
    return `${text}, which crashes after ${point}${lossTexts[crashStatus]}`;
  };
  return path.map((step) => {
    const { outcome } = step;
    const text = withCrash(step);
    const clock = outcomes.initialSteps.has(outcome) && nodeClockText(cache.nodeStates.nodeClock[outcomes.nextOf(outcome)] as NodeClock);
    return clock ? `the clock of ${nameOf(cache, cache.nodeOf(outcome))} ${clock}${text === null ? '' : `, and ${text}`}` : text;
  });
}

const lossTexts: readonly string[] = ['', '', ' and loses its unsynced writes', ' and loses its disk'];

function nameOf({ system }: StepCache, node: number): string {
  return system.nodes[node]?.name ?? String(node);
}

function fieldTexts(program: Program, fields: Program['messages'][number]['fields'], values: readonly unknown[]): string {
  return fields.map(({ name, type }, i) => `${name}: ${program.format(values[i], type, maxFieldLength)}`).join(', ');
}
