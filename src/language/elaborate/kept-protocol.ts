import { MovableParts, MovableProtocol } from '../../model/moved.ts';
import type { Protocol } from '../generated/ast.ts';
import { spanOf } from '../syntax.ts';
import type { Environment } from '../types/environment.ts';
import { Elaboration } from './context.ts';
import { movedDeclaration, type Notes } from './notes.ts';
import { type ElaboratedProtocol, elaborateProtocol } from './protocol.ts';
import type { Scope } from './scope.ts';

/** The constants of a file, as its protocols see them. */
export interface Surroundings {
  readonly text: string;
  readonly scope: Scope;
  readonly names: readonly string[];
  /** All that can be told of the constants, as text. */
  readonly written: string;
}

/**
 * A protocol without mistakes that names nothing outside of itself. While its text stays, it isn't elaborated again: where an edit
 * has moved it, its code is copied to the new place.
 */
export class KeptProtocol {
  private readonly start: number;
  private readonly known: ReadonlySet<string>;
  private movable: { readonly code: MovableProtocol; readonly environment: MovableParts<Environment> } | undefined;
  private last: { readonly value: ElaboratedProtocol; readonly written: string };

  constructor(
    private readonly node: Protocol,
    private readonly first: ElaboratedProtocol,
    private readonly notes: Notes,
    { names, written }: Surroundings,
  ) {
    this.start = first.code.span.start;
    this.known = new Set(names);
    this.last = { value: first, written };
  }

  /** The protocol where it stands now, with its notes added to the context; null where a new constant may change what it means. */
  again(context: Elaboration, surroundings: Surroundings): ElaboratedProtocol | null {
    const span = spanOf(this.node);
    const { names, written } = surroundings;
    const { value } = this.last;
    const isNew = written !== this.last.written;
    if (isNew && [...names, ...this.known].some((name) => hasWord(context.textOf(span), name))) return null;
    const hasMoved = value.code.span.start !== span.start;
    if (isNew || hasMoved) {
      const placed = hasMoved ? this.movedBy(span.start - this.start) : value;
      this.last = { value: withScopeOnDemand(placed, this.node, surroundings), written };
    }
    context.notes.repeat(this.notes, span.start - this.start);
    return this.last.value;
  }

  private movedBy(by: number): Placed {
    const { code, declaration, environment } = this.first;
    this.movable ??= { code: new MovableProtocol(code), environment: new MovableParts(asData(environment)) };
    return {
      code: this.movable.code.moved(by),
      declaration: movedDeclaration(declaration, by),
      environment: this.movable.environment.moved(by),
    };
  }
}

type Placed = Pick<ElaboratedProtocol, 'code' | 'declaration' | 'environment'>;

/** Scopes can't be copied. Few need them (adversaries, faults that choose nodes by state), and for those it is elaborated again. */
function withScopeOnDemand({ code, declaration, environment }: Placed, node: Protocol, { text, scope }: Surroundings): ElaboratedProtocol {
  let whole: ElaboratedProtocol | undefined;
  const elaborated = (): ElaboratedProtocol => {
    whole ??= elaborateProtocol(node, scope, new Elaboration(code.uri, text), () => null);
    return whole;
  };
  return {
    code,
    declaration,
    environment,
    get scope() {
      return elaborated().scope;
    },
    get functions() {
      return elaborated().functions;
    },
    get names() {
      return elaborated().names;
    },
  };
}

/** May err on the side of yes: letters beyond ASCII count as the end of a word. */
function hasWord(text: string, word: string): boolean {
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    if (!/\w/.test(text.charAt(at - 1) + text.charAt(at + word.length))) return true;
  }
  return false;
}

/** Without what its variables were elaborated with. */
function asData(environment: Environment): Environment {
  const state = [...environment.state].map(([key, { name, type, role, declaration }]) => [key, { name, type, role, declaration }] as const);
  return { ...environment, state: new Map(state) };
}
