import type { Instance, Program, ValuePreview } from '../../../compiler/program.ts';
import type { TraceBuilder } from './trace-builder.ts';

enum Recent {
  /** The number of recent integer values per variable whose text ids are cached. Must be a power of two. */
  numbers = 256,
}

/** Called after each step that writes a deployment's variables. `dirty` has one bit for each variable written. */
export interface StateObserver {
  changed(node: number, instance: Instance, dirty: number): void;
}

/** A variable on a node, as it was when it was last formatted. */
interface Shown extends ValuePreview {
  value: unknown;
  /** Its text id in the current part, or -1. If the variable has a different id now, it was set from the cache of recent integers. */
  detail: number;
  /** The formatted value, if it has no text id in the current part. */
  text: string;
}

/**
 * Records the state changes of one deployment. The data for a variable on a node is at the index `(node - firstNode) *
 * variables + variable`. Recording an integer usually reads only two typed arrays and no object.
 */
export class StateRecorder implements StateObserver {
  private readonly variables: number;
  private readonly firstNode: number;
  /** The subject id of index 0. The other ids are consecutive. */
  private readonly firstSubject: number;
  /** For each index, the text id of its value in the current part, or -1. */
  private readonly details: Int32Array;
  private readonly shown: (Shown | null)[];
  /** Recent integer values of each variable with their text ids. Nodes tend to count in step, so most values were already formatted. */
  private readonly recent: Int32Array;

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
    this.details = new Int32Array(length).fill(-1);
    this.shown = Array.from({ length }, () => null);
    this.recent = new Int32Array(2 * Recent.numbers * this.variables).fill(-1);
  }

  /**
   * Adds a row for each variable of the node whose text has changed. Only the prefix that the trace keeps is formatted,
   * and only if something in it changed. Otherwise, appending to a long log would take quadratic time.
   */
  changed(node: number, instance: Instance, dirty: number): void {
    if (this.builder.truncated) return;
    const variable = 31 - Math.clz32(dirty);
    // Most steps write one variable. A loop around it would make its row much slower.
    if (dirty === 1 << variable && variable < 31) this.record(node, variable, instance.read(variable));
    else this.recordAll(node, instance, dirty);
  }

  /** Discards the text ids at the end of a part. `texts` are the texts of that part. */
  forgetDetails(texts: readonly string[]): void {
    this.shown.forEach((shown, place) => {
      const detail = this.details[place] as number;
      if (shown === null || detail < 0) return;
      if (detail !== shown.detail) shown.value = undefined;
      shown.detail = -1;
      shown.text = texts[detail] as string;
    });
    this.details.fill(-1);
    this.recent.fill(-1);
  }

  private recordAll(node: number, instance: Instance, dirty: number): void {
    const { variables } = this;
    for (let rest = dirty; rest !== 0;) {
      const variable = 31 - Math.clz32(rest & -rest);
      if (variable >= variables) return;
      this.record(node, variable, instance.read(variable));
      rest ^= 1 << variable;
    }
    // Bit 31 stands for the 32nd variable and all after it.
    if (dirty < 0) for (let variable = 32; variable < variables; variable += 1) this.record(node, variable, instance.read(variable));
  }

  private record(node: number, variable: number, value: unknown): void {
    const place = (Math.imul(node - this.firstNode, this.variables) + variable) | 0;
    if (typeof value === 'number') {
      const { details, recent } = this;
      const at = recentPlace(variable, value);
      const before = details[place] as number;
      const detail = recent[at | 1] as number;
      if (recent[at] === value && (before | detail) >= 0) {
        details[place] = detail;
        if (detail !== before) this.builder.addState((this.firstSubject + place) | 0, detail);
        return;
      }
    }
    this.writeOut(place, variable, value);
  }

  private writeOut(place: number, variable: number, value: unknown): void {
    const shown = this.shown[place] ?? this.beginToShow(place);
    const before = this.details[place] as number;
    if (before === shown.detail && this.readsAs(variable, value, shown)) return;
    this.program.preview(variable, value, this.builder.texts.begin(), shown);
    const detail = this.builder.detail();
    shown.value = value;
    shown.detail = detail;
    this.details[place] = detail;
    if (detail >= 0 && before >= 0 ? detail === before : this.isSameText(before, detail, shown)) return;
    if (typeof value === 'number' && (value | 0) === value) {
      const at = recentPlace(variable, value);
      this.recent[at] = value;
      this.recent[at + 1] = detail;
    }
    this.builder.addState(this.firstSubject + place, detail);
  }

  private beginToShow(place: number): Shown {
    const shown: Shown = { parts: [], whole: true, value: undefined, detail: -1, text: '' };
    this.shown[place] = shown;
    return shown;
  }

  private readsAs(variable: number, value: unknown, shown: Shown): boolean {
    // Collections are mutated in place, so their contents must be compared.
    if (typeof value !== 'object' || value === null) return shown.value === value;
    return typeof shown.value === 'object' && shown.value !== null && this.program.matchesPreview(variable, value, shown);
  }

  /** Compares the current text with the previous one by content, for when one of them has no id, and remembers it. */
  private isSameText(before: number, detail: number, shown: Shown): boolean {
    const { texts } = this.builder;
    const textBefore = before >= 0 ? texts.textOf(before) : shown.text;
    const text = detail >= 0 ? texts.textOf(detail) : texts.read();
    shown.text = detail >= 0 ? '' : text;
    return text === textBefore;
  }
}

function recentPlace(variable: number, value: number): number {
  return (Math.imul(variable, Recent.numbers) | (value & (Recent.numbers - 1))) << 1;
}
