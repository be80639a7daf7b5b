// Prints the outputs with which action.yml caches its build. It runs before any dependency is installed.
import { readFileSync } from 'node:fs';
import { buildInputs, digestOf } from './digest.mjs';

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
// A branch keeps its version number while its code changes.
console.log(`key=dsys-${version}-${process.platform}-${process.arch}-${digestOf(...buildInputs)}`);
// `github.action_path` can contain `/./`, which the cache refuses.
console.log(`folder=${process.cwd()}`);
