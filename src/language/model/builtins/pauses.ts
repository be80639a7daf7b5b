import { bounds } from '../bounds.ts';
import type { QuestionName } from './questions.ts';
import type { AttributeWords } from './value-word.ts';

/** The attributes of a protocol's `pauses` line. */
export const pauseAttributes = {
  mean: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    required: true,
    summary: 'The mean time from the failure until new calls succeed again.',
    example: '1.3s',
  },
  p99: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    required: true,
    summary: 'The 99th percentile of the time from the failure until new calls succeed again.',
    example: '2s',
  },
  silent_mean: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: 'The mean if the node fails without closing its connections, as in a hang, a power loss, a zone outage or a partition.',
    otherwise: 'the same as `mean`',
    example: '10s',
  },
  silent_p99: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: 'The 99th percentile if the node fails without closing its connections.',
    otherwise: 'the same as `p99`',
    example: '12s',
  },
  retry: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: 'How much longer it can take if a partition makes the first attempt fail.',
    otherwise: '0s',
    example: '20s',
  },
  every: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'How often the pause recurs while the node is down, as it does if the members take turns as the leader.',
    otherwise: 'it happens once',
    example: '10s',
  },
  background: {
    takes: 'Bool',
    summary: 'Whether calls continue meanwhile, so that this time only adds to another pause that the same failure causes.',
    otherwise: 'false',
    example: 'true',
  },
  known: {
    takes: 'Bool',
    summary: 'Whether the times are known. If not, they are only placeholders for runs, and no downtime goal counts as met.',
    otherwise: 'true',
    example: 'false',
  },
  afterwards: {
    takes: 'String',
    summary: 'How calls are still impaired after the pause. The summary quotes it, unless it is empty.',
    otherwise: 'they are not',
    example: '"reads are slow for a minute"',
  },
  by_weight: {
    takes: 'Bool',
    summary: 'Whether the nodes take turns in proportion to their weight. `crashed` then counts the failed turns in a row.',
    otherwise: 'false',
    example: 'true',
  },
  in_order: {
    takes: 'Bool',
    summary:
      'Whether the nodes take turns in the order of their declaration. In a percentile, `crashed` then counts the failed nodes in a row.',
    otherwise: 'false',
    example: 'true',
  },
} as const satisfies AttributeWords;

/** The functions of requirements that a pause may use. All others depend on a fault model. */
export const pauseQuestions: readonly QuestionName[] = ['message_time', 'round_trip', 'election_time', 'transfer_time'];
