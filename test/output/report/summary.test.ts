import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import { describe, expect, it } from 'vitest';
import { checkWorkspace } from '../../../language-server/features/check-workspace.ts';
import { listCounts, summaryAt, summaryOf as summaryInEditor } from '../../../language-server/features/summaries.ts';
import { Session } from '../../../language-server/runs/session.ts';
import { shortReport } from '../../../src/apps/cli/agent/short-report.ts';
import type { Severities } from '../../../src/findings/finding.ts';
import { openItem } from '../../../src/findings/gap-names.ts';
import { isOpenPromise } from '../../../src/findings/mark.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import type { Pages } from '../../../src/language/frontend/pages.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { toViewModel } from '../../../src/output/editor-api/to-view-model.ts';
import { renderGithub } from '../../../src/output/report/github.ts';
import { renderJson } from '../../../src/output/report/json.ts';
import { renderJunit } from '../../../src/output/report/junit.ts';
import type { Report } from '../../../src/output/report/report.ts';
import { renderMarkdown } from '../../../src/output/report/report-markdown.ts';
import { renderSarif } from '../../../src/output/report/sarif.ts';
import { SourceLocator } from '../../../src/output/report/sources.ts';
import { renderStatements } from '../../../src/output/report/statement-text.ts';
import { statementsOf, strictFailure } from '../../../src/output/report/statements.ts';
import { plain } from '../../../src/output/report/style.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { audit } from '../../../src/tools/audit/audit.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

const uri = 'file:///work/a.dsys';
const workspace = new Workspace({
  readText: () => undefined,
  library: nodeLibrary(fileURLToPath(new URL('../../../package.json', import.meta.url))),
});
const pathOf = (each: string) => each.replace('file:///work/', '');
const places = new SourceLocator({ textOf: (each) => workspace.text(each), pathOf, repositoryPathOf: pathOf });
const options = { style: plain, verbose: false, brief: false, quiet: false };

/** What `dsys check` reports of a text, or `dsys test` if `runs` is set. */
function reportOf(text: string, { runs = false, severities = {} as Severities, at = uri } = {}): Report {
  workspace.setText(at, text);
  const checked = checkFile(workspace, at, { severities });
  const scenarios = (runs ? checked.systems : []).flatMap(({ code }) => {
    const request = { code, scenarios: [], seed: null, runs: 1, trace: false, constants: {}, limits: defaultLimits };
    const all = [...runScenarios(request).results, ...runExplorations(request).results];
    return all.map((result) => ({ result, repeat: '', acceptedGaps: code.acceptedGaps }));
  });
  const statements = summaryOf(checked, { scenarios: runs ? 'run' : 'skipped' });
  return {
    command: runs ? 'test' : 'check',
    version: '1.0.0',
    files: [{ uri: at, findings: checked.findings, statements, cards: [] }],
    scenarios,
    stopped: 'no',
    strict: false,
  };
}

const summary = (...given: Parameters<typeof reportOf>) => renderStatements(reportOf(...given), places, options);
const verboseSummary = (...given: Parameters<typeof reportOf>) =>
  renderStatements(reportOf(...given), places, { ...options, verbose: true });

const strictSummary = (...given: Parameters<typeof reportOf>) => renderStatements({ ...reportOf(...given), strict: true }, places, options);

const vote = `protocol Vote {
  quorum Majority = majority(members)
  requires safety intersect(Majority)
  requires liveness available(Majority)
}`;
const bank = (body: string, protocols = vote) => `${protocols}
system Bank {
  zone a, b, c
  node db[3] in [a, b, c]
  link db -- db with (latency: 2ms)
  ${body}
}`;
const withArbiter = 'node arbiter in [c]  link db -- arbiter with (latency: 2ms)';

