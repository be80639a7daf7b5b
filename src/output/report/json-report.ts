import type { FigureSummary } from '../../findings/figure-summary.ts';
import type { RecoveryRow } from '../../findings/recovery-row.ts';
import type { StoredReplay } from '../../findings/replay.ts';

/*
 * The types of `--format json`, as docs/reference/formats.md describes them. `json.ts` is checked against them, and the npm package
 * publishes them. This file imports nothing, so that a change of an internal type can't change the public ones.
 */

/** The result of a check, a simulation or an exploration. While `version` stays the same, fields are only added. */
export interface Report {
  readonly format: 'dsys-report';
  readonly version: 1;
  readonly tool: { readonly name: 'dsys'; readonly version: string };
  readonly command: 'check' | 'run' | 'explore' | 'test';
  /** The worst mark of all promises: ✓ (`holds`), ✗ (`breaks`) or ? (`not-checked`). */
  readonly mark: Result;
  /** Unless this is `no`, the report is incomplete. */
  readonly stopped: Stopped;
  readonly strict: boolean;
  readonly summary: Summary;
  readonly statements: readonly Statement[];
  readonly files: readonly { readonly path: string; readonly deployments: readonly Deployment[]; readonly services: readonly Service[] }[];
  readonly findings: readonly Finding[];
  /** Scenarios and explorations. */
  readonly scenarios: readonly Scenario[];
}

export type Stopped = 'no' | 'limit' | 'cancelled';
export type Severity = 'error' | 'warning' | 'information' | 'hint';
export type Result = 'holds' | 'breaks' | 'not-checked';

/** The number of findings by severity, of scenarios by result, and of statements of the kind `not-checked`. */
export interface Summary extends Readonly<Record<Severity, number>> {
  readonly scenariosPassed: number;
  readonly scenariosFailed: number;
  /** Always 0. */
  readonly scenariosWarned: number;
  readonly notChecked: number;
}

/** Lines and columns count from 1 and offsets from 0, in UTF-16 units. */
export interface Position {
  readonly line: number;
  readonly column: number;
  readonly offset: number;
}

export interface Location {
  readonly path: string;
  /** The end is excluded. */
  readonly range: { readonly start: Position; readonly end: Position };
}

/** One line of the summary of what a result covers. */
export interface Statement extends Location {
  readonly kind: Result | 'risk' | 'accepted' | 'assumed';
  /** Null for a hint or a premise. A claim that holds is `not-checked` while its system has an open promise. */
  readonly mark: Result | null;
  /** For an open promise, the lines that would close it. */
  readonly help?: string;
  readonly text: string;
  readonly subject: string | null;
  /** Identifies what was not checked, accepted or not. docs/reference/language.md lists the names. */
  readonly gap?: { readonly name: string; readonly subjects: readonly string[] };
}

/** What one deployment survives under one fault model. */
export interface Deployment {
  readonly system: string;
  readonly protocol: string;
  readonly faultModel: string | null;
  readonly summary: string;
  readonly numbers: Readonly<Record<string, number>>;
  readonly requirements: readonly {
    readonly kind: 'safety' | 'liveness';
    readonly text: string;
    readonly detail: string;
    readonly holds: boolean | 'undecided';
  }[];
}

/** The verdict on one service. */
export interface Service {
  readonly system: string;
  readonly name: string;
  /** The worst thing that is true of it, or else what it survives. */
  readonly headline: string;
  /** Whether it survives every fault model, comes back by itself and meets its goals. */
  readonly holds: boolean | 'undecided';
  readonly faultModels: readonly { readonly name: string | null; readonly survives: boolean | 'undecided' }[];
  /** Null without a goal. The availability is between `atLeast` and `atMost`. */
  readonly availability: {
    readonly goal: number;
    readonly holds: boolean | 'undecided';
    readonly atLeast: number;
    readonly atMost: number;
  } | null;
  /** Null without a goal, which is in nanoseconds. */
  readonly downtime: { readonly goal: number; readonly holds: boolean | 'undecided' } | null;
  /** One row for each fault model, if it has a `survives` line. */
  readonly recovery?: readonly RecoveryRow[];
  /** Its other figures that exceed a goal, such as `downtime`, `p99`, `utilization` or `failures`, in nanoseconds or as shares. */
  readonly missedLimits?: readonly {
    readonly name: string;
    readonly faultModel: string | null;
    readonly value: number | 'unbounded';
    readonly limit: number;
  }[];
}

