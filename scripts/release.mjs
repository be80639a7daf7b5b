// The steps of .github/workflows/release.yml. They are separate, so that the build's tools don't get the token.
//   build TAG    builds the npm package and the extension
//   attach TAG   uploads both with GitHub's `gh`, and creates the release if the tag has none
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { npm } from './npm.mjs';

const [step, tag] = process.argv.slice(2);
const { name, version } = JSON.parse(readFileSync('package.json', 'utf8'));

if (!['build', 'attach'].includes(step) || !tag) fail('usage: node scripts/release.mjs build|attach TAG');
if (tag !== `v${version}`) fail(`The tag is ${tag}, but package.json has the version ${version}. Change the version, or tag v${version}.`);
if (step === 'build') build();
else attach();

function build() {
  exitOnFailure(npm(['run', '--silent', 'package:npm']));
  exitOnFailure(npm(['run', '--silent', 'package']));
}

function attach() {
  const files = [`${name}-${version}.tgz`, `${name}-${version}.vsix`];
  const exists = spawnSync('gh', ['release', 'view', tag]).status === 0;
  const args = exists ? ['upload', tag, '--clobber'] : ['create', tag, '--verify-tag', '--notes', 'CHANGELOG.md lists the changes.'];
  exitOnFailure(spawnSync('gh', ['release', ...args, ...files], { stdio: 'inherit' }));
}

function exitOnFailure({ status, error }) {
  if (error) fail(error.message);
  if (status !== 0) process.exit(status ?? 1);
}

function fail(message) {
  console.error(message);
  process.exit(2);
}
