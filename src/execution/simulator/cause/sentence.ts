// Describes a violation in one sentence, using only facts that the trace shows.

import { groupBy } from '../../../base/group-by.ts';
import { counted, enumerated, formatDuration } from '../../../base/units.ts';
import type { Violation } from '../result.ts';
import { EventKind } from '../trace/trace.ts';
import { detailAt, nameAt } from '../trace/trace-steps.ts';
import { type Cause, type CauseMoment, type Fork, type SentencePart, sentenceText } from './cause.ts';
import { hasDropped, listCuts, separates } from './cuts.ts';
import type { RivalDecisions } from './decisions.ts';
import { differingWords, wordsOf } from './differing-words.ts';
import type { DifferingEntry } from './entries.ts';
import type { ForkStep } from './fork.ts';
import { shortenHashes } from './hashes.ts';
import type { OneSidedMessage } from './news.ts';
import type { CausalHistory } from './past.ts';
import { isSameVote, type Votes } from './votes.ts';

/** One node's values of the variables that the violated property reads. */
export interface NodeValues {
  readonly node: number;
  /** The first row of the step that last changed one of the values, or -1. */
  readonly decision: number;
  /** The values by variable name. */
  readonly values: ReadonlyMap<string, string>;
  /** The variables that this step changed. */
  readonly changed: ReadonlySet<string>;
}

/** The results of analyzing a violation, from which the sentence is built. */
export interface ViolationFacts {
  readonly history: CausalHistory;
  readonly violation: Violation;
  /** The first row of the step after which the property was false, or -1 if no step was running. */
  readonly step: number;
  readonly holdings: readonly NodeValues[];
  /** The values of all honest members, for a violation that singles out no node. */
  readonly memberValues: () => readonly NodeValues[];
  /** The members that were Byzantine at the time of the violation. */
  readonly byzantine: readonly number[];
  /** Those of them that haven't been silent since. */
  readonly byzantineSenders: readonly number[];
  readonly values: readonly string[];
  readonly forked: ForkStep | null;
  readonly votes: readonly (Votes | null)[];
  readonly onBothSides: readonly [number, number] | null;
  readonly news: OneSidedMessage | null;
  readonly fork: Fork | null;
  readonly entry: DifferingEntry | null;
  readonly rivals: RivalDecisions | null;
  /** For a run of an untimed exploration, whose times mean nothing: a sentence on why a liveness property stays unmet. */
  readonly ending: string | undefined;
  /** See `missedGuarantee`. */
  readonly guarantee: string | null;
}

/** Longer values are cut down to where they differ. */
const maxValueLength = 40;

/** For each of two nodes, the shortest word that distinguishes its state from the other's. */
export function sideValues(one: NodeValues, other: NodeValues): readonly [string, string] {
  for (const [variable, first] of one.values) {
    const second = other.values.get(variable);
    if (second === undefined || first === second) continue;
    if (Math.max(first.length, second.length) <= maxValueLength && wordsOf(first).length === 1 && wordsOf(second).length === 1)
      return [first, second];
    const [left, right] = differingWords(first, second);
    return [keyWord(left), keyWord(right)];
  }
  return ['', ''];
}

