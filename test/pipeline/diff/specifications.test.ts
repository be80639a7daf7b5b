import { describe, expect, it } from 'vitest';
import { edited, linesOf } from './compare.ts';

const shop = `import Etcd from "dsys/products"
system Shop {
  const limit = 100
  zone a, b, c, d (mtbf: 365d, mttr: 50min)
  node api[6] in [a, b, c] (mtbf: 30d, mttr: 2min)
  node etcd[3] in [a, b, c] (mtbf: 90d, mttr: 1h)
  node cache[2] in [a, b] (mtbf: 90d, mttr: 1h)
  faults ZoneLoss { outage 1 of [a, b, c] }
  faults Crash { crash 1 of etcd }
  run Etcd as db on etcd
  service Cache { needs atleast(1, cache) }
  service Checkout {
    needs atleast(3, api), db
    requires availability >= 99.9%
    requires downtime <= 1min
  }
  scenario Outage under ZoneLoss (duration: 10s, seeds: 20) {
    at 2s outage(a)
    expect messages >= limit and messages <= 900000
  }
}`;

const worseIn = (...versions: Parameters<typeof linesOf>): string[] => linesOf(...versions).filter((line) => line.startsWith('worse'));

describe('what is worse', () => {
  it.each<[string | RegExp, string, (string | RegExp)?]>([
    ['etcd[3] in [a, b, c]', 'etcd[3] in [a, a, b]', 'Checkout and `db` no longer survive the loss of zone `a`'],
    ['etcd[3] in [a, b, c]', 'etcd[3] in [a, b, d]', '`ZoneLoss` is weaker: its `outage` no longer reaches `etcd[2]`'],
    ['api[6]', 'api[5]', 'Checkout survives only 2 failed nodes of `api` instead of 3'],
    ['(mtbf: 30d, mttr: 2min)', '(mtbf: 1d, mttr: 2h)', /Checkout is now down .* a year instead of \d/],
    [' (mtbf: 30d, mttr: 2min)', '', /Checkout may be down longer than estimated, because the yearly downtime now leaves out/],
    ['d (mtbf: 365d, mttr: 50min)', 'd', /Checkout.* may be down longer than estimated, because the yearly downtime now leaves out/],
    ['run Etcd as', 'run Etcd(election_timeout: 5s) as', /Checkout and `db` now pause for up to .* after a failure, instead of /],
    ['api), db', 'api), db  prefers cache[0]', 'Checkout is now degraded by the loss of zone `a` or `cache[0]`'],
    ['api), db', 'api), db, cache[0]', 'Checkout no longer survives a single failed node'],
    ['outage 1 of [a, b, c]', 'outage 1 of [a, b]', 'its `outage` no longer reaches zone `c`'],
    ['crash 1 of etcd', 'crash 0 of etcd', 'The fault model `Crash` is weaker'],
    ['faults Crash { crash 1 of etcd }', '', 'The fault model `Crash` was deleted'],
    ['99.9%', '99%', 'Checkout now states a weaker availability goal: 99.9% → 99%'],
    ['requires downtime <= 1min', '', 'Checkout no longer states the downtime goal of 1min'],
    [/service Cache .*/, '', 'The service Cache was deleted'],
    [/service Cache .*/, 'service Other { needs db }', 'The service Cache was deleted'],
    [/service Cache .*/, 'external Cache (availability: 100%)', 'The service Cache is now external'],
    [/scenario[^}]*}/, '', 'The scenario `Outage` was deleted'],
    ['limit = 100', 'limit = 10', 'was weakened or deleted'],
    [' and messages <= 900000', '', 'was weakened or deleted'],
    ['at 2s outage(a)', 'at 20s outage(a)', '`at 2s outage(a)` was changed or deleted'],
    ['at 2s outage(a)', 'at 2s outage(a, for: 1ms)', '`at 2s outage(a)` was changed or deleted'],
    ['seeds: 20', 'seeds: 2', 'its `seeds` is lower'],
    ['run Etcd as db on etcd', 'run Etcd as db on etcd  accept stops of db because "x"', 'Newly accepted: `accept stops of db`'],
    ['run Etcd', 'run Etcd((', "`Shop` can't be checked until its errors are fixed"],
    ['system Shop {', 'sytsem Shop {', /`Shop` can't be (read|checked)/],
  ])('%s → %s', (from, to, expected) => {
    expect(worseIn(shop, edited(shop, from, to)).join('\n')).toMatch(expected as string | RegExp);
  });

  it('a deleted domain, although other zones reach its nodes', () => {
    const text =
      'system S { zone a, b  node n[4] in [a, b]  domain rack = n[0..1]  faults F { outage 1 of [a, b, rack] }  service W { needs atleast(1, n) } }';
    expect(worseIn(text, edited(text, /domain rack = n.0..1.|, rack/g, '')).join()).toContain('The fault model `F` is weaker');
  });

  it('a migration that becomes unsafe, or is deleted instead of fixed', () => {
    const planned = (steps: string): string => `import Etcd from "dsys/products"
      system S { node etcd[3]  faults F { crash 1 of etcd }  run Etcd on etcd\n ${steps && `change Grow {\n node fresh\n ${steps}\n }`} }`;
    const [safe, unsafe] = [planned('add fresh as learner\n promote fresh'), planned('add fresh')];
    expect(worseIn(safe, unsafe).join()).toContain('New error');
    expect(worseIn(unsafe, planned(''))).toEqual(['worse: The migration `Grow` was deleted, although it had errors']);
    expect(worseIn(safe, planned(''))).toEqual([]);
  });

  it('a new file that no system uses', () => {
    expect(linesOf({}, { 'a.dsys': 'const n = 3' })).toEqual([expect.stringContaining('worse: Newly not checked: `a.dsys`')]);
  });

  it('a deleted file', () => {
    expect(linesOf({ 'shop.dsys': shop }, {})).toEqual([
      'worse: The system `Shop` was deleted with `shop.dsys`, so it is no longer checked',
    ]);
  });

  it('settings that let more pass, even if they hide nothing yet', () => {
    const settings = { old: { strict: true, severity: { DS2110: 'error' } }, now: { severity: { DS3901: 'warning' } } };
    expect(linesOf(shop, shop, settings)).toEqual([
      'worse: dsys.json no longer makes DS2110 an error',
      'worse: dsys.json sets DS3901 to `warning`',
      'worse: dsys.json is no longer `strict`',
    ]);
    expect(linesOf(shop, shop, { old: settings.now, now: settings.old })).toEqual([]);
  });

  it("a changed property of the user's protocol, also through a function", () => {
    const protocol =
      'protocol P { var x = 0  fun fine(v: Int): Bool { return v < 3 }  invariant Small { forall m in members: fine(m.x) } }';
    expect(worseIn(protocol, edited(protocol, '< 3', '< 30'))).toEqual(['worse: The property `Small` of `P` was changed or deleted']);
  });

  it('a stronger assumption about timing', () => {
    const timed = edited(shop, 'const', 'timing partially_synchronous(delay: 50ms, gst: 0s)\n const');
    expect(worseIn(timed, edited(timed, '50ms', '20ms')).join()).toContain('The timing model assumes more');
  });
});

