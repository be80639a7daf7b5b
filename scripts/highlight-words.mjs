import { readFileSync, writeFileSync } from 'node:fs';
import { importSource } from './import-source.mjs';

const file = new URL('../syntaxes/dsys.tmLanguage.json', import.meta.url);

/** Puts the words that src/language/model declares into the editor's grammar: a rule with `words` lists those of that table. */
export async function highlightWords() {
  const tables = await importSource(`
    export { outcomes } from './src/findings/outcomes.ts';
    export { criteria } from './src/language/model/builtins/criteria.ts';
    export { faultActions } from './src/language/model/builtins/fault-actions.ts';
    export { faultVerbs as faultBudgets } from './src/language/model/builtins/faults.ts';
    export { timingModels } from './src/language/model/builtins/attributes.ts';
  `);
  const text = readFileSync(file, 'utf8');
  const grammar = JSON.parse(text, (_, rule) => {
    if (typeof rule?.words !== 'string') return rule;
    const words = Object.keys(tables[rule.words]).join('|');
    return { ...rule, match: rule.match.replace(/(?<=\((\?:)?)\w+(\|\w+)+(?=\))/, words) };
  });
  const written = `${JSON.stringify(grammar, null, 2)}\n`;
  if (written !== text) writeFileSync(file, written);
}
