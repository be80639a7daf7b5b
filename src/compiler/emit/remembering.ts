import type { Module } from '../context.ts';
import type { Remembered } from '../remembered.ts';

/*
 * The code for `remembered.ts`. A memory has the last call's arguments, result and steps. The steps are -1 if there is no such call.
 * A node's own memories are fields of its instance, so that forgetting them follows no pointer.
 */

const partOf = ({ entry, isCommon }: Remembered, part: string): string =>
  isCommon ? `memory${entry.index}.${part}` : `this.memory${entry.index}${part}`;
const argumentsOf = ({ entry }: Remembered): string[] => entry.code.parameters.map((_, at) => `a${at}`);

/** The statements that make an empty memory: at the top of the module if it is common, and otherwise in a constructor. */
export function emitMemory(remembered: Remembered): string {
  const parts = [['steps', '-1'], ...['result', ...argumentsOf(remembered)].map((name) => [name, 'null'])] as const;
  if (remembered.isCommon) return `const memory${remembered.entry.index}={${parts.map(([name, value]) => `${name}:${value}`)}};`;
  return parts.map(([name, value]) => `${partOf(remembered, name)}=${value};`).join('');
}

/** The method `name`, which calls the method `inner` unless it knows the result. A call that may run out of steps is always made. */
export function emitRemembering(name: string, inner: string, remembered: Remembered): string {
  const names = argumentsOf(remembered);
  const [steps, result] = [partOf(remembered, 'steps'), partOf(remembered, 'result')];
  const isKnown = ['steps>=0', 'h.fuel>=steps', ...names.map((each) => `${partOf(remembered, each)}===${each}`)].join('&&');
  const kept = names.map((each) => `${partOf(remembered, each)}=${each};`).join('');
  return `${name}(${names}){const h=this.h,steps=${steps};if(${isKnown}){h.fuel-=steps;return ${result};}
const fuel=h.fuel;${result}=this.${inner}(${names});${kept}${steps}=fuel-h.fuel;return ${result};}`;
}

/** The statements that must follow a write to these state variables. */
export function emitForgetting(variables: readonly { readonly index: number }[], { remembered }: Module): string {
  const readers = remembered.filter(({ reads }) => variables.some(({ index }) => reads.has(index)));
  return readers.map((each) => `${partOf(each, 'steps')}=-1;`).join('');
}
