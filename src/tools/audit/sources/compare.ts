import { getOrInsert } from '../../../base/get-or-insert.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { listed } from '../../../base/units.ts';
import { type Finding, type Fix, fixedFinding, type Severities } from '../../../findings/finding.ts';
import { type GapId, gapId } from '../../../findings/gap-names.ts';
import { distinct, type Statement } from '../../../findings/statement.ts';
import type { CheckedFile } from '../../../language/frontend/check-file.ts';
import { expand } from '../../../language/model/expand/expand.ts';
import { hasSources } from '../../../language/model/sources.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { CheckReport } from '../../../pipeline/api.ts';
import { checkSystem, languageFindings, reportOf, soundSystems } from '../../../pipeline/check.ts';
import { summaryOf } from '../../../pipeline/summary.ts';
import type { SourceFacts } from '../facts.ts';
import { missingCalls } from './calls.ts';
import type { SourceInventory } from './inventory.ts';
import { groupsOf, type ModelPart, partsBehind } from './reliance.ts';
import { deployedVariants, placementLimits, substitutionsOf } from './substitute.ts';
import { type Difference, type Substitution, withGroupSize } from './substitution.ts';
import { blamed, callFinding, differenceFinding, unmatchedFinding } from './words.ts';

/*
 * Judges the goals of a model on the facts of its sources. The facts replace the model's values in its checked code, and the ordinary
 * checks run on the result. To find the cause of a problem, the sources are given back the model's values, one at a time.
 */

export interface CompareOptions {
  readonly effort?: number | undefined;
  readonly severities?: Severities | undefined;
}

export interface ModelAudit {
  readonly findings: readonly Finding[];
  readonly statements: readonly Statement[];
  /** The workloads and resources whose facts went into a check. */
  readonly judged: readonly SourceFacts[];
  /** Whether each source was found, and has all the facts that the model needs. */
  readonly isComplete: boolean;
}

/** The most sources that are tried as the cause of one system's problems. */
const maxSuspects = 12;

export function auditModel(file: CheckedFile, inventory: SourceInventory, options: CompareOptions = {}): ModelAudit {
  const sound = new Set(soundSystems(file));
  const audits = file.systems.map((code): ModelAudit => {
    const { system, findings } = sound.has(code) ? expand(code) : { system: null, findings: [] };
    const skipped = (text: string): ModelAudit => ({
      findings: findings.filter(({ severity }) => severity === 'error').map(fixedFinding),
      statements: [gapOf(code, gapId('uncompared-model', [code.name]), text)],
      judged: [],
      isComplete: system !== null,
    });
    if (!system) return skipped('its sources, until its errors are fixed');
    return hasSources(system)
      ? new Comparison(file, code, system, inventory, options).audit()
      : skipped('its goals, because it has no `source`');
  });
  const empty: Statement = {
    kind: 'not-checked',
    gap: gapId('uncompared-model'),
    text: 'the model, because it has no `system`',
    subject: null,
    span: { uri: file.uri, start: 0, end: 0 },
    lacksVerdict: true,
  };
  return {
    findings: [...languageFindings(file).filter(({ severity }) => severity === 'error'), ...audits.flatMap(({ findings }) => findings)],
    statements: audits.length === 0 ? [empty] : audits.flatMap(({ statements }) => statements),
    judged: audits.flatMap(({ judged }) => judged),
    isComplete: audits.every(({ isComplete }) => isComplete),
  };
}

function gapOf({ name, nameSpan }: SystemCode, gap: GapId, text: string): Statement {
  return { kind: 'not-checked', gap, text: `for \`${name}\`, ${text}`, subject: null, span: nameSpan, lacksVerdict: true };
}

/** The same for one problem under different facts. */
function problemKey({ code, severity, service, deployment, faultModel, outcome, span }: Finding): string {
  return `${code} ${severity} ${service} ${deployment} ${faultModel} ${outcome} ${span.start}`;
}

function isProblem({ severity }: Finding): boolean {
  return severity === 'error' || severity === 'warning';
}

class Comparison {
  private readonly substitutions: readonly Substitution[];
  private readonly without = new Map<Substitution | null, ReadonlySet<string>>();

  constructor(
    private readonly file: CheckedFile,
    private readonly code: SystemCode,
    private readonly system: System,
    private readonly inventory: SourceInventory,
    private readonly options: CompareOptions,
  ) {
    this.substitutions = substitutionsOf(code, system, inventory);
  }

