import { Cancelled } from '../../base/work.ts';
import { overlap, withEdits } from '../../findings/edits.ts';
import type { Finding, Severities, TextEdit } from '../../findings/finding.ts';
import type { Repair, SystemRepair } from '../../findings/repair.ts';
import type { Workspace } from '../../language/frontend/workspace.ts';
import { getDeclaredName } from '../../language/model/alternative.ts';
import type { RunReport, RunRequest } from '../api.ts';
import { errorsIn } from '../check.ts';
import { sharesLines } from '../copies/owners.ts';
import { serveCallers } from './callers.ts';
import type { RepairSteps } from './confirm.ts';
import { findSharedConstants } from './importers.ts';
import { addLinks } from './links.ts';
import { createRepair, joinRepairs, type Repaired } from './outcomes.ts';
import { PartRepairer } from './part-repair.ts';
import { divideSystem } from './parts.ts';
import { problemsOf } from './search.ts';
import { hasProblem, keyOf, type Stopper, type Subject, Trials, tolerate, type Version, versionOf } from './trials.ts';

/* Finds the smallest set of changes after which a file's systems meet all their goals. `README.md` has the design. */

export interface RepairRequest {
  readonly workspace: Workspace;
  readonly uri: string;
  /** The file as it is stored. Everything but the changes stays as it is. */
  readonly text: string;
  readonly severities?: Severities | undefined;
  /** The files that may import it. It is only called if a constant would change. */
  listNeighbors?(): Iterable<string>;
}

export interface RepairHost {
  run(request: RunRequest): Promise<RunReport>;
  /** Called between two steps. It returns whether to go on. */
  proceed(progress: RepairProgress): Promise<boolean>;
  /** Called many times during a long step. */
  onWork?(progress: RepairProgress): void;
  readonly interruptibly?: Stopper['interruptibly'] | undefined;
}

export interface RepairProgress {
  readonly versions: number;
  readonly runs: number;
}

/** If the host ends it, the result has the repairs that were confirmed by then. */
export async function findRepair(request: RepairRequest, host: RepairHost): Promise<Repair> {
  const progress = { versions: 0, runs: 0 };
  let isStopped = false;
  const steps = repairOf(request, {
    isStopped() {
      host.onWork?.(progress);
      return isStopped;
    },
    interruptibly(work) {
      try {
        return host.interruptibly ? host.interruptibly(work) : work();
      } catch (error) {
        isStopped = error instanceof Cancelled;
        throw error;
      }
    },
  });
  for (let step = steps.next(); ; step = isStopped ? steps.throw(new Cancelled()) : steps.next()) {
    if (step.done) return step.value;
    if (step.value) step.value.receive(await host.run(step.value.request));
    progress[step.value ? 'runs' : 'versions']++;
    isStopped = !(await host.proceed(progress));
  }
}

export function* repairOf(request: RepairRequest, stopper?: Stopper): RepairSteps<Repair> {
  const { uri, severities } = request;
  const workspace = request.workspace.fork();
  const own = `${uri}~start`;
  workspace.setText(own, request.text);
  const file = workspace.check(own);
  const systems: SystemRepair[] = [];
  const isShared = sharesLines(file.systems.map((code) => ({ code })));
  let { text } = request;
  for (const { name, alternative } of errorsIn(file.findings) > 0 ? [] : file.systems) {
    const subject = { workspace, uri: own, text, name, severities, stopper };
    const first = yield* repairSystem(subject, new Set());
    const shared = findSharedConstants(uri, subject, first.text, request.listNeighbors);
    const found = shared.size > 0 ? yield* repairSystem(subject, shared) : first;
    const siblings = file.systems.filter((other) => other.name !== name && (isShared || getDeclaredName(other) === alternative?.system));
    const harmed = siblings
      .map((other) => other.name)
      .filter((other) => found.text !== text && addsProblem({ ...subject, name: other }, found.text));
    systems.push(harmed.length > 0 ? describeHarmful(subject, harmed) : joinRepairs(found.repairs));
    if (harmed.length === 0) text = found.text;
  }
  return { text, systems };
}

