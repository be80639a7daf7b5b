import { describeUnread } from '../../../base/unread.ts';
import type { ExpandContext } from './context.ts';

/** DS1284: the parts of maps and traffic files that the system lacks. */
export function reportUnread(context: ExpandContext): void {
  const { groups, demands = [] } = context.code;
  const files = [...groups.flatMap(({ map }) => map ?? []), ...demands.flatMap((line) => ('table' in line ? line : []))];
  for (const { path, span, unread } of files) {
    for (const part of unread) {
      const { message, ...advice } = describeUnread(path, part);
      context.report('DS1284', 'information', span, message, advice);
    }
  }
}
