// `dsys audit` of a listing with 5,000 pods on 300 machines, cold: a new process each time. Every service has three pods and a budget,
// and three fifths of them run a product with a quorum. With addresses, every five services form an application. All applications have
// the same shape, so the engine is asked only once.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { secondsOf } from './process.ts';
import { type Measurement, percentile, report } from './report.ts';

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

const cli = join(import.meta.dirname, '../cli/dsys.cjs');
const clock = join(folder, 'clock.cjs');
writeFileSync(clock, "process.on('exit', () => console.error(process.cpuUsage().user + process.cpuUsage().system));");

function cpuSeconds(file: string): number {
  const { status, stderr } = spawnSync(process.execPath, ['-r', clock, cli, 'audit', file], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (status !== 0) throw new Error(stderr);
  return Number(stderr) / 1e6;
}

function reportCpuTime(name: string, file: string, target: Partial<Measurement> = {}): number {
  const times = Array.from({ length: 5 }, () => cpuSeconds(file));
  const value = percentile(times, 0.5);
  report({ name: `dsys audit, ${name}, CPU time`, value, unit: 's', ...target });
  return value;
}

const file = listing(1667, false);
reportCpuTime('5,000 pods', file);
const reference = { name: 'half as many', value: reportCpuTime('5,000 pods in 333 applications', listing(1667, true)) };
reportCpuTime('10,000 pods in 666 applications', listing(3334, true), { reference, maxRatio: 2 });
const times = Array.from({ length: 7 }, () => secondsOf([cli, 'audit', file]));
report({
  name: 'dsys audit, a listing of 5,000 pods in 1,667 services, cold, median',
  value: percentile(times, 0.5),
  unit: 's',
  maxValue: 1.5,
});
