import type { GapId } from '../../../findings/gap-names.ts';
import type { Expression } from '../../../language/model/code.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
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
      if (unless !== null) return gapWith(`; add a \`run ${unless}\` line`);
      const item = gapWith('');
      return condition === null ? item : { ...item, gap: { ...item.gap, ...findOpenPromises(system, deployment, condition) } };
    }
    // Only services depend on which candidate it is. Each candidate is checked by itself anyway.
    if (candidates.length === 1 || system.services.length === 0 || declaresCompanion(system, deployment, candidates)) return [];
    const example = `dependencies of ${deployment.called} { needs ${candidates[0]?.called} }`;
    return gapWith(`; several deployments run \`${unless}\`, so name the right one, as in \`${example}\``);
  });
}

/** A line that the declared faults or load bring about leaves a promise open. One about the settings or the nodes alone is a hint. */
function findOpenPromises(system: System, deployment: Deployment, condition: Expression): Pick<GapId, 'fate' | 'faultModels'> {
  const appliesUnder = (model: FaultModel | null): boolean => limitApplies(condition, new Facts(system, deployment, model));
  if (!appliesUnder(null)) return { fate: 'limit', faultModels: system.faultModels.filter(appliesUnder).map(({ name }) => name) };
  return mentions(condition, 'given', 'call_rate') ? { fate: 'limit' } : {};
}
