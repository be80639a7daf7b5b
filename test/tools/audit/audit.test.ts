import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { annotationMistakes } from '../../../src/tools/audit/kubernetes/annotations.ts';
import { type Resource, resourcesOf } from '../../../src/tools/audit/kubernetes/documents.ts';
import { casesOf } from '../../support/tries.ts';
import {
  apart,
  budget,
  cluster,
  findingsIn,
  fixed,
  found,
  imported,
  library,
  type Made,
  set,
  survivedIn,
  together,
  uri,
} from './manifests.ts';

const workspace = new Workspace({ readText: () => undefined, library });

function codesOf(text: string): readonly string[] {
  workspace.setText('file:///model.dsys', text);
  return checkFile(workspace, 'file:///model.dsys').findings.map(({ code }) => code);
}

describe('pages', () => {
  it.each(['DS6001', 'DS6002', 'DS6003', 'DS6004', 'DS6005', 'DS6006', 'DS6010'])('the first example of %s shows it', (code) => {
    const page = readFileSync(new URL(`../../../docs/checks/${code}.md`, import.meta.url), 'utf8');
    const [, example = ''] = /```yaml\n([\s\S]*?)```/.exec(page) ?? [];
    expect(findingsIn(example).map((finding) => finding.code)).toContain(code);
  });
});

describe('budgets', () => {
  it.each([
    ['minAvailable: 1', ['DS6002 error 1']],
    ['minAvailable: 2', []],
    ['minAvailable: 3', ['DS6005 error 3']],
    ['minAvailable: 50%', []],
    ['minAvailable: 67%', ['DS6005 error 67%']],
    ['maxUnavailable: 1', []],
    ['maxUnavailable: "34%"', ['DS6002 error "34%"']],
    ['maxUnavailable: 0', ['DS6005 error 0']],
    ['minAvailable: 0', ['DS6002 error 0']],
  ])('%s of three members of etcd', (setting, expected) => {
    const text = together(set({ spec: apart }), budget(setting));
    expect(found(text)).toEqual(expected);
    for (const finding of findingsIn(text)) expect(found(fixed(text, finding))).toEqual([]);
  });

  it('finds the pods of other namespaces and selectors elsewhere', () => {
    const other = budget('maxUnavailable: 0').replace('name: db-budget', 'name: db-budget, namespace: other');
    const elsewhere = set({ spec: apart, metadata: '\n  namespace: prod' });
    expect(found(together(elsewhere, other))).toEqual(['DS6002 information db-budget', 'DS6002 warning db']);
    // An object without a namespace can be applied to any.
    expect(found(together(set({ spec: apart }), other))).toEqual(['DS6005 error 0']);
    const typo = together(set({ spec: apart }), budget('maxUnavailable: 1', 'cache'));
    expect(found(typo)).toEqual(['DS6002 warning cache', 'DS6002 warning db']);
    for (const finding of findingsIn(typo)) expect(survivedIn(fixed(typo, finding))).toContain('drains');
  });

  it('knows that an empty selector chose nothing before version 1', () => {
    const all = (version: string) => budget('maxUnavailable: 0', 'db', version).replace(/selector: .*/, 'selector: {}');
    expect(found(together(set({ spec: apart }), all('policy/v1')))).toEqual(['DS6005 error 0']);
    expect(found(together(set({ spec: apart }), all('policy/v1beta1')))).toEqual(['DS6002 warning db-budget', 'DS6002 warning db']);
  });

  it('finds pods with two budgets', () => {
    const two = budget('maxUnavailable: 1').replace('db-budget', 'second');
    expect(found(together(set({ spec: apart }), budget('maxUnavailable: 1'), two))).toEqual(['DS6005 error second']);
  });

  it.each([
    ['maxUnavailable: 1', 'maxUnavailable: 1', [], ['drains']],
    ['maxUnavailable: 1', 'maxUnavailable: 2', ['DS6002 error 2'], []],
    ['maxUnavailable: 1', null, ['DS6002 warning b'], []],
    [null, null, ['DS6002 warning a'], []],
  ])('%s for one half of a service and %s for the other', (first, second, expected, survived) => {
    const metadata = '\n  annotations: { dsys-service: zk }';
    const half = (name: string, replicas: number, setting: string | null) => [
      set({ name, replicas, image: 'zookeeper', metadata, spec: apart.replace('[db]', '[a, b]') }),
      ...(setting === null ? [] : [budget(setting, name)]),
    ];
    const text = together(...half('a', 2, first), ...half('b', 3, second));
    expect(found(text)).toEqual(expected);
    expect(survivedIn(text).filter((fault) => fault === 'drains')).toEqual(survived);
  });

  it('compares a budget with both ends of an autoscaler', () => {
    const web = set({ name: 'web', image: 'nginx', replicas: 2, spec: apart.replace('[db]', '[web]') }).replace(
      'StatefulSet',
      'Deployment',
    );
    const scaler = 'kind: HorizontalPodAutoscaler\nmetadata: { name: web }\nspec: { scaleTargetRef: { kind: Deployment, name: web } }\n';
    expect(found(together(web, budget('minAvailable: 2', 'web')))).toEqual(['DS6005 error 2']);
    expect(found(together(web, budget('minAvailable: 2', 'web'), scaler))).toEqual(['DS6005 warning 2']);
    const between = (range: string) =>
      found(together(web, budget('minAvailable: 2', 'web'), scaler.replace('spec: {', `spec: { ${range},`)));
    expect(between('minReplicas: 3')).toEqual([]);
    expect(between('maxReplicas: 2')).toEqual(['DS6005 error 2']);
    expect(found(together(web, budget('minAvailable: 100%', 'web'), scaler))).toEqual(['DS6005 error 100%']);
  });
});

