// The licenses of bundled packages require their notices to accompany every copy.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));

export const noticesFile = 'THIRD-PARTY-NOTICES.txt';

/** Packages whose published files contain other packages, but not their notices. */
const embedded = {
  '@modelcontextprotocol/server': ['ajv', 'ajv-formats', 'content-type', 'fast-deep-equal', 'fast-uri', 'json-schema-traverse'],
};

/** The folders of the packages that have code in the output of an esbuild run. */
export function bundledPackages({ metafile }) {
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  const used = inputs.filter(([, input]) => input.bytesInOutput > 0);
  return used.flatMap(([path]) => {
    const match = /^.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path);
    if (!match) return [];
    const [folder, name] = match;
    return [folder, ...(embedded[name] ?? []).map((each) => `node_modules/${each}`)];
  });
}

/** The name, version and license text of each package. */
export function noticesOf(folders) {
  const notices = [...new Set(folders)].map((folder) => noticeOf(resolve(root, folder)));
  return [...new Set(notices)].sort().join('');
}

function noticeOf(folder) {
  const { name, version, license, author, repository } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = licenseTexts(folder);
  if (texts.length === 0) texts.push(declaredLicense(name, license, author));
  // Section 3.1 of the Eclipse Public License asks for this statement.
  if (license?.includes('EPL')) texts.unshift(`Its source code is available under the following license at ${repository.url}.`);
  return `===== ${name} ${version} (${license}) =====\n\n${texts.join('\n\n')}\n\n`;
}

/** For a package without a license file. dsys has the MIT license too, so its own file has the standard terms. */
function declaredLicense(name, license, author) {
  if (license !== 'MIT' || typeof author !== 'string') throw new Error(`${name} is bundled, but has no license file`);
  const own = readFileSync(join(root, 'LICENSE'), 'utf8');
  const terms = own.slice(own.indexOf('Permission is hereby granted')).trim();
  return `By ${author}. The package declares the MIT license, but has no license file.\n\n${terms}`;
}

function licenseTexts(folder) {
  const names = readdirSync(folder).filter((name) => /^(licen[sc]e|notice|thirdpartynotices)/i.test(name));
  return names.flatMap((name) => {
    const path = join(folder, name);
    if (statSync(path).isDirectory()) return licenseTexts(path);
    return readFileSync(path, 'utf8').replaceAll('\r\n', '\n').trim();
  });
}
