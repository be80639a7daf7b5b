import { contains, type Span } from '../../base/source.ts';
import { listed } from '../../base/units.ts';
import { inBoth, type Versions } from '../../base/versions.ts';
import type { Finding, Severities } from '../../findings/finding.ts';
import type { Workspace } from '../../language/frontend/workspace.ts';
import { getDeclaredName } from '../../language/model/alternative.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { isOfSibling } from '../alternative-findings.ts';
import type { CheckReport } from '../api.ts';
import { reportOf } from '../check.ts';
import { isInSystem, isOfOtherSystem } from '../copies/owners.ts';
import { withSeverities } from '../expected-findings.ts';
import { keyOf, systemSummary } from '../summary.ts';
import { type Change, type LocalChange, paired } from './change.ts';
import { propertyChanges } from './declarations.ts';
import { specificationGrowth } from './finding-growth.ts';
import { findingChanges, type KnownFinding, type LeveledFinding } from './findings.ts';
import { type Settings, settingChanges } from './settings.ts';
import { statementChanges } from './statements.ts';
import { declarationLists, nameOfItem, verticesOf } from './system-match.ts';
import { type CheckedVersion, systemChanges } from './systems.ts';

/** One version of a `.dsys` file. */
export interface Specification {
  /** The same for the same file in both versions. */
  readonly path: string;
  readonly report: CheckReport;
  readonly workspace: Workspace;
  /** The protocols that it declares. */
  readonly protocols: readonly ProtocolCode[];
  /** From the `dsys.json` that applies to it. */
  readonly settings: Settings;
}

interface FoundSystem {
  readonly file: Specification;
  readonly code: SystemCode;
  readonly findings: readonly LeveledFinding[];
  /** Null if errors keep it from being expanded. */
  readonly checked: CheckedVersion | null;
}

interface Contents {
  readonly systems: readonly FoundSystem[];
  /** The findings outside all systems. */
  readonly findings: readonly LeveledFinding[];
  readonly protocols: readonly { readonly file: Specification; readonly code: ProtocolCode }[];
}

/** The differences between two sets of files. Systems and protocols may have been renamed, or moved to other files. */
export function specificationChanges(files: Versions<readonly Specification[]>, effort: number): Change[] {
  const contents = inBoth(files, contentsOf);
  const systems = pairedSystems(inBoth(contents, (each) => each.systems));
  const protocols = paired(
    inBoth(contents, (each) => each.protocols),
    [
      ({ file, code }) => `${file.path} ${code.name}`,
      ({ code }) => code.name,
      ({ code }) => `${code.state.map(({ name }) => name).sort()}`,
    ],
  );
  const paths = new Set(files.now.map(({ path }) => path));
  // The declarations of a file with syntax errors may just not have been recognized.
  const unparsable = new Set(files.now.filter(hasLanguageErrors).map(({ path }) => path));
  const deleted = (noun: string, { file, code }: { readonly file: Specification; readonly code: { readonly name: string } }): Change => {
    const how = unparsable.has(file.path)
      ? `can't be read in \`${file.path}\``
      : `was deleted ${paths.has(file.path) ? 'from' : 'with'} \`${file.path}\``;
    return {
      effect: 'worse',
      kind: 'declaration',
      text: `The ${noun} \`${code.name}\` ${how}, so it is no longer checked`,
      system: null,
      span: null,
    };
  };
  const protocolIds = new Map(protocols.pairs.flatMap(({ old, now }, id) => [old, now].map(({ code }) => [code, id] as const)));
  const outside = inBoth(contents, (each) =>
    each.findings.map((found) => {
      const protocol = each.protocols.find(({ code }) => contains(code.span, found.finding.span))?.code;
      return unplaced(found, protocol ? `${protocolIds.get(protocol) ?? protocol.name}` : 'file');
    }),
  );
  const samePath = paired(files, [({ path }) => path]);
  const emptied = samePath.deleted.filter((file) => file.report.systems.length + file.protocols.length === 0 && hasLanguageErrors(file));
  const general: LocalChange[] = [
    ...findingChanges(outside, specificationGrowth),
    ...protocols.pairs.flatMap((pair) => (hasLanguageErrors(pair.now.file) ? [] : propertyChanges(inBoth(pair, ({ code }) => code)))),
    ...[...samePath.pairs, ...systems.pairs.map((pair) => inBoth(pair, ({ file }) => file))].flatMap((pair) =>
      settingChanges(inBoth(pair, ({ settings }) => settings)),
    ),
    ...emptied.map(({ path }): LocalChange => ({ effect: 'worse', kind: 'declaration', text: `\`${path}\` was deleted`, span: null })),
  ];
  return [
    ...systems.pairs.flatMap((pair) => changesOf(pair, effort).map((change) => ({ ...change, system: pair.now.code.name }))),
    ...systems.added.flatMap((now) => additionOf(now).map((change) => ({ ...change, system: now.code.name }))),
    ...systems.deleted.map((old) => deleted('system', old)),
    ...protocols.deleted.map((old) => deleted('protocol', old)),
    ...general.map((change) => ({ ...change, system: null })),
  ];
}

function hasLanguageErrors({ report }: Specification): boolean {
  return report.ownFindings.some(({ code, severity }) => severity === 'error' && /^DS[01]/.test(code));
}

