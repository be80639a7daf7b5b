/* The table of promises says the same as the findings and open items of its system. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listOwners } from '../../src/analysis/needs/goal-owners.ts';
import { serviceGraphOf } from '../../src/analysis/needs/service-graph.ts';
import { neededBy } from '../../src/analysis/services/graph.ts';
import { identifyGap } from '../../src/findings/gap-names.ts';
import { isOpenPromise } from '../../src/findings/mark.ts';
import type { PromiseRow } from '../../src/findings/promise-table.ts';
import { buildPromiseTable } from '../../src/pipeline/promises/table.ts';
import { systemSummary } from '../../src/pipeline/summary.ts';
import { check } from '../analysis/engine/commands.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import type { Design } from './design.ts';
import { packedTextOf, unpackNames } from './print-parts.ts';
import { systems, wholeDesigns } from './systems.ts';
import { wiredSystems } from './wired-callers.ts';

const designs = fc
  .oneof({ arbitrary: systems, weight: 3 }, { arbitrary: wholeDesigns, weight: 1 })
  .filter(({ models }) => models.length > 0);

const nameOf = ({ subject, kind, detail = '' }: PromiseRow) => `${subject} ${kind} ${detail}`.trim();

const tabulate = (design: Design) => tabulateText(packedTextOf(design));

function tabulateText(text: string) {
  const { report, checked, system, errors } = check(text);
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

type Tabulated = ReturnType<typeof tabulate>;

const listCells = ({ cells }: Tabulated, subject: string | undefined, model: string | null | undefined) =>
  cells.filter((cell) => cell.subject === subject && (model ?? cell.model) === (cell.model ?? model ?? undefined));

const listTicks = (cells: Tabulated['cells']) => cells.flatMap(({ mark, place }) => (mark === 'holds' ? place : []));

function expectSameMark({ errors, cells, open }: Tabulated) {
  const broken = errors.filter(({ service, deployment, caller, faultModel }) => service ?? deployment ?? caller ?? faultModel);
  const hasCross = cells.some(({ mark }) => mark === 'breaks');
  if (broken.length > 0) expect(hasCross, `${broken.map(({ code }) => code)}`).toBe(true);
  if (errors.length > 0) return;
  expect(hasCross).toBe(false);
  expect(new Set(cells.flatMap(({ reasons }) => reasons))).toEqual(new Set(open.map(identifyGap)));
}

function expectFindingsShown(table: Tabulated) {
  for (const { code, service, deployment, caller, faultModel, outcomes = [], severity, expected } of table.checked.findings) {
    const own = listCells(table, caller ?? service ?? deployment, faultModel);
    const marks = own.map(({ mark }) => mark);
    if (severity === 'error' && own.length > 0) expect(marks, code).toContain('breaks');
    // A goal that is missed needn't be a stop.
    if (['DS3903', 'DS3904', 'DS3907', 'DS3911'].includes(code) || (!expected && severity !== 'error' && severity !== 'warning')) continue;
    const kinds: string[] = caller ? ['served'] : outcomes.map((outcome) => (outcome === 'stops' ? 'runs' : 'safe'));
    expect(listTicks(own.filter(({ kind }) => kinds.includes(kind))), code).toEqual([]);
  }
}

function expectDoubtsShown(table: Tabulated) {
  for (const { name, subjects, faultModels = [null] } of table.open) {
    for (const model of faultModels) {
      const own = subjects.flatMap((subject) => listCells(table, subject, model));
      if (own.length > 0) expect(listTicks(own).length, name).toBeLessThan(own.length);
    }
  }
  for (const { subject, kind, detail, faultModel } of table.checked.cells!.filter(({ verdict }) => verdict !== 'holds'))
    expect(listTicks(listCells(table, subject, faultModel).filter((cell) => cell.kind === kind && cell.detail === detail))).toEqual([]);
}

test('the worst mark of a table is that of its system, and no finding or open item contradicts a ✓', async () => {
  const seen = new Set<string | undefined>();
  const law = fc.property(designs, (design) => {
    const table = tabulate(design);
    for (const { mark } of table.cells) seen.add(mark);
    expectSameMark(table);
    expectFindingsShown(table);
    expectDoubtsShown(table);
  });
  await fc.assert(law, casesOf(scaleToSample(1000)));
  expect([...seen]).toEqual(expect.arrayContaining(['holds', 'breaks', 'open']));
});

test('the same goes for callers behind routers', async () => {
  const law = fc.property(wiredSystems, ({ text }) => {
    const table = tabulateText(text);
    expectSameMark(table);
    expectFindingsShown(table);
    expectDoubtsShown(table);
  });
  await fc.assert(law, casesOf(scaleToSample(300), 12));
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
    const after = tabulate({ ...design, accepts: [...design.accepts, unpackNames(design, line)] });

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
  await fc.assert(law, casesOf(scaleToSample(500)));
  expect(changes).toBeGreaterThan(0);
});
