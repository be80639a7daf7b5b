import { cardSections, systemSections } from '../analysis/views/datasheet/index.ts';
import type { CardSection } from '../analysis/views/datasheet/section.ts';
import { deploymentName } from '../analysis/wording/words.ts';
import { expand, type Overrides } from '../language/model/expand/expand.ts';
import { isExempt } from '../language/model/network-goal.ts';
import { displayName } from '../language/model/product.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import type { DeploymentCard, GrowingCard } from './api.ts';
import { type CheckOptions, errorsIn, expanding } from './check.ts';

export interface CardOptions extends CheckOptions {
  /** Only deployments of the protocol of this name. */
  readonly protocol?: string | undefined;
  /** Called with each partial card while it is being computed. */
  readonly onGrowth?: ((growing: GrowingCard) => void) | undefined;
}

/**
 * Yields the card of each deployment under each fault model, and then a card for the system's own quorum systems, if it
 * has content. Cards are generated lazily because each may take long. Yields nothing if the system can't be expanded.
 * Throws Cancelled when asked to stop.
 */
export function* deploymentCards(code: SystemCode, options: CardOptions = {}): Generator<DeploymentCard> {
  const { constants, effort, shouldStop, protocol: wanted, onGrowth } = options;
  const overrides: Overrides = constants ? { constants } : {};
  const { system, findings } = expand(code, overrides);
  if (!system) return;
  const again = expanding(code, overrides, errorsIn(findings));
  const models = system.faultModels.length > 0 ? system.faultModels : [null];
  for (const deployment of system.deployments) {
    const protocol = displayName(system.protocols[deployment.protocol]);
    if (wanted !== undefined && wanted !== protocol) continue;
    for (const model of models.filter((each) => !isExempt(deployment, each))) {
      const about = {
        system: code.name,
        deployment: deployment.index,
        protocol,
        name: deploymentName(system, deployment, protocol),
        members: deployment.members.length,
        faultModel: model?.name ?? null,
      };
      const grown =
        onGrowth && ((sections: readonly CardSection[], open: readonly string[] | null) => onGrowth({ ...about, sections, open }));
      yield { ...about, sections: cardSections(system, deployment, model, { effort, shouldStop, expand: again, onGrowth: grown }) };
    }
  }
  if (wanted !== undefined) return;
  const sections = systemSections(system, { effort, shouldStop });
  if (sections.length === 0) return;
  yield { system: code.name, deployment: null, protocol: '', name: 'the system', members: system.nodes.length, faultModel: null, sections };
}
