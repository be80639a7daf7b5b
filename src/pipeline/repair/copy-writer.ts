import type { MissingCopy } from '../../analysis/goals/recovery/obstacles.ts';
import { acceptHead } from '../../analysis/harms/accept-lines.ts';
import { nodesOfGroup } from '../../analysis/wording/words.ts';
import type { Span } from '../../base/source.ts';
import { durationLiteral } from '../../base/units.ts';
import type { Proposal } from '../../findings/repair.ts';
import { isDomain, isZoneWithin } from '../../language/model/domains.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { Deployment, System, Zone } from '../../language/model/system.ts';
import type { GroupCode, RunCode, SystemCode } from '../../language/model/system-code.ts';
import { namePattern } from './parts.ts';

/** Writes the lines of a standby, a backup or a rebuild. */
export class CopyWriter {
  /** The lines so far, since two stores can use the same deployment or nodes. */
  private readonly written = new Set<string>();

  constructor(
    private readonly text: string,
    private readonly code: SystemCode,
    private readonly system: System,
  ) {}

  /** Empty if there is no place for it, or if the store is a third party. */
  propose({ kind, store, rto, rpo, failed }: MissingCopy): Proposal[] {
    const { deployments, groups } = this.system;
    const deployment = deployments.find(({ called }) => called === store);
    const nodes = deployment?.members ?? groups.filter(({ name }) => name === store).flatMap(nodesOfGroup);
    if (kind === 'disposable' && deployment)
      return [{ kind, store, lines: [`${acceptHead('data_loss', store)} because "It can be filled again."`] }];
    const place = this.findPlace(nodes, failed, kind === 'backup');
    if (place === undefined || nodes.length === 0) return [];
    if (kind === 'rebuild')
      return [{ kind, group: store, place, takes: rto, lines: [`rebuild ${store} in ${place} (takes: ${writeDuration(rto)})`] }];
    if (kind === 'backup') {
      const line = `backup ${store}_backup of ${store} in ${place} (every: ${writeDuration(rpo)}, restore: ${writeDuration(rto)})`;
      return [{ kind, store, place, every: rpo, restore: rto, lines: [line] }];
    }
    const copies = this.copyDeclarations(deployment, nodes, place).filter((line) => !this.written.has(line));
    for (const line of copies) this.written.add(line);
    const line = `standby ${this.rename(store, place)} of ${store} (lag: ${writeDuration(rpo)}, failover: ${writeDuration(rto)})`;
    return [{ kind: 'standby', store, place, lag: rpo, failover: rto, lines: [...copies, line] }];
  }

  /** A standby has the nodes, settings and accepted risks of its original, and its own copy of each deployment that the original uses. */
  private copyDeclarations(original: Deployment | undefined, own: readonly number[], place: string): string[] {
    const { code, system } = this;
    const isUsed = ({ index, members }: Deployment): boolean =>
      original?.uses.some(({ single }) => single === index) || (members.length < own.length && members.every((node) => own.includes(node)));
    const deployments = original ? [...listRunning(system).filter(isUsed), original] : [];
    const members = [...own, ...deployments.flatMap((each) => each.members)];
    const groups = [...new Set(members.map((node) => code.groups[system.nodes[node]?.group ?? -1] as GroupCode))];
    const renameGroups = (source: string): string =>
      source.replace(namePattern, (name) => (groups.some((group) => group.name === name) ? this.rename(name, place) : name));
    const runs = deployments.map(({ index }) => {
      const { called, protocol, product, arguments: settings, nodes, roles } = code.runs[index] as RunCode;
      const on = nodes ? this.read(nodes.span) : roles.map(({ span }) => this.read(span)).join(', ');
      return `run ${product ?? protocol}${this.readList(settings)} as ${this.rename(called, place)} on ${renameGroups(on)}`;
    });
    const nodes = groups.map(({ name, size, attributes }) =>
      `node ${this.rename(name, place)}${size ? `[${this.read(size.span)}]` : ''} across ${place} ${this.readList(attributes)}`.trimEnd(),
    );
    const accepted = code.acceptances.flatMap(({ outcome, deployment, faultModel, because }) =>
      deployment === original?.called
        ? `${acceptHead(outcome, this.rename(deployment, place), faultModel)} because ${JSON.stringify(because)}`
        : [],
    );
    return [...nodes, ...runs, ...accepted];
  }

  /** An outermost zone that survives and has none of these nodes: the one with the most other nodes, and then the nearest. */
  private findPlace(nodes: readonly number[], failed: readonly string[], mayShare: boolean): string | undefined {
    const { zones } = this.system;
    const lost = zones.filter((zone) => !isDomain(zone) && failed.includes(zone.name));
    const left = zones.filter((zone) => !isDomain(zone) && !lost.some(({ index }) => isZoneWithin(zones, zone.index, index)));
    const free = left.filter((zone) => !zone.nodes.some((node) => nodes.includes(node)));
    const measureDistance = ({ name }: Zone): number =>
      this.code.zoneLatencies.find(({ from, to }) => [from, to].includes(name) && failed.includes(from === name ? to : from))?.latency ?? 0;
    free.sort((a, b) => a.parent - b.parent || b.nodes.length - a.nodes.length || measureDistance(a) - measureDistance(b));
    return (free[0] ?? (mayShare ? left[0] : undefined))?.name;
  }

  private rename(name: string, place: string): string {
    const { groups, runs } = this.code;
    const wanted = `${name}_${place}`;
    const isTaken = groups.some((group) => group.name === wanted) || runs.some(({ called }) => called === wanted);
    return isTaken ? this.rename(name, `${place}_2`) : wanted;
  }

  private readList(items: readonly { readonly span: Span }[]): string {
    return items.length > 0 ? `(${items.map(({ span }) => this.read(span)).join(', ')})` : '';
  }

  private read({ start, end }: Span): string {
    return this.text.slice(start, end);
  }
}

export function writeDuration(time: number): string {
  return time === 0 ? '0s' : durationLiteral(time);
}
