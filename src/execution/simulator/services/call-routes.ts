import type { Operators } from '../../../analysis/engine/index.ts';
import { impliedCompanions } from '../../../analysis/needs/companions.ts';
import { componentOf, deploymentAt } from '../../../analysis/needs/service-graph.ts';
import { type Condition, componentAt, isMet, leavesOf } from '../../../analysis/services/graph.ts';
import { copiesOf } from '../../../analysis/services/stores.ts';
import type { LiveStepper } from '../../../analysis/services/timeline/live-stepper.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { System } from '../../../language/model/system.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Kernel } from '../kernel.ts';
import { noEvidence } from './evidence.ts';
import { outerNeeds, ownNeeds } from './own-needs.ts';
import { Playback } from './playback.ts';
import { leftOutDeployments } from './simulated-deployments.ts';
import type { Situation, Situations } from './situations.ts';

/** The node that gets a call. */
export interface Destination {
  readonly host: DeploymentHost;
  readonly node: number;
}

/** Whether anything but its own protocol can keep a deployment from serving calls. It doesn't need the service graph. */
export function hasSurroundings(system: System): boolean {
  const { dependencies, standbys = [], backups = [], rebuilds = [], zones, deployments } = system;
  if (dependencies.length + standbys.length + backups.length + rebuilds.length > 0 || zones.some(({ fault }) => fault)) return true;
  return deployments.some((deployment) => impliedCompanions(system, deployment).length > 0);
}

/**
 * Decides where the calls of clients go while the run is in progress. The answers to probes aren't known yet at that time, so a
 * dependency counts as failing over for as long as its protocol declares.
 */
export class CallRoutes {
  /** The deployments whose calls had nowhere to go after a takeover, because the run doesn't simulate the new nodes. */
  readonly unserved = new Set<number>();
  private readonly playback: Playback;
  private readonly needs = new Map<number, { readonly outer: readonly Condition[]; readonly quorums: readonly Condition[] }>();
  private situation: Situation | null = null;
  private entered = 0;

  constructor(
    private readonly kernel: Kernel,
    private readonly operators: Operators,
    private readonly situations: Situations,
  ) {
    this.playback = new Playback(operators, noEvidence);
  }

  /** The whole playback. Call it only after the run. */
  readonly finished: () => Playback = once(() => {
    this.catchUp();
    this.playback.finish();
    return this.playback;
  });

  /** The stores that have been replaced by now. */
  listMoved(): LiveStepper['state']['moved'] {
    this.catchUp();
    return this.playback.home.state.moved;
  }

  /** Null if the call fails. */
  destinationOf(host: DeploymentHost, node: number): Destination | null {
    this.catchUp();
    const { tracks, home } = this.playback;
    const store = componentOf(this.kernel.system, host);
    const route = home.state.moved.get(store);
    // Sides overlap at a node that reaches others which don't reach each other.
    const servesAt = (deployment: number, target: number): boolean => {
      const own = tracks.flatMap(({ side, stepper }) => (side.includes(target) ? stepper : []));
      return (own.length > 0 ? own : [home]).some((stepper) => this.serves(stepper, deployment, target));
    };
    if (route === undefined) return servesAt(store, node) ? { host, node } : null;
    const destination = this.replacementOf(host, node, route.host);
    if (destination === null || (route.restore && this.kernel.status.isDown(destination.node) && this.isGone(route.host))) {
      this.unserved.add(host.index);
      return null;
    }
    const isServed = route.restore ? route.restore.lastingNeeds.every(home.view('serving').holds) : servesAt(route.host, destination.node);
    return isServed ? destination : null;
  }

  /** The former nodes stand in for those of a restore. A standby gets the calls if it runs the same protocol. */
  private replacementOf(original: DeploymentHost, node: number, component: number): Destination | null {
    const { system, scenario, hosts } = this.kernel;
    const host = hosts[deploymentAt(system, component)?.index ?? -1];
    if (host === original) return { host, node };
    // A standby doesn't hold the values that were written to its original, so its answers can't be a part of a history.
    if (scenario.expectations.some(({ expect }) => expect.kind === 'history')) return null;
    if (host?.program.protocol !== original.program.protocol || leftOutDeployments(system, scenario).has(host.index)) return null;
    const role = original.deployment.roles.find(({ nodes }) => nodes.includes(node));
    const servers = host.deployment.roles.find(({ name }) => name === role?.name)?.nodes ?? host.members;
    const server = servers[(role?.nodes ?? original.members).indexOf(node) % servers.length];
    return server === undefined ? null : { host, node: server };
  }

  private isGone(deployment: number): boolean {
    return !this.needsOf(deployment).quorums.every((need) => isMet(need, this.isRunning, () => true));
  }

  private readonly isRunning = (node: number): boolean => !this.kernel.status.isDown(node);

  /** Failed members and failovers are left to the protocol. */
  private serves(stepper: LiveStepper, deployment: number, node: number): boolean {
    const { state } = stepper;
    const { graph } = state.scope;
    const view = stepper.view('serving');
    const { outer, quorums } = this.needsOf(deployment);
    const { needs, sites } = componentAt(graph, deployment);
    if (state.incident.destroyed.has(deployment)) return !sites && copiesOf(graph, deployment).length === 0;
    if (![...outer, ...(state.leaderNeeds.get(deployment) ?? [])].every(view.holds)) return false;
    if (state.stopped.has(deployment) && needs.every(view.holds)) return false;
    if (state.pauses.get(deployment)?.kind === 'restart' && this.playback.heldBack.has(deployment)) return false;
    const isReachable = (member: number): boolean => state.isReachable(member) || this.situation?.stranded.includes(member) === true;
    const answers = (member: number): boolean => this.isRunning(member) && isReachable(member);
    if (answers(node) && !view.isNodeUp(node) && !this.situation?.failed.includes(node)) return false;
    const isHeldBack = (need: Condition): boolean =>
      !view.holds(need) &&
      isMet(
        need,
        (each) => answers(each) && !this.situation?.failed.includes(each),
        () => true,
      );
    return !quorums.some(isHeldBack);
  }

  private needsOf(deployment: number): { readonly outer: readonly Condition[]; readonly quorums: readonly Condition[] } {
    const { system, scope } = this.operators;
    return getOrInsert(this.needs, deployment, () => {
      const outer = outerNeeds(system, scope.graph, deployment);
      const own = ownNeeds(system, scope.graph, deployment);
      return { outer, quorums: own.filter((need) => leavesOf([need]).components.length === 0) };
    });
  }

  private catchUp(): void {
    const { playback } = this;
    const { all } = this.situations;
    for (;;) {
      const [next, event] = [all[this.entered], playback.nextEvent()];
      if (next && next.time <= event) {
        this.situation = next;
        this.entered += 1;
        playback.moveTo(next.time, next);
      } else if (this.situation && event <= this.kernel.now) playback.moveTo(event, this.situation);
      else return;
    }
  }
}
