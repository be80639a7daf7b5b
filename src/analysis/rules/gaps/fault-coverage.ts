import { WeakMemo } from '../../../base/memo.ts';
import type { QuestionName } from '../../../language/model/builtins/questions.ts';
import type { GivenName, ProtocolCode } from '../../../language/model/code.ts';
import { measuredNames } from '../../../language/model/network-goal.ts';
import type { Budget, BudgetKind, Deployment, System } from '../../../language/model/system.ts';
import { deploymentsBehind } from '../../../language/model/used-deployments.ts';
import { includesAny } from '../../../theory/node-lists.ts';
import { mentioned } from '../../facts/mentions.ts';

type Word = GivenName | QuestionName;

const aboutUnresponsive: readonly Word[] = ['available', 'faulty', 'ever_faulty', ...measuredNames];
const aboutCrashes: readonly Word[] = [...aboutUnresponsive, 'crashed', 'crashed_weight', 'lost', 'keeps_last', 'latest_up'];

/** For each kind of fault, its name in a sentence and the built-ins through which it can make a requirement fail. */
const kinds: Readonly<Record<BudgetKind, { readonly noun: string; readonly words: readonly Word[] }>> = {
  crash: { noun: 'crashes', words: aboutCrashes },
  outage: { noun: 'zone outages', words: aboutCrashes },
  omission: { noun: 'nodes that drop messages', words: [...aboutUnresponsive, 'omitting'] },
  byzantine: { noun: 'Byzantine nodes', words: [...aboutUnresponsive, 'byzantine', 'byzantine_weight', 'intersect', 'masking', 'overlap'] },
  timing: {
    noun: 'slow nodes',
    words: ['timing', 'slow_delay', 'slow_cpu', 'slow_utilisation', 'quorum_delay', 'longest_pause', 'largest_skew'],
  },
  partition: { noun: 'partitions', words: ['available', 'longest_partition', 'stays_connected', 'worst_diameter', 'keeps_last'] },
  loss: { noun: 'message loss', words: ['message_loss', 'loss_in_a_row', 'gossip_reach'] },
  duplicate: { noun: 'duplicated messages', words: ['message_duplication'] },
};

/** The names of the faults that a budget allows, apart from clock skew. */
export function faultNouns(budget: Budget): string[] {
  if (budget.kind !== 'timing') return [kinds[budget.kind].noun];
  return [...(budget.factor > 1 ? [kinds.timing.noun] : []), ...(budget.pause === undefined ? [] : ['pauses'])];
}

/** The nodes that a budget can affect; null for a fault of the whole network. */
export function targetsOf({ zones }: System, budget: Budget): readonly number[] | null {
  if (budget.kind === 'partition') return null;
  if ('count' in budget ? budget.count === 0 : budget.probability === 0) return [];
  return budget.kind === 'outage' ? budget.zones.flatMap((zone) => zones[zone]?.nodes ?? []) : budget.nodes;
}

export function reaches(system: System, budget: Budget, members: ReadonlySet<number>): boolean {
  if (budget.kind === 'outage')
    return budget.count !== 0 && budget.zones.some((zone) => includesAny(system.zones[zone]?.nodes ?? [], members));
  const targets = targetsOf(system, budget);
  return targets === null || includesAny(targets, members);
}

/** A deployment's protocol and the protocols that it uses, transitively. Their requirements apply to it too. */
export function protocolsBehind(system: System, deployment: Deployment): readonly ProtocolCode[] {
  return [...new Set(deploymentsBehind(system, deployment).flatMap(({ protocol }) => system.protocols[protocol] ?? []))];
}

/** Whether a `dependencies of` block is about the deployment or about some of its members. */
export function hasDependencies({ dependencies, nodes, groups }: System, { index, members }: Deployment): boolean {
  const isIn = (group: string, node: number): boolean => groups[nodes[node]?.group ?? -1]?.name === group;
  return dependencies.some(({ of }) => (of.kind === 'deployment' ? of.deployment === index : members.some((node) => isIn(of.group, node))));
}

export function hasRequirement(protocols: readonly ProtocolCode[], wanted: 'safety' | 'liveness'): boolean {
  return protocols.some(({ requirements }) => requirements.some(({ kind }) => kind === wanted));
}

/** Whether there are invariants, but no requirement that says under which faults they hold. */
export function lacksSafetyRequirement(protocols: readonly ProtocolCode[]): boolean {
  return !hasRequirement(protocols, 'safety') && protocols.some(({ invariants }) => invariants.length > 0);
}

/** Whether a fault of this kind can make any requirement fail. Otherwise the requirements hold without saying anything about it. */
export function requirementsCover(protocols: readonly ProtocolCode[], kind: BudgetKind): boolean {
  return requirementsUse(protocols, kinds[kind].words);
}

/** A requirement about delays covers a `timing` budget, but says nothing about its clocks. */
export function requirementsCoverSkew(protocols: readonly ProtocolCode[]): boolean {
  return requirementsUse(protocols, ['timing', 'largest_skew']);
}

/** Whether the requirements, or only those of one kind, can depend on any of these built-ins. */
export function requirementsUse(protocols: readonly ProtocolCode[], words: readonly Word[], only?: 'safety' | 'liveness'): boolean {
  return protocols.some((protocol) => {
    const used = usedWords.get(protocol, wordsUsedBy);
    return words.some((word) => (only !== 'liveness' && used.safety.has(word)) || (only !== 'safety' && used.liveness.has(word)));
  });
}

type UsedWords = Readonly<Record<'safety' | 'liveness', ReadonlySet<string>>>;

const usedWords = new WeakMemo<ProtocolCode, UsedWords>();

function wordsUsedBy({ requirements, constants, functions }: ProtocolCode): UsedWords {
  const of = (wanted: keyof UsedWords): Set<string> => {
    const code = [requirements.filter(({ kind, isImplied }) => kind === wanted && !isImplied), constants, functions];
    return new Set([...mentioned(code, 'intrinsic'), ...mentioned(code, 'given')]);
  };
  return { safety: of('safety'), liveness: of('liveness') };
}
