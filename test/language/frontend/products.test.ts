import { describe, expect, it } from 'vitest';
import type { Fix } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { systemSummary } from '../../../src/pipeline/summary.ts';
import { checkedFile, workspace } from '../../support/library.ts';
import { problemsOf } from '../../support/scenario-problems.ts';
import { told } from '../../support/told.ts';

const imports = 'import Etcd, Postgres, Kafka, Redis, MongoDB from "dsys/products"\n';
const check = (text: string) => checkedFile('product-test.dsys', text);
const system = (body: string) => `${imports}system S {\n  node s[3]\n  ${body}\n}\n`;
const problems = (text: string) => check(text).findings.filter(({ severity }) => severity === 'error' || severity === 'warning');
const messages = (text: string) => problems(text).map(({ message }) => message);

function statements(text: string, kind: string) {
  const report = check(text);
  return report.systems
    .flatMap((each) => systemSummary(report, each, { scenarios: 'apart' }))
    .flatMap((each) => (each.kind === kind ? each.text : []));
}

/** The arguments of the last deployment, including those of a product's protocol. */
function argumentsOf(text: string) {
  return Object.fromEntries(
    check(text)
      .systems[0]!.system!.deployments.at(-1)!
      .arguments.map(({ name, value }) => [name, value]),
  );
}

function fixed(text: string, fix: Fix | undefined) {
  return fix!.edits
    .toSorted((a, b) => b.span.start - a.span.start)
    .reduce((done, { span, text }) => done.slice(0, span.start) + text + done.slice(span.end), text);
}

const shop = (etcd: string) => `import Etcd, Postgres, Kafka, Redis from "dsys/products"
system Shop {
  zone a, b, c
  node api[6]    in [a, b, c] (mtbf: 30d, mttr: 2min)
  node pg[2]     in [a, b]    (mtbf: 90d, mttr: 1h)
  node etcd[3]   in ${etcd} (mtbf: 90d, mttr: 1h)
  node broker[3] in [a, b, c] (mtbf: 90d, mttr: 1h)
  node redis[3]  in [a, b, c] (mtbf: 90d, mttr: 1h)
  faults ZoneLoss { outage 1 of [a, b, c] }
  run Etcd on etcd
  run Postgres(synchronous_mode: true) as db on postgres: pg, etcd: etcd
  run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as orders on broker
  run Redis as carts on redis
  accept lost_writes of carts because "A lost cart is annoying, not wrong."
}`;

