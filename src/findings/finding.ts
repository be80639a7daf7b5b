import { fixedSpan, type Span } from '../base/source.ts';
import type { ArgumentChange } from './argument-slot.ts';
import type { Fact } from './explanation/explanation.ts';
import { addAsides, type Explanation, moveExplanation } from './explanation/explanation.ts';
import type { FindingCode } from './generated/finding-codes.ts';
import type { OutcomeName, Outcomes } from './outcomes.ts';
import type { Replay, ReplayFault } from './replay.ts';
import type { Suggestion } from './suggestion.ts';

export type { FindingCode };

export type Severity = 'error' | 'warning' | 'information' | 'hint';

/** Severity overrides by finding code. */
export type Severities = Readonly<Record<string, Severity | 'off'>>;

/** A quick fix for a finding. Its edits may touch several files. */
export interface Fix {
  /** An imperative sentence: "Raise `replica` from 3 to 5 nodes". */
  readonly title: string;
  /** A verb and its object, for an editor's menu, if the title says more. */
  readonly action?: string | undefined;
  /** Set if it gives something up or adds an assumption, which only the title says. */
  readonly hasPrice?: true;
  /** Completes "at the cost of …", if the search has found one. */
  readonly price?: string;
  /** Takes the place of a title that would only repeat the diff below it. */
  readonly caption?: string | undefined;
  readonly edits: readonly TextEdit[];
  /** The ends of the links that it adds. */
  readonly links?: readonly (readonly [number, number])[];
  /** The curves of the network after it, if it changes the number of links. */
  readonly percolation?: Readonly<Record<'random' | 'hubs', readonly number[]>>;
  /** Whether the editor may apply it without asking. This marks the smallest change that was verified to fix the finding. */
  readonly preferred?: boolean;
  /** Set if the help of its finding only asks whether this was meant. */
  readonly isGuess?: true;
  /** Set if the finding takes its other fixes too. */
  readonly isPartial?: true;
  /** Set if it helps, but the finding remains. */
  readonly isInsufficient?: true;
  /** Set if a better fix puts as many nodes into each zone. */
  readonly isRedundant?: true;
}

type AuditTrigger = 'member' | 'primary' | 'machine' | 'rack' | 'zone' | 'drain' | 'update' | 'scheduling' | 'next failure' | 'replacement';

export interface TextEdit {
  readonly span: Span;
  readonly text: string;
  /** Set if it gives copies of a part their own arguments. */
  readonly arguments?: readonly ArgumentChange[];
}

/** A secondary location that explains a finding. */
export interface Label {
  readonly span: Span;
  readonly message: string;
  /** Set if the terminal shows it for a harm only with `--verbose`. */
  readonly isDetail?: true;
}

export interface FurtherHarm {
  readonly explanation: Explanation;
  readonly help: string;
}

/** Evidence for a finding, with nodes given by name. It is minimal, and deterministic for a given file. */
export type Witness =
  | {
      readonly kind: 'fault-set';
      readonly crashed: readonly string[];
      readonly byzantine: readonly string[];
      readonly omitting: readonly string[];
      readonly outages: readonly string[];
      /** The zones and domains whose nodes are Byzantine, omitting or slow together. Omitted if there are none. */
      readonly domains?: readonly string[];
      /** Omitted if no node is slow. */
      readonly slow?: readonly string[];
      /** The nodes among `omitting` that are silent because a pause or a partition cuts them off. Omitted if there are none. */
      readonly silent?: readonly string[];
      readonly left?: readonly string[];
      /** The failures and repairs in words, if their order matters. The other fields are the faults that are active at the end. */
      readonly sequence?: string;
    }
  | {
      readonly kind: 'quorums';
      readonly quorums: readonly (readonly string[])[];
      readonly shared: readonly string[];
      readonly byzantine: readonly string[];
    }
  /** Fault sets that together cover all of `nodes`, each given by its zones and individual nodes. */
  | {
      readonly kind: 'cover';
      readonly nodes: readonly string[];
      readonly sets: readonly { readonly outages: readonly string[]; readonly nodes: readonly string[] }[];
    }
  /** Without these nodes, or without these links (`a -- b`), the sides have no path to each other. */
  | {
      readonly kind: 'cut';
      readonly nodes: readonly string[];
      readonly links?: readonly string[];
      readonly sides: readonly (readonly string[])[];
    }
  | { readonly kind: 'nodes'; readonly nodes: readonly string[] }
  | { readonly kind: 'run'; readonly scenario: string; readonly seed: number; readonly time: number };

export interface WitnessRun {
  readonly scenario: { readonly name: string; readonly lines: readonly string[] };
  /** Its faults as source text, and when the first begins, in ns. */
  readonly actions: readonly string[];
  readonly start: number;
}

/**
 * A problem that a check reports. Diagnostics, quick fixes, hovers, code frames, SARIF and JUnit are all rendered from
 * it. It should say what is wrong (`message`), why that matters (`why`), and what to do (`help` and `fixes`).
 */
