import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { drivers } from './drivers/index.ts';
import { type MigrationResults, readMigrationResults } from './migration.ts';
import {
  compare,
  formatMeasure,
  isNoisy,
  type Measure,
  measures,
  type ProductResults,
  type Results,
  readResults,
  type ScenarioResults,
  tolerance,
} from './results.ts';

export const pagePath = fileURLToPath(new URL('../../docs/background/measurements.md', import.meta.url));

const allMeasures = Object.keys(measures) as Measure[];

/** Replaces the generated parts of the page. Each is between `<!-- generated: NAME -->` and `<!-- end -->`. */
export function renderPage(page: string, results: Results): string {
  const products = drivers.flatMap(({ name }) => results[name] ?? []);
  const parts: Readonly<Record<string, string>> = {
    summary: summary(products),
    results: products.map(comparisons).join('\n\n'),
    migration: migration(readMigrationResults()),
  };
  return page.replace(
    /(<!-- generated: (\w+) -->\n)[\s\S]*?(<!-- end -->)/g,
    (_, start, name, end) => `${start}\n${parts[name]}\n\n${end}`,
  );
}

export function writePage(): void {
  writeFileSync(pagePath, renderPage(readFileSync(pagePath, 'utf8'), readResults()));
}

/** The predicted downtimes and lost writes that are outside the tolerance or could not be judged, in words. */
export function mismatches({ scenarios }: ProductResults): string[] {
  return scenarios.flatMap((scenario) => {
    const differing = compare(scenario)?.differing.filter((measure) => measure !== 'failed');
    return differing?.map((measure) => `${measures[measure]} in ${scenario.name}`) ?? `${scenario.name} was too noisy to judge`;
  });
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function summary(products: readonly ProductResults[]): string {
  const rows = products.map((product) => [
    product.product,
    product.version,
    String(product.scenarios.length),
    String(product.scenarios.flatMap((scenario) => scenario.runs).length),
    mismatches(product).length === 0 ? 'yes' : `no: ${mismatches(product).join(', ')}`,
  ]);
  return table(['product', 'version', 'scenarios', 'runs', `every downtime and number of lost writes within ${100 * tolerance} %`], rows);
}

function comparisons({ product, date, machine, scenarios }: ProductResults): string {
  const rows = scenarios.map((scenario) => [
    scenario.name,
    scenario.description,
    ...allMeasures.map((measure) => cell(scenario, measure)),
    scenario.runs.map((run) => (isNoisy(run) ? `(${run.downtime})` : run.downtime)).join(', '),
  ]);
  const head = ['scenario', 'what happens', ...Object.values(measures), 'each downtime, s'];
  const loads = scenarios.flatMap((scenario) => scenario.runs.flatMap((run) => run.load ?? []));
  const load = loads.length === 0 ? '' : `, load average ${Math.min(...loads)} to ${Math.max(...loads)}`;
  return `### ${product}\n\nOn ${date} with ${machine}${load}:\n\n${table(head, rows)}`;
}

function cell(scenario: ScenarioResults, measure: Measure): string {
  const comparison = compare(scenario);
  const measured = comparison ? formatMeasure(measure, comparison.measured[measure]) : 'not judged';
  const text = `${formatMeasure(measure, scenario.predicted[measure])} / ${measured}`;
  return comparison?.differing.includes(measure) ? `**${text}**` : text;
}

function migration({ version, date, steps, runs }: MigrationResults): string {
  const rows = runs.map(({ withCrashes, acknowledged, failed, lost }) => [
    withCrashes ? 'yes' : 'no',
    ...[acknowledged, failed, lost].map(String),
  ]);
  const head = ['leader killed after each step', 'acknowledged writes', 'failed writes', 'lost writes'];
  return `etcd ${version}, on ${date}, with the steps ${steps.map((step) => `\`${step}\``).join(', ')}:\n\n${table(head, rows)}`;
}