describe('an old finding', () => {
  const broken = edited(shop, 'etcd[3] in [a, b, c]', 'etcd[3] in [a, a, b]');

  it('is not worse after an unrelated edit, and its fix is only better', () => {
    expect(linesOf(broken, edited(broken, 'seeds: 20', 'seeds: 30'))).toEqual([]);
    expect(linesOf(broken, shop)).toContain('better: Checkout and `db` now survive the loss of zone `a`');
    expect(worseIn(broken, shop)).toEqual([]);
  });

  it('is worse with another zone', () => {
    expect(worseIn(broken, edited(broken, '[a, a, b]', '[b, b, a]')).join()).toContain('no longer survive the loss of zone `b`');
  });

  it('is worse if another combination of failures causes it', () => {
    const pairs =
      'system S { zone a, b, c, d  node n[3] in [a, b, c]  faults F { outage 2 of [a, b, c, d] }  service W { needs atleast(2, n) } }';
    expect(worseIn(pairs, edited(pairs, 'in [a, b, c]', 'in [a, b, d]'))).toEqual([
      'worse: W no longer survives the loss of zone `a` together with the loss of zone `d`',
    ]);
  });

  it('is worse once a line or a comment suppresses it', () => {
    expect(worseIn(broken, edited(broken, 'const', 'expect finding DS3901\n const')).join()).toContain('Newly accepted: `Checkout` stops');
    expect(worseIn(broken, edited(broken, 'service Checkout', '// expect finding DS3901\n service Checkout')).join()).toContain(
      'Newly accepted',
    );
  });

  it('does not hide that two services have swapped their needs', () => {
    const two = (x: string, y: string): string => `system S { node one  node many[3]  service X { needs ${x} }  service Y { needs ${y} } }`;
    expect(worseIn(two('atleast(1, many)', 'one'), two('one', 'atleast(1, many)'))).toEqual([
      'worse: X no longer survives a single failed node',
    ]);
  });
});

