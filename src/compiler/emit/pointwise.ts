import type { Property } from '../../language/model/code.ts';
import type { Module } from '../context.ts';
import { narrowed, type PropertyKind } from '../pointwise.ts';
import { emitProperty } from '../properties.ts';
import { emitScan } from '../responses.ts';

/** An expression for a property's `Pointwise` object, or the text `undefined` if the property is not pointwise. */
export function emitPointwise({ condition, span }: Property, kind: PropertyKind, module: Module): string {
  const made = narrowed(condition, kind, module);
  if (made === null) return 'undefined';
  const name = module.fresh('pointwise');
  const emitFunction = kind === 'invariant' ? emitProperty : emitScan;
  module.top.push(emitFunction({ condition: made.condition, span }, name, module));
  // The keys are sorted so that they are visited in the same order as by the full property.
  const about = `about(keys){TOUCHED=new List(keys.length>1?keys.sort(${module.operations(made.key)}.compare):keys);return ${name};}`;
  const idOf = `idOf:${module.operations(made.key)}.key`;
  return `{collections:[${made.collections.join(',')}],others:${made.others},position:${made.position},${idOf},${about}}`;
}