describe('placement', () => {
  const one = budget('maxUnavailable: 1');

  it('offers an edit that keeps members apart', () => {
    const text = together(set(), one);
    expect(found(text)).toEqual(['DS6003 warning db']);
    expect(found(fixed(text, findingsIn(text)[0] as Finding))).toEqual([]);
  });

  it.each([
    ['ScheduleAnyway', ['DS6003 warning db']],
    ['DoNotSchedule', []],
  ])('topologySpreadConstraints with %s', (unsatisfiable, expected) => {
    const spread = `
      topologySpreadConstraints:
      - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ${unsatisfiable}, labelSelector: { matchLabels: { app: db } } }`;
    expect(found(together(set({ spec: spread }), one))).toEqual(expected);
  });

  /** Rules that the scheduler must obey, with how much fuller a place may be than another. */
  const spread = (...rules: readonly (readonly [key: string, maxSkew: number, more?: string])[]): string =>
    `\n      topologySpreadConstraints:${rules
      .map(
        ([key, maxSkew, more = '']) =>
          `\n      - { maxSkew: ${maxSkew}, topologyKey: ${key}${more}, labelSelector: { matchLabels: { app: db } } }`,
      )
      .join('')}`;
  const machines = 'kubernetes.io/hostname';
  const zones = 'topology.kubernetes.io/zone';

  it.each([
    [3, spread([machines, 1]), 'the loss of any one machine if its pods can run on at least 3 machines'],
    [3, spread([machines, 2]), null],
    [5, spread([machines, 2]), 'the loss of any one machine if its pods can run on at least 4 machines'],
    [3, spread([zones, 1]), 'the loss of any one machine or zone, provided that its pods can run in at least 3 zones'],
    [3, spread([zones, 1, ', minDomains: 3']), 'the loss of any one machine or zone'],
    [3, apart, 'the loss of any one machine'],
    [3, '', null],
  ])('%i members with %s survive %s', (replicas, spec, expected) => {
    const text = together(set({ replicas, spec }), one);
    expect(survivedIn(text).slice(1)).toEqual(expected === null ? [] : [expected]);
    expect(found(text)).toEqual(expected === null ? ['DS6003 warning db'] : []);
    for (const finding of findingsIn(text)) expect(found(fixed(text, finding))).toEqual([]);
  });

  it('promises only what holds wherever the scheduler may put the pods', async () => {
    const skews = fc.integer({ min: 1, max: 3 });
    await fc.assert(
      fc.property(
        fc.integer({ min: 2, max: 6 }),
        fc.integer({ min: 1, max: 4 }),
        skews,
        fc.integer({ min: 1, max: 4 }),
        (replicas, places, skew, least) => {
          const text = together(set({ replicas, spec: spread([machines, skew, `, minDomains: ${least}`]) }), one);
          const promise = survivedIn(text).find((fault) => fault.includes('machine'));
          const needed = promise === undefined ? Number.POSITIVE_INFINITY : Number(/\d+/.exec(promise)?.[0] ?? 1);
          const fullest = Math.max(...placings(replicas, places, skew, least).map((counts) => Math.max(...counts)));
          const isSafe = replicas - fullest >= Math.floor(replicas / 2) + 1;
          if (places >= needed) expect(isSafe).toBe(true);
          if (places === needed - 1) expect(isSafe).toBe(false);
        },
      ),
      casesOf(1000, 10),
    );
  });

  /** How many pods each place may hold, one put after the other as Kubernetes documents the rule. Pods without a place wait. */
  function placings(pods: number, places: number, skew: number, least: number): readonly (readonly number[])[] {
    let reached = new Map([['', Array<number>(places).fill(0)]]);
    for (let pod = 0; pod < pods; pod++) {
      const next = new Map<string, number[]>();
      for (const counts of reached.values()) {
        const fewest = places < least ? 0 : Math.min(...counts);
        const chosen = counts.flatMap((count, at) => (count + 1 - fewest <= skew ? [counts.with(at, count + 1)] : []));
        for (const after of chosen.length === 0 ? [counts] : chosen) next.set(after.toSorted().join(), after);
      }
      reached = next;
    }
    return [...reached.values()];
  }

  it('sees that sets kept apart from themselves can share a machine', () => {
    const metadata = '\n  annotations: { dsys-service: zk }';
    const half = (name: string, replicas: number) => set({ name, replicas, metadata, spec: apart.replace('[db]', `[${name}]`) });
    const all = one.replace(/selector: .*/, 'selector: {}');
    expect(found(together(half('a', 1), half('b', 2), all))).toEqual(['DS6003 warning a']);
    expect(found(together(half('a', 2), half('b', 3), all))).toEqual([]);
  });

  function placed(places: readonly string[], made: Made = { spec: apart }) {
    const texts = [together(set(made), one), cluster(places)];
    const [findings, survived] = [findingsIn(...texts), survivedIn(...texts)];
    return [...findings.map(({ code, message }) => `${code} ${/Losing (one \w+|\S+ `\w+`)/.exec(message)?.[0] ?? ''}`), ...survived];
  }

  it('finds zones and machines that hold too many', () => {
    const machine = 'the loss of any one machine with the current placement of its pods';
    expect(placed(['m1/a', 'm2/b', 'm3/a'])).toEqual(['DS6001 Losing zone `a`', 'drains', machine]);
    expect(placed(['m1/a', 'm2/b', 'm3/c'])).toEqual([
      'drains',
      'the loss of any one machine or zone with the current placement of its pods',
    ]);
    expect(placed(['m1/a', 'm1/a', 'm3/c'])).toEqual(['DS6001 Losing machine `m1`', 'drains']);
    expect(placed(['m1', 'm2', 'm3'])).toEqual(['drains', machine]);
  });

  /** Pods as `kubectl get` lists them while some aren't ready, or have no machine. */
  function upOnly(places: readonly string[], ready: number, replicas = places.length): readonly string[] {
    const { items } = JSON.parse(cluster(places));
    for (const [at, pod] of items.filter(({ kind }: { kind: string }) => kind === 'Pod').entries()) {
      pod.status = { phase: 'Running', conditions: [{ type: 'Ready', status: at % places.length < ready ? 'True' : 'False' }] };
    }
    const texts = [together(set({ replicas, spec: apart }), one), JSON.stringify({ kind: 'List', items })];
    const [findings, survived] = [findingsIn(...texts), survivedIn(...texts)];
    return [...findings.map(({ message }) => message.replace(/:.*/, '')), ...survived];
  }

  it('counts members that are down', () => {
    const three = ['m1/a', 'm2/b', 'm3/c'];
    expect(upOnly(three, 3)).toEqual(['drains', 'the loss of any one machine or zone with the current placement of its pods']);
    expect(upOnly(three, 2)).toEqual(["`db` can't lose any other machine now", 'drains']);
    expect(upOnly(three, 1)).toEqual(['Too few members of `db` are up']);
    // The third has no pod yet.
    expect(upOnly(['m1/a', 'm2/b'], 2, 3)).toEqual(["`db` can't lose any other machine now", 'drains']);
    const five = ['m1/a', 'm2/a', 'm3/b', 'm4/c', 'm5/b'];
    expect(upOnly(five, 5)).toEqual(['drains', 'the loss of any one machine or zone with the current placement of its pods']);
    expect(upOnly(five, 4)).toEqual([
      'Losing zone `a` stops writes to `db`',
      'drains',
      'the loss of any one machine with the current placement of its pods',
    ]);
  });

  const zoneIn = (...names: readonly string[]): string => `
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{ matchExpressions: [{ key: ${zones}, operator: In, values: [${names}] }] }]`;

  it.each([
    ['one zone', `${apart}\n      nodeSelector: { ${zones}: a }`, ['DS6001 Losing zone `a`'], []],
    ['two zones', apart + zoneIn('a', 'b'), ['DS6001 Losing one zone'], []],
    ['three zones', apart + zoneIn('a', 'b', 'c'), [], []],
    [
      'three zones, spread',
      `${spread([zones, 1])}\n      affinity:${zoneIn('a', 'b', 'c')}`,
      [],
      ['or zone, provided that its pods can run in at least 3 zones'],
    ],
  ])('pods that may only run in %s', (_, spec, expected, survived) => {
    const text = together(set({ spec }), one);
    const findings = findingsIn(text);
    expect(findings.map(({ code, message }) => `${code} ${/Losing (one \w+|\S+ `\w+`)/.exec(message)?.[0]}`)).toEqual(expected);
    expect(
      survivedIn(text)
        .filter((fault) => fault.includes('zone'))
        .map((fault) => fault.replace('the loss of any one machine ', '')),
    ).toEqual(survived);
  });

  it('sees that sets bound to different zones are apart', () => {
    const metadata = '\n  annotations: { dsys-service: zk }';
    const inZone = (name: string, zone: string) =>
      set({ name, replicas: 1, image: 'zookeeper', metadata, spec: `\n      nodeSelector: { ${zones}: ${zone} }` });
    const all = one.replace(/selector: .*/, 'selector: {}');
    const faultsOf = (...sets: readonly string[]) => survivedIn(together(...sets, all));
    expect(faultsOf(inZone('a', 'x'), inZone('b', 'y'), inZone('c', 'z'))).toEqual(['drains', 'the loss of any one machine or zone']);
    expect(faultsOf(inZone('a', 'x'), inZone('b', 'y'), inZone('c', 'y'))).toEqual(['drains']);
  });

  it('knows that a constraint can count pods of other services', () => {
    const all = spread([zones, 1]).replace(/labelSelector: .*/, 'labelSelector: {} }');
    const faultsOf = (...more: readonly string[]) => survivedIn(together(set({ spec: all }), one, ...more));
    expect(faultsOf()).toEqual(['drains', 'the loss of any one machine or zone, provided that its pods can run in at least 3 zones']);
    expect(faultsOf(set({ name: 'web', image: 'nginx', replicas: 6 }).replace('StatefulSet', 'Deployment'))).toEqual(['drains']);
  });

  it('judges products with three copies by their copies', () => {
    const cockroach = { image: 'cockroachdb/cockroach', replicas: 6, spec: apart };
    const three = ['m1/a', 'm2/a', 'm3/b', 'm4/b', 'm5/c', 'm6/c'];
    // It could keep two copies in one zone.
    expect(placed(three, cockroach)).toEqual([
      'DS6001 Losing one zone',
      'drains',
      'the loss of any one machine with the current placement of its pods',
    ]);
    const metadata = '\n  annotations: { dsys-copies: zones }';
    expect(placed(three, { ...cockroach, metadata })).toEqual([
      'drains',
      'the loss of any one machine or zone with the current placement of its pods',
    ]);
    expect(placed(['m1/a', 'm2/a', 'm3/a', 'm4/b', 'm5/b', 'm6/b'], cockroach)[0]).toBe('DS6001 Losing zone `a`');
  });
});

