import type { ActionOf } from '../../../language/model/builtins/fault-actions.ts';
import type { Loss, Zone } from '../../../language/model/system.ts';
import type { Kernel } from '../kernel.ts';
import { Down, Flag } from '../node-status.ts';
import { EventKind } from '../trace/trace.ts';
import { faultsChanged, undoAfter } from './fault-effects.ts';

type Crash = ActionOf<'crash'>;

/** The largest count that an `Int32Array` holds. */
const unlimited = 2 ** 31 - 1;

function lossText(loses: Loss | null): string {
  if (loses === null) return '';
  return loses === 'all' ? 'all durable state' : 'what it had not synced';
}

/** Takes nodes down and up again: crashes, outages of zones, nodes that leave and join. */
export class NodeCrashes {
  /** For each node with a pending mid-broadcast crash, the function that crashes it. */
  private readonly dying = new Map<number, () => void>();
  private nextOutage = 0;

  constructor(private readonly kernel: Kernel) {
    kernel.network.onDeath = (node) => this.dying.get(node)?.();
  }

  crash(action: Crash): void {
    if (!(action.after_sends || action.after_syncs)) this.crashNow(action.nodes, action);
    else for (const node of action.nodes) this.crashLater(node, action);
  }

  recover(nodes: readonly number[]): void {
    const { status } = this.kernel;
    for (const node of nodes) {
      status.changes[node] = (status.changes[node] as number) + 1;
      this.comeUp(node, () => {
        status.downFor[node] = (status.downFor[node] as number) & ~Down.crashed;
      });
    }
    faultsChanged(this.kernel);
  }

  leave(nodes: readonly number[]): void {
    const { status } = this.kernel;
    for (const node of nodes) {
      this.goDown(node, () => {
        status.downFor[node] = (status.downFor[node] as number) | Down.left;
      });
    }
    faultsChanged(this.kernel);
  }

  join(nodes: readonly number[]): void {
    const { status } = this.kernel;
    for (const node of nodes) {
      this.comeUp(node, () => {
        status.downFor[node] = (status.downFor[node] as number) & ~Down.left;
      });
    }
    faultsChanged(this.kernel);
  }

  outage(zone: Zone, length: number | null, loses: Loss | null): void {
    const { status, recorder } = this.kernel;
    this.nextOutage += 1;
    const id = this.nextOutage;
    recorder?.note(EventKind.outage, -1, zone.name, zone.domainKind ?? '', id);
    this.kernel.services?.outages.set(id, zone.index);
    this.countLinkOutage(zone, 1);
    for (const node of zone.nodes) {
      const note = (): void => {
        status.outages[node] = (status.outages[node] as number) + 1;
      };
      this.goDown(node, note, loses);
    }
    faultsChanged(this.kernel);
    undoAfter(this.kernel, length, () => {
      recorder?.note(EventKind.outageEnd, -1, zone.name, zone.domainKind ?? '', id);
      if (zone.fault?.kind !== 'corruption') this.kernel.services?.outages.delete(id);
      this.countLinkOutage(zone, -1);
      for (const node of zone.nodes) {
        this.comeUp(node, () => {
          status.outages[node] = (status.outages[node] as number) - 1;
        });
      }
      faultsChanged(this.kernel);
    });
  }

  /** Starts a node, or wakes it if it has run before. */
  start(node: number): void {
    const { kernel } = this;
    if (kernel.status.has(node, Flag.paused)) {
      kernel.held.postpone(node, () => this.start(node));
      return;
    }
    const first = kernel.status.started[node] === 0;
    kernel.status.started[node] = 1;
    if (first) kernel.recorder?.note(EventKind.start, node, '');
    kernel.begin(node, first ? 'start' : 'recover');
  }

  private countLinkOutage({ links }: Zone, change: 1 | -1): void {
    if (!links) return;
    this.kernel.cut.countOutage(links, change);
    this.kernel.routes.faultsChanged();
  }

  private crashNow(nodes: readonly number[], { for: length, loses }: Crash): void {
    const { status } = this.kernel;
    const marks = nodes.map((node) => {
      const mark = (status.changes[node] as number) + 1;
      status.changes[node] = mark;
      const note = (): void => {
        status.downFor[node] = (status.downFor[node] as number) | Down.crashed;
      };
      this.goDown(node, note, loses);
      return mark;
    });
    faultsChanged(this.kernel);
    // If the node has crashed again since, the later crash keeps it down.
    undoAfter(this.kernel, length, () => {
      const mine = nodes.filter((node, at) => status.changes[node] === marks[at]);
      if (mine.length > 0) this.recover(mine);
    });
  }

  /** Crashes a node in the middle of a handler, once it has reached `after_sends` or `after_syncs`. */
  private crashLater(node: number, action: Crash): void {
    const { status } = this.kernel;
    const crash = (): void => {
      if (this.dying.get(node) !== crash) return;
      this.dying.delete(node);
      status.setFlag(node, Flag.dying, false);
      if (!status.isDown(node)) this.crashNow([node], action);
    };
    status.sendsLeft[node] = action.after_sends ?? unlimited;
    status.syncsLeft[node] = action.after_syncs ?? unlimited;
    status.setFlag(node, Flag.dying, true);
    this.dying.set(node, crash);
    undoAfter(this.kernel, action.within, crash);
  }

  private goDown(node: number, note: () => void, loses: Loss | null = null): void {
    const { kernel } = this;
    const { status } = kernel;
    note();
    // A node that is already down can still lose its disk.
    if (status.isDown(node) && loses === null) return;
    status.setFlag(node, Flag.down, true);
    kernel.digest.add(kernel.now, 2, node);
    kernel.recorder?.note(EventKind.crash, node, '', lossText(loses));
    status.setFlag(node, Flag.paused, false);
    kernel.arrivals.dropQueue(node);
    for (const host of kernel.hosts) {
      const instance = host.instances[node];
      if (!instance) continue;
      host.dropTimers(node);
      instance.crash(loses ?? undefined);
      kernel.recorder?.stateObserver(host.index).changed(node, instance, -1);
      instance.dirty = 0;
      host.peers?.read(node);
    }
    kernel.routes.faultsChanged();
    kernel.calls?.nodeDown(node);
    kernel.composition?.forget(node, null);
  }

  private comeUp(node: number, note: () => void): void {
    const { kernel } = this;
    const { status } = kernel;
    note();
    if (!status.isDown(node) || status.downFor[node] !== 0 || status.outages[node] !== 0) return;
    status.setFlag(node, Flag.down, false);
    kernel.digest.add(kernel.now, 3, node);
    kernel.recorder?.note(EventKind.recover, node, '');
    kernel.routes.faultsChanged();
    // The node must count as correct before its handler runs and properties are checked.
    for (const { monitor } of kernel.hosts) monitor.statusChanged();
    this.start(node);
    kernel.calls?.nodeUp(node);
  }
}
