import type { Strip } from '../../../../output/editor-api/call-counts.ts';
import type { SpanLane } from './head.tsx';

/** A lane for each service that is down at some time, and for each operation whose callers get no answer. */
export function listOutageLanes(strips: readonly Strip[]): SpanLane[] {
  return strips
    .filter(({ outages }) => outages.length > 0)
    .map(({ name, shows, outages }): SpanLane => {
      const texts = [shows === 'service' ? 'down' : 'no answer'];
      return { name, kind: 'outage', spans: outages.map(({ from, to }) => ({ from, to, texts })) };
    });
}
