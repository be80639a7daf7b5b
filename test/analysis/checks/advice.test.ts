import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';

const uri = 'file:///work/a.dsys';
const workspace = new Workspace({
  readText: () => undefined,
  library: nodeLibrary(fileURLToPath(new URL('../../../package.json', import.meta.url))),
});

function check(head: string, body: string) {
  workspace.setText(uri, `${head}\nsystem S {\n  timing partially_synchronous(delay: 20ms, gst: 0s)\n${body}\n}`);
  const report = checkFile(workspace, uri);
  const fixes = report.findings.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));
  return { ...report, fixes, summary: summaryOf(report, { scenarios: 'run' }).map(({ text }) => text) };
}

const vote = (requirement: string, parameters = '') => `protocol Vote${parameters} {
  requires liveness available(majority(members))
  ${requirement}
}`;

describe('advice', () => {
  it('adds no signers while an attacker holds enough keys', () => {
    const { fixes } = check(
      'import Bridge from "dsys/transaction/bridge"',
      'node g[9]  node s  node t  faults F { byzantine 5 of g }  run Bridge(k: 5) on guardian: g, source: s, target: t',
    );
    expect(fixes).toContain('Raise `g` from 9 to 11 nodes, and set `k` to 6');
    expect(fixes.filter((title) => !title.includes('`k` to 6'))).toEqual([]);
  });

  it('never lets one of two Sentinels decide alone', () => {
    const { fixes } = check(
      'import RedisSentinel from "dsys/replication/redis_sentinel"',
      'node r[2]  faults F { crash 1 of r }  run RedisSentinel(quorum: 2) on redis: r, sentinel: r',
    );
    expect([...new Set(fixes)]).toEqual(['Raise `r` from 2 to 3 nodes']);
  });

  it('explains a setting without a formula or Byzantine members', () => {
    const protocol = vote('requires safety intersect(atleast(1, members)) else lost_writes');
    const { findings, systems } = check(protocol, 'node n[3]  faults F { crash 1 of n }  run Vote on n');
    expect(findings[0]?.message).toContain('can lose writes as configured');
    expect(findings[0]?.help).not.toContain('Byzantine');
    expect(systems[0]?.cards[0]?.summary).toBe('can lose writes as configured: two quorums of 1 node can have no member in common');
  });

  it('attributes an accepted problem to its own deployment', () => {
    const body = 'node a[3]  node b[2]  faults F { crash 1 of nodes }  run Vote as big on a  run Vote as small on b';
    const { summary } = check(vote(''), `${body}  accept stops of small because "A test cluster."`);
    expect(summary[0]).toBe('In `S`, `big` survives 1 crash. Pauses, if any, are not estimated');
  });

  it('names pauses, and vouches for no clock skew that no requirement reads', () => {
    const faults = 'faults F { pause 1 of n with (for: 2s)  skew 1 of n with (offset: 1h) }';
    const { summary } = check(vote('requires safety longest_pause(members) < 5s'), `node n[3]  ${faults}  run Vote on n`);
    expect(summary[0]).toBe('`S` survives 1 node with process freezes of up to 2s. Pauses, if any, are not estimated');
    expect(summary).toContainEqual(expect.stringContaining('how `Vote` copes with clock skew'));
  });
});

describe('a fault that the fault model of its scenario does not cover', () => {
  const warnings = (faults: string, action: string) =>
    check('', `node n[3]  faults F { ${faults} }  scenario A under F (duration: 30s) { at 1s ${action} }`).findings.filter(
      ({ code }) => code === 'DS2111',
    );

  it.each([
    ['pause(n[0], for: 2s)', 'slow 1 of n', 'pause 1 of n with (for: 2s)'],
    ['pause(any(n), for: 2s)', 'pause 1 of n with (for: 1s)', 'pause 1 of n with (for: 2s)'],
    ['skew(n[0], -2s)', 'skew 1 of n with (offset: 1s)', 'skew 1 of n with (offset: 2s)'],
    ['slow(n[0], 20)', 'slow 1 of n', 'slow 1 of n with (factor: 20)'],
    ['drift(n[0], 2%)', 'slow 1 of n', 'byzantine 1 of n'],
    ['crash(n[0], for: 1s, loses: all)', 'crash 1 of n with (recovers: true)', 'crash 1 of n with (recovers: true, loses: all)'],
    ['partition(n[0], for: 5s)', 'partition with (for: 2s)', 'partition with (for: 5s)'],
    ['crash(any(n))', 'slow 1 of n', 'crash 1 of n'],
    ['partition(any(n), for: 1s)', 'crash 1 of n', 'partition'],
  ])('%s under %s', (action, narrow, wide) => {
    expect(warnings(narrow, action)).toMatchObject([{ severity: 'warning' }]);
    expect(warnings(wide, action)).toEqual([]);
  });
});
