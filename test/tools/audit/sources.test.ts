// A model with `source:` is judged on the facts of its infrastructure. The expected answers for `drift` are model-labelled.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { auditModel } from '../../../src/tools/audit/sources/compare.ts';
import { SourceInventory } from '../../../src/tools/audit/sources/inventory.ts';
import { told } from '../../support/told.ts';
import { audited } from './audited.ts';

const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
const drift = (name: string): string => readFileSync(new URL(`reported/infrastructure/drift/${name}`, import.meta.url), 'utf8');
const [shop, web, locks, plan] = ['shop.dsys', 'k8s/web.yaml', 'k8s/locks.yaml', 'plan.json'].map(drift) as [
  string,
  string,
  string,
  string,
];

function compared(model: string, ...inputs: string[]) {
  const uri = 'file:///shop.dsys';
  workspace.setText(uri, model);
  const { findings, statements } = auditModel(workspace.check(uri), new SourceInventory(audited(...inputs).facts()));
  const lines = findings.map((finding) => {
    const { severity, span } = finding;
    const text = span.uri === uri ? model : (inputs[Number(span.uri.slice('test:'.length))] ?? '');
    return `${severity}: ${told(finding)} @ ${text.split('\n')[text.slice(0, span.start).split('\n').length - 1]?.trim()}`;
  });
  const holding = statements.flatMap(({ kind, service }) => (kind === 'holds' && service ? service : []));
  const gaps = statements.flatMap(({ kind, text }) => (kind === 'not-checked' ? text : [])).join('\n');
  return { findings, text: lines.join('\n'), holding, gaps };
}

function changed(name: string) {
  const text = drift(`changes/${name}`);
  return compared(shop, name.includes('web') ? text : web, name.includes('locks') ? text : locks, name.includes('plan') ? text : plan);
}

test('the model matches its sources', () => {
  expect(compared(shop, web, locks, plan)).toMatchObject({ text: '', gaps: '', holding: ['Checkout', 'OrderRecords', 'Billing'] });
});

