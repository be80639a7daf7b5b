import type { Payload, Program } from '../../../compiler/program.ts';
import { listNodes } from '../../../compiler/runtime/node-set.ts';
import { findTurnFields, type TurnFields } from '../../../language/model/turns.ts';

export interface Turn {
  /** When it was first reported, in ns. */
  readonly at: number;
  readonly due: readonly number[];
  readonly done: ReadonlySet<number>;
  /** In ns. Null if the report doesn't say. */
  readonly took: number | null;
}

/** The turns that one event of a deployment reports. Only the first report of each counts. */
export class TurnLog {
  readonly turns: Turn[] = [];
  private readonly reported = new Set<string>();

  private constructor(
    private readonly program: Program,
    private readonly event: number,
    private readonly fields: TurnFields,
  ) {}

  /** By event. Null for one that reports no turns. */
  static listFor(program: Program): (TurnLog | null)[] {
    return program.events.map(({ fields }, event) => {
      const found = findTurnFields(fields);
      return typeof found === 'string' ? null : new TurnLog(program, event, found);
    });
  }

  get name(): string {
    return this.program.events[this.event]!.name;
  }

  report(payload: Payload, at: number): void {
    const { program, event } = this;
    const { keys, due, done, took } = this.fields;
    const values = program.fieldsOfEvent(event, payload);
    const { fields } = program.events[event]!;
    const key = JSON.stringify(fields.slice(0, keys).map(({ type }, position) => program.canonical(values[position], type)));
    if (this.reported.has(key)) return;
    this.reported.add(key);
    this.turns.push({
      at,
      due: [...listNodes(values[due])],
      done: new Set(listNodes(values[done])),
      took: typeof values[took] === 'number' ? values[took] : null,
    });
  }
}