/** The most informative differing word. Strings are preferred to names, and names to numbers. */
function keyWord(stretches: ReturnType<typeof differingWords>[0]): string {
  const words = stretches.filter(({ differs }) => differs).flatMap(({ text }) => wordsOf(text));
  const kinds = [/^"/, /(\[\d+|\w\[".*")\]$/, /^\p{L}/u, /\d/];
  for (const kind of kinds) {
    const found = words.find((text) => kind.test(text));
    if (found !== undefined) return found;
  }
  return '';
}

/** A missed guarantee comes first, with the faults behind it, and the state of the nodes follows it. */
export function explanationOf(facts: ViolationFacts, hasDeadline: boolean): Pick<Cause, 'sentence' | 'step' | 'moments'> {
  const [sentence, step] = [sentenceOf(facts), stepSentence(facts, hasDeadline)];
  if (!facts.guarantee) return { sentence, step, moments: listMoments(facts) };
  const faults = isLate(facts)
    ? clausesOf(
        nodesWere(facts, downAt(facts.history), 'down'),
        nodesWere(facts, facts.byzantine, 'Byzantine'),
        cutText(facts) ?? describeHealedCut(facts),
      )
    : '';
  return { sentence: [{ text: `${facts.guarantee}${faults}.` }], step: `${sentenceText(sentence)} ${step}`.trim(), moments: [] };
}

function listMoments(facts: ViolationFacts): CauseMoment[] {
  const { history, holdings, entry, forked, onBothSides, news } = facts;
  const { trace } = history;
  if (holdings.length !== 2 || isLate(facts)) return [];
  const sends = (forked?.sent ?? onBothSides ?? (news ? [news.row] : [])).map((row) => ({
    row,
    text: `sends ${nameOf(facts, trace.peer[row] as number)} ${nameAt(trace, row)}(${detailAt(trace, row)})`,
  }));
  if (sends.length === 0 && !entry) return [];
  const decisions = holdings.flatMap(({ decision: row, values, changed }, at) => {
    const written = new Map(entry ? [[entry.path, entry.values[at] ?? '']] : [...values].filter(([variable]) => changed.has(variable)));
    return row < 0 ? [] : { row, text: `sets ${heldText(written)} after ${triggerText(history, row)}` };
  });
  return [...sends, ...decisions]
    .sort((a, b) => a.row - b.row)
    .map(({ row, text }) => ({ time: trace.time[row] as number, node: nameOf(facts, trace.node[row] as number), text }));
}

function sentenceOf(facts: ViolationFacts): readonly SentencePart[] {
  if (facts.forked) return told(facts, facts.forked);
  if (isLate(facts)) return missing(facts);
  if (facts.holdings.length === 2) return apart(facts);
  return alone(facts);
}

/** What `sentenceOf` leaves unsaid about the step that broke the property, or ''. */
function stepSentence(facts: ViolationFacts, hasDeadline: boolean): string {
  const { history, step, forked, holdings, violation } = facts;
  if (isLate(facts))
    return facts.ending ?? `${hasDeadline ? 'Its deadline passed' : 'It was still unmet when the run ended'}${guessReason(facts)}`;
  if (violation.kind === 'always' && violation.event < 0 && violation.time > 0)
    return `Its condition was already false at ${formatDuration(violation.time)}, when the \`always\` began to apply.`;
  const crash = crashText(facts);
  if (crash !== null) return !forked && holdings.length === 1 ? '' : `It broke when ${crash}.`;
  if (step < 0)
    return violation.time === 0 ? 'It was broken from the start.' : 'No handler ran at that moment, so the cause lies in an earlier step.';
  const node = history.trace.node[step] as number;
  const isNamed = !forked && (holdings.length < 2 || holdings.some((holding) => holding.node === node));
  return isNamed ? '' : `It broke at ${formatDuration(violation.time)} on ${nameOf(facts, node)}, after ${triggerText(history, step)}.`;
}

/** The end of the sentence about a missed deadline. */
function guessReason(facts: ViolationFacts): string {
  if (cutText(facts) !== null)
    return '. The other members may still keep the service up. To test the recovery instead, end the fault with `for:`.';
  if (!facts.forked && facts.byzantine.length + downAt(facts.history).length > 0) return ', possibly because of the faulty nodes.';
  if (describeHealedCut(facts) !== null) return ', possibly because messages were lost in the partition.';
  return ', and dsys could not identify the cause.';
}

/** The crash that broke the property without any step of a node, as a clause. */
function crashText(facts: ViolationFacts): string | null {
  const { history, violation, step } = facts;
  const { trace } = history;
  const crashed: string[] = [];
  for (let row = violation.event; step < 0 && row >= 0 && trace.time[row] === violation.time; row -= 1) {
    if (trace.kind[row] === EventKind.crash) crashed.unshift(nameOf(facts, trace.node[row] as number));
  }
  return crashed.length > 0 ? `${names(crashed)} crashed` : null;
}

function isLate({ violation }: ViolationFacts): boolean {
  return violation.kind === 'eventually' || violation.kind === 'leads_to';
}

/** A node's name, followed by its step if that step broke the property: `replica[2] (after Vote from replica[0])`. */
function actorOf(facts: ViolationFacts, node: number): string {
  const { history, step } = facts;
  return step >= 0 && history.trace.node[step] === node
    ? `${nameOf(facts, node)} (after ${triggerText(history, step)})`
    : nameOf(facts, node);
}

/** `replica[0] lied: it told replica[1] "v1" and replica[2] "v2", and both believed it.` */
function told(facts: ViolationFacts, { sent }: ForkStep): readonly SentencePart[] {
  const { history, values, fork, holdings } = facts;
  const { trace } = history;
  const [first, second] = sent.map((row) => nameOf(facts, trace.peer[row] as number));
  const contents = sent.map((row) => detailAt(trace, row));
  const message = nameAt(trace, sent[0]);
  const speaker = `${nameOf(facts, fork?.node ?? -1)} ${fork?.lies ? 'lied: it ' : ''}`;
  const direct = holdings.every(({ node }, at) => node === trace.peer[sent[at] as number]);
  const end = direct && fork?.lies ? ', and both believed it.' : '.';
  const saysValues = values.every((value, at) => value !== '' && contents[at]?.includes(value));
  // The position of a decision says more than its hash.
  const isOpaque = facts.rivals !== null && values.every((value) => shortenHashes(value) !== value);
  if (saysValues && !isOpaque)
    return [{ text: `${speaker}told ${first} ` }, side(values, 0), { text: ` and ${second} ` }, side(values, 1), { text: end }];
  const sending = `sent ${first} and ${second} different ${message} messages`;
  const difference = describeDifference(facts, `, after ${nameOf(facts, fork?.node ?? -1)} ${fork?.lies ? 'lied and ' : ''}${sending}`);
  return difference ?? [{ text: `${speaker}${sending}${end}` }];
}

function side(values: readonly string[], at: number): SentencePart {
  return { text: values[at] ?? '', side: at };
}

/** Two nodes that disagree, or that agree where they must not. */
function apart(facts: ViolationFacts): readonly SentencePart[] {
  const { holdings, values } = facts;
  const [one, other] = holdings as readonly [NodeValues, NodeValues];
  const [first, second] = holdings.map(({ node }) => actorOf(facts, node));
  const shared = [...one.values.keys()].filter((variable) => other.values.has(variable));
  const differing = shared.find((variable) => one.values.get(variable) !== other.values.get(variable));
  const reason = reasonOf(facts) || (shared.length > 0 && differing !== undefined ? rolesText(facts, shared) : '');
  if (shared.length === 0) return [{ text: `${first} has ${heldText(one.values)}, but ${second} has ${heldText(other.values)}${reason}.` }];
  if (facts.entry) return describeDisagreement(facts, facts.entry.path, reason);
  if (differing === undefined) {
    const [cut] = shared.filter((variable) => one.values.get(variable)?.endsWith('…'));
    if (cut) return describeDisagreement(facts, cut, reason);
    return [{ text: `${first} and ${second} both have ${heldText(one.values)}${reason}.` }];
  }
  const whole = holdings.map((holding) => holding.values.get(differing) ?? '');
  const isOneSided = values.includes('');
  const shown = whole.map((value, at) => ({ text: isOneSided ? short(value) : (values[at] ?? ''), side: at }));
  const [left, right] = shown as [SentencePart, SentencePart];
  if (shown.every(({ text }, at) => text === whole[at]))
    return [{ text: `${first} has ${differing} = ` }, left, { text: `, but ${second} has ` }, right, { text: `${reason}.` }];
  if (!isOneSided)
    return [{ text: `In ${differing}, ${first} has ` }, left, { text: ` and ${second} has ` }, right, { text: `${reason}.` }];
  // Showing only one node's extra element would read as if that were its whole value.
  const more = values.findIndex((value) => value !== '');
  const isNew = more >= 0 && !wordsOf(whole[1 - more] ?? '').includes(values[more] ?? '');
  if (!isNew) return describeDisagreement(facts, differing, reason);
  const [has, lacks] = more === 0 ? [first, second] : [second, first];
  return [{ text: `In ${differing}, ${has} has ` }, side(values, more), { text: ` and ${lacks} doesn't${reason}.` }];
}

/** For a variable whose text in the trace doesn't show the difference. */
function describeDisagreement(facts: ViolationFacts, variable: string, reason: string): readonly SentencePart[] {
  const [first, second] = facts.holdings.map(({ node }) => actorOf(facts, node));
  return describeDifference(facts, reason) ?? [{ text: `${first} and ${second} disagree on ${variable}${reason}.` }];
}

/** The decision or else the entry in which the two nodes differ, if that is known. */
function describeDifference(facts: ViolationFacts, reason: string): readonly SentencePart[] | null {
  const { rivals, entry, forked, holdings } = facts;
  const values = (rivals ?? entry)?.values.map(short);
  if (!values) return null;
  const [first, second] = holdings.map(({ node }) => (forked ? nameOf(facts, node) : actorOf(facts, node)));
  const opening = rivals
    ? `Decision ${rivals.position} forks: ${first} has ${rivals.field && `${rivals.field} = `}`
    : `${first} has ${entry?.path} = `;
  return [{ text: opening }, side(values, 0), { text: `, but ${second} has ` }, side(values, 1), { text: `${reason}.` }];
}

/** The variables that the property reads on only one of the nodes. They say why the two must agree, such as that one has committed. */
function rolesText(facts: ViolationFacts, shared: readonly string[]): string {
  const clauses = facts.holdings.flatMap(({ node, values }) => {
    const own = new Map([...values].filter(([variable]) => !shared.includes(variable)));
    return own.size > 0 ? [`${nameOf(facts, node)} has ${heldText(own)}`] : [];
  });
  return clauses.length > 0 ? `, although ${clauses.join(' and ')}` : '';
}

/** The clause that explains the disagreement: whose votes each side counted, or which message only one side received. */
function reasonOf(facts: ViolationFacts): string {
  const { history, votes, onBothSides, news, holdings } = facts;
  const { trace } = history;
  const [one, other] = votes;
  const sender = (row: number): string => nameOf(facts, trace.node[row] as number);
  if (onBothSides) {
    const restarted = restartedBetween(history, ...onBothSides) ? ', and restarted in between' : '';
    // Two votes with different contents, such as their terms, needn't be a double vote.
    const [first = '', second = ''] = onBothSides.map((row) => detailAt(trace, row));
    const sent = (row: number): string => `${one?.message}(${short(detailAt(trace, row))}) to ${nameOf(facts, trace.peer[row] as number)}`;
    const different = short(first) === short(second) ? `them different ${one?.message} messages` : names(onBothSides.map(sent));
    return `: ${sender(onBothSides[0])} sent ${first === second ? `${one?.message} to both` : different}${restarted}`;
  }
  if (facts.byzantineSenders.length > 0 && !news?.lies) return `, while ${nodesWere(facts, facts.byzantineSenders, 'Byzantine')}`;
  if (one && other && isSameVote(one, other) && one.sent.length > 0 && other.sent.length > 0) {
    const [some, others] = [one, other].map(({ sent }) => names(sent.map(sender)));
    return `: ${nameOf(facts, one.node)} received ${one.message} from ${some}, while ${nameOf(facts, other.node)} received ${other.sent.length === 1 ? `another ${one.message}` : `other ${one.message} messages`} from ${others}`;
  }
  if (!news) return describeSeparation(facts);
  const [told, unaware] = [holdings[news.side], holdings[1 - news.side]].map((holding) => nameOf(facts, holding?.node ?? -1));
  const teller = sender(news.row);
  switch (news.other) {
    case 'lost':
      return `: ${teller} told both, but its message to ${unaware} was lost`;
    case 'late':
      return `: ${teller} told both, but its message to ${unaware} came too late`;
    case 'never sent before a crash':
      return `: ${teller} told ${told}, and crashed before it told ${unaware}`;
    default: {
      // The other node may have got a message of the same type, so the contents tell the two apart.
      const name = nameAt(trace, news.row);
      const isAmbiguous = trace.kind.some(
        (kind, row) =>
          kind === EventKind.send &&
          sender(row) === teller &&
          trace.peer[row] === holdings[1 - news.side]?.node &&
          nameAt(trace, row) === name,
      );
      const message = isAmbiguous ? `${name}(${short(detailAt(trace, news.row))})` : name;
      return `: ${news.lies ? `${teller}, which is Byzantine,` : teller} sent ${message} to ${told}, but not to ${unaware}`;
    }
  }
}

function restartedBetween({ trace }: CausalHistory, first: number, second: number): boolean {
  const [from, to] = first < second ? [first, second] : [second, first];
  for (let row = from; row < to; row += 1) {
    if (trace.kind[row] === EventKind.recover && trace.node[row] === trace.node[first]) return true;
  }
  return false;
}

/** Describes a liveness property that wasn't met in time. */
function missing(facts: ViolationFacts): readonly SentencePart[] {
  const { holdings, history, violation } = facts;
  const at = facts.ending ? 'the end of the run' : formatDuration(violation.time);
  const cut = cutText(facts) ?? describeHealedCut(facts);
  const down = nodesWere(facts, downAt(history), 'down');
  const lost = down ? '' : lossText(facts);
  const why = facts.guarantee
    ? clausesOf(lost)
    : clausesOf(down, lost, nodesWere(facts, facts.byzantine, 'Byzantine')) + (cut === null ? '' : `, and ${cut}`);
  // The node whose state changed least recently is the one that is waiting.
  const [waiting, other] = [...holdings].sort((a, b) => a.decision - b.decision);
  if (!waiting) return [{ text: `${violation.property} hadn't come true by ${at}${why}.` }];
  const rest = other ? `, while ${nameOf(facts, other.node)} has ${heldText(other.values)}` : '';
  const held = heldText(waiting.values);
  const state =
    waiting.decision < 0 ? `still has ${held}` : `has had ${held} since ${formatDuration(history.trace.time[waiting.decision] as number)}`;
  return [{ text: `At ${at}${facts.ending ? ',' : ''} ${nameOf(facts, waiting.node)} ${state}${rest}${why}.` }];
}

function clausesOf(...clauses: readonly (string | null)[]): string {
  const text = clauses.filter(Boolean).join(', and ');
  return text && `: ${text}`;
}

function nodesWere(facts: ViolationFacts, nodes: readonly number[], condition: string): string {
  return nodes.length === 0 ? '' : `${names(nodes.map((node) => nameOf(facts, node)))} ${nodes.length === 1 ? 'was' : 'were'} ${condition}`;
}

/** A type of message that never reached the node that waits, as a clause, or ''. */
function lossText(facts: ViolationFacts): string {
  const { holdings, history } = facts;
  const { trace, last } = history;
  const reached = new Set<number>();
  const lost = new Map<number, number>();
  for (let row = 0; row <= last; row += 1) {
    if (!holdings.some(({ node }) => node === trace.node[row])) continue;
    if (trace.kind[row] === EventKind.deliver) reached.add(trace.name[row] as number);
    if (trace.kind[row] === EventKind.lose) lost.set(trace.name[row] as number, row);
  }
  const [, row] = [...lost].find(([name]) => !reached.has(name)) ?? [];
  if (row === undefined) return '';
  return `${nameAt(trace, row)} from ${nameOf(facts, trace.peer[row] as number)} to ${nameOf(facts, trace.node[row] as number)} was lost`;
}

/** A disconnection or partition that involves the property's nodes and hasn't ended, as a clause. */
function cutText(facts: ViolationFacts): string | null {
  const { history, holdings } = facts;
  const { trace } = history;
  if (trace.truncated || facts.ending) return null;
  for (const cut of listCuts(history).filter(({ end }) => end === null)) {
    for (const { node } of holdings) {
      const others = trace.nodes.filter((_, other) => separates(cut, node, other));
      if (others.length === 0) continue;
      if (cut.reach.kind === 'sides') return `${nameOf(facts, node)} is still cut off from ${names(others)}`;
      return `the link ${detailAt(trace, cut.start).replace(/\{([^,}]*)\}/g, '$1')} is still cut`;
    }
  }
  return null;
}

/** A clause if a partition keeps the property's two nodes apart and has lost messages, or else ''. */
function describeSeparation({ history, holdings: [one, other] }: ViolationFacts): string {
  if (!one || !other || history.trace.truncated) return '';
  const cuts = listCuts(history).filter((cut) => cut.end === null && cut.reach.kind === 'sides' && separates(cut, one.node, other.node));
  return cuts.some((cut) => hasDropped(history, cut)) ? ', while a partition keeps them apart' : '';
}

/** The last partition that kept the property's two nodes apart, lost messages and has ended, as a clause. */
function describeHealedCut(facts: ViolationFacts): string | null {
  const { history, holdings } = facts;
  const [one, other] = holdings.toSorted((a, b) => a.decision - b.decision);
  if (!one || !other || facts.ending) return null;
  const cut = listCuts(history).findLast((each) => separates(each, one.node, other.node) && hasDropped(history, each));
  if (!cut?.end || cut.reach.kind !== 'sides') return null;
  const until = formatDuration(history.trace.time[cut.end] as number);
  return `${nameOf(facts, one.node)} was cut off from ${nameOf(facts, other.node)} until ${until}`;
}

/** Nodes that had crashed and not recovered by the end of the history. */
function downAt({ trace, last }: CausalHistory): readonly number[] {
  const down = new Set<number>();
  for (let row = 0; row <= last; row += 1) {
    if (trace.kind[row] === EventKind.crash) down.add(trace.node[row] as number);
    if (trace.kind[row] === EventKind.recover) down.delete(trace.node[row] as number);
  }
  return [...down];
}

/** Describes a violation by a single node. */
function alone(facts: ViolationFacts): readonly SentencePart[] {
  const { holdings, history, violation, step } = facts;
  const [holding] = holdings;
  if (!holding)
    return [
      { text: (violation.kind === 'always' && membersText(facts)) || `${violation.property} broke at ${formatDuration(violation.time)}.` },
    ];
  const { decision, node, values, changed } = holding;
  const actor = history.trace.node[step] ?? node;
  const trigger = step < 0 ? crashText(facts) : `${triggerText(history, step)}${actor === node ? '' : ` on ${nameOf(facts, actor)}`}`;
  const after = trigger === null ? '' : `After ${trigger}, `;
  if (values.size === 0) return [{ text: `${after}${violation.property} broke on ${nameOf(facts, node)}.` }];
  // The variables that this step didn't change satisfied the property before.
  const shown = decision === step && changed.size > 0 ? new Map([...values].filter(([variable]) => changed.has(variable))) : values;
  return [{ text: `${after}${nameOf(facts, node)} has ${heldText(shown)}.`.replace(/\u2026\.$/, '…') }];
}

/** `At 2s, n[0] and n[2] have leads = true; n[1] has leads = false.`, or '' if the values are too varied for a sentence. */
function membersText(facts: ViolationFacts): string {
  const groups = groupBy(
    facts.memberValues().filter(({ values }) => values.size > 0),
    ({ values }) => heldText(values),
  );
  if (groups.size === 0 || groups.size > 3) return '';
  const clauses = [...groups].map(
    ([held, nodes]) => `${names(nodes.map(({ node }) => nameOf(facts, node)))} ${nodes.length === 1 ? 'has' : 'have'} ${held}`,
  );
  return `At ${formatDuration(facts.violation.time)}, ${clauses.join('; ')}.`;
}

function triggerText({ trace }: CausalHistory, step: number): string {
  const name = nameAt(trace, step);
  switch (trace.kind[step]) {
    case EventKind.deliver:
      return `${name} from ${trace.nodes[trace.peer[step] as number]}`;
    case EventKind.timeout:
      return `its timer ${name}`;
    case EventKind.recover:
      return 'a restart';
    case EventKind.call:
      return `its call of ${name}`;
    default:
      return 'its start';
  }
}

function nameOf({ history }: Pick<ViolationFacts, 'history'>, node: number): string {
  return history.trace.nodes[node] ?? '';
}

function heldText(values: ReadonlyMap<string, string>): string {
  const texts = [...values].slice(0, 3).map(([variable, value]) => `${variable} = ${short(value)}`);
  return texts.length === 0 ? 'nothing to show' : names(texts);
}

function short(value: string): string {
  return value.length > maxValueLength ? `${value.slice(0, maxValueLength - 1)}…` : value || '""';
}

function names(all: readonly string[]): string {
  if (all.length > 4) return counted(all.length, 'node');
  return all.length === 0 ? 'nobody' : enumerated(all);
}
