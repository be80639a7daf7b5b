import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listed } from '../../../../base/units.ts';
import type { Finding } from '../../../../findings/finding.ts';
import type { Statement } from '../../../../findings/statement.ts';
import type { Library } from '../../../../language/frontend/library.ts';
import { observedCalls } from '../../application/observed.ts';
import type { Audit } from '../../audit.ts';
import { audit } from '../../audit.ts';
import { composeReader } from '../../compose/reader.ts';
import type { SourceFacts } from '../../facts.ts';
import type { InputFile } from '../../input.ts';
import { ConflictError } from '../../input.ts';
import type { Judge } from '../../judge.ts';
import type { ReadOptions } from '../../reader.ts';
import type { AuditInput } from '../audit-input.ts';
import type { AuditEnvironment } from './audit-environment.ts';
import type { Overlay } from './overlays.ts';
import { renderedSuffix } from './render.ts';

/* Audits each environment of a repository by itself. */

export interface EnvironmentAudit extends Audit {
  readonly name: string | null;
}

export function auditEnvironments(
  { environments, files, found }: Pick<AuditInput, 'files' | 'found'> & { readonly environments: readonly AuditEnvironment[] },
  library: Library,
  judge: Judge,
  readOptions: ReadOptions = {},
): readonly EnvironmentAudit[] {
  const graphs = files.filter((file) => observedCalls(file) !== null);
  const audits = ({ name, files: own, unapplied }: AuditEnvironment): readonly EnvironmentAudit[] => {
    const rest = own.filter((file) => !graphs.includes(file));
    if (rest.length === 0 && (name !== null || graphs.length < files.length)) return [];
    const audited = audit([...rest, ...graphs], library, judge, readOptions);
    const result = { ...audited, findings: audited.findings.map(withoutRenderedEdits) };
    const hasVariants =
      result.errors.some((error) => error instanceof ConflictError) && rest.length > 1 && !rest.some(({ isNamed }) => isNamed);
    if (hasVariants) return variantsOf(rest).flatMap((variant) => audits({ ...variant, unapplied }));
    const doubt = 'an overlay, Flux or Argo CD may change it; audit the rendered manifests';
    const facts = (): readonly SourceFacts[] => result.facts().map(({ address, at }) => ({ address, at, doubts: [doubt] }));
    if (unapplied) return [{ ...beforeOverlay(result, unapplied, found), name, facts }];
    return [{ ...result, name }];
  };
  return environments.flatMap(audits);
}

/** What an unapplied overlay can't change. An error in a file that the user asked about stands until rendering refutes it. */
function beforeOverlay(result: Audit, targets: Overlay['targets'], found: ReadonlySet<string>): Audit {
  if (targets.size === 0)
    return { ...result, assessed: [], statements: result.statements.filter(({ kind }) => kind !== 'holds' && kind !== 'assumed') };
  // A cluster's name can be shorter or longer than those of its workloads.
  const isTouched = (name: string): boolean => [...targets].some((each) => each === null || each.includes(name) || name.includes(each));
  const findings = [...result.findings, ...result.replaced].flatMap((finding) => {
    const { deployment, workloads = [], severity, span, notes = [] } = finding;
    const names = [deployment ?? [], workloads].flat();
    if (names.length > 0 && !names.some((name) => isTouched(name.replace(/.*\//, '')))) return finding;
    if (severity !== 'error' || !found.has(span.uri)) return [];
    return { ...finding, notes: [...notes, 'An overlay may change this. To find out, add --render.'] };
  });
  return { ...result, findings, replaced: [], statements: [], assessed: [], applications: [], edges: [] };
}

/** Nobody can edit rendered output, so its fixes become advice. */
export function withoutRenderedEdits(finding: Finding): Finding {
  const { fixes = [], help = '', span } = finding;
  if (
    fixes.length === 0 ||
    ![span, ...fixes.flatMap(({ edits }) => edits.map((edit) => edit.span))].some(({ uri }) => uri.endsWith(encodeURI(renderedSuffix)))
  )
    return finding;
  const advice = fixes.map(({ title, edits }) => {
    const text = edits.length === 1 ? (edits[0]?.text ?? '') : '';
    const lines = text.includes('\n') ? text.replaceAll(text.slice(text.lastIndexOf('\n')), '\n').trimEnd() : '';
    return `${title}, in the chart or overlay${lines ? `:\n${lines}` : '.'}`;
  });
  return { ...finding, fixes: [], help: [help, ...advice].filter(Boolean).join('\n') };
}

/** Files that define one object differently are split at the first level of folders where they differ, or else one by one. */
function variantsOf(files: readonly InputFile[]): readonly AuditEnvironment[] {
  const folderOf = ({ uri }: InputFile): readonly string[] => uri.split('/').slice(0, -1);
  const deepest = files.reduce((most, file) => Math.max(most, folderOf(file).length), 0);
  const levels = Array.from({ length: deepest }, (_, depth) =>
    Map.groupBy(files, (file) =>
      folderOf(file)
        .slice(0, depth + 1)
        .join('/'),
    ),
  );
  const groups =
    levels.find(({ size }) => size > 1) ??
    Map.groupBy(files, (file) => (composeReader.detects(file) ? folderOf(file).join('/') : file.uri));
  return [...groups].map(([uri, own]) => ({ name: relative('.', fileURLToPath(uri)) || '.', files: own }));
}

/** If there are several environments, each statement says to which it applies. */
export function statementsOfAll(audits: readonly EnvironmentAudit[]): readonly Statement[] {
  const speaking = audits.filter(({ statements, findings }) => statements.length + findings.length > 0);
  if (speaking.length < 2) return speaking.flatMap(({ statements }) => statements);
  const all = speaking.flatMap(({ name, statements }) => statements.map((statement) => ({ name, statement })));
  return [...Map.groupBy(all, ({ name, statement }) => (name === null ? statement : `${statement.kind} ${statement.text}`)).values()].map(
    (same) => {
      const { statement } = same[0] as (typeof all)[number];
      const names = [...new Set(same.flatMap(({ name }) => name ?? []))];
      const where = names.length === 0 ? '' : ` (in ${listed(names)})`;
      return { ...statement, text: statement.text + where, briefText: statement.briefText && statement.briefText + where };
    },
  );
}
