import { describe, expect, test } from 'vitest';
import { fateOf } from '../../src/findings/gap-fates.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { checkedFile } from '../support/library.ts';

/* The lines of the library that decide a mark: the stops of `risks`, the `verified` messages, and `unchecked`. */

const paths: Record<string, string> = {
  Pbft: 'consensus/pbft',
  Jolteon: 'consensus/jolteon',
  Raft: 'consensus/raft',
  Heartbeat: 'membership/heartbeat',
  ReliableBroadcast: 'broadcast/reliable_broadcast',
};

function check(body: string, protocols = '') {
  const names = new Set([...body.matchAll(/\brun (\w+)/g)].map(([, name]) => name!));
  const imports = [...names].filter((name) => name !== 'Own').map((name) => `import ${name} from "dsys/${paths[name] ?? 'products'}"`);
  const report = checkedFile(
    'lines.dsys',
    `${imports.join('\n')}\n${protocols}\nsystem S { timing partially_synchronous(delay: 50ms, gst: 0s)  ${body} }`,
  );
  const statements = summaryOf(report, { scenarios: 'skipped' });
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  const gaps = statements.flatMap(({ kind, gap }) => (kind === 'not-checked' && gap ? [gap] : []));
  return {
    errors,
    codes: errors.map(({ code }) => code),
    warnings: report.findings.filter(({ severity }) => severity === 'warning').map(({ code }) => code),
    gaps,
    open: gaps.filter((gap) => fateOf(gap) !== 'hint').map(({ name }) => name),
    claims: statements.flatMap(({ kind, text }) => (kind === 'holds' ? text : [])).join('\n'),
  };
}

describe('a risked stop', () => {
  const own = (length: string) => `protocol Own {
    quorum Majority = majority(members)
    requires safety byzantine == 0
    requires liveness available(Majority)
    risks stops "it rebuilds its index" ${length} if can_restart(members)
    pauses never
  }`;
  const restarts = 'node x[3] (mtbf: 1000d, mttr: 1min)  faults F { crash 1 of x with (for: 5s) }  run Own as db on x';
  const under = (length: string, more = '') => check(`${restarts}  ${more}`, own(length));
  const api = (goal: string) => `service Api { needs db  ${goal} }`;

  test('may last a minute without a goal, and counts toward the failover time', () => {
    expect(under('for 1min')).toMatchObject({ codes: [], open: [] });
    expect(under('for 40s').claims).toContain('Failover takes up to 40s');
    expect(under('for 61s').errors).toMatchObject([{ code: 'DS3014', deployment: 'db', faultModel: 'F', numbers: { longest_stop: 61e9 } }]);
  });

  test.each(['requires downtime(db) <= LIMIT', api('requires downtime <= LIMIT'), api('survives F with (rto: LIMIT)')])(
    'is judged by `%s`',
    (goal) => {
      const within = (limit: string) => goal.replace('LIMIT', limit);
      expect(under('for 5min', within('6min'))).toMatchObject({ codes: [], open: [] });
      expect(under('for 20s', within('10s')).errors).toMatchObject([{ code: 'DS3014', numbers: { limit: 10e9 } }]);
      expect(under('', within('1d')).codes).toEqual(['DS3014']);
      expect(under('', `${within('1d')}  accept stops of db because "An operator is on call."`)).toMatchObject({
        codes: [],
        warnings: [],
        open: [],
      });
    },
  );

  test('gets a minute if another service has no goal', () => {
    expect(under('for 5min', `${api('requires downtime <= 6min')}  service Other { needs db }`).codes).toEqual(['DS3014']);
  });

  test('of an alternative leaves the goal open', () => {
    const spare = 'node y[3]  run Own as spare on y  service Api { needs failover(db, spare, after: 5s)  requires downtime <= 1min }';
    expect(under('for 5min', spare).open).toContain('downtime-risks');
  });

  test('leaves the availability open if no `pauses` line counts it, unless it is accepted', () => {
    const goal = api('requires availability >= 99%');
    expect(under('for 20s', goal).open).toEqual(['availability-risks']);
    expect(under('for 20s', `${goal}  accept stops of db because "Restarts happen at night."`).open).toEqual([]);
  });

  test('fails nothing unless a declared fault triggers it, and neither does another outcome', () => {
    expect(check('node x[4]  run Pbft(patience: 10min) on x').codes).toEqual([]);
    expect(check(restarts, own('').replace('risks stops', 'risks stale_reads')).codes).toEqual([]);
  });

  test('is the only outcome with a duration', () => {
    expect(check(restarts, own('for 1s').replace('risks stops', 'risks stale_reads')).codes).toEqual(['DS1043']);
  });

  test('has no bound in a partition that never heals', () => {
    const split = (length: string) => check(`node x[3]  faults F { partition ${length} }  run Heartbeat on x`).codes;
    expect(split('with (for: 20s)')).toEqual([]);
    expect(split('')).not.toEqual([]);
  });

  const orchestrated =
    'MySQLReplication(super_read_only: true, semi_sync_source_enabled: true, semi_sync_source_timeout: 1d, delay_master_promotion: true)';
  test.each([
    ['node x[4]  faults F { crash 1 of x }  run Pbft(patience: VARIED) on x', '10min', '2s'],
    ['node x[4]  faults F { crash 1 of x }  run Jolteon(patience: VARIED) on x', '45s', '2s'],
    [
      `node x[3]  node y[3]  faults F { crash 1 of x VARIED }  run ${orchestrated} on mysql: x, orchestrator: y  requires downtime(MySQLReplication) <= 5min`,
      'with (for: 5s)',
      '',
    ],
    [
      `node x[3]  faults F { crash VARIED of x with (for: 20s) }  run MySQLGroupReplication as db on x  ${api('survives F with (rto: 2min)')}`,
      '2',
      '1',
    ],
  ])('of the library is one error in `%s`', (body, broken, healthy) => {
    expect(check(body.replace('VARIED', broken)).errors).toMatchObject([{ outcomes: ['stops'], faultModel: 'F' }]);
    expect(check(body.replace('VARIED', healthy))).toMatchObject({ codes: [], open: [] });
  });

  test('that states its probability fails only a goal', () => {
    const stored = 'node x[20]  faults F { byzantine 4 of x }  run Filecoin(deals: 4) as db on x';
    expect(check(stored).codes).toEqual([]);
    expect(check(`${stored}  requires downtime(db) <= 1h`).codes).toEqual(['DS3014']);
  });

  test('is none if HDFS has other DataNodes to choose from', () => {
    expect(check('node name  node x[4]  faults F { crash 1 of x }  run HDFS on namenode: name, datanode: x').codes).toEqual([]);
  });
});

