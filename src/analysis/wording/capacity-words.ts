import { counted, formatDuration, formatNumber, formatRate, formatRoundedRate, formatWholeShare, roundTo } from '../../base/units.ts';
import type { System } from '../../language/model/system.ts';
import { serviceOf } from '../../theory/probability/queueing.ts';
import type { Line } from '../facts/cost/lines.ts';
import type { CallLoad, LineLoad, NodeLoad, SystemLoad } from '../facts/load.ts';

/** Formatting of calls and utilization for the messages of capacity findings. */

/** Names a call, as in "`Submit` of `puts`". */
export function callName({ call, workload }: CallLoad): string {
  return `\`${call.operation}\` of \`${workload.name}\``;
}

/** Formats a rate, as in "60 calls a second". For a closed loop, it is the most that the clients can issue. */
export function rateOf({ call, rate }: CallLoad): string {
  return call.rate === null ? `up to ${formatRate(rate)}` : formatRate(rate);
}

/** The number of messages that a node serves per call, derived from the call's share of the node's time. */
export function messagesAt(load: NodeLoad, call: CallLoad, share: number): number {
  return call.rate === 0 || load.service.mean === 0 ? 0 : (share * 1e9) / load.service.mean / call.rate;
}

/** The mean `cpu` of a node, and its workers if it has more than one. */
export function describeCpu({ limit, service }: NodeLoad): { readonly cpu: number; readonly workers?: number } {
  const cpu = serviceOf(limit.work).mean;
  return cpu > service.mean ? { cpu, workers: cpu / service.mean } : { cpu };
}

/** Explains a node's utilization call by call, largest first: "80 calls a second × 4.2 messages × 10ms = 336%". */
export function arithmetic(load: NodeLoad, { calls }: SystemLoad): string {
  if (!Number.isFinite(load.service.mean)) return 'The mean of `cpu` is infinite, so any rate is too high';
  const capacity = load.limit.rate;
  const { cpu, workers } = describeCpu(load);
  const time = `${formatDuration(cpu)}${workers ? ` / ${formatNumber(workers)} workers` : ''}`;
  const parts = load.shares
    .map((share, i) => ({ share, call: calls[i] as CallLoad }))
    .sort((a, b) => b.share - a.share)
    .filter(({ share }, i) => share > 0.0005 || (i === 0 && share > 0 && share >= load.background))
    .map(({ share, call }) => {
      if (load.limit.kind === 'capacity')
        return `${callName(call)}: ${formatRoundedRate(share * capacity)} of its \`capacity\` of ${formatRoundedRate(capacity)}`;
      const messages = roundTo(messagesAt(load, call, share), 3);
      return `${callName(call)}: ${rateOf(call)} × ${counted(messages, 'message')} × ${time} = ${formatWholeShare(share)}`;
    });
  const idle = load.background - load.ofServices;
  if (load.ofServices > 0) parts.push(`requests of services: ${formatWholeShare(load.ofServices)}`);
  if (idle > 0.0005 || (idle > 0 && parts.length === 0)) parts.push(`background messages: ${formatWholeShare(idle)}`);
  return parts.join('; ');
}

/** The index of the call that uses most of a node's or link's time, or -1 if background traffic uses more than any call. */
export function heaviest(load: NodeLoad | LineLoad): number {
  const { shares, background } = load;
  let best = -1;
  let most = background - ('node' in load ? load.ofServices : 0);
  for (const [i, share] of shares.entries()) {
    if (share <= most) continue;
    best = i;
    most = share;
  }
  return best;
}

export function nodeName(system: System, node: number): string {
  return `\`${system.nodes[node]?.name ?? node}\``;
}

/** To follow "the": "link a → b", "uplink of a". */
export function lineName(system: System, { kind, from, to }: Line): string {
  return kind === 'link' ? `link ${nodeName(system, from)} → ${nodeName(system, to)}` : `${kind} of ${nodeName(system, from)}`;
}

export const coreTime: string = 'the CPU time of signatures, payloads and messages';
