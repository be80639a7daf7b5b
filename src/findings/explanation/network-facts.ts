/* What faults leave of a network. A `limit` is null if the goal is more than a comparison. */

/** Why a group may well be hosts: it has the job with this name, or the product's other nodes relay nothing. */
export type RelayDoubt = { readonly kind: 'job'; readonly name: string } | { readonly kind: 'members-only' };

export type NetworkFact =
  /** The sizes of the parts, descending. `names` are the nodes outside the largest. If they reach some of it, `unreached` is the rest. */
  | { readonly kind: 'split'; readonly sizes: readonly number[]; readonly names: readonly string[]; readonly unreached?: readonly string[] }
  | { readonly kind: 'no-side'; readonly name: string }
  | { readonly kind: 'no-path'; readonly from: readonly string[]; readonly to: readonly string[] }
  /** A failed node on the route that is taken without faults. */
  | { readonly kind: 'lost-relay'; readonly from: string; readonly to: string; readonly relay: string }
  /** The only nodes to which a client sends some calls. With `areFaulty`, the trigger names the same ones. */
  | { readonly kind: 'targets'; readonly from: string; readonly names: readonly string[]; readonly areFaulty?: true }
  /** A client reaches these nodes, but they lack what the service or deployment `name` needs. */
  | { readonly kind: 'idle-targets'; readonly name: string; readonly names: readonly string[] }
  /** A route still takes the link between the two `ends`. `omission` is a fault of the second. */
  | {
      readonly kind: 'dead-route';
      readonly from: string;
      readonly to: string;
      readonly ends: readonly [string, string];
      readonly cause: 'hold' | 'omission' | { readonly reroute: number };
    }
  /** A client that is nowhere isn't among the `ends`. */
  | { readonly kind: 'lossy-link'; readonly ends: readonly string[]; readonly share: number }
  | { readonly kind: 'disconnected' }
  | { readonly kind: 'nat' }
  /** A path is left through these groups, but they pass nothing on. */
  | { readonly kind: 'no-carrier'; readonly names: readonly string[]; readonly carriers: 'routers' | 'members' | 'none' }
  | { readonly kind: 'doubtful-relay'; readonly name: string; readonly doubt: RelayDoubt }
  | { readonly kind: 'one-way' }
  | { readonly kind: 'unhealed' }
  | { readonly kind: 'connected-share'; readonly share: number; readonly limit: number | null }
  /** The mean `connected_share` if as many nodes crash at random. */
  | { readonly kind: 'random-share'; readonly share: number }
  /** Without names, the distance is the mean of all pairs. */
  | {
      readonly kind: 'too-far';
      readonly names: readonly string[];
      readonly distance: number;
      readonly limit: number | null;
      readonly unit: 'hops' | 'duration';
    }
  /** Of so many random draws of the faults, `misses` do the harm. */
  | { readonly kind: 'draws'; readonly misses: number; readonly total: number; readonly risk: number | null }
  | { readonly kind: 'other-cuts'; readonly count: number; readonly noun: 'node' | 'link' }
  /** Estimates of how a value spreads. */
  | { readonly kind: 'spread-time'; readonly event: string; readonly share: number; readonly takes: number; readonly limit: number | null }
  /** Every run should measure a time in this range. `isOpen` if the goal lies within it, and otherwise it is met. */
  | { readonly kind: 'spread-margin'; readonly low: number; readonly high: number; readonly isOpen: boolean }
  /** The slowest uplink in a node group, and the one that would meet the goal, in bits per second. */
  | { readonly kind: 'spread-uplink'; readonly name: string; readonly uplink: number; readonly needed: number }
  | { readonly kind: 'spread-upload'; readonly bytes: number }
  | { readonly kind: 'spread-repeats'; readonly event: string; readonly share: number };
