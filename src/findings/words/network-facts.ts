import {
  counted,
  formatApart,
  formatBandwidth,
  formatCount,
  formatHops,
  formatRatio,
  formatShare,
  formatShareDown,
  formatSize,
  formatTime,
  roundTo,
} from '../../base/units.ts';
import type { NetworkFact } from '../explanation/network-facts.ts';
import type { FactTable } from './grammar.ts';
import { agree, listNames, quote } from './grammar.ts';

export const networkFacts: FactTable<NetworkFact> = {
  split: {
    sentence({ sizes, names, unreached }) {
      if (unreached) return `${listNames(names)} can't reach ${listNames(unreached)}`;
      const [largest = 0] = sizes;
      if (sizes.length > 2 && largest === 1) return `all ${counted(sizes.length, 'node')} are cut off from each other`;
      const others = `the other ${agree(largest, 'node', counted(largest, 'node'))}`;
      const parts = sizes.length > 2 ? `, in ${counted(sizes.length - 1, 'part')}` : '';
      return `${listNames(names)} ${agree(names, 'is', 'are')} cut off from ${others}${parts}`;
    },
  },
  'no-side': { sentence: ({ name }) => `no side has everything that ${quote(name)} needs` },
  'no-path': { sentence: ({ from, to }) => `${listNames(from)} can't reach ${to.length === 0 ? 'the other members' : listNames(to)}` },
  'lost-relay': {
    sentence: ({ from, to, relay }) => `the route from ${quote(from)} to ${quote(to)} crosses ${quote(relay)}, which fails`,
  },
  targets: { sentence: ({ from, names, areFaulty }) => `${quote(from)} calls only ${areFaulty ? 'these nodes' : listNames(names)}` },
  'idle-targets': {
    sentence: ({ name, names }) => `${listNames(names)} ${agree(names, 'is', 'are')} up, but cut off from what ${quote(name)} needs`,
  },
  'dead-route': {
    sentence({ from, to, ends, cause }) {
      const route = `the route from ${quote(from)} to ${quote(to)}`;
      const link = `link ${quote(ends.join(' -- '))}`;
      if (cause === 'omission') return `${route} crosses ${quote(ends[1])}, which stays up but drops messages`;
      if (cause === 'hold') return `${route} takes ${link}, which holds messages`;
      return `${route} still takes ${link}, whose \`reroute\` is ${formatTime(cause.reroute)}`;
    },
  },
  'lossy-link': {
    sentence({ ends, share }) {
      const link = ends.length > 1 ? `link ${quote(ends.join(' -- '))}` : `the link of ${listNames(ends)} to its callers`;
      return `${link} loses ${share >= 1 ? 'all' : formatShare(share)} of its messages`;
    },
  },
  disconnected: { sentence: () => "it needs every member to reach every other, and some can't" },
  nat: { sentence: () => "nodes behind NAT can't dial each other" },
  'no-carrier': {
    sentence({ names, carriers }) {
      if (carriers === 'none') return 'its messages cross only one link';
      if (carriers === 'members')
        return `only members pass its messages on, and ${listNames(names)} ${agree(names, "isn't one", "aren't")}`;
      return `a path leads through ${listNames(names)}, which ${agree(names, "doesn't", "don't")} forward`;
    },
  },
  'doubtful-relay': {
    sentence({ name, doubt }) {
      if (doubt.kind === 'job') return `${quote(name)} runs ${quote(doubt.name)}, and servers usually forward nothing`;
      return `only members or routers pass them on, but ${quote(name)} may be neither`;
    },
  },
  'one-way': { sentence: () => 'some links between members go only one way, so a flood has no fixed number of messages' },
  unhealed: { sentence: () => 'a partition can last forever' },
  'connected-share': {
    sentence: ({ share, limit }) =>
      `only ${formatShareDown(share)} of the working nodes stay connected${limit === null ? '' : `, and the goal is ${formatRatio(limit)}`}`,
  },
  'random-share': { sentence: ({ share }) => `after as many crashes at random, about ${Math.floor(100 * share)}% stay connected` },
  'too-far': {
    sentence({ names, distance, limit, unit }) {
      const [apart, most] = formatApart(distance, limit ?? distance, unit === 'hops' ? formatHops : formatTime);
      return `${names.length === 0 ? 'nodes' : listNames(names)} are ${apart} apart${limit === null ? '' : `, and the goal is ${most}`}`;
    },
  },
  draws: {
    sentence: ({ misses, total, risk }) =>
      `that happens in ${formatCount(misses)} of ${counted(total, 'trial')} with random faults${risk === null ? '' : `, and \`risk\` allows ${formatRatio(risk)}`}`,
  },
  'other-cuts': { sentence: ({ count, noun }) => `${counted(count, `other ${noun}`)} can split it too` },
  'spread-time': {
    sentence: ({ event, share, takes, limit }) =>
      `${quote(event)} takes about ${formatTime(takes, 2)} to reach ${formatRatio(share)} of the members${limit === null ? '' : `, and the goal is ${formatTime(limit)}`}`,
  },
  'spread-margin': {
    sentence: ({ low, high, isOpen }) =>
      `the estimate's margin, ${formatTime(low)} to ${formatTime(high)}, ${isOpen ? 'includes the goal, so only a run can decide' : 'meets the goal'}`,
  },
  'spread-uplink': {
    sentence: ({ name, uplink, needed }) =>
      `${quote(name)} has an \`uplink\` of ${formatBandwidth(uplink)}, and needs about ${formatBandwidth(needed)}`,
  },
  'spread-upload': { sentence: ({ bytes }) => `each node uploads about ${formatSize(roundTo(bytes, 2))}` },
  'spread-repeats': {
    sentence: ({ event, share }) => `about ${formatShare(share, 2)} of the ${quote(event)} events repeat a value that is still spreading`,
  },
};
