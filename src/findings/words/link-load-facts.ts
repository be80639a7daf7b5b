import { counted, formatApart, formatBandwidth, formatDuration, formatShare, formatSize, listed } from '../../base/units.ts';
import type { LinkLoadFact } from '../explanation/link-load-facts.ts';
import { agree, type FactTable, listNames, quote } from './grammar.ts';

export const linkLoadFacts: FactTable<LinkLoadFact> = {
  detour: {
    sentence: ({ failed, rate, via }) =>
      `without ${listed(failed, failed.length > 2 ? 1 : 2)}, ${formatBandwidth(rate)} ${via.length > 0 ? `take the detour through ${listNames(via)}` : 'move to another link'}`,
  },
  'link-load': {
    sentence({ line, names, offered, capacity, limit }) {
      const [share, goal] = formatApart(offered / capacity, limit ?? 1, formatShare);
      const shown = listed(names, names.length > 2 || line !== 'link' ? 1 : 2);
      const subject = line === 'link' ? shown : `the ${agree(names, line, `${line}s`)} of ${shown}`;
      const load = `${formatBandwidth(offered)} of ${formatBandwidth(capacity)}`;
      return `${subject} ${agree(names, 'is', 'are')} at ${share} (${load})${limit === null ? '' : `, and the goal is ${goal}`}`;
    },
  },
  'no-route': {
    sentence: ({ from, to, rate, total }) =>
      total > rate
        ? `${formatBandwidth(total)} have no route, including ${formatBandwidth(rate)} from ${quote(from)} to ${quote(to)}`
        : `the ${formatBandwidth(rate)} from ${quote(from)} to ${quote(to)} have no route`,
  },
  'slow-transfer': {
    sentence: ({ sender, bytes, time, copies, uplink }) =>
      copies === null
        ? `even on the fastest paths, ${formatSize(bytes)} from ${quote(sender)} take ${formatDuration(time)} to reach enough members`
        : `${quote(sender)} needs ${formatDuration(time)} to send ${counted(copies, 'copy', 'copies')} of ${formatSize(bytes)} over its uplink of ${formatBandwidth(uplink)}`,
  },
  'full-uplink': {
    sentence: ({ name, capacity, backlog }) =>
      `the uplink of ${quote(name)} is full: at ${formatBandwidth(capacity)}, its queue takes ${formatDuration(backlog)} to send`,
  },
  'load-met': { sentence: ({ name, utilization }) => `the goal is met under ${quote(name)}, with ${formatShare(utilization)}` },
  'other-misses': {
    sentence: ({ count, noun }) =>
      `${counted(count, `other ${noun}`, noun === 'crash' ? 'other crashes' : `other ${noun}s`)} ${agree(count, 'misses', 'miss')} the goal too`,
  },
};
