// Findings, fixes, repairs and runs in systems with copies of parts, and in variants.
import { describe, expect, test } from 'vitest';
import { listShownRows } from '../../src/analysis/views/overview/promise-words.ts';
import { foldNames } from '../../src/base/copy-names.ts';
import { withEdits } from '../../src/findings/edits.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { isOpenPromise } from '../../src/findings/mark.ts';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import { findShape } from '../../src/language/model/parts.ts';
import { briefStatements } from '../../src/output/report/brief-statements.ts';
import { writeAcceptance } from '../../src/output/report/gap-advice.ts';
import { noLimits, shortLimits, tableOf } from '../../src/output/report/overview-parts.ts';
import { thorough } from '../../src/pipeline/api.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { showFindings } from '../../src/pipeline/copies/shown-findings.ts';
import { mappedOverview } from '../../src/pipeline/mapped-overview.ts';
import { buildPromiseTable } from '../../src/pipeline/promises/table.ts';
import { insertionOf, withScenario } from '../../src/pipeline/replay/scenario-text.ts';
import { systemSummary } from '../../src/pipeline/summary.ts';
import { repairFile } from './repair/support.ts';

const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
const uri = 'file:///copies/main.dsys';

function check(text: string, fixes = false) {
  workspace.setText(uri, text);
  return checkFile(workspace, uri, { fixes, effort: thorough });
}

const isError = ({ severity }: Finding): boolean => severity === 'error';
const showErrors = (text: string, fixes = false): Finding[] => showFindings(check(text, fixes)).filter(isError);

const store = (size: string, parameters = 'size: Int = 2'): string => `import Etcd from "dsys/products"
part Cell(${parameters}) {
  node store[${size}]
  run Etcd as db on store
}
`;
const cells = (line: string, more = ''): string => `system S {\n  ${line}\n  faults F { crash any cell.store }\n  ${more}\n}\n`;

