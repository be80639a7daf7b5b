import { printableLine } from '../../../base/printable.ts';
import { sameSpan } from '../../../base/source.ts';
import { isSelected } from '../../../language/model/alternative.ts';
import { type Alternative, renderComparison } from '../../../output/report/comparison.ts';
import { strictFailure } from '../../../output/report/statements.ts';
import { isOfSibling } from '../../../pipeline/alternative-findings.ts';
import { isInSystem } from '../../../pipeline/copies/owners.ts';
import { systemOverview } from '../../../pipeline/overview.ts';
import { systemSummary } from '../../../pipeline/summary.ts';
import { suggestion } from '../../api/checker.ts';
import { ExitCode, UsageError } from '../../api/exit-code.ts';
import { toolVersion } from '../../api/installation.ts';
import { checkerWithMaps } from '../map-input.ts';
import type { AnalyzeOptions } from '../options.ts';
import type { Terminal } from '../terminal.ts';

const maxAlternatives = 24;

/** `dsys analyze --compare` prints one table with a column for each system, and for each combination of the values of `--set`. */
export function compare(terminal: Terminal, paths: readonly string[], options: AnalyzeOptions): void {
  if (options.deployment !== undefined) throw new UsageError('--compare shows whole systems, so it takes no --deployment');
  if (!['text', 'json', 'markdown'].includes(options.format)) throw new UsageError('--compare writes text, json or markdown');
  const checker = checkerWithMaps(paths, options);
  checker.override(options.set);
  const all = checker.uris.flatMap((uri) => checker.systemsOf(uri).map((code) => ({ uri, code })));
  const systems = all.filter(({ code }) => isSelected(code, options.system));
  const names = all.map(({ code }) => code.name);
  if (systems.length === 0)
    throw new UsageError(
      options.system ? `unknown system \`${options.system}\`${suggestion(options.system, names)}` : 'there is no system to compare',
    );
  const varied = [...Map.groupBy(new Set(options.set), (setting) => setting.split('=')[0]?.trim())].filter(
    ([, values]) => values.length > 1,
  );
  const wanted = systems.flatMap(({ uri, code }) => {
    let combinations: string[][] = [[]];
    for (const [, values] of varied.filter(([name]) => code.constants.some((constant) => constant.name === name))) {
      combinations = combinations.flatMap((settings) => values.map((value) => [...settings, value])).slice(0, maxAlternatives + 1);
    }
    return combinations.map((settings) => ({ uri, code, settings }));
  });
  if (wanted.length > maxAlternatives)
    throw new UsageError(`a table can compare at most ${maxAlternatives} alternatives; name fewer systems or values`);
  const results = wanted.map(({ uri, code, settings }) => {
    terminal.progress.update(`analyzing ${code.name}`);
    checker.override(settings);
    const report = checker.check(uri, options.effort);
    const checked = report.systems[checker.systemsOf(uri).findIndex(({ name }) => name === code.name)] as (typeof report.systems)[number];
    const others = report.systems.filter((other) => !sameSpan(other.code.span, checked.code.span)).map((other) => other.code);
    const alternative: Alternative = {
      path: checker.sources.pathOf(uri),
      settings,
      groups: checked.system?.groups ?? null,
      findings: report.findings.filter(
        (finding) => !others.some((other) => isInSystem(other, finding)) && !isOfSibling(report, checked, finding),
      ),
      overview: systemOverview(report, checked, { effort: options.effort }),
    };
    return { alternative, statements: systemSummary(report, checked, { scenarios: 'apart' }) };
  });
  const alternatives = results.map(({ alternative }) => alternative);
  terminal.print(renderComparison(alternatives, { ...options, version: toolVersion(), style: terminal.style(options.color) }));
  const failure = options.strict ? strictFailure(results.flatMap(({ statements }) => statements)) : [];
  for (const line of failure) terminal.complain(`${printableLine(line)}\n`);
  const hasErrors = alternatives.some(({ findings }) => findings.some(({ severity }) => severity === 'error'));
  process.exitCode = hasErrors || failure.length > 0 ? ExitCode.specification : ExitCode.good;
}
