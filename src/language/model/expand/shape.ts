import { findReshaped } from '../parts.ts';
import type { ExpandContext } from './context.ts';

/** The copies of parts are fixed in the code, so other values for the constants that decided them would give a wrong system. */
export function rejectOtherShape(context: ExpandContext): void {
  const { code } = context;
  const name = findReshaped(code, (each) => context.constants.get(each));
  if (name === undefined) return;
  const { nameSpan } = code.constants.findLast((constant) => constant.name === name) ?? code;
  context.report('DS2001', 'error', nameSpan, `\`${name}\` decides which copies exist, so it can't be changed here.`, {
    help: `Declare a variant with the other value: \`system Other = ${code.alternative?.system ?? code.name} with (…)\`.`,
  });
  context.broken = true;
}
