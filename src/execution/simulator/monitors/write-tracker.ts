import { getOrInsert } from '../../../base/get-or-insert.ts';
import { type CompiledStore, RuntimeFailure } from '../../../compiler/program.ts';
import type { List } from '../../../compiler/runtime/list.ts';
import type { Type } from '../../../language/model/types.ts';
import type { MadeCall } from '../clients/calls.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Kernel } from '../kernel.ts';

/*
 * Counts the acknowledged writes that are gone at the end of a run. Most stores keep only their latest value, so their
 * final state can't show a loss. The tracker therefore keeps a history variable for each member (Abadi & Lamport 1991):
 * the sequence of writes that led to its data. A member that reaches a new version extends its own history, and one that
 * reaches a known version has copied that version's history. The tracker only reads state, so it never changes a run.
 */

/** A sequence of written values. Histories are interned, so equal sequences are the same object. */
class History {
  private readonly extensions = new Map<string, History>();

  constructor(
    readonly previous: History | null = null,
    readonly value: string = '',
  ) {}

  extendedBy(value: string): History {
    return getOrInsert(this.extensions, value, () => new History(this, value));
  }
}

/** What the tracker last saw of a member. */
interface Copy {
  /** Identifies the state of the data. */
  key: string;
  value: string;
  length: number;
  history: History;
  /** Whether the member derived the history itself, rather than looking it up by `key`. */
  isOwn: boolean;
  isPrimary: boolean;
  /** The number of its latest promotion among those of all members, or 0. */
  promotion: number;
  /** Changes when the node crashes. */
  epoch: number;
}

/** The lost writes, or the reason why they are unknown. */
type LostWrites<Write> = readonly Write[] | string;

export class WriteTracker {
  private readonly empty = new History();
  /** The root of histories whose beginning is unknown. */
  private readonly unknown = new History();
  private readonly copies = new Map<number, Copy>();
  /** The history of each version, or `unknown` if different histories had that version. */
  private readonly histories = new Map<string, History>();
  private readonly initialValues = new Set<string>();
  private readonly seenValues = new Set<string>();
  private readonly type: Type;
  private promotions = 0;
  private failure: string | null = null;

  constructor(
    private readonly kernel: Kernel,
    private readonly host: DeploymentHost,
    readonly store: CompiledStore,
  ) {
    this.type = host.program.operations[store.operation]?.fields[store.field]?.type as Type;
    this.guarded(() => {
      for (const node of store.holders(host.instances, host.members, host.members)) {
        if (!host.instances[node]) continue;
        const { key, value, length } = this.stateOf(node);
        const isPrimary = this.read('primary', node) === true;
        this.copies.set(node, { key, value, length, history: this.empty, isOwn: true, isPrimary, promotion: 0, epoch: this.epochOf(node) });
        this.histories.set(key, this.empty);
        for (const each of store.parts.value ? [value] : this.valuesOf(node)) this.initialValues.add(each);
      }
    });
  }

  /** Looks at a member after each of its steps. */
  stepped(node: number): void {
    const copy = this.copies.get(node);
    if (copy) this.guarded(() => this.observe(node, copy));
  }

  /** `calls` are all calls of the operation, answered or not. */
  lostAmong(calls: readonly MadeCall[]): LostWrites<MadeCall> {
    const { program } = this.host;
    const written = calls.map(({ operation, fields }) => this.textOf(program.fieldsOfOperation(operation, fields)[this.store.field]));
    const uses = new Map([...this.initialValues].map((value) => [value, 1]));
    for (const value of written) uses.set(value, (uses.get(value) ?? 0) + 1);
    const acknowledged = written.filter((_, at) => (calls[at] as MadeCall).answeredAt >= 0);
    if (acknowledged.some((value) => uses.get(value) !== 1)) {
      const name = program.operations[this.store.operation]?.fields[this.store.field]?.name;
      return `writes with the same value can't be told apart, so call it with \`${name}: unique\``;
    }
    for (const node of this.copies.keys()) if (!this.kernel.status.isDown(node)) this.stepped(node);
    const missing = this.guarded(() => this.missingAmong(acknowledged)) ?? `its \`stores\` line failed: ${this.failure}`;
    if (typeof missing === 'string') return missing;
    const values = new Set(missing);
    return calls.filter((_, at) => values.has(written[at] as string));
  }