export interface Finding {
  /** Each code has its page `docs/checks/CODE.md`, whose heading is its title. A code is never used again for something else. */
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly span: Span;
  /** One sentence with the numbers in it. */
  readonly message: string;
  /** What an editor shows of a long `message` that has no `explanation`. */
  readonly headline?: string;
  /** Set on a finding about a harm. Its `message` and `labels` then come from `tell`, and `why`, `notes` and `source` are details. */
  readonly explanation?: Explanation;
  /** The harms that remain once this one is fixed, each with its own advice. */
  readonly further?: readonly FurtherHarm[];
  /** Why it matters. Beside an `explanation`, it is only the protocol author's `because`, or a calculation. */
  readonly why?: string | undefined;
  /** What to do, in words. */
  readonly help?: string;
  /** What the `help` advises, if a repair can try it. */
  readonly suggestion?: Suggestion;
  /** Set if the `help` says no more than the `fixes`, so a view that lists them leaves it out. */
  readonly isHelpInFixes?: boolean | undefined;
  /** Replaces a `help` that suggests an `accept` line, once the system has one. */
  readonly acceptedHelp?: string;
  /** The bound's source: authors, year, theorem or section. */
  readonly source?: string;
  readonly notes?: readonly string[];
  /** The other services and deployments that the same cause affects. */
  readonly affected?: readonly string[];
  /** Set on a finding about what happens to a service or product, with the name of its system. */
  readonly operatedIn?: string;
  /** The title of the alternative that it is about, unless all have it. */
  readonly alternative?: string;
  /** The system that it belongs to. Only set in a file with parts or variants, where its place doesn't say that. */
  readonly system?: string;
  /** Set on a finding as people see it: the copies of a part that have it, the first of which its words are about. */
  readonly copies?: readonly string[];
  /** What has the same finding: the other copies or their subjects, or one path for them all. */
  readonly alike?: { readonly names: readonly string[]; readonly isAll?: true };
  /** The systems that have it, if it is in the text of none of them. */
  readonly within?: readonly string[];
  /** The variants that have it too. */
  readonly variants?: readonly string[];
  readonly labels?: readonly Label[];
  readonly witness?: Witness;
  /** Set if the witness is a generated run, with what its summary tells. */
  readonly run?: WitnessRun & { readonly faults: readonly ReplayFault[]; readonly explanation: Explanation | undefined };
  /** Set on a finding about a harm: how a run shows it. */
  readonly replay?: Replay;
  readonly fixes?: readonly Fix[];
  /** What it says instead if its first fix isn't offered. It then has no other `help`. */
  readonly plain?: Partial<Pick<Finding, 'span' | 'message' | 'help' | 'labels'>>;
  /** The same finding with all of its proposed fixes, if some haven't been tried yet. No output shows it. */
  readonly untried?: Finding;
  /** Set if it has no `fixes` and the budget for them has run out, so that a requested search may still find one. */
  readonly isFixDeferred?: true;
  /** The deployment that it is about: its `as` name, or else the name of its protocol. */
  readonly deployment?: string;
  /** The service that it is about. */
  readonly service?: string;
  /** The workload whose calls it is about. For `traffic`, it is the name under which `accept` lines know the network. */
  readonly caller?: string;
  /** The Kubernetes workloads whose drains a budget blocks. */
  readonly workloads?: readonly string[];
  /** What happens to the deployment: the first of `outcomes`. Set both with `consequence` in src/analysis/wording/words.ts. */
  readonly outcome?: OutcomeName;
  /** Everything that happens to it. The finding is only accepted if all of these are. */
  readonly outcomes?: Outcomes;
  /** The fault model under which it happens; absent if it happens without faults. */
  readonly faultModel?: string;
  /** The kind of the violated requirement, if the finding is about one. */
  readonly requirementKind?: 'safety' | 'liveness';
  /** Its index among the requirements of the protocol. */
  readonly requirementIndex?: number;
  /** Findings with the same text here stem from one mistake, and a report shows them as one. */
  readonly sharedCause?: string;
  /** Set on a finding with a `sharedCause` that `expect finding` covers. Unlike `accept`, that line names no deployment or service. */
  readonly isExpectedByCode?: true;
  /** Among findings with one cause, the error with the highest rank is shown. The default is 0. */
  readonly sharedRank?: number;
  /** Set if the file expects or accepts the finding, with the reason if one is given. */
  readonly expected?: { readonly because?: string };
  /** Set besides `expected` if it is an `accept` line that covers the finding. */
  readonly isAccepted?: true;
  /** The computed numbers by the names that the message uses. */
  readonly numbers?: Readonly<Record<string, number>>;
  /** The values that say how large the problem is, if `numbers` doesn't. `dsys diff` reports a change in them. */
  readonly figures?: readonly number[];
  /** What sets off the problem in an audit. It tells apart the findings of one cluster that have the same code. */
  readonly trigger?: AuditTrigger;
  /** The name of the machine or zone that is the trigger. */
  readonly place?: string;
  readonly tags?: readonly 'unnecessary'[];
}

/** A copy that keeps its offsets when the text is edited. */
export function fixedFinding(finding: Finding): Finding {
  return movedFinding(finding, fixedSpan);
}

/** A copy of a finding with `move` applied to all of its spans. */
export function movedFinding(finding: Finding, move: (span: Span) => Span): Finding {
  return {
    ...finding,
    span: move(finding.span),
    ...(finding.explanation && { explanation: moveExplanation(finding.explanation, move) }),
    ...(finding.further && { further: finding.further.map((each) => ({ ...each, explanation: moveExplanation(each.explanation, move) })) }),
    ...(finding.labels && { labels: finding.labels.map((label) => ({ ...label, span: move(label.span) })) }),
    ...(finding.untried && { untried: movedFinding(finding.untried, move) }),
    ...(finding.fixes && {
      fixes: finding.fixes.map((fix) => ({ ...fix, edits: fix.edits.map(({ span, text }) => ({ span: move(span), text })) })),
    }),
  };
}

/** A finding that describes no harm has no place for them. */
export function withAsides(finding: Finding, asides: readonly Fact[]): Finding {
  return finding.explanation ? { ...finding, explanation: addAsides(finding.explanation, asides) } : finding;
}

/** A copy with other fields. What was known about the old help doesn't apply to a new one. */
export function amendFinding(finding: Finding, changes: Partial<Finding>): Finding {
  return { ...finding, ...('help' in changes && finding.isHelpInFixes && { isHelpInFixes: false }), ...changes };
}
