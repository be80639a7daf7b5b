import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { AuditInput } from '../../../src/tools/audit/cli/audit-input.ts';

test('a listing in a folder is reported as skipped, unless it is named or only quoted in a README', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-audit-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const listing = `Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address    Load       Tokens  Owns (effective)  Host ID                               Rack
DN  10.0.0.3   1.2 GiB    16      100.0%            11111111-1111-1111-1111-111111111113  us-east-1c
`;
  const files = { 'a.yaml': 'kind: Namespace', 'status.txt': listing, 'README.txt': listing, 'README.md': listing, 'notes.txt': 'Hello.' };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  expect(new AuditInput([folder]).skippedListings().map((uri) => basename(uri))).toEqual(['status.txt']);
  expect(new AuditInput([folder, join(folder, 'status.txt')]).skippedListings()).toEqual([]);
});
