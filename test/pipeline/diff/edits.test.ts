/*
 * Applies harmless and harmful edits to whole applications: two of our own, and the public ones in ../shared/real where that exists. The
 * suite tries each kind of edit on a tenth of the objects, and SOAK=1 on all. The edits are model-labelled.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { auditChanges } from '../../../src/tools/audit/diff/audits.ts';
import { Judge } from '../../../src/tools/audit/judge.ts';
import { someOf } from '../../support/tries.ts';
import { library } from '../../tools/audit/manifests.ts';

// biome-ignore lint/suspicious/noExplicitAny: the edits reach into YAML of any shape.
type Item = any;
/** Changes an object or a Compose service, if it applies to it. */
type Edit = (item: Item) => unknown;

const set = (parent: Item, key: string, value: unknown): unknown => parent?.[key] !== undefined && Object.assign(parent, { [key]: value });
const podOf = (item: Item): Item => item.spec?.template?.spec;
const mainOf = (item: Item): Item => podOf(item)?.containers[0] ?? item;
const isKind =
  (kind: string, edit: Edit): Edit =>
  (item) =>
    item.kind === kind && edit(item);
const remove: Edit = (item) => Object.keys(item).map((key) => delete item[key]);

const harmless: Record<string, Edit> = {
  tag: (item) =>
    set(
      mainOf(item),
      'image',
      `${mainOf(item).image}`.replace(/(:[\w.-]+)?$/, (tag) => `${tag || ':1'}.1`),
    ),
  label: (item) => Object.assign(item.metadata ?? item, { labels: { ...(item.metadata ?? item).labels, budget: 'shop' } }),
  'pod label': (item) => Object.assign(item.spec?.template?.metadata.labels ?? {}, { budget: 'shop' }),
  'order of variables': (item) => (mainOf(item).env ?? item.environment)?.reverse?.(),
};

const harmful: Record<string, readonly [Edit, RegExp]> = {
  'one pod': [(item) => item.spec?.replicas > 1 && set(item.spec, 'replicas', 1), /single point|only 1 pod|single failed/],
  'no pod': [(item) => podOf(item) && Object.assign(item.spec, { replicas: 0 }), /scaled to zero/],
  'no probe': [(item) => set(mainOf(item), 'readinessProbe', undefined), /readiness probe/],
  'no anti-affinity': [(item) => set(podOf(item), 'affinity', undefined), /One machine/],
  'updates at once': [
    isKind('Deployment', (item) => item.spec.replicas > 1 && Object.assign(item.spec, { strategy: { type: 'Recreate' } })),
    /update/,
  ],
  'no budget': [isKind('PodDisruptionBudget', remove), /drain/i],
  'loose budget': [(item) => set(item.spec, 'maxUnavailable', 3), /drain/i],
  'blocking budget': [(item) => set(item.spec, 'maxUnavailable', 0), /never finishes/],
  'no Service': [isKind('Service', remove), /is gone/],
  'wrong selector': [isKind('Service', (item) => set(item.spec, 'selector', { app: 'typo' })), /no longer selects/],
  'wrong port': [isKind('Service', (item) => set(item.spec.ports?.[0], 'targetPort', 9)), /port/],
  'renamed claim': [(item) => set(item.spec?.volumeClaimTemplates?.[0].metadata, 'name', 'other'), /volume|claim/],
  'no claim': [isKind('PersistentVolumeClaim', remove), /keeps data/],
  'no container': [(item) => item.image && Object.assign(item, { deploy: { replicas: 0 } }), /no longer runs/],
  'no restart': [(item) => set(item, 'restart', 'no'), /restarted/],
  'unknown dependency': [(item) => set(item, 'depends_on', ['typo']), /Compose refuses/],
};

