import type { Glimpse, Instance, Program } from '../compiler/program.ts';
import type { TraceBuilder } from './trace-builder.ts';

enum Recent {
  /** How many numbers of each variable are remembered with their details. A power of two. */
  numbers = 256,
}

/** Called after each step that writes a deployment's variables. `dirty` has one bit for each variable written. */
export interface StateObserver {
  changed(node: number, instance: Instance, dirty: number): void;
}

/** A variable on a node, as it was when its text was last written out. */
interface Shown extends Glimpse {
  value: unknown;
  /** How it reads, where it has no detail in the part at hand. */
  text: string;
}

/**
 * Writes the rows for the state variables of one deployment. What it knows of a variable on a node is at the place
 * (node - firstNode) * variables + variable. A step that changes a number reads two typed arrays, and no object.
 */
export class StateRecorder implements StateObserver {
  private readonly variables: number;
  private readonly firstNode: number;
  /** The trace's number for place 0. The others follow it. */
  private readonly firstSubject: number;
  /** By place, a pair: the value if it is a number, else NaN; its detail in the part at hand, -1 for none. */
  private readonly last: Float64Array;
  private readonly shown: (Shown | null)[];
  /** Such pairs for numbers that each variable was lately. Nodes count alike, so most were written for another one. */
  private readonly recent: Float64Array;

  constructor(
    private readonly program: Program,
    private readonly builder: TraceBuilder,
    members: readonly number[],
  ) {
    this.variables = program.state.length;
    const end = members.reduce((most, node) => Math.max(most, node + 1), 0);
    this.firstNode = members.reduce((least, node) => Math.min(least, node), end);
    const names = program.state.map(({ name }) => builder.nameOf(name));
    this.firstSubject = builder.newSubjects(names, this.firstNode, end);
    const length = (end - this.firstNode) * this.variables;
    this.last = Float64Array.from({ length: 2 * length }, (_, at) => (at % 2 === 0 ? Number.NaN : -1));
    this.shown = Array.from({ length }, () => null);
    this.recent = new Float64Array(2 * Recent.numbers * this.variables).fill(Number.NaN);
  }

  /**
   * Adds a row for each variable of the node that reads otherwise than before. Values are written out only as far as the
   * trace keeps them, and only where something in that part has changed: a long log after each append would cost the square of
   * its length.
   */
  changed(node: number, instance: Instance, dirty: number): void {
    const { builder, variables, last, recent } = this;
    if (builder.full) return;
    const first = Math.imul(node - this.firstNode, variables);
    let variable = -1;
    // Bit 31 stands for the 32nd variable and all after it.
    for (let rest = dirty; rest !== 0; ) {
      variable = variable >= 31 ? variable + 1 : 31 - Math.clz32(rest & -rest);
      if (variable >= variables) return;
      if (variable < 31) rest ^= 1 << variable;
      const place = (first + variable) | 0;
      const value = instance.read(variable);
      if (typeof value === 'number') {
        const at = recentPlace(variable, value);
        const before = last[(place << 1) | 1] as number;
        const detail = recent[at | 1] as number;
        if (recent[at] === value && before >= 0 && detail >= 0) {
          last[place << 1] = value;
          last[(place << 1) | 1] = detail;
          if (detail !== before) builder.addState(this.firstSubject + place, detail | 0);
          continue;
        }
      }
      this.writeOut(place, variable, value);
    }
  }

  /** The details end with the part: `texts` are theirs. */
  forgetDetails(texts: readonly string[]): void {
    this.recent.fill(Number.NaN);
    this.shown.forEach((shown, place) => {
      const detail = this.last[2 * place + 1] as number;
      if (shown !== null && detail >= 0) shown.text = texts[detail] as string;
      this.last[2 * place + 1] = -1;
    });
  }

  private writeOut(place: number, variable: number, value: unknown): void {
    const shown = this.shown[place] ?? this.beginToShow(place);
    if (this.readsAsBefore(place, variable, value, shown)) return;
    this.program.glimpse(variable, value, this.builder.texts.begin(), shown);
    const detail = this.builder.detail();
    const before = (this.last[2 * place + 1] as number) | 0;
    shown.value = value;
    this.last[2 * place] = typeof value === 'number' ? value : Number.NaN;
    this.last[2 * place + 1] = detail;
    if (detail >= 0 && before >= 0 ? detail === before : this.isSameText(before, detail, shown)) return;
    if (typeof value === 'number') {
      const at = recentPlace(variable, value);
      this.recent[at] = value;
      this.recent[at + 1] = detail;
    }
    this.builder.addState(this.firstSubject + place, detail);
  }

  private beginToShow(place: number): Shown {
    const shown: Shown = { parts: [], whole: true, value: undefined, text: '' };
    this.shown[place] = shown;
    return shown;
  }

  private readsAsBefore(place: number, variable: number, value: unknown, shown: Shown): boolean {
    const number = this.last[2 * place] as number;
    const before = Number.isNaN(number) ? shown.value : number;
    // Collections change in place: of them only the parts tell.
    if (typeof value !== 'object' || value === null) return before === value;
    return typeof before === 'object' && before !== null && this.program.readsAs(variable, value, shown);
  }

  /** Where one of the two has no detail: whether the text at hand is what was shown before. Remembers it. */
  private isSameText(before: number, detail: number, shown: Shown): boolean {
    const { texts } = this.builder;
    const textBefore = before >= 0 ? texts.textOf(before) : shown.text;
    const text = detail >= 0 ? texts.textOf(detail) : texts.read();
    shown.text = detail >= 0 ? '' : text;
    return text === textBefore;
  }
}

function recentPlace(variable: number, value: number): number {
  return (variable * Recent.numbers + (value & (Recent.numbers - 1))) << 1;
}
