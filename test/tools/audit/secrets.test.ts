import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { settingsIn } from '../../../src/tools/audit/kubernetes/setting-texts.ts';
import { endpointOf, locationOf } from '../../../src/tools/audit/locations.ts';
import { Package } from '../../apps/cli/dsys.ts';
import { generatorSeed, tries } from '../../support/tries.ts';
import { audited } from './audited.ts';
import { listPairwiseManifests, mark, repositories } from './planted-secrets.ts';
import { repository } from './repository.ts';

const dsys = new Package();
afterAll(() => dsys.remove());

const formats = ['json', 'sarif', 'junit', 'github', 'markdown', 'html'];
const reports = formats.map((format) => `--report ${format}=${format}.report`).join(' ');

/** Each with a part of its output, which shows that it got as far as the settings. */
const commands = [
  ['audit new', '`web` has 2 single points'],
  ['audit new --strict', '`web` needs `db`'],
  [`audit new --verbose ${reports}`, '`web` needs `db`'],
  ['audit new --quiet --fail-on warning', '`web` needs `db`'],
  ['audit old --strict', '`zk`'],
  ['audit broken --verbose', "isn't YAML"],
  ['diff old new --verbose', 'no longer finds its data'],
  ['diff old new --format json', 'no longer finds its data'],
  ['diff old new --format markdown', 'no longer finds its data'],
  ['diff old broken --verbose', "can't be read"],
  ['import kubernetes new/k8s', 'leaves out'],
  ['import compose new/compose', 'needs'],
  ['import kubernetes broken', "isn't YAML"],
  ['import kubernetes old/k8s --out old.dsys', ''],
  ['audit old.dsys new/k8s --verbose', 'files checked'],
  ['audit old.dsys new/k8s --format json', 'old.dsys'],
  ['import terraform new/plan.json', 'source: "aws_db_instance'],
  ['import terraform new-tf', 'source: "aws_db_instance.orders'],
  ['import terraform old-tf --out tf.dsys', ''],
  ['audit tf.dsys new-tf --verbose', '`aws_db_instance.orders`'],
  ['audit new-tf --verbose', "isn't valid HCL"],
  ['audit new-tf --format json', 'module.remote'],
  ['audit new-tf/invalid/main.tf', "isn't valid HCL"],
  ['diff old-tf new-tf --verbose', '`password`'],
  ['diff old-tf new-tf --format json', 'DS6002'],
  ['audit delivered --verbose', 'sets no replica count'],
] as const;

const cases = await fc.sample(repositories, { seed: generatorSeed, numRuns: tries(40, 4) });

test.each(cases.map((files, at) => [at, files] as const))('no output has a secret of repository %i', async (_, files) => {
  const folder = repository(files);
  const leaksIn = (text: string): string[] => text.match(new RegExp(`.{0,60}${mark}.{0,20}`, 'gi')) ?? [];
  for (const [command, expected] of commands) {
    const { stdout, stderr } = await dsys.runNext(command.split(' '), folder);
    expect(stdout + stderr, command).toContain(expected);
    expect.soft(leaksIn(stdout + stderr), command).toEqual([]);
  }
  for (const format of formats) expect.soft(leaksIn(readFileSync(join(folder, `${format}.report`), 'utf8')), format).toEqual([]);
});

test('no form of a setting shows a secret, however that starts', () => {
  for (const manifests of listPairwiseManifests()) {
    const { lines } = audited(manifests);
    expect(lines.join()).toMatch(/has the address .* twice/);
    expect(lines.filter((line) => line.includes(mark))).toEqual([]);
  }
});

test.each(['=', '==', '= and more words', '=,admin,1', '==;admin'])('a secret that goes on with `%s` is no name of a setting', (rest) => {
  for (const start of ['', '-']) {
    const shown = settingsIn(`${start}${mark}${rest}\n`, 'phrase').map(({ name, standIn }) => standIn ?? name);
    expect(shown.join()).not.toContain(mark);
  }
});

test.each([
  ['https://u:p@db:5432/a?b=c', 'https://db:5432'],
  ['http://$(POD).etcd:2380', 'http://$(POD).etcd:2380'],
  ['http://[::1]:80/a', 'http://[::1]:80'],
  ['http://u:cut', '…'],
  ['http://db/?key=a@b', '…'],
  ['/var/lib/data', '/var/lib/data'],
  ['path=/a,key=b', '…'],
])('of %s, a report prints %s', (value, printed) => {
  expect(locationOf(value)).toBe(printed);
  if (value.includes('://')) expect(endpointOf(value)).toBe(printed);
});