describe('what is not worse', () => {
  it.each<[string | RegExp, string, (string | RegExp)?]>([
    ['etcd[3]', 'etcd[5]'],
    ['api[6]', 'api[9]'],
    ['99.9%', '99.95%'],
    ['limit = 100', 'limit = 200'],
    ['mtbf: 90d', 'mtbf: 89d'],
    ['outage 1 of [a, b, c]', 'outage 1 of [c, b, a]'],
    ['at 2s outage(a)', 'at 2s outage(a)\n expect messages > 0'],
    ['service Cache', 'service Search { needs db }\n service Cache'],
  ])('%s → %s', (from, to) => {
    expect(worseIn(shop, edited(shop, from, to))).toEqual([]);
  });

  it('repairing a syntax error, although nothing can be compared', () => {
    const small = 'system S { node n[3]  faults F { crash 1 of n }  service W { needs atleast(2, n) } }';
    expect(linesOf(edited(small, 'needs', 'neds'), small)).toEqual([
      "neutral: `S` can be checked again. Its old version had errors, so the two can't be compared",
    ]);
  });
});

describe('renamed workloads', () => {
  const loaded = (rates: Record<string, number>) => `protocol P { operation Get()  on c: Get { reply } }
    system S { node r  node c  run P on r
      ${Object.entries(rates)
        .map(([name, rate]) => `workload ${name} on c { call Get() with (rate: ${rate}/s) }`)
        .join('\n')} }`;
  const worse = (old: Record<string, number>, now: Record<string, number>) =>
    linesOf(loaded(old), loaded(now)).filter((line) => line.includes('may test less'));

  it('are worse if one is weakened, although another covers its calls', () => {
    expect(worse({ A: 10, B: 5 }, { X: 10, Y: 1 })).toEqual([expect.stringContaining('`Y` may test less')]);
    expect(worse({ B: 5, A: 10 }, { X: 10, Y: 1 })).toEqual([expect.stringContaining('`Y` may test less')]);
    expect(worse({ A: 5, B: 5, C: 5 }, { X: 6, Y: 7, Z: 1 })).toHaveLength(1);
  });

  it('are not worse if each has a successor of its own', () => {
    expect(worse({ A: 10, B: 5 }, { X: 6, Y: 11 })).toEqual([]);
    expect(worse({ A: 5, B: 10 }, { X: 11, Y: 6 })).toEqual([]);
  });
});

it('a lowered threshold is listed for the reviewer', () => {
  expect(linesOf(shop, shop.replace('atleast(3, api)', 'atleast(1, api)')).join('\n')).toContain(
    'Checkout has a lower threshold in its `needs`: the number of nodes or dependencies that must be up fell by 2',
  );
});