describe('a hint reaches every format', () => {
  const text = bank(`${withArbiter}  faults F { crash 1 of db }  run Vote on db + arbiter`);
  const item = /the failure of `?arbiter`?, which no fault model allows to crash/;
  const formats: Record<string, (report: Report) => string> = {
    text: (report) => renderStatements(report, places, { ...options, verbose: true }),
    json: (report) => renderJson(report, places),
    sarif: (report) => renderSarif(report, places, () => undefined),
    junit: (report) => renderJunit(report, places),
    github: (report) => renderGithub(report, places),
    markdown: (report) => renderMarkdown(report, places),
  };
  const both = (format: string) => [false, true].map((strict) => formats[format]?.({ ...reportOf(text), strict }) ?? '');

  it.each(Object.entries(formats))('%s, from a check and from an exploration', (_, render) => {
    const checked = render(reportOf(text));
    expect(checked).toMatch(item);
    expect(checked).toMatch(/`Bank` survives 1 crash in `db`/);
    const report = reportOf(bank('run Vote on db  explore All { }'), { runs: true });
    const scenarios = report.scenarios.map(({ result, repeat }) => ({
      repeat,
      result: { ...result, explored: result.explored && { ...result.explored, notChecked: [openItem('hunt', [], 'the second timeout')] } },
    }));
    expect(render({ ...report, scenarios })).toContain('the second timeout');
  });

  it('but not the short answers', () => {
    expect(summary(text)).toBe('✓ `Bank` survives 1 crash in `db`.\n');
    expect(shortReport(renderJson(reportOf(text), places))).not.toMatch(item);
  });

  it('the editor', () => {
    workspace.setText(uri, text);
    const session = new Session(workspace, () => [uri], {} as Pages);
    expect(checkWorkspace(session).summary).toContainEqual({ kind: 'not-checked', text: expect.stringMatching(item) });
    expect(session.report(uri).systems.map((system) => listCounts(summaryInEditor(session, uri, system)))).toEqual([['1 not checked']]);
    expect(summaryAt(session, uri, text.indexOf('Bank')).join()).toMatch(item);
  });

  it('is skipped or a notice, and with --strict a failure', () => {
    const [junit, strictJunit] = both('junit');
    expect(junit).toMatch(/failures="0" errors="0" skipped="1".*<skipped message="Not checked/s);
    expect(strictJunit).toMatch(/failures="1" errors="0" skipped="0"/);
    expect(both('github').map((each) => /^::(\w+) .*title=Not checked/m.exec(each)?.[1])).toEqual(['notice', 'error']);
    const ajv = new Ajv2020({ strict: false });
    addFormats.default(ajv);
    const validate = ajv.compile(JSON.parse(readFileSync(new URL('sarif-schema-2.1.0.json', import.meta.url), 'utf8')));
    const logs = both('sarif').map((each) => JSON.parse(each));
    expect(logs.map((log) => log.runs[0].results.filter(({ level }: { level: string }) => level === 'error').length)).toEqual([0, 1]);
    for (const log of logs) expect(validate(log) || validate.errors).toBe(true);
  });
});

describe('a guarantee that a protocol gives up', () => {
  const store = `protocol Vote(cached: Bool = false) {
  requires liveness available(majority(members))
  risks stale_reads "{n} members answer from their caches" if cached
  risks lost_writes, data_loss "the only copy can be gone" if not keeps_data(members)
}`;
  const restart = 'faults F { crash 1 of db with (recovers: true) }';
  const text = bank(`${restart}  run Vote(cached: true) on db`, store);
  const risk = '`Vote` can return stale reads: 3 members answer from their caches';
  const kinds = (body: string) => reportOf(bank(body, store)).files[0]?.statements.map(({ kind }) => kind);

  it('replaces "survives" only where its condition is true', () => {
    expect(summary(text)).toContain(`\`Bank\` stays available through 1 crash, although it can return stale reads.\n    risk: ${risk}\n`);
    expect(summary(bank(`${restart}  run Vote on db`, store))).toBe('✓ `Bank` survives 1 crash.\n');
  });

  it('limits only the claim about the fault model under which it applies', () => {
    const said = summary(bank(`${restart}  faults G { outage 1 of [a, b, c] }  run Vote on db`, store));
    expect(said).toContain('✓ `Bank` survives 1 crash.');
    expect(said).toContain('the outage of any 1 of 3 zones, although it can lose writes and can lose stored data.');
  });

  it('applies if its condition has no value', () => {
    const protocol = 'protocol Vote { risks stale_reads "it is cut off" if longest_partition > 1h }';
    expect(summary(bank('faults F { partition }  run Vote on db', protocol))).toContain('risk:');
  });

  it('is no result in SARIF once its finding is expected, because code scanning would open an alert', () => {
    const system = 'import Etcd from "dsys/products"\nsystem Two { node etcd[2]  faults One { crash 1 of etcd }  run Etcd on etcd\n}';
    const runOf = (source: string) => JSON.parse(renderSarif(reportOf(source), places, () => undefined)).runs[0];
    expect(runOf(system).results).toContainEqual(expect.objectContaining({ ruleId: 'DS3004' }));
    const { results, invocations } = runOf(system.replace(/}$/, 'expect finding DS3004 because "It teaches."\n}'));
    expect(results).not.toContainEqual(expect.objectContaining({ ruleId: 'DS3004' }));
    expect(invocations[0].toolExecutionNotifications).toContainEqual(expect.objectContaining({ descriptor: { id: 'accepted' } }));
  });

  it('reaches every format, and fails each with --strict', () => {
    const report = { ...reportOf(text), strict: true };
    const json = renderJson(report, places);
    expect(JSON.parse(json).statements).toContainEqual(expect.objectContaining({ kind: 'risk', text: risk }));
    expect(JSON.parse(renderSarif(report, places, () => undefined)).runs[0].results).toContainEqual(
      expect.objectContaining({ ruleId: 'risk', level: 'error' }),
    );
    expect(renderJunit(report, places)).toMatch(/failures="1".*stale reads/s);
    expect(renderGithub(report, places)).toMatch(/^::error .*title=Risk::.*stale reads/m);
    expect(renderMarkdown(report, places)).toMatch(/❌ Risk.*stale reads/);
    expect(shortReport(json)).toMatch(/^Risk.*stale reads/m);
    expect(shortReport(json)).not.toContain('No problems');
    const session = new Session(workspace, () => [uri], {} as Pages);
    expect(summaryAt(session, uri, text.indexOf('Bank')).join()).toContain('stale reads: 3 members');
  });

  it('is accepted once each of its outcomes is', () => {
    const body = 'faults F { crash 1 of db }  run Vote on db  accept lost_writes of Vote because "a"';
    expect(kinds(body)).toContain('risk');
    const accepted = `${body}  accept data_loss of Vote under F because "b"`;
    expect(kinds(accepted)).toEqual(['holds', 'accepted']);
    expect(reportOf(bank(accepted, store)).files[0]?.findings.map(({ code }) => code)).not.toContain('DS2091');
  });
});

