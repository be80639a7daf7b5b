import { contains, spanNear } from '../../../base/source.ts';
import { formatDuration } from '../../../base/units.ts';
import { certainStop } from '../../../findings/explanation/check-outcomes.ts';
import type { Fact, FactOf } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding, FindingCode, Label, Witness } from '../../../findings/finding.ts';
import { predicateOf } from '../../../findings/outcomes.ts';
import { tell } from '../../../findings/words/findings.ts';
import { joined, onOneLine, toSentence } from '../../../findings/words/grammar.ts';
import type { Requirement } from '../../../language/model/code.ts';
import { displayName, hiddenParameters } from '../../../language/model/product.ts';
import { isMet, nodesOfQuorum } from '../../../language/model/quorum-values.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { isQuorum, nodesOf } from '../../../language/model/value-operations.ts';
import type { QuorumSystem } from '../../../language/model/values.ts';
import { type FaultSet, goneNodes, noFaults } from '../../../theory/quorums/fault-sets.ts';
import { silentNodes } from '../../facts/answering.ts';
import type { Facts } from '../../facts/facts.ts';
import { mentioned, withDependencies } from '../../facts/mentions.ts';
import { explainQuorumLoss } from '../../harms/quorums.ts';
import { explainViolation, listSilent, nameDeployment, nameQuorum } from '../../harms/violation.ts';
import { requirementReplay, stopReplay } from '../../replay/replays.ts';
import { breakingFaults, type RequirementFailure, separateSets } from '../../rules/breaking-faults.ts';
import { type RequirementOutcome, requirementEnvironment } from '../../rules/evaluate.ts';
import { namesNetwork, networkNotes, networkWitness } from '../../rules/network-notes.ts';
import { briefReroute } from '../../rules/whole-network.ts';
import { loadNotes } from '../../wording/capacity-notes.ts';
import { asWritten, namedValues } from '../../wording/expression-text.ts';
import { slowestNotes } from '../../wording/slowest-note.ts';
import { faultSetWitness, quorumsWitness } from '../../wording/witnesses.ts';
import { consequence, deploymentName, faultPhrase, noDelayLimit } from '../../wording/words.ts';
import { nameNetwork } from '../network/words.ts';
import { adviseOnUndecided, haveWeights, helpOf, noQuorumHelp, zonesHelp } from './advice.ts';
import { figuresIn, reportedNumbers } from './reported-numbers.ts';

/**
 * The finding for a violated requirement, without its fixes.
 * @param named the faults for the headline, if not those of the failure.
 */
export function failureFinding(requirement: Requirement, failure: RequirementFailure, facts: Facts, named?: FaultSet): Finding {
  const { system, deployment } = facts;
  const code = codeOf(requirement, failure);
  const faults = breakingFaults(failure, facts);
  // An author's reason is about the comparison, which a split network doesn't get to.
  const reason = failure.isFalse || !failure.network ? requirement.because : null;
  const explained = failure.cause.kind === 'explained' ? failure.cause.refutation.numbers : undefined;
  const help = zonesHelp(requirement, failure, facts) ?? helpOf(requirement, failure, facts);
  return {
    code,
    severity: 'error',
    span: deployment.nameSpan,
    ...tell(explainViolation(requirement, failure, facts, named), labelsOf(requirement, failure, facts)),
    ...consequence(deployment, requirement.outcomes, facts.model),
    requirementKind: requirement.kind,
    requirementIndex: system.protocols[deployment.protocol]?.requirements.indexOf(requirement),
    ...(reason !== null && { why: toSentence(reason.trim().replace(/\.$/, '')) }),
    ...(typeof help === 'string' ? { help } : help),
    source: sourceOf(code, requirement, failure, facts),
    ...(failure.cause.kind === 'no-delay' ? { sharedCause: noDelayLimit(system) } : {}),
    notes: [...formulaNotes(requirement, failure, facts), ...extraNotes(failure, facts), ...failure.remarks],
    witness: witnessOf(failure, faults, facts),
    ...((!deployment.goal || failure.network) && { replay: requirementReplay(requirement, failure, facts) }),
    figures: [
      ...figuresIn(requirement.sentences, facts, failure.cause.kind === 'numbers' ? failure.part : undefined),
      ...Object.values(explained ?? {}),
    ],
    numbers: {
      ...reportedNumbers([requirement], failure.used, facts),
      ...explained,
    },
  };
}

