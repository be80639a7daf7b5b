/* The law of marks: a command exits with the worst mark that it prints, in every format. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Report } from '../../../src/output/report/json-report.ts';
import { folderWith, Package } from './dsys.ts';

const raft = (lines: string, crashes = 1): string => `import Raft from "dsys/consensus/raft"
system Store {
  node server[3]
  node app
  timing partially_synchronous(delay: 50ms, gst: 0s)
  faults F { crash ${crashes} of server }
  run Raft on server
  workload writers on app { call Submit(command: unique) to any(server) with (rate: 5/s, timeout: 1s, retries: 3) }
  ${lines}
}`;
const scenario = (lines: string): string => `scenario X (duration: 8s, seeds: 1) { ${lines} }`;
const openLine = scenario('at 3s crash(server[0..1])  expect downtime(Submit) <= 30s');
const service = (lines = ''): string => `system Site {
  node web[2] (mtbf: 365d, mttr: 10min)
  node gateway
  faults F { crash 1 of web }
  service Api { needs gateway, atleast(1, web)  requires availability >= 99.9% }
  scenario X (duration: 1s, seeds: 1) { }
  ${lines}
}`;

/** With the exit codes of `check` and `analyze`, of `run`, and of `test`. */
const inputs: Readonly<Record<string, readonly [text: string, check: number, run: number, test: number]>> = {
  healthy: [raft(scenario('expect downtime(Submit) <= 5s')), 0, 0, 0],
  'no-promise': [raft(scenario('at 3s crash(server[0..1])')), 0, 0, 0],
  'failing-line': [raft(scenario('expect messages == 0')), 0, 1, 1],
  'open-line': [raft(openLine), 0, 3, 3],
  'accepted-line': [raft(`${openLine}  accept unchecked "open-expectation" in X because "it is a sketch"`), 0, 0, 0],
  error: [raft(scenario('expect downtime(Submit) <= 5s'), 2), 1, 1, 1],
  'error-and-open-line': [raft(openLine, 2), 1, 1, 1],
  'open-goal': [service(), 3, 0, 3],
  'accepted-goal': [service('accept unchecked "availability-inputs: Api" because "the vendor has no figures"'), 0, 0, 0],
  'no-faults': ['system Site { node web[2]  service Api { needs atleast(1, web) }  scenario X (duration: 1s, seeds: 1) { } }', 0, 0, 0],
  'syntax-error': ['system {', 1, 1, 1],
};

const codes = { holds: 0, breaks: 1, 'not-checked': 3 } as const;

function worst(text: string, broken: RegExp, open: RegExp): number {
  if (broken.test(text)) return 1;
  return open.test(text) ? 3 : 0;
}

const readText = (text: string): number => worst(text, /^\s*(✗|FAIL )|error\[/m, /^\s*(\? |open )/m);
const readMarkdown = (text: string): number => worst(text, /❌|This file has \d+ error/, /❔/);
const readMark = ({ mark }: Pick<Report, 'mark'>): number => codes[mark];

/** The exit code that the marks in a document stand for. */
const readers: Readonly<Record<string, (document: string) => number[]>> = {
  json(text) {
    const report: Report = JSON.parse(text);
    const marks = [...report.statements, ...report.scenarios].map(({ mark }) => mark);
    return [readMark(report), report.summary.error > 0 ? 1 : worst(marks.join(), /breaks/, /not-checked/)];
  },
  sarif(text) {
    const [{ properties, results }] = JSON.parse(text).runs;
    const rules = results.map(({ level, ruleId }: Record<string, string>) => `${level} ${ruleId}`);
    return [readMark(properties), worst(rules.join('\n'), /^error/m, /^warning not-checked/m)];
  },
  junit: (text) => [worst(text, /<failure/, /<error/)],
  github: (text) => [worst(text, /^::error/m, /^::warning .*title=Not checked/m)],
  markdown: (text) => [readMarkdown(text)],
};

function readHtml(page: string): number {
  const { systems } = JSON.parse(/id="report-data">(.*?)<\/script>/s.exec(page)?.[1] ?? '');
  const verdicts = systems.map(({ overview }: { overview: { headline: { verdict: string } } }) => overview.headline.verdict);
  return worst(verdicts.join(), /breaks/, /not-checked/);
}

let dsys: Package;
const folder = folderWith(Object.fromEntries(Object.entries(inputs).map(([name, [text]]) => [`${name}.dsys`, text])));
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true, force: true });
});

