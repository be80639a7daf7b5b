import { finish } from '../../base/steps.ts';
import type { Checker } from './checker.ts';
import type { Monitor } from './monitor.ts';
import type { Results } from './results.ts';

export async function checkFiles(monitor: Monitor, checker: Checker, results: Results, isStrict: boolean = false): Promise<void> {
  for (const [index, uri] of checker.uris.entries()) {
    const title = `checking ${checker.sources.pathOf(uri)} (${index + 1} of ${checker.uris.length})`;
    monitor.progress.update(title);
    const begun = process.uptime();
    const checked = finish(checker.checkInSteps(uri), ({ subject }) => monitor.progress.update(`${title}: ${subject}`));
    const report = isStrict ? await checker.vary(checked, results.hidesHints) : checked;
    results.file(checker.fileReport(report, results, begun));
    if (await monitor.isInterrupted()) {
      results.stop('cancelled');
      break;
    }
  }
}