it.each([
  ['a dependency is added', 'atleast(2, api), db', 'Cache, atleast(1, api), db'],
  ['another one is raised', 'atleast(2, api), atleast(1, cache)', 'atleast(1, api), atleast(2, cache)'],
])('a lowered threshold is also listed if %s', (_, before, after) => {
  const needing = (needs: string): string => shop.replace('atleast(3, api), db', needs);
  expect(linesOf(needing(before), needing(after)).join('\n')).toContain(
    'Checkout has a lower threshold in its `needs`: the number of nodes or dependencies that must be up fell by 1',
  );
});

describe('a harm that both versions allow', () => {
  const mysql = (settings: string): string => `import MySQLReplication from "dsys/products"
system Shop {
  zone a, b, c
  node mysql[4] in [a, b]
  node orc[3] in [a, b, c]
  faults Site { outage 1 of [a, b, c] }
  run MySQLReplication${settings} as db on mysql: mysql, orchestrator: orc
}`;
  const [async, semiSync] = [mysql(''), mysql('(semi_sync_source_enabled: true)')];

  it("isn't worse if it now takes more failures", () => {
    expect(linesOf(async, semiSync)).toEqual([
      expect.stringMatching(/^neutral: New risk: `db` can lose writes/),
      'neutral: The setting `semi_sync_source_enabled` of `db` changed from `false` to `true`',
    ]);
  });
  it('is worse if it now takes fewer failures', () => {
    const lines = linesOf(semiSync, async).filter((line) => !line.startsWith('neutral'));
    expect(lines).toEqual(['worse: `db` can now lose writes with 1 failed node']);
  });
  it('is worse if it has a further cause', () => {
    const careful = mysql('(semi_sync_source_enabled: true, delay_master_promotion: true)');
    expect(linesOf(careful, semiSync).join()).toContain('worse: New risk');
  });
});

describe('an improvement that the reviewer has to confirm', () => {
  it('lists edited failure rates', () => {
    expect(linesOf(shop, edited(shop, /mttr: 1h/g, 'mttr: 1s'))).toContain(
      'neutral: The `mttr` of `etcd` and `cache` changed from `1h` to `1s`',
    );
  });

  it('says that a pause is gone', () => {
    expect(linesOf(shop, edited(shop, 'api), db', 'api)')).join()).toContain('Checkout no longer pauses after a failure (previously');
  });
});

describe('an accepted problem without a measure of its harm', () => {
  const text = `protocol P(wait: Duration) { requires liveness wait >= 10s }
    system S {
      node server[3]
      run P(wait: 5s) as store on server
      accept stops of store because "x"
    }`;
  const changed = (now: string) => worseIn(text, now).filter((line) => line.includes('possibly worse'));

  it('is reported if its figures change, even under a new name', () => {
    expect(changed(edited(text, '5s', '1s').replaceAll('store', 'db'))).toHaveLength(1);
  });

  it("isn't reported for a new name or an unrelated number", () => {
    expect(changed(edited(text, '[3]', '[5]').replaceAll('store', 'db'))).toEqual([]);
  });
});

it('a shorter grace period is worse, even if no outage has a stated length', () => {
  const shop = (need: string) => `system S { node web  external Auth  service Shop { needs web, ${need} } }`;
  expect(linesOf(shop('grace(Auth, for: 5min)'), shop('Auth'))).toEqual(['worse: Shop rides out no outage of `Auth` (was 5min)']);
  expect(linesOf(shop('grace(Auth, for: 1min)'), shop('grace(Auth, for: 5min)'))).toEqual([
    'better: Shop rides out an outage of `Auth` for 5min (was 1min)',
  ]);
});

it.each([
  ['for: 20s', 'for: 19s', true],
  ['for: 20s', 'for: 21s', false],
  ['for: 20s', 'recovers: true', true],
  ['for: 5s', 'recovers: true', false],
  ['recovers: true', 'for: 5s', true],
  ['recovers: true', 'for: 10s', false],
])('with an `mttr` of 10s, a crash with `%s` and then `%s` is weaker: %s', (before, after, isWeaker) => {
  const write = (attribute: string) => `system S { node n[2] (mtbf: 1d, mttr: 10s)  faults F { crash any n with (${attribute}) } }`;
  expect(worseIn(write(before), write(after)).join().includes('`F` is weaker')).toBe(isWeaker);
});
