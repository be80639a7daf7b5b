import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import { describe, expect, it } from 'vitest';
import { renderFinding } from '../../../src/output/report/finding-text.ts';
import { renderGithub } from '../../../src/output/report/github.ts';
import { renderJson } from '../../../src/output/report/json.ts';
import { renderJunit } from '../../../src/output/report/junit.ts';
import { lineHashes } from '../../../src/output/report/line-hashes.ts';
import { markdownText } from '../../../src/output/report/markdown.ts';
import type { Report } from '../../../src/output/report/report.ts';
import { renderSarif } from '../../../src/output/report/sarif.ts';
import { SourceLocator } from '../../../src/output/report/sources.ts';
import { plain } from '../../../src/output/report/style.ts';
import { readJunit } from '../../support/readers.ts';
import { bankText, bankUri, failing, libraryUri, places, report, requirement, spanOf } from './made-up-report.ts';

const page = '# DS3004: a quorum may be lost\n\nSome *text*.\n';
const documentation = (code: string): string | undefined => (code === 'DS3004' ? page : undefined);
const empty: Report = { command: 'check', version: '0.1.0', files: [], scenarios: [], stopped: 'no', strict: false };

describe('JSON', () => {
  it('is stable', async () => {
    await expect(renderJson(report, places)).toMatchFileSnapshot('snapshots/json.txt');
  });

  it('writes what is not a number as null', () => {
    const odd = { ...requirement, numbers: { ratio: Number.POSITIVE_INFINITY } };
    const text = renderJson({ ...report, files: [{ uri: bankUri, findings: [odd], statements: [], cards: [] }] }, places);
    expect(JSON.parse(text).findings[0].numbers).toEqual({ ratio: null });
  });
});

