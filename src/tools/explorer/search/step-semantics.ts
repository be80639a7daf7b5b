import { hasRelays } from '../../../execution/simulator/network/relays.ts';
import type { Expression, Statement } from '../../../language/model/code.ts';
import { usesSync } from '../../../language/model/disk-writes.ts';
import { followsRoutes } from '../../../language/model/expand/derived-timing.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import { callsAny, functionsWithEffects } from '../../../language/model/side-effects.ts';
import type { System } from '../../../language/model/system.ts';
import { expressionsOf, walkStatements } from '../../../language/model/walk.ts';
import { Paths } from '../../../theory/paths/paths.ts';
import {
  adversariesOf,
  budgetsOf,
  codeOf,
  membersOf,
  pauseBudgetsIn,
  protocolsOf,
  readsClock,
  statementsOf,
} from '../environment/explored-code.ts';
import { hasNoLatency, linkMinimums } from '../environment/minimum-latencies.ts';
import { forgesSignedMessages } from '../environment/signatures.ts';
import { recordValues } from '../environment/small-records.ts';
import { startEffectsOf } from '../transitions/start-faults.ts';

export interface StepChange {
  /** Completes the sentence "Since it was saved, …", for example "dsys also tries a crash between a write and its `sync`". */
  readonly reason: string;
  /** Whether the change can alter the states of this exploration. If in doubt, leave it out: then it affects all of them. */
  readonly affects?: (system: System, exploration: Exploration) => boolean;
}

/** It refuses no save: an exploration that began before it continues with the reductions that it had. */
const moreReductions: StepChange = {
  reason: 'dsys also uses persistent sets, merges unread data, and finds symmetries among more than six nodes',
  affects: () => false,
};

/** `src/tools/explorer/cli/exploration-origin.ts` decides which saves it affects, because that depends on the values of `--set`. */
const correctedConstants: StepChange = { reason: 'dsys applies --set to inlined constants', affects: () => false };

/**
 * The history of the step semantics, oldest first. Version 1 is that of 5fc7739b, and each entry starts the next version.
 *
 * APPEND AN ENTRY whenever you change which steps the explorer tries, their order or their effect, what it checks in a state, what a
 * reduction leaves out, or how states are numbered and packed. This includes changes to the code that the compiler emits for handlers.
 * `--resume` then refuses older saves with your reason, because continuing them could prove something false. Never remove an entry.
 */
export const stepChanges: readonly StepChange[] = [
  {
    reason: 'dsys also tries a crash in the middle of a step during or after a recovery',
    affects: (system, exploration) => recovers(system, exploration) && crashesWithinSteps(system, exploration),
  },
  {
    reason: 'dsys also tries a crash in the middle of a step in which an `assert` fails, and judges `expect violated` of an `assert`',
    affects: expectsFailedAssert,
  },
  {
    reason: 'dsys runs written adversaries as the simulator does, with `now`, `refusing` and `byzantine`',
    affects: hasAdversaries,
  },
  {
    reason: 'a written adversary can also take over in the middle of a run, and its node can crash',
    affects: hasAdversaries,
  },
  {
    reason: 'Byzantine nodes also answer calls',
    affects: (system, exploration) => checksHistory(exploration) && budgetsOf(system, exploration).some(({ kind }) => kind === 'byzantine'),
  },
  {
    reason: 'a later answer to a call can also arrive before the first one',
    affects: (_, exploration) => checksHistory(exploration),
  },
  {
    reason: 'messages are also lost, duplicated or delayed at the nodes that relay them, and on FIFO links that reorder',
    affects: (system, exploration) =>
      hasRelays(system) ||
      system.network.classes.some(({ fifo, reorder }) => fifo && reorder > 0) ||
      hasOmittingClient(system, exploration),
  },
  {
    reason: 'a node can also crash or be paused before it starts',
    affects: hasStartFaults,
  },
  {
    reason: 'Byzantine nodes try every value of a small record',
    affects: forgesSmallRecords,
  },
  {
    reason: 'Byzantine nodes repeat only the signatures that they have seen, also inside `Data`',
    affects: forgesSignedMessages,
  },
  moreReductions,
  {
    reason: 'a node that has lost data comes back only if one fault budget allows both the loss and the return',
    affects: (system, exploration) =>
      recovers(system, exploration) &&
      budgetsOf(system, exploration).some((budget) => 'loses' in budget && budget.loses && !budget.recovers),
  },
  {
    reason: 'messages take at least the minimum latency of their links',
    affects: (system, { duration }) => duration !== null && linkMinimums(system).some((least) => least > 0),
  },
  correctedConstants,
  {
    reason: 'slow nodes count against the `slow` budget',
    affects: (system, exploration) =>
      exploration.duration !== null &&
      budgetsOf(system, exploration).some((budget) => budget.kind === 'timing' && (budget.factor > 1 || budget.skew !== undefined)),
  },
  {
    reason: 'Byzantine nodes also receive messages that the protocol has no handler for',
    affects: (system, exploration) =>
      budgetsOf(system, exploration).some(({ kind }) => kind === 'byzantine') &&
      protocolsOf(system).some(({ handlers, messages }) =>
        messages.some(({ name }) => !handlers.some(({ trigger }) => trigger.kind === 'message' && trigger.message === name)),
      ),
  },
  {
    reason: 'a partition can lose the instant messages that nodes send when they start',
    affects: (system, exploration) =>
      Boolean(exploration.rules?.instant.length) && budgetsOf(system, exploration).some(({ kind }) => kind === 'partition'),
  },
  {
    reason: 'dsys also tries a crash right after a `sync`',
    affects: (system, exploration) =>
      codeOf(system, exploration).some(usesSync) && budgetsOf(system, exploration).some((budget) => 'loses' in budget && budget.loses),
  },
  {
    reason: 'dsys also tries events just before a timer is due',
    affects: (system, exploration) => exploration.duration !== null && codeOf(system, exploration).some(readsClock),
  },
  {
    reason: 'dsys evaluates operands with side effects from left to right',
    affects: (system, exploration) => hasOperandsWithEffects(codeOf(system, exploration)),
  },
  {
    reason: 'a message that takes no time can arrive before a timer that is due',
    affects: (system, exploration) =>
      exploration.duration !== null &&
      (system.network.classes.some(hasNoLatency) || codeOf(system, exploration).some((code) => statementsOf(code, 'send').length > 0)),
  },
  {
    reason: 'dsys checks the properties after every outage',
    affects: (system, exploration) => budgetsOf(system, exploration).some(({ kind }) => kind === 'outage'),
  },
  {
    reason: 'messages take the routes of runs, which follow `carried by`, metrics and parallel links',
    affects: hasOtherRoutes,
  },
  {
    reason: 'dsys derives the bound on delays from the routes',
    affects: (system, exploration) => exploration.duration !== null && followsRoutes(system),
  },
  {
    reason: 'a zone without a region counts as far away',
    affects: ({ network }, { duration }) => duration !== null && network.classes.some(({ origin }) => origin?.isAssumed),
  },
];

