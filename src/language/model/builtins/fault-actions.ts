import { bounds } from '../bounds.ts';
import type { BudgetKind } from '../budget.ts';
import { loses, side } from './attributes.ts';
import { attackArguments, type BuiltInBehavior } from './behaviors.ts';
import type { PlainValue, ValueWord } from './value-word.ts';

/** The expanded value of each kind of argument that refers to nodes, a zone or a behavior. */
interface ReferenceValues {
  /** The affected nodes. They can be selected at run time, either by their state or at random. */
  readonly nodes: readonly number[];
  /** The nodes at one end of links. */
  readonly ends: readonly number[];
  /** Any number of sets of nodes. */
  readonly sides: readonly (readonly number[])[];
  /** Index into System.zones. */
  readonly zone: number;
  readonly behavior: Behavior;
}

export type Behavior =
  | { readonly kind: 'built-in'; readonly name: BuiltInBehavior }
  | { readonly kind: 'adversary' /** index into System.adversaries */; readonly adversary: number };

/** An argument that refers to nodes, a zone or a behavior. It can be written without `name:`. */
export interface ReferenceWord {
  readonly takes: keyof ReferenceValues;
  readonly summary: string;
  readonly required?: true;
  /** Set if the argument is printed with its name, because its position doesn't explain it. */
  readonly isNamed?: true;
  /** The value if the argument is omitted. */
  readonly default?: 'all nodes' | BuiltInBehavior;
}

export type ArgumentWord = ReferenceWord | (ValueWord & { /** Set if `name:` may be omitted before it. */ readonly bare?: true });

/** The style in which the panel draws a fault that has a duration. */
export type BandKind = 'crash' | 'outage' | 'partition' | 'byzantine' | 'slow' | 'omission' | 'pause' | 'clock';

interface FaultActionWord {
  readonly summary: string;
  readonly example: string;
  /** The arguments, in positional order. */
  readonly arguments: Readonly<Record<string, ArgumentWord>>;
  /** The kind of fault budget that allows the action; absent if it needs none. */
  readonly budget?: BudgetKind;
  /** The kind of fault that the action ends. */
  readonly ends?: Exclude<BudgetKind, 'loss' | 'duplicate'>;
  /** Absent if the action is instantaneous. */
  readonly band?: BandKind;
  /** Set if the action has no direct effect, but generates random actions as the run goes on. */
  readonly draws?: true;
}

const nodes = {
  takes: 'nodes',
  required: true,
  summary: 'The affected nodes. `any(…)` draws one at random, and `leader` is the current leader.',
} as const;
const from = { takes: 'ends', default: 'all nodes', summary: 'The sending end of the links. Without it, all nodes.' } as const;
const to = { takes: 'ends', default: 'all nodes', summary: 'The receiving end of the links. Without it, all nodes.' } as const;
const otherEnd = { takes: 'ends', summary: 'If given, the action affects the links between the two sets instead.' } as const;
const lasts = {
  takes: 'Duration',
  allowed: bounds.positive,
  summary: 'How long the fault lasts.',
  otherwise: 'forever',
  example: '5s',
} as const;
const probability = {
  takes: 'Real',
  allowed: bounds.probability,
  default: 1,
  bare: true,
  summary: 'The share of messages that are affected.',
  example: '10%',
} as const;
const message = {
  takes: 'Message',
  summary: 'Restricts the action to this message type.',
  otherwise: 'all messages, calls and answers',
  example: 'Vote',
} as const;
const oneWay = {
  takes: 'Bool',
  default: false,
  summary: 'Whether only messages from the first set to the second are affected.',
  example: 'true',
} as const;
const copy = {
  takes: 'Int',
  allowed: bounds.count,
  summary: 'Which of the parallel links between two nodes is affected, counted from 0.',
  otherwise: 'all of them',
  example: '1',
} as const;
const until = {
  takes: 'Duration',
  allowed: bounds.positive,
  summary: 'When the action ends, counted from the start of the run.',
  otherwise: 'the end of the scenario',
  example: '20s',
} as const;

