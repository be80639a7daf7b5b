import type { Calls } from '../clients/calls.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { NodeStates } from './node-states.ts';
import { type KeyPlan, Probe, type ProbePlan, probeInterval } from './probes.ts';
import { isUndisturbed } from './simulated-deployments.ts';

/** Each call can reach every server, so with more probes than this for one deployment, they would take most of a run's time. */
const maxProbes = 72;

/** An undisturbed deployment is quiet once it has answered this many rounds of probes in a row, each before the next was due. */
const roundsUntilQuiet = 3000;

/** In quiet time, only one of this many rounds is sent. */
const quietStride = 50;

/** Whether a run of this duration in ns is long enough to have quiet time. */
export function mayBecomeQuiet(duration: number): boolean {
  return duration > roundsUntilQuiet * probeInterval(duration);
}

/** The probes of all servers for one key. */
export class KeyProbes {
  readonly operation: string;
  readonly probes: readonly Probe[];
  /** They take the place of the probes until one of them has written the key. */
  private writers: readonly Probe[];
  private readonly mayRest: boolean;
  private readonly isUndisturbed: boolean;
  private steadyRounds = 0;

  constructor(calls: Calls, host: DeploymentHost, { servers, keys }: ProbePlan, { call, setup }: KeyPlan) {
    this.operation = call.operation;
    this.probes = servers.map((server) => new Probe(calls, host, server, call));
    this.writers = setup ? servers.map((server) => new Probe(calls, host, server, setup, () => this.written())) : [];
    this.mayRest = servers.length * keys.length > maxProbes;
    this.isUndisturbed = isUndisturbed(calls.kernel.system, calls.kernel.scenario, host.index);
  }

  /**
   * One answer on each side of the network shows that the key is served. So in a large deployment, a server that was answering rests
   * while another one on its side answers every call before the next is due.
   */
  send(sides: NodeStates['sides']): void {
    if (this.writers.length > 0) {
      for (const writer of this.writers) writer.send();
      return;
    }
    if (this.skipsRound()) {
      for (const probe of this.probes) probe.rest();
      return;
    }
    const deputies: number[] = [];
    for (const probe of this.probes) {
      if (this.mayRest && probe.state === 'answered' && !isCovered(probe.client, deputies, sides)) deputies.push(probe.client);
    }
    for (const probe of this.probes) {
      if (probe.state !== 'unanswered' && !deputies.includes(probe.client) && isCovered(probe.client, deputies, sides)) probe.rest();
      else probe.send();
    }
  }

  private skipsRound(): boolean {
    if (!this.isUndisturbed) return false;
    this.steadyRounds = this.probes.some(({ state }) => state === 'unanswered') ? 0 : this.steadyRounds + 1;
    return this.steadyRounds > roundsUntilQuiet && this.steadyRounds % quietStride !== 0;
  }

  private written(): void {
    if (this.writers.length === 0) return;
    this.writers = [];
    for (const probe of this.probes) probe.send();
  }
}

/** Whether a node is working, and each of its sides has a deputy. */
function isCovered(node: number, deputies: readonly number[], sides: NodeStates['sides']): boolean {
  if (deputies.length === 0 || sides === null) return false;
  const own = sides.filter((side) => side.includes(node));
  return own.length > 0 && own.every((side) => deputies.some((deputy) => side.includes(deputy)));
}
