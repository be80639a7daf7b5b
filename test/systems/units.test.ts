// A service has the same answers on its unit as in the whole system, and no edit leaves a stale one.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { writeGrowingSystem } from '../../bench/growing-system.ts';
import { createServiceExplainer, type ExplainedService, explainService } from '../../src/analysis/checks/explain-services.ts';
import { Engine } from '../../src/analysis/engine/engine.ts';
import { CheckFindings } from '../../src/analysis/scorecard/check-findings.ts';
import { Scorecard } from '../../src/analysis/scorecard/scorecard.ts';
import { findUnit } from '../../src/analysis/scorecard/units/units.ts';
import { listOwnServices } from '../../src/language/model/service.ts';
import type { System } from '../../src/language/model/system.ts';
import { check } from '../analysis/engine/commands.ts';
import { edited } from '../pipeline/diff/compare.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { textOf } from './print.ts';
import { systems } from './systems.ts';

const rounded = (value: unknown) => JSON.parse(JSON.stringify(value, (_, part) => (typeof part === 'number' ? part.toPrecision(6) : part)));

/** A finding can name any of several equal witnesses, and rough bounds on a year are tighter after other services have been scored. */
function answersIn({ summary: { headline, service, unmetGoals, claim, availability, ...answers }, remarks }: ExplainedService) {
  return rounded({
    ...answers,
    headline: remarks.findings.length > 0 ? headline.replace(/( if |: ).*/, '') : headline,
    availability: availability?.holds,
    findings: remarks.findings.map(({ code, faultModel }) => [code, faultModel]),
  });
}

const lowerBoundInWords = /(?<=down )(between [^"]+? and |at most )|(?<=a year \()at least /g;

/** In a large system, the search stops once the upper bound on a year meets the goal, so the lower one may still be rough. */
function withoutLowerBound(explained: ExplainedService) {
  const answers = JSON.parse(JSON.stringify(rounded(explained)).replace(lowerBoundInWords, ''));
  delete answers.summary.availability?.down.low;
  return answers;
}

/** Returns the number of services that have a unit. */
function expectSameAsWhole(text: string): number {
  const { system, checked } = check(text);
  const start = (of: System) => new CheckFindings(new Scorecard(new Engine(of, { effort: 5 }), checked.code.acceptances));
  const report = start(system);
  const whole = listOwnServices(system).map((service) => explainService(report, service));
  const read = (each: ExplainedService) => (each.remarks.findings.length > 0 ? answersIn(each) : withoutLowerBound(each));
  expect(
    listOwnServices(system)
      .map(createServiceExplainer(start(system)))
      .map(read),
  ).toEqual(whole.map(read));

  // `diff` and quick fixes also rely on the units of services that have findings.
  const divided = whole.filter(({ summary }) => findUnit(system, summary.service));
  for (const expected of divided.filter(({ remarks }) => remarks.findings.length > 0 && system.scenarios.length === 0)) {
    const unit = findUnit(system, expected.summary.service)!.system;
    const service = unit.services.find(({ name }) => name === expected.summary.name)!;
    expect(answersIn(explainService(start(unit), service))).toEqual(answersIn(expected));
  }
  return divided.length;
}

/** Enough other services for a system to be divided, which also shift all its numbers. */
const others = ['node bystander[3]', ...Array.from({ length: 21 }, (_, at) => `external Other${at}`)].join('\n');

test('a backup in an external service fails with the zone of that service', () => {
  const text = `system S {
    ${others}
    zone eu, asia
    node db in eu
    external Vault in eu
    backup copy of db in Vault (every: 1s, restore: 1s)
    faults Region { outage 1 of [eu, asia] }
    service Shop { needs db  survives Region with (rto: 1h, rpo: 1h) }
  }`;
  expect(expectSameAsWhole(text)).toBe(1);
  expect(check(text).checked.findings.map(({ code }) => code)).toContain('DS3906');
});

test('on generated systems', async () => {
  let divided = 0;
  await fc.assert(
    fc.property(systems, (design) => {
      fc.pre(!/\blink\b/.test(textOf(design)));
      divided += expectSameAsWhole(textOf(design).replace('system Generated {', `$&\n${others}`));
    }),
    casesOf(scaleToSample(2000), scaleToSample(200)),
  );
  expect(divided).toBeGreaterThan(scaleToSample(150));
}, 600_000);

const company = writeGrowingSystem(30);
const keysOf = (text: string) => {
  const { system } = check(text);
  return system.services.filter(({ name }) => name.startsWith('Site')).map(({ index }) => findUnit(system, index)!.key);
};

test.each<[string, string | RegExp, string, number]>([
  ['a comment', '// East', '// The east', 0],
  ['a size', 'api0[3]', 'api0[4]', 1],
  ['a placement', '[east_a, east_b, east_c]', '[east_a, east_b, west_a]', 1],
  ['a capacity', 'capacity: 200/s', 'capacity: 20/s', 1],
  ['a failure rate', 'mtbf: 90d', 'mtbf: 9d', 1],
  ['a rate', 'rate: 100/s', 'rate: 500/s', 1],
  ['a setting', 'write_consistency: "QUORUM"', 'write_consistency: "ALL"', 1],
  ['a standby', 'failover: 10min', 'failover: 20min', 1],
  ['a backup', 'every: 12h', 'every: 6h', 1],
  ['a goal', 'rto: 10min', 'rto: 1min', 1],
  ['an `accept` line', /accept .*/, '', 1],
  ['an `assume` line', 'service Front0', 'assume db0 (failover: 5min) because "measured"\n$&', 1],
  ['a dependency', 'service Front0', 'dependencies of api0 { starts_after Jobs0 }\n$&', 1],
  ['a need on another team', 'serving(api0), SignIn', '$&, Catalog1', 2],
  ['a shared service', 'atleast(2, login)', 'atleast(4, login)', 3],
  ['a zone', 'mttr: 2h', 'mttr: 9h', 3],
  ['the faults', 'outage any zone', 'outage 1 of [east_a]', 3],
])(
  'an edit of %s changes only the units that it concerns',
  (_, from, to, count) => {
    const before = keysOf(company);
    const text = edited(company, from, to);
    expect(keysOf(text).filter((key) => !before.includes(key))).toHaveLength(count);
    expect(expectSameAsWhole(text)).toBeGreaterThan(29);
  },
  60_000,
);