test.each([
  ['01-web.yaml', /^error: `Checkout` .*zone `eu_west_1a` fails.* 700\/s, but can serve only 400\/s.* @ replicas: 4$/],
  ['02-web.yaml', /^error: `Checkout` .* `web` is down.* @ .*ScheduleAnyway/],
  ['03-web.yaml', /^error: `Checkout` is overloaded, even without faults.* @ .*minReplicas: 2/],
  ['04-web.yaml', /^error: `Checkout` .* 700\/s, but can serve only 600\/s.* @ nodeAffinity:$/],
  ['05-web.yaml', /^warning: `web` calls `Deployment\/pricing` .*`Checkout`.* @ value: http:..pricing:8080$/],
  ['06-locks.yaml', /^error: `Checkout` .*`Etcd`.* @ replicas: 2$/m],
  ['07-plan.json', /^error: `Checkout` .* down for 15min.*`rto` is 3min.* @ "multi_az": false,$/],
  ['08-plan.json', /`aws_db_instance.orders_us`, isn't in the input[\s\S]*error: `OrderRecords` loses all of `orders`/],
  ['09-plan.json', /^error: `OrderRecords` loses all of `orders`.* @ "region": "eu-west-1",$/],
  ['10-plan.json', /^error: `Billing` loses all of `invoices`.* @ "backup_retention_period": 0$/m],
  ['harmless-web.yaml', /^hint: `Deployment\/web` has 9 instances, but the model has 6. @ node web\[6\].*$/],
])('%s', (name, expected) => {
  expect(changed(name).text).toMatch(expected);
});

test('a broken goal gets an edit of the manifest, and a harmless difference an edit of the model', () => {
  expect(changed('01-web.yaml').findings[0]?.fixes).toMatchObject([{ edits: [{ text: '6', span: { uri: 'test:0' } }] }]);
  expect(changed('harmless-web.yaml').findings[0]?.fixes).toMatchObject([{ edits: [{ text: '9', span: { uri: 'file:///shop.dsys' } }] }]);
  // The list of etcd's members would have to change too.
  expect(changed('06-locks.yaml').findings.flatMap(({ fixes = [] }) => fixes)).toEqual([]);
});

test('of two differences, the harmful one gets the blame', () => {
  const { text } = compared(shop, drift('changes/harmless-web.yaml'), locks, drift('changes/07-plan.json'));
  expect(text).toMatch(/^error: `Checkout` .* @ "multi_az": false,\nhint: `Deployment\/web` has 9/);
});

test('a database that no longer replicates is no standby', () => {
  const promoted = plan.replace(/,\s*"replicate_source_db": "[^"]*"/, '');
  expect(compared(shop, web, locks, promoted).text).toMatch(/error: `OrderRecords` loses all of `orders`/);
});

test('a call to a managed database that the model lacks is a warning', () => {
  const { text } = compared(shop.replace('Etcd, orders\n', 'Etcd\n'), web, locks, plan);
  expect(text).toMatch(/^warning: `web` calls `aws_db_instance.orders` \(DATABASE_URL\)/);
});

test.each([
  [
    'a value that is only known after apply',
    [
      web,
      locks,
      plan.replace(
        '"resource_changes": []',
        '"resource_changes": [{"address": "aws_db_instance.invoices", "change": {"after_unknown": {"multi_az": true}}}]',
      ),
    ],
    ['Checkout', 'OrderRecords'],
    /`Billing`.*only known after apply/,
  ],
  ['a region that the model lacks', [web, locks, plan.replaceAll('us-east-1', 'us-west-2')], ['Billing'], /no zone for `us-west-2a`/],
  [
    'zones that are excluded',
    [drift('changes/04-web.yaml').replace('operator: In', 'operator: NotIn'), locks, plan],
    ['OrderRecords', 'Billing'],
    /`Checkout`.*node affinity/,
  ],
  ['another product', [web, locks.replaceAll('etcd', 'other'), plan], ['OrderRecords', 'Billing'], /doesn't recognize `Etcd`/],
])('%s leaves only the goals that need it open', (_, inputs, holding, gap) => {
  expect(compared(shop, ...inputs)).toMatchObject({ holding, gaps: expect.stringMatching(gap) });
});

test('a source needs exactly one match that runs', () => {
  const inNamespace = (name: string): string => web.replace('  name: web\n', `  name: web\n  namespace: ${name}\n`);
  const both = [inNamespace('a'), inNamespace('b'), locks, plan];
  expect(compared(shop, ...both).text).toMatch(/^error: .* has 2 matches/);
  expect(compared(shop.replace('"Deployment/web"', '"b/Deployment/web"'), ...both).text).toBe('');
  expect(compared(shop, web.replace('replicas: 6', 'replicas: 0'), locks, plan).text).toMatch(/^error: .*no instances. @ replicas: 0/);
  expect(compared(shop, locks, plan)).toMatchObject({ text: expect.stringMatching(/isn't in the input/), holding: [] });
});

/** The fewest pods that are left in three zones, over all placements whose zones differ by at most `skew` pods. */
function fewestLeft(pods: number, skew: number, lost: readonly number[]): number {
  const sizes = [...Array(pods + 1).keys()];
  const placements = sizes.flatMap((a) => sizes.map((b) => [a, b, pods - a - b]));
  const allowed = placements.filter((each) => Math.min(...each) >= 0 && Math.max(...each) - Math.min(...each) <= skew);
  return Math.min(...allowed.map((each) => each.reduce((left, count, zone) => (lost.includes(zone) ? left : left + count), 0)));
}

const spreads = [4, 5, 7].flatMap((pods) => [1, 2].flatMap((skew) => [[2], [0, 2]].map((lost) => [pods, skew, lost] as const)));

test.each(spreads)('%i pods with a skew of %i never pass with more than the worst placement leaves after losing %j', (pods, skew, lost) => {
  const manifest = web.replace('replicas: 6', `replicas: ${pods}`).replace('maxSkew: 1', `maxSkew: ${skew}`);
  const passes = (needed: number): boolean =>
    compared(
      `system S {
        zone a, b, c
        node web[9] in [a, b, c] (source: "Deployment/web", capacity: 1/s)
        faults F { outage ${lost.length} of [${lost.map((zone) => 'abc'[zone])}] }
        service Shop { needs serving(${needed}/s, web) }
      }`,
      manifest,
    ).holding.includes('Shop');
  const left = fewestLeft(pods, skew, lost);
  expect(passes(left + 1)).toBe(false);
  if (left > 0 && (skew === 1 || lost.length === 1)) expect(passes(left)).toBe(true);
});

test.each([
  ['maxSkew: 1', 'maxSkew: 3', /^Set `maxSkew: 1`/],
  ['labelSelector: {matchLabels: {app: web}}', 'labelSelector: {matchLabels: {app: shop}}', /^Make the `labelSelector`/],
  ['DoNotSchedule', 'ScheduleAnyway', /^Set `whenUnsatisfiable: DoNotSchedule`/],
])('if `%s` becomes `%s`, the help names that field', (field, other, help) => {
  expect(compared(shop, web.replace(field, other), locks, plan).findings[0]?.help).toMatch(help);
});
