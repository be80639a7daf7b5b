import { formatDuration } from '../../base/units.ts';
import { ifDecided } from '../../base/work.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Facts } from '../facts/facts.ts';
import { slowest } from '../facts/slowest.ts';
import { pathWords } from './path-words.ts';

/** The probability with which a message between members may exceed the reported time. */
const tail = 0.001;

/** A note on the latency that a delay bound must cover: "Messages from `a` to `b` take up to 250ms: …". Empty if it is unknown. */
export function slowestNotes(facts: Facts): string[] {
  const { system, deployment } = facts;
  const found = ifDecided(() => slowest(system, deployment, 'message', tail, facts.work()));
  if (!found?.delay) return [];
  const [from, to] = nodeNames(system, [found.from, found.to]);
  const path = ifDecided(() => pathWords(facts.carried, found.from, found.to, facts.work()));
  return path === null ? [] : [`Messages from \`${from}\` to \`${to}\` take up to ${formatDuration(found.time)} (99.9%): ${path}.`];
}