  private missingAmong(acknowledged: readonly string[]): LostWrites<string> {
    if (acknowledged.length === 0) return [];
    const primaries = [...this.copies].filter(([node, { isPrimary }]) => isPrimary && !this.kernel.status.isDown(node));
    if (primaries.length === 0) return 'no primary is up at the end of the run, so it is unknown which copy will survive';
    // A deposed primary may not know it yet. Its data will be replaced by that of the latest one.
    const latest = Math.max(...primaries.map(([, { promotion }]) => promotion));
    const contents = primaries.filter(([, { promotion }]) => promotion === latest).map(([node]) => this.contentOf(node));
    const missing = acknowledged.filter((value) => contents.some(({ values }) => !values.has(value)));
    if (missing.length === 0) return [];
    const successors = [...this.copies].filter(([, { promotion }]) => promotion > latest).map(([node]) => this.contentOf(node));
    if ([...contents, ...successors].some(({ values }) => missing.some((value) => values.has(value)))) {
      return 'the primaries have different data at the end of the run, so it is unknown which copy will survive';
    }
    const wasOverlooked = this.store.parts.value !== undefined && missing.some((value) => !this.seenValues.has(value));
    if (wasOverlooked || [...contents, ...successors].some(({ isComplete }) => !isComplete)) {
      return "the versions in its `stores` line don't show which writes the primary has";
    }
    return missing;
  }

  private contentOf(node: number): { readonly values: ReadonlySet<string>; readonly isComplete: boolean } {
    if (!this.store.parts.version) return { values: new Set(this.valuesOf(node)), isComplete: true };
    const values = new Set<string>();
    let history = this.historyOf(this.copies.get(node) as Copy);
    for (; history.previous !== null; history = history.previous) values.add(history.value);
    return { values, isComplete: history === this.empty };
  }

  /** If a version turned out to be ambiguous, a member that copied it may since have copied its other meaning unnoticed. */
  private historyOf({ history, isOwn, key }: Copy): History {
    return isOwn ? history : (this.histories.get(key) ?? this.unknown);
  }

  private observe(node: number, copy: Copy): void {
    const isPrimary = this.read('primary', node) === true;
    const hasRestarted = this.epochOf(node) !== copy.epoch;
    const state = this.stateOf(node);
    if (state.key !== copy.key) {
      const derived = hasRestarted ? null : this.derive(node, copy, state, isPrimary);
      if (derived !== null) this.histories.set(state.key, (this.histories.get(state.key) ?? derived) === derived ? derived : this.unknown);
      // The primary of a register may have copied an ambiguous version from a rival, whereas a log shows its entries.
      const isOwn = derived !== null && !this.store.parts.value;
      copy.key = state.key;
      copy.value = state.value;
      copy.length = state.length;
      copy.history = derived ?? this.unknown;
      copy.isOwn = isOwn;
      this.seenValues.add(state.value);
    }
    // A member that restarts with a configuration in which it is the primary wasn't chosen by anybody.
    if (isPrimary && !copy.isPrimary && !hasRestarted) {
      this.promotions += 1;
      copy.promotion = this.promotions;
    }
    copy.isPrimary = isPrimary;
    copy.epoch = this.epochOf(node);
  }

  /** The member's new history if the step extended its previous one, or null if the data came from somewhere else. */
  private derive(node: number, copy: Copy, { key, value, length }: DataState, isPrimary: boolean): History | null {
    const before = this.historyOf(copy);
    if (this.store.newest) {
      const added = length - copy.length;
      const { instances, members } = this.host;
      const entries = (this.store.newest(instances, members, members, node, added) as List).items;
      if (added <= 0 || added > entries.length) return null;
      return entries.slice(-added).reduce<History>((history, entry) => history.extendedBy(this.textOf(entry)), before);
    }
    const isSame = value === copy.value;
    const isNew = !this.histories.has(key) && (isSame || (isPrimary && !this.seenValues.has(value)));
    if (!isNew && !(isPrimary && copy.isPrimary)) return null;
    return isSame ? before : before.extendedBy(value);
  }

  private stateOf(node: number): DataState {
    const { parts, versionType } = this.store;
    if (versionType === null) return { key: '', value: '', length: 0 };
    const value = parts.value ? this.textOf(this.read('value', node)) : '';
    const length = parts.length ? (this.read('length', node) as number) : 0;
    return { key: `${length} ${this.host.program.canonical(this.read('version', node), versionType)} ${value}`, value, length };
  }

  private valuesOf(node: number): string[] {
    return (this.read('values', node) as List).items.map((value) => this.textOf(value));
  }

  private read(part: keyof CompiledStore['parts'], node: number): unknown {
    const { instances, members } = this.host;
    return this.store.parts[part]?.(instances, members, members, node);
  }

  private textOf(value: unknown): string {
    return this.host.program.canonical(value, this.type);
  }

  private epochOf(node: number): number {
    return this.kernel.status.epoch[node] as number;
  }

  /** An error in the `stores` line must not end the run. It only makes the metric unknown. */
  private guarded<Result>(action: () => Result): Result | null {
    if (this.failure !== null) return null;
    try {
      return action();
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      this.failure = error.message;
      return null;
    }
  }
}

type DataState = Pick<Copy, 'key' | 'value' | 'length'>;
