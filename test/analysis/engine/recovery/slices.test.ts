/* A cached timeline must be the one that the whole graph gives now. Every answer here is computed again, without a slice. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { writeChain, writeGrowingSystem } from '../../../../bench/growing-system.ts';
import { Clusters } from '../../../../src/analysis/engine/recovery/clusters.ts';
import { interchangeableNodes } from '../../../../src/analysis/engine/recovery/disasters.ts';
import { measureEffect, playWaiting, playWaitingOnSlice } from '../../../../src/analysis/engine/recovery/part-effects.ts';
import { StatedPauses } from '../../../../src/analysis/engine/recovery/pause-times.ts';
import { Planner, reaches } from '../../../../src/analysis/engine/recovery/planner.ts';
import { cautious } from '../../../../src/analysis/engine/recovery/search.ts';
import { singleFailuresOf } from '../../../../src/analysis/engine/recovery/single-failures.ts';
import { serviceGraphOf } from '../../../../src/analysis/needs/service-graph.ts';
import { modelOf } from '../../../../src/analysis/rules/fault-models.ts';
import { cacheBySlice, type Query } from '../../../../src/analysis/services/timeline/slice-query.ts';
import { timelineOf } from '../../../../src/analysis/services/timeline/timeline.ts';
import { latencyOf } from '../../../../src/analysis/services/traffic/latency.ts';
import { Outage } from '../../../../src/analysis/services/what-if.ts';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import { casesOf } from '../../../support/tries.ts';
import { textOf } from '../../../systems/print.ts';
import { drafts } from '../../../systems/systems.ts';

const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function prepare(text: string) {
  const uri = 'file:///slices.dsys';
  workspace.setText(uri, text);
  const { systems, findings } = workspace.check(uri);
  expect(findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
  const system = expand(systems[0]!).system!;
  const graph = serviceGraphOf(system);
  const planner = new Planner(system, modelOf(system, []), null, new Clusters(graph, false), new StatedPauses(system), 1);
  const clusters = [...new Set(system.services.flatMap(({ index }) => planner.clusters.of(index)))];
  const singles = singleFailuresOf(system, graph);
  const askAll = <T>(query: Query<T>) =>
    clusters.flatMap((cluster) =>
      singles.filter(({ disaster }) => reaches(cluster, disaster)).map(({ disaster }) => planner.ask(query, cluster, disaster, cautious)),
    );
  return { system, graph, planner, clusters, singles, askAll };
}

/** All that a timeline says without indices, if operators may take every route. */
const describeTimeline: Query<unknown> = (scope, incident, times) => {
  const plan = new Map([...scope.stores].map(([store, { routes }]) => [store, routes]));
  const timeline = timelineOf(scope, incident, plan, times);
  const clients = scope.graph.traffic?.sources.find(({ component }) => scope.components.includes(component))?.clients ?? [];
  return {
    intervals: scope.components.map((component) => timeline.intervals.get(component)),
    effects: scope.watched.map((part) => measureEffect(timeline, part)),
    jams: timeline.jams.map(({ from, to, utilization, cause }) => [from, to, utilization, cause.kind]),
    latencies: timeline.moments.map(({ hops }) => [...hops.values()].map((own) => own && latencyOf(scope.graph, own, clients).delay.mean)),
  };
};

function countMisses() {
  const counter = {
    misses: 0,
    query: cacheBySlice((...inputs): unknown => {
      counter.misses++;
      return describeTimeline(...inputs);
    }),
  };
  return counter;
}

const shop = `import Etcd, RDS from "dsys/products"
system Shop {
  zone a, b, c (mtbf: 700d, mttr: 2h)
  node web[3] in [a, a, b] (capacity: 200/s, cpu: exponential(4ms), mtbf: 90d, mttr: 7min)
  node spare[2] in c (capacity: 300/s)
  node cache[2] in [b, c] (mtbf: 30d, mttr: 1min)
  node index[2] in [b, c] (capacity: 900/s, cpu: 1ms)
  node sql[2] in [a, b] (mtbf: 150d, mttr: 1h)
  node keeper[3] in [a, b, c] (mtbf: 150d, mttr: 1h)
  node disk in a
  node mirror in b
  node files in b (mtbf: 150d, mttr: 3h)
  channel a -- b with (latency: 3ms)
  run RDS(multi_az: true) as db on sql
  run Etcd(election_timeout: 1s) as locks on keeper
  assume db (failover: 40s) because "Our drills."
  standby mirror of disk (lag: 20s, failover: 10min)
  backup nightly of files in c (every: 12h, restore: 90min)
  external Cards (mtbf: 100d, mttr: 30min, latency: 20ms)
  service Site {
    needs failover(serving(web), serving(spare), after: 3min), db, locks, disk, files
    needs serving(index, behind: cache, hits: 90%), grace(Cards, for: 5min)
  }
  workload users { call Site with (rate: 250/s, timeout: 2s, retries: 0) }
}`;

