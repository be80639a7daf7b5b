import { describe, expect, test } from 'vitest';
import { answersTo } from '../../../src/analysis/services/what-if-answers.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { replaysOf } from '../../support/replays.ts';
import { check, plan } from './commands.ts';

const chain = (lines: string) => `import CometBFT from "dsys/products"\nsystem Chain {\n${lines}\n}`;
const stopsIn = (text: string) => check(text).errors.map(({ deployment, service }) => deployment ?? service);
const gapsIn = (text: string) => summaryOf(check(text).report, { scenarios: 'apart' }).flatMap(({ gap }) => gap?.name ?? []);

const signingService = (more = '') =>
  chain(`node validator[4]  external Kms  dependencies of validator { needs Kms }
    faults One { crash 1 of validator }  faults KmsDown { outage 1 of [Kms] }  run CometBFT on validator  ${more}`);

const ownSigner = (crashes: number) =>
  chain(`node validator[4]  node signer[validator.size]  dependencies of validator { needs own(signer) }
    faults Some { crash ${crashes} of signer }  run CometBFT on validator`);

const ownSentries = (crashes: number) =>
  chain(`node validator[4]  node sentry[2 * validator.size]  link validator -- own(sentry)  link mesh(sentry)
    faults Some { crash ${crashes} of sentry }  run CometBFT(full_nodes: sentry) on validator`);

const tiers = (links: string, faults: string, service = 'needs atleast(1, web)') => `system Tiers {
  node web[2] (forwards: false)  node api[2] (forwards: false)  node db[2] (forwards: false)  ${links}
  dependencies of api { needs atleast(1, db) }  dependencies of web { needs atleast(1, api) }
  faults Some { ${faults} }  service Site { ${service} }
}`;
const [full, lanes] = ['link web -- api  link api -- db', 'link web -- own(api)  link api -- own(db)'];

test.each([
  ['own signers', ownSigner(1)],
  ['own sentries', ownSentries(3)],
  ['three tiers', tiers(full, 'crash 1 of nodes')],
  ['three tiers and a cut link', tiers(full, 'cut 1 of nodes')],
  ['two lanes', tiers(lanes, 'crash 1 of nodes')],
])('%s: it stays up', (_, text) => {
  expect(stopsIn(text)).toEqual([]);
  expect(gapsIn(text)).not.toContain('service-stop');
});

test.each([
  ['a signing service', signingService(), ['needs', 'down']],
  ['own signers', ownSigner(2), ['alternatives', 'needs', 'down']],
  ['own sentries', ownSentries(4), ['split']],
  ['crossed lanes', tiers(lanes, 'crash 1 of api  crash 1 of db'), ['needs', 'no-path', 'too-few']],
])('%s: the stop has an explanation, and a run shows it', (_, text, facts) => {
  const { findings, run } = replaysOf(text);
  expect(findings).toHaveLength(1);
  expect(findings[0]!.explanation!.facts.map(({ kind }) => kind)).toEqual(expect.arrayContaining(facts));
  expect(run(findings[0]!.replay!).outcome).toBe('harm');
});

describe('a deployment answers for its needs', () => {
  test('unless a service reports the stop', () => {
    expect(stopsIn(signingService())).toEqual(['CometBFT']);
    expect(stopsIn(signingService('service Api { needs CometBFT }'))).toEqual(['Api']);
  });

  test('or only services use it, which can do without it', () => {
    const service = 'node web  service Api { needs web  prefers CometBFT }';
    const users = 'workload users on web { call Submit(command: unique) to any(validator) with (rate: 1/s) }';
    expect(stopsIn(signingService(service))).toEqual([]);
    expect(stopsIn(signingService(`${service}  ${users}`))).toEqual(['CometBFT']);
  });

  test('and for the gaps of their search', () => {
    const text = chain(`node validator[4] (stake: [1, 2, 2, 2])  node signer[4]  dependencies of validator { needs own(signer) }
      faults Split { partition with (for: 10s) }  run CometBFT on validator  node gate[3]
      dependencies of signer { starts_after majority(gate) }  faults One { crash 1 of signer + gate }`);
    expect(gapsIn(text)).toEqual(expect.arrayContaining([expect.stringMatching(/^service-(stop|sequence)$/)]));
  });
});

