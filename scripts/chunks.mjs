// esbuild splits a program only into ES modules. Here they become the functions of one script, which `src/start/start.ts` runs and
// keeps compiled. esbuild's own conversion would call a getter for each use of a name from another chunk.
import { basename } from 'node:path';
import { init, parse } from 'es-module-lexer';

await init;

/** A script whose value has a function for each file that esbuild made, by its name. It takes `require`, and gives the exports. */
export function scriptOf({ outputFiles, metafile }) {
  refuseLateExports(metafile);
  const chunks = outputFiles.map(({ path, text }) => `"./${basename(path)}"(require,moduleUrl){"use strict";${bodyOf(text)}}`);
  return inAscii(`({${chunks.join(',\n')}})`);
}

/** With one other character, V8 would take two bytes for each. esbuild escapes them in strings, but not in regular expressions. */
function inAscii(text) {
  return text.replace(/[\u0080-\uffff]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Exports are copied once a chunk has run. But an ES module that somebody `require`s gets its values only then. */
function refuseLateExports({ inputs, outputs }) {
  const required = Object.values(inputs).flatMap(({ imports }) => imports.filter(({ kind }) => kind === 'require-call'));
  for (const { path } of required.filter((each) => inputs[each.path]?.format === 'esm')) {
    if (Object.values(outputs).some((chunk) => path in chunk.inputs && chunk.exports.length > 0))
      throw new Error(`${path} runs when it is required, so other chunks can't import it`);
  }
}

function bodyOf(text) {
  const [imports, exports] = parse(text);
  const declarations = [];
  let body = '';
  let at = 0;
  for (const { ss: start, se: end, n: from } of imports) {
    const [, clause] = /^import\s*(.*?)\s*(?:from\s*)?"[^"]+"$/s.exec(text.slice(start, end));
    declarations.push(`${clause === '' ? '' : `var ${patternOf(clause)}=`}require("${from}");`);
    body += text.slice(at, start);
    at = end;
  }
  const end = exports.length > 0 ? text.lastIndexOf('export', text.lastIndexOf('{', exports[0].s)) : text.length;
  return `${declarations.join('')}${body}${text.slice(at, end)};return{${exports.map(({ n, ln }) => `${n}:${ln}`)}}`;
}

/** Only Node's own modules are imported as a whole or by default, and for them that is the same. */
function patternOf(clause) {
  return clause.startsWith('{') ? clause.replaceAll(' as ', ':') : clause.replace(/^\*\s*as /, '');
}
