import { Script } from 'node:vm';
import type { JavaScriptModule } from '../../../execution/simulator/user-program.ts';

/** A script whose value is the module's function, with the parameters of CommonJS. Throws SyntaxError. */
export function scriptOf({ path, source }: JavaScriptModule): Script {
  const body = path.endsWith('.json') ? `module.exports = ${source}` : source.replace(/^#!.*/, '');
  const head = '(function (exports, require, module, __filename, __dirname) {';
  return new Script(`${head}${body}\n})`, { filename: path, columnOffset: -head.length });
}
