// Generates the syntax tree types and the parser from src/language/frontend/grammar, the codes of findings from their pages, and the words that the editor colors.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { compileGrammar } from './compile-grammar.mjs';
import { digestOf } from './digest.mjs';
import { highlightWords } from './highlight-words.mjs';
import { importSource } from './import-source.mjs';

const generated = new URL('../src/language/frontend/generated/', import.meta.url);
// Langium takes longer than all bundles: it is left out where nothing has changed that its files were made of.
const stamp = new URL('made-of.txt', generated);
const digest = digestOf('src/language/frontend/grammar', 'src/language/frontend/syntax', 'scripts', 'langium-config.json', 'package.json');
if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== digest) {
  generateLanguage();
  const { parserSource } = await importSource("export * from './src/language/frontend/syntax/write-parser.ts';");
  writeFileSync(new URL('parser.ts', generated), parserSource());
  writeFileSync(stamp, digest);
}

const codes = readdirSync(new URL('../docs/checks', import.meta.url))
  .filter((name) => /^DS\d{4}\.md$/.test(name))
  .map((name) => `  | '${name.slice(0, -3)}'`);
const codesFile = new URL('../src/findings/generated/finding-codes.ts', import.meta.url);
mkdirSync(new URL('.', codesFile), { recursive: true });
writeFileSync(codesFile, `// Generated from docs/checks. DO NOT EDIT.\nexport type FindingCode =\n${codes.sort().join('\n')};\n`);

await highlightWords();

function generateLanguage() {
  // Langium asks about files that it did not write, and ours are among them: it starts from an empty folder.
  rmSync(generated, { recursive: true, force: true });

  const cli = fileURLToPath(new URL('../node_modules/langium-cli/bin/langium.js', import.meta.url));
  const result = spawnSync(process.execPath, [cli, 'generate', ...process.argv.slice(2)], {
    stdio: 'inherit',
    cwd: fileURLToPath(new URL('..', import.meta.url)),
  });
  if (result.status !== 0) process.exit(result.status ?? 1);

  // Langium 4.4 writes the keyword `\\` (set difference) unescaped into a string literal type.
  const tree = new URL('ast.ts', generated);
  // Its reflection is our own: at run time dsys needs nothing of Langium (the parser is our own too).
  writeFileSync(
    tree,
    readFileSync(tree, 'utf8')
      .replaceAll("'\\'", "'\\\\'")
      .replace(
        "import * as langium from 'langium';",
        "import type * as langium from 'langium';\nimport { Reflection } from '../syntax/reflection.ts';",
      )
      .replace('extends langium.AbstractAstReflection', 'extends Reflection')
      // Only tests need it.
      .replace('= new DsysAstReflection', '= /* @__PURE__ */ new DsysAstReflection'),
  );

  rmSync(new URL('module.ts', generated));
  writeFileSync(new URL('rules.ts', generated), compileGrammar(readFileSync(new URL('grammar.ts', generated), 'utf8')));
}
