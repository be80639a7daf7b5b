import { severitiesFor } from '../../../../apps/api/configuration.ts';
import { collectFiles, readImported, readNamed } from '../../../../apps/api/files.ts';
import { uniqueBy } from '../../../../base/unique-by.ts';
import type { Finding } from '../../../../findings/finding.ts';
import { distinct, type Statement } from '../../../../findings/statement.ts';
import { headlineOf, tell } from '../../../../findings/words/findings.ts';
import type { CheckedFile } from '../../../../language/frontend/check-file.ts';
import type { Library } from '../../../../language/frontend/library.ts';
import { Workspace } from '../../../../language/frontend/workspace.ts';
import { expand } from '../../../../language/model/expand/expand.ts';
import { addressesOf, sourcesOf } from '../../../../language/model/sources.ts';
import { canonicalUri } from '../../../../language/project/read-file.ts';
import type { Sources } from '../../../../output/report/sources.ts';
import { thorough } from '../../../../pipeline/api.ts';
import { soundSystems } from '../../../../pipeline/check.ts';
import { auditModel } from '../../sources/compare.ts';
import { SourceInventory, withoutNamespace } from '../../sources/inventory.ts';
import type { AuditInput } from '../audit-input.ts';
import { type EnvironmentAudit, withoutRenderedEdits } from './environments.ts';

/* Audits the models on the command line against each environment that has some of their sources. */

export interface ModelAudits {
  readonly uris: readonly string[];
  readonly findings: readonly Finding[];
  readonly statements: readonly Statement[];
  /** The texts of the models and of the input. */
  readonly sources: Sources;
  /** Whether the audit only left something open because it didn't know what a workload or replica is for. */
  answers(statement: Statement): boolean;
}

interface Environment {
  readonly name: string | null;
  readonly inventory: SourceInventory;
}

export interface Models {
  /** Whether one of them names this address as a source. */
  isModeled(address: string): boolean;
  audit(audits: readonly EnvironmentAudit[], input: AuditInput): ModelAudits;
}

export function modelsAt(paths: readonly string[], library: Library): Models {
  const workspace = new Workspace({ readText: readImported, canonicalUri, library });
  const uris = collectFiles(paths);
  for (const uri of uris) workspace.setText(uri, readNamed(uri));
  const addresses = new Set(uris.flatMap((uri) => addressesIn(workspace.check(uri))));
  const inAnyNamespace = new Set([...addresses].map(withoutNamespace));
  return {
    isModeled: (address) => addresses.has(address) || addresses.has(withoutNamespace(address)) || inAnyNamespace.has(address),
    audit: (audits, input) => auditModels(workspace, uris, audits, input),
  };
}

function auditModels(workspace: Workspace, uris: readonly string[], audits: readonly EnvironmentAudit[], input: AuditInput): ModelAudits {
  const results = uris.flatMap((uri) => {
    const file = workspace.check(uri);
    const options = { effort: thorough, severities: severitiesFor(uri) };
    return environmentsFor(file, audits).map(({ name, inventory }) => ({ name, ...auditModel(file, inventory, options) }));
  });
  const findings = results.flatMap(({ name, findings: own }) =>
    own.map((finding) => (name === null ? finding : placeInEnvironment(finding, name))),
  );
  const judged = new Set(results.flatMap((each) => each.judged).map(({ address }) => address));
  return {
    uris,
    findings: uniqueBy(findings, ({ span, message }) => `${span.uri} ${span.start} ${message}`).map(withoutRenderedEdits),
    statements: distinct(results.flatMap(({ name, statements }) => statements.map((each) => inEnvironment(each, name)))),
    sources: { ...input.sources, textOf: (uri) => input.sources.textOf(uri) ?? workspace.text(uri) },
    answers: ({ topic }) => topic?.name === 'read-replica' && topic.subjects.every((address) => judged.has(address)),
  };
}

function inEnvironment(statement: Statement, name: string | null): Statement {
  if (name === null) return statement;
  const { text, briefText } = statement;
  return { ...statement, text: `${text} (in \`${name}\`)`, ...(briefText && { briefText: `${briefText} (in \`${name}\`)` }) };
}

export function addressesIn(file: CheckedFile): readonly string[] {
  const systems = soundSystems(file).flatMap((code) => expand(code).system ?? []);
  return systems.flatMap(sourcesOf).flatMap(addressesOf);
}

/** Charts and overlays that define different sources are parts of one environment. Otherwise, each is one, together with the loose files. */
export function environmentsFor(file: CheckedFile, audits: readonly EnvironmentAudit[]): readonly Environment[] {
  const addresses = addressesIn(file);
  const named = audits.flatMap(({ name, facts }) => (name === null ? [] : { name, inventory: new SourceInventory(facts()) }));
  const having = (address: string): readonly Environment[] => named.filter(({ inventory }) => inventory.matching(address).length > 0);
  if (addresses.every((address) => having(address).length < 2))
    return [{ name: null, inventory: new SourceInventory(audits.flatMap(({ facts }) => facts())) }];
  const loose = audits.flatMap(({ name, facts }) => (name === null ? facts() : []));
  return [...new Set(addresses.flatMap(having))].map(({ name, inventory }) => ({
    name,
    inventory: new SourceInventory([...inventory.all, ...loose]),
  }));
}

function placeInEnvironment(finding: Finding, environment: string): Finding {
  if (!finding.explanation) return { ...finding, message: `${headlineOf(finding)} (in \`${environment}\`).` };
  const { explanation, message } = tell({ ...finding.explanation, subject: { ...finding.explanation.subject, environment } });
  return { ...finding, explanation, message };
}