describe('what a check says that it covers', () => {
  it('names the faults of each model, and that the models are checked apart', () => {
    expect(verboseSummary(bank('faults Z { outage 1 of [a, b, c] }  faults N { crash 1 of db }  run Vote on db'))).toBe(
      '✓ `Bank` survives the outage of any 1 of 3 zones, or else 1 crash. Pauses, if any, are not estimated.\n    assumed: `Z` and `N` never happen at the same time\n',
    );
  });

  it.each([
    ['no fault model', bank('run Vote on db'), 'not checked: any faults, because there is no `faults` block'],
    ['a zone that never fails', bank('faults F { outage 1 of [a, b] }  run Vote on db'), 'the failure of `db[2]`, which no fault model'],
    ['a budget of zero', bank('faults F { crash 0 of db }  run Vote on db'), 'the failure of `db`, which no fault model'],
    ['no deployment', bank('faults F { crash 1 of db }'), 'no protocol runs'],
    [
      'idle nodes',
      `${vote} system S { node db[3]  node queue  run Vote on db }`,
      'the nodes of `queue`, which no protocol, workload or service uses',
    ],
    ['no requirements', bank('faults F { crash 3 of db }  run P on db', 'protocol P { }'), 'which faults `P` survives'],
    ['only safety', bank('faults F { crash 3 of db }  run P on db', 'protocol P { requires safety n > 1 }'), 'whether `P` stays available'],
    ['a kind of fault', bank('faults F { crash 1 of db  loss 90% }  run Vote on db'), 'how `Vote` copes with message loss'],
    ['scenarios', bank('run Vote on db  scenario S (duration: 1s) { }'), 'the scenarios, which `dsys test` runs'],
    ['no system', vote, 'the file has no `system`'],
    ['a syntax error', bank('run on'), 'is not checked until its errors are fixed'],
    [
      'a requirement without a value',
      bank('run P on db  expect finding DS3091', 'protocol P { requires liveness 1 / (n - 3) > 0 }'),
      'the requirement `1 / (n - 3) > 0` of `P`',
    ],
  ])('says what is missing: %s', (_, text, sentence) => {
    expect(strictSummary(text)).toContain(sentence);
  });

  it('never says that a fault is survived if no requirement looks at it, or if it reaches no member', () => {
    expect(summary(bank('faults F { crash 3 of db }  run P on db', 'protocol P { requires liveness n > 1 }'))).not.toMatch(/` survives/);
    expect(summary(bank(`${withArbiter}  faults F { crash 1 of arbiter }  run Vote on db`))).not.toMatch(/` survives/);
    expect(summary(bank('faults F { crash 1 of db  loss 90% }  run Vote on db'))).toMatch(/^\? `Bank` survives 1 crash\.\n/);
  });

  it('does not contradict a finding that something stops', () => {
    expect(summary(bank('faults F { partition with (for: 24h) }  run Vote on db[0] + db[1]'))).toMatch(/^✗ `Bank`/);
    expect(summary(bank('faults F { crash 1 of db }  run Vote on db  quorum Each = atleast(3, db)'))).toMatch(
      /^✓ In `Bank`, `Vote` survives 1 crash, but has 1 warning\.\n/,
    );
  });

  it('does not say that several deployments "has" a warning', () => {
    const runs = 'run Vote as a on db  run Vote as b on db';
    expect(summary(bank(`faults F { crash 1 of db }  ${runs}  quorum Each = atleast(3, db)`))).toMatch(
      /^✓ In `Bank`, `a` and `b` survive 1 crash\. The check also found 1 warning/,
    );
  });

  it('lists accepted findings, and claims only the deployments that survive', () => {
    const text = bank('faults F { crash 1 of db }  run Vote as big on db  run Vote as small on db[0]');
    const expected = verboseSummary(text.replace(/}$/, 'accept stops of small because "It is a cache."\n}'));
    expect(expected).toMatch(/^✓ In `Bank`, `big` survives 1 crash\. Pauses, if any, are not estimated\.\n/);
    expect(expected).toMatch(/^ {4}accepted: .* \[DS3004\]\. Reason: "It is a cache"$/m);
    expect(summary(text, { severities: { DS3004: 'off' } })).toMatch(/^ {4}accepted: .* \[DS3004\], which dsys.json turns off$/m);
    expect(summary(text, { severities: { DS3004: 'warning' } })).toMatch(/^ {4}accepted: .* which dsys.json lowers to warning$/m);
    expect(summary(text)).toMatch(/^✗ `Bank` fails the check\.\n/);
  });

  it('merges equal sentences, and is compact for many files unless it is verbose', () => {
    const files = Array.from({ length: 21 }, (_, n) => {
      return reportOf(bank('run Vote on db').replace('Bank', `B${n}`), { at: `file:///work/${n}.dsys` }).files;
    }).flat();
    const report = { ...reportOf(vote), files };
    expect(renderStatements(report, places, options)).toMatch(/^21 systems meet/);
    expect(renderStatements({ ...report, strict: true }, places, options).split('\n')).toEqual([
      '21 systems meet their requirements, within the limits below.',
      'Not checked in `B0`, `B1`, `B2` and 18 more: any faults, because there is no `faults` block.',
      'For the summary of each system, add --verbose.',
      '',
    ]);
    expect(renderStatements(report, places, { ...options, verbose: true })).toMatch(
      /^✓ 19\.dsys: `B19` meets.*\n.*not checked: any faults/m,
    );
  });
});

