import { expect, it, vi } from 'vitest';
import type { Audit } from '../../../src/tools/audit/audit.ts';
import { auditChanges, type DataFile } from '../../../src/tools/audit/diff/audits.ts';
import { apart, library, set } from '../../tools/audit/manifests.ts';

// Each version words every statement differently, and all statements of one version read the same.
vi.mock(import('../../../src/tools/audit/audit.ts'), async (importOriginal) => {
  const original = await importOriginal();
  const audit: typeof original.audit = (files, ...rest): Audit => {
    const result = original.audit(files, ...rest);
    const text = `reworded in \`${files[0]?.uri}\``;
    return {
      ...result,
      statements: result.statements.map((each) => (each.kind === 'accepted' ? { ...each, text, openText: text } : { ...each, text })),
    };
  };
  return { ...original, audit };
});

function changesOf(old: string, now: string): string[] {
  const filesOf = (uri: string, text: string): DataFile[] => [{ uri, path: 'db.yaml', text }];
  const { changes } = auditChanges({ old: filesOf('old', old), now: filesOf('now', now) }, library);
  return changes.filter(({ kind }) => kind === 'coverage').map(({ effect, about }) => `${effect}: ${about}`);
}

function withSettings(...names: string[]): string {
  const env = names.map((name) => `{ name: ${name}, value: "true" }`);
  return set({ spec: apart }).replace('name: main', `env: [${env}], $&`);
}

it('matches the statements of audits by topic, however they are worded', () => {
  const [none, one, two] = [
    withSettings(),
    withSettings('ETCD_UNSAFE_NO_FSYNC'),
    withSettings('ETCD_UNSAFE_NO_FSYNC', 'ETCD_FORCE_NEW_CLUSTER'),
  ];
  expect(changesOf(one, one)).toEqual([]);
  expect(changesOf(two, one)).toEqual([]);
  expect(changesOf(one, two)).toEqual(['worse: db,ETCD_UNSAFE_NO_FSYNC,ETCD_FORCE_NEW_CLUSTER']);
  expect(changesOf(one, none)).toEqual(['better: db,ETCD_UNSAFE_NO_FSYNC']);
});
