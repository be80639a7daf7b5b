import type { Expression } from '../../../model/code.ts';
import { EvaluationError, evaluate } from '../../../model/evaluate/evaluate.ts';
import { withInlinedValues } from '../../../model/inlined-constants.ts';
import type { Constants } from '../../../model/parts.ts';
import type { Type } from '../../../model/types.ts';
import type { Value } from '../../../model/values.ts';
import type * as ast from '../../generated/ast.ts';
import { elaborateConstant } from '../constants.ts';
import { builtinDeclaration, Elaboration } from '../context.ts';
import { elaborateValue } from '../expressions.ts';
import type { FileConstant } from '../file-names.ts';
import type { Scope } from '../scope.ts';
import { baseScope, valueSymbol } from '../symbols.ts';
import { placedZones, placementConstant } from '../system-nodes.ts';
import { childrenOf } from '../walk.ts';

interface Known {
  readonly value: Expression;
  readonly type: Type;
}

/**
 * Evaluates the few expressions that decide which copies exist, before the system is elaborated. It reports nothing, and records the
 * constants that it reads. A constant is only elaborated if such an expression needs it.
 */
export class EarlyValues {
  readonly read: Map<string, Value> = new Map();
  private readonly ofFile: Scope = baseScope('constant').child();
  private readonly scope: Scope = this.ofFile.child();
  private readonly fileCodes = new Map<string, Expression>();
  private readonly codes = new Map<string, Expression>();
  private readonly written = new Map<string, ast.Const>();
  /** The constants that haven't been elaborated. */
  private readonly waiting = new Map<string, ast.Const>();
  private readonly scratch = new Elaboration('', '');

  constructor(
    private readonly settings: Constants,
    private readonly constants: FileConstant[],
  ) {
    for (const constant of constants) this.addFileConstant(constant);
  }

  addFileConstant({ code, type }: FileConstant): void {
    this.fileCodes.set(code.name, code.value);
    declare(this.ofFile, code.name, type);
  }

  add(node: ast.Const): void {
    if (this.written.has(node.name)) return;
    this.written.set(node.name, node);
    this.waiting.set(node.name, node);
  }

  /** The text of a constant of the system, unless `--set` or `vary` replaces it. */
  findWritten(name: string): ast.Expression | undefined {
    return this.setting(name) === undefined ? this.written.get(name)?.value : undefined;
  }

  typeOf(node: ast.Expression): Type {
    return this.elaborate(node).type;
  }

  /** Undefined if the expression has an error, or needs more than constants. */
  valueOf(node: ast.Expression): Value | undefined {
    const { problemCount } = this.scratch.mark;
    const code = this.elaborate(node);
    return this.scratch.mark.problemCount > problemCount ? undefined : this.compute(code, null);
  }

  private elaborate(node: ast.Expression): Expression {
    this.prepare(node);
    return elaborateValue(node, null, this.scope, this.scratch);
  }

  /** Elaborates the constants that an expression names. */
  private prepare(node: ast.Expression | ast.Const): void {
    for (const child of childrenOf(node)) this.prepare(child as ast.Expression);
    const constant = node.$type === 'NameUse' ? this.waiting.get(node.name) : undefined;
    if (!constant) return;
    this.waiting.delete(constant.name);
    this.prepare(constant);
    const { value, type } = this.elaborateConstant(constant);
    this.codes.set(constant.name, value);
    declare(this.scope, constant.name, type);
  }

  private elaborateConstant(node: ast.Const): Known {
    const zones = placedZones(node, new Set());
    const { code, type } = zones ? placementConstant(node, zones) : elaborateConstant(node, this.scope, this.scratch);
    return { value: code.value, type };
  }

  /** @param within the system's constant whose value this is. There, its name means the constant of the file. */
  private compute(code: Expression, within: string | null, isOfFile = false): Value | undefined {
    const constant = (name: string): Value | undefined =>
      isOfFile || name === within || !this.codes.has(name) ? this.readOfFile(name) : this.readOfSystem(name);
    try {
      return evaluate(code, { constant });
    } catch (error) {
      if (error instanceof EvaluationError) return undefined;
      throw error;
    }
  }

  private readOfSystem(name: string): Value | undefined {
    const value = this.read.get(name) ?? this.setting(name) ?? this.compute(this.codes.get(name) as Expression, name);
    if (value !== undefined) this.read.set(name, value);
    return value;
  }

  private readOfFile(name: string): Value | undefined {
    const written = this.fileCodes.get(name);
    if (!written) return undefined;
    const { code } = withInlinedValues({ constants: this.constants.map((each) => each.code), code: written }, this.settings);
    const value = this.setting(name) ?? this.compute(code, null, true);
    if (value !== undefined && !this.written.has(name)) this.read.set(name, value);
    return value;
  }

  private setting(name: string): Value | undefined {
    return Object.hasOwn(this.settings, name) ? this.settings[name] : undefined;
  }
}

function declare(scope: Scope, name: string, type: Type): void {
  scope.declare(valueSymbol(builtinDeclaration(name, name, '', type), (span) => ({ kind: 'constant', name, type, span })));
}

export function itemsOf(value: Value | undefined): readonly Value[] | undefined {
  return typeof value === 'object' && value?.kind === 'list' ? value.items : undefined;
}

/** How many lists are nested in a type: 0 for `Int`, and 2 for `List<List<Int>>`. */
export function listDepth(type: Type | ast.Type): number {
  if ('kind' in type) return type.kind === 'List' ? 1 + listDepth(type.of) : 0;
  return type.name === 'List' && type.arguments[0] ? 1 + listDepth(type.arguments[0]) : 0;
}
