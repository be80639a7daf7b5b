// The help of a check names what to write, and writing it removes the harm.
import { expect, test } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { findExtraHelp, listRemarks } from '../../../src/findings/words/findings.ts';
import { briefFindings } from '../../../src/output/report/brief-findings.ts';
import { checkOne } from '../../support/one-system.ts';
import { factsOf } from '../../support/told.ts';

function find(text: string, code: string): Finding | undefined {
  return checkOne(text, { fixes: true }).problems.find((each) => each.code === code);
}

function listQuoted(text: string | undefined): string[] {
  return [...(text ?? '').matchAll(/`([^`]+)`/g)].map(([, quoted]) => quoted!);
}

test('an outage keeps its own advice beside the fix for a loss', () => {
  const write = (settings: string) => `import Vault, Redis from "dsys/products"
  system S {
    zone main, annex, cloud
    node v[3] in [main, annex, cloud]
    node r[3] in [main, annex, cloud]
    node db in cloud
    backup nightly of db in annex (every: 24h, restore: 6h)
    run Vault${settings} as secrets on v
    run Redis as sessions on r
    faults Blackout { outage 1 of main with (for: 10min) }
    service Login { needs secrets, sessions, db  survives Blackout with (rto: 15min) }
  }`;
  const finding = find(write(''), 'DS3906')!;
  const [setting, , store] = listQuoted(findExtraHelp(finding));
  expect([setting, store]).toEqual(['auto_unseal: true', 'secrets']);
  expect(listQuoted(finding.fixes?.[0]?.caption)).toEqual(['sessions', 'appendonly']);
  expect(find(write(`(${setting})`), 'DS3906')?.explanation?.outcome.kind).toBe('loss');
});

test('a pair needs both of its nodes, and further causes repeat no outcome', () => {
  const finding = find(
    `import Etcd from "dsys/products"
    part Room(place: Zone) { node x in place  node y in place }
    system S {
      zone main, annex
      part a = Room(place: main)
      part b = Room(place: annex)
      run Etcd as one on a.x + b.x
      run Etcd as two on a.y + b.y
      backup nightly of one in main (every: 24h, restore: 6h)
      faults Fire { outage any zone }
      service Shop { needs one, two  survives Fire with (rto: 1h) }
    }`,
    'DS3906',
  )!;
  expect(factsOf(finding, 'needs').map(({ names }) => names)).toEqual([
    ['a.x', 'b.x'],
    ['a.y', 'b.y'],
  ]);
  expect(listQuoted(finding.help)).toEqual(['one']);
  expect(listRemarks(finding).join()).not.toContain('down for good');
});

test('a standby that serves nothing is told what it lacks', () => {
  const write = (attributes: string) => `import RDS from "dsys/products"
  system S {
    zone east, west
    node sql in east (cpu: 1ms)
    node spare in west ${attributes}
    run RDS as orders on sql
    run RDS as copy on spare
    standby copy of orders (lag: 5s, failover: 5min)
    faults Region { outage 1 of east }
    service Buy { needs orders  survives Region with (rto: 10min, rpo: 10s) }
    workload fans { call Buy with (rate: 50/s, timeout: 2s) }
  }`;
  expect(listQuoted(find(write(''), 'DS3906')?.help)).toEqual(['copy', 'capacity', 'cpu']);
  expect(find(write('(cpu: 1ms)'), 'DS3906')).toBeUndefined();
  expect(find(write('(capacity: 1000/s)'), 'DS3906')).toBeUndefined();
});

test('the copies of a part have labels of their own, and the help names their zone', () => {
  const finding = checkOne(`import CometBFT from "dsys/products"
  part Operator(home: Zone, power: Int) { node validator in home (stake: power) }
  system S {
    zone fra, nyc
    part a = Operator(home: fra, power: 35)
    part b = Operator(home: fra, power: 25)
    part c = Operator(home: nyc, power: 40)
    run CometBFT on a.validator + b.validator + c.validator
    faults Site { outage 1 of fra }
  }`).problems.find(({ code }) => code === 'DS3004');
  expect(finding?.labels?.flatMap(({ message }) => listQuoted(message).slice(0, 1))).toEqual(['a.validator', 'b.validator']);
  expect(listQuoted(finding?.help)).toEqual(['fra']);
});

test('a role that is left to its default gets the line that places it', () => {
  const write = (nodes: string) => `import Postgres, Etcd from "dsys/products"
  system S {
    node pg[2]
    node dcs[3]
    run Etcd on dcs
    run Postgres(synchronous_mode: true) ${nodes}
    faults Host { crash any node }
  }`;
  expect(factsOf(find(write('on pg'), 'DS3004'), 'implied-role')).toMatchObject([{ role: 'etcd', names: ['pg'] }]);
  const line = listQuoted(find(write('on pg'), 'DS2018')?.help).at(-1)!;
  expect(checkOne(write(line)).problems).toEqual([]);
});

test('a split names both sides, and marks the link to the lost relay', () => {
  const text = `system S {
    node user
    node web
    node router
    node db
    link user -- web
    link web -- router
    link router -- db
    faults F { crash 1 of router }
    service Shop { needs web, db }
  }`;
  const finding = find(text, 'DS3901');
  const { from, to } = factsOf(finding, 'no-path')[0]!;
  const [lost] = factsOf(finding, 'lost-relay');
  expect([...from, ...to].sort()).toEqual(['db', 'web']);
  expect(lost?.relay).toBe('router');
  expect(text.slice(lost?.span?.start, lost?.span?.end)).toContain('router');
});

test('the line for a slow node can be pasted', () => {
  const write = (need: string) => `system S {
    node web[3] (cpu: 2ms)
    faults Slow { slow 1 of web with (factor: 10) }
    service Shop { needs ${need} }
    workload users { call Shop with (rate: 300/s, timeout: 500ms) }
  }`;
  const [need] = listQuoted(find(write('serving(web)'), 'DS3901')?.help);
  expect(need).toBe('serving(web, choices: 0)');
  expect(find(write(need!), 'DS3901')).toBeUndefined();
});

test('the link around a relay that drops messages can be pasted', () => {
  const write = (line: string) =>
    `system S {
    node user
    node relay[2] (forwards: true)
    node web (capacity: 100/s)
    link user -- relay
    link relay -- web
    ${line}
    faults F { omission 1 of relay }
    service Shop { needs serving(web) }
    workload users on user { call Shop with (rate: 1/s) }
  }`;
  const [line] = listQuoted(find(write(''), 'DS3902')?.help);
  expect(line).toBe('link user -- web');
  expect(find(write(line!), 'DS3902')).toBeUndefined();
});

test('a full uplink is named once, whatever the fault models', () => {
  const { problems } = checkOne(`import GossipSub from "dsys/broadcast/gossipsub"
  system S {
    node peer[8] (uplink: 1Mbps)
    run GossipSub as topic on peer
    faults One { crash 1 of peer }
    faults Two { crash 2 of peer }
    service Chat { needs topic }
    workload talk on peer[0] { call Publish(payload(20KB)) to peer[0] with (rate: 2/s) }
  }`);
  const stops = briefFindings(problems).filter(({ code }) => code === 'DS3901');
  expect(stops.map((each) => factsOf(each, 'link-load'))).toMatchObject([[{ line: 'uplink', names: ['peer[0]'] }]]);
  expect(listQuoted(stops[0]?.help).slice(0, 2)).toEqual(['uplink', 'peer[0]']);
});

test('a gap in the availability says which setting closes it', () => {
  const write = (settings: string) => `import Vault from "dsys/products"
  system S {
    node v[3] (mtbf: 365d, mttr: 1h)
    run Vault${settings} as secrets on v
    faults Restart { crash 1 of v with (for: 1min) }
    faults Host { crash 1 of v }
    service Login { needs secrets  survives Host  requires availability >= 99% }
  }`;
  const findGap = (settings: string) => checkOne(write(settings)).findGap('availability-inputs');
  expect(listQuoted(findGap('')?.text)).toContain('auto_unseal: true');
  expect(findGap('(auto_unseal: true)')).toBeUndefined();
});

test('each fix of merged errors says whom it helps', () => {
  const text = `import Etcd from "dsys/products"
  system S {
    zone a, b, c
    node x[3] in [a, a, b]
    node y[3] in [a, a, c]
    run Etcd as one on x
    run Etcd as two on y
    faults Site { outage any zone }
  }`;
  const [merged] = briefFindings(checkOne(text, { fixes: true }).problems);
  expect(merged?.fixes?.map(({ title }) => listQuoted(title)[0])).toEqual(['one', 'two']);
});

test('a protocol that needs reliable links is told what replaces a loss', () => {
  const text = `import GossipSub from "dsys/broadcast/gossipsub"
  system S { node peer[8]  run GossipSub on peer  faults Lossy { loss 10% } }`;
  expect(listQuoted(find(text, 'DS3002')?.help).slice(0, 2)).toEqual(['loss', 'latency']);
});
