/* The names of "Not checked" items, which docs/reference/language.md explains. Users accept items by these names, so none may change. */

export const checkGapNames = [
  'errors',
  'no-system',
  'no-protocol',
  'idle-nodes',
  'proofs',
  'skipped-runs',
  'blocked-runs',
  'programs',
  'work-limit',
  'change',
  'no-faults',
  'node-failure',
  'zone-outage',
  'domain-failure',
  'likely-outage',
  'exceeded-budget',
  'likely-compromise',
  'unplaced-nodes',
  'dead-links',
  'unread-data',
  'moving-attacker',
  'unsynced-writes',
  'late-messages',
  'no-requirements',
  'no-liveness',
  'no-safety',
  'undecided-requirement',
  'uncovered-fault',
  'uncovered-attribute',
  'deaf-member',
  'lost-disks',
  'byzantine-members',
  'byzantine-relays',
  'omitting-relays',
  'cut-links',
  'member-dependencies',
  'temporary-stops',
  'partition-safety',
  'chosen-nodes',
  'shard-compromise',
  'failover-downtime',
  'product-limit',
  'untested-properties',
  'measured-goal',
  'undecided-promise',
  'quorum-overlap',
  'quorum-survival',
  'unknown-load',
  'declared-capacity',
  'unused-value',
  'missing-size',
  'unstated-relays',
  'partial-reach',
  'connections',
  'relay-costs',
  'other-draws',
  'silenced-clients',
  'endless-wait',
  'unread-path',
  'service-stop',
  'service-restart',
  'service-sequence',
  'service-fault',
  'service-partition',
  'service-load',
  'load-goal',
  'bypassed-failovers',
  'downtime-goal',
  'recovery-goal',
  'downtime-externals',
  'downtime-switch',
  'external-partition',
  'passive-capacity',
  'downtime-zones',
  'downtime-risks',
  'availability-goal',
  'availability-inputs',
  'availability-risks',
  'spread-estimate',
  'flow-control',
] as const;

/** Those of scenarios and explorations. */
export const runGapNames = [
  'no-seeds',
  'unfinished-runs',
  'stale-results',
  'stopped',
  'no-property',
  'open-expectation',
  'open-property',
  'vacuous-property',
  'early-violation',
  'idle-action',
  'idle-runs',
  'torn-writes',
  'lost-store',
  'left-out-value',
  'higher-rates',
  'unfinished-search',
  'hunt',
  'endless-runs',
  'later-errors',
  'other-starts',
  'early-duplicates',
  'constrained-runs',
  'exhausted-timeouts',
  'unreached-time',
  'skipped-property',
  'ignored-deadline',
  'late-deadline',
  'condition-error',
  'relapse-after-gst',
  'restarted-timer',
  'unanswered-calls',
  'idle-handlers',
  'abstract-coverage',
  'early-arrival',
  'early-replay',
  'slow-links',
  'untried-faults',
  'untried-cuts',
  'many-sided-partitions',
  'visible-crashes',
  'lost-messages',
  'relay-omissions',
  'altering-relays',
  'byzantine-crashes',
  'byzantine-clients',
  'recovering-attacker',
  'other-attacks',
  'untried-messages',
  'untried-values',
  'product-behavior',
] as const;

export const auditGapNames = [
  'unread-input',
  'no-deployment',
  'patch',
  'service-graph',
  'no-members',
  'doubtful-cluster',
  'undecided',
  'unknown-places',
  'signing-keys',
  'too-many-workloads',
  'unknown-workloads',
  'no-replicas',
  'unread-kind',
  'operator-part',
  'missing-voters',
  'unknown-budget',
  'unlisted-pods',
  'unlabelled-nodes',
  'placed-by-operator',
  'unknown-product',
  'unknown-quorum',
  'single-pod',
  'unreplicated-budget',
  'budget-without-pods',
  'container-data',
  'unset-variables',
  'unset-texts',
  'missing-files',
  'datacenter-failover',
  'no-keyspace',
  'default-rack',
  'missing-topics',
  'unlisted-controllers',
  'unlisted-racks',
  'reassignment',
  'no-known-resources',
  'only-variables',
  'unread-module',
  'unknown-zones',
  'replaced-instance',
  'uncompared-model',
  'doubtful-source',
  'too-many-placements',
] as const;

export type AuditGapName = (typeof auditGapNames)[number];
export type CheckGapName = (typeof checkGapNames)[number];
export type GapName = CheckGapName | (typeof runGapNames)[number] | AuditGapName;

/** Identifies a "Not checked" item, however it is worded. */
export interface GapId {
  readonly name: GapName;
  /** The names and keywords of the specification that it is about. Their order doesn't matter. */
  readonly subjects: readonly string[];
  /** Further subjects that tell it from similar items. An `accept` line may leave them out if there are no such items. */
  readonly qualifiers?: readonly string[];
  /** Set if it is about one copy of a part: the same words as paths, such as `cell.Api`. */
  readonly inCopy?: { readonly copy: string; readonly subjects: readonly string[]; readonly qualifiers: readonly string[] };
  /** Set if it differs from that of its name. */
  readonly fate?: Fate | undefined;
  /** Absent if it is about all of them. Null stands for no faults. */
  readonly faultModels?: readonly (string | null)[] | undefined;
  /** Why generated runs have left it open. */
  readonly obstacle?: RunObstacle;
}

/**
 * What an item means for the marks. A `hint` is about something that the file doesn't promise. Every other item leaves a promise open:
 * until generated `runs` decide it, until the user adds a `line`, or for good, because of a `limit` of dsys.
 */
export type Fate = 'hint' | 'runs' | 'line' | 'limit';

/**
 * The `budget` of events has run out, or they are `postponed` to `dsys test` for that reason. Nothing in the runs measures the promise
 * (`unobserved`), or they end too soon (`undecided`). Their faults were `idle`. They can't confirm safety against an `attacker`. dsys
 * couldn't write one of them (`unplayable`). They were `interrupted` by one that broke a promise, or `cancelled` by the user.
 */
export type RunObstacle =
  'budget' | 'postponed' | 'unobserved' | 'undecided' | 'idle' | 'attacker' | 'unplayable' | 'interrupted' | 'cancelled';

export function identifyGap({ name, subjects, qualifiers, faultModels }: GapId): string {
  return JSON.stringify([name, subjects, qualifiers, faultModels]);
}

/** The same item, with further subjects before its own. */
export function addSubjects(id: GapId, subjects: readonly string[]): GapId {
  return { ...id, subjects: [...new Set([...subjects, ...id.subjects])] };
}

export function gapId(name: GapName, subjects: readonly string[] = []): GapId {
  return { name, subjects: [...new Set(subjects)] };
}

export function qualify(id: GapId, qualifiers: readonly string[]): GapId {
  return { ...id, qualifiers: [...(id.qualifiers ?? []), ...qualifiers] };
}

/** A "Not checked" item. */
export interface OpenItem {
  readonly gap: GapId;
  /** A plain sentence without a full stop, which follows the label "not checked:". */
  readonly text: string;
}

export function openItem(name: GapName, subjects: readonly string[], text: string): OpenItem {
  return { gap: gapId(name, subjects), text };
}