export const faultActions = {
  crash: {
    summary: 'Nodes crash and lose their `var` variables and timers. With `for`, they restart and run `on recover`.',
    example: 'crash(replica[0], for: 5s)',
    arguments: {
      nodes,
      loses,
      after_sends: {
        takes: 'Int',
        allowed: bounds.positiveCount,
        summary: 'How many more messages each node sends before it crashes, even in the middle of a broadcast.',
        otherwise: 'it crashes at once',
        example: '2',
      },
      within: {
        takes: 'Duration',
        allowed: bounds.positive,
        summary: 'With `after_sends` or `after_syncs`: the time after which a node crashes anyway.',
        otherwise: 'never',
        example: '1s',
      },
      for: lasts,
      after_syncs: {
        takes: 'Int',
        allowed: bounds.positiveCount,
        summary: 'How many more times each node syncs before it crashes.',
        otherwise: 'it crashes at once',
        example: '2',
      },
    },
    budget: 'crash',
    band: 'crash',
  },
  recover: {
    summary: 'Crashed nodes restart and run `on recover`.',
    example: 'recover(replica[0])',
    arguments: { nodes },
    ends: 'crash',
  },
  outage: {
    summary: 'All nodes of a zone go down, including those in nested zones.',
    example: 'outage(eu, for: 5s)',
    arguments: { zone: { takes: 'zone', required: true, summary: 'The zone that fails.' }, for: lasts, loses },
    budget: 'outage',
    band: 'outage',
  },
  partition: {
    summary: 'The network splits: nodes on different sides cannot reach each other.',
    example: 'partition(eu, us, for: 5s)',
    arguments: {
      sides: {
        takes: 'sides',
        required: true,
        summary: 'Sets of nodes that cannot reach each other. Any remaining nodes form an additional side.',
      },
      for: lasts,
    },
    budget: 'partition',
    band: 'partition',
  },
  heal: { summary: 'Ends every partition and every `cut`.', example: 'heal()', arguments: {}, ends: 'partition' },
  isolate: {
    summary: 'Nodes keep running, but cannot reach any other node.',
    example: 'isolate(replica[0], for: 5s)',
    arguments: { nodes, for: lasts },
    budget: 'partition',
    band: 'partition',
  },
  slow: {
    summary:
      'Nodes take longer to handle and send messages, or an external service to answer. With two sets or named links, links are slow instead (a gray failure).',
    example: 'slow(replica[0], factor: 20, for: 5s)',
    arguments: {
      nodes,
      to: otherEnd,
      factor: {
        takes: 'Real',
        allowed: bounds.slowdown,
        default: 10,
        bare: true,
        summary: 'The slowdown factor.',
        example: '20',
      },
      one_way: oneWay,
      for: lasts,
      copy,
    },
    budget: 'timing',
    band: 'slow',
  },
  pause: {
    summary: 'Nodes are paused, as in a long garbage collection, and then resume where they left off.',
    example: 'pause(replica[0], for: 2s)',
    arguments: { nodes, for: { ...lasts, required: true, example: '2s' } },
    budget: 'timing',
    band: 'pause',
  },
  drift: {
    summary: 'Clocks run too fast or too slow, and so do timers.',
    example: 'drift(replica[0], 2%, for: 5s)',
    arguments: {
      nodes,
      rate: {
        takes: 'Real',
        allowed: bounds.drift,
        required: true,
        bare: true,
        summary: 'How much faster the clocks run. A negative rate, such as `-2%`, makes them slower.',
        example: '2%',
      },
      for: lasts,
    },
    band: 'clock',
  },
  omission: {
    summary: 'Nodes lose some of the messages that they send or receive, as a broken network card does.',
    example: 'omission(replica[0], side: send, share: 30%, for: 5s)',
    arguments: {
      nodes,
      side,
      share: {
        takes: 'Real',
        allowed: bounds.probability,
        default: 1,
        bare: true,
        summary: 'The share of messages that is lost.',
        example: '30%',
      },
      for: lasts,
    },
    budget: 'omission',
    band: 'omission',
  },
  loss: {
    summary: 'Links lose messages.',
    example: 'loss(client, replica, probability: 10%, for: 5s)',
    arguments: { from, to, probability, message, for: lasts, copy },
    budget: 'loss',
    band: 'omission',
  },
  duplicate: {
    summary: 'Links deliver messages twice.',
    example: 'duplicate(client, replica, probability: 10%, for: 5s)',
    arguments: { from, to, probability, message, for: lasts, copy },
    budget: 'duplicate',
    band: 'slow',
  },
  reorder: {
    summary: 'Links deliver messages out of order.',
    example: 'reorder(client, replica, probability: 10%, for: 5s)',
    // A delayed message overtakes no other, so a probability of 100% would leave the order unchanged.
    arguments: {
      from,
      to,
      probability: { ...probability, default: 0.5, summary: 'The share of messages that are overtaken by the next one.' },
      message,
      for: lasts,
      copy,
    },
    band: 'slow',
  },
  delay: {
    summary: 'Links take longer to deliver messages.',
    example: 'delay(client, replica, by: 50ms, for: 5s)',
    arguments: {
      from,
      to,
      by: {
        takes: 'Duration',
        allowed: bounds.positive,
        required: true,
        bare: true,
        summary: 'How much longer each message takes.',
        example: '50ms',
      },
      message,
      for: lasts,
      copy,
    },
    band: 'slow',
  },
  hold: {
    summary: 'Links hold messages back, and release them in the order sent when `for` ends.',
    example: 'hold(client, replica, for: 2s)',
    arguments: { from, to, message, for: { ...lasts, required: true, example: '2s' }, copy },
    band: 'omission',
  },
  cut: {
    summary: 'The links between two sets of nodes fail, while both sets still reach all other nodes (a partial partition).',
    example: 'cut(replica[0], replica[1], for: 5s)',
    arguments: {
      from: { takes: 'ends', required: true, summary: 'One end of the links. Or, without `to`, named links or `links(a, b)`.' },
      to: { takes: 'ends', required: true, summary: 'The other end of the links.' },
      one_way: oneWay,
      for: lasts,
      copy,
    },
    budget: 'partition',
    band: 'partition',
  },
  churn: {
    summary: 'Nodes repeatedly leave and rejoin. With two sets or named links, links fail and come back.',
    example: 'churn(replica, up: exponential(20s), down: exponential(2s))',
    arguments: {
      nodes,
      to: otherEnd,
      up: {
        takes: 'Distribution<Duration>',
        allowed: bounds.positive,
        required: true,
        summary: 'How long each node or link stays up.',
        example: 'exponential(20s)',
      },
      down: {
        takes: 'Distribution<Duration>',
        allowed: bounds.positive,
        required: true,
        summary: 'How long it then stays down.',
        example: 'exponential(2s)',
      },
      until,
      copy,
    },
    budget: 'crash',
    draws: true,
  },
  skew: {
    summary: 'Clocks jump forward or back. Timers are not affected.',
    example: 'skew(replica[0], offset: 200ms)',
    arguments: {
      nodes,
      offset: {
        takes: 'Duration',
        allowed: bounds.any,
        required: true,
        bare: true,
        summary: 'How far the clocks jump. A negative offset, such as `-200ms`, sets them back.',
        example: '200ms',
      },
    },
  },
  byzantine: {
    summary: 'Nodes become Byzantine and follow a built-in behavior or an `adversary`.',
    example: 'byzantine(replica[0], equivocate)',
    arguments: {
      nodes,
      behavior: {
        takes: 'behavior',
        default: 'silent',
        summary: 'A built-in behavior or the name of an adversary. Without it, the nodes are silent.',
      },
      for: lasts,
      ...attackArguments,
    },
    budget: 'byzantine',
    band: 'byzantine',
  },
  join: {
    summary: 'Absent nodes join the system. They run `on start` the first time, and `on recover` otherwise.',
    example: 'join(replica[3])',
    arguments: { nodes },
    ends: 'crash',
  },
  leave: {
    summary: 'Nodes leave the system until they `join`. Without `at`, they are absent from the start.',
    example: 'leave(replica[3])',
    arguments: { nodes },
    budget: 'crash',
    band: 'crash',
  },
  deliver: {
    summary: 'Delivers a message. In a scenario that uses `deliver` or `fire`, messages arrive and timers fire only through these actions.',
    example: 'deliver(replica[0], replica[1], Vote)',
    arguments: {
      from: { takes: 'ends', required: true, summary: 'The sender.' },
      to: { takes: 'ends', required: true, summary: 'The receiver.' },
      message: { takes: 'Message', required: true, bare: true, summary: 'The message type.', example: 'Vote' },
      nth: {
        takes: 'Int',
        allowed: bounds.positiveCount,
        default: 1,
        summary: 'Which of the matching messages is delivered, counted in the order sent.',
        example: '2',
      },
      again: { takes: 'Bool', default: false, summary: 'Whether a duplicate stays in flight.', example: 'true' },
    },
  },
  fire: {
    summary: 'Fires a timer if it is set. In a scenario that uses `deliver` or `fire`, messages and timers wait for these actions.',
    example: 'fire(replica[0], beat)',
    arguments: {
      nodes: { ...nodes, summary: 'The nodes whose timer fires.' },
      timer: { takes: 'Timer', required: true, bare: true, summary: 'The name of the timer.', example: 'beat' },
    },
  },
  decide: {
    summary: 'Fixes the outcome of the random choices in the next step of a node.',
    example: 'decide(replica[0], outcome: 1)',
    arguments: {
      nodes: { ...nodes, summary: 'The nodes that choose.' },
      outcome: {
        takes: 'Int',
        allowed: bounds.count,
        required: true,
        summary: 'The index of the outcome among all possible outcomes of the step, counted from 0.',
        example: '1',
      },
    },
  },
  chaos: {
    summary: 'Injects random faults, within the limits of the fault model that the scenario runs under.',
    example: 'chaos(rate: 1/s, until: 20s)',
    arguments: {
      rate: {
        takes: 'Rate',
        allowed: bounds.positive,
        required: true,
        summary: 'The mean number of faults injected per second.',
        example: '1/s',
      },
      until,
    },
    draws: true,
  },
} as const satisfies Readonly<Record<string, FaultActionWord>>;

