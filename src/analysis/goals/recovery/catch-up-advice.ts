import { formatTime } from '../../../base/units.ts';
import type { CatchUp } from '../../../language/model/service.ts';

/** Null if the standby has nothing to fetch. */
export function adviseOnCatchUp(name: string, catchUp: CatchUp | undefined): string | null {
  if (catchUp === undefined || catchUp.time === 0) return null;
  const { lag, partition, time } = catchUp;
  if (partition === Infinity)
    return `\`${name}\` may never catch up, because a partition has no end. Say how long it lasts, as in \`partition with (for: 1min)\`.`;
  const behind = `${formatTime(lag + partition)}${partition > 0 ? ', including the longest partition' : ''}`;
  const remedies = [...(lag > 0 ? ['lower its `lag`'] : []), ...(partition > 0 ? ['end partitions sooner'] : []), 'raise its `catch_up`'];
  return `\`${name}\` needs ${formatTime(time)} to fetch the last ${behind}. To be back sooner, ${remedies.join(', ')} or lower its \`failover\`. Or raise the \`rto\`.`;
}