/** Its other fields depend on the kind. */
export interface Fact {
  readonly kind: string;
  readonly text: string;
}

export interface Finding extends Location {
  /** Such as `DS3004`. */
  readonly code: string;
  readonly severity: Severity;
  readonly message: string;
  /** Set for a harm: what happens and when, and why, from the subject down to the root cause. */
  readonly headline?: string;
  readonly facts?: readonly Fact[];
  readonly why: string | null;
  readonly help: string | null;
  readonly source: string | null;
  readonly notes: readonly string[];
  readonly deployment: string | null;
  readonly service: string | null;
  /** Set for the outage of a caller: its workload, or for `traffic` the name of the system. */
  readonly caller?: string;
  /** In a file with parts or variants, the systems that have it. */
  readonly systems?: readonly string[];
  /** The copies of a part that have it. Its words and other fields are about the first. */
  readonly copies?: readonly string[];
  readonly faultModel: string | null;
  /** What happens to the deployment, such as `stops` or `lost_writes`. */
  readonly outcomes: readonly string[];
  readonly outcome: string | null;
  readonly labels: readonly (Location & { readonly message: string })[];
  readonly witness: Witness | null;
  /** Only for a finding about a harm. */
  readonly replay?: StoredReplay;
  /** Infinite numbers are null. */
  readonly numbers: Readonly<Record<string, number | null>>;
  readonly tags: readonly 'unnecessary'[];
  readonly fixes: readonly {
    readonly title: string;
    readonly preferred: boolean;
    readonly edits: readonly (Location & { readonly text: string })[];
  }[];
  /** The scenario that found it, or null for a static check. */
  readonly scenario: Pick<Scenario, 'system' | 'scenario' | 'variant'> | null;
}

type Names = readonly string[];

/** A concrete example that demonstrates a finding. */
export type Witness =
  | {
      readonly kind: 'fault-set';
      readonly crashed: Names;
      readonly byzantine: Names;
      readonly omitting: Names;
      /** The nodes among `omitting` that are paused or cut off. Omitted if there are none. */
      readonly silent?: Names;
      readonly outages: Names;
      readonly slow?: Names;
      readonly left?: Names;
    }
  | { readonly kind: 'quorums'; readonly quorums: readonly Names[]; readonly shared: Names; readonly byzantine: Names }
  | { readonly kind: 'cover'; readonly nodes: Names; readonly sets: readonly { readonly outages: Names; readonly nodes: Names }[] }
  | { readonly kind: 'cut'; readonly nodes: Names; readonly links?: Names; readonly sides: readonly Names[] }
  | { readonly kind: 'nodes'; readonly nodes: Names }
  | { readonly kind: 'run'; readonly scenario: string; readonly seed: number; readonly time: number };

/** What a search for the largest rate has found. Rates are per second. */
export interface LoadSearch {
  readonly constant: string;
  readonly holdsUpTo: number | null;
  readonly failsAt: number | null;
  readonly isOpen: boolean;
  readonly hitsLimit: boolean;
  readonly isErratic: boolean;
  readonly limitedBy: readonly ('uplinks' | 'cores')[] | null;
  readonly isUpperBound: boolean;
  readonly utilization: { readonly uplink: number | null; readonly cpu: number | null } | null;
  readonly trials: readonly {
    readonly rate: number;
    readonly result: Result;
    readonly measured: Verdict['measured'];
    readonly failedCalls?: Scenario['failedCalls'];
    /** Whether the figures cover only the time until an expectation could no longer hold. */
    readonly isPartial: boolean;
    readonly runs: Scenario['runs'];
    readonly figures?: Scenario['figures'];
  }[];
}

