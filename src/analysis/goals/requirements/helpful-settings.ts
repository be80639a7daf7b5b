import type { Deployment, System } from '../../../language/model/system.ts';
import { argumentFixes } from '../../fixes/candidates.ts';
import type { FixTrials } from '../../fixes/fixes.ts';
import type { Advice } from '../../harms/accept-lines.ts';

/** Says in which direction settings meet a requirement, although the search for fixes has rejected those values. Null if none does. */
export function helpfulSettings(
  trials: FixTrials,
  deployment: Deployment,
  parameters: readonly string[],
  isMet: (tried: System) => boolean,
): Advice | null {
  const changes = deployment.arguments.flatMap((argument, at) => {
    const { name, value } = argument;
    // Turning a switch off usually meets a requirement by giving up the guarantee behind it.
    if (!parameters.includes(name) || (value !== false && typeof value !== 'number')) return [];
    const tried = trials.nearest({ candidates: argumentFixes(trials.code, trials.system, deployment, argument), monotone: false }, isMet);
    if (tried === null) return [];
    if (value === false) return `turn on \`${name}\``;
    return `${Number(tried.deployments[deployment.index]?.arguments[at]?.value) > value ? 'raise' : 'lower'} \`${name}\``;
  });
  if (changes.length === 0) return null;
  return {
    help: `To meet this requirement, ${changes.join(', or ')}. However, dsys found no value that solves this problem without causing another one.`,
  };
}
