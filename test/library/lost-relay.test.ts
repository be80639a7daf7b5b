/* The members of each protocol and product are behind one relay, which fails. Only those that work alone may survive that. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/index.ts';
import { exampleFile } from '../../src/language/frontend/product-comment.ts';
import { checkedFile, runnableFiles } from '../support/library.ts';
import { libraryProducts } from '../support/products.ts';
import { scenarioProblems } from '../support/scenario-problems.ts';

const worksAlone: Readonly<Record<string, readonly string[]>> = {
  'each member answers from its own copy, and says that reads are stale': [
    ...['replication/counter', 'replication/crdt_register', 'replication/multi_primary', 'replication/or_set'],
  ],
  'the primary goes on without its standby': ['replication/managed_failover'],
  'members send each other nothing': ['service/rate_limiter'],
};

const relay = ['node only_relay (forwards: true)', 'link star(only_relay, nodes \\ only_relay)', 'faults Relay { crash 1 of only_relay }'];

/** The first system of a protocol's tests, without its own links, faults and runs. */
function behindRelay(path: string): string {
  const text = readFileSync(new URL(`../library-tests/${path}.dsys`, import.meta.url), 'utf8');
  const first = /^system \w+ \{\n[\s\S]*?^(?=\})/m.exec(text) as RegExpExecArray;
  const body = first[0].replace(/^ {2}(faults|scenario|explore|link|channel|expect|accept)\b.*(\n( {4}| {2}[})]).*)*\n/gm, '');
  return `${text.slice(0, first.index)}${body}${relay.join('\n')}\n}`;
}

function listErrors(text: string): string[] {
  const { findings } = checkedFile('lost-relay.dsys', text);
  return findings.filter(({ severity }) => severity === 'error').map(({ code }) => code);
}

/** A lost quorum, a split network, roles that are apart, and members that only carry each other's messages. */
const isCutOff = (code: string): boolean => ['DS3004', 'DS3005', 'DS3013', 'DS2102'].includes(code);
const listSurvivors = (texts: readonly (readonly [name: string, text: string])[]): string[] =>
  texts.filter(([, text]) => !listErrors(text).some(isCutOff)).map(([name]) => name);

test('no protocol survives it, unless it works without routes', { timeout: 120_000 }, () => {
  const paths = runnableFiles.filter((path) => !path.startsWith('products/'));
  const survivors = listSurvivors(paths.map((path) => [path, behindRelay(path)]));
  expect(survivors.sort()).toEqual(Object.values(worksAlone).flat().sort());
});

test('no product survives it, unless its protocol works without routes', { timeout: 120_000 }, () => {
  const products = libraryProducts().filter(({ protocolPath }) => !Object.values(worksAlone).flat().includes(protocolPath));
  expect(listSurvivors(products.map((product) => [product.name, exampleFile(product, relay)]))).toEqual([]);
});

test('signers that each have the whole key can double sign once they are cut off from each other', () => {
  const signers = (relays: number): string => `
    import ValidatorSigner from "dsys/ledger/validator_signer"
    system Validator {
      node switch[${relays}]
      node signer[2]
      link switch -- signer
      timing synchronous(delay: 5ms)
      faults Switch { crash 1 of switch }
      run ValidatorSigner on signer
    }`;
  const { findings } = checkedFile('lost-relay.dsys', signers(1));
  expect(findings.filter(({ severity }) => severity === 'error').map(({ outcome }) => outcome)).toEqual(['split_brain']);
  expect(listErrors(signers(2))).toEqual([]);
});

describe('a DHT behind gateways', () => {
  const lab = (gateways: number, expectation: string): string => `
    import Kademlia from "dsys/dht/kademlia"
    system Lab {
      node gateway[${gateways}] (forwards: true)
      node peer[8] (forwards: false)
      link gateway -- peer with (latency: 5ms)
      timing partially_synchronous(delay: 50ms, gst: 0s)
      faults Gateway { crash 1 of gateway }
      faults Peer { crash 1 of peer with (recovers: true) }
      run Kademlia on peer
      workload w on peer[0] { call Put(key: uniform_key(10), value: "x") to any(peer) with (rate: 2/s, timeout: 6s, start: 5s) }
      scenario Crash under Gateway (duration: 40s, seeds: 1) { at 4s crash(gateway[0])  expect ${expectation} }
    }`;

  test.each([
    { gateways: 1, errors: ['DS3005'], expectation: 'success(Put) < 50%' },
    { gateways: 2, errors: [], expectation: 'success(Put) == 100%' },
  ])('with $gateways of them, the check agrees with a run', ({ gateways, errors, expectation }) => {
    const text = lab(gateways, expectation);
    expect(listErrors(text)).toEqual(errors);
    const { code, system } = checkedFile('lost-relay.dsys', text).systems[0]!;
    expect(scenarioProblems(code, system!.scenarios[0]!)).toEqual([]);
  });
});

describe('a protocol of your own', () => {
  const own = (requirement: string, relays: number): string => `
    protocol Echo { message Ping  on start { broadcast Ping }  on m: Ping {}  requires liveness ${requirement} }
    system Rack { node switch[2]  node server[3]  link switch -- server  faults F { crash ${relays} of switch }  run Echo on server }`;

  test.each([
    ['faulty < n', 2, ['DS3005']],
    ['faulty < n', 1, []],
    ['available(atleast(1, members))', 2, ['DS3005']],
    ['available(atleast(1, members)) and connected_share > 0%', 2, []],
  ])('with `%s`, after %i of 2 relays fail', (requirement, relays, errors) => {
    expect(listErrors(own(requirement, relays))).toEqual(errors);
  });

  test('its routes say nothing about the crash of a member', () => {
    const text = own('n > 1', 1).replace('of switch', 'of server');
    const system = checkedFile('lost-relay.dsys', text).systems[0]!.system!;
    const { gaps } = new Engine(system).rulesOf(system.deployments[0]!, system.faultModels[0]!);
    expect(gaps.map(({ kind }) => kind)).toContain('uncovered');
  });
});
