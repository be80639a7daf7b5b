import type { Work } from '../../base/work.ts';
import { dual, eachLeaf, type Formula, leaves } from '../quorums/formula.ts';
import { kindsOf, type OptimizationTask } from './task.ts';

/** Sorts a formula and permutes interchangeable nodes so that it lists the nodes in their natural order. */
export function readable(formula: Formula, task: OptimizationTask, work: Work): Formula {
  const kindOf = kindsOf(task);
  const ordered = sorted(formula);
  const ascending = task.nodes.toSorted((a, b) => a - b);
  const free = Map.groupBy(ascending, kindOf);
  const names = new Map<number, number>();
  eachLeaf(ordered, (node) => {
    if (!names.has(node)) names.set(node, free.get(kindOf(node))?.shift() ?? node);
  });
  const renamed = sorted(rename(ordered, (node) => names.get(node) ?? node));
  return task.survives(renamed, work) && task.survives(dual(renamed), work) ? renamed : ordered;
}

export function rename(formula: Formula, nameOf: (node: number) => number): Formula {
  if (formula.kind === 'node') return { kind: 'node', node: nameOf(formula.node) };
  if (formula.kind === 'weighted') return { ...formula, nodes: formula.nodes.map(nameOf) };
  return { ...formula, of: formula.of.map((part) => rename(part, nameOf)) };
}

/** Sorts subformulas by their smallest node. */
function sorted(formula: Formula): Formula {
  if (formula.kind !== 'atleast') return formula;
  const first = (part: Formula): number => leaves(part)[0] ?? Number.POSITIVE_INFINITY;
  return { ...formula, of: formula.of.map(sorted).sort((a, b) => first(a) - first(b)) };
}
