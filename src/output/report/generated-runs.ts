import { alignColumns } from '../../base/columns.ts';
import { printableLine } from '../../base/printable.ts';
import { counted } from '../../base/units.ts';
import type { CheckedSystem } from '../../pipeline/api.ts';
import type { GeneratedRun } from '../../pipeline/promises/plan.ts';
import { faultText } from '../../pipeline/replay/fault-text.ts';

/** Names the generated scenarios of a system. It is empty if none was played. */
export function renderGeneratedRuns({ code, runs }: CheckedSystem, planned: readonly GeneratedRun[]): string {
  const count = runs?.counts.reduce((sum, each) => sum + each.runs, 0) ?? 0;
  if (count === 0) return '';
  const outcome = runs?.findings.length ? 'one breaks a promise' : 'none breaks a promise';
  const title = `\`${code.name}\` gets ${counted(count, 'generated run')}, and ${outcome}. To see a scenario, give \`dsys run\` its name:`;
  const rows = alignColumns(planned.map((run) => [run.scenario.name, describeFaults(run)]));
  return `${[title, ...rows.map((cells) => `  ${cells.join('  ')}`)].map(printableLine).join('\n')}\n\n`;
}

function describeFaults({ faults, model, kind }: GeneratedRun): string {
  const purpose = kind === 'calls' ? '' : `, for ${kind}`;
  if (faults.length > 0) return `${faults.map((fault) => faultText(fault)).join(', ')}${purpose}`;
  return `${model ? `what \`${model.name}\` allows` : 'no faults'}${purpose}`;
}
