// Explains a property violation by a backward slice of the trace. The slice starts where each disagreeing node last
// changed the state that the property reads, and follows causal dependencies back to the latest step that told the two
// nodes different things (the fork). If there is no such step, the explanation names the messages on which each node
// based its decision.

import { shortenHashes } from '../../../base/value-tree.ts';
import { isPlain } from '../../../compiler/layout.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';
import type { System } from '../../../language/model/system.ts';
import type { RunResult, Violation } from '../result.ts';
import { EventKind, type Trace } from '../trace/trace.ts';
import { isFault, nameAt } from '../trace/trace-steps.ts';
import type { Cause, CauseSide, Fork } from './cause.ts';
import { findRivalDecisions } from './decisions.ts';
import { type DifferingEntry, findDifferingEntry } from './entries.ts';
import { type Evidence, type NodeValues, sideValues } from './evidence.ts';
import { explainViolation, listBlamedSends, listMoments } from './explain-violation.ts';
import { type ForkStep, findFork } from './fork.ts';
import { computesHashes } from './hashes.ts';
import { findNews } from './news.ts';
import { type CausalHistory, historyOf } from './past.ts';
import { type BrokenProperty, brokenProperty, missedGuarantee, type Witness } from './property.ts';
import { isSameVote, type Votes, votesFor } from './votes.ts';

/** Only the latest messages of each side are shown, because they are closest to the violation. */
const maxMessages = 12;

/** Explains the first unexpected violation of a run, or else its first violation. Undefined without a violation or a trace. */
export function causeOf(
  system: System,
  run: RunResult | null,
  isExpected: (violation: Violation) => boolean,
  ending?: Evidence['ending'],
): Cause | undefined {
  const violation = run?.violations.find((each) => !isExpected(each)) ?? run?.violations[0];
  return (run && violation && findCause(system, run, violation, ending)) ?? undefined;
}

/** Returns null if the run has no trace, or if the trace was truncated before the violation. */
function findCause(system: System, run: RunResult, violation: Violation, ending: Evidence['ending']): Cause | null {
  const { trace } = run;
  if (!trace) return null;
  if (trace.truncated && (trace.time[trace.length - 1] as number) < violation.time) return null;
  const last = lastRow(trace, violation);
  if (last < 0) return null;
  const property = brokenProperty(system, trace.nodes, violation);
  const history = historyOf(trace, last);
  const latest = witnesses(history, property, violation).map((witness) => holdingOf(history, witness));
  const entry = findEntry(system, history, violation, latest);
  const holdings = latest.map((holding, at) => ({ ...holding, decision: entry?.steps[at] ?? holding.decision }));
  const byzantineChanges = byzantineChangesOf(trace, last);
  const votes = holdings.map(({ decision }) => (decision < 0 ? null : votesFor(history, decision)));
  const [one, other] = holdings;
  const protocol = system.protocols[system.deployments[violation.deployment]?.protocol ?? -1];
  const values = entry?.values ?? (one && other ? sideValues(one, other) : ['', '']);
  const forked =
    one && other && one.decision >= 0 && other.decision >= 0
      ? findFork(
          history,
          { nodes: [one.node, other.node], decisions: [one.decision, other.decision], values: [values[0] ?? '', values[1] ?? ''] },
          (node, row) => lies(byzantineChanges, node, row),
        )
      : null;
  const members = system.deployments[violation.deployment]?.members ?? [];
  const byzantine = members.filter((node) => lies(byzantineChanges, node, last));
  const onBothSides = forked ? null : commonVoter(trace, votes, byzantine);
  const heardByOne =
    one && other && !forked && !onBothSides
      ? findNews(history, [one, other], values, (node, row) => lies(byzantineChanges, node, row))
      : null;
  // A client sends each call to one node, so it isn't to blame if the other node didn't get the call.
  const isCall = (row: number): boolean => protocol?.operations.some(({ name }) => name === nameAt(trace, row)) ?? false;
  const news = heardByOne && !isCall(heardByOne.row) ? heardByOne : null;
  const hasHashes = computesHashes(protocol);
  const show = hasHashes ? shortenHashes : String;
  const sides = holdings.map((holding, at): CauseSide => {
    const heard = news?.side === at ? [news.row, news.otherRow].filter((row) => row >= 0) : [];
    const rows = forked ? toldSince(history, forked, at) : inOrder([...votedFor(votes[at]), ...heard]);
    return {
      node: holding.node,
      value: show(values[at] ?? ''),
      decided: holding.decision < 0 ? null : (trace.time[holding.decision] as number),
      messages: rows.slice(-maxMessages).map((row) => trace.link[row] as number),
    };
  });
  const forkRows = forked ? [forked.step] : onBothSides;
  const fork = forkRows && forkAt(trace, byzantineChanges, Math.min(...forkRows));
  const step = violation.event < 0 ? -1 : (history.stepOf[violation.event] as number);
  const memberValues = (): readonly NodeValues[] =>
    members.filter((node) => !byzantine.includes(node)).map((node) => holdingOf(history, { node, variables: property.variables }));
  const shown = run.forks?.some((each) => each.property === violation.property) && trace.annex?.shown;
  const rivals = shown && one && other ? findRivalDecisions(shown, violation, [one.node, other.node]) : null;
  const byzantineSenders = byzantine.filter((node) => hasSentAsByzantine(history, byzantineChanges, node));
  const facts = { byzantine, memberValues, history, violation, step, holdings, values, forked, votes, onBothSides, news, fork, ending };
  const guarantee = missedGuarantee(system, violation);
  const evidence: Evidence = { ...facts, members, byzantineSenders, rivals, entry, guarantee, hasDeadline: property.hasDeadline, show };
  const explanation = explainViolation(evidence);
  return {
    explanation,
    blamed: listBlamed(evidence, explanation),
    moments: listMoments(evidence),
    property: violation.property,
    deployment: violation.deployment,
    span: property.span,
    documentation: property.documentation,
    time: violation.time,
    from: beginning(history, forked, sides, violation.time),
    variables: property.variables,
    sides,
    fork,
    hasHashes,
  };
}

