import { counted, formatDuration, formatNumber, formatRate, formatRoundedRate, formatWholeShare, roundTo } from '../../../base/units.ts';
import { ifDecided, OutOfWork, Work } from '../../../base/work.ts';
import { declaredScaling } from '../../../language/model/declared-scaling.ts';
import { mean } from '../../../language/model/distributions.ts';
import { isMet } from '../../../language/model/quorum-values.ts';
import { meanNumber } from '../../../theory/probability/queueing.ts';
import { type Estimate, flowProfile, type OperationFlow, operationFlow } from '../../facts/cost/index.ts';
import { hasLoad, type LineLoad, meanLatency, type NodeLoad, type SystemLoad, systemLoad, waits } from '../../facts/load.ts';
import { type Outage, worstOutages } from '../../facts/outage.ts';
import { amdahl, amdahlLimit, gustafson, peak, peakMembers, relativeCapacity, scalingOf } from '../../facts/scaling.ts';
import { arithmetic, callName, lineName, nodeName } from '../../wording/capacity-words.ts';
import { deploymentName, faultPhrase } from '../../wording/words.ts';
import type { CardData, CardRow, CardSection, CardSubject } from './section.ts';
import { finite } from './section.ts';

/** The maximum number of busiest nodes to name. */
const maxNamed = 3;
/** The minimum utilization at which a node appears in the headline, or a link gets a row. */
const minUtilisation = 0.005;

/** The section on the cost of a deployment's operations, the utilization of its members under the workloads, and its scalability. */
export function capacity(subject: CardSubject): CardSection | null {
  const { system, shouldStop } = subject;
  const flow = flowRows(subject);
  const loaded = hasLoad(system) && calls(subject);
  const load = loaded ? systemLoad(system, { effort: 3, shouldStop }) : null;
  const isUnknown = load?.unknown.includes(subject.deployment.index) ?? false;
  const nodes = load === null || isUnknown ? [] : subject.facts.membersByLoad(load);
  const rows = [...flow, ...(load === null ? [] : loadRows(subject, load, nodes)), ...scalingRows(subject)];
  if (rows.length === 0) return null;
  const [first] = nodes;
  return {
    id: 'capacity',
    title: 'Cost and capacity',
    rows,
    assumptions: [
      'Messages and delays are counted in a reference run: no faults, everything started, one call at a time, and every message takes its mean time. The ranges hold in every run without faults.',
      ...(load === null
        ? []
        : [
            'A worker serves one message at a time, each for its `cpu`. Messages arrive at random (Poisson), and none is lost.',
            'After an outage, all calls go to the remaining targets.',
          ]),
    ],
    sources: [
      ...(load === null ? [] : ['Pollaczek 1930, Khinchine 1932 (M/G/1)', 'Little 1961', 'Denning & Buzen 1978, operational laws']),
      ...(scalingOf(system, subject.deployment) === null ? [] : ['Amdahl 1967', 'Gunther 1993, universal scalability law']),
    ],
    ...(first === undefined || first.utilisation < minUtilisation
      ? {}
      : { headline: `busiest node ${formatWholeShare(first.utilisation)} busy` }),
  };
}

/** The work limit for one deployment's message flow, about 100,000 messages. It ignores `effort`, since runaway code never ends. */
function flowWork({ shouldStop }: CardSubject): Work {
  return new Work(40_000_000, shouldStop);
}

function calls({ system, deployment }: CardSubject): boolean {
  return system.workloads.some((workload) => workload.calls.some((call) => call.deployment === deployment.index));
}

// ---- messages and delays ------------------------------------------------------------------------------------------------

