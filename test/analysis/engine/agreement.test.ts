// Every command must give the answer of a brute force, and with it the answer of every other command.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { overviewsOf } from '../../../src/pipeline/services.ts';
import { changesOf } from '../../pipeline/diff/compare.ts';
import { casesOf } from '../../support/tries.ts';
import { analyze, check, plan } from './commands.ts';
import { bruteForce, type Design, designs, isAccepted, placements, poolsOf, subjectsOf, textOf } from './generated-systems.ts';

const harmsUnder = (of: Design, model: Design['models'][number]) => bruteForce(of, poolsOf(of, model));
const placesOf = (of: Design) => of.models.flatMap((model) => (model === 'Patch' ? [] : poolsOf(of, model).flat()));

/** The stops that a check reports. If there are services, the dependencies of `Etcd` are judged through them. */
function stopsOf(of: Design) {
  return of.models.flatMap((model) =>
    subjectsOf(of)
      .filter((name) => harmsUnder(name === 'Etcd' && of.shop ? { ...of, storage: null } : of, model).has(`${name} stops`))
      .map((name) => ({ name, model, isAccepted: isAccepted(of, name, model) })),
  );
}

test('`check` reports exactly the stops that can happen, and fails on those that no line accepts', async () => {
  await fc.assert(
    fc.property(designs, (of) => {
      const { checked } = check(textOf(of));
      const found = checked.findings
        .filter(({ outcomes }) => outcomes?.includes('stops'))
        .map((each) => `${each.service ?? each.deployment} ${each.faultModel} ${each.severity !== 'error'}`);
      expect(new Set(found)).toEqual(new Set(stopsOf(of).map((each) => Object.values(each).join(' '))));
      for (const { name, faultModels } of checked.services) {
        expect(faultModels).toEqual(of.models.map((model) => ({ name: model, survives: !harmsUnder(of, model).has(`${name} stops`) })));
      }
    }),
    casesOf(600, 60),
  );
});

test('the table, the hover and the JSON report show every harm, and no other', async () => {
  await fc.assert(
    fc.property(designs, (of) => {
      const { checked } = check(textOf(of));
      const { rows, columns } = analyze(textOf(of)).overview;
      const tables = overviewsOf(checked.code, { fixes: false }, 1).flatMap(({ failures }) => failures.rows);
      for (const { name, cells } of rows.filter((row) => subjectsOf(of).includes(row.name))) {
        for (const model of of.models) {
          const own = cells.filter((_, at) => columns[at]?.id !== 'node' && columns[at]?.faultModels.includes(model));
          const expected = [...harmsUnder(of, model)].filter((harm) => harm.startsWith(name));
          expect(new Set(own.flatMap(({ outcomes }) => outcomes.map((outcome) => `${name} ${outcome}`)))).toEqual(new Set(expected));
          const stop = stopsOf(of).find((each) => each.name === name && each.model === model);
          if (stop) expect(own.filter(({ status }) => status === 'stops').every((cell) => cell.isAccepted === stop.isAccepted)).toBe(true);
        }
        const stops = cells.map(({ outcomes }) => outcomes.includes('stops'));
        expect(cells.map(({ pause }) => pause === null)).toEqual(stops);
        for (const row of tables.filter((each) => each.name === name))
          expect(row.cells.map(({ state }) => state === 'down')).toEqual(stops);
      }
    }),
    casesOf(300, 30),
  );
});

test('a click on a zone shows what its outage does, whatever other fault models there are', async () => {
  const others = fc.constantFrom('', 'faults Disk { crash 1 of etcd with (recovers: true, loses: all) }', 'faults Link { cut 1 of etcd }');
  await fc.assert(
    fc.property(designs, others, (of, other) => {
      const { click } = analyze(textOf(of, other));
      for (const place of placesOf(of)) {
        const harms = bruteForce(of, [[place]]);
        const tones = click(place);
        for (const name of subjectsOf(of)) {
          const survived = harms.has(`${name} lost_writes`) ? ['risk'] : ['ok', 'pause'];
          expect(harms.has(`${name} stops`) ? ['stops'] : survived).toContain(tones[name]);
        }
      }
    }),
    casesOf(200, 20),
  );
});