function describeHarmful(subject: Subject, harmed: readonly string[]): SystemRepair {
  const problems = problemsOf(versionOf(subject) as Version);
  return { ...createRepair(subject.name, 'impossible'), harmed, unmet: problems.map(({ message }) => message) };
}

/** Alternatives share their nodes, and variants and copies their lines, so the repair of one can harm another. */
function addsProblem(subject: Subject, text: string): boolean {
  const before = versionOf(subject);
  const after = versionOf({ ...subject, text });
  return before !== null && (after === null || problemsOf(after).some((problem) => !hasProblem(before, problem)));
}

function* repairSystem(subject: Subject, shared: ReadonlySet<string>): RepairSteps<Repaired> {
  const { text, name } = subject;
  const start = versionOf(subject);
  if (start === null) return { text, repairs: [createRepair(name, 'impossible')] };
  if (problemsOf(start).length === 0) return { text, repairs: [createRepair(name, 'sound')] };
  const repaired = yield* unlessStopped(subject, repairProblems(subject, start, shared));
  return repaired ?? { text, repairs: [describeInterrupted(name, problemsOf(start))] };
}

/** Null if the search is stopped before these steps end. */
function* unlessStopped<Result>({ stopper }: Subject, steps: RepairSteps<Result>): RepairSteps<Result | null> {
  try {
    return stopper?.isStopped() ? null : yield* steps;
  } catch (error) {
    if (error instanceof Cancelled) return null;
    throw error;
  }
}

function describeInterrupted(system: string, problems: readonly Finding[]): SystemRepair {
  return { ...createRepair(system, 'unfinished'), isInterrupted: true, unmet: problems.map(({ message }) => message) };
}

function* repairProblems(subject: Subject, start: Version, shared: ReadonlySet<string>): RepairSteps<Repaired> {
  const linked = (yield* serveCallers(subject, start)) ?? (yield* addLinks(subject, start));
  if (linked) {
    const rest = yield* repairSystem({ ...subject, text: linked.text }, shared);
    return { ...rest, repairs: [...linked.repairs, ...rest.repairs] };
  }
  const divided = yield* repairParts(subject, start, shared);
  if (divided) return divided;
  const { repairs, edits } = yield* new PartRepairer(subject, start, shared).run();
  return { repairs, text: withEdits(subject.text, edits) };
}

/** Null unless the parts turn out to be independent: each has the errors that it has in the whole, and their repairs work together. */
function* repairParts(subject: Subject, start: Version, shared: ReadonlySet<string>): RepairSteps<Repaired | null> {
  const repairs: SystemRepair[] = [];
  const edits: TextEdit[] = [];
  const left = new Set<string>();
  for (const { text, problems, placeInWhole } of divideSystem(subject, start)) {
    const part = { ...subject, uri: `${subject.uri}~part`, text };
    const version = versionOf(part);
    if (version === null || !problems.every((problem) => hasProblem(version, problem))) return null;
    const own = new Set(problems.map(keyOf));
    const ofOthers = problemsOf(version).filter((problem) => !own.has(keyOf(problem)));
    const steps = new PartRepairer(...tolerate(part, version, ofOthers), shared).run();
    const found = (yield* unlessStopped(subject, steps)) ?? { repairs: [describeInterrupted(subject.name, problems)], edits: [] };
    repairs.push(...found.repairs);
    edits.push(...found.edits.map(placeInWhole));
    if (found.repairs.some(({ outcome }) => outcome !== 'repaired')) for (const key of own) left.add(key);
  }
  if (edits.length === 0) return repairs.length === 0 ? null : { repairs, text: subject.text };
  if (edits.some((edit, at) => edits.slice(0, at).some((other) => overlap(edit, other)))) return null;
  const whole = new Trials(subject, start).ofEdits(edits);
  return whole?.errors.every((error) => left.has(keyOf(error))) && whole.isHarmless() ? { repairs, text: whole.text } : null;
}