function flowRows(subject: CardSubject): CardRow[] {
  const { system, deployment } = subject;
  const rows: CardRow[] = [];
  try {
    for (const { name } of system.protocols[deployment.protocol]?.operations ?? []) {
      const flow = operationFlow(system, deployment, name, { work: flowWork(subject) });
      if (flow !== null) rows.push(operationRow(flow));
    }
    const background = flowProfile(system, deployment, { work: flowWork(subject) })?.background;
    if (background !== undefined && background.total > 0) {
      rows.push({
        label: 'with no calls',
        value: `${amount(background.total, 'message')} a second`,
        notes: [`${background.messages.map(({ kind, rate }) => `\`${kind}\` ${formatRate(roundTo(rate, 3))}`).join(', ')}.`],
        data: {
          perSecond: background.total,
          messages: background.messages.map(({ kind, rate, bytes }) => ({ kind, perSecond: rate, bytes })),
        },
      });
    }
  } catch (error) {
    // Rows are omitted if there are too many messages to follow.
    if (!(error instanceof OutOfWork)) throw error;
  }
  return rows;
}

function operationRow({ operation, isKnown, messages, total, delays, latency }: OperationFlow): CardRow {
  if (!isKnown) {
    return {
      label: `\`${operation}\``,
      value: 'cost unknown: no call is answered in the reference run',
      notes: describeRanges(total, null),
      data: { operation, messages: [], total: { ...estimateData(total), expected: null }, delays: null, latency: null },
    };
  }
  const times = [
    ...(delays === null ? [] : [amount(delays.expected, 'message delay')]),
    ...(latency === null ? [] : [formatDuration(latency)]),
  ];
  const answer = times.length === 0 ? 'no answer' : `answered after ${times.join(', ')}`;
  const kinds = messages.map(({ kind, expected, from, to }) => `\`${kind}\` ${rounded(expected)} (${from} to ${to})`);
  return {
    label: `\`${operation}\``,
    value: `${amount(total.expected, 'message')}, ${answer}`,
    notes: [...(kinds.length === 0 ? [] : [`${kinds.join(', ')}.`]), ...describeRanges(total, delays)],
    data: {
      operation,
      messages: messages.map(({ kind, from, to, bytes, ...estimate }) => ({ kind, from, to, bytes, ...estimateData(estimate) })),
      total: estimateData(total),
      delays: delays === null ? null : estimateData(delays),
      latency,
    },
  };
}

function describeRanges(total: Estimate, delays: Estimate | null): string[] {
  if (total.least === 0 && total.most === Infinity) return [];
  return [`In any run without faults: ${range(total, 'message')}${delays === null ? '' : `, ${range(delays, 'delay')}`}.`];
}

function range({ least, most }: Estimate, noun: string): string {
  if (!Number.isFinite(most)) return least === 0 ? `any number of ${noun}s` : `at least ${amount(least, noun)}`;
  return least === most ? `exactly ${amount(least, noun)}` : `${rounded(least)} to ${amount(most, noun)}`;
}

/** "1 message", "5.33 messages" */
function amount(value: number, noun: string): string {
  return counted(roundTo(value, 3), noun);
}

function estimateData({ least, expected, most }: Estimate): { readonly [name: string]: CardData } {
  return { least, expected, most: Number.isFinite(most) ? most : null };
}

// ---- load ---------------------------------------------------------------------------------------------------------------

function loadRows(subject: CardSubject, load: SystemLoad, nodes: readonly NodeLoad[]): CardRow[] {
  const { system, deployment, model, effort, shouldStop } = subject;
  if (load.unknown.includes(deployment.index)) {
    return [{ label: 'busiest members', value: "unknown: the reference run doesn't show what a call costs", data: null }];
  }
  const rows: CardRow[] = [];
  const [worst] = nodes;
  if (worst !== undefined && worst.utilisation > 0) {
    const balanced = worst.isBalanced ? ['Calls prefer less busy members, so these are the shares near saturation.'] : [];
    const { readers } = declaredScaling(system, deployment);
    const reading = readers === null ? [] : ['This assumes full batches. Readers that keep up fetch smaller ones, and are busier.'];
    rows.push({
      label: 'busiest members',
      value: named(subject, nodes),
      notes: [`${nodeName(system, worst.node)}: ${arithmetic(worst, load)}.`, ...balanced, ...reading],
      data: nodes.slice(0, maxNamed).map((node) => nodeData(subject, node)),
    });
  }
  const lines = load.lines().filter(({ from, to }) => deployment.members.includes(from) || deployment.members.includes(to));
  if (lines[0] !== undefined && lines[0].utilisation >= minUtilisation) rows.push(lineRow(subject, lines[0]));
  rows.push(
    ...cacheRows(subject, load),
    ...ceilingRows(subject, load),
    ...latencyRows(subject, load),
    ...headroomRows(subject, load, nodes, lines),
  );
  const outages = model === null ? [] : worstOutages(system, model, effort, shouldStop).filter(({ of }) => of.length > 0);
  const outage = outages.find(({ of }) => of.some((nodes) => nodes.includes(worst?.node ?? -1))) ?? outages[0];
  if (outage !== undefined && worst !== undefined) rows.push(...outageRows(subject, outage));
  return [...rows, ...slowRows(subject, nodes)];
}

function named({ system }: CardSubject, nodes: readonly NodeLoad[]): string {
  const [first] = nodes;
  const alike = nodes.filter(({ utilisation }) => Math.abs(utilisation - (first?.utilisation ?? 0)) < 0.005);
  if (alike.length === nodes.length && nodes.length > 1)
    return `${nodes.length === 2 ? 'both' : `all ${nodes.length}`} about ${formatWholeShare(first?.utilisation ?? 0)} busy`;
  const parts = nodes.slice(0, maxNamed).map((load) => `${nodeName(system, load.node)} ${busyText(load)}`);
  return nodes.length > maxNamed ? `${parts.join(', ')}, ${nodes.length - maxNamed} others less busy` : parts.join(', ');
}

function busyText({ utilisation, margin, isBalanced }: NodeLoad): string {
  return `${margin > 0 || isBalanced ? 'about ' : ''}${formatWholeShare(utilisation)}`;
}

/** The hit rate of each cached call, and the load while the caches are empty. */
function cacheRows(subject: CardSubject, load: SystemLoad): CardRow[] {
  const cached = load.calls.filter(({ call, profile }) => call.deployment === subject.deployment.index && profile?.isCached);
  const rows = cached.map(
    (each): CardRow => ({
      label: `cache hits of ${callName(each)}`,
      value: each.hits === null ? 'unknown, so every call counts as a miss' : `about ${formatWholeShare(each.hits)}`,
      data: { operation: each.call.operation, hits: each.hits },
    }),
  );
  const cold = subject.facts.membersByLoad(load.cold());
  if (cold.length === 0 || cached.every(({ hits }) => hits === null)) return rows;
  const data = cold.slice(0, maxNamed).map((node) => nodeData(subject, node));
  return [...rows, { label: 'with cold caches', value: named(subject, cold), data }];
}

function ceilingRows({ deployment }: CardSubject, { ceilings }: SystemLoad): CardRow[] {
  return ceilings
    .filter((ceiling) => ceiling.deployment === deployment.index)
    .map(({ limit, utilisation }) => ({
      label: 'blocks or batches',
      value: `hold about ${formatRoundedRate(limit)}, of which the load needs ${formatWholeShare(utilisation)}`,
      data: { limit, utilisation: finite(utilisation) },
    }));
}

function nodeData({ system }: CardSubject, load: NodeLoad): CardData {
  return {
    node: system.nodes[load.node]?.name ?? '',
    utilisation: finite(load.utilisation),
    certain: finite(load.certain()),
    messagesPerSecond: load.pieces,
  };
}

function lineRow({ system }: CardSubject, line: LineLoad): CardRow {
  const { kind, from, to, utilisation } = line;
  const name = kind === 'link' ? `${nodeName(system, from)} → ${nodeName(system, to)}` : lineName(system, line);
  return {
    label: 'busiest link',
    value: `${name} ${formatWholeShare(utilisation)}`,
    data: { from: system.nodes[from]?.name ?? '', to: system.nodes[to]?.name ?? '', utilisation, ...(kind !== 'link' && { kind }) },
  };
}

/** The mean response time under load, including queueing delay. Each node on the path is modeled as an M/G/1 queue. */
function latencyRows(subject: CardSubject, load: SystemLoad): CardRow[] {
  const { system, deployment } = subject;
  if (isClosedLoopSaturated(load)) return closedLoopRows(subject, load);
  const ceilings = load.ceilings.filter((ceiling) => ceiling.deployment === deployment.index && ceiling.reader === null);
  if ([...load.nodes, ...load.lines(), ...ceilings].some(({ utilisation }) => utilisation >= 1)) return [];
  if (subject.facts.membersByLoad(load).some(({ isBalanced }) => isBalanced)) return [];
  const profile = ifDecided(() => flowProfile(system, deployment, { work: flowWork(subject), waits: waits(system, load) }));
  const seen = new Set<string>();
  return (profile?.calls ?? []).flatMap((each, i) => {
    const { operation } = each;
    const own = load.calls.filter(({ call }) => call.deployment === deployment.index)[i];
    const latency = own === undefined ? null : meanLatency(own, each);
    if (latency === null || seen.has(operation)) return [];
    seen.add(operation);
    const rate = load.calls
      .filter(({ call }) => call.deployment === deployment.index && call.operation === operation)
      .reduce((sum, each) => sum + each.rate, 0);
    const under = meanNumber(rate, latency);
    return {
      label: `\`${operation}\` under this load`,
      value: `answered after ${formatDuration(latency)} on average, ${rounded(under)} in progress at once`,
      data: { operation, latency, perSecond: rate, underWay: under },
    };
  });
}

/** Whether closed-loop clients saturate a node. This is not overload, because they slow down to the rate that it can serve. */
function isClosedLoopSaturated({ nodes }: SystemLoad): boolean {
  return nodes.some(({ utilisation }) => utilisation > 1 - 1e-9) && nodes.every(({ open }) => open < 1 - 1e-9);
}

/** The response time law: N clients with throughput X and think time Z each wait N/X − Z (Denning & Buzen 1978). */
function closedLoopRows({ deployment }: CardSubject, { calls }: SystemLoad): CardRow[] {
  const [only] = calls;
  if (only === undefined || calls.length > 1 || only.call.deployment !== deployment.index || only.rate === 0) return [];
  const { call, clients, rate } = only;
  const latency = (clients.length * 1e9) / rate - (call.think === null ? 0 : Math.max(0, mean(call.think)));
  const under = meanNumber(rate, latency);
  return [
    {
      label: `\`${call.operation}\` under this load`,
      value: `answered after ${formatDuration(latency)} on average, ${rounded(under)} in progress at once`,
      notes: ['Adding clients would increase latency, but not throughput.'],
      data: { operation: call.operation, latency, perSecond: rate, underWay: under },
    },
  ];
}

/** The multiple of the declared load at which the first node, link or ceiling saturates. */
function headroomRows(
  { system, deployment }: CardSubject,
  load: SystemLoad,
  nodes: readonly NodeLoad[],
  lines: readonly LineLoad[],
): CardRow[] {
  if (isClosedLoopSaturated(load)) return [];
  const named = [
    ...nodes.map((node) => ({ ...node, name: nodeName(system, node.node) })),
    ...lines.map((line) => ({ ...line, name: `the ${lineName(system, line)}` })),
    ...load.ceilings
      .filter((ceiling) => ceiling.deployment === deployment.index)
      .map(({ utilisation, reader }) => ({
        utilisation,
        background: 0,
        name: reader === null ? deploymentName(system, deployment) : nodeName(system, reader),
      })),
  ];
  let least = Number.POSITIVE_INFINITY;
  let name = '';
  for (const { utilisation, background, name: own } of named) {
    // Background traffic alone may saturate the resource. That case is handled separately, because ∞ − ∞ is NaN.
    const byCalls = background >= 1 ? 1 : utilisation - background;
    const factor = byCalls <= 0 ? Number.POSITIVE_INFINITY : Math.max(0, 1 - background) / byCalls;
    if (factor >= least) continue;
    least = factor;
    name = own;
  }
  if (!Number.isFinite(least)) return [];
  const rates = load.calls.filter(({ call }) => call.rate !== null);
  const notes = rates.map(
    ({ call, workload, clients }) =>
      `\`${call.operation}\` of \`${workload.name}\`: up to ${formatRate(roundTo((call.rate ?? 0) * least, 3))} per client (${counted(clients.length, 'client')}).`,
  );
  return [
    {
      label: 'highest stable rate',
      value:
        least === 0
          ? `none: ${name} is saturated even with no calls`
          : `below ${rounded(least)}× the declared load, at which ${name} is saturated`,
      notes,
      data: { factor: least, bottleneck: name.replaceAll('`', '') },
    },
  ];
}

function outageRows(subject: CardSubject, { faults, down }: Outage): CardRow[] {
  const { system, shouldStop } = subject;
  const label = `if ${faultPhrase(system, faults)}`;
  const lost = lostQuorum(subject, down);
  if (lost !== null) {
    return [{ label, value: `operations that need \`${lost}\` stop: no quorum is left`, data: { noQuorum: lost } }];
  }
  const left = systemLoad(system, { effort: 3, shouldStop, down });
  const nodes = subject.facts.membersByLoad(left);
  const [worst] = nodes;
  if (worst === undefined || left.unknown.includes(subject.deployment.index)) return [];
  const clients = [...new Set(system.workloads.flatMap((workload) => workload.clients))];
  const gone = clients.filter((client) => down.includes(client)).length;
  return [
    {
      label,
      value: named(subject, nodes),
      // Mention the missing load, because the users of failed clients may reconnect elsewhere.
      ...(gone > 0 && {
        notes: [
          `The calls of ${gone} of ${counted(clients.length, 'client')} are left out: ${gone === 1 ? 'it is' : 'they are'} down too.`,
        ],
      }),
      data: { utilisation: finite(worst.utilisation), nodes: nodes.slice(0, maxNamed).map((node) => nodeData(subject, node)) },
    },
  ];
}

/** A quorum system that the protocol requires to be available and that has no quorum among the nodes that are up. */
function lostQuorum({ system, deployment }: CardSubject, down: readonly number[]): string | null {
  const gone = new Set(down);
  const required = (system.protocols[deployment.protocol]?.requirements ?? []).flatMap(({ condition }) =>
    condition.kind === 'intrinsic' && condition.name === 'available' ? condition.arguments : [],
  );
  for (const { name, system: quorum } of deployment.quorums) {
    const asked = required.some((argument) => argument.kind === 'quorum' && argument.name === name);
    if (asked && quorum !== null && !isMet(quorum, (node) => !gone.has(node))) return name;
  }
  return null;
}

/** The utilization of the busiest member that the fault model may slow down, while it is slow. */
function slowRows({ system, model }: CardSubject, nodes: readonly NodeLoad[]): CardRow[] {
  return (model?.budgets ?? []).flatMap((budget) => {
    if (budget.kind !== 'timing' || budget.count < 1 || budget.factor <= 1) return [];
    const slow = nodes.find(({ node }) => budget.nodes.includes(node));
    if (slow === undefined) return [];
    const utilisation = slow.utilisation * budget.factor;
    return {
      label: `if ${nodeName(system, slow.node)} is ${rounded(budget.factor)}× slower`,
      value: Number.isFinite(utilisation)
        ? `its load is ${formatWholeShare(utilisation)} of its capacity`
        : "it can't keep up with any rate",
      data: { node: system.nodes[slow.node]?.name ?? '', slowdown: budget.factor, utilisation: finite(utilisation) },
    };
  });
}

// ---- scaling ------------------------------------------------------------------------------------------------------------

function scalingRows({ system, deployment }: CardSubject): CardRow[] {
  const scaling = scalingOf(system, deployment);
  if (scaling === null) return [];
  const n = deployment.members.length;
  if (n === 0) return [];
  const { serial, crosstalk } = scaling;
  const limit = amdahlLimit(serial);
  const rows: CardRow[] = [
    {
      label: 'speedup',
      value: `${rounded(amdahl(n, serial))}× with ${counted(n, 'member')}${Number.isFinite(limit) ? `, and below ${rounded(limit)}× with any number of them` : ''}`,
      notes: [
        `This assumes a fixed amount of work. If the work grows with the number of members, the speedup is ${rounded(gustafson(n, serial))}× (Gustafson 1988).`,
      ],
      data: { members: n, speedup: amdahl(n, serial), scaled: gustafson(n, serial), limit: Number.isFinite(limit) ? limit : null, serial },
    },
  ];
  if (crosstalk > 0) {
    const best = peakMembers(scaling);
    const multiple = (members: number): string => `${rounded(relativeCapacity(members, scaling))}×`;
    rows.push({
      label: 'throughput with crosstalk',
      value:
        n === best
          ? `${multiple(n)} that of one member, the maximum`
          : `${multiple(n)} that of one member; the maximum is ${multiple(best)}, with ${counted(best, 'member')}`,
      data: {
        members: n,
        capacity: relativeCapacity(n, scaling),
        peak: peak(scaling),
        best,
        most: relativeCapacity(best, scaling),
        serial,
        crosstalk,
      },
    });
  }
  return rows;
}

function rounded(value: number): string {
  return formatNumber(roundTo(value, 3));
}
