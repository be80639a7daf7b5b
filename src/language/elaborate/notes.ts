import type { Span } from '../../base/source.ts';
import { movedSpan } from '../../model/moved.ts';
import type { Type } from '../../model/types.ts';
import type { Declaration, Use } from './context.ts';

/** The type of a name or a member. */
export interface Hover {
  readonly span: Span;
  readonly type: Type;
}

/** What the words of a text refer to, in the order in which they were met. */
export interface Notes {
  readonly declarations: readonly Declaration[];
  /** Every word that refers to a declaration, the declaring words left out. */
  readonly uses: readonly Use[];
  readonly hovers: readonly Hover[];
}

/** How many notes of each kind were taken up to a moment. */
export type NotesMark = { readonly [Kind in keyof Notes]: number };

/** Takes the notes of one elaboration. Those of an earlier one are moved to their new places only when somebody reads them. */
export class Notebook implements Notes {
  readonly declarations: Declaration[] = [];
  readonly uses: Use[] = [];
  readonly hovers: Hover[] = [];
  private readonly repeated: { readonly at: NotesMark; readonly notes: Notes; readonly by: number }[] = [];
  private whole: Notes | undefined;

  get mark(): NotesMark {
    return { declarations: this.declarations.length, uses: this.uses.length, hovers: this.hovers.length };
  }

  /** What was noted between two moments, without what was repeated. */
  between(from: NotesMark, to: NotesMark): Notes {
    return {
      declarations: this.declarations.slice(from.declarations, to.declarations),
      uses: this.uses.slice(from.uses, to.uses),
      hovers: this.hovers.slice(from.hovers, to.hovers),
    };
  }

  /** Notes again what was noted of a text that now stands so many characters further on, and that refers to nothing else in its file. */
  repeat(notes: Notes, by: number): void {
    this.repeated.push({ at: this.mark, notes, by });
  }

  /** Everything, once the elaboration is over. */
  get all(): Notes {
    this.whole ??= this.repeated.length === 0 ? this : this.joined();
    return this.whole;
  }

  private joined(): Notes {
    const parts: Notes[] = [];
    let from: NotesMark = { declarations: 0, uses: 0, hovers: 0 };
    for (const { at, notes, by } of this.repeated) {
      parts.push(this.between(from, at), by === 0 ? notes : movedNotes(notes, by));
      from = at;
    }
    parts.push(this.between(from, this.mark));
    return {
      declarations: parts.flatMap(({ declarations }) => declarations),
      uses: parts.flatMap(({ uses }) => uses),
      hovers: parts.flatMap(({ hovers }) => hovers),
    };
  }
}

export function movedDeclaration(declaration: Declaration, by: number): Declaration {
  return { ...declaration, span: movedSpan(declaration.span, by), nameSpan: movedSpan(declaration.nameSpan, by) };
}

function movedNotes({ declarations, uses, hovers }: Notes, by: number): Notes {
  const copies = new Map<Declaration, Declaration>();
  const moved = (declaration: Declaration): Declaration => {
    if (declaration.uri === '') return declaration;
    let copy = copies.get(declaration);
    if (copy === undefined) {
      copy = movedDeclaration(declaration, by);
      copies.set(declaration, copy);
    }
    return copy;
  };
  return {
    declarations: declarations.map(moved),
    uses: uses.map(({ span, declaration }) => ({ span: movedSpan(span, by), declaration: moved(declaration) })),
    hovers: hovers.map(({ span, type }) => ({ span: movedSpan(span, by), type })),
  };
}