/** The longest requirement, in characters, that a note quotes. */
const maxClauseLength = 80;

function codeOf(requirement: Requirement, { cause, used, transfer }: RequirementFailure): FindingCode {
  if (cause.kind === 'intersect') return 'DS3003';
  if (cause.kind === 'available') return 'DS3004';
  if (cause.kind === 'no-quorum') return 'DS3007';
  if (cause.kind === 'explained') return cause.refutation.code;
  if (cause.kind === 'no-delay') return 'DS3006';
  if (cause.kind === 'cut-off' || namesNetwork(used)) return 'DS3005';
  if (transfer || used.has('delay') || used.has('slow_delay') || used.has('gst')) return 'DS3006';
  return requirement.kind === 'safety' ? 'DS3001' : 'DS3002';
}

/** The part of a requirement that is false. */
function clauseText({ condition, text }: Requirement, part: RequirementFailure['part']): string {
  return onOneLine(part === condition ? text : asWritten(part));
}

/** The violated part of the condition, with its values: the formula that the headline leaves out. */
function formulaNotes(requirement: Requirement, { cause, part, isFalse }: RequirementFailure, facts: Facts): string[] {
  const text = clauseText(requirement, part);
  // The headline says what is missing, and a long formula would only hide that.
  if (!isFalse) return text.length > maxClauseLength ? [] : [`\`${text}\` can't be evaluated for this system, so it counts as not met.`];
  if (cause.kind !== 'numbers') return [];
  // Without the clause, its values mean little, and the author's sentence has already given the numbers.
  if (text.length > maxClauseLength && requirement.sentences.length > 0) return [];
  // The formula would name parameters that users of a product can't set.
  const protocol = facts.system.protocols[facts.deployment.protocol];
  if (protocol && hiddenParameters(protocol).some((name) => mentioned(part, 'parameter').has(name))) return [];
  const values = namedValues(part, requirementEnvironment(facts));
  const clause = text.length <= maxClauseLength ? `The requirement \`${text}\`` : 'The requirement';
  return [`${clause} isn't met${values.length === 0 ? '' : `: ${joined(values)}`}.`];
}

/** If no node of a quorum system is left, the members that are still up but don't count toward it. */
function othersLeft({ loss }: RequirementFailure['cause'] & { readonly kind: 'available' }, { system, deployment }: Facts): number[] {
  if (loss.how !== 'too-few' || loss.left.length > 0) return [];
  const gone = new Set(goneNodes(system, loss.faults));
  return deployment.members.filter((node) => !gone.has(node));
}

function extraNotes(failure: RequirementFailure, facts: Facts): string[] {
  const { cause, used } = failure;
  const { system } = facts;
  const notes: string[] = cause.kind === 'explained' ? [...(cause.refutation.notes ?? [])] : [];
  if (cause.kind === 'no-delay') notes.push(...slowestNotes(facts));
  if (cause.kind === 'available' && !cause.isWeighted && haveWeights(cause.nodes, facts))
    notes.push(`\`${cause.quorum}\` counts nodes, whatever their weights.`);
  const separate = new Set(separateSets(failure, facts).map((set) => faultPhrase(system, set)));
  if (separate.size > 0) {
    notes.push(`The numbers are the worst case of each kind of fault: ${[...separate].join('; ')}.`);
  }
  return [...notes, ...networkNotes(failure, facts), ...loadNotes(used, facts)];
}

/** A label for the requirement without its `because`, which the finding already quotes. */
function ruleLabel({ kind, span, condition }: Requirement): Label {
  return { span: spanNear(span, { end: condition.span.end }), message: `required for ${kind}` };
}

/** The requirement, and the quorums that it is about. */
function labelsOf(requirement: Requirement, failure: RequirementFailure, facts: Facts): Label[] {
  const labels = facts.deployment.goal ? [] : [ruleLabel(requirement)];
  for (const quorum of facts.deployment.quorums) {
    if (quorumsAtFault(failure).includes(quorum.name)) {
      labels.push({ span: quorum.span, message: `the quorums of \`${quorum.name}\`` });
    }
  }
  return labels;
}

function quorumsAtFault({ cause }: RequirementFailure): readonly string[] {
  if (cause.kind === 'intersect') return cause.quorums;
  return cause.kind === 'explained' ? (cause.refutation.quorums ?? []) : [];
}

