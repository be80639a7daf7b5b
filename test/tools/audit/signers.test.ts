import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { auditChanges } from '../../../src/tools/audit/diff/audits.ts';
import { audited } from './audited.ts';
import { library } from './manifests.ts';

const reported = (name: string): string => readFileSync(new URL(`reported/signers/${name}`, import.meta.url), 'utf8');
const slashing = (...texts: string[]): string[] => audited(...texts).lines.filter((line) => /DS6014|slashed/.test(line));
const moreCopies = /run (a second|more|\d)|raise the/i;

function validator({ name = 'vc', replicas = 2, args = ['--validator-keys=/keys:/keys'], annotations = {}, mount = {}, spec = {} } = {}) {
  const container = {
    name,
    image: 'consensys/teku:25.4.1',
    args: ['vc', ...args],
    volumeMounts: [{ name: 'keys', mountPath: '/keys', ...mount }],
  };
  const volumes = [{ name: 'keys', secret: { secretName: 'keys' } }];
  const template = { metadata: { labels: { app: name } }, spec: { containers: [container], volumes } };
  return stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name, annotations }, spec: { replicas, template, ...spec } });
}

const service = (image: string, command: string, more = {}) => ({ image, command, volumes: ['./keys:/data'], ...more });
const compose = (services: object): string => stringify({ services }, { aliasDuplicateObjects: false });

test('a lone validator is a single point of failure, but must stay alone', () => {
  const [finding, other] = audited(reported('compose.yaml')).findings;
  expect([finding?.code, other]).toEqual(['DS6012', undefined]);
  expect(finding?.help).toMatch(/^For `validator`: Never run a second copy/);
});

test('scaling a validator is an error, and in no way better', () => {
  const [old, now] = ['old.yaml', 'new.yaml'].map((name) => [{ uri: `test:${name}`, path: 'a.yaml', text: reported(name) }]);
  const { text } = audited(reported('new.yaml'));
  expect(text).toContain('error DS6014: The 3 copies of `signer` sign with the same keys');
  expect(text).not.toContain('holds:');
  const { changes } = auditChanges({ old: old ?? [], now: now ?? [] }, library);
  expect(changes.map(({ effect, code }) => `${effect} ${code}`)).toEqual(['worse DS6014']);
});

test('a rolling update of a Deployment runs two copies', () => {
  expect(slashing(reported('old.yaml'))).toEqual([expect.stringMatching(/^warning DS6014: An update/)]);
  expect(slashing(reported('old.yaml').replace('  replicas: 1', '  replicas: 1\n  strategy: {type: Recreate}'))).toEqual([]);
});

test.each([
  ['sigp/lighthouse:v7.0.1', 'lighthouse vc --datadir /data', true],
  ['sigp/lighthouse', 'lighthouse --network mainnet validator_client', true],
  ['sigp/lighthouse', 'lighthouse bn --datadir /data', false],
  ['sigp/lighthouse', 'lighthouse account validator import --datadir /data', false],
  ['consensys/teku', '--validator-keys=/data/keys:/data/passwords', true],
  ['consensys/teku', '--network=mainnet', false],
  ['gcr.io/offchainlabs/prysm/validator:stable', '--wallet-dir=/data', true],
  ['gcr.io/offchainlabs/prysm/beacon-chain:stable', '--datadir=/data', false],
  ['example/validator', '--wallet-dir=/data', false],
  ['statusim/nimbus-validator-client@sha256:00', '--data-dir=/data', true],
  ['chainsafe/lodestar', 'validator --dataDir /data', true],
  ['chainsafe/lodestar', 'beacon --dataDir /data', false],
])('two containers of %s with `%s` share keys: %s', (image, command, isShared) => {
  const lines = slashing(compose({ a: service(image, command, { scale: 2 }) }));
  expect(lines).toEqual(isShared ? [expect.stringMatching(/^error DS6014/)] : []);
});

test('two workloads share keys only if they read the same files', () => {
  const client = (path: string) => service('sigp/lighthouse', `lighthouse vc --datadir ${path}`);
  const both = [expect.stringMatching(/^error DS6014: `vc1` and `vc2`/)];
  expect(slashing(compose({ vc1: client('/data/a'), vc2: { ...client('/k'), volumes: ['./keys/a/:/k'] } }))).toEqual(both);
  const apart = audited(compose({ vc1: client('/data/a'), vc2: client('/data/b') }));
  expect(apart.findings.map(({ message }) => message)).toEqual([expect.stringContaining('2 single points of failure')]);
  const pods = (subPath: string) => [validator({ name: 'vc1', replicas: 1 }), validator({ name: 'vc2', replicas: 1, mount: { subPath } })];
  expect(slashing(...pods(''))).toEqual(both);
  expect(slashing(...pods('other'))).toEqual([]);
});

test.each([
  { args: ['--validator-keys=/keys/$(POD):/keys'] },
  { args: ['--validators-external-signer-url=http://signer'] },
  { mount: { subPathExpr: '$(POD)' } },
  { spec: { volumeClaimTemplates: [{ metadata: { name: 'keys' } }] } },
])('with %j, the keys may differ', (change) => {
  expect(slashing(validator(change))).toEqual([expect.stringMatching(/^not-checked: whether the 2 copies/)]);
  const annotations = { 'dsys-accept': 'unsafe: each has its own' };
  expect(slashing(validator({ ...change, annotations }))).toEqual([expect.stringMatching(/^accepted/)]);
});

test('an autoscaler counts with its maximum', () => {
  const spec = { scaleTargetRef: { kind: 'StatefulSet', name: 'vc' }, minReplicas: 1, maxReplicas: 4 };
  const autoscaler = stringify({ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'vc' }, spec });
  expect(slashing(validator({ replicas: 1 }), autoscaler)).toEqual([expect.stringMatching(/^error DS6014: The 4 copies/)]);
});

test.each(
  [1, 2, 4].flatMap((replicas) =>
    [{}, { 'dsys-quorum': 'majority' }, { 'dsys-quorum': '3' }].map((annotations) => ({ replicas, annotations })),
  ),
)('no advice asks for more copies of %j', (made) => {
  const spec = { maxUnavailable: 0, selector: { matchLabels: { app: 'vc' } } };
  const budget = stringify({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'vc' }, spec });
  for (const mount of [{}, { subPathExpr: '$(POD)' }]) {
    const { findings } = audited(validator({ ...made, mount }), budget);
    expect(findings.length).toBeGreaterThan(0);
    for (const { help = '' } of findings) expect(help.replace('Never run a second', '')).not.toMatch(moreCopies);
  }
});

test('a validator that a script starts is an entry point, and must stay alone', () => {
  const { findings } = audited(`services:
  signer: {image: chainsafe/lodestar, entrypoint: /start.sh, volumes: ["./keys:/validator_keys"], depends_on: [relay]}
  relay: {image: example/relay, ports: ["3610:3610"]}`);
  expect(findings).toMatchObject([
    { message: expect.stringContaining('`signer` and `relay`'), help: expect.stringMatching(/^For `signer`: Never/) },
  ]);
});
