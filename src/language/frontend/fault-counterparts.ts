import { faultActionWords } from '../model/builtins/fault-actions.ts';
import { actionsByVerb, faultWords, isFaultVerb } from '../model/builtins/faults.ts';

/** What to write in a `faults` block for a verb that only scenarios have. Null if no budget stands for it. */
export function findBudgetFor(verb: string): string | null {
  const action = actionsByVerb.get(verb);
  const { budget, ends } = action ? faultActionWords[action] : {};
  const comesBack = verb === 'restart' || verb === 'churn' || ends === 'crash';
  if (comesBack) return `${faultWords.crash.example} with (for: ${faultWords.crash.attributes.for?.example})`;
  const kind = budget ?? ends;
  return kind !== undefined && isFaultVerb(kind) ? faultWords[kind].example : null;
}
