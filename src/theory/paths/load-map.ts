import type { Network } from '../../language/model/system.ts';
import type { LoadedNetwork } from './gauges.ts';
import type { Flow } from './link-loads.ts';

type Plain<T> = { readonly [Key in keyof T]: NonNullable<T[Key]> extends ArrayBufferView ? readonly number[] : T[Key] };

/** What a page needs to compute the load of every link under any faults. It survives JSON. */
export interface LoadMap {
  readonly network: Plain<Pick<Network, 'from' | 'to' | 'directed' | 'linkClass' | 'classes' | 'copy' | 'isMultipath'>>;
  /** Bits per second by gauge. Null is unlimited. */
  readonly capacity: readonly (number | null)[];
  /** The limit that all links have under all faults. */
  readonly goal: number | null;
  /** If one of these nodes fails, its calls go to others. */
  readonly members: readonly number[];
  /** The first is without faults. Empty until the system is checked. */
  readonly traffic: readonly Traffic[];
  /** By gauge, under all fault models. */
  readonly worst?: {
    readonly isExact: boolean;
    readonly peaks: readonly ({ readonly utilization: number; readonly damage: string } | null)[];
  };
}

/** What is sent while some of the `members` are down. */
export interface Traffic {
  readonly down: readonly number[];
  readonly flows: readonly Plain<Flow>[];
  readonly extra?: readonly number[];
  /** False if it lacks the messages of some protocol. */
  readonly isKnown: boolean;
}

export function packNetwork({ from, to, directed, linkClass, classes, copy, isMultipath }: Network): LoadMap['network'] {
  const columns = { from: [...from], to: [...to], directed: [...directed], linkClass: [...linkClass], copy: copy && [...copy] };
  // A report must have no paths of files.
  return { ...columns, classes: classes.map((each) => ({ ...each, span: null, origin: undefined })), isMultipath };
}

export function unpackNetwork({ from, to, directed, linkClass, copy, ...rest }: LoadMap['network']): Network {
  const ends = { from: Int32Array.from(from), to: Int32Array.from(to), directed: Uint8Array.from(directed) };
  const listed = { complete: false, kind: new Int32Array(), kinds: 0, pairClass: new Int32Array() };
  return { ...rest, ...ends, ...listed, linkClass: Int32Array.from(linkClass), copy: copy && Int32Array.from(copy) };
}

export function packFlows({ flows, extra }: LoadedNetwork): Pick<Traffic, 'flows' | 'extra'> {
  return {
    flows: flows.map(({ from, to, rate, hosts }) => ({ from: [...from], to: [...to], rate: [...rate], hosts: hosts && [...hosts] })),
    extra: extra && [...extra],
  };
}

export function unpackFlows({ flows, extra }: Pick<Traffic, 'flows' | 'extra'>): Pick<LoadedNetwork, 'flows' | 'extra'> {
  return {
    flows: flows.map(({ from, to, rate, hosts }) => ({
      from: Int32Array.from(from),
      to: Int32Array.from(to),
      rate: Float64Array.from(rate),
      hosts: hosts && Uint8Array.from(hosts),
    })),
    extra: extra && Float64Array.from(extra),
  };
}
