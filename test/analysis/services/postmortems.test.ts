import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkedFile } from '../../support/library.ts';

const exampleOf = (name: string) => readFileSync(new URL(`../../../examples/${name}.dsys`, import.meta.url), 'utf8');
const problemsIn = (text: string) =>
  checkedFile('outage.dsys', text).findings.filter(({ severity }) => severity === 'error' || severity === 'warning');
const unexpected = (name: string) => exampleOf(`outage-${name}`).replace(/^ *expect finding .*\n/gm, '');

test.each([
  ['s3-2017', 'StatusUpdates stops if batch `removed` fails: `S3` needs `Index`, which needs `index`, and 2 of its 6 members are left.'],
  [
    'facebook-2021',
    'Facebook never comes back by itself if network `backbone` fails: it waits for `Dns`, but `Dns` needs `router`, `router` needs `Tools` to start, and `Tools` needs `Dns`.',
  ],
  ['roblox-2021', 'Games stops if feature `streaming` fails: `Nomad` needs `Consul`, and none of its 5 members is left.'],
  ['cloudflare-2023', 'ControlPlane stops if zone `pdx_04` fails: `LogProcessing` needs `kafka`, and none of its 3 members is left.'],
  [
    'openai-2024',
    'ChatGPT never comes back by itself if rollout `telemetry` fails: it waits for `Dns`, which waits for `ControlPlane`, but `ControlPlane` needs `apiserver`, `apiserver` needs `Rollback` to start, and `Rollback` needs `ControlPlane`.',
  ],
])('the only finding about the outage %s names its cause', (name, sentence) => {
  const text = exampleOf(`outage-${name}`);
  expect(text.split('\n').length).toBeLessThan(40);
  expect(checkedFile('outage.dsys', text).findings.map(({ severity, message }) => [severity, message])).toEqual([
    ['information', sentence],
  ]);
  expect(problemsIn(unexpected(name)).map(({ message }) => message)).toEqual([sentence]);
});

test('a note names the other nodes that the same failure takes from a service', () => {
  expect(problemsIn(unexpected('cloudflare-2023'))[0]?.notes).toContain(
    '`LogProcessing` also needs `clickhouse`, of which too few are left.',
  );
});

test('the changes that the examples suggest do what they say', () => {
  const after = (name: string, from: string | RegExp, to: string) =>
    problemsIn(unexpected(name).replaceAll(from, to)).map(({ message }) => message);
  expect(after('s3-2017', '[0..3]', '[0..1]')).toEqual([]);
  expect(after('cloudflare-2023', 'kafka[3] in pdx_04', 'kafka[3] in [pdx_04, second, third]').join()).toContain('needs `clickhouse`');
  expect(after('facebook-2021', 'starts_after Tools }', 'starts_after Tools or OnSite }\n  external OnSite')).toEqual([
    expect.stringMatching(/^Facebook stops if/),
  ]);
  expect(after('openai-2024', 'resolver), ControlPlane', 'resolver)')).toEqual([
    expect.stringMatching(/^(ControlPlane|Rollback) never comes back/),
  ]);

  const shop = exampleOf('checkout');
  expect(problemsIn(shop.replace('<= 1min', '<= 10s'))[0]?.message).toContain('`db`');
  const paying = shop.replace('service Checkout {', 'external Payments (availability: 99.95%)\n  service Checkout {\n    needs Payments');
  expect(problemsIn(paying).map(({ code }) => code)).toEqual(['DS3903']);
});
