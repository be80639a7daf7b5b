import type { probabilityQuestions } from '../../../language/model/builtins/probability-questions.ts';
import type { Answerer } from './answer.ts';
import { availabilityAsked } from './availability.ts';
import * as durability from './durability.ts';
import { byzantineIn, faultyIn } from './faults-in.ts';
import * as chain from './longest-chain.ts';
import { safetyProbabilityAsked } from './safety-probability.ts';
import * as sampling from './sampling.ts';

/** The implementations of the questions that `probability-questions.ts` declares. */
export const probabilityAnswerers: Readonly<Record<keyof typeof probabilityQuestions, Answerer>> = {
  availability: availabilityAsked,
  safety_probability: safetyProbabilityAsked,
  byzantine_in: byzantineIn,
  faulty_in: faultyIn,
  binomial_tail: sampling.binomialTailAsked,
  hypergeometric_tail: sampling.hypergeometricTailAsked,
  poisson_tail: sampling.poissonTailAsked,
  committee_failure: sampling.committeeFailureAsked,
  double_spend: chain.doubleSpendAsked,
  double_spend_delayed: chain.doubleSpendDelayedAsked,
  confirmations_for: chain.confirmationsAsked,
  chain_secure: chain.chainSecureAsked,
  fork_chance: chain.forkChanceAsked,
  chain_tolerance: chain.chainToleranceAsked,
  selfish_threshold: chain.selfishThresholdAsked,
  selfish_revenue: chain.selfishRevenueAsked,
  data_loss: durability.dataLossAsked,
  erasure_loss: durability.erasureLossAsked,
  annual_loss: durability.annualLossAsked,
  mean_time_to_loss: durability.meanTimeToLossAsked,
  copyset_loss: durability.copysetLossAsked,
  stale_read: durability.staleReadAsked,
};