/** The result of a scenario or an exploration. Times are in nanoseconds. */
export interface Scenario extends Location {
  readonly system: string;
  readonly scenario: string;
  readonly variant: string | null;
  /** The value of each varied constant: a number, or else its text. Missing without `vary`. */
  readonly cell?: Readonly<Record<string, number | string>> | undefined;
  readonly faultModel: string | null;
  readonly schedule: string | null;
  readonly searched: number;
  /** The release of dsys that ran the seeds of a campaign, unless it is the one that reports them. */
  readonly otherRelease?: string;
  readonly result: Result;
  readonly passed: boolean;
  readonly stopped: Stopped;
  readonly verdicts: readonly Verdict[];
  readonly runs: readonly ListedRun[];
  /** Missing if the scenario measures nothing. */
  readonly figures?: readonly Figure[] | undefined;
  /** The calls to all operations and services in the run in which the largest share fails. Missing without calls. */
  readonly failedCalls?: Numbers<'seed' | 'calls' | 'failed'> | undefined;
  readonly search?: LoadSearch;
  readonly shown: ShownRun | null;
  /** The command that repeats the shown run. */
  /** Null if it promises nothing. */
  readonly mark: Result | null;
  readonly repeat: string;
  readonly shrunk: readonly ShrunkRun[];
  readonly coverage: Coverage | null;
  readonly explored: Exploration | null;
  readonly cause: string | null;
  /** What happened in the shown run, or null if there is no such run. */
  readonly sentence: string | null;
  /** The zones whose callers fare differently in the run that `sentence` describes, the worst first. */
  readonly zones?: readonly {
    readonly name: string;
    readonly zone: string;
    readonly calls: number;
    readonly failed: number;
    readonly median: number | null;
  }[];
  /** In a passing scenario, how many good answers of that run were `false` or `none`. */
  readonly emptyAnswers?: readonly ({ readonly name: string; readonly reply: 'false' | 'none' } & Numbers<'count' | 'total'>)[];
}

export interface Verdict extends Location {
  readonly text: string;
  readonly kind: string;
  /** Also true if no run tested it. `result` distinguishes the two cases. */
  readonly passed: boolean;
  readonly result: Result;
  readonly detail: string;
  readonly seed: number | null;
  readonly rate: ({ readonly of: 'failures' | 'witnesses' } & Numbers<'seen' | 'runs' | 'low' | 'high' | 'confidence'>) | null;
  readonly measured: readonly {
    readonly text: string;
    readonly value: number | null;
    readonly unit: Figure['unit'];
    /** Set if the value is null because the answer or event never came. */
    readonly isNever?: true;
  }[];
}

type Numbers<Name extends string> = Readonly<Record<Name, number>>;

export interface Run {
  readonly seed: number;
  readonly digest: string;
  readonly delivered: number;
  readonly end: number;
}

export interface ListedRun extends Run {
  readonly fails: boolean;
  /** Only beside `figures`. `ran`: the scenario promises nothing. `partial`: a load search ended the runs of this rate early. */
  readonly result?: Result | 'ran' | 'partial';
  /** By their text. Null where the run has no value. */
  readonly figures?: Readonly<Record<string, number | 'Inf' | '-Inf' | null>>;
}

/** An item of a `measure` line, or a side of an expectation, over all runs. */
export type Figure = FigureSummary;

