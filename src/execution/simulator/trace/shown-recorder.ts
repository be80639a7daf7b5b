// Records what the protocols `show` of their members. It only reads the state, so a run is the same with it and without.

import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { ValueBranch } from '../../../base/value-tree.ts';
import { type CompiledShow, type Payload, RuntimeFailure } from '../../../compiler/program.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { ShownLine, ShownTable } from './annex.ts';
import { InternedTrees } from './interned-trees.ts';

/** These keep the panel's data at a few megabytes. */
const maxRows = 150_000;
const maxCharacters = 8_000_000;
/** Items that spread have rows of their own: for the first few, and this many for a sample of the others over the whole run. */
const maxSampleRows = 30_000;
const maxFirstItems = 8;

interface Line {
  readonly show: CompiledShow;
  readonly index: number;
  /** By node: the values that the table has for it. */
  readonly known: Map<number, number[]>;
  readonly items: Set<string>;
  readonly skipped: Set<string>;
}

export class ShownRecorder {
  private readonly lines: ShownLine[] = [];
  private readonly byDeployment = new Map<number, readonly Line[]>();
  private readonly trees = new InternedTrees();
  private readonly rows: Record<'time' | 'node' | 'line' | 'index' | 'value', number[]> = {
    time: [],
    node: [],
    line: [],
    index: [],
    value: [],
  };
  private fullAt: number | undefined;

  constructor(private readonly clock: { readonly now: number; readonly end: number }) {}

  /** After a step that wrote the variables of the mask `dirty`. */
  changed(host: DeploymentHost, node: number, dirty: number): void {
    if (this.fullAt !== undefined || host.isLeftOut) return;
    for (const line of this.linesOf(host)) {
      const { show, known } = line;
      const isCurrent = known.has(node) && (show.reads & dirty) === 0;
      if (show.kind === 'spread' || isCurrent || !show.isShownBy(node)) continue;
      try {
        if (show.kind === 'decided') this.updateDecisions(line, host, node);
        else if (show.kind === 'keeps') this.updateKeys(line, host, node);
        else this.updateValue(line, host, node);
      } catch (failure) {
        // A mistake in a picture must not end the run.
        if (!(failure instanceof RuntimeFailure)) throw failure;
        if (show.kind === 'label') this.setValue(line, node, 0, this.trees.indexOf('?'));
      }
    }
  }

  emitted(host: DeploymentHost, node: number, event: number, payload: Payload): void {
    const line = this.linesOf(host).find(({ show }) => show.event === event && show.isShownBy(node));
    if (!line) return;
    const { program } = host;
    const [field] = program.events[event]?.fields ?? [];
    const text = field ? program.format(program.fieldsOfEvent(event, payload)[0], field.type) : '';
    const { length } = host.members;
    const room = Math.min(maxFirstItems, maxRows / length) + (maxSampleRows / length) * (this.clock.now / (this.clock.end || 1));
    // An item that is taken up halfway would seem to have missed the nodes before.
    if (!line.items.has(text) && line.skipped.size < maxRows && !line.skipped.has(text))
      (line.items.size < room ? line.items : line.skipped).add(text);
    if (!line.items.has(text)) return;
    const item = this.trees.indexOf(text);
    const heard = getOrInsert(line.known, node, () => []);
    if (heard.includes(item)) return;
    heard.push(item);
    this.add(line, node, 0, item);
  }

  finish(): ShownTable {
    return { lines: this.lines, values: this.trees.all, ...this.rows, ...(this.fullAt !== undefined && { fullAt: this.fullAt }) };
  }

  private linesOf({ index: deployment, program }: DeploymentHost): readonly Line[] {
    return getOrInsert(this.byDeployment, deployment, () => {
      // The roles of a protocol may each show a line, and their decisions are compared.
      const indexes = new Map<string, number>();
      return program.shows.map((show) => {
        const { kind, name, points } = show;
        const index = getOrInsert(
          indexes,
          `${kind} ${name}`,
          () => this.lines.push({ deployment, kind, name, ...(points && { points }) }) - 1,
        );
        return { show, index, known: new Map(), items: new Set(), skipped: new Set() };
      });
    });
  }

  private updateValue(line: Line, { instances, members }: DeploymentHost, node: number): void {
    const value = line.show.read(instances, members, node, 0);
    if (line.show.kind === 'leader') this.setValue(line, node, Number(value === 'true'), -1);
    else this.setValue(line, node, 0, this.trees.indexOf(value));
  }

  private updateKeys(line: Line, { instances, members }: DeploymentHost, node: number): void {
    const { items } = line.show.read(instances, members, node, 0) as ValueBranch;
    const [before, now] = [new Set(line.known.get(node)), new Set(items.map((item) => this.trees.indexOf(item)))];
    line.known.set(node, [...now]);
    for (const key of now.difference(before)) this.add(line, node, 1, key);
    for (const key of before.difference(now)) this.add(line, node, 0, key);
  }

  private setValue(line: Line, node: number, index: number, value: number): void {
    const [oldIndex, oldValue] = line.known.get(node) ?? [0, -1];
    line.known.set(node, [index, value]);
    if (index !== oldIndex || value !== oldValue) this.add(line, node, index, value);
  }

  /** Reads back from the end of the list until it meets a decision that is unchanged, and takes those before it for unchanged too. */
  private updateDecisions(line: Line, { instances, members }: DeploymentHost, node: number): void {
    const { show } = line;
    const known = getOrInsert(line.known, node, () => []);
    const length = show.count(instances, members, node);
    const readFrom = (first: number): number[] =>
      first >= length ? [] : (show.read(instances, members, node, first) as ValueBranch).items.map((item) => this.trees.indexOf(item));
    let first = Math.max(0, Math.min(length, known.length) - 1);
    let tail = readFrom(first);
    for (let step = 1; first > 0 && tail[0] !== known[first]; step *= 2) {
      first = Math.max(0, first - step);
      tail = readFrom(first);
    }
    const changed = tail.findIndex((value, at) => value !== known[first + at]);
    if (changed < 0 && length < known.length) this.add(line, node, length, -1);
    known.length = first;
    for (const [at, value] of tail.entries()) {
      if (changed >= 0 && at >= changed) this.add(line, node, first + at, value);
      known.push(value);
    }
  }

  private add(line: Line, node: number, index: number, value: number): void {
    const { rows } = this;
    const isFull = rows.time.length >= maxRows || this.trees.characters > maxCharacters;
    if (isFull && line.show.kind !== 'spread') {
      this.fullAt ??= this.clock.now;
      return;
    }
    rows.time.push(this.clock.now);
    rows.node.push(node);
    rows.line.push(line.index);
    rows.index.push(index);
    rows.value.push(value);
  }
}
