import { findCopy } from '../../../base/copy-names.ts';
import type { Span } from '../../../base/source.ts';
import { counted, enumerated } from '../../../base/units.ts';
import type { Fault, FaultKind } from '../../../findings/explanation/trigger.ts';
import { faultActionWords, type PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { linksCutBy } from '../../../language/model/cut-links.ts';
import { areHubs } from '../../../language/model/degrees.ts';
import { zoneNoun } from '../../../language/model/domains.ts';
import { nameLink } from '../../../language/model/network/link-names.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { FaultPeriod } from './summary.ts';

export interface InjectedFault extends FaultPeriod {
  readonly fault: Fault;
  /** The line that injects it. */
  readonly span: Span;
  /** The nodes that it takes down or cuts off. */
  readonly nodes: readonly number[];
  /** Of a partition. The nodes in none of them form one more side. */
  readonly sides?: readonly (readonly number[])[];
  /** Whether it takes down a whole failure domain. */
  readonly isOutage?: boolean;
  /** Whether its nodes count as failed, but may still do their work. */
  readonly mayWork?: boolean;
}

/** The lasting faults among the injected actions of a run that ended at `end`, in order of time. */
export function faultPeriods(system: System, applied: readonly FaultAction[], end: number): InjectedFault[] {
  const periods: InjectedFault[] = [];
  let open: { readonly index: number; readonly action: PlainAction; readonly waiting: Set<number> }[] = [];
  for (const { at, action, span } of applied) {
    const { band, ends } = faultActionWords[action.kind];
    if (ends) {
      open = open.filter(({ index, action: begun, waiting }) => {
        const period = periods[index] as InjectedFault;
        if (period.to <= at) return false;
        if (faultActionWords[begun.kind].budget !== ends) return true;
        if ('nodes' in action) for (const node of action.nodes) waiting.delete(node);
        if ('nodes' in action && waiting.size > 0) return true;
        periods[index] = { ...period, to: at };
        return false;
      });
    }
    if (!band) continue;
    const effect = describeAction(system, action, end - at);
    open.push({ index: periods.length, action, waiting: new Set(effect.nodes) });
    periods.push({
      from: at,
      to: 'for' in action && action.for !== null ? Math.min(end, at + action.for) : end,
      ...effect,
      fault: { ...effect.fault, at },
      span,
    });
  }
  return periods;
}

type Effect = Omit<InjectedFault, 'from' | 'to' | 'span'>;
type Victims = Pick<Fault, 'names' | 'noun' | 'areHubs'>;

/** A cut of more links counts as a partition. */
const maxNamedLinks = 100;

/** `left` is the time from the action to the end of the run. */
function describeAction(system: System, action: PlainAction, left: number): Effect {
  const name = (nodes: readonly number[]): string => listVictims({ names: nodeNames(system, nodes) });
  const hit = (
    nodes: readonly number[],
    kind: FaultKind,
    condition: string,
    victims: Victims = { names: nodeNames(system, nodes), ...(areHubs(system, nodes) && { areHubs: true }) },
  ): Effect => ({
    label: `${listVictims(victims)} ${victims.names.length === 1 ? 'is' : 'are'} ${condition}`,
    fault: { kind, ...victims },
    nodes,
  });
  const other = (label: string, fault: Fault): Effect => ({ label, fault, nodes: [] });
  switch (action.kind) {
    case 'crash': {
      // A crash that waits for messages or syncs is only certain to have happened once its `within` has passed.
      if ((action.after_sends || action.after_syncs) && (action.within ?? Infinity) >= left) return hit(action.nodes, 'due-crash', 'down');
      const zone = findCopyOf(system, action.nodes) ?? findZone(system, action.nodes);
      return hit(action.nodes, zone ? 'outage' : 'crash', 'down', zone);
    }
    case 'leave':
      return hit(action.nodes, 'leave', 'gone');
    case 'outage': {
      const zone = system.zones[action.zone];
      if (zone?.fault?.kind === 'corruption')
        return { ...hit([], 'corruption', 'corrupted', { names: [zone.fault.name] }), isOutage: true };
      return { ...hit(zone?.nodes ?? [], 'outage', 'down', { noun: zoneNoun(zone), names: [zone?.name ?? ''] }), isOutage: true };
    }
    case 'isolate':
      return { ...hit(action.nodes, 'isolation', 'cut off'), sides: action.nodes.map((node) => [node]) };
    case 'partition': {
      const [side = [], ...rest] = action.sides;
      const { sides } = action;
      if (rest.length === 0) return { ...hit(side, 'isolation', 'cut off', findZone(system, side)), sides };
      return { ...other('the network is split', describePartition(system, sides)), sides };
    }
    case 'cut': {
      const names = nameCutLinks(system, action);
      if (names.length > 0) return hit([], 'cut', 'cut', { noun: 'link', names });
      return other(`no link from ${name(action.from)} to ${name(action.to)}`, describeCut(system, action.from, action.to));
    }
    case 'pause':
      return hit(action.nodes, 'pause', 'paused');
    case 'slow':
      return hit(action.nodes, 'slow', 'slow', action.external === undefined ? undefined : { names: [action.external] });
    case 'byzantine':
      return {
        ...hit(action.nodes, 'byzantine', 'Byzantine'),
        mayWork: action.behavior.kind !== 'built-in' || action.behavior.name !== 'silent',
      };
    case 'omission':
      return hit(action.nodes, 'omission', 'dropping messages');
    case 'drift':
      return other(`clock drift at ${name(action.nodes)}`, { kind: 'drift', names: nodeNames(system, action.nodes) });
    default: {
      const verb = action.kind === 'loss' ? 'lose' : action.kind;
      return other(`links ${verb} messages`, { kind: 'messages', names: [verb] });
    }
  }
}

function describePartition(system: System, sides: readonly (readonly number[])[]): Fault {
  const [smaller = [], larger = []] = sides.toSorted((a, b) => a.length - b.length);
  const isMinority = smaller.length < larger.length && smaller.length + larger.length === system.nodes.length;
  const zone = isMinority && findZone(system, smaller);
  return zone ? { kind: 'isolation', ...zone } : { kind: 'partition', names: [] };
}

/** Empty if the ends say enough, or if the links are too many. */
function nameCutLinks(system: System, action: PlainAction): string[] {
  const { copy, lines } = system.network;
  const links = copy || lines?.some(({ name }) => name) ? (linksCutBy(system, action) ?? []) : [];
  return links.length > maxNamedLinks ? [] : links.map((link) => nameLink(system, link));
}

function describeCut(system: System, from: readonly number[], to: readonly number[]): Fault {
  if (from.length * to.length > maxNamedLinks) return { kind: 'partition', names: [] };
  const names = nodeNames(system, from).flatMap((one) => nodeNames(system, to).map((other) => `${one} -- ${other}`));
  return { kind: 'cut', noun: 'link', names };
}

/** The zone that consists of exactly these nodes, if they are several. */
function findZone({ zones }: Pick<System, 'zones'>, nodes: readonly number[]): Victims | undefined {
  const all = nodes.toSorted((a, b) => a - b).join();
  const zone = nodes.length > 1 ? zones.find((each) => each.nodes.length === nodes.length && each.nodes.join() === all) : undefined;
  return zone && { noun: zoneNoun(zone), names: [zone.name] };
}

/** A copy of a part can fill a zone, whose failure would be written as an `outage`. */
function findCopyOf({ zones, copies }: System, nodes: readonly number[]): Victims | undefined {
  return copies && findZone({ zones: zones.filter(({ name }) => findCopy(copies, name)?.name === name) }, nodes);
}

function listVictims({ names, noun }: Victims): string {
  if (noun !== undefined) return `${noun} ${enumerated(names)}`;
  return names.length > 3 ? counted(names.length, 'node') : enumerated(names);
}
