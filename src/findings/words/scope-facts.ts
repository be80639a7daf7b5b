import { counted, enumerated, formatBandwidth, formatCount, listed } from '../../base/units.ts';
import type { ScopeFact } from '../explanation/scope-facts.ts';
import type { FactTable } from './grammar.ts';
import { agree, listNames, quote } from './grammar.ts';

export const scopeFacts: FactTable<ScopeFact> = {
  placement: {
    sentence: ({ name, count, total, zones }) =>
      `${quote(name)} ${total === 1 ? 'is' : `has ${formatCount(count)} of ${counted(total, 'node')}`} in ${listNames(zones)}`,
    label({ name, count, total, zones }) {
      if (total === 1) return `${quote(name)} is in ${listNames(zones)}`;
      if (count === total) return `${total === 2 ? 'both nodes' : `all ${counted(total, 'node')}`} are in ${listNames(zones)}`;
      return `${formatCount(count)} of the ${counted(total, 'node')} ${agree(count, 'is', 'are')} in ${listNames(zones)}`;
    },
  },
  'single-points': {
    sentence: ({ names }) => `${listed(names, 4)} ${agree(names, 'is a single point', 'are single points')} of failure too`,
  },
  'also-lacks': { sentence: ({ name, names }) => `${quote(name)} also needs ${listNames(names)}, of which too few are left` },
  affected: { sentence: ({ names }) => `this also affects ${listed(names)}` },
  'layers-above': { sentence: ({ name, names }) => `${listed(names)} ${agree(names, 'runs', 'run')} over ${quote(name)}` },
  callers: {
    sentence: ({ names, clients }) =>
      `that puts the ${agree(names, 'workload', 'workloads')} ${listNames(names)}${clients.length > 0 ? ` on ${listNames(clients)}` : ''} at risk`,
  },
  carried: { sentence: ({ from, to, rate }) => `this affects ${formatBandwidth(rate)} from ${quote(from)} to ${quote(to)}, for example` },
  'other-models': { sentence: ({ names, isMet }) => `${isMet ? 'the goal is met' : 'it also happens'} under ${listed(names)}` },
  'other-steps': {
    sentence: ({ numbers }) =>
      `${agree(numbers, 'step', 'steps')} ${enumerated(numbers.map(String))} of this line ${agree(numbers, 'is', 'are')} exposed too`,
  },
  'more-causes': { sentence: ({ count }) => `it has ${counted(count, 'more cause')}` },
  'partly-accepted': {
    sentence: ({ accepted, open }) =>
      `${listed(accepted)} ${agree(accepted, 'is', 'are')} accepted, but ${listed(open)} ${agree(open, "isn't", "aren't")}`,
  },
  'planned-outage': { sentence: () => 'this step causes an outage even if nothing else fails, which `accept stops` does not cover' },
  unmodelled: { sentence: () => 'no fault model allows this, but a power cut or a bad rollout can cause it' },
};
