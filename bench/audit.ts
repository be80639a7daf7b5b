// `dsys audit` of a listing with 5,000 pods on 300 machines, cold: a new process each time. Every service has three pods and a budget,
// and three fifths of them run a product with a quorum. With addresses, every five services form an application. All applications have
// the same shape, so the engine is asked only once.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { secondsOf } from './process.ts';
import { percentile, report } from './report.ts';

const machines = 300;
const images = ['etcd:3.6', 'zookeeper:3.9', 'mongo:8', 'shop:1', 'search:2'];

function serviceOf(index: number, hasAddresses: boolean): readonly object[] {
  const name = `service${index}`;
  const labels = { app: name, team: 'shop' };
  const selector = { matchLabels: labels };
  const apart = [{ topologyKey: 'kubernetes.io/hostname', labelSelector: selector }];
  const isEntry = hasAddresses && index % 5 === 4;
  const env = isEntry ? [1, 2, 3, 4].map((back) => ({ name: `URL${back}`, value: `http://service${index - back}:80` })) : undefined;
  const spec = {
    containers: [{ name: 'main', image: images[index % images.length], env }],
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } },
  };
  const metadata = { name, namespace: 'prod', uid: name };
  const pods = [0, 1, 2].map((pod) => ({
    kind: 'Pod',
    metadata: { ...metadata, name: `${name}-${pod}`, labels, ownerReferences: [{ kind: 'StatefulSet', name, controller: true }] },
    spec: { ...spec, nodeName: `node${(3 * index + pod) % machines}` },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  }));
  return [
    { kind: 'StatefulSet', metadata, spec: { replicas: 3, selector, template: { metadata: { labels }, spec } } },
    { kind: 'PodDisruptionBudget', metadata, spec: { maxUnavailable: 1, selector } },
    ...pods,
    ...(hasAddresses ? [{ kind: 'Service', metadata, spec: { selector: labels, type: isEntry ? 'NodePort' : 'ClusterIP' } }] : []),
  ];
}

const nodes = Array.from({ length: machines }, (_, index) => ({
  kind: 'Node',
  metadata: { name: `node${index}`, labels: { 'topology.kubernetes.io/zone': `zone${index % 3}` } },
}));
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

function listing(services: number, hasAddresses: boolean): string {
  const file = join(folder, `${services}-${hasAddresses}.json`);
  const items = [...nodes, ...Array.from({ length: services }, (_, index) => serviceOf(index, hasAddresses)).flat()];
  writeFileSync(file, JSON.stringify({ kind: 'List', items }));
  return file;
}

const clock = join(folder, 'clock.cjs');
writeFileSync(clock, "process.on('exit', () => console.error(process.cpuUsage().user + process.cpuUsage().system));");

function cpuSeconds(release: string, file: string): number {
  const { status, stderr } = spawnSync(process.execPath, ['-r', clock, join(release, 'dist/cli/dsys.cjs'), 'audit', file], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (status !== 0) throw new Error(stderr);
  return Number(stderr) / 1e6;
}

function compare(name: string, work: () => number, referenceName: string, reference: () => number, maxRatio: number): void {
  const rounds = Array.from({ length: 5 }, () => [work(), reference()] as const);
  const median = (side: 0 | 1): number =>
    percentile(
      rounds.map((round) => round[side]),
      0.5,
    );
  report({
    name: `dsys audit, ${name}, CPU time`,
    value: median(0),
    unit: 's',
    reference: { name: referenceName, value: median(1) },
    maxRatio,
  });
}

const root = join(import.meta.dirname, '../..');
const release = process.env.DSYS_BENCH_LAST_RELEASE ?? '';
const [file, linked, doubled] = [listing(1667, false), listing(1667, true), listing(3334, true)];
compare(
  '5,000 pods',
  () => cpuSeconds(root, file),
  'release 0.3',
  () => cpuSeconds(release, file),
  1.2,
);
compare(
  '5,000 pods in 333 applications',
  () => cpuSeconds(root, linked),
  'release 0.3',
  () => cpuSeconds(release, linked),
  1.2,
);
compare(
  '10,000 pods in 666 applications',
  () => cpuSeconds(root, doubled),
  'half as many',
  () => cpuSeconds(root, linked),
  2,
);
const times = Array.from({ length: 7 }, () => secondsOf([join(root, 'dist/cli/dsys.cjs'), 'audit', file]));
report({
  name: 'dsys audit, a listing of 5,000 pods in 1,667 services, cold, median',
  value: percentile(times, 0.5),
  unit: 's',
  maxValue: 1.5,
});