describe('with hosts', () => {
  const service = (links: string, needs: string) => `system S {
    node web[2] (forwards: false)  node api[2] (forwards: false)  node db[2] (forwards: false)  ${links}
    faults One { crash 1 of nodes }  service Site { needs ${needs} }
  }`;
  const needs = 'atleast(1, web), atleast(1, api), atleast(1, db)';

  test("a service's other needs are judged from its front", () => {
    expect(gapsIn(service('link web -- api + db', needs))).not.toContain('service-stop');
    expect(gapsIn(service(full, needs))).toContain('service-stop');
  });

  test('the nodes of a front must not be on separate islands', () => {
    expect(stopsIn(tiers(lanes, '', 'needs web'))).toEqual(['Site']);
    expect(stopsIn(tiers(full, '', 'needs web'))).toEqual([]);
  });

  test('a repair in time misses no `rto`', () => {
    const faults = 'crash 1 of api with (for: 5s)  crash 1 of db with (for: 5s)';
    expect(stopsIn(tiers(lanes, faults, 'needs atleast(1, web)  survives Some with (rto: 10s)'))).toEqual([]);
  });

  test.each(['web { needs proxy }', 'proxy { needs db }'])('`dependencies of %s` gives `proxy` a job of its own', (block) => {
    const { checked } = check(`system S {
      node web (forwards: false)  node db (forwards: false)  node proxy  node spare  link proxy -- web + db + spare
      dependencies of web { needs db }  dependencies of ${block}  faults One { crash 1 of spare }  service Site { needs web }
    }`);
    expect(checked.findings.map(({ code }) => code)).toContain('DS3303');
  });
});

describe('`own`', () => {
  const linksOf = (lines: string) => {
    const { network, nodes } = check(`system S { ${lines} }`).system;
    return [...network.from]
      .map((from, at) => `${nodes[from]!.name}${network.directed[at] ? '>' : '-'}${nodes[network.to[at]!]!.name}`)
      .join(' ');
  };

  test.each([
    ['node a[2]  node b[3]  link a -- own(b)', 'a[0]-b[0] a[0]-b[2] a[1]-b[1]'],
    ['node a[3]  node b[2]  link a -> own(b)', 'a[0]>b[0] a[1]>b[1] a[2]>b[0]'],
    ['node a[2]  node hub  link a -- (a \\ own(a)) + hub', 'a[0]-a[1] a[0]-hub a[1]-hub'],
  ])('deals links: %s', (lines, links) => expect(linksOf(lines)).toBe(links));

  test.each([
    ['a group', 'node a[2]  node own[2]  link a -- own(own)'],
    ['a constant', 'const own = 2  node a[own]  node b[own]  link a -- own(b)'],
  ])('can be the name of %s', (_, lines) => expect(linksOf(lines)).toMatch(/^a\[0\]-\w+\[0\] a\[1\]-\w+\[1\]$/));

  test("gives way to a user's function", () => {
    const text = 'protocol P { fun own(x: Int): Int = x  var y = 0  on start { y = own(1) } }  system S { node a  run P on a }';
    expect(check(text).report.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test("sends each node's requests to its own nodes", () => {
    const withCapacity = (capacity: number) => `system Shop {
      node web[4] (capacity: 100/s)  node cache[4] (capacity: ${capacity}/s)  dependencies of web { needs serving(own(cache)) }
      service Site { needs serving(web) }  workload users { call Site with (rate: 200/s) }
    }`;
    expect([60, 40].map((capacity) => stopsIn(withCapacity(capacity)))).toEqual([[], ['Site']]);
  });

  test('in a plan, new nodes repeat the turn', () => {
    const grow = (size: number) => `import Etcd from "dsys/products"
      system Store {
        node server[${size}]  node disk[server.size]  link mesh(server)  link server -- own(disk)
        dependencies of server { needs own(disk) }  faults One { crash 1 of disk + server }  run Etcd on server
        change Grow of Etcd { node fresh  add fresh }
      }`;
    expect([3, 7].map((size) => plan(grow(size)))).toEqual([false, true]);
  });

  test('99 validators with unequal stakes are decided', () => {
    const stakes = Array.from({ length: 99 }, (_, at) => at + 1);
    const withCrashes = (count: number) =>
      chain(`node validator[99] (stake: [${stakes}])  node signer[3 * validator.size]
        dependencies of validator { needs majority(own(signer)) }  faults Some { crash ${count} of signer }  run CometBFT on validator`);
    // The 19 largest are the fewest with a third of the stake, and each needs two crashes.
    expect([37, 38].map((count) => stopsIn(withCrashes(count)))).toEqual([[], ['CometBFT']]);
    expect(gapsIn(withCrashes(37))).not.toContain('service-stop');
  });
});

test("the what-if decides for validators whose signers don't reach each other", () => {
  const { report, checked } = check(
    chain(`node sentry[4] (forwards: true)  node validator[4] (forwards: false)  node signer[12] (forwards: false)
      link validator -- own(signer) + own(sentry)  link mesh(sentry)  dependencies of validator { needs majority(own(signer)) }
      faults One { crash 1 of signer + sentry }  run CometBFT(full_nodes: sentry) on validator`),
  );
  const { map } = mappedOverview(report, checked, { mostDowntimes: 0 });
  expect(answersTo(map!, { nodes: [0] }).map(({ tone }) => tone)).not.toContain('unknown');
});
