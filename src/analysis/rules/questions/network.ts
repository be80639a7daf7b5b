import { BoundedMemo } from '../../../base/memo.ts';
import { counted, formatNumber, formatRatio } from '../../../base/units.ts';
import type { networkQuestions } from '../../../language/model/builtins/questions.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { eccentricity } from '../../../theory/graphs/eccentricity.ts';
import { flooding } from '../../../theory/graphs/flooding.ts';
import {
  distinctPeers,
  type Gossip,
  gossipReach,
  gossipRounds,
  type Likelihood,
  maxExactNodes,
  randomConnectivity,
} from '../../../theory/graphs/random-graph.ts';
import type { Facts } from '../../facts/facts.ts';
import { findGossipMiss } from '../../facts/gossip-miss.ts';
import { lossInARow } from '../../facts/message-loss.ts';
import { type Answer, type Answerer, type AskedQuestion, NoAnswer, nodesAt, type Refutation } from './answer.ts';
import { amountAt, numberAt } from './numbers.ts';

/** The implementations of the questions that `network-questions.ts` declares. */
export const networkAnswerers: Readonly<Record<keyof typeof networkQuestions, Answerer>> = {
  eccentricity: eccentricityAsked,
  least_links: leastLinksAsked,
  random_connectivity: randomConnectivityAsked,
  gossip_reach: gossipReachAsked,
  gossip_miss: gossipMissAsked,
  gossip_rounds: gossipRoundsAsked,
  flood_messages: floodMessagesAsked,
  loss_in_a_row: (asked) => ({ value: lossInARow(asked.facts, numberAt(asked, 0, 'messages')) }),
};

function eccentricityAsked(asked: AskedQuestion): Answer {
  const { facts } = asked;
  const { system, deployment } = facts;
  const node = numberAt(asked, 0, 'node');
  const found = eccentricity(facts.graph, node, deployment.members, facts.work());
  const name = system.nodes[node]?.name ?? `node ${node}`;
  if (found.unreached.length > 0) {
    const unreached = nodeNames(system, found.unreached);
    throw new NoAnswer({
      ...cutOff,
      fact: { kind: 'no-path', from: [name], to: unreached },
      short: "some members can't be reached",
      witness: { kind: 'cut', nodes: [], sides: [[name], unreached] },
    });
  }
  return {
    value: found.hops,
    remarks: found.farthest < 0 ? [] : [`\`${system.nodes[found.farthest]?.name}\` is ${counted(found.hops, 'hop')} from \`${name}\`.`],
  };
}

function leastLinksAsked(asked: AskedQuestion): Answer {
  const { graph } = asked.facts;
  const to = new Set(nodesAt(asked, 1));
  const countLinks = (node: number): number => new Set([node, ...graph.out[node]!].filter((other) => to.has(other))).size;
  return { value: graph.complete ? to.size : nodesAt(asked, 0).reduce((least, node) => Math.min(least, countLinks(node)), to.size) };
}

const cutOff: Omit<Refutation, 'fact' | 'short'> = {
  code: 'DS3005',
  help: 'Add links until every member can be reached.',
};

const likelihoods = new BoundedMemo<Likelihood>();

function randomConnectivityAsked(asked: AskedQuestion): Answer {
  const degree = amountAt(asked, 0, 'degree', false, formatNumber);
  const n = asked.facts.deployment.members.length;
  const { value, method } = likelihoods.get(`graph ${n} ${degree}`, asked.facts.work(), (work) => randomConnectivity(n, degree, work));
  return {
    value,
    remarks: [
      `A random graph of ${counted(n, 'node')} with ${formatNumber(degree)} neighbors each on average is connected with a probability of ${formatRatio(value)}${
        method === 'exact'
          ? ' (exact: Gilbert 1959)'
          : ` (the limit e^(−e^(−c)) of Erdős & Rényi 1959, because there are more than ${maxExactNodes} members)`
      }. Links are assumed to be independent. The links in the file don't matter here.`,
    ],
  };
}

function gossipReachAsked(asked: AskedQuestion): Answer {
  const { facts } = asked;
  const members = facts.deployment.members.length;
  const rounds = Math.max(1, Number(asked.values[1] ?? 1));
  const loss = asked.values[1] === undefined ? 0 : Number(facts.given('message_loss'));
  const fanout = distinctPeers(members, (1 - loss) * amountAt(asked, 0, 'fanout', false, formatNumber), rounds);
  const failed = failedOf(facts);
  const exact = rounds === 1 && loss === 0 ? ' (exact)' : '';
  const gossip: Gossip = { members, failed, fanout };
  const { value, method } = likelihoods.get(`gossip ${members} ${failed} ${fanout}`, facts.work(), (work) => gossipReach(gossip, work));
  return {
    value,
    remarks: [
      `With ${failed === 0 ? 'no members' : `${failed} of ${counted(members, 'member')}`} failed, a rumor reaches all the others with a probability of ${formatRatio(value)}${
        method === 'exact' ? exact : ' (the limit e^(−e^(−c)) of Kermarrec, Massoulié & Ganesh 2003)'
      }. Each member tells ${formatNumber(fanout)} random others ${rounds === 1 ? 'once' : `in ${rounds} rounds`}, ${loss === 0 ? 'and no message is lost' : 'not counting lost messages'}.`,
    ],
  };
}

function gossipMissAsked(asked: AskedQuestion): Answer {
  const [fanout, share, rounds] = ['fanout', 'share', 'rounds'].map((name, at) => Math.max(0, numberAt(asked, at, name)));
  return { value: findGossipMiss(asked.facts, { fanout: fanout!, share: share!, rounds: rounds! }) };
}

function failedOf(facts: Facts): number {
  return facts.quantity('faulty')?.value ?? 0;
}

function gossipRoundsAsked({ facts }: AskedQuestion): Answer {
  const n = facts.deployment.members.length;
  return {
    value: gossipRounds(n),
    remarks: [
      `Push gossip takes about ⌈log₂ ${n} + ln ${n}⌉ rounds with high probability (Pittel 1987). No number of rounds makes it certain.`,
    ],
  };
}

function floodMessagesAsked({ facts }: AskedQuestion): Answer {
  const { system, deployment } = facts;
  const found = flooding(facts.graph, deployment.members);
  if (found.kind === 'messages') {
    return {
      value: found.messages,
      remarks: [
        `A flood over ${counted(found.links, 'link')} between ${counted(deployment.members.length, 'member')} takes 2|E| − n + 1 = ${counted(found.messages, 'message')}.`,
      ],
    };
  }
  if (found.kind === 'one-way') {
    throw new NoAnswer({
      ...cutOff,
      fact: { kind: 'one-way' },
      short: 'links go one way',
      help: 'Make the links go both ways (`--`), or count messages in a scenario (`messages_per`).',
    });
  }
  const reached = nodeNames(system, found.reached);
  throw new NoAnswer({
    ...cutOff,
    fact: { kind: 'no-path', from: reached, to: [] },
    short: "the links between members don't connect them all",
    help: 'Link the members to each other, or run the protocol on the nodes between them too.',
  });
}
