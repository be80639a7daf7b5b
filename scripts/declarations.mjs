// Writes the type declarations of the package's entry points. Only the listed files are public, so they may expose no other file's types.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Below `src`, with the ending of the JavaScript that they describe. Both module systems can import CommonJS. */
const files = {
  'api/index': 'cjs',
  'report/json-report': 'cjs',
  'langium/index': 'js',
  'language/generated/ast': 'js',
  'language/syntax/reflection': 'js',
};

export function writeDeclarations(root, into) {
  rmSync(into, { recursive: true, force: true });
  const options = '--ignoreConfig --declaration --emitDeclarationOnly --noCheck --noResolve --target es2022 --rootDir src'.split(' ');
  const sources = Object.keys(files).map((name) => `src/${name}.ts`);
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  execFileSync(process.execPath, [tsc, ...options, '--outDir', into, ...sources], { cwd: root, stdio: 'inherit' });
  for (const [name, ending] of Object.entries(files)) {
    const written = join(into, `${name}.d.ts`);
    const text = readFileSync(written, 'utf8').replaceAll(/(from '\.[^']*)\.ts'/g, `$1.${ending}'`);
    rmSync(written);
    writeFileSync(join(into, `${name}.d.${ending.replace('js', 'ts')}`), withMappedNames(text));
  }
}

/** Langium declares a constant for each node type, which maps every property to its own name. A mapped type keeps the package smaller. */
function withMappedNames(text) {
  const constant = /(?<=^export declare const \w+: )\{\n +readonly \$type: ('\w+');\n((?: +readonly (\w+): '\3';\n)+)\}/gm;
  const shortened = text.replaceAll(constant, (_, type, properties) => `Names<${type}, ${properties.match(/'\w+'/g).join(' | ')}>`);
  if (shortened === text) return text;
  const names = "type Names<Type, Property extends string> = { readonly [Key in '$type' | Property]: Key extends '$type' ? Type : Key };";
  // Without `export {}`, a declaration file exports everything that it declares.
  return `${shortened.replaceAll(/^ {4}/gm, '')}${names}\nexport {};\n`;
}
