/* Breaks each requirement of each library protocol in turn, and replays the finding. `SOAK=1` tries all of them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type BrokenRequirement, breakRequirements } from '../../support/broken-requirements.ts';
import { runnableFiles } from '../../support/library.ts';
import { type ReplayRun, runCured, runOnce, runReplay } from '../../support/replays.ts';
import { isSoak, someOf } from '../../support/tries.ts';

/** The requirements whose harm a replay may miss, by file. The goal is at most 5% of all. */
const unreproduced: Record<string, string[]> = JSON.parse(readFileSync(new URL('unreproduced.json', import.meta.url), 'utf8'));

/** An edit of its system that meets a requirement: a text, and its replacement. The same scenario must then show no harm. */
const cures: Record<string, string[]> = JSON.parse(readFileSync(new URL('cures.json', import.meta.url), 'utf8'));

/** One run of an overlay or a ledger can take many seconds, so only the soak tries them. */
const paths = runnableFiles.filter((path) => !path.startsWith('products/') && (isSoak || !/^(dht|ledger)\//.test(path)));

/** Whether a result gives one of the known reasons, and that reason applies. */
function isTrueReason({ protocol, requirement, replay }: BrokenRequirement, { outcome, detail, scenario }: ReplayRun): boolean {
  if (outcome === 'no-harm') return scenario !== '';
  const isPlain = (name: string) =>
    protocol.operations.some((each) => each.name === name && each.fields.every(({ type }) => /^(Int|String|Data)$/.test(type.kind)));
  const isFollowed = protocol.stores.some(({ operation }) => isPlain(operation));
  const reasons: [RegExp, boolean][] = [
    [/can't tell which writes/, !isFollowed],
    [/was never acknowledged|the versions in its `stores` line/, isFollowed],
    [/names no failing member/, isFollowed],
    [/has no invariant/, protocol.invariants.length === 0],
    [/no operation that a probe could call/, protocol.operations.length === 0],
    [/doesn't know how to probe/, protocol.operations.length > 0],
    [/fewer than two such peers/, replay.faults.some(({ kind }) => kind === 'byzantine')],
    [/lacked members/, replay.faults.length > 0],
    [/even with all members up/, replay.faultModel === null],
    [/history of calls/, requirement.outcomes.every((each) => /reads|duplicates|updates/.test(each))],
    [/no primary is up|an outage is unfinished|never answered a probe|into seed/, scenario !== ''],
  ];
  return reasons.find(([words]) => words.test(detail))?.[1] === true;
}

test.each(someOf(paths, 6))('the violated requirements of %s replay, or say why not', { timeout: 3_600_000 }, (path) => {
  const all = breakRequirements(path);
  expect(all.map(({ name }) => name)).toEqual(expect.arrayContaining(unreproduced[path] ?? []));
  for (const broken of all) {
    const { name, text, code, system, replay } = broken;
    // A known miss would try every further scenario, and its reason is that of the first.
    const run = (!isSoak && unreproduced[path]?.includes(name) ? runOnce : runReplay)(text, code, system, replay);
    const cure = cures[name];
    const drill = run.variant?.trial?.drill;
    // Without faults, a drill has no control of its own.
    if (drill && replay.faults.length + drill.faults.length === 0) expect.soft(cure, name).toBeDefined();
    if (drill && cure) expect.soft(runCured(text, code, system, run.variant!, cure).outcome, name).toBe('no-harm');
    if (run.outcome === 'harm') continue;
    expect.soft(unreproduced[path] ?? [], run.detail).toContain(name);
    expect.soft(isTrueReason(broken, run), `${name}: ${run.detail}`).toBe(true);
  }
});
