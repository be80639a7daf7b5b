import type { Finding } from '../../../findings/finding.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { roleNodes } from '../../fixes/timer-fixes.ts';
import { deploymentName } from '../../wording/words.ts';
import { setInRecover, startOnlyTimers, whyTimersStop } from '../lint/timers.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { modelThatRestarts } from './recovery.ts';

/** DS4016 for systems whose fault model lets nodes recover, after which their timers stay off. */
export function silentAfterRestart({ system }: SystemUnderCheck): Finding[] {
  return system.deployments.flatMap((deployment) => {
    const protocol = system.protocols[deployment.protocol];
    if (protocol === undefined || !modelThatRestarts(system, deployment, null)) return [];
    return startOnlyTimers(protocol).flatMap(({ start, timers }): Finding[] => {
      const model = modelThatRestarts(system, deployment, start.role);
      if (!model) return [];
      const members = roleNodes(deployment, start.role);
      const names = joined(timers.map((timer) => `\`${timer}\``));
      return [
        {
          code: 'DS4016',
          severity: 'warning',
          span: deployment.nameSpan,
          message: `After a restart, nothing sets ${names} of ${deploymentName(system, { ...deployment, members })} again: there is no \`on recover\` (fault model \`${model.name}\`).`,
          why: whyTimersStop,
          help: `Set ${timers.length === 1 ? 'it' : 'them'} in \`on recover { … }\`.`,
          labels: [{ span: start.headSpan, message: 'runs only once' }],
          fixes: start.span.uri === deployment.nameSpan.uri ? setInRecover(start, timers) : [],
          numbers: { timers: timers.length },
        },
      ];
    });
  });
}
