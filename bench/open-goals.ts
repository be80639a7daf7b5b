// How many ordinary recovery goals get neither a verdict nor a condition: each product's template with zones, under six kinds of faults.
import { productPaths } from '../src/language/frontend/library.ts';
import { namesIn } from '../src/language/frontend/library-names.ts';
import { nodeLibrary } from '../src/language/frontend/node-library.ts';
import { readProductComment, starterFile } from '../src/language/frontend/product-comment.ts';
import { Workspace } from '../src/language/frontend/workspace.ts';
import { checkFile } from '../src/pipeline/check.ts';
import { report } from './report.ts';

const library = nodeLibrary(import.meta.url);
const workspace = new Workspace({ readText: () => undefined, library });
const products = productPaths(library)
  .flatMap((path) => namesIn(path, library.read(path) ?? ''))
  .filter(({ kind }) => kind === 'product')
  .map(({ name, documentation }) => ({ name, text: starterFile(readProductComment(name, documentation)) }))
  .filter(({ text }) => /^ *zone /m.test(text));

const disasters: Readonly<Record<string, (product: string) => string>> = {
  crash: () => 'faults F { crash 1 of nodes }',
  'zone outage': () => 'faults F { outage any zone }',
  'rolling restart': () => 'faults F { rolling 1 of nodes }',
  corruption: (product) => `backup hourly of ${product} in a (every: 1h, restore: 2h)\nfaults F { corrupt ${product} }`,
  partition: () => 'faults F { partition with (for: 30s) }',
  freeze: () => 'faults F { pause 1 of nodes with (for: 30s) }',
};

function isOpen(template: string, product: string, disaster: string): boolean {
  const lines = `${disaster}\nservice App { needs ${product}\nsurvives F with (rto: 4h, rpo: 1h) }\n}`;
  workspace.setText('file:///goals.dsys', template.replace(/^ *(faults|accept) .*(\n {4}.*)*/gm, '').replace(/\}\s*$/, lines));
  const { systems, findings } = checkFile(workspace, 'file:///goals.dsys', { fixes: false, effort: 5 });
  const row = systems[0]?.services[0]?.recovery?.[0];
  if (row === undefined) throw new Error(`${product}: ${findings[0]?.message}`);
  const figures = [row.downtime, row.loss];
  if (figures.some(({ meetsGoal }) => meetsGoal === false) || findings.some(({ severity }) => severity === 'error')) return false;
  return figures.some(({ meetsGoal, metIf }) => meetsGoal === 'undecided' && metIf === undefined);
}

let total = 0;
for (const [kind, disaster] of Object.entries(disasters)) {
  const open = products.filter(({ name, text }) => isOpen(text, name, disaster(name)));
  total += open.length;
  report({ name: `  ${kind}`, value: open.length, unit: `of ${products.length} products` });
}
const share = (100 * total) / (products.length * Object.keys(disasters).length);
report({ name: 'goals with neither a verdict nor a condition', value: share, unit: '%', maxValue: 10 });
