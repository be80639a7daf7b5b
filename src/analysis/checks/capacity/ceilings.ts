import { formatWholeShare } from '../../../base/units.ts';
import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemLoad } from '../../facts/load.ts';
import { nameDeployment } from '../../harms/violation.ts';
import { backlogReplay } from '../../replay/backlog-replay.ts';
import { finiteOnes } from '../../wording/words.ts';

/** DS3601: a deployment gets more calls than its blocks or batches can hold. */
export function exceededCeilings(system: System, load: SystemLoad): Finding[] {
  return load.ceilings.flatMap(({ deployment, verdict, rate, limit, most, utilisation, reader }) => {
    const run = system.deployments[deployment];
    const [heaviest] = load.calls.filter(({ call }) => call.deployment === deployment).sort((a, b) => b.openRate - a.openRate);
    if (verdict !== 'above' || run === undefined || heaviest === undefined) return [];
    const isCertain = rate >= most;
    const ceiling: Fact = {
      kind: 'ceiling',
      reader: system.nodes[reader ?? -1]?.name ?? null,
      offered: rate,
      capacity: isCertain ? most : limit,
      isEstimate: !isCertain,
    };
    const explanation: Explanation = {
      subject: nameDeployment(system, run),
      outcome: { kind: 'overloaded' },
      trigger: noTrigger,
      facts: [ceiling],
    };
    return {
      code: 'DS3601',
      severity: isCertain ? 'error' : 'warning',
      span: heaviest.call.span,
      why: `The protocol handles calls in blocks or batches of a limited size, one after the other. The load needs about ${formatWholeShare(utilisation)} of their capacity.`,
      help: 'Use larger or more frequent blocks or batches, or split the calls over several deployments. More members add no capacity.',
      ...tell(explanation, [{ span: run.nameSpan, message: 'called here' }]),
      ...(reader === null && backlogReplay(system, heaviest, utilisation)),
      numbers: finiteOnes({ utilisation, rate, limit }),
    };
  });
}