describe('a Byzantine relay', () => {
  const hubs = (run: string, more = '') =>
    check(`node x[4]  node hub[3]  link x -- hub  faults F { byzantine 1 of hub }  run ${run} on x  ${more}`);

  test.each(['Raft', 'Etcd', 'ReliableBroadcast'])('makes %s unsafe, unless that is accepted', (run) => {
    expect(hubs(run).errors).toMatchObject([{ code: 'DS3304', outcomes: ['unsafe'], faultModel: 'F' }]);
    const accepted = hubs(run, `accept unsafe of ${run} because "Members use mutual TLS."`);
    expect(accepted.codes).toEqual([]);
    expect(accepted.open).not.toContain('byzantine-relays');
  });

  test.each(['CometBFT', 'Jolteon', 'BesuQbft'])('gains nothing against %s', (run) => {
    const { codes, open } = hubs(run);
    expect(codes).toEqual([]);
    expect(open).not.toContain('byzantine-relays');
  });

  test('leaves open what the protocol does not say', () => {
    expect(hubs('Pbft').codes).toEqual([]);
    expect(hubs('Pbft').open).toContain('byzantine-relays');
  });

  test('is no error if it lies on no short path', () => {
    const leaf = 'node x[3]  node hub  node guest  link x -- hub  link guest -- hub  faults F { byzantine 1 of guest }  run Raft on x';
    expect(check(leaf).codes).toEqual([]);
  });

  test("is decided in the README's ring", () => {
    const links = 'link small_world(v, neighbors: 4, rewire: 0) with (latency: 20ms)';
    expect(check(`node v[7]  ${links}  faults F { byzantine 2 of v }  run CometBFT on v`)).toMatchObject({ codes: [], open: [] });
  });
});

describe('an `unchecked` line', () => {
  const limitsOf = (body: string) => check(body).gaps.filter(({ name }) => name === 'product-limit');

  test('leaves open the fault models that bring it about', () => {
    const faults = 'faults Crash { crash 1 of x }  faults Skew { skew 1 of x with (offset: 450ms) }';
    expect(limitsOf(`node x[3]  ${faults}  run CockroachDB on x`)).toMatchObject([{ fate: 'limit', faultModels: ['Skew'] }]);
  });

  test('leaves open a load that it names', () => {
    const load = 'workload w on user { call Submit(payload(100B)) to any(x) with (rate: 500/s) }';
    expect(limitsOf(`node x[4]  node user  run CometBFT on x  ${load}`).map(fateOf)).toEqual(['limit']);
  });

  test.each(['TiKV', 'Cassandra(authenticator: "PasswordAuthenticator")'])('about the settings of %s is a hint', (run) => {
    expect(limitsOf(`node x[4]  faults F { crash 1 of x }  run ${run} on x`).map(fateOf)).toEqual(['hint']);
  });
});
