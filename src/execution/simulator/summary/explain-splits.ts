// Adds to a harm that a layer below its deployment was split.

import { addAsides, type Explanation, type Fact } from '../../../base/explanation/explanation.ts';
import { listLayersBelow } from '../../../language/model/layers.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Split } from '../layers/split-log.ts';
import { explainHarm, type ObservedRun } from './account.ts';
import type { InjectedFault } from './fault-periods.ts';

/** These only describe a harm, so a split says more. */
const symptoms: readonly Fact['kind'][] = ['expected', 'unreached', 'no-answers', 'outage-period', 'failure-period', 'unanswered'];

/** @param deployment the harmed one, if that is known. */
export function addSplit(run: ObservedRun, explanation: Explanation, deployment: number | undefined): Explanation {
  const split = findSplit(run, deployment);
  if (!split) return explanation;
  const layerHistory = split.describeLayer();
  const { from, to, at, largest, isUnfinished } = split;
  const { called: name, members } = run.system.deployments[split.deployment]!;
  const names = nodeNames(run.system, split.cutOff);
  const period = { from, to, isUnfinished };
  const fact: Fact = {
    kind: 'split-layer',
    layer: layerHistory.layer,
    name,
    largest,
    total: members.length,
    names,
    nodes: names,
    at,
    ...period,
  };
  const { subject, outcome, facts, asides = [] } = explanation;
  if (!facts.every(({ kind }) => symptoms.includes(kind))) return { ...addAsides(explanation, [fact]), layerHistory };
  const course = [...facts, ...asides].filter(({ kind }) => kind !== 'injected');
  return {
    ...explanation,
    ...explainHarm(run, subject, outcome, { faults: listFaultsBehind(run, split), causes: [fact] }, course),
    layerHistory,
  };
}

export function listSplitFacts(explanation: Explanation | undefined): Fact[] {
  return [...(explanation?.facts ?? []), ...(explanation?.asides ?? [])].filter(({ kind }) => kind === 'split-layer');
}

/** The longest that has cut off the most. */
function findSplit({ system, splits = [] }: ObservedRun, deployment: number | undefined): Split | undefined {
  const weigh = ({ from, to, cutOff }: Split): number => (to - from) * cutOff.length;
  const isOwn = (split: Split): boolean =>
    deployment === undefined ||
    split.deployment === deployment ||
    system.deployments[deployment]!.uses.some(({ bound }) => bound.includes(split.deployment));
  const height = (split: Split): number => listLayersBelow(system, system.deployments[split.deployment]!).length;
  return splits.filter(isOwn).sort((a, b) => height(b) - height(a) || weigh(b) - weigh(a))[0];
}

/** A layer can take a while to notice a fault, and can stay split after it. */
function listFaultsBehind({ faults }: ObservedRun, { from, at }: Split): InjectedFault[] {
  const lasting = faults.filter((fault) => fault.from <= at && fault.to >= from);
  return lasting.length > 0 ? lasting : faults.filter((fault) => fault.from <= from).slice(-1);
}