describe('a system of products', () => {
  it('reports only the placement of etcd, and moving one member fixes it', () => {
    const found = problems(shop('[a, a, b]'));
    expect(found[0]?.message).toMatch(/^`Etcd` stops if zone `a` fails: `etcd` has/);
    expect(found.filter((each) => !/etcd/.test(told(each)))).toEqual([]);
    expect(messages(fixed(shop('[a, a, b]'), found[0]?.fixes?.[0]))).toEqual([]);
    expect(messages(shop('[a, b, c]'))).toEqual([]);
  });

  it('loads only the files of the imported products', () => {
    const uri = 'file:///one.dsys';
    workspace.setText(uri, 'import Redis from "dsys/products"');
    expect(workspace.withImports(uri)).toEqual([uri, 'dsys-library:/products/redis.dsys', 'dsys-library:/replication/redis_sentinel.dsys']);
  });

  it('says which version a product matches, and what it leaves out', () => {
    expect(statements(system('run Etcd on s'), 'assumed').join()).toMatch(
      /model of `Etcd` follows etcd 3\.6, and leaves out .*transactions on several keys/,
    );
  });

  it.each([
    ['', 10e6],
    ['channel s -- s with (latency: 35ms)', 40e6],
    ['link line(s) with (latency: 30ms)', 60e6],
    ['timing synchronous(delay: 5ms)', 5e6],
    ['timing asynchronous', null],
  ])('derives the delay bound unless it is written: %s', (line, delay) => {
    const text = system(`${line}\n  run Etcd on s`);
    expect(check(text).systems[0]!.system!.timing.delay).toBe(delay);
    expect(/derived from the links/.test(statements(text, 'assumed').join())).toBe(!line.startsWith('timing'));
  });

  it("doesn't let a distant client slow down the members of a product", () => {
    const far = (between: string) => system(`node app\n  channel ${between} with (latency: 600ms)\n  run Etcd on s`);
    expect(messages(far('app -- s'))).toEqual([]);
    expect(statements(far('app -- s'), 'assumed').join()).toContain('within 600ms, within 10ms inside `Etcd`');
    expect(messages(far('s[0] -- s[1]')).join()).toContain('a heartbeat and a vote can take');
  });

  it('is explored like its protocol', () => {
    const text = (attributes: string) =>
      system(`node app\n  run MongoDB(w: 2) on s\n  explore One ${attributes} { call Write(v: 1) from app to s[0] }`);
    expect(messages(text(''))).toEqual(['`MongoDB` reads `now`, so the exploration needs a `duration`']);
    expect(messages(text('(duration: 10ms)'))).toEqual([]);
  });

  it('gives the usual roles to plain nodes, and defaults to roles that are left out', () => {
    const roles = (line: string) =>
      check(system(`node t\n  ${line}`)).systems[0]!.system!.deployments[0]!.roles.map(({ name, nodes }) => `${name} ${nodes}`);
    expect(roles('run Redis on s').sort()).toEqual(['redis 0,1,2', 'sentinel 0,1,2']);
    expect(roles('run Redis on redis: s, sentinel: t').sort()).toEqual(['redis 0,1,2', 'sentinel 3']);
    expect(roles('run MongoDB on s').sort()).toEqual(['arbiter ', 'data 0,1,2']);
    expect(messages(system('run Redis on sentinel: s'))).toEqual(['role `redis` of `Redis` has no nodes']);
  });

  it.each([
    ['', 2],
    ['(w: "majority")', 2],
    ['(w: 3)', 3],
    ['(w: "1")', 1],
  ])('keeps a setting apart from the parameter of the same name: MongoDB%s', (settings, copies) => {
    const { quorums } = check(system(`run MongoDB${settings} on s`)).systems[0]!.system!.deployments[0]!;
    expect(quorums.find(({ name }) => name === 'Write')?.system).toMatchObject({ count: copies });
  });

  it('takes settings from constants that `--set` overrides', () => {
    const uri = 'file:///set.dsys';
    workspace.setText(uri, system('const timeout = 1s\n  run Etcd(election_timeout: timeout) on s'));
    const { findings } = checkFile(workspace, uri, { constants: { timeout: 200e6 } });
    expect(findings.map(({ message }) => message).join()).toContain('etcd refuses to start, because `election_timeout` is 200ms');
  });

  it('lets Postgres find the deployment of Etcd in a run', () => {
    const text = system(`node app
  run Etcd on s
  run Postgres on s
  scenario Usual (duration: 20s) {
    at 15s call Write(v: 1) from app to s[1] with (timeout: 2s)
    expect success(Write) == 100%
  }`);
    expect(problemsOf(check(text).systems[0]!.code, 'Usual', 1)).toEqual([]);
    expect(messages(system('run Postgres on s'))).toEqual(['`Postgres` uses `Etcd`, but no node runs `Etcd`.']);
  });
});

describe('findings speak in the words of the product', () => {
  it.each([
    ['run Etcd(heartbeat_interval: 500ms) on s', /etcd refuses to start/, /`heartbeat_interval`|`election_timeout`/],
    ['channel s -- s with (latency: 600ms)\n  run Etcd on s', /a heartbeat and a vote/, /`election_timeout`/],
    ['run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true, acks: 1) on s', /`acks` is 1/, /`acks` to "all"/],
    ['run MongoDB(w: 1) on s', /can lose writes/, /`w` to "majority"/],
  ])('%s', (body, message, title) => {
    const text = system(body);
    const finding = problems(text)[0]!;
    expect(finding.message).toMatch(message);
    const said = [told(finding), finding.help, ...finding.notes!, ...finding.fixes!.map((fix) => fix.title)].join('\n');
    expect(said).not.toMatch(/`(?:heartbeat|election|acks_all|min_in_sync|w')[`.]|EtcdRaft|InSyncReplicas|MongoReplicaSet/);
    const fix = finding.fixes?.find((each) => title.test(each.title));
    expect(messages(fixed(text, fix))).toEqual([]);
  });

  it.each([
    ['Kafka(acks: "al")', '`acks` of `Kafka` must be one of "all", "1", "0", "-1", but it is "al".'],
    ['Kafka(acks: 2)', '`acks` of `Kafka` must be one of "all", "1", "0", "-1", but it is "2".'],
    ['Kafka(replication_factor: 0)', '`replication_factor` of `Kafka` must be between 1 and 32767, but it is 0.'],
    ['Etcd(lease: 1s)', 'product `Etcd` has no `lease`'],
  ])('%s is refused', (run, message) => {
    expect(messages(system(`run ${run} on s`))).toEqual([message]);
  });

  it.each([
    ['Kafka(min_insync_replica: 1)', 'Kafka(min_insync_replicas: 1)'],
    ['Kafka(min.insync.replicas: 1)', 'Kafka(min_insync_replicas: 1)'],
    ['Kafka(acks: "all", min.insync.replicas=1)', 'Kafka(acks: "all", min_insync_replicas: 1)'],
    ['Kafka(default_replication_factor: 1)', 'Kafka(replication_factor: 1)'],
    ['Redis(down-after-milliseconds: 5000)', 'Redis(down_after: 5000ms)'],
    ['Redis(down-after-milliseconds 5000)', 'Redis(down_after: 5000ms)'],
    ['Redis(\n    down-after-milliseconds: 5s,\n  )', 'Redis(\n    down_after: 5s,\n  )'],
    ['Redis(down_after_milliseconds: 5s)', 'Redis(down_after: 5s)'],
    ['Etcd(--election-timeout=2000ms)', 'Etcd(election_timeout: 2000ms)'],
    ['MongoDB(electionTimeoutMillis: 5s)', 'MongoDB(election_timeout: 5s)'],
  ])('%s is corrected', (written, meant) => {
    const text = system(`run ${written} on s`);
    const [finding, ...others] = problems(text);
    expect(others).toEqual([]);
    expect(fixed(text, finding?.fixes?.[0])).toBe(system(`run ${meant} on s`));
  });

  it.each([
    ['import PostgreSQL from "dsys/products"', 'Did you mean `Postgres`?'],
    ['import Raft from "dsys/products"', 'It isn\'t a product. Import it from "dsys/consensus/raft".'],
    ['system S { node s[3]  run Kafka on s }', 'Add `import Kafka from "dsys/products"`.'],
  ])('%s', (text, help) => {
    expect(problems(text).map((finding) => finding.help)).toEqual([help]);
  });
});

