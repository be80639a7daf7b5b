/* A model with `source:` and its infrastructure, of which one is damaged. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { SourceFacts } from '../../src/tools/audit/facts.ts';
import { auditModel } from '../../src/tools/audit/sources/compare.ts';
import { SourceInventory } from '../../src/tools/audit/sources/inventory.ts';
import { fuzz, mutatedFiles } from '../support/mutations.ts';
import { audited } from '../tools/audit/audited.ts';
import { mutatedTokens } from './mutated-tokens.ts';

const uri = 'file:///shop.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
const drift = (name: string): string =>
  readFileSync(new URL(`../tools/audit/reported/infrastructure/drift/${name}`, import.meta.url), 'utf8');
const listOf = (name: string): unknown => ({ kind: 'List', items: parseAllDocuments(drift(name)).map((each) => each.toJS()) });
const factsOf = (...texts: string[]): readonly SourceFacts[] => audited(...texts).facts();

function compare(model: string, facts: readonly SourceFacts[]): void {
  workspace.setText(uri, model);
  const { findings, statements } = auditModel(workspace.check(uri), new SourceInventory(facts));
  expect([...findings.map(({ message }) => message), ...statements.map(({ text }) => text)].join('\n')).not.toMatch(
    /undefined|NaN|\[object/,
  );
}

/** The models are small, because each placement and each suspected source takes a whole check. */
const systemOf = (lines: string): string => `import Etcd, RDS from "dsys/products"
system Shop {
  zone eu_west_1 { zone eu_west_1a, eu_west_1b, eu_west_1c }
  faults ZoneLoss { outage any zone }
${lines}
}`;
const web = systemOf(`node web[6] across eu_west_1 (capacity: 200/s, source: "Deployment/web")
  service Checkout { needs serving(700/s, web) }`);
const locks = systemOf(`node locks[3] across eu_west_1 (source: "StatefulSet/locks")
  run Etcd on locks`);
const orders = systemOf(`zone us_east_1 { zone us_east_1a }
  node db in eu_west_1a (source: "aws_db_instance.orders")
  node copy in us_east_1a (source: "aws_db_instance.orders_us")
  run RDS as orders on db
  standby copy of orders (lag: 5s, failover: 15min)
  backup nightly of orders in eu_west_1 (every: 24h, restore: 2h, source: "aws_db_instance.orders")
  service Records { needs orders  survives ZoneLoss with (rto: 4h, rpo: 24h) }`);

describe.each([
  ['a Deployment', web, listOf('k8s/web.yaml'), 500],
  ['a StatefulSet', locks, listOf('k8s/locks.yaml'), 100],
  ['a plan', orders, JSON.parse(drift('plan.json')), 100],
])('a model is judged on %s', (_, model, source, runs) => {
  const facts = factsOf(JSON.stringify(source));

  it('if neither is mutated', () => {
    workspace.setText(uri, model);
    expect(auditModel(workspace.check(uri), new SourceInventory(facts)).judged).not.toEqual([]);
  });
  it('if the model is mutated', async () => await fuzz(mutatedTokens([model]), runs, (text) => compare(text, facts)));
  it('if the source is mutated', async () => await fuzz(mutatedFiles([source]), runs, (text) => compare(model, factsOf(text))));
});
