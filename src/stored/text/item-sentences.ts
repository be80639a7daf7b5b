import type { GapName } from '../../findings/gap-names.ts';
import { oldWords } from '../../language/frontend/old-words.ts';

/*
 * The "Not checked" sentences of 0.8, which `accept unchecked` lines could quote. The patterns are frozen: they describe stored text, so
 * they don't follow today's messages.
 */

export interface QuotedItem {
  readonly name: GapName;
  /** Null if the sentence doesn't list them all. */
  readonly subjects: readonly string[] | null;
}

/** The item that a sentence stood for. It may lack its explanation. Undefined if the table has no such sentence. */
export function readSentence(quotation: string, isOfRun: boolean): QuotedItem | undefined {
  const sentence = normalize(quotation);
  for (const [pattern, name, read = readNames] of isOfRun ? sentencesOfRuns : sentencesOfChecks) {
    const match = new RegExp(`^(?:${pattern})${explanation}`).exec(sentence);
    if (match) return { name, subjects: read(match.slice(1).filter((part) => part !== undefined)) };
  }
  return undefined;
}

/** Backticks, line breaks and a final full stop made no difference. */
export function normalize(quotation: string): string {
  return quotation.replaceAll('`', '').replace(/\s+/g, ' ').trim().replace(/\.$/, '');
}

const explanation = '(?:$|, (?:which|because|whose)\\b|; )';

type SubjectReader = (parts: readonly string[]) => readonly string[] | null;
type Sentence = readonly [pattern: string, name: GapName, read?: SubjectReader];

/** Reads lists such as "a, b and c", and a deployment with its group, "Echo on west". Null for a count, such as "3 more". */
function readNames(parts: readonly string[]): string[] | null {
  const names = parts.flatMap((part) => part.split(/, | and | on /));
  return names.some((name) => name.includes(' ')) ? null : names;
}

function adding(...subjects: string[]): SubjectReader {
  return (parts) => readNames([...parts, ...subjects]);
}

function readHandlers([deployment = '', list = '']: readonly string[]): string[] | null {
  const handlers = list.split(/, | and /);
  const isComplete = handlers.every((handler) => handler.startsWith('on '));
  return isComplete && !deployment.includes(' ') ? [deployment, ...handlers] : null;
}

function readBudget([verb = '', model = '']: readonly string[]): string[] {
  return [model, oldWords.get(verb) ?? verb];
}

