/** The percentage of systems that have each feature. */
export const shares = {
  nestedZones: 40,
  domains: 30,
  externals: 35,
  deployments: 50,
  products: 30,
  dependencies: 55,
  startsAfter: 30,
  cycles: 20,
  standbys: 55,
  backups: 45,
  rebuilds: 20,
  grace: 20,
  assumptions: 25,
  capacity: 40,
  traffic: 20,
  repairs: 40,
  yearly: 25,
  unreachable: 30,
  partitions: 12,
  oddFaults: 10,
  /** Each service has one need, so that no other need hides what comes along it. */
  chains: 45,
  accepts: 25,
  extras: 15,
};

/**
 * Most systems with relays have `routes`, and some with dependencies use `own`. Some budgets are shares of the `stake`,
 * and some needs pass through a `virtual` node.
 */
export type Feature = keyof typeof shares | 'routes' | 'own' | 'stake' | 'virtual';
