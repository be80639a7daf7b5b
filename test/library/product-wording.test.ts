import { describe, expect, test } from 'vitest';
import { exampleFile } from '../../src/language/frontend/product-comment.ts';
import type { Sentence } from '../../src/language/model/code.ts';
import { hiddenParameters } from '../../src/language/model/product.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { checkedFile } from '../support/library.ts';
import { type LibraryProduct, libraryProducts } from '../support/products.ts';
import { told } from '../support/told.ts';

/* Users of a product are never told about a parameter of its protocol, which they can't write. */

const products = libraryProducts();
const plain = (sentence: Sentence) => sentence.map((piece) => (typeof piece === 'string' ? piece : '…')).join('');

function inheritedTexts({ code }: LibraryProduct): string[] {
  return [
    ...code.requirements.flatMap(({ sentences, because }) => [...sentences.map(plain), because ?? '']),
    ...code.risks.map(({ sentence }) => plain(sentence)),
  ];
}

function namingHidden({ code }: LibraryProduct, texts: readonly string[]): string[] {
  const hidden = new Set(hiddenParameters(code));
  const names = (text: string) =>
    [...text.matchAll(/`([^`]+)`/g)].flatMap(([, quoted]) => quoted!.replace(/"[^"]*"/g, '').match(/(?<![\w.])\w+/g) ?? []);
  return texts.filter((text) => names(text).some((name) => hidden.has(name)));
}

test('no requirement or risk of a product names a hidden parameter', () => {
  expect(products.flatMap((product) => namingHidden(product, inheritedTexts(product)))).toEqual([]);
});

test.each([
  ['Cassandra', 'of two acknowledged writes to a key, only the one with the later timestamp stays'],
  ['NatsCore', 'events that are lost, or sent while a subscriber is away, never arrive'],
  ['CassandraFailureDetector', 'healthy members are suspected: raise `phi_convict_threshold` (Défago et al. 2005)'],
  ['Bitcoin', 'a secret chain can undo confirmed payments too often: wait for `confirmations_for(share, acceptable_risk)` blocks'],
  ['Etcd', '`strict_reconfig_check` is off, so adding a member while another one is down can take away the majority'],
])('%s keeps the rest of a sentence: %s', (name, text) => {
  expect(inheritedTexts(products.find((product) => product.name === name)!)).toContain(text);
});

describe.each(products)('$name', { timeout: 120_000 }, (product) => {
  test('findings and the summary name no hidden parameter', () => {
    const faults = [
      'faults Crashes { crash 2 of nodes with (loses: all) }',
      'faults Cut { partition with (for: 4h) }',
      'faults Slow { pause 1 of nodes with (for: 5min) }',
      'faults Lies { byzantine 1 of nodes }',
    ];
    const report = checkedFile(`${product.name}.dsys`, exampleFile(product, faults));
    expect(report.findings.filter(({ code }) => code.startsWith('DS1')).map(({ message }) => message)).toEqual([]);
    expect(report.systems[0]!.system).toBeTruthy();
    const texts = [
      ...report.findings
        .filter(({ deployment }) => deployment === undefined || deployment === product.name)
        .flatMap((each) => [told(each), each.why ?? '', each.help ?? '', ...(each.notes ?? [])]),
      ...summaryOf(report, { scenarios: 'skipped' })
        .map(({ text }) => text)
        .filter((text) => text.includes(`\`${product.name}\``)),
    ];
    expect(namingHidden(product, texts)).toEqual([]);
  });
});
