/*
 * A product takes every default that its `runs` line doesn't name, whether or not the real product has that value.
 * inherited-defaults.txt lists those that exist. It may only shrink: name a new one in the `runs` line.
 * The comment on each line says how the default compares with the real products.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { asWritten } from '../../src/analysis/wording/expression-text.ts';
import { checkOne, runScenarioOf } from '../support/one-system.ts';
import { libraryProducts } from '../support/products.ts';
import { systemText, verdictOf } from './verdict.ts';

const listed: readonly string[] = readFileSync(new URL('inherited-defaults.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');

test('no product inherits a new or changed default', () => {
  const inherited = libraryProducts().flatMap(({ name: product, code }) =>
    code.parameters.flatMap(({ name, value, isDerived }) =>
      isDerived && value && value.span.uri !== code.product!.span.uri
        ? { product, setting: `${code.name}(${name}: ${asWritten(value)})` }
        : [],
    ),
  );
  const lines = [...Map.groupBy(inherited, ({ setting }) => setting)].map(
    ([setting, all]) =>
      `${setting} ${all
        .map(({ product }) => product)
        .sort()
        .join(' ')}`,
  );
  expect(lines.sort()).toEqual(listed.map((line) => line.split(' # ')[0]));
});

test('every inherited default has been reviewed', () => {
  expect(listed.filter((line) => !/ # (model only|matches: .|differs: .|not found)/.test(line))).toEqual([]);
});

test.each([
  ['IPFSRouting', '', '(skip_after: 1.5s)', 'a'],
  ['AkkaFailureDetector', '(heartbeat_interval: 100ms)', '(heartbeat_interval: 100ms, longest_interval: 400ms)', 'a'],
  ['KafkaIdempotentProducer', '', '(retry: 200ms)', 'producer: a[0], broker: a[1]'],
  ['Flink', '(retry: 2s)', '', 'jobmanager: a[0], source: a[1], window: a[2], sink: a[3]'],
  ['HBase', '(retry: 2s)', '', 'master: a[0], regionserver: a[1..3]'],
])('%s%s works on slow links', (product, patient, hasty, nodes) => {
  const errorsWith = (settings: string): string =>
    verdictOf(systemText(`node a[4]  timing synchronous(delay: 400ms)  run ${product}${settings} on ${nodes}`)).messages;
  expect(errorsWith(patient)).toBe('');
  expect(errorsWith(hasty)).toContain('DS3006');
});

test.each([
  ['link app -- kafka with (latency: 80ms)', 200e6],
  ['link app -- kafka with (latency: 100ms)', 400e6],
  ['link app -- kafka  node far  link far -- app + kafka with (latency: 300ms)', 200e6],
  ['node near  node far  link near -- app + kafka  link far -- app + kafka with (latency: 300ms)  faults F { crash 1 of near }', 2400e6],
  ['timing synchronous(delay: 2s)', 8e9],
])("Kafka's producer waits for a round trip: %s", (lines, retry) => {
  const { system, problems } = checkOne(`import KafkaIdempotentProducer from "dsys/products"
    system S { node app  node kafka  ${lines}  run KafkaIdempotentProducer on producer: app, broker: kafka }`);
  expect(system.deployments[0]!.arguments.find(({ name }) => name === 'retry')!.value).toBe(retry);
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
});

test('without a bound on delays, it waits for 200ms', () => {
  const { system } = checkOne(systemText('node a[2]  timing asynchronous  run KafkaIdempotentProducer on producer: a[0], broker: a[1]'));
  expect(system.deployments[0]!.arguments.find(({ name }) => name === 'retry')!.value).toBe(200e6);
});

test('only the provider of an IPFS record sends it again, unless `replicate` is set', () => {
  const countCopies = (settings: string) => {
    const { system } = checkOne(`import IPFSRouting from "dsys/products"
      system S {
        node peer[4]  run IPFSRouting${settings} on peer
        scenario R (duration: 4h) { at 1min call Put(1, payload(1GB)) from peer[0] to peer[0]  expect upload(peer) > 0B }
      }`);
    return Math.round((4 * runScenarioOf(system).expectations[0]!.measured!) / 1e9);
  };
  expect(countCopies('')).toBe(3);
  expect(countCopies('(replicate: 1h)')).toBeGreaterThan(3);
});
