import type { Finding } from '../../findings/finding.ts';
import { tell } from '../../findings/words/findings.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { acceptHead, orAccept } from '../harms/accept-lines.ts';
import { explainBreach } from '../harms/breach.ts';
import { componentOf } from '../needs/service-graph.ts';
import { stopReplay } from '../replay/replays.ts';
import { isAboutCuts } from '../replay/worst-cuts.ts';
import { gapUnder } from '../scorecard/sheet.ts';
import { cutWitness } from '../wording/witnesses.ts';
import { consequence } from '../wording/words.ts';
import type { SystemUnderCheck } from './system-check.ts';

/** DS3910: the `cut` budgets of a fault model can separate the quorums of a deployment. Otherwise their effect is not checked. */
export function cutLinks({ system, engine, notChecked }: SystemUnderCheck): Finding[] {
  const models = system.faultModels.filter(({ cuts }) => cuts !== undefined);
  if (models.length === 0) return [];
  return models.flatMap((model) =>
    listRunning(system).flatMap((deployment): Finding[] => {
      const component = componentOf(system, deployment);
      const { stop, gaps } = engine.assess(component, model);
      const breach = stop?.cause.kind === 'needs' ? stop.cause.breach : null;
      // A stop that needs no cut link has a finding of its own.
      if (!breach?.cut) {
        if (!gaps.some(isAboutCuts)) return [];
        notChecked(gapUnder('cut-links', model), `the cut links of \`${model.name}\`, which only runs can test`, deployment);
        return [];
      }
      return [
        {
          code: 'DS3910',
          severity: 'error',
          span: deployment.nameSpan,
          ...tell(explainBreach(engine, component, model, breach)),
          ...consequence(deployment, ['stops'], model),
          why: 'No quorum is connected, even if the members relay messages for each other.',
          ...orAccept('Add members or links', acceptHead('stops', deployment.called, model.name)),
          witness: cutWitness(system, breach.faults, breach.sides),
          replay: stopReplay(system, { kind: 'deployment', name: deployment.called }, model, breach, null),
          sharedCause: `${system.name} ${model.name} ${breach.how} ${breach.sides[0]}`,
        },
      ];
    }),
  );
}
