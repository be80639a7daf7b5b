import { expect, it } from 'vitest';
import { renderDiffJson, renderDiffMarkdown, renderDiffText } from '../../../src/output/report/diff.ts';
import { objectChanges } from '../../../src/tools/audit/diff/objects.ts';

const base = `kind: StatefulSet
metadata: { name: kv, namespace: one }
spec:
  replicas: 3
  template:
    spec:
      containers: [{ name: main, image: "etcd:3.5", volumeMounts: [{ name: data, mountPath: /var/kv }] }]
  volumeClaimTemplates: [{ metadata: { name: data } }]
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: pg, namespace: two }
spec: { instances: 3, storage: { size: 1Gi } }
---
kind: Deployment
metadata: { name: web }
spec:
  replicas: 6
  strategy: { rollingUpdate: { maxUnavailable: 1 } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: app, image: "own:1", readinessProbe: { tcpSocket: { port: 80 } } }]
---
kind: PodDisruptionBudget
metadata: { name: budget }
spec: { minAvailable: 5, selector: { matchLabels: { app: web } } }
---
kind: Service
metadata: { name: front }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`;
const filesOf = (texts: string[], side: string) =>
  texts.map((text, at) => ({ uri: `file:///${side}${at}.yaml`, path: `${side}${at}.yaml`, text }));
const compared = (...now: string[]) => objectChanges({ old: filesOf([base], 'a'), now: filesOf(now, 'b') }, []);

it.each([
  ['name: kv', 'name: store', 'empty volumes, because it is renamed'],
  ['name: pg', 'name: orders', 'empty volumes, because it is renamed'],
  ['namespace: one', 'namespace: three', 'empty volumes, because it moves'],
  ['  volumeClaimTemplates', '  ordinals: { start: 3 }\n  volumeClaimTemplates', 'new names and empty volumes'],
  ['name: data', 'name: disk', 'loses the data in `data`'],
  ['/var/kv', '/var/kv, subPath: v2', 'no longer finds its data in `/var/kv`'],
  ['minAvailable: 5', 'minAvailable: 1', '5 of its 6 pods at once in a drain'],
  ['maxUnavailable: 1', 'maxUnavailable: 50%', '3 of its 6 pods at once in an update'],
  ['selector: { app: web }', 'selector: { app: other }', 'no longer selects any pod'],
  ['labels: { app: web }', 'labels: { app: other }', 'no longer selects any pod'],
  [', readinessProbe: { tcpSocket: { port: 80 } }', '', 'loses a readiness probe'],
  ['name: pg', 'name: pg, annotations: { cnpg.io/hibernation: "on" }', 'stopped or paused'],
  ['name: pg', `name: pg, annotations: { cnpg.io/fencedInstances: '["*"]' }`, 'stopped or paused'],
  ['replicas: 6', 'replicas: 0', 'scaled to zero'],
])('%s → %s is worse', (old, now, text) => {
  const { changes, uncompared } = compared(base.replaceAll(old, now));
  expect(changes).toContainEqual(expect.objectContaining({ effect: 'worse', text: expect.stringContaining(text) }));
  expect(uncompared).toEqual([]);
});

it.each([
  ['web', 'site'],
  ['own:1"', 'own:1.2"'],
  ['etcd:3.5', 'etcd:3.5.9'],
  ['replicas: 6', 'replicas: 9'],
  ['size: 1Gi', 'size: 2000Mi'],
  ['name: pg', 'name: pg, labels: { team: a }, annotations: { note: b }'],
])('%s → %s is quiet, also in other files', (old, now) => {
  expect(compared(...base.replaceAll(old, now).split('---\n').reverse())).toEqual({ changes: [], uncompared: [] });
});

it('deleting a namespace that is still in use is worse', () => {
  const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: one }\n';
  const { changes } = objectChanges({ old: filesOf([namespace, base], 'a'), now: filesOf([base], 'a') }, []);
  expect(changes).toMatchObject([{ effect: 'worse', text: expect.stringContaining('Namespace `one`, which holds other objects') }]);
});

