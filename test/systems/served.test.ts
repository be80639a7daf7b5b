/* A ✓ means that callers are served. The judge reads only the traces of runs. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { requestOutcomes } from '../../src/execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../src/execution/simulator/trace/trace.ts';
import type { Replay } from '../../src/findings/replay.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { judge } from '../support/promises.ts';
import { fileWith, replaysOf } from '../support/replays.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { runRecorded } from './recorded-requests.ts';
import { type Wired, wiredSystems } from './wired-callers.ts';

/** In s. */
const faultTime = 30;
/** A caller notices that it is served again with its next call, or with the next that draws a working target. */
const slack = 12;

/** Every other gap leaves the promise in force. */
const excuses = ['service-stop', 'work-limit', 'omitting-relays'];

function listAnswerTimes({ kind, time, node, nodes, annex }: Trace, caller: string): number[] {
  const replies = [...kind.keys()].filter((at) => kind[at] === EventKind.reply && nodes[node[at]!] === caller).map((at) => time[at]!);
  const table = annex?.requests;
  const rows = [...(table?.source.keys() ?? [])].filter(
    (row) => nodes[table!.client[row]!] === caller && requestOutcomes[table!.outcome[row]!] === 'answered',
  );
  return [...replies, ...rows.map((row) => table!.end[row]!)].map((ns) => ns / 1e9).sort((a, b) => a - b);
}

function measureSilence(answers: readonly number[], end: number): number {
  const times = [faultTime, ...answers.filter((time) => time > faultTime && time < end), end];
  return Math.max(...times.slice(1).map((time, at) => time - times[at]!));
}

/** Runs every fault of the model. `unserved` has the callers that wait too long, and the faults after which they do. */
function judgeCallers({ text, callers, faults }: Wired) {
  const end = faultTime + Math.max(...callers.map(({ limit }) => limit)) + 2 * slack;
  const scenarios = faults.map(
    ({ action }, at) => `scenario F${at} (duration: ${end}s, seeds: 1) { at ${faultTime}s ${action}  expect success(Site) >= 0% }`,
  );
  const file = fileWith(text.replace(/\}$/, () => `${scenarios.join('\n')}\n}`));
  const results = runRecorded(file.systems[0]!, 1_000_000);
  expect(results).toHaveLength(faults.length);
  const judged = faults.flatMap(({ action, spared }, at) =>
    callers.filter(({ node }) => !spared.includes(node)).map((caller) => ({ ...caller, action, trace: results[at]!.shown!.trace! })),
  );
  const unserved = judged.filter(({ node, limit, trace }) => measureSilence(listAnswerTimes(trace, node), end) > limit + slack);
  return { count: judged.length, unserved: unserved.map(({ node, action }) => `${node} after ${action}`) };
}

/** In ns. A longer outage is one of routes. */
const longestElection = 40e9;

/**
 * `check` states the 99th percentile of a failover. For MongoDB, that can include a split vote, which only one run in a hundred has and which
 * less than doubles it. So its replay has to show more than half of that time.
 */
function withoutSplitVote({ text }: Wired, replay: Replay): Replay {
  const { measure } = replay;
  if (!text.includes('MongoDB') || measure.kind !== 'downtime' || typeof measure.predicted !== 'number') return replay;
  if (measure.predicted >= longestElection) return replay;
  const goal = Math.round(measure.predicted / 2e9) * 1e9;
  return { ...replay, measure: { ...measure, goal, ...(measure.calls && { calls: { ...measure.calls, limit: goal } }) } };
}

test('a caller without any link is an error', async () => {
  const law = fc.property(wiredSystems, fc.constantFrom('app', 'user'), ({ text }, node) => {
    const unlinked = text.replace(new RegExp(`link ${node} --.*`, 'g'), '');
    expect(replaysOf(unlinked).shown.map(({ code }) => code)).toContain('DS2101');
  });
  await fc.assert(law, casesOf(60, 6));
});

test('after a ✓, every caller gets answers again within its goal, and each reported stop shows in its replay', {
  timeout: 3_600_000,
}, async ({ annotate }) => {
  const counts = { served: 0, stops: 0, excused: 0 };
  const law = fc.property(wiredSystems, async (wired) => {
    const { report, shown, run } = replaysOf(wired.text);
    const stops = shown.filter(({ code, outcomes }) => code === 'DS3904' || outcomes?.includes('stops'));
    expect(shown.filter((finding) => finding.severity === 'error' && !stops.includes(finding))).toEqual([]);
    for (const { message, replay } of stops) {
      const { outcome, scenario, detail } = run(withoutSplitVote(wired, replay!));
      expect(outcome, `${message}\n${scenario}\n${detail}`).toBe('harm');
      counts.stops++;
    }
    if (stops.length > 0) return;
    const gaps = summaryOf(report, { scenarios: 'apart' }).flatMap((statement) => ('gap' in statement && statement.gap?.name) || []);
    if (gaps.some((gap) => excuses.includes(gap))) {
      counts.excused++;
      return;
    }
    const { count, unserved } = judgeCallers(wired);
    // A goal that is left to runs has no ✓ yet, and they must then deny it.
    if (unserved.length > 0 && gaps.includes('downtime-goal')) expect((await judge(wired.text)).mark, `${unserved}`).not.toBe('holds');
    else expect(unserved).toEqual([]);
    counts.served += count;
  });
  await fc.assert(law, casesOf(scaleToSample(600), 12));
  await annotate(JSON.stringify(counts));
  expect(Math.min(counts.served, counts.stops)).toBeGreaterThan(0);
});