function listBlamed(evidence: Evidence, { facts }: Explanation): number[] {
  const counted = facts.some(({ kind }) => kind === 'votes') ? evidence.votes.flatMap((each) => each?.sent ?? []) : [];
  return [...listBlamedSends(evidence), ...counted].map((row) => evidence.history.trace.link[row] as number);
}

/** Whether two nodes may disagree on a collection or record, so that a trace with whole values may explain more. */
export function needsWholeValues(system: System, violation: Violation): boolean {
  if (violation.kind !== 'invariant') return false;
  const nodeNames = system.nodes.map(({ name }) => name);
  const { variables, witnesses } = brokenProperty(system, nodeNames, violation);
  const { state = [] } = system.protocols[system.deployments[violation.deployment]?.protocol ?? -1] ?? {};
  return witnesses.length !== 1 && state.some(({ name, type }) => variables.includes(name) && !isPlain(type));
}

/** It looks at the first variable whose values differ, or are cut off. */
function findEntry(
  system: System,
  history: CausalHistory,
  violation: Violation,
  [one, other]: readonly NodeValues[],
): DifferingEntry | null {
  if (!one || !other || violation.kind !== 'invariant') return null;
  const mayDiffer = ([name, value]: readonly [string, string]): boolean =>
    other.values.has(name) && (other.values.get(name) !== value || value.endsWith('…'));
  const [variable, text = ''] = [...one.values].find(mayDiffer) ?? [];
  // If a list only has more items than the other, its positions are merely shifted.
  if (/^\[.*\]$/.test(text) && sideValues(one, other).includes('')) return null;
  const owner = system.deployments[violation.deployment]?.called ?? '';
  return variable === undefined ? null : findDifferingEntry(history, violation, owner, variable, [one.node, other.node]);
}

/** The last row that the property could see. A failed assert is recorded before the state changes of its step. */
function lastRow(trace: Trace, { event, time }: Violation): number {
  let last = event;
  if (event < 0) {
    last = trace.length - 1;
    while (last >= 0 && (trace.time[last] as number) > time) last -= 1;
    return last;
  }
  const isOfStep = (row: number): boolean => {
    const kind = trace.kind[row];
    return (kind === EventKind.state || kind === EventKind.send || kind === EventKind.emit) && trace.time[row] === trace.time[event];
  };
  while (last + 1 < trace.length && isOfStep(last + 1)) last += 1;
  return last;
}

/**
 * The nodes that the counterexample names. If it names none, this is the node whose step broke the property, together
 * with the only other node that holds the same new values. For example, two nodes together break `members.count(m =>
 * m.leads) <= 1`.
 */
function witnesses(history: CausalHistory, { witnesses: named, variables }: BrokenProperty, { event }: Violation): readonly Witness[] {
  if (named.length > 0) return named.slice(0, 2);
  const { trace, stepOf } = history;
  const step = event < 0 ? -1 : (stepOf[event] as number);
  const node = step < 0 ? -1 : (trace.node[step] as number);
  if (node < 0) return [];
  const { values, changed } = holdingOf(history, { node, variables });
  const isLike = (other: number): boolean => {
    const held = holdingOf(history, { node: other, variables }).values;
    return [...changed].every((variable) => held.get(variable) === values.get(variable));
  };
  const matching = changed.size === 0 ? [] : trace.nodes.flatMap((_, other) => (other !== node && isLike(other) ? [other] : []));
  const nodes = matching.length === 1 ? [node, ...matching].sort((a, b) => a - b) : [node];
  return nodes.map((each) => ({ node: each, variables }));
}

