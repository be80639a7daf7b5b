import type { Finding } from '../../findings/finding.ts';
import { gapId } from '../../findings/gap-names.ts';
import { hasUnknownByzantine } from '../rules/gaps/unknown-safety.ts';
import { deploymentName } from '../wording/words.ts';
import type { SystemCheck } from './system-check.ts';

/** DS3009: members can be Byzantine, but no safety requirement covers that. */
export const unknownByzantine: SystemCheck = ({ system, engine, notChecked }) =>
  system.deployments.flatMap((deployment) => {
    const { name = '', requirements = [] } = system.protocols[deployment.protocol] ?? {};
    // A protocol without requirements claims nothing, so there is no false assurance to warn about.
    if (requirements.length === 0) return [];
    return system.faultModels.flatMap((model): Finding[] => {
      const { facts } = engine.rulesOf(deployment, model);
      if (!hasUnknownByzantine(facts)) return [];
      notChecked(
        gapId('byzantine-members'),
        `whether \`${name}\` stays safe with Byzantine members, which no safety requirement covers`,
        deployment,
      );
      return [
        {
          code: 'DS3009',
          severity: 'warning',
          span: deployment.nameSpan,
          message: `${deploymentName(system, deployment)} may be unsafe under \`${model.name}\`: members can be Byzantine, and no safety requirement of \`${name}\` covers that.`,
          why: 'A Byzantine member can send anything, for example different messages to different members.',
          help: `Add \`requires safety byzantine == 0\` to \`${name}\`, or the number that it survives.`,
          labels: facts.family.budgetsThatReach(['byzantine'], deployment.members).flatMap((index) => {
            const budget = model.budgets[index];
            return budget ? [{ span: budget.span, message: 'allows Byzantine members' }] : [];
          }),
        },
      ];
    });
  });