  audit(): ModelAudit {
    const { code, system, substitutions, inventory } = this;
    const { variants, isComplete } = deployedVariants(code, substitutions);
    const reports = variants.map((variant) => this.check(variant));
    const problems = uniqueBy(
      reports.flatMap(({ findings }) =>
        findings.filter((finding) => isProblem(finding) && (finding.service || !this.isMissing(finding.deployment))),
      ),
      problemKey,
    ).filter((problem) => !this.isArtifact(problem));
    const causes = problems.map((problem) => ({ problem, cause: this.causeOf(problem) }));
    const harmless = substitutions.filter((each) => !causes.some(({ cause }) => cause?.source === each));
    const findings = [
      ...substitutions.flatMap((each) => each.unmatched.map((source) => unmatchedFinding(each, source, inventory))),
      ...causes.map(({ problem, cause }) => {
        const [first, ...others] = cause?.source.differences ?? [];
        if (!cause || !first) return problem;
        return blamed(problem, [first, ...others], cause.isEnough, cause.isEnough ? this.infrastructureFixes(cause.source) : []);
      }),
      ...missingCalls(system, substitutions, inventory).map(callFinding),
      ...harmless.flatMap((source) =>
        source.differences.filter(({ kind }) => kind !== 'gone').map((each) => differenceFinding(each, this.modelFixes(source, each))),
      ),
    ];
    const hasErrors = findings.some(({ severity }) => severity === 'error');
    return {
      findings: findings.map(fixedFinding),
      statements: this.statementsOf(reports, isComplete).filter(({ kind }) => !hasErrors || (kind !== 'holds' && kind !== 'assumed')),
      judged: substitutions.flatMap(({ facts, doubts }) => (doubts.length === 0 ? facts : [])),
      isComplete: isComplete && substitutions.every(({ doubts, unmatched }) => doubts.length + unmatched.length === 0),
    };
  }

  private check(code: SystemCode): CheckReport {
    const { effort, severities } = this.options;
    const checked = checkSystem(code, { effort, fixes: false });
    const findings = checked.findings.filter((finding) => !this.isEmptiedBudget(finding));
    return reportOf(this.file.uri, this.file.text, [], [{ ...checked, findings }], severities);
  }

  /** A budget that selects nothing is an error, but not if only one of the possible placements leaves its zone empty. */
  private isEmptiedBudget(finding: Finding): boolean {
    if (finding.code !== 'DS2107') return false;
    const written = checkSystem(this.code, { effort: this.options.effort, fixes: false });
    return !written.findings.some((each) => problemKey(each) === problemKey(finding));
  }

  private problemsOf(variants: readonly SystemCode[]): ReadonlySet<string> {
    return new Set(variants.flatMap((variant) => this.check(variant).findings.filter(isProblem).map(problemKey)));
  }

  /** The problems that remain if one source has the model's values. With null, all of them do. */
  private problemsWithout(source: Substitution | null): ReadonlySet<string> {
    const others = this.substitutions.filter((each) => source !== null && each !== source);
    return getOrInsert(this.without, source, () => this.problemsOf(deployedVariants(this.code, others).variants));
  }

  /** A deployment whose source is missing stays in the system, but nothing can be said about it. */
  private isMissing(deployment: string | undefined): boolean {
    const members = this.system.deployments.find(({ called }) => called === deployment)?.members ?? [];
    const groups = groupsOf(this.system, members);
    return this.substitutions.some(({ part, unmatched }) => unmatched.length > 0 && groups.includes(part));
  }

  /** The worst placement can leave a zone empty, for example. A warning about that is no advice on how to write the model. */
  private isArtifact(finding: Finding): boolean {
    const { severity, outcome, service } = finding;
    return severity === 'warning' && !outcome && !service && !this.problemsWithout(null).has(problemKey(finding));
  }

  private causeOf(problem: Finding): { readonly source: Substitution; readonly isEnough: boolean } | undefined {
    const key = problemKey(problem);
    const different = this.substitutions.filter(({ differences }) => differences.length > 0);
    if (different.length === 0 || this.problemsWithout(null).has(key)) return undefined;
    const subject = this.subjectOf(problem);
    const behind = subject && partsBehind(this.system, subject, 'all');
    const suspects = different.filter(({ part }) => !behind || behind.has(part));
    const source = suspects.slice(0, maxSuspects).find((each) => !this.problemsWithout(each).has(key));
    if (source) return { source, isEnough: true };
    const likely = suspects.find(({ differences }) => differences.some((each) => each.kind !== 'count' || each.deployed < each.modeled));
    return likely && { source: likely, isEnough: false };
  }

  private subjectOf({ service, deployment }: Finding): ModelPart | undefined {
    const named = this.system.services.find(({ name }) => name === service);
    if (named) return `service ${named.index}`;
    const run = this.system.deployments.find(({ called }) => called === deployment);
    return run && `deployment ${run.index}`;
  }

