import type { Checker } from './checker.ts';
import type { Monitor } from './monitor.ts';
import type { Results } from './results.ts';

export async function checkFiles(monitor: Monitor, checker: Checker, results: Results, isStrict: boolean = false): Promise<void> {
  for (const [index, uri] of checker.uris.entries()) {
    monitor.progress.update(`checking ${checker.sources.pathOf(uri)} (${index + 1} of ${checker.uris.length})`);
    const begun = process.uptime();
    const report = isStrict ? await checker.vary(checker.check(uri), results.hidesHints) : checker.check(uri);
    results.file(checker.fileReport(report, results, begun));
    if (await monitor.isInterrupted()) {
      results.stop('cancelled');
      break;
    }
  }
}
