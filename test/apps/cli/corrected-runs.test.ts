/* A campaign whose seeds ran in 0.4 still opens, but can't be continued if today's runs differ. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { Checker } from '../../../src/apps/api/checker.ts';
import { CampaignTarget } from '../../../src/apps/cli/campaign-target.ts';
import { editCampaign } from '../../support/campaigns.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsys-attacks-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Why a campaign of scenario `X` is closed if it lacks the mark of today's runs. */
function whyOutdated(
  text: string,
  mark: `corrected${'Runs' | 'Rounds' | 'Routes' | 'Load' | 'Reading' | 'Chaos'}` = 'correctedRuns',
): string | null {
  const [file, path] = [join(folder, 'main.dsys'), join(folder, 'seeds.campaign')];
  writeFileSync(file, text);
  rmSync(path, { force: true });
  const uri = pathToFileURL(file).href;
  const checker = new Checker([uri]);
  const code = checker.systemsOf(uri)[0]!;
  const options = {
    checker,
    uri,
    code,
    scenario: 'X',
    settings: [],
    schedule: undefined,
    coverage: false,
    seed: null,
    runs: null,
    shard: null,
  };
  const whyClosed = (): string | null => {
    const target = new CampaignTarget(path, options);
    target.close();
    return target.closed;
  };
  whyClosed();
  expect(whyClosed()).toBeNull();
  editCampaign(path, { [mark]: undefined });
  return whyClosed();
}

it.each([
  ['sign(1)', 'byzantine(r[0], equivocate)', true],
  ['sign(1)', 'chaos(rate: 1/s)', true],
  ['sign(1)', 'byzantine(r[0], silent)', false],
  ['1', 'byzantine(r[0], collude)', true],
  ['1', 'byzantine(r[0], equivocate)', false],
])('sending %s with %s', (value, action, isClosed) => {
  const text = `protocol P { message M(x: ${value === '1' ? 'Int' : 'Signed<Int>'})  on start { broadcast M(${value}) }  on m: M { } }
system S { node r[3]  faults F { byzantine 1 of r }  run P on r  scenario X under F (duration: 1s) { ${action} } }`;
  expect(whyOutdated(text)).toEqual(isClosed ? expect.stringContaining('neither signed their lies nor ran as twins') : null);
});

it.each([
  ['service A { needs a }  standby b of a (lag: 1s, failover: 1s)', true],
  ['service A { needs failover(a, b, after: 1s) }', true],
  ['service A { needs a or b }', false],
])('measuring %s', (lines, isClosed) => {
  const text = `system S { node a  node b  ${lines}  scenario X (duration: 5s) { at 1s crash(a)  expect downtime(A) <= 2s } }`;
  expect(whyOutdated(text)).toEqual(isClosed ? expect.stringContaining("didn't follow all dependencies") : null);
});

it("running a user's program", () => {
  const text = 'external protocol P { operation Ask() }  system S { node a  run P on a  scenario X (duration: 1s) {} }';
  expect(whyOutdated(text)).toContain("didn't behave as Maelstrom's do");
});

it.each([
  ['10min', 'crash(a)', true],
  ['10min', 'crash(r)', false],
  ['5min', 'crash(a)', false],
])('probing for %s during %s', (duration, action, isClosed) => {
  const text = `protocol P { operation Ask()  on op: Ask { reply } }
system S { node a  node r  run P on r  service A { needs P }  scenario X (duration: ${duration}) { ${action}  expect downtime(A) <= 2s } }`;
  expect(whyOutdated(text)).toEqual(isClosed ? expect.stringContaining('sent more probes') : null);
});

it.each([
  ['rounds(Ask) <= 2', true],
  ['success(Ask) >= 50%', false],
])('expecting %s', (condition, isClosed) => {
  const text = `protocol P { operation Ask()  on op: Ask { reply } }
system S { node r  node c  run P on r  workload w on c { call Ask() to r }  scenario X (duration: 1s) { expect ${condition} } }`;
  expect(whyOutdated(text, 'correctedRounds')).toEqual(isClosed ? expect.stringContaining('`rounds`') : null);
});

it.each([
  ['members', 'disconnect(r[0], r[1])', true],
  ['members', 'omit(r[0])', false],
  ['routers', 'disconnect(r[0], r[1])', false],
  ['routers', 'omit(r[0])', true],
])('a campaign of 0.6 whose messages are carried by %s, with %s', (carriers, action, isClosed) => {
  const text = `protocol P { carried by ${carriers} }
    system S { node r[4]  link ring(r)  run P on r  scenario X (duration: 1s) { at 0s ${action} } }`;
  expect(whyOutdated(text, 'correctedRoutes') !== null).toBe(isClosed);
});

it.each([
  ['cpu: 1ms', false],
  ['cpu: 1ms, workers: 4', true],
  ['cpu: 1ms, queue: 1s', true],
  ['capacity: 100/s', true],
])('a campaign of 0.6 that calls a node with %s is closed: %s', (attributes, isClosed) => {
  const text = `protocol Serve { operation Ask  on op: Ask { reply } }
system S {
  node api (${attributes})  node user  run Serve on api
  workload asking on user { call Ask() to api with (rate: 50/s) }
  scenario X (duration: 1s) { expect success(Ask) >= 99% }
}`;
  expect(whyOutdated(text, 'correctedLoad') !== null).toBe(isClosed);
});

it.each([
  ['m.csv', 'from,to,bandwidth,status\na,b,10G,up', false],
  ['m.csv', 'from,to,bandwidth\na,b,2x10G', true],
  ['m.csv', 'from,to,capacity\na,b,10G', true],
  ['m.clab.yml', 'topology: {nodes: {a: {}, b: {}}, links: [{endpoints: ["a:1", "b:1"]}]}', false],
  ['m.clab.yml', 'topology: {nodes: {a: {}, b: {}, c: {}}, links: [{endpoints: ["a:1", "b:1"]}]}', true],
  ['t.csv', 'from,to,traffic,peak\na,b,1,2', false],
  ['t.csv', 'from,to,traffic,unit\na,b,1,Gbps', true],
  ['t.csv', 'hour,from,to,traffic\n8,a,b,1\n9,a,b,1', true],
])('a campaign of 0.7 on %s with %j is closed: %s', (name, contents, isClosed) => {
  writeFileSync(join(folder, name), contents);
  const lines = name === 't.csv' ? 'node a  node b  traffic "t.csv" with (unit: 1Mbps)' : `node p from "${name}"`;
  const text = `system S { ${lines}  scenario X (duration: 1s) { expect stays_connected } }`;
  expect(whyOutdated(text, 'correctedReading') !== null).toBe(isClosed);
});

it.each([
  ['pause any n with (for: 1s)', true],
  ['slow any n with (pause: 1s)', false],
])('a campaign of 0.7 with chaos under `%s` is closed: %s', (budget, isClosed) => {
  const text = `system S { node n[2]  faults F { ${budget} }  scenario X under F (duration: 1s) { chaos(rate: 5/s) } }`;
  expect(whyOutdated(text, 'correctedChaos') !== null).toBe(isClosed);
});
