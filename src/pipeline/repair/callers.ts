import { withEdits } from '../../findings/edits.ts';
import type { Finding } from '../../findings/finding.ts';
import { thorough } from '../api.ts';
import { checkSystem } from '../check.ts';
import { type RepairSteps, replayFindings } from './confirm.ts';
import { createRepair, growthOf, type Repaired } from './outcomes.ts';
import { goalOf, hasProblem, keyOf, type Subject, trialUri, type Version, versionOf } from './trials.ts';
import { fitIntoFile } from './write-edits.ts';

/** Applies the first quick fix for a caller: more targets, a second path or a shorter `reroute`. No other decision changes those. */
export function* serveCallers(subject: Subject, start: Version): RepairSteps<Repaired | null> {
  // A warning is no reason for a larger repair of an error.
  const problems = (start.errors.length > 0 ? start.errors : start.risks).filter(isAboutCallers);
  if (problems.length === 0) return null;
  yield;
  const { stopper } = subject;
  const { code } = start.checked;
  const findFixes = (): readonly Finding[] =>
    checkSystem(code, { shouldStop: () => stopper?.isStopped() ?? false, effort: thorough, isFixRequested: true }).findings;
  for (const finding of stopper ? stopper.interruptibly(findFixes) : findFixes()) {
    const fix = finding.fixes?.find(({ preferred }) => preferred);
    const alike = problems.filter((problem) => keyOf(problem) === keyOf(finding));
    if (!fix || alike.length === 0 || fix.edits.some(({ span }) => span.uri !== code.uri)) continue;
    const edits = fix.edits.map((edit) => fitIntoFile(subject.text, edit));
    const text = withEdits(subject.text, edits);
    const served = versionOf({ ...subject, uri: trialUri(subject.uri), text });
    yield;
    const left = served ? [...served.errors, ...served.risks] : [];
    if (!served || left.length >= start.errors.length + start.risks.length || !left.every((each) => hasProblem(start, each))) continue;
    const replays = yield* replayFindings(subject, { ...start, errors: [finding], risks: [] }, text);
    if (replays.some(({ outcome }) => outcome === 'harm')) continue;
    const changes = [{ title: fix.title, action: fix.action, goal: goalOf(start.system, finding), price: null }];
    const repair = { ...createRepair(subject.name, 'repaired'), ...growthOf(start.system, served.system), changes, replays, trials: 1 };
    return { text, repairs: [repair] };
  }
  return null;
}

function isAboutCallers({ caller, code, explanation }: Finding): boolean {
  const isRerouted = explanation?.facts.some((fact) => fact.kind === 'step' && fact.step === 'reroute') ?? false;
  return caller !== undefined || (code === 'DS3902' && isRerouted);
}