describe('members and rules', () => {
  const codes = (made: Made) => found(together(set({ spec: apart, ...made }), budget('maxUnavailable: 1')));

  it('finds even numbers where all members vote', () => {
    expect(codes({ replicas: 4 })).toEqual(['DS6006 warning 4']);
    expect(codes({ replicas: 4, image: 'cockroachdb/cockroach' })).toEqual([]);
  });

  it.each([
    ['registry.example:5000/bitnami/etcd:3.5', true],
    ['registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10', true],
    ['quay.io/coreos/etcd@sha256:0123', true],
    ['example/etcd-exporter', false],
    ['example/fetcd', false],
    ['example/mongos', false],
    ['example/shop", name: main }, { args: [agent], image: "hashicorp/consul', false],
    ['example/shop", name: main }, { image: "example/etcd', true],
    ['example/zookeeper-watcher', false],
    ['example/etcd-exporter", name: main }, { image: "example/etcd', true],
  ])('%s: known is %s', (image, isKnown) => {
    expect(codes({ image, replicas: 4 })).toEqual(isKnown ? ['DS6006 warning 4'] : []);
  });

  it.each([
    ['dsys-quorum', 'majority', null],
    ['dsys-quorum', 'majorty', 'must be `majority` or a number of members'],
    ['dsys-quorum', '0', 'must be `majority` or a number of members'],
    ['dsys-product', 'ZooKeeper', null],
    ['dsys-product', 'zookeper', expect.stringContaining('must be one of etcd, ZooKeeper')],
    ['dsys-copies', 'racks', 'can only be `zones`'],
    ['dsys-quorums', '2', expect.stringContaining("isn't known; there are dsys-quorum")],
    ['example.com/dsys', 'x', null],
  ])('the annotation %s: %s', (name, value, problem) => {
    const [resource] = resourcesOf(uri, set({ metadata: `\n  annotations: { ${name}: "${value}" }` }));
    expect(annotationMistakes(resource as Resource)).toEqual(problem === null ? [] : [[name, problem]]);
  });

  it("counts MongoDB's arbiter as a member", () => {
    const mongo = (name: string, replicas: number) =>
      set({ name, replicas, image: 'bitnami/mongodb:8.0', spec: apart.replace('[db]', '[db, db-arbiter]') });
    const sets = together(mongo('db-arbiter', 1), mongo('db', 2));
    const all = budget('maxUnavailable: 1').replace(/selector: .*/, 'selector: {}');
    expect(found(together(sets, all))).toEqual([]);
    // Two machines can be drained at once, one with the arbiter.
    expect(found(together(sets, budget('maxUnavailable: 1'), budget('maxUnavailable: 1', 'db-arbiter')))).toEqual(['DS6002 error 1']);
  });

  it('judges a Deployment whose product is named', () => {
    const deployment = (annotations: string) =>
      set({ image: 'own', spec: apart, metadata: `\n  annotations: { ${annotations} }` }).replace('StatefulSet', 'Deployment');
    expect(found(together(deployment('dsys-product: zookeeper'), budget('minAvailable: 1')))).toEqual(['DS6002 error 1']);
    expect(found(together(deployment(''), budget('minAvailable: 1')))).toEqual([]);
  });

  it('follows annotations, also over several sets', () => {
    const metadata = '\n  annotations: { dsys-product: zookeeper, dsys-service: zk }';
    const text = together(
      set({ name: 'zk-a', image: 'kafka', replicas: 1, metadata }),
      set({ name: 'zk-b', image: 'kafka', replicas: 2, metadata }),
      budget('maxUnavailable: 2', 'zk-b'),
    );
    expect(found(text)).toEqual(['DS6002 error 2', 'DS6003 warning zk-a']);
    const two = '\n  annotations: { dsys-quorum: "2" }';
    expect(codes({ replicas: 5, image: 'own', metadata: two })).toEqual([]);
    expect(found(together(set({ image: 'own', replicas: 5, spec: apart, metadata: two }), budget('maxUnavailable: 4')))).toEqual([
      'DS6002 error 4',
    ]);
  });
});

