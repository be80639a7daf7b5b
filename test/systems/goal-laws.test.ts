// Laws of the `requires` line, on generated systems.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Finding } from '../../src/findings/finding.ts';
import { fingerprintOf } from '../../src/language/model/fingerprint.ts';
import { systemSummary } from '../../src/pipeline/summary.ts';
import { check } from '../analysis/engine/commands.ts';
import { casesOf } from '../support/tries.ts';
import type { Design } from './design.ts';
import { textOf } from './print.ts';
import { runRecorded } from './recorded-requests.ts';
import { runnableTextOf } from './runnable.ts';
import { drafts } from './systems.ts';

const withoutGoals = (design: Design): Design => ({
  ...design,
  services: design.services.map((service) => ({ ...service, availability: null, downtime: null, loadGoals: [] })),
});

const plain = drafts.filter(({ services, models }) => services.length > 0 && models.length > 0).map(withoutGoals);

/** `$` is the subject. */
const calculated = [
  ...[2, 8, 45, 2000].flatMap((limit) => [`downtime$ <= ${limit}s`, `downtime$ < ${limit}s`]),
  ...['p99(latency$) <= 300ms', 'mean(latency$) < 40ms', 'utilization$ <= 70%', 'success$ > 90%'],
];
const goals = fc.constantFrom(...calculated, 'availability$ >= 99.9%', 'lost_data$ <= 5s', 'downtime$ <= 8s and throughput$ >= 1/s');

const inSystem = (text: string, ...lines: string[]) => text.replace(/\}\s*$/, () => `  ${lines.join('\n  ')}\n}`);
const inService = (text: string, name: string, line: string) => text.replace(`service ${name} { `, (head) => `${head}${line}\n `);
const about = (goal: string, name: string) => `requires ${goal.replaceAll('$', `(${name})`)}`;
const pick = <Item>(items: readonly Item[], at: number) => items[at % items.length]!;

test('a goal means the same in a service and in its system, with or without its subject', async () => {
  await fc.assert(
    fc.property(plain, goals, fc.nat(), (design, goal, at) => {
      const { name } = pick(design.services, at);
      const text = textOf(design);
      const meaningOf = (of: string) => {
        const { services, measuredGoals = [] } = check(of).checked.code;
        return fingerprintOf([services, measuredGoals.map(({ expect, faultModels }) => [expect, faultModels])]);
      };
      const meaning = meaningOf(inSystem(text, about(goal, name)));
      expect(meaning).not.toBe(meaningOf(text));
      expect(meaningOf(inService(text, name, about(goal, name)))).toBe(meaning);
      expect(meaningOf(inService(text, name, `requires ${goal.replaceAll('$', '')}`))).toBe(meaning);
    }),
    casesOf(150),
  );
});

test('adding a goal never turns a failure into a pass', async () => {
  await fc.assert(
    fc.property(plain, goals, fc.nat(), fc.boolean(), (drawn, goal, at, isLimited) => {
      // A `survives` line without an `rto` takes that of `requires downtime`, as it always has.
      const stated = drawn.services.map((each) => ({ ...each, survives: each.survives.map((line) => ({ ...line, rto: line.rto ?? 5 })) }));
      const design = { ...drawn, services: stated };
      const under = isLimited && !goal.startsWith('availability') ? ` under ${pick(design.models, at).name}` : '';
      const text = textOf(design);
      const failing = (of: string) => check(of).checked.services.flatMap(({ name, holds }) => (holds === false ? name : []));
      const longer = inSystem(text, `${about(goal, pick(design.services, at).name)}${under}`);
      expect(failing(longer)).toEqual(expect.arrayContaining(failing(text)));
      if (check(text).errors.length > 0) expect(check(longer).errors).not.toEqual([]);
    }),
    casesOf(400),
  );
});

test('a goal under one fault model is judged as if there were no other', async () => {
  let misses = 0;
  await fc.assert(
    fc.property(plain, fc.constantFrom(...calculated), fc.nat(), (drawn, goal, at) => {
      const design = { ...drawn, accepts: [], services: drawn.services.map((service) => ({ ...service, survives: [] })) };
      const model = pick(design.models, at);
      const line = about(goal, pick(design.services, at).name);
      const missesIn = (text: string) => check(text).errors.filter(({ code }) => code === 'DS3904' || code === 'DS3907');
      const read = ({ faultModel, numbers }: Finding) => ({ faultModel, numbers });
      // After `under`, the outages of external services don't count.
      const isExternal = ({ code, faultModel, explanation }: Finding) =>
        code === 'DS3904' && !faultModel && explanation?.trigger.faults.some(({ kind }) => kind === 'outage');
      const alone = missesIn(inSystem(textOf({ ...design, models: [model] }), line)).filter((miss) => !isExternal(miss));
      expect(missesIn(inSystem(textOf(design), `${line} under ${model.name}`)).map(read)).toEqual(alone.map(read));
      misses += alone.length;
    }),
    casesOf(400),
  );
  expect(misses).toBeGreaterThan(0);
});

const impossible = fc.constantFrom(
  ...['p99(latency$) <= 1ns', 'max(latency$) < 0s', 'utilization$ < 0.0000001%', 'throughput$ >= 1000000000/s', 'lost_data$ < 0s'],
  ...['downtime$ + 1s <= 0s', 'success$ == 200%', 'connected_share > 100%', 'messages < 0'],
);

test('a goal with an impossible limit never passes strictly', async () => {
  await fc.assert(
    fc.property(plain, impossible, fc.nat(), fc.boolean(), (design, goal, at, isRun) => {
      const scenarios = design.models.map(({ name }) => `scenario Try${name} under ${name} (duration: 2s, seeds: 1) { }`);
      const before = inSystem(runnableTextOf(design), ...(isRun ? scenarios : []));
      const text = inSystem(before, about(goal, pick(design.services, at).name));
      const listOpen = (of: string) => {
        const { report, checked } = check(of);
        return systemSummary(report, checked, { scenarios: 'run' }).filter(({ kind }) => kind === 'not-checked');
      };
      const { checked, errors } = check(text);
      const isOfGoal = ({ span }: { span: { start: number } }) => span.start >= before.length - 1;
      if (errors.some(isOfGoal) || listOpen(text).length > listOpen(before).length) return;
      const verdicts = runRecorded(checked.code).flatMap(({ verdicts }) => verdicts.filter(isOfGoal));
      expect(verdicts.filter(({ passed, notChecked }) => !passed || notChecked)).not.toEqual([]);
    }),
    casesOf(200),
  );
});
