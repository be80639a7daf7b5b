// The workloads that suffer the harm which the headline of a run tells.

import { type Calling, explainCallers } from '../../analysis/harms/callers.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import { type Explanation, type Fact, findFact } from '../../findings/explanation/explanation.ts';
import { countSteps, minHurtShare, type ServedRow } from '../../findings/served-rows.ts';
import type { System } from '../../language/model/system.ts';

export function findVictims(system: System, { summary, shown }: ScenarioResult): Fact[] {
  const { explanation, result, isInferred, served } = summary ?? {};
  if (!explanation || explanation.trigger.run?.isHarmless || !(result === 'breaks' || isInferred)) return [];
  const { subject, asides = [] } = explanation;
  // The headline names them.
  if (subject.callers) return [];
  const broken = shown?.violations.flatMap(({ deployment }) => system.deployments[deployment]?.called ?? []) ?? [];
  const affected = [...broken, ...(findFact(asides, 'affected')?.names ?? [])];
  const hurt = broken.length > 0 ? [] : (served?.rows ?? []).filter((row) => suffers(row, explanation));
  const isHurt = (calling: Calling): boolean => hurt.some((row) => hasCalls(row, calling));
  const heavily = hurt.filter((row) => row.lostSteps || isFailing(row)).map(({ name }) => name);
  const measured = explainCallers(system, subject, [...affected, ...heavily], isHurt);
  return measured.length > 0 || hurt.some(({ lostSteps }) => lostSteps) ? measured : explainCallers(system, subject, affected);
}

function suffers({ steps, lostSteps }: ServedRow, { outcome }: Explanation): boolean {
  if (outcome.kind === 'loses-writes') return lostSteps !== undefined;
  const { late, failed } = countSteps(steps);
  return failed > 0 || (outcome.kind === 'latency' && late > 0);
}

function isFailing({ steps }: ServedRow): boolean {
  const { failed, total } = countSteps(steps);
  return failed >= minHurtShare * total;
}

/** A row may list only some of its callers. */
function hasCalls({ name, callers, callerCount }: ServedRow, { callees, clients }: Calling): boolean {
  const isPlaced = clients.length > 0 && callerCount > 0 && callers.length === callerCount;
  return callees.includes(name) && (!isPlaced || clients.some((node) => callers.includes(node)));
}