function witnessOf({ cause, used }: RequirementFailure, faults: FaultSet | null, facts: Facts): Witness | undefined {
  const { system } = facts;
  const names = (nodes: readonly number[]): string[] => nodeNames(system, nodes);
  if (cause.kind === 'explained' && cause.refutation.witness !== undefined) return cause.refutation.witness;
  if (cause.kind === 'intersect') return quorumsWitness(system, cause.split);
  const cut = networkWitness(used, facts);
  if (cut !== null) return cut;
  if (cause.kind === 'available' && cause.loss.how !== 'too-few') {
    const gone = [...cause.loss.faults.crashed, ...cause.loss.faults.omitting, ...cause.loss.faults.byzantine];
    if (cause.loss.faults.outages.length === 0) return { kind: 'cut', nodes: names(gone), sides: cause.loss.sides.map(names) };
  }
  if (faults === null) return undefined;
  return {
    ...faultSetWitness(system, faults),
    ...(faults.slow.length > 0 ? { slow: names(faults.slow) } : {}),
    ...(cause.kind === 'available' ? { left: names([...cause.loss.left, ...othersLeft(cause, facts)]) } : {}),
  };
}

/**
 * The source of the violated bound, or else the first citation in the protocol's documentation, up to its year. An
 * arXiv number such as 2006.15918 must not be taken for a year.
 */
function sourceOf(code: string, requirement: Requirement, failure: RequirementFailure, facts: Facts): string | undefined {
  const bound = citeBound(code, failure);
  if (bound !== undefined) return bound;
  const { documentation = '', product } = facts.system.protocols[facts.deployment.protocol] ?? {};
  if (product && contains(product.span, requirement.span)) return product.sources[0];
  const citation = /\(([^();]*\b(?:19|20)\d\d\b)(?!\.\d)[^()]*\)/.exec(documentation)?.[1];
  return citation?.replace(/\s+/g, ' ').trim();
}

function citeBound(code: string, { cause, used }: RequirementFailure): string | undefined {
  if (cause.kind === 'explained') return cause.refutation.source;
  if (cause.kind === 'no-delay') return 'Fischer, Lynch & Paterson 1985, Theorem 1; Dwork, Lynch & Stockmeyer 1988';
  if (cause.kind === 'intersect')
    return cause.split.faulty.length > 0 ? 'Malkhi & Reiter 1998, dissemination quorum systems' : 'Gifford 1979; Thomas 1979';
  if (code !== 'DS3005') return undefined;
  if (used.has('connectivity') || used.has('edge_connectivity')) return 'Menger 1927';
  return used.has('degree') ? 'Whitney 1932' : undefined;
}

const unroutedHelp = {
  reroute: `Lower \`reroute\` to ${formatDuration(briefReroute)}, or measure the loss in a scenario under this fault model.`,
  omission: 'Measure the loss in a scenario under this fault model, or limit the goal to another one, with `under`.',
} as const;

/** The finding for a requirement whose evaluation exceeded its work limit. */
export function undecidedFinding(
  requirement: Requirement,
  outcome: RequirementOutcome & { readonly holds: 'undecided' },
  facts: Facts,
): Finding {
  const { model } = facts;
  const { reason, unrouted } = outcome;
  const under = model ? ` under \`${model.name}\`` : '';
  return {
    code: 'DS3090',
    severity: 'warning',
    span: facts.deployment.nameSpan,
    message: `Can't tell whether ${describeQuestion(requirement, facts)}${under}: ${reason}.`,
    deployment: facts.deployment.called,
    ...(!facts.deployment.goal && { notes: [`\`${clauseText(requirement, requirement.condition)}\` is undecided.`] }),
    help: adviseOnUndecided(requirement, facts),
    labels: facts.deployment.goal ? [] : [ruleLabel(requirement)],
    ...(unrouted && { why: 'It holds on the detours, but messages are lost until routes take them.', help: unroutedHelp[unrouted] }),
  };
}

function describeQuestion({ outcomes }: Requirement, { system, deployment }: Facts): string {
  return deployment.goal ? `${nameNetwork(deployment)} meets its goal` : `${deploymentName(system, deployment)} ${predicateOf(outcomes)}`;
}

