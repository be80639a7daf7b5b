import type { Origin } from '../../../output/editor-api/panel-messages.ts';
import type { RunView } from '../../../output/editor-api/view-model.ts';

/** A run can take many megabytes. */
const maxKept = 4;

interface Kept {
  /** The text that ran, with the lines that clicks have added. */
  readonly text: string;
  readonly run: RunView;
  readonly previous: RunView | undefined;
}

/** Remembers the last two versions of each scenario. */
export class PreviousRuns {
  private readonly kept = new Map<string, Kept>();

  /** Returns the last run of another text that differed from this one, unless that had other values of a `vary`. */
  replace({ uri, lines = [] }: Pick<Origin, 'uri' | 'lines'>, run: RunView): RunView | undefined {
    const { kept } = this;
    const key = JSON.stringify([uri, run.topology.system, run.scenario]);
    const text = JSON.stringify([run.basis ?? run.digest, lines]);
    const last = kept.get(key);
    const previous = last?.text === text || last?.run.digest === run.digest ? last.previous : last?.run;
    kept.delete(key);
    kept.set(key, { text, run, previous });
    if (kept.size > maxKept) kept.delete(kept.keys().next().value as string);
    return previous?.variant === run.variant ? previous : undefined;
  }
}