export type FaultActionName = keyof typeof faultActions;

type PlainArgument<Word> = Word extends { readonly takes: keyof ReferenceValues }
  ? ReferenceValues[Word['takes']]
  : Word extends ValueWord
    ? PlainValue<Word['takes']>
    : never;
type Arguments<Name extends FaultActionName> = (typeof faultActions)[Name]['arguments'];

/** A fault action with its evaluated arguments, keyed by their names in the language. An omitted argument is null. */
export type ActionOf<Name extends FaultActionName> = { readonly kind: Name } & (Name extends 'slow'
  ? { readonly external?: string }
  : unknown) & {
    readonly [Each in keyof Arguments<Name>]:
      | PlainArgument<Arguments<Name>[Each]>
      | (Arguments<Name>[Each] extends { readonly required: true } | { readonly default: unknown } ? never : null);
  };

export type PlainAction = { readonly [Name in FaultActionName]: ActionOf<Name> }[FaultActionName];

/** A fault action whose optional arguments may be missing. `withDefaultArguments` fills them in. */
export type GivenAction = {
  readonly [Name in FaultActionName]: Partial<ActionOf<Name>> & {
    readonly [Each in keyof ActionOf<Name> as Each extends keyof Arguments<Name>
      ? Arguments<Name>[Each] extends { readonly required: true } | (ReferenceWord & { readonly default: unknown })
        ? Each
        : never
      : Each]: ActionOf<Name>[Each];
  };
}[FaultActionName];

