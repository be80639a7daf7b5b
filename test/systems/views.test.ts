// No view is greener than `check`.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answersTo } from '../../src/analysis/services/what-if-answers.ts';
import { mappedOverview } from '../../src/pipeline/mapped-overview.ts';
import { analyze, check } from '../analysis/engine/commands.ts';
import { casesOf, isSoak } from '../support/tries.ts';
import type { Design } from './design.ts';
import { textOf } from './print.ts';
import { keyOf } from './reference/disasters.ts';
import { mayBeMet, Reference } from './reference/reference.ts';
import { systems } from './systems.ts';
import { allHold, answersOf } from './verdicts.ts';

const cases = casesOf(isSoak ? 4000 : 250);

const working = ['ok', 'pause', 'degraded'];

/** Answers clicks on nodes, zones and domains with the tone of a row. Null if there is no map. */
function mapOf(design: Design) {
  const { report, checked, system } = check(textOf(design));
  const map = JSON.parse(JSON.stringify(mappedOverview(report, checked, { mostDowntimes: 0 }).map));
  const clickable = [...system.nodes, ...system.zones.filter(({ fault }) => !fault)].map(({ name }) => name);
  return {
    canClick: (names: readonly string[]) => map !== null && names.length > 0 && names.every((name) => clickable.includes(name)),
    tone: (row: string, names: readonly string[]) => {
      const indicesIn = (items: readonly { name: string }[]) => items.flatMap(({ name }, at) => (names.includes(name) ? at : []));
      const answers = answersTo(map, { nodes: indicesIn(system.nodes), domains: indicesIn(system.zones) });
      return answers[map.rows.findIndex(({ name }: { name: string }) => name === row)]?.tone;
    },
  };
}

test('the headline has a tick only if nothing is an error and every goal is met', async () => {
  await fc.assert(
    fc.property(systems, (design) => {
      const { errors, services, meetsGoals } = answersOf(design);
      const goals = services.flatMap(({ availability, downtime, servesCutOff }) => [availability?.holds, downtime?.holds, servesCutOff]);
      const { verdict } = analyze(textOf(design)).overview.headline;
      if (errors.length > 0) expect(verdict).toBe('breaks');
      if (allHold([meetsGoals, ...goals.map((goal) => goal ?? true)]) !== true) expect(verdict).not.toBe('holds');
    }),
    cases,
  );
});

test('the table shows every goal that is missed or open, and every stop', async () => {
  await fc.assert(
    fc.property(systems, (design) => {
      const { services, row } = answersOf(design);
      const { rows, columns } = analyze(textOf(design)).overview;
      for (const { name, faultModels } of services) {
        const { cells } = rows.find((each) => each.name === name)!;
        for (const { name: model, survives } of faultModels.filter((each) => each.name !== null)) {
          const { downtime, loss, goal } = row(name, model!) ?? {};
          const verdict = goal === undefined ? survives : allHold([downtime!.meetsGoal ?? true, loss!.meetsGoal ?? true]);
          const statuses = cells.filter((_, at) => columns[at]!.faultModels.includes(model!)).map(({ status }) => status);
          const shown = verdict === false ? /stops|unsafe/ : /stops|unsafe|not-checked/;
          if (verdict !== true && statuses.length > 0) expect(statuses.join(), `${name} under ${model}`).toMatch(shown);
        }
      }
    }),
    cases,
  );
});

test('a click on the failures of an error shows the problem', async () => {
  await fc.assert(
    fc.property(systems, (design) => {
      const { errors } = answersOf(design);
      const map = mapOf(design);
      for (const { service, witness, faultModel, message } of errors) {
        if (service === undefined || witness?.kind !== 'fault-set' || witness.sequence !== undefined) continue;
        // A click is a permanent crash or outage.
        const { budgets = [] } = design.models.find(({ name }) => name === faultModel) ?? {};
        const isClick = budgets.every(({ kind, recovers }) => (kind === 'crash' || kind === 'outage') && !recovers);
        const names = [...witness.crashed, ...witness.outages];
        if (isClick && map.canClick(names)) expect(working, message).not.toContain(map.tone(service, names));
      }
    }),
    cases,
  );
});

test('a click is no greener than the reference', async () => {
  await fc.assert(
    fc.property(systems, (design) => {
      const [map, reference] = [mapOf(design), new Reference(design)];
      for (const { disaster, courses, demands } of design.models.flatMap(({ name }) => reference.casesUnder(name))) {
        const names = disaster.faults.map(({ target }) => target);
        const isClick = !disaster.partition && disaster.faults.every(({ effect, end }) => effect === 'destroyed' && end === Infinity);
        for (const { name } of isClick && map.canClick(names) ? design.services : []) {
          const least = Math.min(...courses.map(({ outcomes }) => outcomes.get(name)!.time.low));
          const goals = demands.filter(({ service, isStated }) => service === name && isStated);
          const [tone, label] = [map.tone(name, names), `${name} after ${keyOf(disaster)}`];
          if (least > 0) expect(tone, label).not.toBe('ok');
          if (least === Infinity || !mayBeMet(courses, goals)) expect(working, label).not.toContain(tone);
        }
      }
    }),
    cases,
  );
});

test('an accepted miss of a `survives` line comes before the tick of another service', () => {
  const text = `system S {
    node web[2]  node db
    faults One { crash 1 of nodes }
    service Shop { needs any(web) }
    service Ledger { needs db  survives One }
    accept stops of Ledger because "It is rare."
  }`;
  expect(analyze(text).overview.headline.verdict).toBe('accepted');
});