describe('SARIF', () => {
  const schema = JSON.parse(readFileSync(new URL('sarif-schema-2.1.0.json', import.meta.url), 'utf8'));
  const ajv = new Ajv2020({ strict: false, allErrors: true });
  addFormats.default(ajv);
  const validate = ajv.compile(schema);

  it('is stable', async () => {
    await expect(renderSarif(report, places, documentation)).toMatchFileSnapshot('snapshots/sarif.txt');
  });

  it.each([
    { name: 'one of everything', given: report },
    { name: 'nothing', given: empty },
    { name: 'stopped', given: { ...report, stopped: 'limit' as const } },
  ])('satisfies the schema of OASIS: $name', ({ given }) => {
    validate(JSON.parse(renderSarif(given, places, documentation)));
    expect(validate.errors ?? []).toEqual([]);
  });

  const resultsOf = (given: Report) => JSON.parse(renderSarif(given, places, documentation)).runs[0].results;

  it('fingerprints do not depend on lines above, and tell equal findings apart', () => {
    const twice: Report = {
      ...report,
      files: [{ uri: bankUri, findings: [requirement, requirement], statements: [], cards: [] }],
      scenarios: [],
    };
    const prints = resultsOf(twice).map((result: { partialFingerprints: Record<string, string> }) => result.partialFingerprints);
    expect(new Set(prints.map((print: Record<string, string>) => print['dsysFinding/v1'])).size).toBe(2);
    const changed = { ...requirement, message: 'other numbers', numbers: { n: 9 } };
    expect(
      resultsOf({ ...twice, files: [{ uri: bankUri, findings: [changed], statements: [], cards: [] }] })[0].partialFingerprints,
    ).toEqual(prints[0]);
  });

  it('names lines by the hashes that GitHub computes', () => {
    // From the tests of GitHub's own upload action.
    expect(lineHashes('')).toEqual(['c129715d7a2bc9a3:1']);
    expect(lineHashes(' a\nb\n  \t\tc\n d')).toEqual([
      '271789c17abda88f:1',
      '54703d4cd895b18:1',
      '180aee12dab6264:1',
      'a23a3dc5e078b07b:1',
    ]);
    const mixed = ' hello; \t\nworld!!!\r\n\n\r  \t\tGreetings\r End\r\n';
    expect(lineHashes(mixed).slice(4)).toEqual(['b3edc88f2938467e:1', 'c8e28b0b4002a3a0:1', 'c129715d7a2bc9a3:1']);
    expect(lineHashes('Lorem ipsum dolor sit amet.\n'.repeat(10)).slice(4, 7)).toEqual([
      'a7f2ff13bc495cf2:5',
      'a7f2ff13bc495cf2:6',
      'a7f2ff1481e87703:1',
    ]);
    const [first] = resultsOf(report);
    const line = first.locations[0].physicalLocation.region.startLine;
    expect(first.partialFingerprints.primaryLocationLineHash).toBe(lineHashes(bankText)[line - 1]);
  });

  it('has all that GitHub requires, and no place outside of the repository', () => {
    const inLibrary = { ...requirement, span: spanOf('OneLeader', libraryUri), fixes: [] };
    const text = renderSarif(
      { ...report, files: [{ uri: bankUri, findings: [inLibrary, requirement], statements: [], cards: [] }] },
      places,
      () => undefined,
    );
    const [run] = JSON.parse(text).runs;
    const filled = { text: expect.stringMatching(/./) };
    for (const rule of run.tool.driver.rules)
      expect(rule).toMatchObject({ shortDescription: filled, fullDescription: filled, help: filled });
    const uris = [...text.matchAll(/"uri": "(.*)"/g)].map(([, uri]) => uri);
    expect(new Set(uris)).toEqual(new Set(['systems/bank.dsys']));
    expect(run.results[0].message.text).toContain('In dsys-library:/consensus/vote.dsys, line 4: declared here.');
    expect(run.results[1].message.text).toContain('In dsys-library:/consensus/vote.dsys, line 3: required here.');
  });

  it('takes no text for a placeholder or a link, in any message', () => {
    const [text, { span }] = ['a {0} [door](x)', requirement];
    const nasty = { ...requirement, message: text, labels: [{ span, message: text }], fixes: [{ title: text, edits: [{ span, text }] }] };
    const [result] = resultsOf({ ...report, files: [{ uri: bankUri, findings: [nasty], statements: [], cards: [] }] });
    const [fix] = result.fixes;
    for (const message of [result.message, result.relatedLocations[0].message, fix.description])
      expect(message.text).toContain('a {{0}} [door] (x)');
    expect(fix.artifactChanges[0].replacements[0].insertedContent).toEqual({ text });
  });

  it('takes no text for a link', () => {
    const nasty = { ...requirement, message: 'a [door](https://example.org)' };
    expect(resultsOf({ ...report, files: [{ uri: bankUri, findings: [nasty], statements: [], cards: [] }] })[0].message.text).toMatch(
      /^a \[door\] \(https/,
    );
  });
});

describe('JUnit', () => {
  it('is stable', async () => {
    await expect(renderJunit(report, places)).toMatchFileSnapshot('snapshots/junit.txt');
  });

  it('holds no character that XML forbids', () => {
    const nasty = { ...requirement, message: 'a\u0000b\u001b[1m <&>"\ud800 ]]> \u{1f600}\ufffe' };
    const text = renderJunit({ ...report, files: [{ uri: bankUri, findings: [nasty], statements: [], cards: [] }] }, places);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for
    expect(text).not.toMatch(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|\p{Surrogate}/u);
    expect(text).toContain('a␀b␛[1m &lt;&amp;&gt;&quot;\\u{d800} ]]&gt; \u{1f600}\\u{fffe}');
  });

  it('names classes that Jenkins can split, and how long each case took', async () => {
    const sources = { ...places.sources, pathOf: () => '/systems/v1.2/bank.dsys' };
    const [file] = report.files;
    const [scenario] = report.scenarios;
    if (!file || !scenario) throw new Error('no report');
    const timed = { ...report, files: [{ ...file, seconds: 0.25 }], scenarios: [{ ...scenario, seconds: 1.5 }] };
    const { testsuite, time } = await readJunit(renderJunit(timed, new SourceLocator(sources)));
    expect(time).toBe(1.75);
    expect(testsuite[0]?.testcase.map(({ name, classname, file, time }) => ({ name, classname, file, time }))).toEqual([
      { name: 'check', classname: 'systems.v1_2.bank', file: 'systems/bank.dsys', time: 0.25 },
      { name: 'Bank.Crash', classname: 'systems.v1_2.bank', file: 'systems/bank.dsys', time: 1.5 },
    ]);
  });

  it('says that a run was stopped, not that it failed', () => {
    const stopped = { ...failing, verdicts: [], findings: [], passed: false, stopped: 'limit' as const };
    expect(renderJunit({ ...report, scenarios: [{ result: stopped, repeat: 'dsys run' }] }, places)).toContain(
      '<error message="stopped by a limit" type="stopped"/>',
    );
  });
});

describe('text of a specification', () => {
  const commands = 'two\n::error::x\r\n  ::set-output name=a::b ##vso[task.complete] ##[error]c ##teamcity[d] \u001b[31me\u009b0m\u202e';
  const nasty: Report = {
    ...report,
    files: [{ uri: bankUri, findings: [{ ...requirement, message: commands, why: commands }], statements: [], cards: [] }],
  };

  it.each([
    { format: 'text', render: () => renderFinding({ ...requirement, message: commands, why: commands, notes: [commands] }, places, plain) },
    { format: 'JSON', render: () => renderJson(nasty, places) },
    { format: 'SARIF', render: () => renderSarif(nasty, places, documentation) },
    { format: 'JUnit', render: () => renderJunit(nasty, places) },
    { format: 'Markdown', render: () => markdownText(commands) },
  ])('is no command to a CI job or a terminal: $format', ({ render }) => {
    const text = render();
    expect(text).toContain('error');
    expect(text).not.toMatch(/^\s*::\w.*::|##[\w-]*\[/m);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for
    expect(text).not.toMatch(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202e]/);
  });

  it('is the same to who parses the JSON', () => {
    expect(JSON.parse(renderJson(nasty, places)).findings[0].why).toBe(commands);
  });
});

describe('GitHub annotations', () => {
  it('are stable', async () => {
    await expect(renderGithub(report, places)).toMatchFileSnapshot('snapshots/github.txt');
  });

  it('stay on one line each, whatever the message', () => {
    const nasty = { ...requirement, message: '100%, a:b\r\n::error::injected' };
    const text = renderGithub({ ...empty, files: [{ uri: bankUri, findings: [nasty], statements: [], cards: [] }] }, places);
    expect(text.trimEnd().split('\n')).toHaveLength(1);
    expect(text).toContain('::100%25, a:b␍%0A:\\:error::injected%0A');
  });

  it('name files from the root of the repository', () => {
    const below = new SourceLocator({ ...places.sources, pathOf: () => 'bank.dsys' });
    expect(renderGithub(report, below)).toMatch(/^::error file=systems\/bank.dsys,/);
  });
});
