/* The table of releases, and the records that test/released has of them. CONTRIBUTING.md tells how to add one. */
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import type { Library } from '../../src/language/frontend/library.ts';
import { readRelease, type Surface } from '../surface/record.ts';

/** The commit of each version in the changelog, oldest first. */
export const releases = [
  { version: '0.1', commit: 'c14a328' },
  { version: '0.2', commit: '5fc7739b' },
  { version: '0.3', commit: 'b52c062c' },
  { version: '0.4', commit: '3e75416b' },
  { version: '0.5', commit: '995135c7' },
  { version: '0.6', commit: 'eee2fa1e' },
  { version: '0.7', commit: 'c85255be' },
  { version: '0.8', commit: '2d15481c' },
] as const;

export type Release = (typeof releases)[number]['commit'];

/** 0.1 has no surface, because 0.2 changed defaults, and no library, because its campaigns can't be continued. */
export const fullyRecordedReleases = releases.slice(1);

/** An example or a library test, as `scripts/archive-release.mjs` keeps it. Its release reported no error and passed its scenarios. */
export interface ReleasedFile {
  readonly release: Release;
  readonly path: string;
  readonly text: string;
  /** The keys of `deployments[].numbers` in the release's JSON report. */
  readonly numbers: readonly { system: string; protocol: string; faultModel: string | null; keys: readonly string[] }[];
}

const readRecord = (name: string): Buffer => readFileSync(new URL(`../released/${name}`, import.meta.url));
const readArchive = <Content>(name: string): Content => JSON.parse(brotliDecompressSync(readRecord(name)).toString());

export const releasedFiles: readonly ReleasedFile[] = releases.flatMap(({ commit }) => {
  const files = readArchive<Omit<ReleasedFile, 'release'>[]>(`${commit}-specifications.json.br`);
  return files.map((file) => ({ ...file, release: commit }));
});

export function releasedText(release: string, path: string): string | undefined {
  return releasedFiles.find((file) => file.release === release && file.path === path)?.text;
}

export function releasedSurface(release: Release): Surface {
  return readRelease(readRecord('surface.txt').toString(), release);
}

export function releasedLibrary(release: Release): Library {
  const texts = readArchive<Record<string, string>>(`${release}-library.json.br`);
  return { list: () => Object.keys(texts), read: (path) => texts[path] };
}
