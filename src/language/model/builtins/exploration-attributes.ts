import { bounds } from '../bounds.ts';
import type { AttributeWords } from './value-word.ts';

/** The attributes of `explore`. */
export const explorationAttributes = {
  timeouts: {
    takes: 'Int',
    allowed: bounds.fewSteps,
    summary:
      'The maximum number of timers that fire in a run, across all nodes. Without a `duration`, a timer can fire at any moment once it is set. With a `duration`, this limit applies only to a quick first search.',
    otherwise: 'no timer fires; with a `duration`, every timer fires when it is due',
    example: '1',
  },
  duration: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary:
      'How long each run lasts. Setting it makes the exploration model time: timers fire when they are due, and messages arrive within the bounds of the timing model.',
    otherwise: 'time is not modeled',
    example: '500ms',
  },
  step: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary:
      'With a `duration`: the grid on which messages arrive, clients call and faults happen. If a protocol reads `now`, these events can also happen halfway between two steps.',
    otherwise:
      'a tenth of the duration; if that finds no violation, also the `delay` of the timing model, provided that it adds few states',
    example: '50ms',
  },
  crashes: {
    takes: 'Int',
    allowed: bounds.fewSteps,
    summary: 'The maximum number of crashes in a run, across all nodes.',
    otherwise: 'as many as the fault model allows at the same time',
    example: '2',
  },
  partitions: {
    takes: 'Int',
    allowed: bounds.fewSteps,
    default: 1,
    summary: 'The maximum number of network partitions in a run, if the fault model allows them.',
    example: '2',
  },
  pauses: {
    takes: 'Int',
    allowed: bounds.fewSteps,
    summary: 'With a `duration`: the maximum number of pauses in a run, across all nodes.',
    otherwise: 'as many as the fault model allows at the same time',
    example: '2',
  },
  duplicates: {
    takes: 'Int',
    allowed: bounds.fewSteps,
    default: 1,
    summary: 'The maximum number of duplicated messages in a run, if the fault model or the links duplicate messages.',
    example: '2',
  },
  adversary: {
    takes: {
      any: 'Byzantine nodes can send any message whose fields hold values from runs in which they are silent, the next larger number, or an unused string.',
      written: 'Each Byzantine node follows one of the `adversary` declarations for its protocol.',
    },
    default: 'any',
    summary: 'What Byzantine nodes do.',
    example: 'written',
  },
  liveness: {
    takes: 'Bool',
    default: false,
    summary:
      'Whether `eventually` and `leads_to` properties are checked too, assuming fairness: every message that must arrive eventually does.',
    example: 'true',
  },
  states: {
    takes: 'Int',
    allowed: bounds.positiveCount,
    default: 3_000_000,
    summary: 'The limit on states. Soon after the search exceeds it, the exploration ends without a proof.',
    example: '10000000',
  },
  hunt: {
    takes: 'Bool',
    default: false,
    summary:
      'Whether to sample long runs, up to the `states` limit, instead of trying every run. A hunt can find deep bugs, but it proves nothing.',
    example: 'true',
  },
  seed: { takes: 'Int', allowed: bounds.count, summary: 'The seed of a hunt.', otherwise: '1', example: '7' },
  waypoints: {
    takes: 'Bool',
    default: false,
    summary:
      'Whether the `expect reachable` lines are waypoints to reach in order. At each waypoint, the search restarts from the first matching state.',
    example: 'true',
  },
  abstraction: {
    takes: 'Bool',
    default: false,
    summary:
      'Whether to merge states that differ only in their messages in flight. This can prove the safety of much larger models, and never hides a violation.',
    example: 'true',
  },
} as const satisfies AttributeWords;
