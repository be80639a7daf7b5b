import type { QuestionEntry } from './word.ts';

/** Probabilities that `requires` may use. Shares and probabilities are numbers from 0 to 1 (`1%`). */
export const probabilityQuestions = {
  availability: {
    signature: 'availability(quorum: Quorum): Real',
    unit: 'ratio',
    summary:
      'The probability that the nodes that are up contain a quorum. Nodes and zones fail independently, by their `availability` (or `mtbf` and `mttr`), and a zone takes its nodes down with it.',
    example: 'requires liveness availability(Majority) >= 99.9%',
    page: 'DS3502',
  },
  safety_probability: {
    signature: 'safety_probability(first: Quorum, second?: Quorum): Real',
    unit: 'ratio',
    summary:
      'The probability that any two quorums (one of each system) share a non-Byzantine member, if each node turns Byzantine independently with its `compromise`.',
    example: 'requires safety safety_probability(Majority) >= 99%',
  },
  byzantine_in: {
    signature: 'byzantine_in(quorum: Quorum): Int',
    summary: 'How many nodes of a quorum system or a set can be Byzantine at once.',
    example: 'requires safety byzantine_in(Majority) <= 1',
  },
  faulty_in: {
    signature: 'faulty_in(quorum: Quorum): Int',
    summary: 'Like `byzantine_in`, but for all faults that `faulty` counts.',
    example: 'requires liveness faulty_in(Majority) <= 1',
  },
  binomial_tail: {
    signature: 'binomial_tail(draws: Int, share: Real, least: Int): Real',
    unit: 'ratio',
    summary: 'The probability of at least `least` hits in `draws` independent draws that each hit with probability `share`.',
    example: 'requires safety binomial_tail(10, share: 1%, least: 3) < 0.1%',
  },
  hypergeometric_tail: {
    signature: 'hypergeometric_tail(population: Int, marked: Int, draws: Int, least: Int): Real',
    unit: 'ratio',
    summary: 'The probability that `draws` nodes out of `population`, none drawn twice, include at least `least` of the `marked` ones.',
    example: 'requires safety hypergeometric_tail(100, marked: 10, draws: 20, least: 10) < 0.1%',
  },
  poisson_tail: {
    signature: 'poisson_tail(mean: Real, least: Int): Real',
    unit: 'ratio',
    summary: 'The probability that a Poisson number with this mean is at least `least`, as in stake-weighted sortition.',
    example: 'requires safety poisson_tail(2, least: 12) < 0.1%',
  },
  committee_failure: {
    signature: 'committee_failure(pool: Int, faulty: Int, size: Int, most: Int, committees?: Int): Real',
    unit: 'ratio',
    summary:
      'The probability that a random committee of `size` from `pool` has more than `most` of the `faulty` ones. With `committees`, that at least one of so many does. It is exact for disjoint committees, or an upper bound if that takes too long.',
    example: 'requires safety committee_failure(100, faulty: 20, size: 40, most: 19) < 0.1%',
  },
  double_spend: {
    signature: 'double_spend(share: Real, confirmations: Int, ahead?: Int): Real',
    unit: 'ratio',
    summary:
      'The probability that an attacker with this share of the mining power replaces a block after `confirmations`, without network delay. `ahead` counts the blocks that it already has (Rosenfeld 2014; Grunspan & Pérez-Marco 2017).',
    example: 'requires safety double_spend(10%, confirmations: 6) < 0.1%',
    page: 'DS3501',
  },
  double_spend_delayed: {
    signature: 'double_spend_delayed(share: Real, confirmations: Int, delay_over_interval: Real): Real',
    unit: 'ratio',
    summary:
      'An upper bound on this for any attack, if blocks take up to `delay_over_interval` mean block intervals to arrive (Guo & Ren 2022, Theorem 2).',
    example: 'requires safety double_spend_delayed(10%, confirmations: 20, delay_over_interval: 0.01) < 0.1%',
    page: 'DS3501',
  },
  confirmations_for: {
    signature: 'confirmations_for(share: Real, risk: Real): Int',
    summary: 'The fewest confirmations that keep `double_spend` below `risk`. The share must be below one half.',
    example: 'requires safety confirmations_for(10%, risk: 0.1%) <= 6',
    page: 'DS3501',
  },
  chain_secure: {
    signature: 'chain_secure(share: Real, blocks_per_delay: Real): Bool',
    summary:
      'Whether a longest chain withstands this share of the mining power: share < chain_tolerance(blocks_per_delay). `blocks_per_delay` is the block rate times the maximum delay.',
    example: 'requires safety chain_secure(30%, blocks_per_delay: 0.1)',
    page: 'DS3501',
  },
  fork_chance: {
    signature: 'fork_chance(share: Real, confirmations: Int, blocks_per_delay: Real): Real',
    unit: 'ratio',
    summary:
      'An estimate of the probability that a block starts a fork of this depth without any attacker, if one side of the fork has this share of the mining power.',
    example: 'requires safety fork_chance(50%, confirmations: 6, blocks_per_delay: 0.1) < 0.1%',
  },
  chain_tolerance: {
    signature: 'chain_tolerance(blocks_per_delay: Real): Real',
    unit: 'ratio',
    summary:
      'The share of the mining power below which a longest chain withstands an attacker: β < (1 − β) / (1 + (1 − β) λΔ), one half without delay (Dembo et al. 2020; Gaži, Kiayias & Russell 2020).',
    example: 'requires safety chain_tolerance(0.1) > 40%',
    page: 'DS3501',
  },
  selfish_threshold: {
    signature: 'selfish_threshold(gamma: Real): Real',
    unit: 'ratio',
    summary:
      'The share of the mining power above which selfish mining is profitable. `gamma` is the part of the honest power that follows the selfish block in a tie (Eyal & Sirer 2014).',
    example: 'requires safety selfish_threshold(0.5) >= 25%',
  },
  selfish_revenue: {
    signature: 'selfish_revenue(share: Real, gamma: Real): Real',
    unit: 'ratio',
    summary:
      'The share of the blocks in the chain that a selfish pool with this share of the mining power gets, without network delay. With half of the power or more, it gets all (Eyal & Sirer 2014).',
    example: 'requires safety selfish_revenue(20%, gamma: 0.5) <= 20%',
  },
  data_loss: {
    signature: 'data_loss(copies: Int, probability: Real): Real',
    unit: 'ratio',
    summary: 'The probability that all copies are lost, each independently with `probability`.',
    example: 'requires safety data_loss(3, probability: 1%) < 0.01%',
  },
  erasure_loss: {
    signature: 'erasure_loss(data: Int, parity: Int, probability: Real): Real',
    unit: 'ratio',
    summary: 'The probability that more than `parity` of `data + parity` coded fragments are lost, each independently with `probability`.',
    example: 'requires safety erasure_loss(6, parity: 3, probability: 1%) < 0.01%',
  },
  annual_loss: {
    signature: 'annual_loss(copies: Int, mtbf: Duration, mttr: Duration): Real',
    unit: 'ratio',
    summary:
      'The probability that all copies are lost at the same moment within 365 days. Each fails after `mtbf` on average and is restored after `mttr` (an exact birth–death chain).',
    example: 'requires safety annual_loss(3, mtbf: 1000d, mttr: 1h) < 0.01%',
  },
  mean_time_to_loss: {
    signature: 'mean_time_to_loss(copies: Int, mtbf: Duration, mttr: Duration): Duration',
    summary: 'The mean time until all copies are lost at the same moment (MTTDL), using the same Markov chain as `annual_loss`.',
    example: 'requires safety mean_time_to_loss(2, mtbf: 100d, mttr: 1h) > 1000d',
  },
  copyset_loss: {
    signature: 'copyset_loss(nodes: Int, copies: Int, failures: Int, copysets: Int): Real',
    unit: 'ratio',
    summary:
      'The probability that `failures` random nodes, lost at once, hold all `copies` of some piece of data, if the data is on `copysets` different sets (Cidon et al. 2013).',
    example: 'requires safety copyset_loss(1000, copies: 3, failures: 10, copysets: 1000) < 1%',
  },
  stale_read: {
    signature: 'stale_read(n: Int, write: Int, read: Int, versions?: Int): Real',
    unit: 'ratio',
    summary:
      'The probability that `read` random replicas out of `n` all miss the last write, which `write` replicas have: C(n − w, r) / C(n, r). With `versions`, that they miss so many of the latest writes (Bailis et al. 2012).',
    example: 'requires safety stale_read(5, write: 3, read: 3) == 0',
  },
} as const satisfies Readonly<Record<string, QuestionEntry>>;
