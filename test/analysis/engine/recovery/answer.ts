import { failsStrict } from '../../../../src/findings/statement.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { check } from '../commands.ts';

export const [minute, hour] = [60, 3600];
const seconds = (value: number | string) => (typeof value === 'number' ? value / 1e9 : value);

export const withLines = (text: string, lines: string) => text.replace(/\}\s*$/, `${lines}\n}`);

/** The downtime and loss of the last service in seconds for each fault model, the errors and warnings, and what fails `--strict`. */
export function answer(text: string): { errors: string[]; open: string[]; [faultModel: string]: unknown } {
  const { checked, report } = check(text);
  const rows = checked.services.at(-1)?.recovery ?? [];
  return {
    ...Object.fromEntries(rows.map(({ faultModel, downtime, loss }) => [faultModel, [seconds(downtime.value), seconds(loss.value)]])),
    errors: report.findings
      .filter(({ severity }) => severity === 'error' || severity === 'warning')
      .map(({ code, faultModel }) => `${code} ${faultModel}`),
    open: summaryOf(report, { scenarios: 'run' })
      .filter(failsStrict)
      .map(({ gap, kind }) => gap?.name ?? kind),
  };
}