describe('what runs say that they cover', () => {
  const store = `specification Cell { var v = 0  operation Get(): Int { reply v } }
protocol P {
  quorum One = atleast(1, members)
  requires liveness available(One)
  var x = 0
  operation Get(): Int
  on op: Get { x = 0 }
  invariant Zero { forall m in members: m.x == 0 }
}`;
  const tested = (body: string, faults = '') =>
    reportOf(`${store} system S { node db[2]  node c  faults F { crash 1 of db ${faults} }  run P on db\n${body} }`, {
      runs: true,
    });
  const said = (...given: Parameters<typeof tested>) => renderStatements(tested(...given), places, { ...options, verbose: true });

  it.each([
    ['at 1s crash(db[0])', "crash(db[0])`: it never happened, because it isn't due until 1s and the run ends at 1s"],
    ['at 2s call Get() from c to db[0]', 'to db[0]`: it never happened'],
    ['when db[0].x == 0 after 2s crash(db[0])', 'crash(db[0])`: it never happened'],
  ])('an action after the end of the run: %s', (action, gap) => {
    expect(said(`scenario A (duration: 1s) { ${action} }`)).toContain(gap);
    expect(said(`scenario A (duration: 3s) { ${action} }`)).not.toContain('never happened');
  });

  it("a property of the library that was never triggered, unless the scenario's own expectations were checked", () => {
    const gap = '`leads_to ReadAnswered`: its condition never held once the faults were over and the network was stable';
    const etcd = (expectation: string, more = '') =>
      verboseSummary(
        `import Etcd from "dsys/products"
        system S { node s[3]  run Etcd as kv on s  service W { needs kv }  scenario A (duration: 15s) { ${expectation} }  ${more} }`,
        { runs: true },
      );
    expect(etcd('')).toContain(`Not checked in \`S.A\`: ${gap}; the library declares this property for \`kv\``);
    expect(etcd('', `accept unchecked "vacuous-property: ReadAnswered" in A because "No reads."`)).toContain(`not checking ${gap}`);
    expect(etcd('expect downtime(W) <= 1s')).not.toContain('ReadAnswered');
  });

  it('expectations about calls that were never made or answered', () => {
    expect(said('scenario A (duration: 1s) { expect throughput(Get) <= 5/s }')).toContain('`Get` was never called');
    const report = tested(
      'workload w on c { call Get() to db[0] with (rate: 5/s) }  scenario A (duration: 1s) { expect linearizable(Cell) }',
    );
    expect(renderStatements(report, places, options)).toContain('Not checked in `S.A`: `linearizable(Cell)`: no call was answered');
    expect(JSON.parse(renderJson(report, places)).scenarios[0].verdicts[0]).toMatchObject({ passed: true, result: 'not-checked' });
    const [{ system } = { system: null }] = checkFile(workspace, uri).systems;
    const views = report.scenarios.map(({ result }) => system && toViewModel(system, result, () => null).notChecked);
    expect(views).toEqual([[expect.stringContaining('no call was answered')]]);
  });

  it('a scenario that injects a kind of fault leaves it open', () => {
    const gaps = statementsOf(tested('scenario A under F (duration: 1s) { at 0s chaos(rate: 1/s) }', 'loss 5%')).filter(isOpenPromise);
    expect(gaps.map(({ gap }) => gap?.name)).toContain('uncovered-fault');
  });

  it('a failing scenario takes back what the requirements promised', () => {
    expect(said('scenario A (duration: 1s) { expect messages >= 5 }')).toMatch(/^✗ `S` fails in `A`\.\n(?!.*survives)/s);
  });
});