export function withDefaultArguments(given: GivenAction): PlainAction {
  const values = Object.entries(faultActionWords[given.kind].arguments).map(([name, word]) => [
    name,
    (given as Readonly<Record<string, unknown>>)[name] ?? word.default ?? null,
  ]);
  return { kind: given.kind, ...('external' in given && { external: given.external }), ...Object.fromEntries(values) } as PlainAction;
}

/** The actions that have a duration and a band in the panel. */
export type LastingAction = {
  readonly [Name in FaultActionName]: (typeof faultActions)[Name] extends { readonly band: BandKind }
    ? ActionOf<Name> extends { readonly for: number | null }
      ? ActionOf<Name>
      : never
    : never;
}[FaultActionName];

/** The names of the actions that generate other actions. */
export type GeneratingActionName = {
  readonly [Name in FaultActionName]: (typeof faultActions)[Name] extends { readonly draws: true } ? Name : never;
}[FaultActionName];

export function generatesActions(action: PlainAction): action is Extract<PlainAction, { readonly kind: GeneratingActionName }> {
  return faultActionWords[action.kind].draws === true;
}

/** The same table with a uniform type, for code that treats all actions alike. */
export const faultActionWords: Readonly<Record<FaultActionName, FaultActionWord>> = faultActions;

export const faultActionNames = Object.keys(faultActions) as readonly FaultActionName[];

export function isReferenceWord(word: ArgumentWord): word is ReferenceWord {
  return !('example' in word);
}

export function isFaultAction(name: string): name is FaultActionName {
  return Object.hasOwn(faultActions, name);
}