/** The finding of a clause that has no value. */
export function notEvaluatedFinding(requirement: Requirement, error: { message: string }, facts: Facts): Finding {
  const { model } = facts;
  const under = model ? ` under \`${model.name}\`` : '';
  return {
    code: 'DS3091',
    severity: 'error',
    span: requirement.span,
    message: `Can't tell whether ${describeQuestion(requirement, facts)}${under}: ${error.message}.`,
    deployment: facts.deployment.called,
    notes: [`\`${clauseText(requirement, requirement.condition)}\` can't be computed.`],
    help: 'Rewrite the requirement so that it has a value for every deployment, for example with `if … then … else …`.',
    labels: [{ span: facts.deployment.nameSpan, message: 'in this deployment' }],
  };
}

/** The explanation for a quorum system in which no quorum can form. */
export const noQuorumWhy = 'Without a quorum, nothing can ever be decided. Requirements about overlapping quorums are then vacuously true.';

/** The finding of a quorum system that has no quorum. */
export function noQuorumFinding(name: string, facts: Facts): Finding {
  const { system, deployment } = facts;
  const argument = deployment.arguments.find((passed) => passed.name === name);
  const declared = deployment.quorums.find((quorum) => quorum.name === name);
  const span = declared?.span ?? argument?.span;
  const quorum = declared?.system ?? (argument !== undefined && isQuorum(argument.value) ? argument.value : null);
  const silent = quorum !== null && isMet(quorum, () => true) ? silentNodes(facts, quorum) : [];
  const replay = stopReplay(facts.system, { kind: 'deployment', name: deployment.called }, null, { faults: noFaults }, Infinity);
  const finding = {
    code: 'DS3007',
    severity: 'error',
    span: deployment.nameSpan,
    ...consequence(deployment, ['stops'], null),
    replay,
  } as const;
  const about = { subject: nameDeployment(system, deployment), outcome: certainStop, trigger: noTrigger };
  const outsiders = findOutsiders(name, facts);
  if (outsiders) {
    const help = `Set \`${outsiders.setting}\` to nodes that run \`${outsiders.protocol}\`, or add its nodes after \`on\`.`;
    return { ...finding, ...tell({ ...about, facts: [outsiders] }), help };
  }
  if (silent.length > 0) {
    const protocol = displayName(system.protocols[deployment.protocol]);
    return {
      ...finding,
      ...tell({ ...about, facts: listSilent(silent, facts) }, span ? [{ span, message: 'needs nodes that never answer' }] : []),
      help: `Run \`${protocol}\` on ${silent.length === 1 ? 'it' : 'them'} too, or build the quorum from nodes that run it.`,
    };
  }
  return {
    ...finding,
    ...tell({
      ...about,
      facts: [
        { kind: 'no-quorum', quorum: nameQuorum(name, facts), span: span ?? undefined },
        ...(quorum ? explainThreshold(name, quorum, facts) : []),
      ],
    }),
    help: noQuorumHelp,
  };
}

/** A setting that leaves a quorum without nodes, because it names no member. */
function findOutsiders(name: string, { system, deployment }: Facts): FactOf<'not-running'> | null {
  const quorum = deployment.quorums.find((each) => each.name === name)?.system;
  if (!quorum || nodesOfQuorum(quorum).length > 0) return null;
  const protocol = system.protocols[deployment.protocol]!;
  const read = mentioned(withDependencies(protocol, protocol.quorums.find((each) => each.name === name)?.value), 'parameter');
  const isOfNodes = (setting: string): boolean =>
    protocol.parameters.some(({ name, type }) => name === setting && type.kind === 'Set' && type.of.kind === 'Node');
  const [only, ...others] = deployment.arguments.filter((each) => each.span && read.has(each.name) && isOfNodes(each.name));
  const nodes = (only && others.length === 0 && nodesOf(only.value)) || [];
  if (!only || nodes.length === 0 || nodes.some((node) => deployment.members.includes(node))) return null;
  return { kind: 'not-running', names: nodeNames(system, nodes), protocol: displayName(protocol), setting: only.name };
}

/** A threshold that exceeds its nodes, under the name of the setting that it comes from. */
function explainThreshold(name: string, quorum: QuorumSystem, { system, deployment }: Facts): Fact[] {
  const read = mentioned(
    system.protocols[deployment.protocol]?.quorums.find((each) => each.name === name),
    'parameter',
  );
  const setting = deployment.arguments.find((each) => each.span && read.has(each.name))?.name ?? null;
  const facts = explainQuorumLoss(system, quorum, setting, { faults: noFaults, how: 'too-few', sides: [], left: nodesOfQuorum(quorum) });
  return facts.filter((fact) => fact.kind === 'too-few' && fact.total > 0);
}
