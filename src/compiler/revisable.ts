import type { ProtocolCode } from '../model/code.ts';
import { CompiledProgram } from './compile.ts';
import { type CompiledSystem, Module } from './context.ts';
import { Declarations } from './declarations.ts';
import { Effects } from './effects.ts';
import { emitBodyClass } from './emit-class.ts';
import { constantsText } from './generate.ts';
import { kinBodies, withUsedTypes } from './used.ts';

/** A program without adversaries and properties whose handlers and functions can be replaced. The others stay as V8 has compiled them. */
export class RevisableProgram extends CompiledProgram {
  private summary: string | undefined;

  constructor(system: CompiledSystem, deployment: number) {
    super(system, deployment, { revisable: true });
  }

  /**
   * Takes over bodies from code that is otherwise the same, in a system that is the same. Changes nothing and returns false if other
   * code would be compiled differently, as when a function now writes another variable.
   *
   * @param changed the handlers are counted first, then the functions.
   */
  revise(system: CompiledSystem, code: ProtocolCode, changed: readonly number[]): boolean {
    const { module: first, node, inside } = this.generated;
    const protocol = withUsedTypes(system, code);
    const declarations = new Declarations(protocol, []);
    const effects = new Effects(declarations, kinBodies(system, protocol));
    this.summary ??= first.effects.summary;
    if (effects.summary !== this.summary) return false;
    const { deployment, types, names, localTriggers } = first;
    const classes = changed.map((body) => {
      const module = new Module(system, deployment, protocol, declarations, effects, types, names, localTriggers, null, `${body}`);
      const text = emitBodyClass(body, module);
      return inside?.(module.constants, [constantsText(module), ...module.top, `(${text}).prototype`].join('\n'));
    });
    for (const methods of classes) {
      const { constructor: _constructor, ...descriptors } = Object.getOwnPropertyDescriptors(methods);
      Object.defineProperties(node.prototype, descriptors);
    }
    return true;
  }
}
