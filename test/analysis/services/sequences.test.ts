import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { analyzeSystem } from '../../../src/analysis/checks/analyze.ts';
import { Engine } from '../../../src/analysis/engine/engine.ts';
import { FaultSequences } from '../../../src/analysis/engine/needs/fault-sequences.ts';
import { OutOfWork } from '../../../src/base/work.ts';
import { failsStrict } from '../../../src/findings/statement.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { describeWitness } from '../../../src/output/report/witness.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { checkedFile, uncheckedSystems } from '../../support/library.ts';
import { told } from '../../support/told.ts';
import { casesOf, isSoak } from '../../support/tries.ts';
import { type Architecture, architectures, bruteForce, selfSupport, textOf } from './architectures.ts';
import { downtimesOf, replayOf } from './runs.ts';

const fileOf = (body: string) => `import Etcd from "dsys/products"\nsystem H {\n${body}\n}`;

function check(body: string) {
  const report = checkedFile('sequences.dsys', fileOf(body));
  const summary = summaryOf(report, { scenarios: 'run' });
  return {
    errors: report.findings.filter(({ severity }) => severity === 'error').map((each) => `${each.code} ${told(each)}`),
    open: summary.flatMap((line) => (failsStrict(line) ? line.text : [])).join('\n'),
    verdict: report.systems[0]?.services.find(({ name }) => name === 'S'),
  };
}

const recovers = 'with (recovers: true)';

const rolling = (item: string, crashes = `crash 1 of e ${recovers}`, size = 5) => `node e[${size}]  node dns[2]
  faults F { ${crashes}  crash 1 of dns }  dependencies of e { starts_after ${item} }  service S { needs majority(e) }`;

const zonal = (attributes: string) => `zone a, b  node w[2] in [a, b]  node reg in a  faults F { outage 1 of [a, b] ${attributes} }
  dependencies of w { starts_after reg }  dependencies of reg { starts_after w[0] }  service S { needs atleast(1, w) }`;

