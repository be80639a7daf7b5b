import { describe, expect, test } from 'vitest';
import { failsStrict } from '../../../src/findings/statement.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { checkedFile } from '../../support/library.ts';
import { told } from '../../support/told.ts';

/* What a result takes for granted, and whether the advice for a product suits its own settings. */

function check(body: string, before = '') {
  const product = /run (\w+)/.exec(body)?.[1];
  const report = checkedFile('stated.dsys', `${before || `import ${product} from "dsys/products"`}\nsystem S {\nzone a, b, c\n${body}\n}`);
  const summary = summaryOf(report, { scenarios: 'run' });
  const said = (kind: string) => summary.flatMap((each) => (each.kind === kind ? each.text : [])).join('\n');
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  const fixes = errors.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title)).join('\n');
  return { report, summary, said, errors, fixes, messages: errors.map(told).join('\n') };
}

const three = 'node n[3] in [a, b, c]\n';
const restarts = `${three}faults F { crash 1 of n with (recovers: true) }\n`;

describe('the spacing of faults', () => {
  const pair = (token: string, more = '') =>
    check(`node n[2] in [a, b]\nfaults G { partition with (for: 60s) }
      run Pacemaker(token: ${token}, two_node: true, stonith_enabled: false) on n\n${more}`);

  test('a longer token is no substitute for fencing', () => {
    expect(pair('3s').errors[0]?.why).toContain('enable fencing');
    expect(pair('3s').fixes).not.toContain('token');
    const { summary, said } = pair('45s');
    expect(said('risk')).toContain('partitions less than 30.02s apart can get a running host replaced after 99s');
    expect(summary.some(failsStrict)).toBe(true);
  });

  test('a scenario whose partitions add up is named', () => {
    const scenario = (name: string, second: string) =>
      `scenario ${name} under G (duration: 600s) { at 60s partition(a, b, for: 60s) at ${second} partition(a, b, for: 60s) }\n`;
    const assumed = pair('45s', scenario('Close', '130s') + scenario('Apart', '400s')).said('assumed');
    expect(assumed).toContain('(`Close` may break this, with partitions as little as 10s apart)');
  });

  test('a gap is assumed only where the length of a partition matters', () => {
    const assumed = (product: string) => check(`${three}faults G { partition with (for: 1s) }\nrun ${product} on n`).said('assumed');
    expect(assumed('RabbitMQCluster')).toContain('partitions are far enough apart');
    expect(assumed('Etcd')).not.toContain('partitions are far enough apart');
  });

  test('catching up is assumed only if nodes restart', () => {
    expect(check(`${restarts}run Galera on n`).said('assumed')).toContain('catches up before the next node fails');
    expect(check(`${three}faults F { crash 1 of n with (recovers: false) }\nrun Galera on n`).said('assumed')).not.toContain('catches up');
  });
});

describe("a protocol of one's own", () => {
  const own = `protocol Own { durable boots = 0
    requires liveness available(majority(members))
    requires safety byzantine == 0
    on recover { boots += 1 }
    invariant Few { forall m in members: m.boots < 2 } }`;

  test.each(['', 'explore X under F { }', 'scenario Y under F (duration: 1s) { at 1ms crash(n[0], for: 1ms) }'])(
    'its properties are left to generated runs, whatever the file runs: %s',
    (runs) => expect(check(`${restarts}run Own on n\n${runs}`, own).said('not-checked')).toContain('the property `Few` of `Own`'),
  );

  test('the bound of an exploration is an assumption', () => {
    const { report } = check(`${restarts}run Own on n\nexplore X under F { }`, own);
    const { results } = runExplorations({ code: report.systems[0]!.code, scenarios: [], constants: {}, limits: defaultLimits });
    expect(results[0]?.explored?.assumed).toEqual(['a run has at most 1 crash in total']);
  });

  test('so is its number of duplicates', () => {
    const { report } = check('node n[2] faults F { duplicate 50% } run Own on n\nexplore X under F { }', own);
    const { results } = runExplorations({ code: report.systems[0]!.code, scenarios: [], constants: {}, limits: defaultLimits });
    expect(results[0]?.explored?.assumed).toEqual(['a run has at most 1 duplicate in total']);
  });
});

describe('products', () => {
  test('advice follows the direction of the setting', () => {
    const { errors } = check(`${three}faults G { pause 1 of n with (for: 6s) }\nrun KubernetesLease on n`);
    expect(errors[0]?.why).toContain('lower `renew_deadline`');
  });

  test('advice names the choice that turns a switch on', () => {
    const { errors } = check(`${three}faults G { partition with (for: 5min) }\nrun RabbitMQCluster on n`);
    expect(errors[0]?.why).toContain('`cluster_partition_handling: "pause_minority"`');
  });

  test.each([
    ['TiKV(raft_store_max_leader_lease: 9500ms)', 'TiKV refuses to start'],
    ['TiKV(raft_heartbeat_ticks: 10)', 'TiKV refuses to start'],
    ['YugabyteDB(leader_lease_duration: 500ms)', 'YugabyteDB rejects'],
    ['Kafka(replication_factor: 3, acks: "0")', 'can lose writes'],
  ])('%s is reported', (run, message) => {
    expect(check(`${restarts}run ${run} on n`).messages).toContain(message);
  });

  test('no fix leads to settings that the server refuses', () => {
    const { fixes } = check(`${restarts}run TiKV(raft_store_max_leader_lease: 30s) on n`);
    expect(fixes).toContain('Set `raft_store_max_leader_lease`');
    expect(fixes).not.toMatch(/lease` to 10s|interval` to 3s|ticks` to 30\b/);
  });

  test('a larger ack quorum is no risk to data', () => {
    const { fixes } = check(`${restarts}run Pulsar(ack_quorum: 1) on n`);
    expect(fixes).toContain('Set `ack_quorum` to 2, at the cost of waiting for 2 nodes instead of 1');
  });

  test('a finding calls a partition what the product calls it', () => {
    const { errors } = check('node n[5] in [a, a, b, b, c]\nfaults F { outage 1 of [a, b, c] }\nrun TiKV on n');
    expect(told(errors[0])).toMatch(/affects .* regions of `TiKV`\.$/);
  });

  test('meeting the requirements does not hide a risk', () => {
    expect(
      check(`${restarts}run HazelcastCP on n  accept stops of HazelcastCP because "An operator adds it again."`).said('holds'),
    ).toContain('but it can stop and can lose stored data (see the listed risk)');
  });
});
