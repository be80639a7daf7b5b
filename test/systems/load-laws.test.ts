// Laws about load. Drawn systems are seldom nearly full, so these scale them to the utilizations at which answers change.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/index.ts';
import { bottleneckOf } from '../../src/analysis/services/traffic/visits.ts';
import { casesOf } from '../support/tries.ts';
import { type Budget, type Design, type Need, withLines } from './design.ts';
import { draftsWithout, isValid } from './systems.ts';
import { type Answers, answersOf } from './verdicts.ts';

const utilizations = [0.85, 0.95, 0.995, 1, 1.3];

/** A crash in the largest group, which most systems survive, besides their own fault models. */
function withMildFaults(design: Design): Design {
  const [largest] = design.groups.toSorted((a, b) => b.size - a.size);
  const crash: Budget = {
    kind: 'crash',
    count: 1,
    isOfPlaces: false,
    targets: [largest!.name],
    recovers: null,
    loses: null,
    length: null,
    extras: [],
  };
  return { ...design, models: [...design.models, { name: 'Mild', budgets: largest!.size > 1 ? [crash] : [] }] };
}

function listAssessments(design: Design) {
  const { system } = answersOf(design);
  const engine = new Engine(system);
  const services = system.services.filter(({ external }) => external === null);
  const assessments = services.flatMap(({ index }) => system.faultModels.map((model) => engine.assess(index, model)));
  return { graph: engine.graph, assessments };
}

/** The highest utilization that isn't an overload. */
function findPeak(design: Design): number {
  const { graph, assessments } = listAssessments(design);
  const samples = assessments.flatMap(({ load }) => load?.samples() ?? []);
  return Math.max(0, ...samples.map(({ hops }) => bottleneckOf(graph, hops)?.utilization ?? 0).filter((each) => each <= 1));
}

function mapLeaves(design: Design, change: (need: Need) => Need): Design {
  const visit = (need: Need): Need => change('of' in need ? { ...need, of: need.of.map(visit) } : need);
  return withLines(design, (lines) => lines.map((line) => ({ ...line, need: visit(line.need) })));
}

const scalings = {
  load: (design: Design, factor: number): Design => ({
    ...mapLeaves(design, (need) => (need.kind === 'serving' ? { ...need, rate: need.rate * factor } : need)),
    traffic: design.traffic.map((each) => ({ ...each, rate: each.rate * factor })),
  }),
  capacity: (design: Design, factor: number): Design => ({
    ...design,
    groups: design.groups.map((each) => ({ ...each, capacity: each.capacity / factor })),
  }),
};

/** Ever fuller versions of a system. */
function fill(drawn: Design, scaling: keyof typeof scalings): Design[] {
  const design = withMildFaults(drawn);
  fc.pre(isValid(design));
  const peak = findPeak(design);
  fc.pre(peak > 0.01);
  return utilizations.map((utilization) => scalings[scaling](design, utilization / peak));
}

const busyDrafts = draftsWithout('standbys', 'backups', 'rebuilds', 'accepts', 'products', 'yearly').filter(
  ({ traffic }) => traffic.length > 0,
);

const anyScaling = fc.constantFrom('load', 'capacity');

test('more load or less capacity never turns an error into a pass', async () => {
  let missed = 0;
  await fc.assert(
    fc.property(busyDrafts, anyScaling, (drawn, scaling) => {
      // An overload makes requests take an alternative, which may really be better.
      const plain = mapLeaves(drawn, (need) => ('of' in need ? need.of[0]! : need));
      const services = plain.services.map((each) => ({ ...each, loadGoals: ['utilization <= 80%'] }));
      const versions = fill({ ...plain, services }, scaling).map(answersOf);
      const hasPreferences = services.some(({ lines }) => lines.some(({ edge }) => edge === 'prefers'));
      for (const { name } of services) {
        // Requests skip a preferred service that is overloaded, in runs too. That overload is then the error.
        const skipsPreference = ({ errors }: Answers) =>
          hasPreferences && errors.some(({ code, service }) => code === 'DS3901' && service !== name);
        // An overload that brings down a cycle leaves no load behind, and that stop is the error.
        const hasCollapsed = ({ errors, service }: Answers) =>
          service(name).holds === false && errors.some(({ code }) => code === 'DS3905');
        for (const goal of ['holds', 'meetsLoadGoals'] as const) {
          const answers = versions.map((version) => {
            const answer = version.service(name)[goal];
            return answer === true && (skipsPreference(version) || hasCollapsed(version)) ? 'excused' : answer;
          });
          if (!answers.includes(false)) continue;
          missed++;
          expect(answers.slice(answers.indexOf(false)), `${goal} of ${name}: ${answers}`).not.toContain(true);
        }
      }
    }),
    casesOf(300),
  );
  expect(missed).toBeGreaterThan(10);
});

test('skipping the timelines changes no verdict', async () => {
  let stops = 0;
  await fc.assert(
    fc.property(busyDrafts, anyScaling, (drawn, scaling) => {
      // Retries always take the timelines.
      const traffic = drawn.traffic.map((each) => ({ ...each, retries: null }));
      for (const design of fill({ ...drawn, traffic }, scaling)) {
        for (const { recovery, stop, briefStop, gaps, faults, component } of listAssessments(design).assessments) {
          const isStopped = recovery!.stopping() !== null;
          const isSurging = recovery!.gaps.some(({ kind }) => kind === 'surges');
          if (!isStopped && !isSurging) continue;
          stops += Number(stop?.cause.kind === 'timeline');
          expect(stop ?? briefStop ?? gaps[0], `service ${component} under ${faults!.name}`).toBeDefined();
        }
      }
    }),
    casesOf(300),
  );
  expect(stops).toBeGreaterThan(0);
});
