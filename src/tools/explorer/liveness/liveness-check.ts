/*
 * Checks `eventually` and `leads_to` under the assumptions of `fairness.ts`.
 *
 * These properties need no Büchi automaton: each state carries the set of its open obligations (`properties/obligations.ts`). A property
 * is violated if a fair run keeps one of its obligations open forever. Such a run either stops in a quiescent state, which is checked
 * during the search, or ends in a fair cycle, which is looked for afterwards (`fair-cycles.ts`).
 */
import { type OpenItem, openItem } from '../../../findings/gap-names.ts';
import type { Obligation, Obligations } from '../properties/obligations.ts';
import type { StateSet } from '../states/state-set.ts';
import type { MessageFilter } from '../transitions/state-builder.ts';
import { stepOf, type TraceStep, type TransitionSystem } from '../transitions/transition-system.ts';
import { FairCycles } from './fair-cycles.ts';
import { Fairness, type Task } from './fairness.ts';
import { StateGraph, Stopped } from './state-graph.ts';

export const isCutOff = 'a constraint cuts off a run that is still waiting for it';
const needsTimeouts = 'some runs need more `timeouts`';
const mayPrecedeGst = 'it can hold for a while and then stay false, possibly from before `gst`; add a `duration` to check the timing';

export class LivenessCheck {
  private readonly fairness: Fairness;

  constructor(
    private readonly model: TransitionSystem,
    private readonly obligations: Obligations,
    /** Receives a violating run: the path to a stored state, followed by a cycle unless the run stops there. */
    private readonly report: (state: number, property: number, detail: string, cycle: readonly TraceStep[]) => void,
  ) {
    this.fairness = new Fairness(model);
  }

  /** Reports the open obligations of a state if a fair run can stop in it. */
  checkQuiescence(state: number, vector: Int32Array, length: number): void {
    const { constraints, layout, properties } = this.model;
    const open = this.obligations.of(vector[layout.obligations] as number);
    if (open.length === 0) return;
    const isQuiescent = this.fairness.isQuiescent(vector, length);
    // Nobody knows whether a run that was cut off would have fulfilled its obligations.
    const reason = isQuiescent === null ? needsTimeouts : constraints?.cutOff(vector.subarray(0, length)) ? isCutOff : null;
    for (const { property, text } of open) {
      if (isQuiescent) this.report(state, property, text, []);
      else if (reason) properties.undecided[property] ??= reason;
    }
  }

  /**
   * Reports a fair cycle for each property that has one with an open obligation. `visited` is the complete state space, which was generated
   * with `messageFilter`. Returns false if `shouldStop` ended the search.
   */
  checkCycles(visited: StateSet, messageFilter: MessageFilter | null, shouldStop: () => boolean): boolean {
    const { model } = this;
    const graph = new StateGraph(model, visited, messageFilter, shouldStop);
    const cycles = new FairCycles(graph, this.fairness);
    const sets = new Int32Array(visited.count).map((_, state) => graph.vectorOf(state)[model.layout.obligations] as number);
    const violated = new Set<number>();
    try {
      for (const [{ property, text }, states] of this.openIn(sets)) {
        if (violated.has(property)) continue;
        const postponed = new Set<Task>();
        const found = cycles.find(states, postponed);
        if (found === 'needs timeouts') model.properties.undecided[property] ??= needsTimeouts;
        else if (found) {
          violated.add(property);
          const repeats = found.labels.length === 1 ? 'step repeats' : `${found.labels.length} steps repeat`;
          this.report(found.state, property, `the last ${repeats} forever${text ? `; ${text}` : ''}`, found.labels.map(stepOf));
        } else for (const task of postponed) this.notePostponed(property, this.fairness.timerName(task));
      }
      if (model.cache.system.timing.gst) this.checkAfterGst(graph, cycles, sets);
    } catch (error) {
      if (error instanceof Stopped) return false;
      throw error;
    }
    return true;
  }

  /**
   * An `eventually` counts only from GST, but a search without a clock can't tell which steps come before GST. So a property that holds for
   * a while and can then stay false is undecided. `sets` has the open obligations of each state.
   */
  private checkAfterGst(graph: StateGraph, cycles: FairCycles, sets: Int32Array): void {
    const { fairness, obligations } = this;
    const { all, undecided } = this.model.properties;
    for (const [obligation, unmet] of this.openIn(sets.map((_, state) => obligations.restartedIn(graph.vectorOf(state))))) {
      const { property } = obligation;
      if (all[property]?.kind !== 'eventually') continue;
      const relapsed = unmet.filter((state) => !obligations.of(sets[state] as number).includes(obligation));
      const stops = new Set<boolean | null>();
      for (const state of relapsed) {
        const vector = graph.vectorOf(state);
        stops.add(fairness.isQuiescent(vector, vector.length));
      }
      const postponed = new Set<Task>();
      const staysFalse = stops.has(true) || cycles.find(relapsed, postponed);
      if (staysFalse && staysFalse !== 'needs timeouts') undecided[property] ??= mayPrecedeGst;
      else if (staysFalse || stops.has(null) || postponed.size > 0)
        this.noteGap(
          openItem(
            'relapse-after-gst',
            [all[property].text],
            `whether \`${all[property].text}\` holds after \`gst\` in runs where it becomes false again; add a \`duration\``,
          ),
        );
    }
  }

  /** Each obligation in `sets`, which has one set for each state, with the states in which it is open. */
  private *openIn(sets: Int32Array): Generator<readonly [Obligation, Int32Array]> {
    const { obligations } = this;
    const setIds = [...new Set(sets)];
    for (const obligation of new Set(setIds.flatMap((set) => obligations.of(set))))
      yield [obligation, statesWith(sets, new Set(setIds.filter((set) => obligations.of(set).includes(obligation))))];
  }

  private noteGap(item: OpenItem): void {
    this.obligations.gaps.set(item.text, item);
  }

  private notePostponed(property: number, timer: string): void {
    const { all, undecided } = this.model.properties;
    const runs = `runs that keep restarting the timer \`${timer}\` before it fires`;
    if (all[property]?.shouldBreak) undecided[property] ??= `it breaks only in ${runs}, and the delays decide whether those exist`;
    else
      this.noteGap(
        openItem(
          'restarted-timer',
          [timer, `${all[property]?.text}`],
          `${runs}, which would break \`${all[property]?.text}\`; if the delays rule them out, add \`fairness strong for ${timer}\``,
        ),
      );
  }
}

/** The states whose set of obligations is one of `wanted`. */
function statesWith(sets: Int32Array, wanted: ReadonlySet<number>): Int32Array {
  const states = new Int32Array(sets.reduce((count, set) => count + Number(wanted.has(set)), 0));
  for (let state = 0, end = 0; end < states.length; state++) if (wanted.has(sets[state] as number)) states[end++] = state;
  return states;
}
