import { expect, test } from 'vitest';
import { audit } from '../../../src/tools/audit/audit.ts';
import { AuditInput } from '../../../src/tools/audit/cli/audit-input.ts';
import { Judge } from '../../../src/tools/audit/judge.ts';
import { library } from './manifests.ts';
import { repository } from './repository.ts';

const judge = new Judge(library);
const auditOf = (files: Record<string, string>, options = {}) => audit(new AuditInput([repository(files)]).files, library, judge, options);
const points = (files: Record<string, string>, options = {}) =>
  auditOf(files, options).applications.map(({ singlePoints }) => singlePoints?.map(({ name }) => name).join());
const web = (more: string, others = 'db: { image: postgres }') =>
  `services:\n  web: { image: web, ports: ["80-81:80"], scale: 2, ${more} }\n  ${others}\n`;

test.each([
  ['environment: [DB_HOST]', { '.env': 'DB_HOST=db' }, ['db']],
  ['env_file: a.env', { 'a.env': 'URL="http://db"' }, ['db']],
  ['volumes: ["./a.conf:/a"]', { 'a.conf': 'proxy_pass http://db;' }, ['db']],
  ['depends_on: [db]', { 'compose.override.yaml': 'services:\n  web: { depends_on: !reset [] }' }, ['']],
  ['', { 'compose.prod.yaml': 'services:\n  web: { links: [db] }' }, ['', 'db']],
  ['depends_on: { db: { required: false } }', {}, ['']],
  ['depends_on: { db: { condition: service_completed_successfully } }', {}, ['']],
  ['depends_on: [db], labels: [dsys-prefers=db]', {}, ['']],
])('%s with %j', (more, files, expected) => {
  expect(points({ 'compose.yaml': web(more), ...files })).toEqual(expected);
});

test('profiles switch services on, and several plain databases are no replicas', () => {
  const files = { 'compose.yaml': web('environment: [X=db:80]', 'db: { image: postgres, scale: 3, profiles: [own] }') };
  expect([points(files), points(files, { profiles: ['own'] })]).toEqual([[''], ['db']]);
});

test('numbered services form one quorum', () => {
  const of = (numbers: number[]) =>
    points({ 'compose.yaml': web('depends_on: [kv1]', numbers.map((each) => `kv${each}: { image: own, command: etcd }`).join('\n  ')) });
  expect([of([1, 2]), of([1, 2, 3])]).toEqual([['kv'], ['']]);
});

test('validators form one chain whatever their names, and their unknown power leaves it open', () => {
  const of = (...names: string[]) => ({
    'compose.yaml': `services:\n${names.map((name) => `  ${name}: { image: "cometbft/cometbft:v0.38.12", command: node }\n`).join('')}`,
  });
  const four = of('north', 'south', 'east', 'west');
  expect([points(of('val1', 'val2', 'val3')), points(four)]).toEqual([['val'], ['']]);
  expect(auditOf(four).statements.map(({ gap }) => gap?.name)).toContain('doubtful-cluster');
});

test.each([
  'services: &a\n  b: *a',
  'services:\n  a: { extends: a }',
  'include: [compose.yaml]',
  'services:\n  a: { scale: many }',
  'services:\n  a: [',
  'services:\n  a: { labels: [dsys-ned=b] }',
])('%j is an error', (text) => {
  expect(auditOf({ 'compose.yaml': text }).errors).toHaveLength(1);
});

test('a tab is named as the problem', () => {
  expect(auditOf({ 'compose.yaml': 'services:\n\tweb: { image: web }\n' }).errors[0]?.message).toContain('tabs are not allowed');
});
