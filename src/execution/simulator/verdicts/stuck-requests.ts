import { formatCount, formatDuration } from '../../../base/units.ts';
import type { SeedOutcome } from '../scenario-setup.ts';

const stillWaiting: string = 'some of its requests were answered, but others still wait at the end of the run';

/** Who still waits for a `leads_to` property, in the first seed that leaves it open for that reason. Undefined if no seed does. */
export function stuckRequestsText(outcomes: readonly SeedOutcome[], deployment: number, property: string): string | undefined {
  for (const { stuck, result } of outcomes) {
    const found = stuck?.find((each) => each.deployment === deployment && each.property === property);
    if (!found) continue;
    const { binding, count, since, deadline } = found;
    const request = binding === '' ? 'a request' : `the request for ${binding}`;
    const others = count > 1 ? `, and ${formatCount(count - 1)} more ${count > 2 ? 'are' : 'is'} open` : '';
    const waiting = `in seed ${result.seed}, ${request} has waited for ${formatDuration(result.end - since)}${others}`;
    return `${stillWaiting}; ${waiting}; to decide it, raise \`duration\` to at least ${formatDuration(Math.ceil(deadline / 1e9) * 1e9)}`;
  }
  return undefined;
}
