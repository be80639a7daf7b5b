import { roundTo } from '../../../base/units.ts';
import type { ActionOf } from '../../../language/model/builtins/fault-actions.ts';
import type { FaultySide } from '../../../language/model/system.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import { EventKind } from '../trace/trace.ts';
import { faultsChanged, undoAfter } from './fault-effects.ts';

/** Nodes that are slow or lose messages. */
export class DegradedNodes {
  /** The active omission faults of each node. */
  private readonly omissions = new Map<number, { readonly side: FaultySide; readonly share: number }[]>();

  constructor(private readonly kernel: Kernel) {}

  slow({ nodes, factor, for: length }: ActionOf<'slow'>): void {
    this.scaleSlowness(nodes, factor);
    undoAfter(this.kernel, length, () => this.scaleSlowness(nodes, 1 / factor));
  }

  /** Drops a share of the messages that the nodes send or receive. Several omission faults on one node are independent. */
  omit({ nodes, side, share, for: length }: ActionOf<'omission'>): void {
    const omission = { side, share };
    for (const node of nodes) this.setOmissions(node, [...(this.omissions.get(node) ?? []), omission]);
    faultsChanged(this.kernel);
    undoAfter(this.kernel, length, () => {
      for (const node of nodes) {
        const left = (this.omissions.get(node) ?? []).filter((each) => each !== omission);
        this.setOmissions(node, left);
      }
      faultsChanged(this.kernel);
    });
  }

  private setOmissions(node: number, omissions: { readonly side: FaultySide; readonly share: number }[]): void {
    const { status, recorder } = this.kernel;
    this.omissions.set(node, omissions);
    const lost = (other: FaultySide): number =>
      1 - omissions.reduce((kept, { side, share }) => (side === other ? kept : kept * (1 - share)), 1);
    const sends = lost('receive');
    const receipts = lost('send');
    status.omitsSends[node] = sends;
    status.omitsReceipts[node] = receipts;
    status.setFlag(node, Flag.omitsSend, sends > 0);
    status.setFlag(node, Flag.omitsReceive, receipts > 0);
    const percent = (part: number): string => `${roundTo(part * 100, 3)} %`;
    const words = [sends > 0 ? `${percent(sends)} of what it sends` : '', receipts > 0 ? `${percent(receipts)} of what it receives` : ''];
    recorder?.note(EventKind.omit, node, '', words.filter((text) => text !== '').join(', '));
  }

  private scaleSlowness(nodes: readonly number[], factor: number): void {
    const { status, recorder } = this.kernel;
    for (const node of nodes) {
      const slowness = (status.slowness[node] as number) * factor;
      // Rounding errors must not leave the node slightly slow after the fault has ended.
      status.slowness[node] = Math.abs(slowness - 1) < 1e-9 ? 1 : slowness;
      status.setFlag(node, Flag.slow, status.slowness[node] !== 1);
      recorder?.note(EventKind.slow, node, '', status.slowness[node] === 1 ? '' : `×${roundTo(slowness, 4)}`);
    }
    faultsChanged(this.kernel);
  }
}
