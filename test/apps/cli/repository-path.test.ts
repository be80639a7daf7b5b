import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { repositoryPath } from '../../../src/apps/api/files.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'dsys-repository-')));
afterAll(() => rmSync(root, { recursive: true }));

describe('the path by which a code host knows a file', () => {
  const pathOf = (path: string): string | null => repositoryPath(pathToFileURL(join(root, path)).href);
  mkdirSync(join(root, 'repo/.git'), { recursive: true });
  mkdirSync(join(root, 'repo/systems/eu'), { recursive: true });
  writeFileSync(join(root, 'repo/systems/eu/bank.dsys'), '');
  symlinkSync('systems/eu/bank.dsys', join(root, 'repo/latest.dsys'));

  it('begins at the root of its repository, wherever dsys was started', () => {
    expect(pathOf('repo/systems/eu/bank.dsys')).toBe('systems/eu/bank.dsys');
  });

  it('is that of the file itself, not of a link to it', () => {
    expect(pathOf('repo/latest.dsys')).toBe('systems/eu/bank.dsys');
  });

  it('is absent where there is no repository, and in the library', () => {
    expect(pathOf('elsewhere.dsys')).toBeNull();
    expect(repositoryPath('dsys-library:/consensus/raft.dsys')).toBeNull();
  });
});