describe('operators', () => {
  const term = '{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { strimzi.io/name: events-kafka } } }';
  const pod = `{ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [${term}] } } }`;
  const kafka = (config: string, brokers = 3) =>
    `apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: { name: events }\nspec: { kafka: { replicas: ${brokers}, template: { pod: ${pod} }, config: { ${config} } } }\n`;

  it.each([
    ['default.replication.factor: 3, min.insync.replicas: 3', ['DS6004 error 3']],
    ['default.replication.factor: 3, min.insync.replicas: 2', []],
    ['min.insync.replicas: 1', ['DS6004 error 1']],
  ])('Kafka with %s', (config, expected) => {
    const text = kafka(config);
    expect(found(text)).toEqual(expected);
    expect(found(kafka(config, 1))).toEqual(['DS6002 warning 1']);
  });

  it('Kafka whose own budget lets two brokers go', () => {
    const text = kafka('default.replication.factor: 3, min.insync.replicas: 2').replace(
      'template: {',
      'template: { podDisruptionBudget: { maxUnavailable: 2 },',
    );
    expect(found(text)).toEqual(['DS6002 error 2']);
    expect(found(fixed(text, findingsIn(text)[0] as Finding))).toEqual([]);
  });

  it('K8ssandra with two nodes, or three copies in two racks', () => {
    const cluster = (dataCenter: string) =>
      `kind: K8ssandraCluster\nmetadata: { name: c }\nspec: { cassandra: { datacenters: [{ metadata: { name: dc1 }, ${dataCenter} }] } }\n`;
    expect(found(cluster('size: 2'))).toEqual(['DS6002 warning 2']);
    expect(found(cluster('size: 3'))).toEqual([]);
    expect(found(cluster('size: 4, racks: [{ name: a }, { name: b }]'))).toEqual(['DS6001 warning dc1']);
  });
});

