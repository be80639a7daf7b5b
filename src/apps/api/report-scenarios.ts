import type { Schedule } from '../../language/model/builtins/schedules.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { judgeMissing } from '../../output/report/report.ts';
import type { Results } from './results.ts';
import { type RunFlags, repeatCommands, type Searched, shrunkCommands, type TimedReport } from './simulate.ts';

interface Settings extends RunFlags {
  readonly schedule?: Schedule;
  /** The file to paste a shrunk scenario into, if the user can't edit the one that ran. */
  readonly copy?: string | undefined;
}

/** Reports the results of a scenario's own runs, followed by any failures under adversarial schedules. */
export function reportScenarios(
  output: Results,
  file: string,
  { acceptedGaps, alternative }: SystemCode,
  report: TimedReport,
  { runs, found, schedules }: Searched,
  { schedule, copy, ...flags }: Settings,
): void {
  const shrunkIn = copy ?? file;
  const isInGrid = report.results.length > 1;
  const searched = runs > 0 && !found ? runs : undefined;
  for (const result of report.results) {
    const commands = repeatCommands(file, result, flags, schedule);
    output.scenario({
      result,
      alternative,
      isInGrid,
      missing: judgeMissing(report.findings, report.stopped),
      ...commands,
      acceptedGaps,
      shrunk: shrunkCommands(shrunkIn, result, flags),
      searched,
      searchedWith: schedules,
      seconds: report.seconds,
    });
  }
  if (!found) return;
  for (const result of found.report.results.filter(({ passed }) => !passed)) {
    const commands = repeatCommands(file, result, flags, found.schedule);
    output.scenario({
      result,
      alternative,
      isInGrid,
      ...commands,
      acceptedGaps,
      shrunk: shrunkCommands(shrunkIn, result, flags),
      seconds: found.report.seconds,
    });
  }
}