describe.each(Object.entries(inputs))('%s', (name, [, check, run, test]) => {
  const file = `${name}.dsys`;
  const read = (format: string): string => readFileSync(join(folder, `out.${format}`), 'utf8');

  it.each(Object.entries({ check, run, test }))('`%s` exits with %i, and every format has that mark', async (command, expected) => {
    const formats = [...Object.keys(readers), ...(command === 'test' ? ['html'] : [])];
    const reports = formats.flatMap((format) => ['--report', `${format}=out.${format}`]);
    const { code, stdout, stderr } = await dsys.runNext([command, file, ...reports], folder);
    expect([code, readText(stdout + stderr)], stdout + stderr).toEqual([expected, expected]);
    for (const [format, reader] of Object.entries(readers)) expect(new Set(reader(read(format))), format).toEqual(new Set([expected]));
    if (command === 'test') expect(readHtml(read('html'))).toBe(expected);
    if (expected === 3) expect(stdout).not.toContain('✓');
  });

  it.each(['--verbose', '--quiet'])('%s changes no mark', async (option) => {
    const { code, stdout } = await dsys.runNext(['check', file, option], folder);
    expect([code, readText(stdout)], stdout).toEqual([check, check]);
  });

  it.each([
    ['text', readText],
    ['json', (text: string) => readMark(JSON.parse(text))],
    // Its table also shows failures that no fault model allows.
    ['markdown', (text: string) => readMarkdown(text.replace(/^\|.*/gm, ''))],
    ['html', readHtml],
  ] as const)('`analyze` has the mark of `check` in %s', async (format, reader) => {
    const { code, stdout, stderr } = await dsys.runNext(['analyze', file, '--format', format], folder);
    expect([code, reader(format === 'text' ? stdout + stderr : stdout)]).toEqual([check, check]);
  });
});

it('names a line that accepts each open promise', async () => {
  for (const name of ['open-line', 'open-goal']) {
    const report: Report = JSON.parse((await dsys.runNext(['test', `${name}.dsys`, '--format', 'json'], folder)).stdout);
    const lines = report.statements.flatMap(({ help = '' }) => /`(accept unchecked .*)"…"`/.exec(help)?.[1] ?? []);
    const accepted = inputs[name]![0].replace(/}$/, `${lines.map((line) => `${line}"we know"\n`).join('')}}`);
    const other = folderWith({ 'accepted.dsys': accepted });
    const { code } = await dsys.runNext(['test', 'accepted.dsys'], other);
    rmSync(other, { recursive: true });
    expect([lines.length, code]).toEqual([1, 0]);
  }
});

it('shows a hint only with --verbose, and fails on it only with --strict', async () => {
  const check = (...options: string[]) => dsys.runNext(['check', 'no-faults.dsys', ...options], folder);
  expect(await check()).toMatchObject({ code: 0, stdout: expect.not.stringContaining('not checked') });
  expect(await check('--verbose')).toMatchObject({ code: 0, stdout: expect.stringContaining('hint, not checked') });
  expect((await check('--strict')).code).toBe(1);
});

it('fails an open promise with 1 under --strict', async () => {
  const { code, stdout } = await dsys.runNext(['test', 'open-line.dsys', '--strict', '--format', 'json'], folder);
  expect([code, JSON.parse(stdout).mark]).toEqual([1, 'breaks']);
});

it.each([[[]], [['--dry-run']]])('`check --fix` %j exits like a check', async (options) => {
  expect((await dsys.runNext(['check', 'open-goal.dsys', '--fix', ...options], folder)).code).toBe(3);
});

it('`run --worst-cases` plays the generated runs, and names them so that `run` finds them', async () => {
  const other = folderWith({ 'lossy.dsys': raft('channel server -- server with (loss: 95%)') });
  const { code, stdout, stderr } = await dsys.runNext(['run', 'lossy.dsys', '--worst-cases'], other);
  const again = await dsys.runNext(['run', 'lossy.dsys', /^ {2}(Calm\w+) /m.exec(stdout)![1]!, '--runs', '1'], other);
  rmSync(other, { recursive: true });
  expect([code, again.code]).toEqual([1, 1]);
  expect(stderr).toContain('DS5040');
});
