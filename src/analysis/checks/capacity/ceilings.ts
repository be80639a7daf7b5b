import type { Finding } from '../../../base/finding.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemLoad } from '../../facts/load.ts';
import { backlogReplay } from '../../replay/backlog-replay.ts';
import { nodeName, percent, roundedRate } from '../../wording/capacity-words.ts';
import { deploymentName, finiteOnes } from '../../wording/words.ts';

/** DS3601: a deployment gets more calls than its blocks or batches can hold. */
export function exceededCeilings(system: System, load: SystemLoad): Finding[] {
  return load.ceilings.flatMap(({ deployment, verdict, rate, limit, most, utilisation, reader }) => {
    const run = system.deployments[deployment];
    const [heaviest] = load.calls.filter(({ call }) => call.deployment === deployment).sort((a, b) => b.openRate - a.openRate);
    if (verdict !== 'above' || run === undefined || heaviest === undefined) return [];
    const isCertain = rate >= most;
    const ceiling = isCertain ? `at most ${roundedRate(most)}` : `about ${roundedRate(limit)}`;
    const name = deploymentName(system, run);
    return {
      code: 'DS3601',
      severity: isCertain ? 'error' : 'warning',
      span: heaviest.call.span,
      message:
        reader === null
          ? `${name} is overloaded: it can complete ${ceiling}, but gets ${roundedRate(rate)}, and its backlog grows without limit.`
          : `${nodeName(system, reader)} falls further and further behind: it can read ${ceiling}, but ${name} gets ${roundedRate(rate)}.`,
      why: `The protocol handles calls in blocks or batches of a limited size, one after the other. The load needs about ${percent(utilisation)} of their capacity.`,
      help: 'Use larger or more frequent blocks or batches, or split the calls over several deployments. More members add no capacity.',
      labels: [{ span: run.nameSpan, message: 'called here' }],
      ...(reader === null && backlogReplay(system, heaviest, utilisation)),
      numbers: finiteOnes({ utilisation, rate, limit }),
    };
  });
}