it('an audit names the workloads and custom resources that it did not judge', () => {
  const object = (apiVersion: string, kind: string, name: string) =>
    JSON.stringify({ apiVersion, kind, metadata: { name }, spec: { replicas: 3 } });
  const text = [
    object('apps/v1', 'StatefulSet', 'db'),
    object('apps/v1', 'Deployment', 'web'),
    object('databases.example.com/v1', 'Cluster', 'pg'),
    object('v1', 'ConfigMap', 'settings'),
    object('networking.k8s.io/v1', 'Ingress', 'door'),
  ].join('\n');
  const statements = audit([{ uri, text }], nodeLibrary(import.meta.url)).statements;
  expect(statements.map(({ kind, text }) => `${kind} ${/`(\w+)`/.exec(text)?.[1]}`)).toEqual([
    'not-checked db',
    'not-checked web',
    'not-checked pg',
  ]);
});

describe('`accept unchecked`', () => {
  const spared = (line: string, run = 'run Vote on db + arbiter') => bank(`${withArbiter}  faults F { crash 1 of db }  ${run}  ${line}`);
  const of = (kind: string, report: Report) => statementsOf(report).flatMap((each) => (each.kind === kind ? [each.text] : []));
  const warnings = ({ files }: Report) => files.flatMap(({ findings }) => findings.filter(({ code }) => /^DS(209|1267)/.test(code)));
  const line = 'accept unchecked "node-failure: arbiter" because "It is a managed service."';

  it('accepts the named item, which stays in the summary with its reason', () => {
    const report = reportOf(spared(`${line}  scenario Calm (duration: 1s) { }`));
    expect(of('accepted', report)).toEqual([
      'not checking the failure of `arbiter`, which no fault model allows to crash. Reason: "It is a managed service"',
    ]);
    expect(of('not-checked', report)).toEqual([]);
    expect(of('not-checked', { ...report, strict: true })).toEqual(['the scenarios, which `dsys test` runs']);
    expect(warnings(report)).toEqual([]);
  });

  it('is harmless for an item that only --strict reports', () => {
    const report = reportOf(spared(`${line}  scenario Calm (duration: 1s) { }  accept unchecked "skipped-runs" because "Nightly."`));
    expect([...warnings(report), ...of('not-checked', { ...report, strict: true })]).toEqual([]);
  });

  it('stops matching, and says so, when the gap grows', () => {
    const report = reportOf(spared(`node second  link nodes -- second  ${line}`, 'run Vote on db + arbiter + second'));
    expect(of('not-checked', report)).toEqual([expect.stringContaining('`arbiter` and `second`')]);
    expect(warnings(report)).toMatchObject([{ code: 'DS2091', help: expect.stringContaining('"node-failure: arbiter, second"') }]);
  });

  it('accepts the gap of one deployment only', () => {
    const runs = 'faults F { crash 1 of db  duplicate 1% }  run Vote as one on db  run Vote as two on db';
    const report = reportOf(bank(`${runs}  accept unchecked "uncovered-fault: one, duplicate" because "Idempotent."`));
    expect(of('not-checked', report)).toEqual([expect.stringMatching(/^how `two` copes/)]);
  });

  it('accepts what a run left out only in the scenario that it names', () => {
    const runs = 'faults F { crash 1 of db }  run Vote on db  scenario A (duration: 1s) { }  scenario B (duration: 1s) { }';
    const report = reportOf(bank(`${runs}  accept unchecked "no-property" in A because "A smoke test."`), { runs: true });
    expect(statementsOf(report).flatMap(({ kind, subject }) => (kind === 'not-checked' ? [subject] : []))).toEqual(['Bank.B']);
    expect(strictFailure(statementsOf(report))[1]).toContain('accept unchecked "no-property" in B because');
    expect(warnings(reportOf(bank(`${runs}  accept unchecked "x" in C because "y"`)))).toMatchObject([{ code: 'DS1267' }]);
  });

  it.each([
    ['', 'DS1267'],
    ['TODO: say why', 'DS2093'],
    ['…', 'DS2093'],
  ])('reports the reason "%s"', (reason, code) => {
    expect(warnings(reportOf(spared(`accept unchecked "node-failure: arbiter" because "${reason}"`)))).toMatchObject([{ code }]);
  });

  it('suggests no line that would also match an accepted item', () => {
    const about = { subject: 'S', span: { uri: 'file:///s.dsys', start: 0, end: 0 }, gap: { name: 'cut-links', subjects: ['F'] } } as const;
    const accepted = { ...about, kind: 'accepted', text: 'not checking the links of `a`', openText: 'the links of `a`' } as const;
    expect(strictFailure([accepted, { ...about, kind: 'not-checked', text: 'the links of `b`' }])[1]).toContain('"cut-links: F, 2 of 2"');
  });

  it('suggests no line for a system that has errors', () => {
    expect(strictFailure(statementsOf({ ...reportOf(bank('run on')), strict: true })).join()).toBe(
      'Failed because of --strict: 1 item was not checked.',
    );
  });

  it.each([
    'etcd-cluster',
    'kafka-racks',
    'patroni-etcd',
    'redis-sentinel',
    'checkout',
    '../src/apps/cli/templates/kafka',
    '../src/apps/cli/templates/postgres',
  ])('the template %s passes --strict', (name) => {
    const report = reportOf(readFileSync(new URL(`../../../examples/${name}.dsys`, import.meta.url), 'utf8'));
    expect([...of('not-checked', report), ...of('risk', report), ...of('breaks', report), ...warnings(report)]).toEqual([]);
  });
});

