// Two nodes that disagree, or that agree where they must not.

import { shortenHashes } from '../../../base/value-tree.ts';
import type { Fact, FactOf } from '../../../findings/explanation/explanation.ts';
import type { Pair } from '../../../findings/explanation/violation-facts.ts';
import { maxValueLength } from '../../../findings/words/grammar.ts';
import { EventKind } from '../trace/trace.ts';
import { detailAt, nameAt } from '../trace/trace-steps.ts';
import { hasDropped, listCuts, separates } from './cuts.ts';
import { wordsOf } from './differing-words.ts';
import { type Evidence, explainFaulty, explainState, type NodeValues, nameOf, type Reasons, remark } from './evidence.ts';
import type { ForkStep } from './fork.ts';
import type { OneSidedMessage } from './news.ts';
import { isSameVote } from './votes.ts';

type Disagreement = Omit<Reasons, 'asides'>;

export function explainFork(evidence: Evidence, { sent }: ForkStep): Disagreement {
  const { history, values, fork, holdings, rivals, show } = evidence;
  const { trace } = history;
  const saysValues = values.every((value, at) => value !== '' && detailAt(trace, sent[at] as number).includes(value));
  // The position of a decision says more than its hash.
  const isOpaque = rivals !== null && values.every((value) => shortenHashes(value) !== value);
  const told: Fact = {
    kind: 'equivocation',
    ...readSending(evidence, sent),
    values: saysValues && !isOpaque ? mapPair(values, show) : null,
    lies: fork?.lies ?? false,
    isBelieved: holdings.every(({ node }, at) => node === trace.peer[sent[at] as number]),
  };
  const difference = findExactDifference(evidence);
  return { states: difference ? [difference] : [], causes: [told] };
}

export function explainDisagreement(evidence: Evidence): Disagreement {
  const { holdings } = evidence;
  const [one, other] = holdings as readonly [NodeValues, NodeValues];
  const shared = [...one.values.keys()].filter((variable) => other.values.has(variable));
  const causes = findCauses(evidence, one, other);
  // What the property reads on only one node says why the two must agree, such as that one has committed.
  const roles = holdings.flatMap((holding) => explainState(evidence, [holding], (variable) => !shared.includes(variable)));
  if (shared.length === 0) return { states: roles, causes };
  const differing = shared.find((variable) => one.values.get(variable) !== other.values.get(variable));
  const path = differing ?? shared.find((variable) => one.values.get(variable)?.endsWith('…'));
  if (path === undefined)
    return { states: [...explainState(evidence, holdings, (variable) => shared.includes(variable)), ...roles], causes };
  const visible = evidence.entry || differing === undefined ? null : findVisibleDifference(evidence, path);
  const difference = visible ?? findExactDifference(evidence) ?? buildDifference(evidence, path, null);
  return { states: [difference, ...(causes.length === 0 ? roles : [])], causes };
}

/** Null if the text of the variable in the trace doesn't show the difference. */
function findVisibleDifference(evidence: Evidence, path: string): Fact | null {
  const { holdings, values } = evidence;
  const whole = mapPair(holdings, (holding) => holding.values.get(path) ?? '');
  const isOneSided = values.includes('');
  if (whole.every((value, at) => (isOneSided ? value.length <= maxValueLength : value === values[at])))
    return buildDifference(evidence, path, whole);
  const more = values.findIndex((value) => value !== '');
  const isNew = more >= 0 && !wordsOf(whole[1 - more] ?? '').includes(values[more] ?? '');
  return isOneSided && !isNew ? null : { ...buildDifference(evidence, path, values), isPart: true };
}

/** The decision or else the entry in which the two nodes differ, if that is known. */
function findExactDifference(evidence: Evidence): Fact | null {
  const { rivals, entry } = evidence;
  if (rivals) return { ...buildDifference(evidence, rivals.field, rivals.values), decision: rivals.position };
  return entry && buildDifference(evidence, entry.path, entry.values);
}

function buildDifference(evidence: Evidence, path: string, values: readonly string[] | null): FactOf<'difference'> {
  const { holdings, show } = evidence;
  const names = mapPair(holdings, ({ node }) => nameOf(evidence, node));
  return { kind: 'difference', names, path: show(path), values: values && mapPair(values, show) };
}

/** Whose votes each side counted, or which message only one side received. */
function findCauses(evidence: Evidence, one: NodeValues, other: NodeValues): Fact[] {
  const { history, votes, onBothSides, news, byzantineSenders } = evidence;
  const [first, second] = votes;
  if (onBothSides) return explainDoubleVote(evidence, onBothSides);
  if (byzantineSenders.length > 0 && !news?.lies) return explainFaulty(evidence, byzantineSenders, 'Byzantine');
  if (first && second && isSameVote(first, second) && first.sent.length > 0 && second.sent.length > 0) {
    const nameSender = (row: number): string => nameOf(evidence, history.trace.node[row]);
    return [first, second].map(({ node, message, sent }) => ({
      kind: 'votes',
      name: nameOf(evidence, node),
      message: message ?? '',
      senders: sent.map(nameSender),
    }));
  }
  const isApart = (!news || news.other === 'lost') && areKeptApart(evidence, one.node, other.node);
  if (isApart) return [remark('kept-apart')];
  return news ? [explainNews(evidence, news)] : [];
}

/** One lost message says less than the partition that has lost it. */
function areKeptApart({ history }: Evidence, one: number, other: number): boolean {
  if (history.trace.truncated) return false;
  return listCuts(history).some(
    (cut) => cut.end === null && cut.reach.kind === 'sides' && separates(cut, one, other) && hasDropped(history, cut),
  );
}

function explainDoubleVote(evidence: Evidence, rows: readonly [number, number]): Fact[] {
  const { trace } = evidence.history;
  const vote: Fact = {
    kind: 'double-vote',
    ...readSending(evidence, rows),
    contents: mapPair(rows, (row) => evidence.show(detailAt(trace, row))),
  };
  for (let row = Math.min(...rows); row < Math.max(...rows); row += 1) {
    if (trace.kind[row] === EventKind.recover && trace.node[row] === trace.node[rows[0]]) return [vote, remark('restart-between')];
  }
  return [vote];
}

function explainNews(evidence: Evidence, { row, side, other: fate, lies }: OneSidedMessage): Fact {
  const { history, holdings, show } = evidence;
  const { trace } = history;
  const [told, unaware] = [holdings[side]?.node, holdings[1 - side]?.node];
  const isAlike = (kind: number, at: number): boolean =>
    kind === EventKind.send && trace.node[at] === trace.node[row] && trace.peer[at] === unaware && trace.name[at] === trace.name[row];
  const content = fate === 'never sent' && trace.kind.some(isAlike) ? show(detailAt(trace, row)) : null;
  const names = mapPair([told, unaware], (node) => nameOf(evidence, node));
  return { kind: 'one-sided', sender: nameOf(evidence, trace.node[row]), message: nameAt(trace, row), names, fate, lies, content };
}

function readSending(evidence: Evidence, rows: readonly [number, number]): Pick<FactOf<'double-vote'>, 'sender' | 'message' | 'names'> {
  const { trace } = evidence.history;
  const names = mapPair(rows, (row) => nameOf(evidence, trace.peer[row]));
  return { sender: nameOf(evidence, trace.node[rows[0]]), message: nameAt(trace, rows[0]), names };
}

function mapPair<Item>([first, second]: readonly Item[], toText: (item: Item) => string): Pair {
  return [toText(first as Item), toText(second as Item)];
}
