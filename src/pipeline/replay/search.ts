import { mayPauseLonger, prolong } from '../../analysis/replay/variants.ts';
import type { Replay } from '../../findings/replay.ts';
import type { Replayed } from '../../findings/replayed.ts';
import type { System } from '../../language/model/system.ts';
import { listRetries, type Retry } from './replays.ts';
import { manyMembers } from './trial-scenario.ts';

/** What the search has to know about the runs of one scenario. */
export type Tried = Pick<Replayed, 'outcome' | 'isAborted'>;

/** Yields each replay to run, and takes its result. */
type Search<Result, Found> = Generator<[replay: Replay, isControl: boolean], Found, Result>;

/** Runs a replay and its variants until one shows the harm. Returns that result, or else the one of the replay itself. */
export function* searchHarm<Result extends Tried>(system: System, replay: Replay): Search<Result, Result> {
  const { measure } = replay;
  // A drill makes a few calls. Measuring the downtime takes thousands, which pile up in a protocol that has stopped.
  const isOfStop = measure.kind === 'downtime' && measure.subject.kind === 'deployment';
  // Every member makes those calls, so in a large deployment any trial is cheaper.
  const isLarge = system.deployments.some(({ called, members }) => called === measure.subject?.name && members.length > manyMembers);
  // Seeds that draw the sides of an attack rarely hit the two quorums that the checks have found.
  const isOfFork = measure.kind === 'invariants' && replay.quorums !== undefined && replay.faults.length > 0;
  const isEarly = ({ variant: { trial } }: Retry): boolean => {
    if (isOfFork) return trial?.proposals !== undefined;
    return isOfStop && trial !== undefined && (trial.drill !== undefined || (isLarge && replay.faults.length === 0));
  };
  const early = isOfStop || isOfFork ? listRetries(system, replay).filter(isEarly) : [];
  const drilled = yield* tryEach<Result>(early);
  if (drilled) return drilled;
  const first = yield [replay, false];
  if (first.outcome === 'harm') return mayPauseLonger(system, replay) ? yield [prolong(replay), false] : first;
  return (yield* tryEach<Result>(listRetries(system, replay).filter((retry) => !isEarly(retry)))) ?? first;
}

/** The same for runs that take a while. `run` returns null if it is interrupted, which ends the search. */
export async function awaitHarm<Result extends Tried>(
  system: System,
  replay: Replay,
  run: (replay: Replay, isControl: boolean) => Promise<Result | null>,
): Promise<Result | null> {
  const search = searchHarm<Result>(system, replay);
  let step = search.next();
  while (!step.done) {
    const result = await run(...step.value);
    if (result === null) return null;
    step = search.next(result);
  }
  return step.value;
}

function* tryEach<Result extends Tried>(retries: readonly Retry[]): Search<Result, Result | null> {
  for (const { variant, control } of retries) {
    const result = yield [variant, false];
    if (result.outcome !== 'harm') continue;
    if (control === null) return result;
    const compared = yield [control, true];
    if (compared.outcome !== 'harm' && !compared.isAborted) return result;
  }
  return null;
}
