import { describe, expect, test } from 'vitest';
import { EventKind } from '../../../../src/execution/simulator/trace/trace.ts';
import { defaultLimits } from '../../../../src/pipeline/api.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { runScenarios } from '../../../support/run-scenarios.ts';
import { checked, exploredText } from '../../../tools/explorer/kit.ts';

const protocol = `protocol P {
  message Hi
  timer Tick every 100ms
  on timeout Tick { broadcast Hi }
  on m: Hi { }
  requires safety intersect(majority(members))
  requires liveness available(majority(members))
}`;
const chain = (lines: string) => `${protocol}
system S {
  zone a, b, c
  node v[5] in [a, b, c]
  domain operator acme = v[0..2]
  domain operator bolt = v[3..4]
  domain client geth = v[0] + v[3]
  run P on v
  ${lines}
}`;
const messages = (text: string, code: string) => checked(text).findings.flatMap((each) => (each.code === code ? [each.message] : []));

describe('findings', () => {
  test.each([
    ['byzantine 1 domain of [acme, bolt]', 'can stop if operator `acme` is compromised'],
    ['outage 1 of [acme, bolt]', 'stops if operator `acme` fails'],
    ['omission 2 domains of [bolt, geth]', 'can stop if domains `bolt` and `geth` drop messages'],
    ['byzantine 1 zone of [a, c]  crash 1 of v[1]', 'can stop if `v[1]` crashes and zone `a` is compromised'],
  ])('%s', (budget, phrase) => {
    expect(messages(chain(`faults F { ${budget} }`), 'DS3004')).toEqual([expect.stringContaining(phrase)]);
  });

  test('a safety problem names the domain', () => {
    const [finding] = checked(chain('faults F { byzantine 1 domain of [bolt] }')).findings.filter(({ outcome }) => outcome === 'unsafe');
    expect(finding?.message).toContain('if operator `bolt` is compromised');
  });

  test('overlapping domains that each leave a quorum pass, and those that no budget names are not checked', () => {
    const report = checked(chain('faults F { omission 1 domain of [bolt, geth] }'));
    expect(report.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect(JSON.stringify(summaryOf(report, { scenarios: 'run' }))).toContain('the failure of operator `acme` as a whole');
  });

  test.each([
    ['node w in acme', 'DS1216', '`acme` is a domain, not a zone'],
    ['faults F { outage 1 of [acne] }', 'DS1216', "zone or domain `acne` isn't declared"],
    ['faults F { byzantine 1 domain of v[0..1] }', 'DS1216', 'needs the names of zones or domains'],
    ['faults F { byzantine 3 domains of [acme, bolt] }', 'DS2106', 'lets 3 of 2 domains fail'],
    ['faults F { byzantine 1 of [acme, bolt] }', 'DS2121', 'counts 1 node in `acme` and `bolt`, not 1 domain'],
    ['domain x = y  domain y = v', 'DS1001', 'domain `y` is used before it is defined'],
    ['domain a = v', 'DS1210', 'already a zone or domain `a`'],
    ['domain x = v[7]', 'DS2001', "can't be computed"],
    ['node w[acme.size]', 'DS2001', "can't depend on nodes"],
  ])('`%s` gets %s', (line, code, text) => {
    expect(messages(chain(line), code)).toEqual([expect.stringContaining(text)]);
  });

  test('`domain` and `zones` are still names', () => {
    const text = 'system S { const zones = 1  node domain[3]  faults F { crash zones of domain } }';
    expect(checked(text).systems[0]?.system?.faultModels[0]?.budgets).toMatchObject([{ kind: 'crash', count: 1, nodes: [0, 1, 2] }]);
  });
});

describe('scenarios', () => {
  test.each([
    ['byzantine 1 domain of [acme, bolt]', 'byzantine(acme, silent)', 0],
    ['byzantine 1 domain of [acme, bolt]', 'byzantine(geth, silent)', 1],
    ['outage 1 of [acme, bolt]', 'crash(acme)', 0],
    ['outage 1 of [acme, bolt]', 'outage(geth)', 1],
    ['outage 1 of [acme, bolt]', 'outage(bolt)  at 1s crash(v[0])', 1],
    ['crash any zone', 'crash(a)', 0],
  ])('under `%s`, `%s` gets %i warnings', (budget, action, count) => {
    const text = chain(`faults F { ${budget} }  scenario T under F (duration: 3s) { at 1s ${action} }`);
    expect(messages(text, 'DS2111')).toHaveLength(count);
  });

  /** The nodes that have this kind of event, for each seed. */
  function affected(budget: string, kind: number, written = ''): Set<string> {
    const { code } = checked(chain(`faults F { ${budget} }  scenario T under F (duration: 3s) { ${written}  at 0s chaos(rate: 5/s) }`))
      .systems[0]!;
    const seeds = Array.from({ length: 12 }, (_, at) => at + 1);
    const traces = seeds.map(
      (seed) =>
        runScenarios({ code, scenarios: [], seed, runs: 1, trace: true, constants: {}, limits: defaultLimits }).results[0]!.shown!.trace!,
    );
    return new Set(traces.map((trace) => [...new Set([...trace.node].filter((_, at) => trace.kind[at] === kind))].sort().join()));
  }

  test.each([
    ['byzantine', EventKind.byzantine],
    ['omission', EventKind.omit],
  ])('chaos gives `%s` faults to exactly one whole domain in each run', (kind, event) => {
    expect(affected(`${kind} 1 domain of [acme, bolt, geth]`, event)).toEqual(new Set(['0,1,2', '3,4', '0,3']));
  });

  test('chaos stays within the domain that the scenario has begun with', () => {
    expect(affected('byzantine 1 domain of [acme, bolt]', EventKind.byzantine, 'at 2s byzantine(v[4], silent)')).toEqual(new Set(['3,4']));
    expect(affected('outage 1 of [acme, bolt]', EventKind.crash, 'at 2s crash(bolt)')).toEqual(new Set(['3,4']));
  });
});

describe('the explorer', () => {
  /** `v[0]` breaks the invariant once it has heard the lie from two nodes. */
  const explored = (domains: string) =>
    exploredText(`protocol Q {
  message Lie
  var senders: Set<Node> = {}
  on m: Lie from sender { senders = senders + {sender} }
  invariant OneSender { members.all(m => m.senders.size < 2) }
}
adversary Impostor for Q { on start { broadcast Lie } }
system S {
  node v[4]
  ${domains}
  faults F { byzantine 1 domain of [x, y] }
  run Q on v
  explore E under F { }
}`).explored;

  test('makes all nodes of one domain Byzantine, but never those of two', () => {
    expect(explored('domain x = v[1]  domain y = v[2..3]').found).toHaveLength(1);
    expect(explored('domain x = v[1]  domain y = v[2]')).toMatchObject({ ending: 'all', found: [] });
  });

  test("doesn't count nodes of different domains against the size of the largest", () => {
    const text = 'node idle[2]  domain x = v[1] + idle[0]  domain y = v[2] + idle[1]';
    expect(explored(text)).toMatchObject({ ending: 'all', found: [] });
  });
});
