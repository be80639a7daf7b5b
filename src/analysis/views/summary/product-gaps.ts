import type { Expression } from '../../../language/model/code.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { Facts } from '../../facts/facts.ts';
import { mentions } from '../../facts/mentions.ts';
import { companionCandidates, declaresCompanion } from '../../needs/companions.ts';
import { limitApplies } from '../../rules/gaps/product-limits.ts';
import { shortName } from '../../wording/names.ts';
import { deploymentGap, type Gap } from './gap.ts';

/** The `unchecked` lines of a deployment's product that apply under some fault model. */
export function productGaps(system: System, deployment: Deployment): Gap[] {
  const mayHold = (condition: Expression): boolean =>
    [null, ...system.faultModels].some((model) => limitApplies(condition, new Facts(system, deployment, model)));
  const name = shortName(system, deployment);
  const { product, parameters = [] } = system.protocols[deployment.protocol] ?? {};
  const settings = parameters.flatMap((each) => (each.isDerived ? [] : each.name));
  return (product?.gaps ?? []).flatMap(({ text, unless, condition }) => {
    const subjects = unless === null ? settings.filter((setting) => mentions(condition, 'parameter', setting)) : [unless];
    const gapWith = (advice: string): Gap => deploymentGap(deployment, 'product-limit', `for ${name}, ${text}${advice}`, subjects);
    const candidates = unless === null ? [] : companionCandidates(system, deployment, unless);
    if (candidates.length === 0) {
      if (condition !== null && !mayHold(condition)) return [];
      return gapWith(unless === null ? '' : `; add a \`run ${unless}\` line`);
    }
    // Only services depend on which candidate it is. Each candidate is checked by itself anyway.
    if (candidates.length === 1 || system.services.length === 0 || declaresCompanion(system, deployment, candidates)) return [];
    const example = `dependencies of ${deployment.called} { needs ${candidates[0]?.called} }`;
    return gapWith(`; several deployments run \`${unless}\`, so name the right one, as in \`${example}\``);
  });
}