/** A node's final values of the variables that the property reads, and the step that last changed one of them. */
function holdingOf({ trace, stepOf, last }: CausalHistory, { node, variables }: Witness): NodeValues {
  const values = new Map<string, string>();
  const changed = new Set<string>();
  let decision = -1;
  for (let row = last; row >= 0 && values.size < variables.length; row -= 1) {
    if (trace.kind[row] !== EventKind.state || trace.node[row] !== node) continue;
    const name = trace.names[trace.name[row] as number] ?? '';
    if (!variables.includes(name) || values.has(name)) continue;
    values.set(name, trace.details[trace.detail[row] as number] ?? '');
    // Initial values don't count as a decision.
    if (decision < 0 && (trace.time[row] as number) > 0) decision = stepOf[row] as number;
    if (decision >= 0 && stepOf[row] === decision) changed.add(name);
  }
  const inOrder = variables.flatMap((name): [string, string][] => (values.has(name) ? [[name, values.get(name) ?? '']] : []));
  return { node, decision, values: new Map(inOrder), changed };
}

/** The rows in which nodes became Byzantine or honest again. */
type ByzantineBehaviors = readonly { readonly row: number; readonly node: number; readonly lies: boolean }[];

function byzantineChangesOf(trace: Trace, last: number): ByzantineBehaviors {
  const byzantineChanges: { row: number; node: number; lies: boolean }[] = [];
  for (let row = 0; row <= last; row += 1) {
    if (trace.kind[row] !== EventKind.byzantine) continue;
    byzantineChanges.push({
      row,
      node: trace.node[row] as number,
      lies: (trace.name[row] as number) >= 0 || (trace.detail[row] as number) >= 0,
    });
  }
  return byzantineChanges;
}

function lies(byzantineChanges: ByzantineBehaviors, node: number, row: number): boolean {
  return byzantineChanges.findLast((each) => each.node === node && each.row <= row)?.lies ?? false;
}

function hasSentAsByzantine({ trace, last }: CausalHistory, byzantineChanges: ByzantineBehaviors, node: number): boolean {
  const { kind, node: nodes, peer } = trace;
  for (let row = last; row >= 0; row -= 1) {
    if (kind[row] === EventKind.send && nodes[row] === node && peer[row] !== node) return lies(byzantineChanges, node, row);
  }
  return false;
}

function forkAt(trace: Trace, byzantineChanges: ByzantineBehaviors, row: number): Fork {
  const node = trace.node[row] as number;
  return { node, time: trace.time[row] as number, lies: lies(byzantineChanges, node, row) };
}

/**
 * The two messages of a node that voted for both sides, or null if no node did. If there are Byzantine nodes, one that told both
 * sides the same explains nothing.
 */
function commonVoter(
  trace: Trace,
  [one, other]: readonly (Votes | null)[],
  byzantine: readonly number[],
): readonly [number, number] | null {
  if (!one || !other || !isSameVote(one, other)) return null;
  const pairs = one.sent.flatMap((first): (readonly [number, number])[] => {
    const second = other.sent.find((row) => trace.node[row] === trace.node[first]);
    return second === undefined ? [] : [[first, second]];
  });
  const isToBlame = ([first, second]: readonly [number, number]): boolean =>
    byzantine.length === 0 || trace.detail[first] !== trace.detail[second];
  const blamed = pairs.filter(isToBlame);
  return blamed.find(([first]) => byzantine.includes(trace.node[first] as number)) ?? blamed[0] ?? null;
}

function votedFor(votes: Votes | null | undefined): readonly number[] {
  return votes ? [...votes.sent, ...votes.passedOn] : [];
}

function inOrder(rows: readonly number[]): readonly number[] {
  return [...new Set(rows)].sort((a, b) => a - b);
}

/** The messages on the causal paths from the fork to one side's decision. */
function toldSince(history: CausalHistory, { step, told }: ForkStep, side: number): readonly number[] {
  const { trace, stepOf, causeOf, changedBefore, last } = history;
  const reached = new Set([step]);
  const rows: number[] = [];
  for (let row = step; row <= last; row += 1) {
    const own = stepOf[row] as number;
    if (own < 0) continue;
    const before = trace.kind[row] === EventKind.state ? (changedBefore[row] as number) : row === own ? (causeOf[row] as number) : -1;
    if (before >= 0 && reached.has(stepOf[before] as number)) reached.add(own);
    if (trace.kind[row] === EventKind.send && reached.has(own) && ((told[row] as number) & (1 << side)) !== 0) rows.push(row);
  }
  return rows;
}

/**
 * The time at which the explanation starts, in ns: the send that triggered the fork, or else the first relevant
 * message, or else the last fault.
 */
function beginning({ trace, causeOf, last }: CausalHistory, forked: ForkStep | null, sides: readonly CauseSide[], time: number): number {
  if (forked) {
    const cause = causeOf[forked.step] as number;
    return trace.time[cause < 0 ? forked.step : cause] as number;
  }
  const numbers = new Set(sides.flatMap(({ messages }) => messages));
  const first = trace.kind.findIndex((kind, row) => kind === EventKind.send && numbers.has(trace.link[row] as number));
  if (first >= 0) return Math.min(time, trace.time[first] as number);
  const fault = trace.kind.findLastIndex((kind, row) => row <= last && isFault(kind) && (trace.time[row] as number) < time);
  return fault < 0 ? 0 : (trace.time[fault] as number);
}
