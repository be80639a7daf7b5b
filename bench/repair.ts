// The CPU time of a repair, and of a check of a failing system, in a new process: the median of three.
// Reference: the check of the passing twin, a smaller system, or the file's own check.
import { join } from 'node:path';
import { writeForbiddenGoal, writeHopelessSystems, writeIndependentServices } from './broken-systems.ts';
import { cpuTimeOf } from './promela.ts';
import { percentile, report } from './report.ts';
import { realisticSystems } from './systems.ts';

const root = join(import.meta.dirname, '../..');

function cpuSeconds(options: string, text: string): number {
  const check = `"${process.execPath}" "${join(root, 'dist/cli/dsys.cjs')}" check ${options} main.dsys`;
  // Exit code 1 means that the file has findings.
  const times = Array.from({ length: 3 }, () => cpuTimeOf(`${check} || [ $? = 1 ]`, 'main.dsys', text).seconds);
  return percentile(times, 0.5);
}

const systems = realisticSystems(root).map(({ text, broken }) => ({
  passing: cpuSeconds('', text),
  failing: cpuSeconds('', broken),
  repair: cpuSeconds('--fix --dry-run', broken),
}));

for (const [key, name, maxRatio] of [
  ['repair', 'dsys check --fix --dry-run', 10],
  ['failing', 'dsys check of a failing system', 2],
] as const) {
  const ratios = systems.map((each) => each[key] / each.passing);
  for (const [rank, share] of [
    ['median', 0.5],
    ['worst', 1],
  ] as const) {
    const system = systems[ratios.indexOf(percentile(ratios, share))] as (typeof systems)[number];
    const reference = { name: 'the passing twin', value: system.passing };
    report({ name: `${name}, ${rank} of ten`, value: system[key], unit: 'CPU-s', reference, maxRatio });
  }
}

const repairSeconds = (text: string): number => cpuSeconds('--fix --dry-run', text);

report({
  name: 'repair of 100 independent services',
  value: repairSeconds(writeIndependentServices(100)),
  unit: 'CPU-s',
  reference: { name: '10 services', value: repairSeconds(writeIndependentServices(10)) },
  maxRatio: 12,
});

const hopeless = Object.entries(writeHopelessSystems()).map(([cause, text]) => [`hopeless ${cause}`, text, 10] as const);
for (const [name, text, maxRatio] of [['goal that a fact forbids', writeForbiddenGoal(), 2] as const, ...hopeless]) {
  const reference = { name: 'its check', value: cpuSeconds('', text) };
  report({ name: `${name}, 10 services`, value: repairSeconds(text), unit: 'CPU-s', reference, maxRatio });
}
