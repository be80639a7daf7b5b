import { formatBandwidth } from '../../base/units.ts';
import type { Suggestion } from '../suggestion.ts';

/** An imperative, without a full stop. */
export function phraseSuggestion(suggestion: Suggestion): string {
  switch (suggestion.kind) {
    case 'limit-calls':
      return 'Give the slow need a short `timeout` or a `concurrency`, add `workers`';
    case 'least-busy':
      return `Send each call to the least busy node with \`serving(${suggestion.groups.join(' + ')}, choices: 0)\``;
    case 'uplink':
      return `Give \`${suggestion.group}\` an \`uplink\` of about ${formatBandwidth(suggestion.bandwidth)} or more`;
  }
}
