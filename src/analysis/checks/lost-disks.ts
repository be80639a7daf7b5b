import { listed } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import { gapId } from '../../findings/gap-names.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { budgetsThatLose } from '../facts/lost-disks.ts';
import { hasUnknownLostDisks } from '../rules/gaps/unknown-safety.ts';
import { deploymentName } from '../wording/words.ts';
import type { SystemCheck } from './system-check.ts';

/** DS3008: members can lose their disks, but no requirement covers that. */
export const unknownLostDisks: SystemCheck = ({ system, engine, notChecked }) =>
  listRunning(system).flatMap((deployment) =>
    system.faultModels
      .filter((model) => hasUnknownLostDisks(engine.rulesOf(deployment, model).facts))
      .map((model): Finding => {
        const { name = '', state = [] } = system.protocols[deployment.protocol] ?? {};
        const onDisk = state.filter(({ durable }) => durable).map((variable) => variable.name);
        notChecked(gapId('lost-disks'), `whether \`${name}\` stays safe when disks are lost, which no requirement covers`, deployment);
        return {
          code: 'DS3008',
          severity: 'warning',
          span: deployment.nameSpan,
          message: `${deploymentName(system, deployment)} may be unsafe under \`${model.name}\`: members can lose their disks, and no requirement of \`${name}\` covers that.`,
          why: 'A member that comes back without its `durable` state has forgotten its promises, such as votes and confirmed writes.',
          help: `Add \`requires safety wiped == 0\` to \`${name}\`, or a larger number if it survives that many lost disks.`,
          notes: [`On disk: ${listed(onDisk, 5)}.`],
          labels: budgetsThatLose('wiped', model).flatMap((index) => {
            const budget = model.budgets[index];
            return budget ? [{ span: budget.span, message: 'allows lost disks' }] : [];
          }),
        };
      }),
  );
