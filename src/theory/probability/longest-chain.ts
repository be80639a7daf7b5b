import { lastWhere } from '../../base/bisect.ts';
import { exp, ln, pow } from '../../base/exact-math.ts';
import { logBinomial, logPoisson } from './log-pmf.ts';
import { binomialTail } from './tails.ts';

/**
 * Security bounds for longest-chain consensus. Blocks arrive as a Poisson process, and `share` is the adversary's
 * fraction of the mining power or stake.
 */

/**
 * The probability of a successful double spend against `confirmations` confirmations, without network delay, by an
 * adversary with a head start of `ahead` blocks. Without a head start it is I_{4pq}(z, 1/2) (Rosenfeld 2014; Grunspan &
 * Pérez-Marco 2017), computed as 2 · P(Bin(2z - 1, q) >= z) to avoid cancellation.
 *
 * With a head start a, consider the race after T = 2z - 1 - a blocks in total. An adversary who has found z - a of them
 * has caught up by the time the honest chain has z. One who has found k < z - a is T - 2k - a > 0 blocks behind and
 * catches up with probability (q/p)^(T - 2k - a). The sum over these k is (p/q)^a P(Bin(T, q) >= z).
 */
export function doubleSpend(share: number, confirmations: number, ahead = 0): number {
  if (share >= 0.5 || confirmations <= ahead) return 1;
  const blocks = 2 * confirmations - 1 - ahead;
  const late = binomialTail(blocks, share, confirmations);
  const caughtUp = late === 0 ? 0 : exp(ln(late) + ahead * ln((1 - share) / share));
  return Math.min(1, binomialTail(blocks, share, confirmations - ahead) + caughtUp);
}

/** Nakamoto's approximation (2008) of `doubleSpend`. It models the adversary's progress as Poisson and underestimates the risk. */
export function nakamotoApproximation(share: number, confirmations: number): number {
  if (share >= 0.5 || confirmations <= 0) return 1;
  const odds = share / (1 - share);
  const mean = confirmations * odds;
  let caught = 0;
  for (let k = 0; k <= confirmations; k++) caught += exp(logPoisson(k, mean)) * (1 - odds ** (confirmations - k));
  return 1 - caught;
}

/** Waiting for more confirmations is impractical, and the sum would take long to compute. */
const maxConfirmations = 10_000_000;

/** The fewest confirmations with `doubleSpend` below `risk`; null when there are none, or more than ten million. */
export function confirmationsFor(share: number, risk: number): number | null {
  const isEnough = (count: number): boolean => doubleSpend(share, count) < risk;
  if (share >= 0.5 || risk <= 0) return null;
  let high = 1;
  while (!isEnough(high)) {
    high *= 2;
    if (high > maxConfirmations) return null;
  }
  return lastWhere(Math.floor(high / 2), high, (count) => !isEnough(count)) + 1;
}

/**
 * An upper bound on the probability that a block with `depth` confirmations is ever reverted, under any adversarial
 * strategy including pre-mining, if blocks propagate within `blocksPerDelay` mean block intervals (Guo & Ren 2022,
 * Theorem 2). An honest block that another may follow within the delay is credited to the adversary. Returns 1 if the
 * remaining honest share isn't a majority.
 */
export function doubleSpendDelayed(share: number, depth: number, blocksPerDelay: number): number {
  const p = (1 - share) * exp(-blocksPerDelay);
  const q = 1 - p;
  if (p <= q || depth <= 0) return 1;
  // There is neither an adversary nor a delay.
  if (q === 0) return 0;
  const odds = q / p;
  const logOdds = ln(odds);
  let sum = exp(depth * logOdds);
  for (let lead = 1; lead <= depth; lead++) {
    const blocks = 2 * depth + 1 - lead;
    let caught = binomialTail(blocks, q, depth - lead + 1);
    for (let j = 0; j <= depth - lead; j++) {
      caught += exp(logBinomial(j, blocks, q, p) + (2 * depth + 1 - 2 * lead - 2 * j) * logOdds);
    }
    sum += exp((lead - 1) * logOdds) * (1 - odds) * caught;
  }
  return Math.min(1, sum);
}

/**
 * An estimate of the probability that a block starts a fork of `depth` blocks between honest miners, one side of which has `share`. The
 * fork begins if the others find a block within one delay. It grows by a block if the side that is second finds its own in time.
 */
export function forkChance(share: number, depth: number, blocksPerDelay: number): number {
  if (depth === 0) return 1;
  const findsInTime = (power: number): number => 1 - exp(-power * blocksPerDelay);
  const grows = share * findsInTime(1 - share) + (1 - share) * findsInTime(share);
  return findsInTime(1 - share) * pow(grows, depth - 1);
}

/**
 * The exclusive upper limit on the adversarial share that a longest chain tolerates: the solution of β = (1 - β) / (1 +
 * (1 - β) λΔ), where λΔ is the number of blocks per maximum delay. The bound is tight (Dembo et al. 2020; Gaži, Kiayias
 * & Russell 2020).
 */
export function chainTolerance(blocksPerDelay: number): number {
  const x = blocksPerDelay;
  // The root of xβ² - (2 + x)β + 1 below 1/2, without cancellation.
  return 2 / (2 + x + Math.sqrt(x * x + 4));
}

/**
 * The share above which selfish mining is profitable, if `gamma` of the honest power mines on the selfish block in a
 * tie (Eyal & Sirer 2014).
 */
export function selfishThreshold(gamma: number): number {
  return (1 - gamma) / (3 - 2 * gamma);
}

/** The share of the chain's blocks that a selfish pool gets (Eyal & Sirer 2014). */
export function selfishRevenue(share: number, gamma: number): number {
  if (share >= 0.5) return 1;
  const rest = 1 - share;
  const won = share * rest * rest * (4 * share + gamma * (1 - 2 * share)) - share * share * share;
  return won / (1 - share * (1 + (2 - share) * share));
}
