// Adds to a harm that a layer below its deployment was split.

import { addAsides, type Explanation, type Fact, findFact } from '../../../findings/explanation/explanation.ts';
import { listLayersBelow } from '../../../language/model/layers.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { explainHarm, type ObservedRun } from './account.ts';
import { coversMost } from './blame.ts';
import type { InjectedFault } from './fault-periods.ts';
import type { ObservedSplit } from './observe-splits.ts';

/** These only describe a harm, so a split says more. */
const symptoms: readonly Fact['kind'][] = [
  'expected',
  'unreached',
  'no-answers',
  'outage-period',
  'failure-period',
  'unanswered',
  'faulty-members',
];

/** @param deployment the harmed one, if that is known. */
export function addSplit(run: ObservedRun, explanation: Explanation, deployment: number | undefined): Explanation {
  const splits = listSplitsBelow(run, deployment);
  const split = splits.find((each) => explains(run, each, explanation));
  if (!split) {
    const lasting = splits.find(({ isLong }) => isLong);
    return lasting ? addAsides(explanation, [describeSplit(run, lasting)]) : explanation;
  }
  const fact = describeSplit(run, split);
  const layerHistory = split.listConnections();
  const { subject, outcome, facts, asides = [] } = explanation;
  if (!facts.every(({ kind }) => symptoms.includes(kind))) return { ...addAsides(explanation, [fact]), layerHistory };
  const course = [...facts, ...asides].filter(({ kind }) => kind !== 'injected');
  const blamed = explainHarm(run, subject, outcome, { faults: listFaultsBehind(run, split), causes: [fact] }, course);
  return { ...explanation, ...blamed, layerHistory };
}

export function listSplitFacts(explanation: Explanation | undefined): Fact[] {
  return [...(explanation?.facts ?? []), ...(explanation?.asides ?? [])].filter(({ kind }) => kind === 'split-layer');
}

/** Those of the highest layer come first, and among them the longest that have cut off the most. */
function listSplitsBelow({ system, splits = [] }: ObservedRun, deployment: number | undefined): ObservedSplit[] {
  const isOwn = (split: ObservedSplit): boolean =>
    deployment === undefined ||
    split.deployment === deployment ||
    system.deployments[deployment]!.uses.some(({ bound }) => bound.includes(split.deployment));
  const height = (split: ObservedSplit): number => listLayersBelow(system, system.deployments[split.deployment]!).length;
  const weigh = ({ from, to, cutOff }: ObservedSplit): number => (to - from) * cutOff.length;
  return splits.filter(isOwn).sort((a, b) => height(b) - height(a) || weigh(b) - weigh(a));
}

function explains({ system }: ObservedRun, split: ObservedSplit, { outcome, facts, asides = [] }: Explanation): boolean {
  if (outcome.kind === 'turns-halt') return split.isUnfinished;
  if (outcome.kind === 'turns-done') return split.isLong && nodeNames(system, split.cutOff).includes(outcome.name);
  const all = [...facts, ...asides];
  const period = findFact(all, 'outage-period') ?? findFact(all, 'no-answers') ?? findFact(all, 'failure-period');
  if (period) return coversMost(split, period);
  const isOfOneValue = ['spreads', 'reaches', 'violated', 'missed-guarantee'].includes(outcome.kind);
  return split.isLong || (isOfOneValue && split.hasCalls);
}

function describeSplit({ system }: ObservedRun, split: ObservedSplit): Fact {
  const { from, to, isUnfinished, at, largest } = split;
  const { called: name, members } = system.deployments[split.deployment]!;
  const layer = system.deployments[split.layer]!.called;
  const names = nodeNames(system, split.cutOff);
  return { kind: 'split-layer', layer, name, largest, total: members.length, names, nodes: names, at, from, to, isUnfinished };
}

/** A layer can take a while to notice a fault, and can stay split after it. */
function listFaultsBehind({ faults }: ObservedRun, { from, at }: ObservedSplit): InjectedFault[] {
  const lasting = faults.filter((fault) => fault.from <= at && fault.to >= from);
  return lasting.length > 0 ? lasting : faults.filter((fault) => fault.from <= from).slice(-1);
}
