import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../language/model/code.ts';
import { blocksOf, expressionsOf, walkExpression, walkWithCalls } from '../../language/model/walk.ts';

export type Call = Extract<Expression, { readonly kind: 'call' }>;

/** A statement that sends, replies or uses a timer, itself or through its calls and blocks. */
export interface Step {
  readonly statement: Statement;
  readonly calls: readonly Call[];
  readonly blocks: readonly { readonly branch: number; readonly steps: readonly Step[]; readonly returns: boolean }[];
}

const actions: ReadonlySet<Statement['kind']> = new Set(['set-timer', 'cancel-timer', 'reply-call', 'send', 'broadcast', 'reply-message']);

/** A protocol's code without the statements that only compute. A walk that enters a function at every call site is much shorter here. */
class Outlines {
  private readonly bodies: ReadonlyMap<string, readonly Statement[]>;
  /** Null while a function is being outlined. */
  private readonly functions = new Map<string, readonly Step[] | null>();
  private readonly handlers = new Map<Handler, readonly Step[]>();

  constructor({ functions }: ProtocolCode) {
    this.bodies = new Map(functions.map(({ name, body }) => [name, body]));
  }

  ofHandler(handler: Handler): readonly Step[] {
    return getOrInsert(this.handlers, handler, () => this.outline(handler.body));
  }

  ofFunction(name: string): readonly Step[] {
    if (!this.functions.has(name)) {
      this.functions.set(name, null);
      this.functions.set(name, this.outline(this.bodies.get(name) ?? []));
    }
    return this.functions.get(name) ?? [];
  }

  /** The state variables that a handler may assign and read, including in the functions that it calls. */
  variablesOf({ body }: Handler): { readonly changes: ReadonlySet<string>; readonly reads: ReadonlySet<string> } {
    const changes = new Set<string>();
    const reads = new Set<string>();
    walkWithCalls(
      body,
      (name) => this.bodies.get(name) ?? [],
      (statement) => statement.kind === 'assign' && statement.place.root.kind === 'state' && changes.add(statement.place.root.name),
      (expression) => expression.kind === 'state' && reads.add(expression.name),
    );
    return { changes, reads };
  }

  private outline(statements: readonly Statement[]): Step[] {
    const steps: Step[] = [];
    for (const statement of statements) {
      const calls = this.actingCalls(statement);
      const blocks = blocksOf(statement)
        .map((block, branch) => ({ branch, steps: this.outline(block), returns: block.at(-1)?.kind === 'return' }))
        .filter((block) => block.steps.length > 0);
      if (actions.has(statement.kind) || calls.length > 0 || blocks.length > 0) steps.push({ statement, calls, blocks });
    }
    return steps;
  }

  private actingCalls(statement: Statement): Call[] {
    const calls: Call[] = [];
    const visit = (expression: Expression): void => {
      if (expression.kind === 'call' && this.mayAct(expression.function)) calls.push(expression);
    };
    for (const expression of expressionsOf(statement)) walkExpression(expression, visit);
    return calls;
  }

  /** A recursive call is kept, because its function isn't outlined yet. */
  private mayAct(name: string): boolean {
    return this.functions.get(name) === null || this.ofFunction(name).length > 0;
  }
}

const known = new WeakMemo<ProtocolCode, Outlines>();

export function outlinesOf(protocol: ProtocolCode): Outlines {
  return known.get(protocol, () => new Outlines(protocol));
}