function contentsOf(files: readonly Specification[]): Contents {
  const [systems, outside]: [FoundSystem[], LeveledFinding[]] = [[], []];
  for (const file of files) {
    const { report } = file;
    const all = leveledFindings(report, file.settings.severity ?? {});
    const owned = new Set<LeveledFinding>();
    for (const each of report.systems) {
      const { code, system } = each;
      const own = new Set(each.findings.map(keyOf));
      const findings = all.filter(
        ({ finding }) =>
          (own.has(keyOf(finding)) && !isOfOtherSystem(code, finding)) ||
          (isInSystem(code, finding) && !isOfSibling(report, each, finding)),
      );
      for (const found of findings) owned.add(found);
      const checked = system && {
        code,
        system,
        textOf: ({ uri, start, end }: Span): string => file.workspace.text(uri)?.slice(start, end) ?? '',
        findings,
        statements: systemSummary(report, each, { scenarios: 'apart' }),
      };
      systems.push({ file, code, findings, checked });
    }
    outside.push(...all.filter((found) => !owned.has(found)));
  }
  return { systems, findings: outside, protocols: files.flatMap((file) => file.protocols.map((code) => ({ file, code }))) };
}

/** All findings of a file, including those that its report merges or that `dsys.json` turns off. */
function leveledFindings({ uri, text, ownFindings, systems }: CheckReport, severities: Severities): LeveledFinding[] {
  // A report merges findings by `sharedCause`, so that is hidden from it under another key.
  const apart = systems.map(({ code, system, caveats, services, leftOpen, runnable, findings }) => ({
    ...{ code, system, caveats, services, leftOpen, runnable, cards: [] },
    findings: findings.map(({ sharedCause, ...finding }) => ({ ...finding, cause: sharedCause })),
  }));
  return reportOf(uri, text, ownFindings, apart).findings.map(({ cause, ...rest }: Finding & { readonly cause?: string }) => {
    const finding = cause === undefined ? rest : { ...rest, sharedCause: cause };
    return { finding, level: withSeverities([finding], severities)[0]?.severity ?? 'off' };
  });
}

function pairedSystems(systems: Versions<readonly FoundSystem[]>) {
  const shapeIn = ({ checked }: FoundSystem, kinds: readonly string[]): string | null => {
    const vertices = checked && [...verticesOf(checked).keys()].filter(({ kind }) => kinds.includes(kind));
    return vertices && `${vertices.map(({ kind, label, edges }) => `${kind} ${label} ${edges.map(([name]) => name).sort()}`).sort()}`;
  };
  const shapeOf = (system: FoundSystem): string | null => shapeIn(system, declarationLists);
  const namesOf = ({ checked }: FoundSystem): string | null =>
    checked && `${declarationLists.map((list) => checked.system[list].map(nameOfItem).sort())}`;
  return paired(systems, [
    ({ file, code }) => `${file.path} ${code.name}`,
    (each) => `${each.code.name} ${shapeOf(each)}`,
    ({ code }) => code.name,
    // A protocol has become an alternative, or the only one.
    ({ file, code }) => `${file.path} ${getDeclaredName(code)} ${code.runs.map(({ product, protocol }) => product ?? protocol)}`,
    (each) => each.checked && `${shapeOf(each)} ${namesOf(each)}`,
    shapeOf,
    (each) => shapeIn(each, ['zones', 'groups', 'deployments', 'services', 'faultModels']),
    namesOf,
    ({ file }) => file.path,
  ]);
}

function unplaced(found: LeveledFinding, subject: string): KnownFinding {
  return { ...found, subject, faults: null };
}

function changesOf({ old, now }: Versions<FoundSystem>, effort: number): LocalChange[] {
  if (old.checked && now.checked) return systemChanges({ old: old.checked, now: now.checked }, effort);
  const { name, nameSpan: span } = now.code;
  const findings = inBoth({ old, now }, (each) => each.findings.map((found) => unplaced(found, 'system')));
  const added = findingChanges(findings, specificationGrowth).filter(({ effect }) => effect === 'worse');
  if (now.checked === null)
    return [{ effect: 'worse', kind: 'survival', text: `\`${name}\` can't be checked until its errors are fixed`, span }, ...added];
  const text = `\`${name}\` can be checked again. Its old version had errors, so the two can't be compared`;
  return [{ effect: 'neutral', kind: 'coverage', text, span }, ...added, ...gapsOf(now)];
}

function gapsOf({ checked }: FoundSystem): LocalChange[] {
  return statementChanges({ old: [], now: checked?.statements ?? [] }, () => false, []);
}

function additionOf(now: FoundSystem): LocalChange[] {
  const { name, nameSpan: span, services } = now.code;
  const names = services.filter(({ external }) => external === null).map((service) => service.name);
  return [
    {
      effect: 'neutral',
      kind: 'declaration',
      text: `The system \`${name}\` is new${names.length > 0 ? `, with ${listed(names)}` : ''}`,
      span,
    },
    ...findingChanges({ old: [], now: now.findings.map((found) => unplaced(found, 'system')) }, specificationGrowth),
    ...gapsOf(now),
  ];
}