/** Most of the applications have no redundancy to lose, so each stateless Deployment first gets three pods, anti-affinity and a budget. */
function hardened(item: Item): Item[] {
  if (item.kind !== 'Deployment' || /postgres|redis/.test(mainOf(item).image)) return [item];
  const {
    metadata: { name, namespace },
    spec: { selector },
  } = item;
  const rule = { topologyKey: 'kubernetes.io/hostname', labelSelector: selector };
  item.spec.replicas = 3;
  podOf(item).affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [rule] } };
  return [
    item,
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name, namespace }, spec: { selector, maxUnavailable: 1 } },
  ];
}

const itemsOf = (documents: Item[]): Item[] => Object.values(documents[0].services ?? documents);
const printed = (documents: Item[], options = {}): string =>
  documents.map((each) => stringify(each, { aliasDuplicateObjects: false, ...options })).join('---\n');

function editsOf(documents: Item[], edit: Edit): string[] {
  const json = JSON.stringify(documents);
  const all = itemsOf(documents).flatMap((_, at) => {
    const copy = JSON.parse(json);
    edit(itemsOf(copy)[at]);
    return JSON.stringify(copy) === json ? [] : [copy];
  });
  return someOf(all, 1).map((each) => printed(each));
}

const real = [
  'bank-of-anthos/manifests.yaml',
  'harbor/manifests.yaml',
  'online-boutique/manifests.yaml',
  'opentelemetry-demo/compose.yaml',
  'patroni/docker-compose.yml',
];
const applications = [
  ...['plain-application.yaml', 'compose-only/compose.yaml'].map((path) => `../../tools/audit/reported/repositories/${path}`),
  ...real.map((path) => `../../../../shared/real/applications/${path}`),
];
const judge = new Judge(library);

test.for(applications)('only the harmful edits of %s fail', (path, { skip }) => {
  const url = new URL(path, import.meta.url);
  skip(!existsSync(url));
  const read = (uri: string): string | undefined => (existsSync(new URL(uri)) ? readFileSync(new URL(uri), 'utf8') : undefined);
  const fileOf = (text: string) => [
    { uri: url.href, path: basename(path), text, readOther: (uri: string) => read(uri.replace(/\/\.env$/, '/variables.env')) },
  ];
  const original = readFileSync(url, 'utf8');
  const documentsOf = (): Item[] => parseAllDocuments(original).flatMap((each) => each.toJS() ?? []);
  const compare = (old: ReturnType<typeof fileOf>, text: string) => {
    const { changes, uncompared } = auditChanges({ old, now: fileOf(text) }, library, judge);
    const said = (wanted: string): string[] => changes.flatMap(({ effect, text }) => (effect === wanted ? text : []));
    return { worse: said('worse'), better: said('better'), open: uncompared.filter(({ openIn }) => openIn) };
  };
  const [plain, safe] = [documentsOf(), documentsOf().flatMap(hardened)];
  const [plainFile, safeFile] = [fileOf(original), fileOf(printed(safe))];
  const routine = [
    ['comment', `# Edited.\n${original.replaceAll('\n---\n', '\n---\n# Next.\n')}`],
    ['order', printed(plain.toReversed(), { sortMapEntries: true })],
    ['formatting', printed(plain, { indent: 4, defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN' })],
    ...Object.entries(harmless).flatMap(([name, edit]) => editsOf(plain, edit).map((text) => [name, text] as const)),
  ] as const;
  for (const [name, text] of routine) expect.soft(compare(plainFile, text), name).toEqual({ worse: [], better: [], open: [] });
  const harms = Object.entries(harmful).flatMap(([name, [edit, reason]]) =>
    editsOf(safe, edit).map((text) => ({ name, reason, ...compare(safeFile, text) })),
  );
  const missed = harms.filter(({ reason, worse }) => !worse.some((text) => reason.test(text)));
  expect.soft(harms.flatMap(({ name, better }) => better.map((text) => `${name}: ${text}`))).toEqual([]);
  expect(missed.length / harms.length, JSON.stringify(missed)).toBeLessThanOrEqual(0.1);
});
