import { once } from '../../base/once.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { Replacement, WrittenValue } from '../../language/model/written-values.ts';
import { replaceValues } from '../../language/model/written-values.ts';

/** Everything that matters about one version of a system, as a text that is only compared. */
export type Observer = (code: SystemCode) => string;

/** Finds out what an observer depends on, by showing it the system with other values. */
export class Variation {
  private readonly written: () => string;

  /** @param trialsLeft how many versions the observer may see. */
  constructor(
    private readonly code: SystemCode,
    private readonly observe: Observer,
    private trialsLeft: number,
  ) {
    this.written = once(() => observe(code));
  }

  get isExhausted(): boolean {
    return this.trialsLeft <= 0;
  }

  /** Whether nothing changes with these values at either end of their types. */
  ignores(values: readonly WrittenValue[], replacements: readonly Replacement[] = ['worse', 'better']): boolean {
    return replacements.every((by) => {
      this.trialsLeft--;
      return this.written() === this.observe(replaceValues(this.code, values, by));
    });
  }

  /** Tries one value at a time. Beyond the limit, only doubtful ones are tried, and those of one attribute together. */
  sortOut(values: readonly WrittenValue[]): { readonly ignored: WrittenValue[]; readonly untried: WrittenValue[] } {
    const ignored: WrittenValue[] = [];
    const rest: WrittenValue[] = [];
    for (const value of values) {
      if (this.isExhausted) rest.push(value);
      else if (this.ignores([value])) ignored.push(value);
    }
    const doubtful = rest.filter(({ described }) => described.isDoubtful);
    const late = new Set([...Map.groupBy(doubtful, ({ word }) => word).values()].filter((same) => this.ignores(same)).flat());
    return { ignored: [...ignored, ...late], untried: rest.filter((value) => !late.has(value)) };
  }

  /** Like `sortOut`, but quicker if all are ignored. */
  confirm(values: readonly WrittenValue[]): readonly WrittenValue[] {
    if (values.length === 0 || this.ignores(values)) return values;
    return values.length === 1 ? [] : this.sortOut(values).ignored;
  }
}

/** Roughly the milliseconds that it takes to expand a system and to set it up. */
export function estimateSetup({ nodes, network, demands, services }: System): number {
  return 2 + nodes.length / 20 + (network.from.length + (demands?.from.length ?? 0)) / 200 + services.length / 2;
}