  /** The model's number of replicas, if that is the only difference and the result has no problem that it doesn't have today. */
  private infrastructureFixes(source: Substitution): readonly Fix[] {
    const [difference, other] = source.differences;
    if (other || difference?.kind !== 'count' || difference.countedBy !== 'replicas' || difference.signs) return [];
    const { modeled, at } = difference;
    const raised = this.inventory.withCount(source.facts[0] as SourceFacts, modeled);
    if (!raised) return [];
    const substitutions = substitutionsOf(this.code, this.system, raised);
    const { variants, isComplete } = deployedVariants(this.code, substitutions);
    const remaining = this.problemsWithout(source);
    if (!isComplete || [...this.problemsOf(variants)].some((key) => !remaining.has(key))) return [];
    return [{ title: `Set \`replicas: ${modeled}\``, edits: [{ span: at, text: String(modeled) }], preferred: true }];
  }

  private modelFixes({ name, part }: Substitution, difference: Difference): readonly Fix[] {
    const group = this.system.groups.find(({ index }) => part === `group ${index}`);
    if (difference.kind !== 'count' || difference.signs || !group?.sizeIsLiteral) return [];
    const known = this.problemsWithout(null);
    if ([...this.problemsOf([withGroupSize(this.code, name, difference.deployed)])].some((key) => !known.has(key))) return [];
    const edits = [{ span: difference.modelAt, text: String(difference.deployed) }];
    return [{ title: `Change the model to \`${name}[${difference.deployed}]\``, edits, preferred: true }];
  }

  /** A claim stands if it holds under every placement, and if all the facts behind it are known. */
  private statementsOf(reports: readonly CheckReport[], isComplete: boolean): readonly Statement[] {
    const { code, system, substitutions } = this;
    const summaries = reports.map((report) => summaryOf(report, { scenarios: 'apart', hasComparedSources: true }));
    const unknown = substitutions.filter(({ doubts, unmatched }) => doubts.length + unmatched.length > 0);
    // Requests and links connect parts that don't need each other.
    const isEntangled = system.traffic !== undefined || !system.network.complete;
    const usersOf = (part: ModelPart): readonly string[] =>
      system.services
        .filter(({ index, external }) => external === null && (isEntangled || partsBehind(system, `service ${index}`, 'all').has(part)))
        .map(({ name }) => name);
    const open = new Set(unknown.flatMap(({ part }) => usersOf(part)));
    const stands = (claim: Statement): boolean =>
      isComplete &&
      (claim.service === undefined ? unknown.length === 0 : !open.has(claim.service)) &&
      summaries.every((all) =>
        all.some(({ kind, service, text }) => kind === 'holds' && (service ?? text) === (claim.service ?? claim.text)),
      );
    const missing = new Set(system.deployments.map(({ called }) => called).filter((called) => this.isMissing(called)));
    const gaps = unknown.flatMap(({ name, part, doubts }) => {
      const goals = usersOf(part).length > 0 ? `the goals of ${listed(usersOf(part))}` : 'its goals';
      const gap = gapId('doubtful-source', [code.name, name]);
      return [...new Set(doubts)].map((doubt) => gapOf(code, gap, `${goals} with the real \`${name}\`, because ${doubt}`));
    });
    const tooMany = `some placements, because its sources allow more than ${placementLimits.checked} or can use more than 7 zones`;
    return distinct([
      ...(summaries[0] ?? []).filter((each) => each.kind === 'holds' && stands(each)),
      ...summaries.flat().filter(({ kind, risk }) => kind !== 'holds' && kind !== 'breaks' && !missing.has(risk?.deployment ?? '')),
      ...this.assumptions(),
      ...gaps,
      ...(isComplete ? [] : [gapOf(code, gapId('too-many-placements', [code.name]), tooMany)]),
    ]);
  }

  private assumptions(): readonly Statement[] {
    const { code, system, substitutions } = this;
    const assumed = (text: string): Statement => ({ kind: 'assumed', text, subject: code.name, span: code.nameSpan });
    const zones = [...new Set(substitutions.flatMap(({ assumedZones }) => assumedZones))].flatMap((zone) => system.zones[zone]?.name ?? []);
    const unsourced = [
      ...system.groups.filter(({ attributes }) => attributes.source === undefined),
      ...(system.backups ?? []).filter(({ source }) => source === undefined),
    ].map(({ name }) => name);
    return [
      ...(zones.length > 0 ? [assumed(`the pods can use machines in the availability zones ${listed(zones, zones.length)}`)] : []),
      ...(unsourced.length > 0 ? [assumed(`the model is right about ${listed(unsourced)}, for which it names no \`source\``)] : []),
      ...substitutions
        .filter(({ unreadSettings }) => unreadSettings.length > 0)
        .map(({ name, unreadSettings }) =>
          assumed(`the model is right about ${listed(unreadSettings)} of \`${name}\`, which the input doesn't show`),
        ),
    ];
  }
}
