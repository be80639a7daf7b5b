import type { Kernel } from '../kernel.ts';

/** Call this when a fault starts or ends. The set of correct nodes may have changed, and liveness deadlines start again. */
export function faultsChanged(kernel: Kernel): void {
  kernel.services?.faultsChanged();
  kernel.networkMonitor?.faultsChanged();
  kernel.outageLog?.faultsChanged();
  for (const log of kernel.splitLogs) log.faultsChanged();
  // Properties are not checked before the first node has started.
  const hasBegun = kernel.status.started.includes(1);
  for (const { monitor } of kernel.hosts) {
    monitor.statusChanged();
    monitor.rebase();
    if (hasBegun) monitor.checkAll();
  }
}

/** Undoes a fault after `length` ns. A null `length` means that the fault is permanent. */
export function undoAfter(kernel: Kernel, length: number | null, undo: () => void): void {
  if (length !== null) kernel.at(kernel.now + length, { run: undo });
}
