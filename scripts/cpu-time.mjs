// CPU time in seconds, which depends less on a machine's other work than the clock does. Only Linux tells that of other processes.
import { existsSync, readdirSync, readFileSync } from 'node:fs';

const hasProc = existsSync('/proc/self/stat');
const ticksPerSecond = 100;

/** Of the children that this process has waited for. */
export function measureEndedChildren() {
  return hasProc ? readStat(process.pid).endedChildren : 0;
}

/** Of this process and all its descendants, whether they still run or not. */
export function measureProcessTree() {
  if (!hasProc) {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  }
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  const stats = pids.map(readStat).filter(Boolean);
  const tree = stats.filter(({ pid }) => pid === process.pid);
  for (const { pid } of tree) tree.push(...stats.filter(({ parent }) => parent === pid));
  return tree.reduce((total, { own, endedChildren }) => total + own + endedChildren, 0);
}

/** Undefined if the process is gone. proc_pid_stat(5) describes the fields. */
function readStat(pid) {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const afterName = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const field = (number) => Number(afterName[number - 3]);
    return {
      pid,
      parent: field(4),
      own: (field(14) + field(15)) / ticksPerSecond,
      endedChildren: (field(16) + field(17)) / ticksPerSecond,
    };
  } catch {
    return undefined;
  }
}