function readAction([action = '']: readonly string[]): string[] {
  return [action.replace(/\b(?:disconnect|lose|omit)(?=\()/g, (verb) => oldWords.get(verb) ?? verb)];
}

const verbatim: SubjectReader = (parts) => parts;
const unlisted: SubjectReader = () => null;

const sentencesOfChecks: readonly Sentence[] = [
  ['the (?:scenarios|explorations|scenarios and explorations)', 'skipped-runs'],
  ['the (?:scenarios|explorations|scenarios and explorations), until --program names the program of (.+)', 'programs'],
  ['the proofs', 'proofs'],
  ['what the nodes do|anything except quorum availability', 'no-protocol'],
  ['the nodes of (.+?)', 'idle-nodes'],
  ['any faults', 'no-faults'],
  ['some faults of (\\S+?)', 'no-faults'],
  ['the failure of \\S+ (.+?) as a whole', 'domain-failure'],
  ['the failure of (.+?)', 'node-failure'],
  ['the outage of zones? (.+?)', 'zone-outage'],
  ['the downtime during an outage of \\S+ (.+?)', 'downtime-zones'],
  ['what a zone outage does to (.+?)', 'unplaced-nodes'],
  ['links that lose every message', 'dead-links'],
  ['an attacker who moves from node to node', 'moving-attacker'],
  ['the loss of unsynced writes in (.+?)', 'unsynced-writes'],
  ['messages that take longer than the delay of \\S+?', 'late-messages'],
  ['which faults (.+?) survives', 'no-requirements'],
  ['whether (.+?) stays available', 'no-liveness'],
  ['whether (.+?) stays safe', 'no-safety'],
  ['whether (.+?) stays safe when disks are lost', 'lost-disks'],
  ['whether (.+?) stays safe with Byzantine members', 'byzantine-members'],
  ["whether a member that sends but can't receive disrupts (.+?)", 'deaf-member'],
  ['how services cope with links that lose messages', 'service-fault', adding('links')],
  ['how services cope with wrong answers on the nodes that their needs lines name', 'service-fault', adding('byzantine')],
  ['how services cope with slow answers on the nodes that their needs lines name', 'service-fault', adding('slow')],
  ['how services cope with message loss on the nodes that their needs lines name', 'service-fault', adding('loss')],
  ['slow answers of (.+?)', 'service-fault', adding('slow')],
  ['how (.+?) copes with crashes', 'uncovered-fault', adding('crash')],
  ['how (.+?) copes with zone outages', 'uncovered-fault', adding('outage')],
  ['how (.+?) copes with partitions', 'uncovered-fault', adding('partition')],
  ['how (.+?) copes with Byzantine nodes', 'uncovered-fault', adding('byzantine')],
  ['how (.+?) copes with message loss', 'uncovered-fault', adding('loss')],
  ['how (.+?) copes with duplicated messages', 'uncovered-fault', adding('duplicate')],
  ['how (.+?) copes with slow nodes', 'uncovered-fault', adding('slow')],
  ['how (.+?) copes with pauses', 'uncovered-fault', adding('slow', 'pause')],
  ['how (.+?) copes with clock skew', 'uncovered-fault', adding('skew')],
  ['how (.+?) copes with \\S+% message loss', 'uncovered-attribute', adding('loss')],
  ['the propert(?:y|ies) (.+?) of (\\S+?(?: on \\S+?)?)(?: under (?!the |\\d)(.+?))?', 'untested-properties'],
  ['the propert(?:y|ies) .+ under .+', 'untested-properties', unlisted],
  ['the requirement .+', 'undecided-requirement', unlisted],
  ['whether the quorums of (\\S+) overlap', 'quorum-overlap'],
  ['how long workload (\\S+) waits after a fault', 'endless-wait'],
  ['the failovers of (.+?) in services', 'bypassed-failovers'],
  ['whether the members of (\\S+) share the load as serving assumes', 'passive-capacity'],
  ['whether a partition cuts off (.+?)', 'external-partition'],
  ['the probability that any partition of (.+?) is compromised', 'shard-compromise'],
  ['(?:for .+, )?the downtime during failovers', 'failover-downtime', unlisted],
  ['(?:for .+, )?the cut links of .+', 'cut-links', unlisted],
  ['(?:for .+, )?other (?:choices of |ring orders|partitions or shards).*', 'chosen-nodes', unlisted],
  ['the load of \\S+?', 'unknown-load', unlisted],
  ["what clients see of a scenario's fault", 'silenced-clients', unlisted],
  ['the effect of (\\w+)(?:: \\S+)? of a link', 'unused-value', adding('links')],
  ['the effect of (\\w+)(?:: \\S+)? of (\\S+?)', 'unused-value'],
  ['other networks than .+', 'other-draws'],
  ['in change \\S+, .+', 'change', unlisted],
];

const property = '(?:invariant|eventually|leads_to|always) (\\S+)';

const sentencesOfRuns: readonly Sentence[] = [
  ['what the runs did|any property', 'no-property'],
  ['the whole scenario', 'no-seeds'],
  ['the rest of the scenario', 'unfinished-runs'],
  ['higher rates', 'higher-rates'],
  ['whether a crash between two syncs of a handler is safe: .+', 'torn-writes'],
  ['(?:whether )?\\S+ exercises the protocol: .+', 'idle-runs'],
  ['whether (.+) holds after the loss of a store: .+', 'lost-store', verbatim],
  [`${property} before the last fault`, 'early-violation'],
  [`${property}: (?:its condition never held|it was already true).*`, 'vacuous-property'],
  [`${property}: .+`, 'open-property'],
  [
    '(.+?): (?:it never happened|it never came true|it injected no faults|its target matched no node|none of its faults|its nodes (?:behaved|never read|have no timers)|it stopped no node|it delayed no message|it met no message).*',
    'idle-action',
    readAction,
  ],
  [
    "(.+?): (?:no \\S* ?call was answered|\\S+ was never (?:called|acknowledged)|runs don't show|a history was too hard|.*\\(in \\d+ of \\d+ seeds?, first in seed \\d+\\)).*",
    'open-expectation',
    verbatim,
  ],
  ['(\\w+)(?:: \\S+)? of a link', 'left-out-value', adding('links')],
  ['(\\w+): \\S+ of (\\S+?)', 'left-out-value'],
  ['any run|runs of more than \\S+ steps?', 'unfinished-search'],
  ['the runs that the hunt did not try', 'hunt'],
  ['runs that loop forever', 'endless-runs'],
  ['handler errors in runs of more than \\S+ steps?', 'later-errors'],
  ["runs that don't pass through .+", 'other-starts'],
  ["duplicates of the messages that arrived before the search's starting state", 'early-duplicates'],
  ['what happens after a run violates .+', 'constrained-runs'],
  ['some runs use up timeouts and end before the duration', 'exhausted-timeouts'],
  ['the time after \\S+?', 'unreached-time'],
  ['the within of (.+?)', 'ignored-deadline'],
  ['deadlines of (.+?) after \\S+?', 'late-deadline'],
  ['(\\S+) in states where its condition ends in an error', 'condition-error'],
  ['whether (\\S+) holds after gst in runs where it becomes false again', 'relapse-after-gst'],
  ['runs that keep restarting the timer (\\S+) before it fires, which would break (\\S+?)', 'restarted-timer'],
  ['the results? of (.+?)', 'unanswered-calls'],
  ['(?:a handler|handlers) of (.+) that never ran: (.+)', 'idle-handlers', readHandlers],
  ['whether a real run reaches .+', 'abstract-coverage'],
  ['whether the run that was found can happen on your links, because rounding.*', 'early-arrival'],
  ['whether the run that was found can happen on your links, because a replayed.*', 'early-replay'],
  ['messages that take longer than the delay, although .+', 'slow-links'],
  ['any fault', 'untried-faults'],
  ['the pauses of (\\S+?)', 'untried-faults', adding('pause')],
  ['the links that fail in the (\\S+) faults of (\\S+?)', 'untried-cuts', readBudget],
  ['the (cut|disconnect) faults of (\\S+?)', 'untried-cuts', readBudget],
  ['the (\\S+) faults of (\\S+?)', 'untried-faults', readBudget],
  ['partitions with three or more sides', 'many-sided-partitions'],
  ['runs in which refusing shows a crashed node', 'visible-crashes'],
  ['messages that are lost during the time to (reroute)', 'lost-messages'],
  ['messages that are lost on links that (traffic) overloads', 'lost-messages'],
  ['messages that a node with an omission fault drops while it relays them for others', 'relay-omissions'],
  ['runs in which a Byzantine node alters a message that it relays for others', 'altering-relays'],
  ['runs in which a Byzantine node of (\\S+) crashes instead', 'byzantine-crashes'],
  ['runs in which a Byzantine node becomes honest again \\(recovers\\)', 'recovering-attacker'],
  ['calls that a Byzantine client makes up', 'byzantine-clients'],
  ['Byzantine attacks other than (.+?)', 'other-attacks'],
  ['any (\\S+) from a Byzantine node(?: that names .+)?', 'untried-messages'],
  [
    'other values that a Byzantine node could put into (?:answers to calls|(.+?)(?: and answers to calls)?)(?:, including .+)?',
    'untried-values',
  ],
  ['(.+?), because (?:eventually needs liveness|it needs a duration).*', 'skipped-property'],
  [
    '(.+?), because (?:its left side never|it applies from|the exploration calls no|every answer is a refusal|no call is answered).*',
    'vacuous-property',
  ],
];