describe('what the fault models leave out', () => {
  const summaryWith = (faults: string, node = '') =>
    strictSummary(bank(`faults F { ${faults} }  run Vote on db`).replace('in [a, b, c]', `in [a, b, c] ${node}`));

  it('names a zone with members that no outage includes', () => {
    expect(summaryWith('outage 1 of [b, c]  crash 0 of db')).not.toContain('the outage of zone `a`');
    expect(summaryWith('outage 1 of [b, c] }  faults G { crash 1 of db')).toContain('not checked: the outage of zone `a`, which no');
    expect(summaryWith('outage 1 of [a, b, c]')).not.toMatch(/not checked/i);
    expect(summaryWith('crash 1 of db')).not.toMatch(/not checked/i);
  });

  it('assumes that nodes which are often down stay within their budget', () => {
    expect(summaryWith('crash 1 of db', '(availability: 50%)')).toContain('the availability of `db` is as low as 50%');
    expect(summaryWith('crash 1 of db', '(availability: 99%)')).not.toContain('availability');
  });

  it('assumes that a slowdown only delays messages, unless the nodes have a `cpu`', () => {
    const slow = 'slow 1 of db with (factor: 400)';
    expect(summaryWith(slow)).toContain('a slowdown of `db` only delays messages');
    expect(summaryWith(slow, '(cpu: 1ms)')).not.toContain('only delays messages');
    expect(summaryWith('pause 1 of db with (for: 1s)')).not.toContain('only delays messages');
  });
});
