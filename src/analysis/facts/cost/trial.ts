import { BoundedMemo } from '../../../base/memo.ts';
import type { Work } from '../../../base/work.ts';
import { RuntimeFailure } from '../../../compiler/program.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { WorkloadCall } from '../../../language/model/workload.ts';
import { CallArguments } from './call-arguments.ts';
import { flowContent } from './content.ts';
import { workloadsOf } from './known-nodes.ts';
import { conditionsIn } from './profile.ts';
import { partsOf } from './profiler.ts';
import { type Conditions, ReferenceRun } from './reference-run.ts';
import type { Tally } from './tally.ts';

/* A profile waits for as long as the protocol's timers take. A trial calls from the start, and waits about as long as the clients do. */

export interface Trial {
  /** The calls to the deployment, by position, of which hardly any has succeeded in time. */
  readonly stalled: readonly { readonly at: number; readonly getsErrors: boolean }[];
  /** The message of a run-time error. */
  readonly failure: string | null;
}

/** The pauses before the rounds of calls, in ns. */
const pauses = [0.1e9, 0.3e9, 0.7e9, 1.3e9, 2.9e9, 5.3e9, 11e9, 17e9];

/** A pause ends early after this many events. */
const eventsOfPause = 10_000;

/** A trial that doesn't get this far, in ns, may only have seen an ordinary start-up. */
const longestStartup = 10e9;

/** A call with this many answers isn't stalled. The first ones may get a token or a block that is there from the start. */
const enoughAnswers = 3;

/** A trial waits this many times as long as the clients, so that its few calls decide no close case. */
const slack = 1.5;

/** The most calls that are made at once, to fill a batch. */
const largestBurst = 2_000;

const trials = new BoundedMemo<Trial>(10_000);

/** Throws OutOfWork. */
export function tryDeployment(system: System, deployment: Deployment, work: Work): Trial {
  const conditions = conditionsIn(system, {});
  const times = workloadsOf(system, deployment).map(({ calls }) => calls.map((call) => [call.start, call.rate, findPatience(call)]));
  return trials.get(`${times}|${flowContent(system, deployment, conditions)}`, work, (limited) => {
    try {
      return { stalled: listStalled(system, deployment, conditions, limited), failure: null };
    } catch (error) {
      if (error instanceof RuntimeFailure) return { stalled: [], failure: error.message };
      throw error;
    }
  });
}

/** How long a client waits for all attempts of a call, in ns. */
export function findPatience({ timeout, retries }: WorkloadCall): number {
  return (timeout ?? Infinity) * (retries + 1);
}

function listStalled(system: System, deployment: Deployment, conditions: Conditions, work: Work): Trial['stalled'] {
  const { parts, kinds } = partsOf(system, deployment);
  const run = new ReferenceRun({ parts, kinds: kinds.length, batch: null, nodeCount: system.nodes.length, conditions }, work);
  const { program } = parts[0]!;
  const callers = workloadsOf(system, deployment)
    .flatMap(({ calls, clients }) => calls.map((call) => ({ call, clients })))
    .map(({ call, clients }, at) => {
      const operation = program.operations.findIndex(({ name }) => name === call.operation);
      const source = new CallArguments(program, operation, call, deployment.members[0] ?? 0);
      const send = (turn: number, length: number): Tally => {
        const burst = Array.from({ length }, () => source.next());
        return run.call(operation, burst, clients[turn % clients.length]!, call.targets[turn % call.targets.length]!, 0, 0);
      };
      return { at, call, clients, send, answers: call.timeout === null ? enoughAnswers : 0 };
    })
    .filter(({ call, clients }) => clients.length > 0 && call.targets.length > 0);
  const listOpen = (): typeof callers => callers.filter(({ answers }) => answers < enoughAnswers);
  // Without such calls, the trial only looks for errors, and goes on to its end.
  const isTimed = listOpen().length > 0;
  const isAnswered = (tally: Tally, call: WorkloadCall, sent: number): boolean => {
    const deadline = sent + slack * findPatience(call);
    while (tally.answeredAt < 0 && run.time < deadline) run.advance(deadline, 1);
    return tally.answeredAt >= 0 && tally.answeredAt <= deadline && !tally.hasFailed;
  };
  run.advance(Math.max(0, ...callers.map(({ call }) => call.start)), Infinity);
  for (const [turn, pause] of pauses.entries()) {
    run.advance(run.time + pause, eventsOfPause);
    const sent = run.time;
    // All calls are made, since one may wait for another.
    const tallies = new Map(callers.map((caller) => [caller, caller.send(turn, 1)]));
    for (const caller of listOpen()) caller.answers += Number(isAnswered(tallies.get(caller)!, caller.call, sent));
    if (isTimed && listOpen().length === 0) return [];
  }
  if (run.time < longestStartup) return [];
  return listOpen().flatMap(({ at, call, clients, send }) => {
    const inProgress = Math.ceil(clients.length * (call.rate === null ? 1 : (call.rate * findPatience(call)) / 1e9));
    const tally = send(0, Math.min(largestBurst, inProgress));
    return isAnswered(tally, call, run.time) ? [] : { at, getsErrors: tally.hasFailed };
  });
}
