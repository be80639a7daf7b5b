// The map, yearly downtime and the audit are never greener than the engine.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Engine } from '../../../../src/analysis/engine/engine.ts';
import { modelOf, nodeBudget } from '../../../../src/analysis/rules/fault-models.ts';
import { answersTo } from '../../../../src/analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../../../src/analysis/services/what-if-map.ts';
import { failsStrict } from '../../../../src/findings/statement.ts';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { mappedOverview } from '../../../../src/pipeline/mapped-overview.ts';
import { audit } from '../../../../src/tools/audit/audit.ts';
import { audited } from '../../../tools/audit/audited.ts';
import { check } from '../../engine/commands.ts';

const read = (name: string) => readFileSync(new URL(`reported/${name}`, import.meta.url), 'utf8');
const [yearly, overload, goals] = ['yearly', 'overload', 'goals'].map((name) => read(`${name}.dsys`)) as [string, string, string];

/** The answer of each row after a click on some nodes and zones. */
function mapOf(text: string) {
  const { report, checked } = check(text);
  const map: WhatIfMap = JSON.parse(JSON.stringify(mappedOverview(report, checked, { mostDowntimes: 0 }).map));
  return (...names: string[]) => {
    const indices = (items: readonly { name: string }[]) => items.flatMap(({ name }, at) => (names.includes(name) ? [at] : []));
    const answers = answersTo(map, { nodes: indices(map.graph.nodes), domains: indices(map.graph.domains) });
    return Object.fromEntries(map.rows.map(({ name }, at) => [name, `${answers[at]?.tone}: ${answers[at]?.text}`]));
  };
}

const availabilityOf = (text: string) => check(text).checked.services[0]?.availability;
const builders = (needs: string) =>
  yearly
    .replace('240/s', '1/s')
    .replace('node client', `node client\nnode builder[2] (mtbf: 100h, mttr: 1h)\ndependencies of web { leader needs ${needs} }`);

describe('yearly downtime', () => {
  const down = 1 / 101;

  test('counts overloads', () => {
    expect(availabilityOf(yearly)).toMatchObject({ holds: false, isComplete: true });
    expect(availabilityOf(yearly)?.down.low).toBeCloseTo(1 - (1 - down) ** 3, 9);
  });

  test.each([
    [4, 240, 3],
    [12, 940, 10],
  ])('counts overloads beyond the fault models, with %i nodes', (nodes, rate, needed) => {
    const withRate = yearly.replace('web[3]', `web[${nodes}]`).replace('240/s', `${rate}/s`);
    const declared = withRate.replace('needs front', `needs atleast(${needed}, web)`);
    expect(availabilityOf(withRate)).toMatchObject({ holds: false, isComplete: true });
    expect(availabilityOf(withRate)?.down.low).toBeCloseTo(availabilityOf(declared)?.down.low ?? -1, 9);
  });

  test('meets the goal if one node can carry the load', () => {
    expect(availabilityOf(yearly.replace('240/s', '90/s'))?.holds).toBe(true);
  });

  test('counts the time without `leader needs`', () => {
    expect(availabilityOf(builders('builder[0]'))?.holds).toBe(false);
    expect(availabilityOf(builders('atleast(1, builder)'))?.down.low).toBeCloseTo(1 - (1 - down ** 3) * (1 - down ** 2), 9);
  });

  test('is not checked if a crash stops a deployment for longer than its repair', () => {
    const text = yearly.replace('240/s', '1/s').replace('pauses never', 'pauses never\nrequires liveness not can_restart(members)');
    expect(availabilityOf(text)?.holds).toBe('undecided');
  });
});

