import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { System } from '../../../language/model/system.ts';
import type { Hop } from '../../../theory/paths/paths.ts';

/** Why a call or its answer didn't get from one node to another. A client that is nowhere is -1. */
export type LostMessage = { readonly from: number; readonly to: number } & (
  | { readonly kind: 'unrouted' }
  /** The far end of the hop omits messages, or routes haven't noticed that the hop has failed, or it holds them for good. */
  | { readonly kind: 'omission' | 'reroute' | 'hold'; readonly hop: Hop }
  | { readonly kind: 'loss'; readonly hop: Hop; readonly share: number }
);

/** Counts the attempts that the network has lost, by their cause. */
export class LostMessages {
  private readonly byService = new Map<number, Map<string, { readonly lost: LostMessage; count: number }>>();

  add(service: number, lost: LostMessage): void {
    const causes = getOrInsert(this.byService, service, () => new Map());
    getOrInsert(causes, `${lost.kind} ${lost.from} ${lost.to}`, () => ({ lost, count: 0 })).count++;
  }

  /** The commonest cause, if the network has lost at least so many attempts. */
  explain(system: System, service: number, least: number): Fact | undefined {
    const causes = [...(this.byService.get(service)?.values() ?? [])].sort((a, b) => b.count - a.count);
    const total = causes.reduce((sum, { count }) => sum + count, 0);
    return causes[0] && total >= least ? explainLoss(system, causes[0].lost) : undefined;
  }
}

function explainLoss({ nodes, network }: System, lost: LostMessage): Fact | undefined {
  const listNames = (...some: number[]): string[] => some.flatMap((node) => nodes[node]?.name ?? []);
  if (lost.kind === 'loss') return { kind: 'lossy-link', ends: listNames(lost.hop.from, lost.hop.to), share: lost.share };
  const [from, to] = listNames(lost.from, lost.to);
  if (from === undefined || to === undefined) return undefined;
  if (lost.kind === 'unrouted') return { kind: 'no-path', from: [from], to: [to], nodes: [from, to] };
  const ends = listNames(lost.hop.from, lost.hop.to) as [string, string];
  const cause = lost.kind === 'reroute' ? { reroute: network.classes[lost.hop.linkClass]!.reroute! } : lost.kind;
  return { kind: 'dead-route', from, to, ends, cause, links: [ends] };
}