describe('findings', () => {
  test('equal copies share one, and an accepted copy is left out of it', () => {
    const text = store('size') + cells('part cell[4] = Cell(size: [2, 3, 2, 2])', 'accept stops of cell[3].db because "It is a test."');
    expect(showErrors(text).map(({ copies, deployment }) => ({ copies, deployment }))).toEqual([
      { copies: ['cell[0]', 'cell[2]'], deployment: 'cell[0].db' },
    ]);
  });

  test('one that only some copies have points to their `part` lines', () => {
    const listLabelled = (lines: string): string[] => {
      const text = store('size') + cells(lines);
      return showErrors(text).flatMap(({ labels = [] }) => labels.map(({ span }) => text.slice(span.start, span.end)));
    };
    expect(listLabelled('part cell east = Cell(3)  part cell west = Cell(2)').filter((name) => /east|west/.test(name))).toEqual(['west']);
    expect(listLabelled('part cell east = Cell(2)  part cell west = Cell(2)')).not.toContain('west');
  });

  test('a variant with fewer copies shares that of its base', () => {
    const text = `${store('size')}${cells('const n = 3  part cell[n] = Cell')}system Small = S with (n: 1)`;
    expect(showErrors(text).map(({ within, copies }) => [within, copies?.length])).toEqual([[['S', 'Small'], 3]]);
  });

  test('a `part` line with a syntax error causes no other error', () => {
    const text =
      'part Cell(zs: List<Zone>, n: Int) { node web[n] in zs }  system S { zone a  const all = [a]  part c = Cell(zs: all, n = 2) }';
    expect(showErrors(text).map(({ code }) => code)).toEqual(['DS0002']);
  });

  test("a variant's errors don't count for its base, and the other way round", () => {
    const base = store('size') + cells('const n = 3  part cell[2] = Cell(size: n)');
    const report = check(
      `${base}system Small = S with (n: 2)\nsystem Accepted = Small { accept stops of cell.db because "It is a test." }`,
    );
    const breaks = report.systems.map((each) => systemSummary(report, each, { scenarios: 'apart' }).some(({ kind }) => kind === 'breaks'));
    expect(breaks).toEqual([false, true, false]);
    expect(
      showFindings(report)
        .filter(isError)
        .map(({ within }) => within),
    ).toEqual([['Small']]);
    const marks = report.systems.map((each) => {
      const { rows } = buildPromiseTable(report, each, each.system!, systemSummary(report, each, { scenarios: 'apart' }));
      return rows.filter(({ kind }) => kind === 'runs').map(({ cells: [cell] }) => cell?.mark);
    });
    expect(marks).toEqual([
      ['holds', 'holds'],
      ['breaks', 'breaks'],
      ['withdrawn', 'withdrawn'],
    ]);
  });

  test('one in an imported part appears at the `part` line', () => {
    workspace.setText('file:///copies/cell.dsys', store('size'));
    const text = `import Cell from "./cell.dsys"\n${cells('part cell[2] = Cell')}`;
    const [{ span, labels = [] }] = showErrors(text) as [Finding];
    expect([span.uri, text.slice(span.start, span.end), labels[0]?.span.uri]).toEqual([uri, 'cell', 'file:///copies/cell.dsys']);
  });

  test.each([
    ['one copy', 'part cell[2] = Cell(size: [2, 3])', '', 0],
    ['a variant', 'const n = 3  part cell[2] = Cell(size: n)', 'system Small = S with (n: 2)', 0],
    ['nobody', 'part cell[2] = Cell(size: 3)', '', 1],
  ])('an `accept` that %s needs', (_, line, variant, warnings) => {
    const report = check(store('size') + cells(line, 'accept stops of cell.db because "It is a test."') + variant);
    expect(showFindings(report).filter(({ code }) => code === 'DS2091')).toHaveLength(warnings);
  });

  test('only a written label or failure rate asks for a budget', () => {
    const hasGap = (line: string): boolean => {
      const report = check(`${store('3')}system S { ${line}  faults F { crash any node } }`);
      return systemSummary(report, report.systems[0]!, { scenarios: 'apart' }).some(({ gap }) => gap?.name === 'domain-failure');
    };
    expect(['part a[2] = Cell', 'part cell a = Cell', 'part a = Cell with (mtbf: 90d, mttr: 1h)'].map(hasGap)).toEqual([false, true, true]);
  });
});

describe('folding', () => {
  const copies = ['pod[0]', 'pod[1]'].flatMap((pod) => [
    { name: pod, siblings: 'pod', family: 'pod' },
    ...[0, 1].map((rack) => ({ name: `${pod}.rack[${rack}]`, siblings: `${pod}.rack`, family: 'pod.rack' })),
  ]);
  const tors = copies.filter(({ family }) => family === 'pod.rack').map(({ name }) => `${name}.tor`);

  test('only complete sets fold', () => {
    expect(foldNames(copies, ['core', ...tors])).toEqual(['core', 'pod.rack.tor']);
    expect(foldNames(copies, tors.slice(1))).toEqual(['pod[0].rack[1].tor', 'pod[1].rack.tor']);
  });

  test('equal copies get one row and one verdict', () => {
    const part = 'part Cell { node api[2]  service Api { needs any(api) } }';
    const report = check(`${part} system S { part cell one = Cell  part cell two = Cell  faults F { crash any cell.api } }`);
    const [checked] = report.systems;
    const statements = systemSummary(report, checked!, { scenarios: 'apart' });
    const rows = listShownRows({ table: buildPromiseTable(report, checked!, checked!.system!, statements), reasons: [] });
    expect(rows.map(({ name, subjects }) => [name, subjects])).toEqual([['cell.Api', ['one.Api', 'two.Api']]]);
    expect(briefStatements(statements, false).flatMap(({ service, forTwins }) => (service ? [forTwins?.path] : []))).toEqual(['cell.Api']);
  });
});