describe('a timeline on a slice', () => {
  test.each([
    ['an assumed pause', 'failover: 40s', 'failover: 50s'],
    ['a setting', 'election_timeout: 1s', 'election_timeout: 2s'],
    ['the repair of a node', 'mttr: 3h', 'mttr: 1h'],
    ['the repair of a zone', 'mttr: 2h', 'mttr: 4min'],
    ['the repair of an external service', 'mttr: 30min', 'mttr: 40min'],
    ['its latency', 'latency: 20ms', 'latency: 30ms'],
    ['a link', 'latency: 3ms', 'latency: 9ms'],
    ['a placement', '[a, a, b]', '[a, b, b]'],
    ['a size', 'spare[2]', 'spare[3]'],
    ['a capacity', '200/s', '210/s'],
    ['a service time', '4ms', '3ms'],
    ['a need', 'db, locks,', 'db or locks,'],
    ['a switch', 'after: 3min', 'after: 20min'],
    ['a grace', 'for: 5min', 'for: 6min'],
    ['a cache', 'hits: 90%', 'hits: 80%'],
    ['a standby', 'failover: 10min', 'failover: 11min'],
    ['a restore', 'restore: 90min', 'restore: 80min'],
    ['the place of a backup', 'files in c', 'files in b'],
    ['a rate', '250/s', '260/s'],
    ['a timeout', 'timeout: 2s', 'timeout: 3s'],
    ['retries', 'retries: 0', 'retries: 3'],
  ])('follows an edit of %s', (_, before, after) => {
    const query = cacheBySlice(describeTimeline);
    const earlier = prepare(shop).askAll(query);
    const { askAll } = prepare(shop.replace(before, after));
    const expected = askAll(describeTimeline);
    expect(expected).not.toEqual(earlier);
    expect(askAll(query)).toEqual(expected);
  });

  test.each([
    ['a name', 'spare', 'reserve'],
    ['a failure rate', 'mtbf: 90d', 'mtbf: 80d'],
    ['the indices', 'node web', 'node other[2]\n  service Other { needs other }\n  $&'],
  ])('is reused after an edit of %s', (_, before, after) => {
    const counter = countMisses();
    prepare(shop).askAll(counter.query);
    counter.misses = 0;
    const { askAll } = prepare(shop.replaceAll(before, after));
    expect(askAll(counter.query)).toEqual(askAll(describeTimeline));
    expect(counter.misses).toBe(0);
  });

  test('is that of the whole graph in generated systems', async () => {
    const query = cacheBySlice(describeTimeline);
    await fc.assert(
      fc.property(drafts, (design) => {
        const { askAll } = prepare(textOf(design));
        expect(askAll(query)).toEqual(askAll(describeTimeline));
        expect(askAll(playWaitingOnSlice)).toEqual(askAll(playWaiting));
      }),
      casesOf(1000),
    );
  });
});

test('the shortcuts for the crash of one node change no answer', async () => {
  await fc.assert(
    fc.property(drafts, (design) => {
      const { system, graph, planner, clusters, singles } = prepare(textOf(design));
      const components = [...graph.components.keys()];
      for (const { failures, outageIn } of singles) {
        expect(components.filter(outageIn(graph).isUp)).toEqual(components.filter(new Outage(graph, failures).isUp));
      }
      for (const nodes of interchangeableNodes(system, graph, null)) {
        const crashes = singles.filter(({ failures }) => nodes.includes(failures.nodes?.[0] ?? -1));
        const effects = crashes.map(({ disaster }) => clusters.map((cluster) => planner.ask(playWaiting, cluster, disaster, cautious)));
        for (const each of effects) expect(each).toEqual(effects[0]);
      }
    }),
    casesOf(1000),
  );
});

describe('clusters', () => {
  const measureClusters = (text: string) => prepare(text).clusters.map(({ scope }) => scope.components.length);

  test("don't grow with the number of teams that share a service", () => {
    const [one] = measureClusters(writeGrowingSystem(10));
    expect(measureClusters(writeGrowingSystem(30))).toEqual([one, one, one]);
  });

  test.each([
    ['a capacity', 'login[6] across east (', '$&capacity: 900/s, '],
    ['a store with a copy', 'service SignIn', 'backup daily of accounts in west (every: 1d, restore: 1h)\n  $&'],
  ])('join the teams that share %s', (_, before, after) => {
    expect(measureClusters(writeGrowingSystem(30).replace(before, after))).toHaveLength(1);
  });

  test("don't repeat the tail of a chain", () => {
    expect(measureClusters(writeChain(40))).toEqual([40]);
  });
});
