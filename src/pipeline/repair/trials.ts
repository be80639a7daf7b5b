import { isUndecided } from '../../analysis/checks/undecided.ts';
import { Engine } from '../../analysis/engine/index.ts';
import { defaultLimit } from '../../analysis/facts/facts.ts';
import type { HarmCheck } from '../../analysis/fixes/harm.ts';
import { harmCheckFor } from '../../analysis/goals/regressions.ts';
import { componentOf } from '../../analysis/needs/service-graph.ts';
import { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { withEdits } from '../../findings/edits.ts';
import type { Finding, Severities, TextEdit } from '../../findings/finding.ts';
import { fateOf } from '../../findings/gap-fates.ts';
import type { GapId } from '../../findings/gap-names.ts';
import type { RepairGoal } from '../../findings/repair.ts';
import type { Workspace } from '../../language/frontend/workspace.ts';
import { isWrittenFor } from '../../language/model/parts.ts';
import { leavesRange } from '../../language/model/setting-ranges.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { type CheckedSystem, thorough } from '../api.ts';
import { checkSystem, expansionOf, reportOf, soundSystems } from '../check.ts';
import { listOpenGaps } from '../summary.ts';
import { countConcessions } from './concessions.ts';
import type { Choice } from './decision.ts';
import { listEdits } from './write-edits.ts';

/* Judges versions of a file by the ordinary check, so a repair can't mean anything but "`check` passes". */

/** How the user can stop a search. */
export interface Stopper {
  /** It is also polled during the long search for quick fixes. */
  isStopped(): boolean;
  /** Runs that search. Yield just before it, or an interrupt that is still pending gets lost. Throws Cancelled. */
  interruptibly<T>(work: () => T): T;
}

/** One system in one text. */
export interface Subject {
  readonly stopper?: Stopper | undefined;
  readonly workspace: Workspace;
  readonly uri: string;
  readonly text: string;
  readonly name: string;
  readonly severities: Severities | undefined;
  /** The findings that the repair leaves as they are. */
  readonly tolerated?: readonly Finding[];
}

export interface Version {
  readonly checked: CheckedSystem;
  readonly system: System;
  readonly errors: readonly Finding[];
  /** The warnings about a harm, such as a retry storm. */
  readonly risks: readonly Finding[];
  readonly warnings: readonly Finding[];
  /** The other warnings, the goals that aren't checked, and the open promises that no run can decide. */
  readonly doubts: number;
  /** The promises among them. */
  readonly openPromises: readonly GapId[];
}

export interface Trial extends Version {
  readonly choice: Choice;
  readonly text: string;
  /** Whether it follows the rules for all fixes. */
  readonly isHarmless: () => boolean;
  /** The number of things in it that only the user can agree to. */
  readonly countConcessions: () => number;
}

/** Null if the text has no such system, or can't be analyzed. */
export function versionOf(subject: Subject): Version | null {
  const { uri, text, severities, tolerated = [] } = subject;
  const code = codeOf(subject);
  if (code === undefined) return null;
  // With `shouldStop`, the analysis doesn't push the user's own out of the cache.
  const checkedWith = (effort: number): CheckedSystem => checkSystem(code, { effort, fixes: false, shouldStop: () => false });
  const openIn = (checked: CheckedSystem): Finding[] =>
    reportOf(uri, text, [], [checked], severities).findings.filter(
      (finding) => !finding.expected && isAbout(code, checked, finding.span) && !isCoveredBy(tolerated, finding),
    );
  const quick = checkedWith(1);
  const checked = quick.leftOpen && !openIn(quick).some(isError) ? checkedWith(thorough) : quick;
  if (checked.system === null || !checked.runnable) return null;
  const findings = openIn(checked);
  const warnings = findings.filter((finding) => finding.severity === 'warning' || isUndecided(finding));
  const risks = warnings.filter(({ replay }) => replay !== undefined);
  const open = listOpenGaps(checked).filter((gap) => fateOf(gap) !== 'runs');
  const undecided = checked.services.filter(({ holds }) => holds === 'undecided');
  return {
    checked,
    system: checked.system,
    errors: findings.filter(isError),
    risks,
    warnings,
    doubts: warnings.length - risks.length + undecided.length + open.length,
    openPromises: open,
  };
}

export function codeOf({ workspace, uri, text, name }: Subject): SystemCode | undefined {
  workspace.setText(uri, text);
  return soundSystems(workspace.check(uri)).find((each) => each.name === name);
}

function systemOf(subject: Subject): System | null {
  const code = codeOf(subject);
  const expansion = code && expansionOf(code);
  return expansion?.findings.some(isError) === false ? expansion.system : null;
}

function isError({ severity }: Finding): boolean {
  return severity === 'error';
}

/** The comments of other declarations expect findings that this check doesn't make. */
function isAbout(code: SystemCode, { findings }: CheckedSystem, span: Finding['span']): boolean {
  return isWrittenFor(code, span) || findings.some((each) => each.span.uri === span.uri && each.span.start === span.start);
}

export function goalOf({ name }: System, { service, deployment, caller, faultModel, code }: Finding): RepairGoal {
  return { subject: service ?? deployment ?? caller ?? name, faultModel: faultModel ?? null, code };
}

/** Equal for the same problem in two versions. */
export function keyOf({ code, service, deployment, caller, faultModel, requirementIndex, outcomes }: Finding): string {
  return `${code} ${service} ${deployment} ${caller} ${faultModel} ${requirementIndex} ${outcomes}`;
}

export function hasProblem({ errors, risks }: Version, problem: Finding): boolean {
  return [...errors, ...risks].some((each) => keyOf(each) === keyOf(problem));
}

/** A warning never excuses an error, although both can have the same key. */
function isCoveredBy(tolerated: readonly Finding[], finding: Finding): boolean {
  const key = keyOf(finding);
  return tolerated.some((each) => keyOf(each) === key && (isError(each) || !isError(finding)));
}

/** A subject and its version, in which these findings no longer count. */
export function tolerate(subject: Subject, version: Version, findings: readonly Finding[]): [Subject, Version] {
  const tolerated = [...(subject.tolerated ?? []), ...findings];
  const counts = (finding: Finding): boolean => !isCoveredBy(tolerated, finding);
  const { errors, risks, warnings } = version;
  const doubts = version.doubts - warnings.filter((each) => !counts(each) && !risks.includes(each)).length;
  return [
    { ...subject, tolerated },
    { ...version, errors: errors.filter(counts), risks: risks.filter(counts), warnings: warnings.filter(counts), doubts },
  ];
}

/** Checks each choice once. */
export class Trials {
  readonly start: Trial;
  private readonly known = new Map<string, Trial | null>();
  private readonly unchecked = new Map<string, System>();
  private readonly harm: () => HarmCheck;

  /** @param version that of the subject, whose URI no trial uses. */
  constructor(
    readonly subject: Subject,
    version: Version,
  ) {
    this.start = { ...version, choice: new Map(), text: subject.text, isHarmless: () => true, countConcessions: () => 0 };
    this.known.set(subject.text, this.start);
    this.harm = once(() => createHarmCheck(version));
  }

  get all(): Trial[] {
    return [...this.known.values()].filter((trial) => trial !== null);
  }

  /** The number of versions besides the first. */
  get count(): number {
    return new Set([...this.known.keys(), ...this.unchecked.keys()]).size - 1;
  }

  /** It grows whenever a version is read or checked. */
  get work(): number {
    return this.known.size + this.unchecked.size;
  }

  /**
   * Null if the changes contradict each other, or break the text.
   * @param isRefuted whether a system isn't worth a check, which also gives null.
   */
  of(choice: Choice, isRefuted?: (system: System) => boolean): Trial | null {
    const edits = listEdits(this.subject.text, choice);
    return edits && this.ofEdits(edits, choice, isRefuted);
  }

  ofEdits(edits: readonly TextEdit[], choice: Choice = new Map(), isRefuted?: (system: System) => boolean): Trial | null {
    const text = withEdits(this.subject.text, edits);
    const subject = { ...this.subject, uri: trialUri(this.subject.uri), text };
    const system = isRefuted && !this.known.has(text) ? (this.unchecked.get(text) ?? systemOf(subject)) : null;
    if (system && isRefuted?.(system)) {
      this.unchecked.set(text, system);
      return null;
    }
    return getOrInsert(this.known, text, () => {
      const version = versionOf(subject);
      if (version === null || leavesRange(this.start.system, version.system)) return null;
      const { system } = version;
      const proposals = [...choice.values()].filter(({ isProposal }) => isProposal).length;
      const count = once(() => proposals + countConcessions(this.start.system, system));
      // A quorum of all copies can only be cured by giving up some safety, which the user has to confirm.
      const mayNarrow = (): boolean => [...choice.keys()].some((each) => each.mayLowerQuorum?.()) && count() > 0;
      const followsRules = (): boolean =>
        this.harm().isHarmless(system) || (mayNarrow() && this.harm().allowNarrowing().isHarmless(system));
      const isHarmless = once(
        () => followsRules() && this.strandedIn(version) <= this.strandedIn(this.start) && this.areSettingsHarmless(choice, version),
      );
      return { ...version, choice, text, isHarmless, countConcessions: count };
    });
  }

  /** A setting must not give up what the changes to the nodes have gained. */
  private areSettingsHarmless(choice: Choice, { system }: Version): boolean {
    const ofNodes = new Map([...choice].filter(([, { added }]) => added));
    const base = ofNodes.size > 0 && ofNodes.size < choice.size ? this.of(ofNodes) : null;
    return base === null || createHarmCheck(base).isHarmless(system);
  }

  /** How often a deployment outlasts one that it uses. It may meet its goals then, but it can't fail over any more. */
  private strandedIn({ system }: Version): number {
    const engine = this.harm().engineOf(system);
    const stops = (index: number, model: FaultModel): boolean => engine.assess(componentOf(system, { index }), model).stop !== null;
    const uses = system.deployments.flatMap(({ index, uses }) =>
      uses.flatMap(({ single }) => (single < 0 ? [] : { user: index, used: single })),
    );
    return system.faultModels.flatMap((model) => uses.filter(({ user, used }) => stops(used, model) && !stops(user, model))).length;
  }
}

/** A repair needn't fit between two keystrokes, so it verifies a version with as much work as the check of that version gets. */
function createHarmCheck({ system, checked }: Version): HarmCheck {
  return harmCheckFor(Scorecard.of(Engine.of(system), checked.code.acceptances), { limit: defaultLimit });
}

/** A neighbor of the file, so that relative imports mean the same. */
export function trialUri(uri: string): string {
  return `${uri}~trial`;
}