export interface ShownRun extends Run {
  readonly steps: number;
  readonly violations: readonly (Location & {
    readonly property: string;
    readonly kind: string;
    readonly time: number;
    readonly detail: string;
  })[];
  readonly error: (Location & { readonly message: string; readonly node: string; readonly time: number }) | null;
  readonly expectations: readonly { readonly held: boolean; readonly measured: number | null; readonly detail: string }[];
  readonly metrics: {
    readonly counts: Numbers<string>;
    readonly operations: readonly {
      readonly operation: string;
      readonly calls: number;
      readonly succeeded: number;
      readonly latency: Numbers<'mean' | 'p50' | 'p90' | 'p99' | 'p999' | 'max'> | null;
    }[];
    readonly requests?: readonly {
      readonly service: string;
      readonly calls: number;
      readonly succeeded: number;
      readonly latency: Numbers<'mean' | 'p50' | 'p90' | 'p99' | 'p999' | 'max'> | null;
    }[];
    readonly messages: Numbers<'sent' | 'delivered' | 'lost' | 'duplicated' | 'bytes'>;
  };
}

/** The smallest run that was found to fail, as a scenario. */
export interface ShrunkRun {
  readonly code: string | null;
  readonly failure: string;
  readonly name: string;
  readonly text: string;
  readonly command: string | null;
  readonly seed: number;
  readonly digest: string;
  readonly runs: number;
  readonly isCutShort: boolean;
  readonly before: RunSize;
  readonly after: RunSize;
}

type RunSize = Numbers<'faults' | 'requests' | 'nodes' | 'events' | 'end'>;

export interface Exploration extends Numbers<'states' | 'transitions' | 'depth'> {
  readonly claims: readonly string[];
  readonly brief: string;
  /** What the result doesn't cover. */
  readonly notChecked: readonly string[];
  /** The bounds within which a pass holds, although the system can go beyond them. */
  readonly assumed?: readonly string[];
  /** Whether the whole state space was explored without a violation. */
  readonly isProof: boolean;
  /** Set if no handler but `on start` ran. */
  readonly isIdle?: true;
  readonly ending: 'all' | 'settled' | 'states' | 'memory' | 'stopped';
  readonly found: readonly {
    readonly what: string;
    readonly does: 'breaks' | 'reaches' | 'fails';
    readonly steps: readonly string[];
    readonly scenario: { readonly name: string; readonly text: string; readonly adversaries: string } | null;
  }[];
  readonly growth: readonly string[];
  /** The states of the other searches that were needed, such as a first one without reductions. Absent if there were none. */
  readonly otherStates?: number;
  /** Set if a shorter run than those in `found` may exist. */
  readonly mayBeLonger?: true;
  /** Set for a hunt, which tries only some runs. */
  readonly hunt?: { readonly seed: number };
  /** Set if `states` and `transitions` are those of the abstraction. */
  readonly isAbstract?: true;
  /** Set if the result covers only the runs that begin with these steps. */
  readonly start?: { readonly steps: readonly string[] };
}

export interface Coverage extends Numbers<'runs' | 'changes' | 'states'> {
  readonly items: readonly (Location & { readonly kind: string; readonly name: string; readonly count: number })[];
  readonly faults: readonly { readonly kinds: Names; readonly runs: number }[];
}

/** The result of `dsys diff`. */
export interface Diff {
  readonly format: 'dsys-diff';
  readonly version: 1;
  readonly tool: Report['tool'];
  /** The two versions, as the command line names them. */
  readonly old: string;
  readonly new: string;
  /** Whether `--fail-if-worse` fails. */
  readonly isWorse: boolean;
  readonly changes: readonly {
    readonly effect: 'worse' | 'better' | 'neutral';
    readonly kind: 'survival' | 'downtime' | 'pause' | 'finding' | 'accepted' | 'coverage' | 'declaration' | 'settings';
    readonly text: string;
    readonly system: string | null;
    readonly code: string | null;
    /** A place in the new version, if there is one. */
    readonly path: string | null;
    readonly line: number | null;
    /** For a finding: sentences with its cause and its first fix. */
    readonly details?: readonly string[];
  }[];
  readonly notCompared: readonly string[];
}

