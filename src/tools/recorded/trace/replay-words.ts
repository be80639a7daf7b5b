import { listed } from '../../../base/units.ts';
import type { LogLine } from './log.ts';

export const verbs: Readonly<Record<LogLine['event'], string>> = {
  start: 'starts',
  crash: 'crashes',
  recover: 'recovers',
  receive: 'receives',
  send: 'sends',
  timeout: 'times out',
  call: 'is called',
  reply: 'answers',
};

export function differenceText({ node, event, message }: LogLine, differences: readonly string[]): string {
  const object = event === 'send' || event === 'receive' ? ` ${message}` : '';
  return `after ${node} ${verbs[event]}${object}, ${differences.join(', and ')}`;
}

export const skippedInvariants = "the invariants after steps that leave a node's state ambiguous; log more of the `state`";

/** The names of the members, by the kind of lines that their logs lack. */
type MissingLines = Readonly<Record<'steps' | 'sends' | 'lastSends' | 'replies', readonly string[]>>;

export function gapTexts({ steps, sends, lastSends, replies }: MissingLines): string[] {
  return [
    ...(steps.length > 0 ? [`the state and messages of ${listed(steps)}, whose steps aren't in the log`] : []),
    ...(sends.length > 0 ? [`the messages sent by ${listed(sends)}, whose log has no \`send\` lines`] : []),
    ...(lastSends.length > 0 ? [`the messages of the last step of ${listed(lastSends)}, because \`send\` lines are missing`] : []),
    ...(replies.length > 0 ? [`some replies of ${listed(replies)}, because \`reply\` lines are missing`] : []),
  ];
}
