import type { Expression, Statement } from '../../../language/model/code.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { walkStatements } from '../../../language/model/walk.ts';
import type { AllowedFaults } from '../environment/allowed-faults.ts';
import { canTrackRefusing, codeOf, type NodeCode, readsRefusing } from '../environment/explored-code.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { StepCache } from '../nodes/step-cache.ts';

/** The budgets that a startup has used. */
export interface StartCost {
  readonly crashes: number;
  readonly outages: number;
}

/** How a run can tell a node that never started from one that crashed right after its start. */
export interface StartEffects {
  /** The start writes durable state, or reads which nodes are down. */
  readonly persist: boolean;
  /** A node that never started runs `on start` when it comes back, instead of `on recover`. */
  readonly differFromRecovery: boolean;
  readonly readRefusing: boolean;
}

const free: readonly StartCost[] = [{ crashes: 0, outages: 0 }];

export function startEffectsOf(system: System, exploration: Exploration): StartEffects {
  const code = codeOf(system, exploration);
  const durable = code.flatMap(({ state }) => state.flatMap(({ durable, name }) => (durable ? [name] : [])));
  let writesDurable = false;
  const canReadRefusing = canTrackRefusing(system, exploration) && readsRefusing(system, exploration);
  let readRefusing = false;
  walkStart(
    code,
    (statement) => {
      if (statement.kind === 'assign')
        writesDurable ||= statement.place.root.kind === 'state' && durable.includes(statement.place.root.name);
      if (statement.kind === 'call-used' || statement.kind === 'emit') {
        writesDurable ||= durable.length > 0 && system.deployments.some(({ uses }) => uses.length > 0);
      }
    },
    (expression) => {
      readRefusing ||= canReadRefusing && expression.kind === 'given' && expression.name === 'refusing';
    },
  );
  return {
    persist: writesDurable || readRefusing,
    differFromRecovery: code.some(({ handlers }) => handlers.some(({ trigger }) => trigger.kind === 'start' || trigger.kind === 'recover')),
    readRefusing,
  };
}

/** Visits every `on start` and the functions that it calls. */
function walkStart(
  code: readonly NodeCode[],
  visit: (statement: Statement) => void,
  visitExpression: (expression: Expression) => void,
): void {
  const functions = code.flatMap((each) => each.functions);
  const bodies = new Set(code.flatMap(({ handlers }) => handlers.flatMap(({ trigger, body }) => (trigger.kind === 'start' ? [body] : []))));
  for (const body of bodies) {
    walkStatements(body, visit, (expression) => {
      visitExpression(expression);
      if (expression.kind === 'call') for (const called of functions) if (called.name === expression.function) bodies.add(called.body);
    });
  }
}

/**
 * Crashes, outages and pauses that are injected before a node has started. `starts` has the first outcomes of the nodes so far, by node
 * index. A crash before the start is left out if a crash right after it leads to the same states.
 */
export class StartFaults {
  constructor(
    private readonly cache: StepCache,
    private readonly faults: AllowedFaults,
    private readonly effects: StartEffects,
  ) {}

  mayBeDown(nodeIndex: number): boolean {
    const { cache, effects, faults } = this;
    return (
      faults.mayGoDown(cache.nodes[nodeIndex] as number) && (effects.persist || (effects.differFromRecovery && faults.recovers(nodeIndex)))
    );
  }

  /** Whether the next node can be paused before it starts. */
  mayBePaused(starts: readonly number[]): boolean {
    const { cache, effects, faults } = this;
    const node = cache.nodes[starts.length] as number;
    return effects.differFromRecovery && faults.mayPause([node]) && faults.mayPause([...this.pausedIn(starts), node]);
  }

  pausedIn(starts: readonly number[]): readonly number[] {
    const { cache } = this;
    return cache.nodes.filter(
      (_, nodeIndex) => nodeIndex < starts.length && cache.nodeStates.isDelayed(cache.outcomes.nextOf(starts[nodeIndex] as number)),
    );
  }

  /**
   * The sets of nodes that a starting node may find to be down. Later nodes haven't started yet, so `costsOf` rejects the wrong guesses.
   */
  crashedSetsAt(nodeIndex: number): readonly (readonly number[])[] {
    const { cache, effects, faults } = this;
    const isAllowed = (set: readonly number[]): boolean =>
      set.length <= faults.crashes &&
      faults.allows(
        cache.nodes.map((node) => (set.includes(node) ? NodeStatus.crashed : NodeStatus.up)),
        -1,
      );
    let sets: readonly (readonly number[])[] = [[]];
    for (const [other, node] of effects.readRefusing ? cache.nodes.entries() : []) {
      if (other !== nodeIndex) sets = [...sets, ...sets.map((set) => [...set, node]).filter(isAllowed)];
    }
    return sets;
  }

  /** The ways to charge a startup's faults to the budgets. It is empty if the fault model doesn't allow the startup. */
  costsOf(starts: readonly number[]): readonly StartCost[] {
    const { cache, faults } = this;
    if (!faults.hasDowntime) return free;
    const states = starts.map((outcome) => cache.outcomes.nextOf(outcome));
    const statuses = cache.nodes.map((_, nodeIndex) => cache.nodeStates.status[states[nodeIndex] ?? -1] ?? NodeStatus.up);
    const absent = states.flatMap((state, nodeIndex) =>
      cache.nodeStates.isUnstarted[state] && statuses[nodeIndex] !== NodeStatus.up ? [nodeIndex] : [],
    );
    if (this.effects.readRefusing && !this.areGuessesRight(starts, absent)) return [];
    const costs: StartCost[] = [];
    const charge = (failed: readonly number[], outages: number): void => {
      const crashed = statuses.flatMap((status, nodeIndex) =>
        status === NodeStatus.up || status === NodeStatus.byzantine || failed.includes(nodeIndex) ? [] : [nodeIndex],
      );
      const isNew = !costs.some((cost) => cost.crashes <= crashed.length && cost.outages <= outages);
      if (isNew && crashed.length <= faults.crashes && crashed.every((nodeIndex) => faults.allows(statuses, nodeIndex))) {
        costs.push({ crashes: crashed.length, outages });
      }
      if (outages === faults.outages || crashed.length === 0) return;
      for (const zone of faults.failingZones(
        statuses.map((_, nodeIndex) => (failed.includes(nodeIndex) ? NodeStatus.crashed : NodeStatus.up)),
      )) {
        const nodes = cache.system.zones[zone]?.nodes ?? [];
        const affected = [...states.keys()].filter(
          (nodeIndex) => nodes.includes(cache.nodes[nodeIndex] as number) && statuses[nodeIndex] !== NodeStatus.byzantine,
        );
        if (affected.length > 0 && affected.every((nodeIndex) => absent.includes(nodeIndex))) charge([...failed, ...affected], outages + 1);
      }
    };
    charge([], 0);
    return costs;
  }

  /** Whether each start saw exactly the nodes that are down. A partition can hide some of them. */
  private areGuessesRight(starts: readonly number[], absent: readonly number[]): boolean {
    const { cache, faults } = this;
    return starts.every((outcome) => {
      if (cache.nodeStates.isUnstarted[cache.outcomes.nextOf(outcome)]) return true;
      const seen = cache.outcomes.refusing.get(outcome) ?? [];
      return starts.every((_, nodeIndex) =>
        seen.includes(cache.nodes[nodeIndex] as number) ? absent.includes(nodeIndex) : faults.hasPartitions || !absent.includes(nodeIndex),
      );
    });
  }
}
