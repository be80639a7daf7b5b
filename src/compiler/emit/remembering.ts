import type { Module } from '../context.ts';
import type { Remembered } from '../remembered.ts';

/* The code for `remembered.ts`. A memory has the last call's arguments, result and steps. The steps are -1 if there is no such call. */

const memoryOf = ({ entry, isCommon }: Remembered): string => `${isCommon ? '' : 'this.'}memory${entry.index}`;
const argumentsOf = ({ entry }: Remembered): string[] => entry.code.parameters.map((_, at) => `a${at}`);

/** The assignment of an empty memory. */
export function emitMemory(remembered: Remembered): string {
  return `${memoryOf(remembered)}={steps:-1,result:null,${argumentsOf(remembered).map((name) => `${name}:null`)}};`;
}

/** The method `name`, which calls the method `inner` unless it knows the result. A call that may run out of steps is always made. */
export function emitRemembering(name: string, inner: string, remembered: Remembered): string {
  const names = argumentsOf(remembered);
  const isKnown = ['m.steps>=0', 'h.fuel>=m.steps', ...names.map((each) => `m.${each}===${each}`)].join('&&');
  const kept = names.map((each) => `m.${each}=${each};`).join('');
  return `${name}(${names}){const h=this.h,m=${memoryOf(remembered)};if(${isKnown}){h.fuel-=m.steps;return m.result;}
const fuel=h.fuel;m.result=this.${inner}(${names});${kept}m.steps=fuel-h.fuel;return m.result;}`;
}

/** The statements that must follow a write to these state variables. */
export function emitForgetting(variables: readonly { readonly index: number }[], { remembered }: Module): string {
  const readers = remembered.filter(({ reads }) => variables.some(({ index }) => reads.has(index)));
  return readers.map((each) => `${memoryOf(each)}.steps=-1;`).join('');
}