describe('a product of your own', () => {
  const counter = `protocol Counter(step: Int = 1, limit: Int = 10 * step) {
  var total = 0
  operation Add: Int
  quorum Most = majority(members)
  on op: Add { total = min(limit, total + step)  reply total }
}
`;
  const meter = `${counter}product Meter(step: String in ["small", "large"] = "small") {
  role voter
  role observer = {}
  runs Counter(step: if step == "small" then 1 else 5) on voter + observer
  requires liveness available(Most)
}
`;

  it('computes the defaults of its protocol from the mapped arguments', () => {
    expect(argumentsOf(`${meter}system S { node s[3]  run Meter(step: "large") on s }`)).toMatchObject({ step: 'large', limit: 50 });
  });

  it('runs beside its protocol, and shows the protocol its own parameters', () => {
    const text = `${meter}protocol Reader {
  uses counter: Counter
  event Saw
  on start { if counter.step == 5 { emit Saw } }
}
system S {
  node s[3]  node t[2]
  run Meter(step: "large") on s
  run Counter on t
  run Reader as near on s
  run Reader as far on t
  scenario Usual (duration: 1s) {
    expect count(near.Saw) == 3
    expect count(far.Saw) == 0
  }
}`;
    expect(problemsOf(check(text).systems[0]!.code, 'Usual', 1)).toEqual([]);
  });

  it('checks its own requirements, with the quorums of its protocol', () => {
    expect(messages(`${meter}system S { node s[2]  faults F { crash 1 of s }  run Meter on s }`).join()).toMatch(
      /^`Meter` stops .*`s` has 1 of 2 nodes left, and `Most` needs 2/,
    );
  });

  it('is imported from another file', () => {
    const own = new Workspace({ readText: () => meter, library: nodeLibrary(import.meta.url) });
    own.setText('file:///main.dsys', 'import Meter as M from "./meter"\nsystem S { node s[3]  run M on s }');
    expect(checkFile(own, 'file:///main.dsys').findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  it.each([
    ['product P { }', 'product `P` runs no protocol'],
    ['product P { runs Counter  runs Counter }', 'a product can run only one protocol'],
    ['product P { runs Counter }  product Q { runs P }', '`P` is a product, and a product can only run a protocol'],
    ['product P(size: Int = 1) { runs Counter }', 'setting `size` has no effect, because `P` never uses it'],
    ['product P { runs Counter  quorum Most = majority(members) }', '`Counter` already declares `Most`'],
    ['product P { runs Counter  uses log: Counter }', '`Counter` has no `uses log`'],
    ['product P { role a  runs Counter on b: a }', 'protocol `Counter` has no roles'],
  ])('%s', (declaration, message) => {
    expect(messages(counter + declaration)).toEqual([message]);
  });
});
