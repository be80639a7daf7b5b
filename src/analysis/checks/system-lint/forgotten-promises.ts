import type { Finding } from '../../../findings/finding.ts';
import type { System } from '../../../language/model/system.ts';
import { deploymentName } from '../../wording/words.ts';
import { answersLost } from '../lint/early-answer.ts';
import { expectsRecovery, promisesLost } from '../lint/lost-promise.ts';
import { modelThatRestarts } from './recovery.ts';

/**
 * DS4009 and DS4026 for protocols with neither `on recover` nor durable state, where only the fault model shows that
 * crashed members recover.
 */
export function forgottenPromises(system: System): Finding[] {
  return system.deployments.flatMap((deployment) => {
    const protocol = system.protocols[deployment.protocol];
    if (protocol === undefined || expectsRecovery(protocol) || !modelThatRestarts(system, deployment, null)) return [];
    return [...promisesLost(protocol), ...answersLost(protocol)].flatMap((lost): Finding[] => {
      const madeDurable = lost.fixes?.[0]?.edits[0]?.span.start;
      const variable = protocol.state.find(({ span }) => span.start === madeDurable);
      const model = variable && modelThatRestarts(system, deployment, variable.role);
      if (variable === undefined || model === undefined) return [];
      const harm = lost.code === 'DS4026' ? 'lose acknowledged data' : 'contradict itself';
      return [
        {
          ...lost,
          span: deployment.nameSpan,
          message: `${deploymentName(system, deployment)} can ${harm} under \`${model.name}\`: a node that crashes comes back without \`${variable.name}\`, but has already answered others.`,
          labels: [{ span: variable.nameSpan, message: 'lost in a crash' }, ...(lost.labels ?? [])],
        },
      ];
    });
  });
}
