/* Compares files that dsys can't judge, such as Helm values and patches. */

import { parseAllDocuments } from 'yaml';
import { inBoth, type Versions } from '../../../base/versions.ts';
import { paired, type Uncompared } from '../../../pipeline/diff/change.ts';
import { isRemote } from '../kubernetes/kustomization.ts';
import { dig, entriesOf, itemsOf, textOf } from '../kubernetes/values.ts';
import { linesOf, mayHarm, type Suspicion } from './unjudged-settings.ts';
import { differsInCode } from './unread-code.ts';

interface Place {
  readonly uri: string;
  readonly path: string;
}

/** The text of a missing version is empty. */
export type EditedFile = Place & Versions<string>;

export function editedFiles(files: Versions<readonly (Place & { readonly text: string })[]>): readonly EditedFile[] {
  const { pairs, added, deleted } = paired(files, [({ path }) => path]);
  return [
    ...pairs.flatMap(({ old, now: { uri, path, text } }) => (old.text === text ? [] : { uri, path, old: old.text, now: text })),
    ...added.map(({ uri, path, text }) => ({ uri, path, old: '', now: text })),
    ...deleted.map(({ uri, path, text }) => ({ uri, path, old: text, now: '' })),
  ];
}

export function uncomparedFile(file: EditedFile, subject: string, suspicion: Suspicion): Uncompared {
  return { subject, fields: [], ...(mayFileHarm(file, suspicion) && { openIn: file.uri }) };
}

export function mayFileHarm(file: EditedFile, suspicion: Suspicion): boolean {
  const { old, now } = inBoth(file, (text) => documentsOf(file.path, text));
  if (!old || !now) return suspicion === 'all' ? differsInCode(file) : mayHarm({ ...inBoth(file, linesOf), name: '' }, suspicion);
  const { pairs, added, deleted } = paired({ old, now }, [
    (each) => `${textOf(dig(each, 'kind'))} ${textOf(dig(each, 'metadata', 'name'))}`,
  ]);
  const all = [...pairs, ...added.map((each) => ({ old: {}, now: each })), ...deleted.map((each) => ({ old: each, now: {} }))];
  return all.some((pair) => mayHarm({ ...pair, name: '' }, suspicion));
}

/** Undefined unless the file is plain YAML or JSON. */
function documentsOf(path: string, text: string): readonly unknown[] | undefined {
  if (!/\.(ya?ml|json)$|Kustomization$/i.test(path) || (/\btemplates\//.test(path) && text.includes('{{'))) return undefined;
  const documents = parseAllDocuments(text, { merge: true, uniqueKeys: false, logLevel: 'silent' });
  if (documents.some(({ errors }) => errors.length > 0)) return undefined;
  try {
    return documents.map((document) => effectivePartOf(path, document.toJS() ?? {}));
  } catch {
    // An alias has no anchor, or unfolds too far.
    return undefined;
  }
}

/** A chart's own version changes nothing, and the local files that a kustomization lists are compared by themselves. */
function effectivePartOf(path: string, document: unknown): unknown {
  if (path.endsWith('Chart.yaml')) return { name: dig(document, 'name'), dependencies: dig(document, 'dependencies') };
  if (dig(document, 'kind') === 'CustomResourceDefinition') return {};
  if (!/kustomization(\.ya?ml)?$/i.test(path)) return document;
  const remote = ['resources', 'bases']
    .flatMap((key) => itemsOf(dig(document, key)))
    .map(textOf)
    .filter(isRemote);
  const fields = entriesOf(document).filter(([key]) => !/^(apiVersion|kind|resources|bases)$/.test(key));
  return { ...Object.fromEntries(fields), ...(remote.length > 0 && { resources: remote }) };
}
