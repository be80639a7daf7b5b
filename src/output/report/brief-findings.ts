import { uniqueBy } from '../../base/unique-by.ts';
import { findFact } from '../../findings/explanation/explanation.ts';
import type { Finding, Fix } from '../../findings/finding.ts';
import { amendFinding, withAsides } from '../../findings/finding.ts';
import { rankFixes } from '../../findings/words/findings.ts';
import { spanKey } from '../../language/model/span-key.ts';

const maxFixes = 3;

/** The findings as the terminal shows them without `--verbose`: one for each cause, and those of services first. */
export function briefFindings(findings: readonly Finding[]): Finding[] {
  const brief = [...Map.groupBy(forEditor(findings), remedyOf).values()].map(joinFacts);
  return brief.sort((a, b) => Number(isServiceError(b)) - Number(isServiceError(a)));
}

/** One error for each cause. Fixes play no part, because an editor gets them later. */
export function forEditor(findings: readonly Finding[]): Finding[] {
  const overloaded = findOverloaded(findings);
  return [...Map.groupBy(findings, (finding) => causeOf(finding, overloaded)).values()].map(merged);
}

/** The findings that the editor shows as this one. */
export function listMergedWith(shown: Finding, findings: readonly Finding[]): Finding[] {
  const overloaded = findOverloaded(findings);
  const cause = causeOf(shown, overloaded);
  return findings.filter((finding) => causeOf(finding, overloaded) === cause);
}

function findOverloaded(findings: readonly Finding[]): Set<string> {
  return new Set(findings.flatMap(({ explanation }) => findFact(explanation?.facts ?? [], 'overload')?.names ?? []));
}

/** Whether the subject is overloaded, or its last alternative is. */
function followsFromOverload({ explanation }: Finding, overloaded: ReadonlySet<string>): boolean {
  const lacking = findFact(explanation?.asides ?? [], 'also-lacks')?.names ?? [];
  return explanation?.outcome.kind === 'overloaded' || lacking.some((name) => overloaded.has(name));
}

/** Harms with the same subject, outcome and fix are one mistake. */
function remedyOf(finding: Finding): Finding | string {
  const { explanation, span, severity, faultModel } = finding;
  const [fix] = rankFixes(finding);
  return explanation && fix ? JSON.stringify([spanKey(span), severity, faultModel, explanation.outcome, fix.title]) : finding;
}

function joinFacts(group: readonly Finding[]): Finding {
  const [first, ...others] = group as [Finding, ...Finding[]];
  if (first.explanation === undefined) return first;
  const told = new Set(first.explanation.facts.map(({ kind }) => kind));
  const further = others
    .flatMap(({ explanation }) => explanation?.facts.slice(-1) ?? [])
    .filter(({ kind }) => kind === 'authored' || !told.has(kind));
  return withAsides(first, further);
}

function isServiceError({ service, severity }: Finding): boolean {
  return service !== undefined && severity === 'error';
}

/** The stops after one failure have one cause, and so have its overloads, and one broken requirement under several fault models. */
function causeOf(finding: Finding, overloaded: ReadonlySet<string>): Finding | string {
  const { operatedIn, severity, code, outcomes, witness, faultModel, span, requirementIndex } = finding;
  if (code === 'DS3005' && severity === 'error' && witness)
    return JSON.stringify([faultModel, witness, finding.explanation?.trigger.lines?.map((line) => spanKey(line.span))]);
  if (operatedIn === undefined || severity !== 'error' || code === 'DS3906') return finding;
  const { facts = [], trigger } = finding.explanation ?? {};
  const isAlwaysFull = code === 'DS3901' && trigger?.faults.length === 0 && facts.at(-1)?.kind === 'link-load';
  if (isAlwaysFull) return JSON.stringify([operatedIn, facts]);
  if (outcomes?.join() === 'stops' && faultModel !== undefined && witness?.kind === 'fault-set') {
    const { left: _, ...faults } = witness;
    return JSON.stringify([operatedIn, faultModel, faults, followsFromOverload(finding, overloaded)]);
  }
  return requirementIndex === undefined ? finding : `${spanKey(span)} ${requirementIndex}`;
}

function subjectOf({ service, deployment, caller }: Finding): string {
  return service ?? deployment ?? caller ?? '';
}

function merged(group: readonly Finding[]): Finding {
  const rankOf = ({ service, sharedRank = 0 }: Finding): number => (service === undefined ? -Infinity : sharedRank);
  const leader = group.reduce((best, next) => (rankOf(next) > rankOf(best) ? next : best));
  if (group.length === 1) return leader;
  const others = group.filter((each) => each !== leader);
  const names = new Set(group.flatMap((each) => [subjectOf(each), ...(each.affected ?? [])]));
  names.delete(subjectOf(leader));
  const models = [...new Set(others.flatMap(({ faultModel }) => (faultModel === leader.faultModel ? [] : (faultModel ?? []))))];
  const kept = {
    ...withAsides(leader, models.length > 0 ? [{ kind: 'other-models', names: models, isMet: false }] : []),
    affected: [...names],
  };
  // Each part needs a fix of its own, so the alternatives for one of them would mislead.
  const firsts = uniqueBy(
    [leader, ...others].flatMap((each) => each.fixes?.slice(0, 1).map((fix) => ({ fix, owner: subjectOf(each) })) ?? []),
    ({ fix }) => fix.title,
  );
  if (firsts.length <= 1 || !leader.fixes?.length || leader.code === 'DS3005') return kept;
  // What the headline isn't about gets one fix.
  const partial = uniqueBy(firsts, (each) => (each.owner === subjectOf(leader) ? each : each.owner))
    .slice(0, maxFixes)
    .map(({ fix, owner }): Fix => ({ ...fix, title: `For \`${owner}\`: ${fix.title}`, isPartial: true }));
  return amendFinding(kept, { fixes: partial, help: undefined });
}

const maxRepeats = 3;

/** After three harms with one code and cause, only the places of the others matter. */
export function foldRepeats(findings: readonly Finding[]): { readonly shown: Finding[]; readonly folded: Finding[][] } {
  const keyOf = (finding: Finding): Finding | string => {
    const cause = finding.explanation?.facts.at(-1);
    return cause ? JSON.stringify([finding.code, finding.severity, finding.outcomes, { ...cause, span: null }]) : finding;
  };
  const folded = [...Map.groupBy(findings, keyOf).values()].map((group) => group.slice(maxRepeats)).filter(({ length }) => length > 1);
  const hidden = new Set(folded.flat());
  return { shown: findings.filter((finding) => !hidden.has(finding)), folded };
}
