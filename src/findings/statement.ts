import type { Span } from '../base/source.ts';
import type { FindingCode } from './finding.ts';
import type { GapId, OpenItem } from './gap-names.ts';
import type { Outcomes } from './outcomes.ts';
import type { RecoveryRow } from './recovery-row.ts';

/**
 * The result of a question that dsys asked, or should have asked. Every question gets one of these three.
 *
 * To report that something was not checked, or was assumed, write one plain sentence without a full stop. Reports put it after
 * the label "not checked:" or "assumed:", and merge equal sentences:
 *
 * - in a check: `checked.notChecked(gapId('lost-disks'), 'whether …', deployment)` or `checked.assumed(…)`, where the
 *   deployment is optional (`SystemUnderCheck`). Name what is missing and, if there is one, the line that would add it.
 * - in an exploration: add an `openItem(…)` to `ExplorationReport.notChecked`.
 *
 * It then reaches every format. The fate of its name (`gap-fates.ts`) says whether it leaves a promise open, or is a hint.
 */
export type Result = Said<'holds', Claim> | Said<'breaks', Failure> | Said<'not-checked', Gap & Pick<OpenItem, 'gap'>>;

/** What limits a result: a guarantee that a protocol gives up (`risks`), an accepted problem, or something that dsys had to assume. */
export type Premise = Said<'risk', Risk> | Said<'accepted', Decision & Gap & Risk & Assumption> | Said<'assumed', Assumption>;

/** One line of the summary of a check or a run. */
export type Statement = Result | Premise;

export type StatementKind = Statement['kind'];

/** A statement has only the details of its kind. The others can be read, and are undefined. */
type Said<Kind extends string, Own> = Sentence<Kind> & Own & Absent<Exclude<keyof Details, keyof Own>>;
type Details = Claim & Failure & Gap & Risk & Decision & Assumption;
type Absent<Keys extends string> = { readonly [Key in Keys]?: undefined };

export interface Sentence<Kind extends string> {
  readonly kind: Kind;
  /** Plain text with names in backticks, without a full stop. */
  readonly text: string;
  /** A shorter text for the terminal. */
  readonly briefText?: string;
  /** What the terminal says instead, for all the equal copies of a part. `path` is set if one names them all. */
  readonly forTwins?: {
    readonly subject: string;
    readonly text: string;
    readonly path?: string;
    /** What the other copies say. */
    readonly others: readonly { readonly text: string; readonly gap?: GapId | undefined }[];
  };
  /** Set if another statement's `forTwins` covers it. */
  readonly isTwin?: true;
  /** Set on a result whose text has the name of its system. */
  readonly namesSystem?: true;
  /** The system, scenario or workload that it is about; null for the whole file. */
  readonly subject: string | null;
  /** A place in the user's own file. */
  readonly span: Span;
  /** Set on a risk of a specification, and on every statement of an audit that `dsys diff` compares. */
  readonly topic?: Topic;
  /** Set if it repeats a finding. */
  readonly code?: FindingCode;
  /** Set on what the terminal shows only with `--verbose`: general assumptions, decisions, and claims about parts of services. */
  readonly isDetail?: boolean;
  /** Set on what an audit left out, so that no report may end with "no problems". */
  readonly lacksVerdict?: boolean;
}

interface Claim {
  /** Set if its system also has an open promise. */
  readonly isPartial?: true;
  /** Set if its system has a table of promises, which says the same. */
  readonly isInTable?: true;
  /** Set if it is about a single service. */
  readonly service?: string;
  /** Set for a service with a `survives` line. */
  readonly recovery?: readonly RecoveryRow[];
  /** The gaps of a service with an open or missed goal. A gap's statement can have further subjects. */
  readonly unmetGoals?: readonly GapId[];
  /** Whether it leaves out the stops that are listed as risks. */
  readonly excludesRisks?: boolean;
}

interface Failure {
  /** The fault models under which the check has errors. */
  readonly failedModels?: readonly string[];
}

interface Gap {
  /** Set on everything that was not checked, also once it is accepted. */
  readonly gap?: GapId;
  /** Set for stored results, where only a new run can close it. */
  readonly isStale?: true;
  /** In a report, the ways to close an open promise, as sentences. */
  readonly help?: string;
}

interface Risk {
  /** Set for a deployment. */
  readonly risk?: NamedHarm;
  /** Faults that are enough for it, if any are known: "the outage of zone `a`". */
  readonly trigger?: string | undefined;
  /** Whether the faults of its models are enough for it. */
  readonly isTriggered?: boolean;
  /** The two parts of the text, so that deployments with the same risk can share a sentence. */
  readonly parts?: SentenceParts;
}

interface Decision {
  /** The text that it would have without its acceptance. */
  readonly openText?: string;
  /** The user's reason. Statements with the same reason are one decision. */
  readonly because?: string;
}

interface Assumption {
  /** Whether `dsys diff` reports it if it is new. */
  readonly isCompared?: boolean;
  /** Set if it only says what the model of this product leaves out. */
  readonly product?: string;
}

/** What can happen to a deployment under some fault models. Null stands for no faults. */
export interface NamedHarm {
  readonly deployment: string;
  readonly outcomes: Outcomes;
  readonly faultModels: readonly (string | null)[];
}

/** What a statement says, however it is worded. `dsys diff` compares it between versions. */
export interface Topic {
  readonly name: string;
  /** All of the user's names that it is about, even if the text lists only some. */
  readonly subjects: readonly string[];
  readonly figures?: readonly (number | string)[];
  /** Set on the risk of an audited cluster, which users accept by them. */
  readonly outcomes?: readonly string[];
}

/** What is not checked in a system whose errors prevent any analysis. It can't be accepted. */
export const wholeSystem = 'the whole system, until its errors are fixed';

/** Whether `--strict` fails on a statement: nobody has either ruled out or accepted what it says. */
export function failsStrict({ kind }: Pick<Statement, 'kind'>): boolean {
  return kind === 'not-checked' || kind === 'risk';
}

/** Each format declares one of these, so it doesn't compile until it handles every kind of statement. */
export type ByKind<T> = Readonly<Record<StatementKind, T>>;

/** What a check reports besides its findings. It has no span, so it stays valid when the text moves. */
export type Caveat = ({ readonly kind: 'not-checked'; readonly gap: GapId } | { readonly kind: 'assumed'; readonly isSpecific?: true }) & {
  readonly text: string;
  /** Index in `System.deployments`; null for the whole system. */
  readonly deployment: number | null;
};

/** Each statement once, although several deployments or fault models may have given rise to it. */
export function distinct(statements: readonly Statement[]): Statement[] {
  const seen = new Set<string>();
  return statements.filter(({ kind, text, subject, span }) => {
    const key = JSON.stringify([kind, text, subject, span.uri]);
    return !seen.has(key) && seen.add(key);
  });
}

export interface SentenceParts {
  readonly subject: string;
  readonly predicate: string;
  /** The same sentence, divided for a headline. */
  readonly claim?: { readonly text: string; readonly cause: string };
}
