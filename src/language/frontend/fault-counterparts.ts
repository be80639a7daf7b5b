import { faultActionWords, isFaultAction } from '../model/builtins/fault-actions.ts';
import { faultWords, isFaultVerb } from '../model/builtins/faults.ts';

/** What to write in a `faults` block for a verb that only scenarios have. Null if no budget stands for it. */
export function findBudgetFor(verb: string): string | null {
  const { budget, ends } = isFaultAction(verb) ? faultActionWords[verb] : {};
  const comesBack = verb === 'restart' || verb === 'churn' || ends === 'crash';
  if (comesBack) return `${faultWords.crash.example} with (for: ${faultWords.crash.attributes.for?.example})`;
  const kind = budget ?? ends;
  return kind !== undefined && isFaultVerb(kind) ? faultWords[kind].example : null;
}