test('no command passes what one of them leaves unchecked', async () => {
  const gaps = fc.constantFrom('unplaced', 'deaf');
  await fc.assert(
    fc.property(designs, gaps, (drawn, gap) => {
      const nodes = { ...drawn.nodes, etcd: [...'abcd'], web: [...'ab'] };
      const of: Design = { ...drawn, nodes, storage: null, models: gap === 'deaf' ? [] : ['Zone'] };
      const written = textOf(of, `${gap === 'deaf' ? 'faults Deaf { omission 1 of etcd }' : ''} change C of Etcd { remove etcd[3] }`);
      const text = gap === 'deaf' ? written : written.replace('etcd[4] in [a,b,c,d]', 'etcd[4]');
      const { overview, click } = analyze(text);
      for (const name of of.shop ? ['Etcd', 'Api'] : ['Etcd']) {
        expect(overview.rows.find((row) => row.name === name)?.cells[0]?.status).toBe('not-checked');
        if (gap === 'unplaced') expect(click('a')[name]).toBe('unknown');
      }
      expect(check(text).checked.services[0]?.holds ?? 'undecided').toBe('undecided');
      expect(plan(text)).not.toBe(true);
    }),
    casesOf(100, 10),
  );
});

test('`plan` calls a step safe exactly if it leaves no stop but those that were accepted before', async () => {
  await fc.assert(
    fc.property(designs, (drawn) => {
      // Accepting what is wrong at the start makes the step decide.
      const of = { ...drawn, accepts: stopsOf(drawn).map(({ name, model }) => [name, model]) } as Design;
      const etcd = of.nodes.etcd.slice(0, -1);
      const after = { ...of, nodes: { ...of.nodes, etcd } };
      const isSafe = stopsOf(after).every((stop) => stop.isAccepted);
      expect(plan(textOf(of, `change C of Etcd { remove etcd[${etcd.length}] }`))).toBe(isSafe);
      expect(check(textOf(after)).errors.length === 0).toBe(isSafe);
    }),
    casesOf(800, 80),
  );
});

test('`diff` calls a move worse if a failure does new harm, and reports no harm as gone that remains', async () => {
  await fc.assert(
    fc.property(designs, placements, fc.constantFrom('etcd', 'log', 'log', 'web', 'san'), (old, others, group) => {
      const now = { ...old, nodes: { ...old.nodes, [group]: old.nodes[group].map((zone, at) => others[group][at] ?? zone) } };
      const harmsMore = (before: Design, after: Design) =>
        placesOf(old).some((place) => [...bruteForce(after, [[place]])].some((harm) => !bruteForce(before, [[place]]).has(harm)));
      const changes = changesOf(textOf(old), textOf(now));
      if (harmsMore(old, now)) expect(changes.map(({ effect }) => effect)).toContain('worse');
      const isGone = changes.some(({ effect, code, risk }) => effect === 'better' && (risk || code === 'DS3004' || code === 'DS3901'));
      if (isGone) expect(harmsMore(now, old)).toBe(true);
    }),
    casesOf(400, 40),
  );
});

test('no quick fix causes a stop', async () => {
  const stopsIn = (text: string) =>
    check(text).checked.findings.flatMap((each) => (each.outcomes ? `${each.service ?? each.deployment} ${each.faultModel}` : []));
  await fc.assert(
    fc.property(designs, (of) => {
      const text = textOf(of);
      for (const { edits } of check(text, true).errors.flatMap(({ fixes = [] }) => fixes.slice(0, 1))) {
        const fixed = edits
          .toSorted((a, b) => b.span.start - a.span.start)
          .reduce((all, edit) => all.slice(0, edit.span.start) + edit.text + all.slice(edit.span.end), text);
        expect(stopsIn(text)).toEqual(expect.arrayContaining(stopsIn(fixed)));
      }
    }),
    casesOf(100, 10),
  );
});
