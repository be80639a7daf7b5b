import type { Span } from '../../../base/source.ts';
import { describeUnread, type Unread } from '../../../base/unread.ts';
import type { Elaboration } from './context.ts';

/** Adds a note for each part of a data file that the system lacks. `report` would keep only one finding for the span. */
export function noteUnread(path: string, parts: readonly Unread[], span: Span, context: Elaboration): void {
  for (const part of parts) context.findings.push({ code: 'DS1284', severity: 'information', span, ...describeUnread(path, part) });
}
