import type { Finding } from '../../../base/finding.ts';
import { gapId } from '../../../base/gap-names.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** Routes keep taking a relay that omits messages, so a spare route doesn't show that a deployment keeps working. */
export function omittingRelays({ system, engine, notChecked }: SystemUnderCheck): Finding[] {
  for (const model of system.network.complete ? [] : system.faultModels) {
    for (const deployment of listRunning(system).filter((each) => engine.rulesOf(each, model).losesRelayedMessages())) {
      const text = `whether \`${deployment.called}\` keeps working if a relay omits messages (\`${model.name}\`), because routes keep taking that relay; test it with \`omission(…)\``;
      notChecked(gapId('omitting-relays', [model.name]), text, deployment);
    }
  }
  return [];
}