describe('fixes and repairs', () => {
  const chain = 'import Etcd from "dsys/products"\npart Site { node validator }\n';
  test.each([
    ['the part', store('2') + cells('part cell[3] = Cell'), 'node store[3]'],
    ['a default', store('size') + cells('part cell[3] = Cell'), 'Cell(size: 3)'],
    ['the items of a list', store('size') + cells('part cell[3] = Cell(size: [2, 5, 2])'), 'Cell(size: [3, 5, 3])'],
    ['a constant with a list', store('size') + cells('const sizes = [3, 2]  part cell[sizes.size] = Cell(sizes)'), 'sizes = [3, 3]'],
    ['named copies', store('size') + cells('part cell a = Cell()  part cell b = Cell(2)'), 'a = Cell(size: 3)  part cell b = Cell(3)'],
    [
      'a shared argument',
      `${store('size')}system S { part cell[3] = Cell(size: 2)  faults F { crash any cell[1..2].store } }`,
      'Cell(size: [2, 3, 3])',
    ],
    [
      'a shared argument as a whole, if a variant has another count',
      `${store('size')}system S { const n = 3  part cell[n] = Cell(size: 2)  faults F { crash any cell[0].store } }  system V = S with (n: 2)`,
      'Cell(size: 3)',
    ],
    ['the count', `${chain}system S { part site[2] = Site  run Etcd on site.validator  faults F { outage any site } }`, 'site[3]'],
  ])('edit %s', (_, text, wanted) => {
    const [error, ...others] = showErrors(text, true);
    const fixed = withEdits(text, error?.fixes?.[0]?.edits ?? []);
    expect([others, fixed]).toEqual([[], expect.stringContaining(wanted)]);
    expect(showErrors(fixed)).toEqual([]);
    expect(repairFile(text).text).toBe(fixed);
  });

  test('a goal of the whole system is repaired in all copies at once', () => {
    const text = `part Pod(core: Node, aggs: Int = 1) { node agg[aggs]  node host[2] (forwards: false)  link agg -- core + host }
      system Hall { node core  part pod[3] = Pod(core)  faults Switch { crash 1 of pod.agg }  requires stays_connected }`;
    expect(repairFile(text).text).toContain('Pod(core, aggs: 2)');
  });

  test('a repair that would harm a variant names it', () => {
    const text = `${store('2')}${cells('part cell[2] = Cell')}system Few = S { faults Lies { byzantine 40% of cell[0].store } }`;
    const { systems, text: after } = repairFile(text);
    expect([after, systems[0]?.harmed, systems[0]?.unmet.length]).toEqual([text, ['Few'], 2]);
  });
});

describe('runs', () => {
  test('code is prepared for each value of `vary`, and refuses other counts', () => {
    const text = store('3') + cells('const n = 2  part cell[n] = Cell', 'scenario Try (duration: 2s) { vary n in 1..3 }');
    const [{ code }] = check(text).systems as [ReturnType<typeof check>['systems'][number]];
    const countNodes = (n: number) => expand(findShape(code, { n }), { constants: { n } }).system?.nodes.length;
    expect([1, 2, 3, 4].map(countNodes)).toEqual([3, 6, 9, undefined]);
  });

  test.each(['', ' { }'])('a scenario can be added to `system V = S%s`', (braces) => {
    const text = `${store('3')}${cells('part cell[2] = Cell')}system V = S${braces}\n`;
    const { code } = check(text).systems[1]!;
    const scenario = { name: 'Try', lines: ['scenario Try under F (duration: 2s) {', '  at 1s crash(cell[1].store[0])', '}'] };
    const { start, end, text: added } = insertionOf(text, code, [scenario]);
    for (const longer of [withScenario(text, code, scenario), text.slice(0, start) + added + text.slice(end)])
      expect(check(longer).systems.map(({ system }) => system?.scenarios.length)).toEqual([0, 1]);
  });
});

