import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Finding } from '../../src/findings/finding.ts';
import { type FindingsOf, updateFixtures } from './fixture.ts';

it('carets mark a finding from the third column on', () => {
  const folder = mkdtempSync(join(tmpdir(), 'fixture-'));
  const path = join(folder, 'columns.md');
  const findings = [0, 2, 4].map((start): Finding => {
    const span = { uri: 'main.dsys', start, end: start + 3 };
    return { code: 'DS1003', severity: 'error', span, message: `at ${start}` };
  });
  const findingsOf: FindingsOf = () => new Map([['main.dsys', findings]]);
  const expected = [
    '# Columns',
    '```dsys',
    'abcdefgh',
    '// error DS1003: at 0',
    '//^^^ error DS1003: at 2',
    '//  ^^^ error DS1003: at 4',
    '```',
  ];
  try {
    writeFileSync(path, ['# Columns', '```dsys', 'abcdefgh', '```'].join('\n'));
    for (const _ of ['written', 'written again']) {
      updateFixtures(path, findingsOf);
      expect(readFileSync(path, 'utf8').split('\n')).toEqual(expected);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});