describe('files that are no manifests', () => {
  it.each([
    ['kind: X\nmetadata:\n  name: {{ .Values.name }}\n', 3, 'Helm template'],
    ['kind: X\n{{- if .Values.on }}\na: 1\n{{- end }}\n', 2, 'Helm template'],
    ['kind: X\na: }\n', 2, "isn't YAML"],
    ['{"kind": "List", "items": [\n {"kind": "Pod"', 2, 'cut off'],
    ['{"kind": "List"\n "items": []}', 2, "isn't JSON"],
    ['- kind: a\n- b\n', 1, 'expected a Kubernetes object'],
  ])('%j', (text, line, message) => {
    expect(() => findingsIn(text)).toThrow(expect.objectContaining({ line, message: expect.stringContaining(message) }));
  });

  it('reads merge keys, and JSON that several commands print', () => {
    const merged = set({ spec: apart }).replace('labels: { app: db }', 'labels: { <<: &all { app: db }, tier: data }');
    expect(found(together(merged, budget('minAvailable: 1')))).toEqual(['DS6002 error 1']);
    const json = (value: unknown): string => `${JSON.stringify(value, null, 1)}\n`;
    const spec = { replicas: 3, template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ image: 'etcd' }] } } };
    const sets = json({ kind: 'List', items: [{ kind: 'StatefulSet', metadata: { name: 'db' }, spec }] });
    const loose = { minAvailable: 1, selector: { matchLabels: { app: 'db' } } };
    expect(found(sets + json({ kind: 'PodDisruptionBudget', metadata: { name: 'db' }, spec: loose }))).toEqual([
      'DS6002 error 1',
      'DS6003 warning "db"',
    ]);
    expect(() => findingsIn(`${sets}{"kind": x}`)).toThrow("this isn't JSON: object value expected after ':'");
  });

  it('lets templates of other tools stand in texts', () => {
    const rule =
      'kind: PrometheusRule\nmetadata: { name: r }\nspec:\n  text: "{{ $labels.instance }}"\n  more: |\n    {{ if eq .a 1 }}x{{ end }}\n';
    expect(found(rule)).toEqual([]);
  });
});

