import type { Finding } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { Configuration } from '../../../language/model/expand/change-states.ts';
import type { System } from '../../../language/model/system.ts';
import type { Assessor, PhaseResult } from './exposure.ts';
import type { Migration } from './migration.ts';

/** Checks the final state against the fault models that `under` excludes from the steps. Throws OutOfWork. */
export function otherFaultModels(
  migration: Migration,
  assessor: Assessor,
  final: Configuration,
): { readonly missed: Finding[]; readonly open: string[] } {
  const [missed, open]: [Finding[], string[]] = [[], []];
  const { name, nameSpan: span } = migration.change;
  for (const model of migration.allModels.filter((each) => !migration.models.includes(each))) {
    const probe = (state: Configuration): PhaseResult => assessor.probe(migration.systemAt(state) as System, model);
    const [before, after] = [probe(migration.states.start), probe(final)];
    const added = after.exposures.filter((each) => !before.exposures.some(({ key }) => key === each.key) && !assessor.isAccepted(each));
    const worst = added.find(({ kind }) => kind === 'service') ?? added[0];
    open.push(
      ...after.open.filter((text) => !before.open.includes(text)).map((text) => `whether ${text} under \`${model.name}\` afterwards`),
    );
    if (!worst) continue;

    const explanation = worst.explain();
    missed.push({
      code: 'DS3950',
      severity: 'error',
      span,
      ...tell({ ...explanation, trigger: { ...explanation.trigger, phase: { step: name, isDone: true } } }),
      help: `\`under\` applies only to the steps. Choose final members that also survive \`${model.name}\`.`,
    });
  }
  return { missed, open };
}
