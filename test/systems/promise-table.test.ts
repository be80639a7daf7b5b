/* The table of promises says the same as the findings and open items of its system. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listOwners } from '../../src/analysis/needs/goal-owners.ts';
import { serviceGraphOf } from '../../src/analysis/needs/service-graph.ts';
import { neededBy } from '../../src/analysis/services/graph.ts';
import { identifyGap } from '../../src/base/gap-names.ts';
import { isOpenPromise } from '../../src/base/mark.ts';
import type { PromiseRow } from '../../src/base/promise-table.ts';
import { buildPromiseTable } from '../../src/pipeline/promises/table.ts';
import { systemSummary } from '../../src/pipeline/summary.ts';
import { check } from '../analysis/engine/commands.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import type { Design } from './design.ts';
import { textOf } from './print.ts';
import { systems, wholeDesigns } from './systems.ts';

const designs = fc
  .oneof({ arbitrary: systems, weight: 3 }, { arbitrary: wholeDesigns, weight: 1 })
  .filter(({ models }) => models.length > 0);

const nameOf = ({ subject, kind, detail = '' }: PromiseRow) => `${subject} ${kind} ${detail}`.trim();

function tabulate(design: Design) {
  const { report, checked, system, errors } = check(textOf(design));
  const statements = systemSummary(report, checked, { scenarios: 'apart' });
  const { rows, faultModels } = buildPromiseTable(report, checked, system, statements);
  const cells = rows.flatMap((row) =>
    row.cells.map((cell, at) => {
      const model =
        row.cells.length === faultModels.length && row.kind !== 'availability' && row.kind !== 'cut-off' ? faultModels[at] : undefined;
      return {
        ...row,
        model,
        place: `${nameOf(row)} under ${model}`,
        mark: cell?.mark,
        reasons: cell?.mark === 'open' ? cell.reasons : [],
      };
    }),
  );
  return { checked, system, errors, cells, open: statements.filter(isOpenPromise).map(({ gap }) => gap!) };
}

test('the worst mark of a table is that of its system, and no finding or open item contradicts a ✓', async () => {
  const seen = new Set<string | undefined>();
  const law = fc.property(designs, (design) => {
    const { checked, errors, cells, open } = tabulate(design);
    const marks = new Set(cells.map(({ mark }) => mark));
    for (const mark of marks) seen.add(mark);
    const broken = errors.filter(({ service, deployment, caller, faultModel }) => service ?? deployment ?? caller ?? faultModel);
    if (broken.length > 0 || errors.length === 0) expect(marks.has('breaks'), `${broken.map(({ code }) => code)}`).toBe(broken.length > 0);
    if (errors.length === 0) expect(new Set(cells.flatMap(({ reasons }) => reasons))).toEqual(new Set(open.map(identifyGap)));

    const under = (model: string | undefined) => cells.filter((cell) => (model ?? cell.model) === (cell.model ?? model));
    for (const { code, service, deployment, caller, faultModel, outcomes = [], severity, expected } of checked.findings) {
      const own = under(faultModel).filter(({ subject }) => subject === (caller ?? service ?? deployment));
      if (severity === 'error' && own.length > 0)
        expect(
          own.map(({ mark }) => mark),
          code,
        ).toContain('breaks');
      // A goal that is missed needn't be a stop.
      if (['DS3903', 'DS3904', 'DS3907', 'DS3911'].includes(code) || (!expected && severity !== 'error' && severity !== 'warning'))
        continue;
      const kinds: string[] = outcomes.map((outcome) => (caller ? 'served' : outcome === 'stops' ? 'runs' : 'safe'));
      expect(
        own.filter(({ kind, mark }) => mark === 'holds' && kinds.includes(kind)).map(({ place }) => place),
        code,
      ).toEqual([]);
    }
    for (const { name, subjects, faultModels } of open) {
      for (const model of faultModels ?? [undefined]) {
        const own = under(model ?? undefined).filter(({ subject }) => subjects.includes(subject));
        if (own.length > 0) expect(own.filter(({ mark }) => mark !== 'holds').length, name).toBeGreaterThan(0);
      }
    }
    for (const { subject, kind, verdict, faultModel, detail } of checked.cells!) {
      const own = under(faultModel ?? undefined).filter((cell) => cell.subject === subject && cell.kind === kind && cell.detail === detail);
      if (verdict !== 'holds') expect(own.filter(({ mark }) => mark === 'holds').map(({ place }) => place)).toEqual([]);
    }
  });
  await fc.assert(law, casesOf(scaleToSample(3000)));
  expect([...seen]).toEqual(expect.arrayContaining(['holds', 'breaks', 'open', 'withdrawn']));
});

test('an `accept` changes only the cells that it names, and those that rest on them, and gives none of them a ✓', async () => {
  let changes = 0;
  const law = fc.property(designs, fc.nat(), fc.boolean(), (design, choice, isForAll) => {
    const before = tabulate(design);
    const names = [...design.services, ...design.deployments].map(({ name }) => name);
    const harmed = before.cells.filter(({ kind, subject, mark }) => kind === 'runs' && mark !== 'holds' && names.includes(subject));
    const chosen = harmed[choice % harmed.length];
    if (!chosen) return;
    const line = { outcome: 'stops', name: chosen.subject, under: isForAll ? null : chosen.model! } as const;
    const after = tabulate({ ...design, accepts: [...design.accepts, line] });

    const owners = listOwners(before.system);
    const graph = serviceGraphOf(before.system);
    const restsOnIt = (subject: string): boolean => {
      const owner = owners.find(({ name }) => name === subject);
      return owner !== undefined && neededBy(graph, owner.index).some((need) => owners[need]?.name === line.name);
    };
    for (const { place, subject, kind, model, mark } of before.cells) {
      const now = after.cells.find((cell) => cell.place === place)?.mark;
      if (now === mark) continue;
      changes++;
      const isNamed = restsOnIt(subject) && kind !== 'safe' && (line.under ?? model) === (model ?? line.under);
      expect(isNamed && now !== 'holds' && mark !== 'holds', `${JSON.stringify(line)} turns ${place} from ${mark} to ${now}`).toBe(true);
    }
  });
  await fc.assert(law, casesOf(scaleToSample(2000)));
  expect(changes).toBeGreaterThan(0);
});
