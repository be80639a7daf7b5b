/* Flux, Argo CD, Compose and service graphs, read from a folder as `dsys audit` reads them without `--render`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { UsageError } from '../../src/apps/api/exit-code.ts';
import { AuditInput } from '../../src/tools/audit/cli/audit-input.ts';
import { auditEnvironments } from '../../src/tools/audit/cli/repository/environments.ts';
import { Judge } from '../../src/tools/audit/judge.ts';
import { fuzz, mutatedFiles, resultOrError } from '../support/mutations.ts';
import { library } from '../tools/audit/manifests.ts';
import { repository } from '../tools/audit/repository.ts';

const judge = new Judge(library);
const yaml = (value: unknown): string => stringify(value, { aliasDuplicateObjects: false });
const storefront = readFileSync(new URL('../tools/audit/reported/infrastructure/argo/base/storefront.yaml', import.meta.url), 'utf8');
const deployed = {
  '.git/HEAD': '',
  'apps/kustomization.yaml': 'resources: [storefront.yaml]',
  'apps/storefront.yaml': storefront,
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
};

/** Audits the folder of `path`, with each given text in that file. */
function auditing(path: string, others: Record<string, string>): (text: string) => void {
  const root = repository({ ...others, [path]: '' });
  return (text) => {
    writeFileSync(join(root, path), text);
    const input = resultOrError(UsageError, () => new AuditInput([join(root, path, '..')]));
    if (!input) return;
    for (const { findings, statements, facts } of auditEnvironments(input, library, judge, input.readOptions)) {
      facts();
      const sentences = [...findings.map(({ message }) => message), ...[...statements, ...input.unrendered].map(({ text }) => text)];
      expect(sentences.join('\n')).not.toMatch(/undefined|NaN|\[object/);
    }
  };
}

const objectOf = (apiVersion: string, kind: string, spec: object): object => ({ apiVersion, kind, metadata: { name: 'shop' }, spec });
const patches = [{ target: { kind: 'Deployment' }, patch: '[{"op": "replace", "path": "/spec/replicas", "value": 1}]' }];

it('mutated objects of Flux are audited or refused', async () => {
  const sourceRef = { kind: 'GitRepository', name: 'own' };
  const samples = [
    objectOf('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', { sourceRef, path: './apps' }),
    objectOf('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', { sourceRef, path: './apps', patches, components: ['../small'] }),
    objectOf('helm.toolkit.fluxcd.io/v2', 'HelmRelease', {
      chart: { spec: { chart: './chart', sourceRef, valuesFiles: ['chart/values.yaml'] } },
      targetNamespace: 'shop',
      values: { count: 1 },
    }),
    objectOf('helm.toolkit.fluxcd.io/v2', 'HelmRelease', {
      chart: { spec: { chart: 'shop', sourceRef: { kind: 'HelmRepository' } } },
      values: { redis: { enabled: true }, replicaCount: 2 },
      valuesFrom: [{ kind: 'Secret', name: 'a' }],
    }),
  ];
  await fuzz(mutatedFiles(samples, yaml), 500, auditing('cluster/shop.yaml', deployed));
});

it('mutated objects of Argo CD are audited or refused', async () => {
  const repoURL = 'https://git.example/shop.git';
  const helm = { valueFiles: ['$own/small.yaml'], values: 'count: 3', parameters: [{ name: 'count', value: '1', forceString: true }] };
  const source = { repoURL, path: 'apps', kustomize: { replicas: [{ name: 'storefront', count: 1 }] } };
  const sources = [
    { repoURL, path: 'chart', helm },
    { repoURL, ref: 'own' },
    { repoURL, chart: 'redis', helm: { valuesObject: { replicas: 1 } } },
  ];
  const samples = [
    objectOf('argoproj.io/v1alpha1', 'Application', { source }),
    objectOf('argoproj.io/v1alpha1', 'Application', { sources }),
    objectOf('argoproj.io/v1alpha1', 'ApplicationSet', { template: { spec: { source: { ...source, kustomize: { patches } } } } }),
  ];
  await fuzz(mutatedFiles(samples, yaml), 500, auditing('cluster/shop.yaml', deployed));
});

const services = {
  web: {
    image: 'web',
    ports: ['80-81:80', { target: 443, published: '443' }],
    deploy: { replicas: 2 },
    environment: { DB: 'postgres://$USER@db:5432/shop' },
    env_file: ['.env'],
    depends_on: { cache: { required: false } },
    labels: ['dsys-prefers=cache'],
  },
  db: { image: 'postgres', container_name: 'db', volumes: ['data:/var/lib/postgresql/data'], networks: { back: { aliases: ['sql'] } } },
  cache: { extends: { service: 'db' }, image: 'redis', profiles: ['own'] },
  signer: { image: 'sigp/lighthouse', command: ['lighthouse', 'vc', '--datadir', '/keys'], scale: 2, volumes: ['./keys:/keys'] },
};

it('mutated Compose files are audited or refused', async () => {
  await fuzz(mutatedFiles([{ name: 'shop', services }], yaml), 300, auditing('compose.yaml', { '.git/HEAD': '', '.env': 'USER=a' }));
});

it('mutated service graphs are audited or refused', async () => {
  const samples = [
    { data: [{ parent: 'web', child: 'db', callCount: 3 }] },
    { data: { resultType: 'vector', result: [{ metric: { client: 'db', server: 'web' }, value: [1, '2'] }] } },
  ];
  const compose = yaml({ services: { web: { image: 'web', ports: ['80:80'] }, db: { image: 'postgres' } } });
  await fuzz(mutatedFiles(samples), 200, auditing('graph.json', { '.git/HEAD': '', 'compose.yaml': compose }));
});