describe('the map', () => {
  test('shows an overload', () => {
    const click = mapOf(overload);
    expect(click().front).toBe('ok: up');
    expect(click('web[0]')).toEqual({ Checkout: 'stops: down (needs `front`)', front: 'stops: down (overloaded)' });
  });

  test.each([90, 140, 240, 340, 440])('agrees with the engine on every set of crashes at %i calls a second', (rate) => {
    const text = overload.replace('web[3]', 'web[5]').replace('240/s', `${rate}/s`);
    const [click, { system }] = [mapOf(text), check(text)];
    for (let set = 1; set < 32; set++) {
      const nodes = [0, 1, 2, 3, 4].filter((node) => set & (1 << node));
      const { verdict } = new Engine(system).assess(0, modelOf(system, [nodeBudget(system, 'crash', nodes, nodes.length)]));
      expect(click(...nodes.map((node) => `web[${node}]`)).Checkout).toMatch(verdict.kind === 'holds' ? /^ok/ : /^stops/);
    }
  });

  test('shows a leader that lacks its needs', () => {
    const click = mapOf(builders('atleast(1, builder)'));
    expect(click('builder[0]').front).toMatch(/^ok/);
    expect(click('builder[0]', 'builder[1]').front).toBe("stops: down (its leader can't work)");
  });

  test.each(['survives OneDown with (rto: 5s)', 'requires downtime <= 5s'])('shows that a failover misses `%s`', (goal) => {
    const click = mapOf(goals.replace('survives OneDown with (rto: 5s)', goal));
    expect(click().Checkout).toBe('ok: up');
    expect(click('etcd[0]').Checkout).toBe('ok: up');
    expect(click('pg[2]').Checkout).toBe('stops: pauses 41 s, misses its goal');
    expect(click('pg[2]', 'etcd[1]').Checkout).toMatch(/^stops: .*misses its goal/);
  });

  test('shows only the pause if the goal is met', () => {
    const click = mapOf(goals.replace('rto: 5s', 'rto: 5min'));
    expect(click('pg[0]').Checkout).toBe('pause: pauses 41 s');
    expect(click('pg[0]', 'etcd[1]').Checkout).toMatch(/^pause/);
  });

  test.each(['survives OneDown with (rto: 5s)', 'requires downtime <= 5s'])('is not green while `%s` is open', (goal) => {
    const click = mapOf(overload.replace('pauses never', '').replace('240/s', '1/s').replace('needs front', `needs front\n${goal}`));
    expect(click().Checkout).toMatch(/^ok/);
    expect(click('web[0]').Checkout).toMatch(/^unknown: .*goal not checked/);
    expect(click('web[0]', 'web[1]').Checkout).toMatch(/^unknown: .*goal not checked/);
  });

  test.each(['survives OneDown with (rto: 5s)', 'requires downtime <= 5s'])('is not green while `%s` rests on instant switches', (goal) => {
    const click = mapOf(
      `system S {\nnode web[3]\nnode other\nfaults OneDown { crash 1 of nodes }\nservice Api {\nneeds atleast(1, web)\n${goal}\n}\n}`,
    );
    expect(click('other').Api).toMatch(/^ok/);
    expect(click('web[0]').Api).toMatch(/^unknown/);
    expect(click('web[0]', 'web[1]').Api).toMatch(/^unknown/);
  });
});

describe('the audit', () => {
  const keeper = read('keeper.yaml');

  test('states the risks that a product has by default, without failing', () => {
    const { text, statements } = audited(keeper);
    expect(text).toContain('assumed: it is acceptable that `keeper` can return stale reads: `quorum_reads` is off');
    expect(statements.filter(failsStrict)).toEqual([]);
  });

  const redis = (timeout: number) =>
    keeper
      .replace('replicas: 3', 'replicas: 6')
      .replace(
        'clickhouse/clickhouse-keeper:24.8',
        `redis\n          args: [--cluster-enabled, "yes", --cluster-node-timeout, "${timeout}"]`,
      );

  test('reports a slow failover once', () => {
    expect(audited(redis(600_000)).lines.filter((line) => line.includes('can stop'))).toHaveLength(1);
  });

  test('fails on a risk that the default settings lack', () => {
    const shipped = nodeLibrary(import.meta.url);
    const library = {
      list: () => shipped.list(),
      read: (path: string) => shipped.read(path)?.replace('node_timeout > 1min', 'node_timeout > 20s'),
    };
    const { statements } = audit([{ uri: 'test:0', text: redis(25_000) }], library);
    expect(statements.filter(failsStrict).map(({ text }) => text)).toContainEqual(expect.stringContaining('starts only after 25s'));
  });
});

describe('`longest_repair`', () => {
  const text = read('client-expires.dsys').replace(/ +survives.*/, '');
  const expires = (changed: string) => check(changed).errors.some(({ message }) => message.includes('trusting period'));

  test('compares a repair with the trusting period of a light client', () => {
    expect(expires(text)).toBe(true);
    expect(expires(text.replace('mttr: 20d', 'mttr: 2d'))).toBe(false);
    expect(expires(text.replace(' (mtbf: 365d, mttr: 20d)', ''))).toBe(true);
  });

  test('ends with the first repair that brings a quorum back', () => {
    const withSpare = (mttr: string) =>
      text
        .replace('relayer: relayer', 'relayer: relayer + spare')
        .replace('crash 1 of relayer', 'crash 2 of relayer + spare')
        .replace('run CometBFT as first', `node spare (mtbf: 365d, mttr: ${mttr})\n$&`);
    expect(expires(withSpare('1h'))).toBe(false);
    expect(expires(withSpare('15d'))).toBe(true);
  });

  test('gives way to a function with the same name', () => {
    const own = '$&\nfun longest_repair(x: Int): Int { return x + 1 }\nrequires liveness longest_repair(1) == 2';
    expect(check(overload.replace('240/s', '1/s').replace('pauses never', own)).errors).toEqual([]);
  });
});
