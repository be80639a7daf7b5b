import { formatTime } from '../../../../base/units.ts';
import type { Strip } from '../../../../output/editor-api/call-counts.ts';
import type { SpanLane } from './head.tsx';

/** A lane for each service that is down at some time, and for each operation whose callers get no answer. */
export function listOutageLanes(strips: readonly Strip[], needsNames: boolean): SpanLane[] {
  return strips
    .filter(({ outages }) => outages.length > 0)
    .map(({ name, shows, outages }): SpanLane => {
      const state = shows === 'service' ? 'down' : 'no answer';
      const spans = outages.map(({ from, to }) => {
        const time = formatTime(to - from);
        return { from, to, texts: needsNames ? [`${state} for ${time}`, state] : [time] };
      });
      return { name: needsNames ? name : state, kind: 'outage', spans };
    });
}