describe('the file that `dsys import kubernetes` writes', () => {
  it("knows MongoDB's arbiters and members without a vote", () => {
    const mongo = (name: string, replicas: number) => set({ name, replicas, image: 'percona/percona-server-mongodb:8.0' });
    const model = (...sets: readonly string[]) => imported([together(...sets, budget('maxUnavailable: 1'))]);
    const runs = (text: string) => /run .*/.exec(text)?.[0];
    expect(runs(model(mongo('db', 3)))).toBe('run MongoDB on db');
    expect(runs(model(mongo('db-nv', 2), mongo('db', 3)))).toBe('run MongoDB on db');
    expect(runs(model(mongo('db-hidden', 1), mongo('db', 2)))).toBe('run MongoDB on db');
    const small = model(mongo('db-arbiter', 1), mongo('db', 2));
    expect(runs(small)).toBe('run MongoDB on data: db[0..1], arbiter: db[2]');
    // By default, one copy of a write is enough there, and the next primary can lack it.
    expect(codesOf(small)).toContain('DS3003');
    expect(codesOf(model(mongo('db', 3)))).not.toContain('DS3003');
    // Nothing says that another's name ends like that because of what it is.
    expect(runs(model(mongo('las-vegas-nv', 3)))).toBe('run MongoDB on las_vegas_nv');
  });

  it('places arbiters where they run', () => {
    const mongo = (name: string, replicas: number) => set({ name, replicas, image: 'mongo:8.0' });
    const pods = [cluster(['m1/a'], 'db-arb'), cluster(['m2/b', 'm3/c'])];
    const text = imported([together(mongo('db-arb', 1), mongo('db', 2)), ...pods]);
    expect(text).toContain('node db[3] in [b, c, a]');
  });

  it('says the same of drains', async () => {
    const image = fc.constantFrom('etcd', 'zookeeper', 'cockroach', 'rabbitmq');
    const setting = fc.constantFrom('minAvailable', 'maxUnavailable');
    await fc.assert(
      fc.property(image, fc.integer({ min: 2, max: 7 }), setting, fc.integer({ min: 0, max: 7 }), (product, replicas, kind, value) => {
        const text = together(set({ image: product, replicas, spec: apart }), budget(`${kind}: ${value}`));
        const codes = findingsIn(text).map(({ code }) => code);
        const drains = codes.includes('DS6002') && !codes.includes('DS6005');
        const checked = codesOf(imported([text]).replace(/ {2}faults MachineLoss.*\n/, ''));
        expect(checked.includes('DS3004')).toBe(drains);
      }),
      casesOf(100, 10),
    );
  });

  it('says the same of the places where pods run', async () => {
    const places = fc.array(fc.constantFrom('m1/a', 'm2/a', 'm3/b', 'm4/b', 'm5/c', 'm6/d'), { minLength: 2, maxLength: 7 });
    await fc.assert(
      fc.property(places, (placed) => {
        const manifest = together(set({ replicas: placed.length, spec: apart }), budget('maxUnavailable: 1'));
        const isLost = findingsIn(manifest, cluster(placed)).some(({ code }) => code === 'DS6001');
        const checked = codesOf(
          imported([manifest, cluster(placed)])
            .replace(/ {2}faults Drain.*\n/, '')
            .replace(/ under Drain/, ''),
        );
        expect(checked.includes('DS3004')).toBe(isLost || placed.length === 2);
      }),
      casesOf(100, 10),
    );
  });
});
