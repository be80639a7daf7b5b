import { markdownFence } from '../../src/output/report/markdown.ts';
import { completionContext, wordAt } from '../completion/context.ts';
import { beginnings } from '../completion/keywords.ts';
import { withoutStops } from '../completion/snippets.ts';

interface Explanation {
  readonly about: string;
  readonly example: string;
}

/** The meaning of the keyword or built-in type at an offset, with an example. Null for other words. */
export function keywordAt(
  text: string,
  offset: number,
): { readonly paragraphs: string[]; readonly range: { start: number; end: number } } | null {
  const found = wordAt(text, offset);
  if (!found) return null;
  const { word, start } = found;
  const end = start + word.length;
  const { block, dot, previousWord } = completionContext(text, end);
  if (dot >= 0) return null;
  const begins = beginnings[block]
    .filter(({ label }) => label.split(' ')[0] === word || label === `${previousWord} ${word}`)
    .map(({ about, snippet }) => ({ about, example: withoutStops(snippet) }));
  const others = [joiningWords, typeWords].flatMap((words) => (Object.hasOwn(words, word) && words[word]) || []);
  const said = (begins.length > 0 ? begins : others).map(({ about, example }) => `${about}\n\n${markdownFence(example)}`);
  return said.length > 0 ? { paragraphs: said, range: { start, end } } : null;
}

/** Keywords that appear inside a member. */
const joiningWords: Readonly<Record<string, Explanation>> = {
  across: {
    about: 'Places the nodes round-robin in the innermost zones. Several listed zones take turns.',
    example: 'node web[6] across eu',
  },
  leads_to: {
    about:
      'Whenever the left side holds, the right must hold by the `within` deadline, counted from then, GST or the last fault, whichever is latest.',
    example: 'eventually Answered within 5s {\n  forall m in members: m.waiting leads_to not m.waiting\n}',
  },
  as: {
    about: 'Casts a `Data` value to a type. If it has another type, the run ends with an error. In an `import`, it renames the import.',
    example: 'if m.command is Put { apply(m.command as Put) }\nimport Raft as Log from "dsys/consensus/raft"',
  },
  is: { about: 'Whether the value in a Data has this type.', example: 'if m.command is Put { apply(m.command as Put) }' },
  using: { about: 'The lemmas that the solver tries first in the induction step.', example: 'proof Agreement using OneVote, Counted' },
  within: {
    about: 'The deadline of the property, counted from GST or the last fault, whichever is later. Default: until the end of the run.',
    example: 'eventually Elected within 10s { exists m in members: m.leading }',
  },
  after: {
    about: 'The delay before an `always` must hold, before a timer fires, or between a `when` condition and its fault.',
    example: 'always Stable after 5s { exists m in members: m.leading }\nset heartbeat after 50ms\nwhen n > 2 after 10ms heal()',
  },
  under: {
    about: 'The fault model of a scenario, an exploration, a change or an `accept` line.',
    example: 'scenario Chaos under Production (duration: 30s) { }',
  },
  every: {
    about:
      "The timer fires periodically. It starts when the node starts or comes back, and `on timeout` needn't set it. `set` begins a new period, and `cancel` stops it.",
    example: 'timer heartbeat every 100ms',
  },
  from: {
    about:
      'The sender of a message, the node that calls, or the clients that make a call. In a proof, the lemmas that imply the claim. After `explore`, the scenario at whose end it starts.',
    example: 'on op: Acquire from client { owner = client  reply }',
  },
  with: {
    about: 'Gives named attributes. Completion inside the parentheses lists them.',
    example: 'link a -- b with (latency: 10ms, loss: 1%)',
  },
  of: { about: 'The nodes, zones or deployment that the line is about.', example: 'crash 1 of replica' },
  on: { about: 'The nodes that run a protocol, make the calls of a workload, or must meet a goal.', example: 'run Protocol on replica' },
  to: {
    about: 'The receiver. A call without it goes to any member.',
    example: 'call Get(key: 1) to any(replica)\nsend Vote(term) to candidate',
  },
  in: {
    about: 'Places nodes in zones, which take turns. In code, it tests or goes through the elements of a collection.',
    example: 'node replica[3] in [a, b, c]\nif sender in votes { return }',
  },
  any: {
    about: 'Any one of them can fail: a `zone`, a `domain`, a domain with a label, a node of a group, a `node`, or for `cut` a `link`.',
    example: 'outage any zone\nbyzantine any operator\ncrash any replica\ncut any link',
  },
  zone: { about: 'The budget counts whole zones instead of nodes.', example: 'outage any zone' },
  because: { about: 'The reason, which reports quote.', example: 'accept lost_writes of cache because "It is only a cache."' },
  forall: { about: 'Whether a condition holds for all elements.', example: 'forall a, b in correct: a.term == b.term' },
  exists: { about: 'Whether a condition holds for some element.', example: 'exists m in correct: m.leading' },
  leader: {
    about: 'Says which members lead. The picture of a run crowns them, and a fault action can name them as `leader`.',
    example: 'show leader: leading',
  },
  decided: {
    about: 'The decisions of a member, which the picture of a run compares with those of the others.',
    example: 'show decided: blocks',
  },
  keeps: {
    about: 'The keys that a member stores. The picture of a run shows those that no working member has any more.',
    example: 'show keeps: store.keys',
  },
  spread: {
    about: 'In `show`, the event that colors the members that a value has reached. In `node`, the zones take turns.',
    example: 'show spread: Heard\nnode replica[6] in spread(a, b, c)',
  },
};

const typeWords: Readonly<Record<string, Explanation>> = {
  Bool: { about: '`true` or `false`.', example: 'var leading: Bool = false' },
  Int: { about: 'An exact whole number, up to ±(2^53 − 1).', example: 'var term: Int = 0' },
  Real: { about: 'A number or a share.', example: 'const loss: Real = 1%' },
  String: { about: 'A text.', example: 'var owner: String = ""' },
  Duration: { about: 'A length of time.', example: 'const patience: Duration = 150ms' },
  Rate: { about: 'A number per unit of time.', example: 'const load: Rate = 500/s' },
  Size: { about: 'An amount of data.', example: 'const block: Size = 128KB' },
  Bandwidth: { about: 'An amount of data per second.', example: 'const line: Bandwidth = 1Gbps' },
  Node: { about: 'A node of the system. Nodes are compared by their index.', example: 'var leader: Node? = none' },
  Quorum: { about: 'A quorum system: the sets of nodes that are enough.', example: 'quorum Most = majority(members)' },
  Call: { about: 'A call that waits for its answer.', example: 'var waiting: Call? = none' },
  Data: { about: 'A value of any type.', example: 'operation Submit(command: Data)' },
  List: { about: 'Elements in order.', example: 'var log: List<Int> = []' },
  Set: { about: 'Distinct elements.', example: 'var votes: Set<Node> = {}' },
  Map: { about: 'A value for each key.', example: 'var seen: Map<Node, Duration> = {}' },
  Range: { about: 'The values between two bounds, including both.', example: 'const election: Range<Duration> = 150ms..300ms' },
  Signed: { about: 'A value with the signature of a node.', example: 'message Vote(block: Signed<Int>)' },
  Distribution: { about: 'A random value.', example: 'const delay: Distribution<Duration> = exponential(5ms)' },
};
