import type { ActionOf, PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { targetedCopy, targetedLinks } from '../../../language/model/fault-targets.ts';
import type { Kernel } from '../kernel.ts';
import { EventKind } from '../trace/trace.ts';
import { actionDetail, namesOf } from './action-detail.ts';
import { faultsChanged, undoAfter } from './fault-effects.ts';
import type { LinkRule } from './link-faults.ts';

/** Injects network faults: partitions, disconnections, and rules for the messages on links. */
export class NetworkFaults {
  private lastId = 0;

  constructor(private readonly kernel: Kernel) {}

  partition(action: ActionOf<'partition'> | ActionOf<'isolate'>, sides: readonly (readonly number[])[]): void {
    const { cut, recorder, system } = this.kernel;
    const id = this.newId();
    cut.add(id, sides);
    this.watch(id, action);
    recorder?.noteSides(id, sides);
    recorder?.note(EventKind.partition, -1, '', sides.map((side) => namesOf(side, system)).join(' | '), id);
    this.rerouted();
    this.reconnectAfter(action.for, id, () => recorder?.note(EventKind.heal, -1, '', '', id));
  }

  /** Ends all partitions and disconnections. */
  heal(): void {
    this.kernel.cut.clear();
    this.kernel.recorder?.note(EventKind.heal, -1, '');
    this.rerouted();
  }

  disconnect(action: ActionOf<'cut'>): void {
    const { cut, recorder, system } = this.kernel;
    const id = this.newId();
    cut.disconnect(id, action.from, action.to, action.one_way, action.copy ?? undefined);
    this.watch(id, action);
    recorder?.noteTargets(id, action);
    recorder?.note(EventKind.links, -1, 'cut', actionDetail(action, system), id);
    this.rerouted();
    this.reconnectAfter(action.for, id, () => recorder?.note(EventKind.linksEnd, -1, 'cut', '', id));
  }

  /** Notes when a cut first has an effect. Churn can cut too many links to watch them all. */
  private watch(id: number, action: PlainAction): void {
    const { cut, effective, scenario } = this.kernel;
    if (scenario.actions.some((written) => written.action.kind === 'churn')) effective.add(action);
    else cut.watch(id, () => effective.add(action));
  }

  /** Ends one partition or disconnection, unless `heal` has. */
  private reconnectAfter(length: number | null, id: number, note: () => void): void {
    undoAfter(this.kernel, length, () => {
      if (!this.kernel.cut.remove(id)) return;
      note();
      this.rerouted();
    });
  }

  private rerouted(): void {
    this.kernel.routes.faultsChanged();
    this.kernel.delayed.release();
    faultsChanged(this.kernel);
  }

  /** Installs the link rule of an action, and returns a function that removes it. */
  rule(action: Extract<PlainAction, { readonly kind: LinkRule['kind'] }>, amount: number): () => void {
    const { linkFaults } = this.kernel.network;
    const { from, to } = targetedLinks(action) ?? { from: [], to: [] };
    const message = 'message' in action ? action.message : null;
    const rule: LinkRule = {
      kind: action.kind,
      amount,
      action,
      from: this.mask(from),
      to: this.mask(to),
      where: 'one_way' in action && !action.one_way ? 'between' : 'along',
      copy: targetedCopy(action),
      messages: message === null ? null : this.indicesOf(message),
    };
    linkFaults.add(rule);
    return () => linkFaults.remove(rule);
  }

  /** An id that links the start and the end of a fault in the trace. */
  newId(): number {
    this.lastId += 1;
    return this.lastId;
  }

  /** The indices of the message types with this name, by deployment. */
  private indicesOf(name: string): Set<number>[] {
    return this.kernel.hosts.map(
      ({ program }) => new Set(program.messages.flatMap((message, index) => (message.name === name ? [index] : []))),
    );
  }

  private mask(nodes: readonly number[]): Uint8Array {
    const set = new Uint8Array(this.kernel.system.nodes.length);
    for (const node of nodes) set[node] = 1;
    return set;
  }
}
