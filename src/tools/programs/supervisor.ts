import { createContext, Script } from 'node:vm';
import { once } from '../../base/once.ts';
import { ProgramFailure } from '../../execution/simulator/foreign-program.ts';
import type { Kernel } from '../../execution/simulator/kernel.ts';
import { watchingRejections } from './javascript/rejections.ts';
import { ProgramNode } from './program-node.ts';

/*
 * Only a timeout can stop an endless loop, and one for each step would cost 20 times as much as the step. So a run proceeds in short
 * slices, each with a far longer timeout. Slices don't affect the result, unless a single step takes that long.
 */
const sliceMs = 100;
const maxSliceEvents = 4_096;
const timeoutSeconds = 10;
/** With less CPU time than this in a slice that timed out, dsys itself wasn't running. */
const leastCpuSeconds = 1;

const timed = once((): ((action: () => void) => void) => {
  const context = createContext({ action: null });
  const script = new Script('action()');
  return (action) => {
    context.action = action;
    try {
      script.runInContext(context, { timeout: timeoutSeconds * 1_000, displayErrors: false });
    } finally {
      context.action = null;
    }
  };
});

/** Runs a kernel whose nodes include programs. Returns false if the timeout was due to a suspension of dsys, and `mayRepeat` is set. */
export function supervise(kernel: Kernel, mayRepeat: boolean): boolean {
  let cpuBefore = process.cpuUsage();
  const onSlice = (): void => {
    cpuBefore = process.cpuUsage();
  };
  const nodes = kernel.hosts.flatMap(({ instances }) => instances.filter((instance) => instance instanceof ProgramNode));
  try {
    watchingRejections(() => runInSlices(kernel, nodes, onSlice));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    const { user, system } = process.cpuUsage(cpuBefore);
    if (mayRepeat && user + system < leastCpuSeconds * 1e6) return false;
    const caught = nodes.find(({ failure }) => failure !== null)?.failure;
    kernel.fail(caught ?? new ProgramFailure('loops', `the program computed for ${timeoutSeconds} s without waiting for input or a timer`));
  } finally {
    for (const node of nodes) node.stop();
  }
  return true;
}

function runInSlices(kernel: Kernel, nodes: readonly ProgramNode[], onSlice: () => void): void {
  let sliceEnd = 0;
  for (const node of nodes) {
    node.onStep = () => {
      if (performance.now() > sliceEnd) kernel.pauseAt = kernel.steps;
    };
  }
  do {
    onSlice();
    sliceEnd = performance.now() + sliceMs;
    kernel.pauseAt = kernel.steps + maxSliceEvents;
    timed()(() => kernel.run());
  } while (kernel.error === null && kernel.steps === kernel.pauseAt);
}