/** The version that new saves record. */
export function stepSemanticsVersion(): number {
  return stepChanges.length + 1;
}

export function hasFirstReductions(version: number): boolean {
  return stepChanges.slice(version - 1).includes(moreReductions);
}

export function misreadsConstants(version: number): boolean {
  return stepChanges.slice(version - 1).includes(correctedConstants);
}

/** Why states that were found under an older version are invalid for this exploration; empty if they are still valid. */
export function stepChangesSince(version: number, system: System, exploration: Exploration): readonly string[] {
  return stepChanges.slice(version - 1).flatMap(({ reason, affects }) => ((affects?.(system, exploration) ?? true) ? [reason] : []));
}

/** These statements have one expression, and do nothing before they have its value. */
const singleExpressions: ReadonlySet<Statement['kind']> = new Set(['let', 'if', 'return', 'do']);

function hasOperandsWithEffects(code: ReturnType<typeof codeOf>): boolean {
  const acting = functionsWithEffects(code.flatMap(({ functions }) => functions));
  const operands: Expression[] = [];
  for (const { body } of code.flatMap(({ handlers, functions }) => [...handlers, ...functions])) {
    walkStatements(body, (statement) => {
      const isSingle = singleExpressions.has(statement.kind);
      operands.push(...expressionsOf(statement).flatMap((each) => (isSingle && each.kind === 'call' ? each.arguments : each)));
    });
  }
  return operands.some((each) => callsAny(each, acting));
}

function recovers(system: System, exploration: Exploration): boolean {
  return budgetsOf(system, exploration).some((budget) => (budget.kind === 'crash' || budget.kind === 'outage') && budget.recovers);
}

function crashesWithinSteps(system: System, exploration: Exploration): boolean {
  const syncs = codeOf(system, exploration).some(usesSync);
  return syncs || system.deployments.some(({ uses }) => uses.length > 0);
}

function expectsFailedAssert({ deployments, protocols }: System, { expectations }: Exploration): boolean {
  return expectations.some(({ expect }) => {
    if (expect.kind !== 'violated') return false;
    return protocols[deployments[expect.deployment]?.protocol ?? -1]?.functions.some(({ name }) => name === expect.property);
  });
}

function hasAdversaries(system: System, exploration: Exploration): boolean {
  return adversariesOf(system, exploration).length > 0;
}

function forgesSmallRecords(system: System, exploration: Exploration): boolean {
  if (exploration.adversary !== 'any' || !budgetsOf(system, exploration).some(({ kind }) => kind === 'byzantine')) return false;
  return protocolsOf(system).some((code) => code.records.some(({ name }) => recordValues(name, code, membersOf(system)) !== null));
}

function checksHistory({ expectations }: Exploration): boolean {
  return expectations.some(({ expect }) => expect.kind === 'history');
}

function hasOmittingClient(system: System, exploration: Exploration): boolean {
  const clients = exploration.calls.flatMap((call) => (call.retries > 0 ? call.clients : []));
  return budgetsOf(system, exploration).some((budget) => budget.kind === 'omission' && budget.nodes.some((node) => clients.includes(node)));
}

function hasStartFaults(system: System, exploration: Exploration): boolean {
  const { persist, differFromRecovery } = startEffectsOf(system, exploration);
  const budgets = budgetsOf(system, exploration);
  if (persist && budgets.some(({ kind }) => kind === 'crash' || kind === 'outage')) return true;
  return pauseBudgetsIn(budgets).length > 0 || (differFromRecovery && recovers(system, exploration));
}

function hasOtherRoutes(system: System, exploration: Exploration): boolean {
  const { network, nodes, deployments } = system;
  if (network.complete) return false;
  if (network.isMultipath || network.copy) return true;
  const isRelaying = hasRelays(system);
  const mayDetour = isRelaying || budgetsOf(system, exploration).some(({ kind }) => kind === 'partition');
  if (mayDetour && deployments.some(({ carriers }) => carriers?.hasRouters === false)) return true;
  // A relay takes its direct link to the receiver even if a detour is faster.
  const paths = new Paths(network, nodes.length);
  return isRelaying && paths.arcs.to.some((to, arc) => paths.treeTo(to).firstArc[paths.arcs.from[arc]!] !== arc);
}
