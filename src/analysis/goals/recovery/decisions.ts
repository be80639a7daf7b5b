import { durationLiteral, formatDuration } from '../../../base/units.ts';
import type { Backup } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { backupMoves } from '../../fixes/backup-moves.ts';
import { literalOf, type Value } from '../../fixes/values.ts';
import type { GoalDecision } from '../../scorecard/goal-kind.ts';
import { isOrdinaryInterval } from './obstacles.ts';

/** How often each backup is taken, and where it is kept. */
export function listBackupDecisions(code: SystemCode, system: System): GoalDecision[] {
  return (system.backups ?? []).flatMap((backup, index) => [
    () => listIntervals(code, system, backup, index),
    () => backupMoves(system, backup),
  ]);
}

function listIntervals(code: SystemCode, system: System, backup: Backup, index: number): Value[] {
  const { name, every } = backup;
  const written = literalOf(code.backups?.[index]?.attributes ?? [], 'every');
  const goals = system.services.flatMap(({ survives = [] }) => survives.flatMap(({ rpo }) => rpo || []));
  // A backup of a standby also lacks what the standby lags behind.
  const intervals = [...new Set(goals.flatMap((rpo) => [rpo, rpo / 2]))].filter((each) => each < every).sort((a, b) => b - a);
  const oftener = (interval: number): Value[] => {
    const title = `Take the backup \`${name}\` every ${formatDuration(interval)} instead of every ${formatDuration(every)}`;
    const isProposal = !isOrdinaryInterval(interval, backup.restore);
    return written ? [{ title, cost: 1, isProposal, edits: [{ span: written.span, text: durationLiteral(interval) }] }] : [];
  };
  return intervals.flatMap(oftener);
}
