/** The npm package, as people install it: from a file, and from a git repository that was never built. */

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findDeadLinks } from './support/links.ts';
import { npm, packed } from './support/packed.ts';
import { chain, exchange, readmeBlocks } from './support/readme.ts';
import { shop } from './support/shop.ts';
import { isSample } from './support/tries.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const specification = `import Raft from "dsys/consensus/raft"
system S {
  node replica[3]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults One { crash 1 of replica }
  run Raft on replica
  scenario Start (duration: 1s) { }
}
`;
const proof = `protocol Flag {
  var isSet = true
  invariant StaysSet { forall m in members: m.isSet }
}
lemmas Safety for Flag { proof StaysSet }
`;

const licenseOf = (name: string): string => readFileSync(join(root, 'node_modules', name, 'LICENSE'), 'utf8').trim();

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsys-install-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The README's commands print and plot what it shows, and a model can be audited. */
function followReadme(command: string, cwd: string): void {
  writeFileSync(join(cwd, 'shop.dsys'), shop.replace('api[6]  in [a, b, c]', '$& (source: "Deployment/api")'));
  writeFileSync(join(cwd, 'chain.dsys'), chain);
  writeFileSync(join(cwd, 'exchange.dsys'), exchange);
  const spread = { maxSkew: 1, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'DoNotSchedule' };
  const selector = { matchLabels: { app: 'api' } };
  const pod = { containers: [{ name: 'api', image: 'shop/api' }], topologySpreadConstraints: [{ ...spread, labelSelector: selector }] };
  const spec = { replicas: 3, selector, template: { metadata: { labels: selector.matchLabels }, spec: pod } };
  mkdirSync(join(cwd, 'k8s'));
  writeFileSync(join(cwd, 'k8s/api.yaml'), JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'api' }, spec }));
  const lines = [
    ...(readmeBlocks('sh')[0]!.match(/^dsys [^#]*/gm) ?? []),
    'dsys run exchange.dsys --plot load.svg',
    'dsys check shop.dsys',
    'dsys check --fix shop.dsys',
    'dsys audit shop.dsys k8s',
  ];
  const results = lines.map((line) => spawnSync(command, line.trim().split(' ').slice(1), { cwd, encoding: 'utf8' }));
  expect(results.map(({ status }) => status)).toEqual([1, 1, 0, 0, 1, 1, 0, 1]);
  const output = results.map(({ stdout }) => stdout).join('');
  const quoted = readmeBlocks('text').flatMap((text) => text.trim().split('\n'));
  expect(quoted.filter((line) => !output.includes(line))).toEqual([]);
  expect(readFileSync(join(cwd, 'load.svg'), 'utf8')).toBe(readFileSync(join(root, 'docs/images/load.svg'), 'utf8'));
  expect(output).toContain('Run 6 instances of `Deployment/api`');
}

/** What the installed command says of a specification that imports from the library, in a folder that has nothing else. */
function installed(source: string, isGlobal = false): string {
  const empty = mkdtempSync(join(folder, 'user-'));
  writeFileSync(join(empty, 'main.dsys'), specification);
  npm(['install', source, ...(isGlobal ? ['--global', '--install-links', '--prefix', empty] : [])], empty);
  const [packages, command] = isGlobal ? ['lib/node_modules', 'bin/dsys'] : ['node_modules', 'node_modules/.bin/dsys'];
  const installation = join(empty, packages, 'dsys');
  const files = readdirSync(installation, { recursive: true });
  expect(files).toContain('library/products/etcd.dsys');
  const notices = readFileSync(join(installation, 'dist/THIRD-PARTY-NOTICES.txt'), 'utf8');
  expect(notices).toContain(licenseOf('commander'));
  const noticed = [...notices.matchAll(/^===== (\S+)/gm)].map(([, name]) => name);
  const dependencies = execFileSync('npm', ['ls', '--all', ...(isGlobal ? ['--global'] : []), '--prefix', empty], { encoding: 'utf8' });
  expect(noticed.filter((each) => !dependencies.includes(` ${each}@`))).toEqual([]);
  const dsys = (...args: string[]): string => execFileSync(join(empty, command), args, { cwd: empty, encoding: 'utf8' });
  // The package has the pages of findings in one file.
  const page = readFileSync(join(root, 'docs/checks/DS3004.md'), 'utf8');
  expect(dsys('explain', 'DS3004')).toBe(page);
  const pages = files.map(String).filter((name) => name.endsWith('.md') && !name.startsWith('node_modules'));
  expect(pages).toContain('docs/reference/products.md');
  expect(pages.flatMap((name) => findDeadLinks(join(installation, name)).map((link) => `${name}: ${link}`))).toEqual([]);
  expect(dsys('explain', 'DS3906')).toMatch(/\]\(file:.*\/dsys\/docs\/guides\/services\.md[#)]/);
  expect(dsys('explain')).toContain(/^# (DS3004): (.*)$/m.exec(page)?.slice(1).join('  '));
  writeFileSync(
    join(empty, 'etcd.dsys'),
    'import Etcd from "dsys/products"\nsystem S { node n[3]  faults F { crash 1 of n }  run Etcd on n }',
  );
  expect(dsys('analyze', 'etcd.dsys')).toContain('Etcd');
  expect(dsys('check', 'etcd.dsys')).toContain('1 file checked');
  const html = dsys('analyze', 'etcd.dsys', '--format', 'html');
  expect(html).toContain('<script');
  expect(html.replaceAll('\n// ', '\n')).toContain(licenseOf('d3-zoom'));
  writeFileSync(join(empty, 'proof.dsys'), proof);
  expect(JSON.parse(dsys('prove', 'proof.dsys', '--format', 'json')).proofs).toMatchObject([{ verdict: 'proved' }]);
  followReadme(join(empty, command), empty);
  // This command loads its packages from node_modules.
  expect(dsys('mcp')).toBe('');
  const etcd = 'library/products/etcd.dsys';
  expect(readFileSync(join(installation, etcd), 'utf8')).toBe(readFileSync(join(root, etcd), 'utf8'));
  expect(readdirSync(installation, { recursive: true })).toEqual(files);
  return dsys('test', 'main.dsys');
}

describe('the npm package', () => {
  it('is built when it is packed, is small, and gives a command that works', () => {
    const file = packed(folder);
    expect(statSync(file).size).toBeLessThan(10_000_000);
    expect(execFileSync('tar', ['-tf', file], { encoding: 'utf8' }).match(/\n/g)?.length).toBeLessThanOrEqual(300);
    const index = execFileSync('tar', ['-xOf', file, 'package/docs/library/README.md'], { encoding: 'utf8' });
    expect(index).toContain('[Raft](../../dist/library.md#raft)');
    expect(installed(file)).toContain('1 file checked: no problems');
  });

  it("is built by the README's command, in a clone with spaces in its path and Git's Windows setting", () => {
    const clone = join(folder, 'my clone');
    execFileSync('git', ['clone', '--quiet', '--config', 'core.autocrlf=true', root, clone]);
    expect(installed(clone, true)).toContain('1 file checked: no problems');
    const endings = execFileSync('git', ['ls-files', '--eol'], { cwd: clone, encoding: 'utf8' }).split('\n');
    expect(endings.filter((line) => /^i\/lf +w\/(crlf|mixed)/.test(line))).toEqual([]);
  });

  // npm installs all that dsys is built with for this, which takes it a minute.
  it.skipIf(isSample)('is built by npm when it is installed from a git repository, as pre-commit does', () => {
    expect(installed(`git+file://${root}`, true)).toContain('1 file checked: no problems');
  });
});