describe('equal copies', () => {
  const write = (size: number, more = ''): string => `import Etcd from "dsys/products"
part Cell(size: Int) {
  node api[2] (mtbf: 30d, mttr: 1min)
  node store[size] (mtbf: 30d, mttr: 1min)
  external Pay
  run Etcd as db on store
  service Api { needs any(api), db, Pay  requires availability >= 99% }
}
system S {
  part cell[3] = Cell(size: ${size === 3 ? '[3, 3, 3]' : size})
  faults F { crash any node }
  ${more}
}`;
  const summarize = (text: string) => {
    const report = check(text);
    return { report, statements: systemSummary(report, report.systems[0]!, { scenarios: 'apart' }) };
  };

  test('share an unchecked item, and one line accepts it in all of them', () => {
    const { statements } = summarize(write(3));
    expect(statements.filter(isOpenPromise).map(({ gap }) => gap?.subjects)).toEqual([['cell[0].Api'], ['cell[1].Api'], ['cell[2].Api']]);
    const shown = briefStatements(statements, false).filter(isOpenPromise);
    expect(shown).toHaveLength(1);
    const accepting = summarize(write(3, writeAcceptance(shown[0]!, statements)!.replace('…', 'It is up.')));
    expect(accepting.statements.filter(isOpenPromise)).toEqual([]);
    expect(accepting.report.findings.filter(({ code }) => code === 'DS2091')).toEqual([]);
  });

  test('keep their items open if a line names only one', () => {
    const { statements } = summarize(write(3, 'accept unchecked "availability-inputs: cell[1].Api" because "It is up."'));
    expect(statements.filter(isOpenPromise).map(({ gap }) => gap?.subjects)).toEqual([['cell[0].Api'], ['cell[2].Api']]);
  });

  test('share the rows of a short overview, unless their cells differ', () => {
    const listRows = (text: string, limits = shortLimits): string[] => {
      const report = check(text);
      return tableOf(mappedOverview(report, report.systems[0]!).overview, limits).rows.map(({ row }) => row.name);
    };
    expect(listRows(write(3)).sort()).toEqual(['cell.Api', 'cell.Pay', 'cell.db']);
    expect(listRows(write(3), noLimits)).toHaveLength(9);
    const uneven = listRows(write(3).replace('[3, 3, 3]', '[3, 2, 3]'));
    expect(uneven).toEqual(expect.arrayContaining(['cell[1].Api', 'cell[1].db', 'cell[0].db and cell[2].db']));
  });

  test('need no failure rate of their own for a goal for availability, unless a budget lets them fail', () => {
    const countOpen = (more: string): number =>
      summarize(write(3, more).replace('external Pay', 'external Pay (availability: 99.99%)')).statements.filter(isOpenPromise).length;
    expect(countOpen('')).toBe(0);
    expect(countOpen('faults G { outage any cell }  accept stops of cell.Api under G because "Cells fail alone."')).toBeGreaterThan(0);
  });
});

test('`atleast` and `majority` count the quorums of copies, as if they were listed', () => {
  const quorumsOf = (votes: string) =>
    check(`part Org { node validator[3]  quorum Vote = atleast(2, validator) }
system S { part org[3] = Org  quorum Two = atleast(2, ${votes})  quorum Most = majority(${votes}) }`)
      .systems[0]!.system!.quorums.filter(({ name }) => !name.includes('.'))
      .map(({ system }) => system);
  expect(quorumsOf('org.Vote')).toHaveLength(2);
  expect(quorumsOf('org.Vote')).toEqual(quorumsOf('[org[0].Vote, org[1].Vote, org[2].Vote]'));
});

test.each([
  ['needs Cell.web', 'needs cell.web'],
  ['needs web', 'needs cell.web'],
])('the fix for `%s` names the copies', (written, meant) => {
  const write = (need: string): string => `part Cell { node web[2] }\nsystem S { part cell[2] = Cell  service A { ${need} } }`;
  expect(showErrors(write(written)).map(({ fixes }) => withEdits(write(written), fixes![0]!.edits))).toEqual([write(meant)]);
});

test('an array with a label is called by its name, unless other lines share the label', () => {
  const fold = (more: string): readonly string[] => {
    const { code, system } = check(`part Site { node key }\nsystem S { part operator site[2] = Site  ${more} }`).systems[0]!;
    return foldNames(
      code.copies,
      system!.groups.map(({ name }) => name),
    );
  };
  expect([fold(''), fold('part operator acme = Site')]).toEqual([['site.key'], ['operator.key']]);
});