describe('one failure after another', () => {
  test.each([
    [
      rolling('dns[0]'),
      /^DS3901 `S` stops .*`dns\[0\]`.* restart.*, then `e\[2\]` crashes\. `S` needs `e`\. `e` has 2 of 5 nodes left, .* can't start without `dns\[0\]`\.$/,
    ],
    [
      `${zonal(recovers).replace('atleast(1, w)', 'w[0] or spare')}  node spare in b`,
      /^DS3901 `S` stops if zone `a` restarts, then zone `b` fails\. .*`w\[0\]` can't start without `reg`/,
    ],
    [zonal(recovers), /^DS3905 `S` never comes back by itself .* Zone `a` restarts, then zone `b` fails/],
    [rolling('dns[0]', 'omission 1 of e', 3), /^DS3901 `S` stops .*`e\[0\]` drops messages, then `e\[0\]` is repaired/],
    [
      `node a  node b  node c  faults F { crash 1 of nodes ${recovers} }  accept stops of P because "S copes."  accept stops of Q because "S copes."
      service P { needs a, Q }  service Q { needs b, P }  service S { needs P or c }`,
      /^DS3901 `S` stops if `.` restarts, then `c` crashes/,
    ],
    [
      `node w[3] (mtbf: 30d, mttr: 1s)  node reg (mtbf: 30d, mttr: 1h)  faults F { crash 1 of w ${recovers}  crash 1 of reg }
      accept stops of S because "Brief."  dependencies of w { starts_after reg }  service S { needs majority(w)  requires downtime <= 1min }`,
      /^DS3904 .* restarts, then .* down for 1h/,
    ],
  ])('%# breaks the service, and so does the scenario that the finding offers', (body, error) => {
    const found = check(body).errors.find((text) => error.test(text));
    expect(found, check(body).errors.join('\n')).toBeDefined();
    const { outcome, scenario } = replayOf(fileOf(body), found?.slice(0, 6) ?? '', 'S');
    expect(outcome, scenario).toBe('harm');
  });

  test.each([
    rolling('atleast(1, dns)'),
    rolling('dns[0]', 'crash 1 of e with (recovers: false)'),
    zonal('with (recovers: false)').replace('starts_after w[0]', 'starts_after w[1]').replace('atleast(1, w)', 'w[0] or w[1]'),
    `${rolling('dns[0]').replace('majority(e)', 'majority(e) or atleast(1, dns)')}`,
  ])('%# holds', (body) => {
    const { errors, open, verdict } = check(body);
    expect([errors, verdict?.faultModels]).toEqual([[], [{ name: 'F', survives: true }]]);
    expect(open).not.toContain('whether `S`');
  });

  test.each([
    [zonal(''), /`F` doesn't say whether its faults recover, and with `recovers: true` it stops if zone `a` restarts/],
    [`${rolling('dns[0]')}  run Etcd as store on e`.replace('of e {', 'of store {').replace('majority(e)', 'store'), /if each member does/],
    [rolling('dns[0]', 'crash 1 of e with (recovers: false)  pause 1 of e with (for: 5s)'), /a paused node while a restart of `e` waits/],
    [
      rolling('dns[0]', `crash 3 of e ${recovers}`, 300)
        .replace('node e[300]', 'zone a, b, c  node e[300] in [a, b, c]')
        .replace('crash 3', `outage 1 of [a, b, c] with (recovers: false)  crash 3`)
        .replace('majority(e)', 'atleast(10, e)'),
      /`F` allows too many sequences/,
    ],
  ])('%# is not checked', (body, reason) => {
    const { errors, open, verdict } = check(body);
    expect([errors, verdict?.holds]).toEqual([[], 'undecided']);
    expect(open).toMatch(reason);
  });

  test('quorums of the same shape each get a sequence with their own nodes, and other shapes their own verdict', () => {
    const services = [2, 2, 1].map(
      (count, at) => `node g${at}[3]  dependencies of g${at} { starts_after ${count === 1 ? 'atleast(1, dns)' : 'dns[0]'} }
        service S${at} { needs atleast(${count}, g${at}) }`,
    );
    const { errors } = check(`node dns[2]  ${services.join('\n')}  faults F { crash 1 of g0 + g1 + g2 ${recovers}  crash 1 of dns }`);
    expect(errors).toEqual(
      [0, 1].map((at) => expect.stringContaining(`\`S${at}\` stops under \`F\`. \`dns[0]\` crashes, then \`g${at}[0]\` restarts`)),
    );
  });

  test('interchangeable nodes make a long rolling restart easy to find', () => {
    expect(check(rolling('dns[0]', undefined, 101)).errors).toEqual([expect.stringContaining('more restart')]);
  });
});

/** Few generated services survive their fault model, so these get more nodes to wait and fewer needs. */
const waiting = architectures.map(
  (of): Architecture => ({
    ...of,
    crashes: Math.max(1, of.crashes - of.outages),
    lines: {
      ...of.lines,
      x: { needs: [], starts: of.lines.x?.starts.length ? of.lines.x.starts : [{ count: 1, group: 'y' }] },
      P: { needs: [{ count: 1, of: [{ count: 1, group: 'x' }, ...(of.lines.P?.needs.slice(1) ?? [])] }], starts: of.lines.P?.starts ?? [] },
    },
  }),
);

const models = fc.tuple(
  fc.oneof(architectures, waiting, waiting).filter((of) => selfSupport(of) === undefined),
  fc.subarray(['crash', 'outage'], { minLength: 1 }),
);

const recoveringText = (architecture: Architecture, recovering: string[]) =>
  textOf(architecture).replace(
    /(crash|outage) \d of (nodes|\[a, b, c\])/g,
    (line, kind) => `${line} with (recovers: ${recovering.includes(kind)})`,
  );

test('stops, their shortest sequences, restart cycles and downtime goals agree with brute force', { timeout: 120_000 }, async () => {
  let inTurnOnly = 0;
  const agrees = fc.property(models, fc.subarray([...'xyzabc']), ([architecture, recovering], long) => {
    const text = recoveringText(architecture, recovering)
      .replace(/(?:node|zone) ([xyzabc])\b[^(]*\(/g, (head, name) => `${head}mttr: ${long.includes(name) ? '1h' : '1min'}, `)
      .replace(/service \w \{/g, '$& requires downtime <= 5min\n');
    const slow = [...long, ...(recovering.includes('crash') ? '' : 'xyz'), ...(recovering.includes('outage') ? '' : 'abc')];
    const [code] = uncheckedSystems('generated.dsys', text);
    const system = code && expand(code).system;
    const model = system?.faultModels[0];
    if (!system || !model) throw new Error(text);
    const checked = analyzeSystem(code, system, () => null);
    const sequences = new FaultSequences(new Engine(system).survivals);
    const { services, inTurn } = bruteForce(architecture);
    const states = inTurn(recovering);
    const [repaired, later] = [states.map(({ upBefore }) => upBefore([])), states.map(({ upBefore }) => upBefore(slow))];
    services.forEach((name, service) => {
      const stop = states.find(({ isUp }) => !isUp(name));
      expect(checked.services[service]?.faultModels, text).toEqual([{ name: 'F', survives: stop === undefined }]);
      const found = sequences.stopping(service, model);
      if (found !== null && !(found instanceof OutOfWork) && found.premise === 'stated') {
        expect(found.sequence.length, text).toBe(stop?.steps);
        inTurnOnly++;
      }
      const isStranded = checked.findings.some((each) => each.code === 'DS3905' && each.severity === 'error' && each.service === name);
      if (stop?.steps !== 0) expect(isStranded, text).toBe(repaired.some((up) => !up.has(name)));
      expect([later.every((up) => up.has(name)), 'undecided'], text).toContain(checked.services[service]?.downtime?.holds);
    });
  });
  await fc.assert(agrees, casesOf(300));
  if (isSoak) expect(inTurnOnly).toBeGreaterThan(10);
});

test('chaos never stops a service that holds', { timeout: 120_000 }, async () => {
  const agrees = fc.property(models, ([architecture, recovering]) => {
    // Without a probe, the liveness requirement of `log` stands in for its answers.
    const text = recoveringText(architecture, recovering);
    const sound = checkedFile('generated.dsys', text).systems[0]?.services.filter(({ faultModels }) => faultModels[0]?.survives === true);
    if (!sound?.length) return;
    const scenarios = sound.map(
      ({ name }) => `scenario Of${name} under F (duration: 10s, seeds: 3) { chaos(rate: 5/s)  expect downtime(${name}) <= 1h }`,
    );
    expect(new Set(downtimesOf(text.replace(/\}$/, `${scenarios.join('\n')}\n}`)).downtimes.flat()), text).toEqual(new Set([0]));
  });
  await fc.assert(agrees, casesOf(60, 6));
});

test('the witness includes the restart', () => {
  const { findings } = checkedFile('sequences.dsys', fileOf(rolling('dns[0]', undefined, 3)));
  expect(describeWitness(findings.find(({ code }) => code === 'DS3901')!.witness!)).toBe(
    'dns[0] crashes, then e[0] restarts, then e[1] crashes',
  );
});
