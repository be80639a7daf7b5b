/* The values of a `vary` mostly lead to the same code. Evaluating it again would make new classes, which V8 must optimize again. */
import { WeakMemo } from '../base/memo.ts';
import type { ProtocolCode } from '../language/model/code.ts';
import type { Module } from './context.ts';
import { Piece } from './runtime/writer.ts';

interface Kept<Evaluated> {
  readonly identity: string;
  readonly evaluated: Evaluated;
}

/** Keeps only the latest module of each deployment, because a module holds on to its whole system. */
export class ModuleMemo<Evaluated> {
  private readonly latest = new WeakMemo<ProtocolCode, Map<number, Kept<Evaluated>>>();

  /** @param inputs all that the result depends on, apart from the protocol and the module's constants. */
  get(code: ProtocolCode, module: Module, inputs: readonly unknown[], evaluate: () => Evaluated): Evaluated {
    const identity = identify(module, inputs);
    if (identity === null) return evaluate();
    const byDeployment = this.latest.get(code, () => new Map());
    const kept = byDeployment.get(module.deployment.index);
    if (kept?.identity === identity) return kept.evaluated;
    const evaluated = evaluate();
    byDeployment.set(module.deployment.index, { identity, evaluated });
    return evaluated;
  }
}

/** Equal if two modules behave alike. Null if a constant is not plain data. */
function identify({ constants, types }: Module, inputs: readonly unknown[]): string | null {
  let isPlain = true;
  const typeTexts = types.listTexts();
  const write = (_: string, value: unknown): unknown => {
    if (typeof value === 'number') return Object.is(value, -0) ? '-0' : `#${value}`;
    if (typeof value === 'string') return `'${value}`;
    if (value instanceof Piece) return `piece ${value.text}`;
    isPlain &&= typeof value !== 'function' && !(value instanceof Map) && !(value instanceof Set);
    return typeTexts.get(value) ?? value;
  };
  const identity = JSON.stringify([inputs, constants], write);
  return isPlain ? identity : null;
}
