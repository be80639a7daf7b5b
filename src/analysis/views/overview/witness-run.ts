// The headline of a promise that a generated run has broken, with the cause and the faults of that run.

import type { Explanation, Fact, Subject } from '../../../findings/explanation/explanation.ts';
import type { Fault } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { ReplayFault } from '../../../findings/replay.ts';
import { type ConcreteFailure, type Headline, noFailure } from './system-overview.ts';

export function tellWitnessRun(finding: Finding): Pick<Headline, 'explanation' | 'failure' | 'run'> {
  if (!finding.run) return {};
  const { faults, explanation, ...run } = finding.run;
  return {
    run,
    failure: toFailure(faults, finding.faultModel ?? null),
    explanation: explanation && adapt(explanation, faults, finding),
  };
}

/** Its spans are those of a scenario that the file doesn't have, and its plots need the trace. */
function adapt(explanation: Explanation, injected: readonly ReplayFault[], { deployment, faultModel }: Finding): Explanation {
  const { outcome, trigger, facts } = explanation;
  const isOfProperty = explanation.subject.kind === 'property' && deployment !== undefined;
  const subject: Subject = isOfProperty ? { kind: 'deployment', name: deployment } : explanation.subject;
  const paused = listHit(injected, 'pause');
  const pauses: Fault[] = paused.length > 0 ? [{ kind: 'pause', names: paused }] : [];
  const faults = [...trigger.faults.filter(({ kind }) => kind !== 'pause'), ...pauses];
  return {
    subject,
    outcome,
    trigger: { faults, model: faultModel ?? null },
    facts: facts.map((fact): Fact => ({ ...fact, span: undefined })),
  };
}

function toFailure(faults: readonly ReplayFault[], faultModel: string | null): ConcreteFailure {
  return {
    ...noFailure,
    zones: faults.flatMap((fault) => (fault.kind === 'outage' ? fault.zone : [])),
    crashed: listHit(faults, 'crash'),
    byzantine: listHit(faults, 'byzantine'),
    omitting: [...listHit(faults, 'omission'), ...listHit(faults, 'pause')],
    slow: listHit(faults, 'slow'),
    sides: faults.find((fault) => fault.kind === 'partition')?.sides ?? [],
    cut: faults.flatMap((fault) => (fault.kind === 'cut' ? [fault.nodes] : [])),
    faultModel,
  };
}

function listHit(faults: readonly ReplayFault[], kind: ReplayFault['kind']): string[] {
  return faults.flatMap((fault) => (fault.kind === kind && 'nodes' in fault ? fault.nodes : []));
}