it('a numeric target port that no longer matches is worse', () => {
  const at = (port: number) => filesOf([base.replace('"own:1"', `"own:1", ports: [{ containerPort: ${port} }]`)], 'a');
  expect(objectChanges({ old: at(80), now: at(90) }, []).changes).toMatchObject([{ text: expect.stringContaining('port `80`') }]);
  expect(objectChanges({ old: at(70), now: at(90) }, []).changes).toEqual([]);
  const now = at(80).map((file) => ({ ...file, text: file.text.replace('[{ port: 80', '[{ port: 81') }));
  expect(objectChanges({ old: at(80), now }, [])).toMatchObject({ changes: [{ effect: 'worse' }], uncompared: [] });
});

it('says what was compared whenever a manifest was edited', () => {
  const report = { version: '1', names: { old: 'a', now: 'b' }, changes: [], hasEditedManifests: true, notCompared: [] };
  expect(renderDiffMarkdown(report)).toContain('nothing got worse; only availability and data safety were compared');
});

it('names the other changes in every format', () => {
  const { changes, uncompared } = compared(base.replace('[{ port: 80', '[{ port: 81'), 'kind: NetworkPolicy\nmetadata: { name: deny }');
  expect(changes).toEqual([]);
  const report = { version: '1', names: { old: 'a', now: 'b' }, changes: [], uncompared, notCompared: [] };
  const style = { bold: String, dim: String } as never;
  for (const text of [renderDiffText(report, { style, verbose: false }), renderDiffMarkdown(report), renderDiffJson(report)]) {
    expect(text).toMatch(/`ports.0.port` of Service `front`.*the new NetworkPolicy `deny`/s);
    expect(text).not.toContain('no change');
  }
});

const rich = `${base
  .replace('labels: { app: web }', 'labels: { app: web, role: ui }')
  .replace('"own:1"', '"own:1", ports: [{ name: http }], resources: { limits: { memory: 2Gi } }')
  .replace('[{ port: 80 }]', '[{ port: 80, targetPort: http }]')
  .replace('"etcd:3.5"', '"etcd:3.5", args: [--data-dir, /var/kv/a], env: [{ name: PGDATA, value: /pg }]')
  .replace('instances: 3', 'instances: 3, backup: { target: primary }')}---
kind: NetworkPolicy
metadata: { name: allow }
spec: { ingress: [{ from: [{ podSelector: { matchLabels: { role: ui } } }] }] }
`;
const edited = (old: string | RegExp, now: string) =>
  objectChanges({ old: filesOf([rich], 'a'), now: filesOf([rich.replace(old, now)], 'a') }, []);

it.each([
  ['web, role: ui', 'web, role: other', 'NetworkPolicy `allow` no longer selects any pod'],
  ['/var/kv/a', '/var/kv/b', 'data in `/var/kv/a`'],
  ['value: /pg', 'value: /pg2', 'data in `/pg`'],
  ['name: http', 'name: other', 'the port `http`'],
  ['name: front', 'name: back', 'its old name'],
  [/kind: Service.*?---\n/s, '', 'leads to pods, is gone'],
  [', backup: { target: primary }', '', 'backup settings'],
])('%s → %s breaks something', (old, now, text) => {
  expect(edited(old, now).changes).toMatchObject([{ effect: 'worse', text: expect.stringContaining(text) }]);
});

it.each([
  ['memory: 2Gi', 'memory: 2G'],
  ['etcd:3.5', 'etcd:3.4'],
  ['own:1', 'own:2'],
  ['etcd:3.5', 'etcd:3.6'],
  ['own:1', 'own:1-alpine'],
  ['memory: 2Gi', 'memory: 200Gi'],
  ['memory: 2Gi', 'memory: 2Gi, cpu: 2m'],
  ['name: pg', 'name: pg, annotations: { example.com/mode: b }'],
  ['size: 1Gi', 'size: 1Mi'],
  ['name: pg', 'name: pg, labels: { role: db }'],
])('%s → %s is not compared', (old, now) => {
  expect(edited(old, now)).toMatchObject({ changes: [], uncompared: [{}] });
});
