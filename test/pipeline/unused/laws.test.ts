/* Laws for every attribute in the tables. The law that services and protocols agree on load is in analysis/one-load.test.ts. */
import { describe, expect, it } from 'vitest';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { isInfrastructure, listWrittenValues } from '../../../src/language/model/written-values.ts';
import { type CheckedSystem, thorough } from '../../../src/pipeline/api.ts';
import { PreparedSystem } from '../../../src/pipeline/prepared-system.ts';
import { findUnusedValues } from '../../../src/pipeline/unused/unused-values.ts';
import { generatorSeed } from '../../support/tries.ts';
import { check, files, problemsOf, type Slot, slotsOf, subjectOf, summarize, valueAt, withAttribute } from './subjects.ts';

/** Near the worse end, but not the value that the product itself tries. */
const absurd = 0.85 + (generatorSeed % 10) / 100;

/** An "Assumed" line doesn't count. */
const told = (checked: CheckedSystem) => [
  ...problemsOf(checked).map(({ message, numbers }) => `${message} ${JSON.stringify(numbers)}`),
  ...summarize(checked).flatMap(({ kind, text }) => (kind === 'assumed' ? [] : text)),
];

const doubts = (checked: CheckedSystem) => [
  ...problemsOf(checked).map(({ code, faultModel }) => `${code} ${faultModel}`),
  ...summarize(checked).flatMap(({ kind, text }) => (kind === 'not-checked' || kind === 'risk' ? text : [])),
];

function isSilent(observe: typeof told, before: SystemCode, after: SystemCode) {
  const known = observe(check(before));
  const isSame = (checked: CheckedSystem) => observe(checked).every((text) => known.includes(text));
  return isSame(check(after)) && isSame({ ...check(after), unused: findUnusedValues(after, { effort: thorough }) });
}

/** Latencies also choose the routes, so a quick detour can attract more than it carries. Verdicts depend on such a value. */
function isHarmfulAtBest(code: SystemCode, slot: Slot) {
  const harms = (version: SystemCode) =>
    problemsOf(check(version)).flatMap(({ explanation, faultModel }) => (explanation ? `${explanation.outcome.kind} ${faultModel}` : []));
  const known = harms(code);
  return harms(slot.write(valueAt(slot, 0))).some((harm) => !known.includes(harm));
}

/** The share of calls that a run without faults answers. NaN if there are too few to tell, or too many to run. */
function successOf(code: SystemCode, operation?: string) {
  const { span, nameSpan } = code;
  const attributes = withAttribute(code, [], 'duration', 30e9);
  const scenarios = [{ name: 'Calm', span, nameSpan, faults: null, attributes, vary: [], actions: [], calls: [], expectations: [] }];
  const { system, programs } = new PreparedSystem({ code: { ...code, scenarios } }, {});
  if (!system || 'severity' in programs) return 0;
  if (system.workloads.some(({ calls }) => calls.some(({ rate }) => (rate ?? 0) > 10_000))) return Number.NaN;
  const { metrics, error } = runOnce(system, programs, system.scenarios[0]!, 1, { trace: false, limits: { events: 200_000 } });
  const all = [...metrics.operations.filter((each) => each.operation === (operation ?? each.operation)), ...(metrics.requests ?? [])];
  const sum = (key: 'calls' | 'succeeded') => all.reduce((total, each) => total + each[key], 0);
  return error?.kind === 'limit' || sum('calls') < 5 ? Number.NaN : sum('succeeded') / sum('calls');
}

describe.each(files)('%s', (path) => {
  const law = (title: string, find: (code: SystemCode) => string[]) =>
    it(title, { timeout: 600_000 }, ({ skip }) => expect(find(subjectOf(path) ?? skip())).toEqual([]));

  law('an absurd value changes the verdict or is named', (code) =>
    slotsOf(code).flatMap((slot) => {
      const changed = slot.write(valueAt(slot, absurd));
      if (!isInfrastructure(slot.list.owner) || slot.word.everyday === 'any') return [];
      // Whether such a value is absurd depends on others.
      const isRelative = typeof slot.word.everyday === 'string';
      if (
        isRelative &&
        !listWrittenValues(changed, check(changed).system!).some(({ code, described }) => code.name === slot.name && described.isDoubtful)
      )
        return [];
      return isSilent(told, code, changed) && !isHarmfulAtBest(code, slot) ? slot.title : [];
    }),
  );

  law('if a run without faults fails its calls, the check has a doubt', (code) => {
    if (!(successOf(code) > 0.9)) return [];
    const known = doubts(check(code));
    return slotsOf(code).flatMap((slot) =>
      (slot.word.worse ? [absurd] : [1 - absurd, absurd]).flatMap((position) => {
        const changed = slot.write(valueAt(slot, position));
        if (doubts(check(changed)).some((text) => !known.includes(text))) return [];
        // If a workload writes nothing, the reads of another fail through no fault of the system.
        const call = code.workloads.flatMap(({ calls }) => calls).find(({ attributes }) => attributes === slot.list.attributes);
        return successOf(changed, call?.operation) < 0.5 && isSilent(doubts, code, changed)
          ? `${slot.title} = ${valueAt(slot, position)}`
          : [];
      }),
    );
  });

  law('a worse value never improves a verdict', (code) => {
    const known = doubts(check(code));
    return slotsOf(code).flatMap((slot) => {
      if (!slot.word.worse) return [];
      const values = [0, 0.3, 0.45, 0.6, 0.8, 1].map((position) => valueAt(slot, position * absurd));
      const results = values.map((value) => check(slot.write(value)));
      // An error in the model, such as two figures that contradict each other, is no verdict.
      const broken = results.findIndex(({ findings }) => findings.some(({ severity, explanation }) => severity === 'error' && explanation));
      const passes = results.findLastIndex((checked) => doubts(checked).every((text) => known.includes(text)));
      return broken >= 0 && passes > broken ? `${slot.title} fails at ${values[broken]}, but passes at ${values[passes]}` : [];
    });
  });
});