/** The result of `dsys analyze --compare`. */
export interface Comparison {
  readonly format: 'dsys-comparison';
  readonly version: 1;
  readonly tool: Report['tool'];
  readonly alternatives: readonly {
    readonly path: string;
    readonly system: string;
    /** The `--set` options that differ between the alternatives. */
    readonly settings: readonly string[];
    readonly headline: string;
    readonly nodes: number | null;
    /** The sum over the nodes that have a `cost`. Null if none has. */
    readonly cost: number | null;
    readonly errors: number;
    readonly warnings: number;
    readonly accepted: readonly string[];
    readonly assumed: readonly string[];
    readonly notChecked: readonly string[];
  }[];
  /** The table, with one cell for each alternative. A cell is null if the alternative has no such row. */
  readonly rows: readonly { readonly label: string; readonly cells: readonly (string | null)[] }[];
}

/** The result of `dsys prove`. */
export interface Proofs {
  readonly format: 'dsys-proofs';
  readonly version: 1;
  readonly tool: Report['tool'];
  readonly stopped: Stopped;
  readonly proofs: readonly Proof[];
  /** With `--suggest`, these take the place of `proofs`. */
  readonly suggestions: readonly {
    readonly name: string;
    readonly refusal: string | null;
    readonly guesses: number;
    readonly lines: readonly string[];
    readonly isComplete: boolean;
  }[];
}

/** One `lemmas` block. Its invariants and lemmas hold only if the verdict is `proved`. */
export interface Proof
  extends Location,
    Readonly<Record<'invariants' | 'lemmas' | 'requirements' | 'assumptions' | 'notCovered', readonly string[]>> {
  readonly name: string;
  readonly protocol: string;
  readonly verdict: 'proved' | 'failed' | 'undecided' | 'refused';
  /** The faults that are covered in addition to crashes and an unreliable network. */
  readonly faults: Readonly<Record<'byzantine' | 'lostDisks' | 'unsyncedWrites', boolean>> & { readonly excludesDuplicates?: true };
  readonly failures: readonly (Location & {
    readonly claim: string;
    readonly step: string | null;
    readonly counterexample: FailedStep | null;
    /** A real run that breaks the claim. */
    readonly run?: { readonly deployment: readonly string[]; readonly steps: readonly string[]; readonly violation: string };
  })[];
  readonly refusal: (Location & { readonly message: string }) | null;
  readonly queries: number;
}

/** A small state, and the step that leads from it to a violation. Values are written in the syntax of dsys. */
export interface FailedStep extends Readonly<Record<'settings' | 'sent' | 'sends', readonly string[]>> {
  readonly nodes: readonly { readonly name: string; readonly traits: readonly string[]; readonly state: readonly NamedValue[] }[];
  readonly action: string | null;
  readonly changes: readonly (NamedValue & { readonly before: string })[];
  readonly violatedFor: readonly NamedValue[];
  readonly approximated: readonly Location[];
}

export type NamedValue = Readonly<Record<'name' | 'value', string>>;

/** The result of `dsys plan`. */
export interface PlanReport {
  readonly format: 'dsys-plan';
  readonly version: 1;
  readonly tool: Report['tool'];
  readonly stopped: Stopped;
  /** The messages of errors outside the changes. While there are any, the plans prove nothing. */
  readonly errors: readonly string[];
  readonly changes: readonly {
    readonly system: string;
    readonly name: string;
    readonly isSafe: boolean | 'undecided';
    readonly headline: string;
    readonly help: readonly string[];
    readonly steps: readonly {
      readonly text: string;
      readonly instructions: readonly string[];
      readonly verify: string;
      readonly exposure: string | null;
      readonly accepted: string | null;
      readonly simulation: { readonly runs: number; readonly agreement: string; readonly text: string } | null;
    }[];
    readonly assumed: readonly string[];
    readonly notChecked: readonly string[];
    readonly notSimulated: readonly string[] | null;
  }[];
}
