import { outcomeNames } from '../../src/findings/outcomes.ts';
import { faultActionWords } from '../../src/language/model/builtins/fault-actions.ts';
import { faultWords } from '../../src/language/model/builtins/faults.ts';
import { metrics, yearlyMetrics } from '../../src/language/model/builtins/metrics.ts';
import { corruptAction, needWords, partitionGoal } from '../../src/language/model/builtins/services.ts';
import { snippetOf } from './snippets.ts';

/** A keyword that begins a declaration or statement, with its description and its snippet. */
export interface KeywordEntry {
  readonly label: string;
  readonly about: string;
  readonly snippet: string;
}

const word = (label: string, about: string, snippet: string): KeywordEntry => ({ label, about, snippet });

/** The most common fault actions. */
const usualActions = ['crash', 'outage', 'partition', 'byzantine', 'cut', 'isolate', 'slow', 'pause'];

/** The fault actions, which can appear in a scenario on their own or after `at` and `when`. The common ones come first. */
export const faultActions: readonly KeywordEntry[] = Object.entries(faultActionWords)
  .map(([verb, { summary, example }]) => word(verb, summary, snippetOf(example)))
  .concat(word('corrupt', corruptAction.summary, snippetOf(corruptAction.example)))
  .sort((a, b) => rankOf(a.label) - rankOf(b.label));

/** Makes a tab stop of the count, the targets and each value. The zones of an example aren't the user's, so their list is left empty. */
function budgetSnippetOf(example: string): string {
  let stop = 0;
  return example.replace(/\[.*\]|(?<= )(?!of |with |\()[\w%]+/g, (value) => {
    stop += 1;
    return value.startsWith('[') ? `[\${${stop}}]` : `\${${stop}:${value === 'Store' ? 'store' : value}}`;
  });
}

function rankOf(action: string): number {
  const at = usualActions.indexOf(action);
  return at < 0 ? usualActions.length : at;
}

const needs = word('needs', 'The service is down if any of these nodes, deployments or services is down.', 'needs ${0}');
const verifies = word('verifies', 'Dependencies whose answers are checked, so that their lies deceive nobody.', 'verifies ${0}');
const startsAfter = word('starts_after', 'Dependencies that are needed only at startup, such as an image registry.', 'starts_after ${0}');

const state = [
  word('var', 'State that a crash erases.', 'var ${1:name} = ${0:0}'),
  word('fun', 'A function of the protocol.', 'fun ${1:name}(${2}) {\n\t$0\n}'),
];
const handlers = [
  word('on message', 'Runs when a message arrives.', 'on ${1:m}: ${2:Message} from ${3:sender} {\n\t$0\n}'),
  word('on timeout', 'Runs when a timer fires.', 'on timeout ${1:timer} {\n\t$0\n}'),
];
const protocolMembers = [
  word(
    'uses',
    'Builds on another protocol on the same nodes, with access to its state, events and operations.',
    'uses ${1:name}: ${0:Protocol}',
  ),
  word(
    'requires safety',
    'A condition that a deployment must meet for the protocol to be safe.',
    'requires safety ${1:intersect(Quorum)} because "${0}"',
  ),
  word(
    'requires liveness',
    'A condition that a deployment must meet for the protocol to make progress.',
    'requires liveness ${1:available(Quorum)} because "${0}"',
  ),
  word(
    'risks',
    "A guarantee that the protocol doesn't give. The summary of each deployment names it. `when` says which faults do the harm.",
    'risks ${1:stale_reads} "${0}"',
  ),
  word(
    'pauses',
    'How long calls stall after a failure that the protocol survives, such as during a leader election.',
    'pauses "${1:failover}" when one of ${2:members} fails with (mean: ${3:1s}, p99: ${0:2s})',
  ),
  word('pauses never', 'Calls never stall during the failures that the protocol survives.', 'pauses never'),
  word('tolerates pauses of', 'Calls continue for this long while a used protocol pauses.', 'tolerates pauses of ${1:name} for ${0:10s}'),
  word(
    'tolerates outage of',
    'Calls continue without a used protocol while this quorum is up.',
    'tolerates outage of ${1:name} with ${0:Quorum}',
  ),
  word(
    'solves',
    'The problem that the protocol solves. dsys then checks its known lower bounds and impossibility results.',
    'solves ${0:consensus}',
  ),
  word('carried by', 'The nodes that may pass its messages on.', 'carried by ${0:routers + members}'),
  word('connects', "The variables that hold a member's connections, over which others can run.", 'connects ${0:outbound}'),
  word('serves on', 'The members that take the requests of services.', 'serves on ${1:any} of ${0:members}'),
  word('spreads', 'How a value reaches all members, for estimates.', 'spreads ${1:Heard} with (payload: ${0:128KB})'),
  word('scales with', 'How the work grows with the number of members.', 'scales with (serial: ${1:5%}, crosstalk: ${0:0.1%})'),
  word(
    'stores',
    'Where the members keep the writes of an operation, for the metric `lost_writes`.',
    'stores ${1:Write.v} for m in ${2:members} with (values: ${3:m.log}, primary: ${0:m.leads})',
  ),
  word(
    'show',
    'What the picture of a run shows of each member: two labels, `leader`, `decided`, `keeps` and `spread`.',
    'show ${1:term}, leader: ${0:leading}',
  ),
  word('shards', 'Splits the data into partitions, each replicated on a few nodes of a role.', 'shards ${1:members} with (copies: ${0:3})'),
  word('quorum', 'A named quorum system.', 'quorum ${1:Majority} = ${0:majority(members)}'),
  word('durable', 'State that survives a crash.', 'durable ${1:name} = ${0:0}'),
  ...state,
  word('enum', 'A type with named values.', 'enum ${1:Name} { ${0} }'),
  word('record', 'A type with fields.', 'record ${1:Name}(${0})'),
  word('message', 'A message type.', 'message ${1:Name}(${0})'),
  word('event', 'An event that handlers can `emit` and expectations can count.', 'event ${1:Name}(${0})'),
  word('operation', 'An operation that clients can call.', 'operation ${1:Name}(${2}): ${0:Int}'),
  word('timer', 'A timer.', 'timer ${0:name}'),
  word('timer … every', 'A periodic timer, which starts when the node does.', 'timer ${1:beat} every ${0:100ms}'),
  ...handlers,
  word('on start', 'Runs when a node starts for the first time.', 'on start {\n\t$0\n}'),
  word('on recover', 'Runs when a node restarts after a crash.', 'on recover {\n\t$0\n}'),
  word('on operation', 'Runs when a client calls.', 'on ${1:op}: ${2:Operation} {\n\t$0\n}'),
  word('invariant', 'A condition that must hold after every step of a run.', 'invariant ${1:Name} {\n\t$0\n}'),
  word('eventually', 'A condition that must hold at some moment of a run.', 'eventually ${1:Name} within ${2:5s} {\n\t$0\n}'),
  word(
    'eventually … leads_to',
    'Whenever the first condition holds, the second must eventually hold.',
    'eventually ${1:Name} within ${2:5s} {\n\tforall m in members: ${3:m.waiting} leads_to ${0:not m.waiting}\n}',
  ),
  word(
    'always',
    'A condition that must hold continuously, starting a given time after the last fault.',
    'always ${1:Name} after ${2:5s} {\n\t$0\n}',
  ),
  word('role', 'State and handlers for some of the nodes.', 'role ${1:name} {\n\t$0\n}'),
];

/** The words that may begin a member or statement of a block. */
export const beginnings: Record<BlockKind, readonly KeywordEntry[]> = {
  file: [
    word('import', 'Imports names from another file or the standard library.', 'import ${1:Name} from "${0:dsys/}"'),
    word('system', 'Nodes, links and faults, and the protocols that run on them.', 'system ${1:Name} {\n\t$0\n}'),
    word('part', 'Lines of a system that are written once, and copied with arguments.', 'part ${1:Name}(${2:home}: ${3:Zone}) {\n\t$0\n}'),
    word('protocol', 'How nodes behave.', 'protocol ${1:Name}(${2}) {\n\t$0\n}'),
    word('external', 'A protocol that your own program implements.', 'external protocol ${1:Name} {\n\t$0\n}'),
    word(
      'product',
      'A real server: a protocol with the names and defaults of its settings.',
      'product ${1:Name}(${2}) {\n\truns ${0:Protocol}\n}',
    ),
    word('adversary', 'How a Byzantine node behaves.', 'adversary ${1:Name} for ${2:Protocol} {\n\t$0\n}'),
    word('lemmas', "The lemmas that `dsys prove` uses to prove a protocol's invariants.", 'lemmas ${1:Name} for ${2:Protocol} {\n\t$0\n}'),
    word(
      'specification',
      'The sequential behavior of the operations, which runs are checked against.',
      'specification ${1:Name} {\n\t$0\n}',
    ),
    word('const', 'A named value.', 'const ${1:name} = ${0}'),
  ],
  product: [
    word('version', 'The release of the real product that this declaration matches.', 'version "${0}"'),
    word('source', 'Where the defaults come from.', 'source "${0}"'),
    word('omits', "A part of the real product that isn't modeled. The summary lists it.", 'omits "${0}"'),
    word('role', "A kind of node, under the product's name for it. With `= nodes`, a `run` line can leave it out.", 'role ${0:name}'),
    word('runs', 'The protocol, with arguments that are computed from the settings.', 'runs ${1:Protocol}(${0})'),
    word('step', 'A kind of step that a `change` of this product can take.', 'step ${1:restart} with (run: ["${2}"], verify: "${0}")'),
    word('uses', 'Names the product that implements a protocol used by this product.', 'uses ${1:name}: ${0:Product}'),
    ...protocolMembers.filter(({ label }) => /^(?:requires|risks|shards|serves|carried|const|quorum)\b/.test(label)),
  ],
  system: [
    word('const', 'A named value.', 'const ${1:name} = ${0}'),
    word('zone', 'Nodes that can fail together.', 'zone ${0:name}'),
    word('node', 'A group of nodes. To place it in zones, add `in [a, b, c]`.', 'node ${1:server}[${2:3}]'),
    word('part', 'One copy of a part, or an array of copies. Each is a failure domain.', 'part ${1:name} = ${0:Part}'),
    word('domain', 'Nodes that share a risk across zones, such as an operator or a client.', 'domain ${1:operator} ${2:name} = ${0:nodes}'),
    word(
      'link',
      'Links between nodes, or a topology such as `link ring(replica)`.',
      'link ${1:replica} -- ${2:replica} with (latency: ${3:1ms})',
    ),
    word('channel', 'Attributes for all links between two sets of nodes.', 'channel ${1:a} -- ${2:b} with (latency: ${3:10ms})'),
    word('traffic', 'What nodes send to each other, by pairs or from a file.', 'traffic ${1:a} -> ${2:b} with (rate: ${3:1Gbps})'),
    word('latencies', 'Reads measured round-trip times between zones from a CSV file.', 'latencies "${0:pings.csv}"'),
    word('quorum', 'A named quorum system.', 'quorum ${1:Name} = ${0}'),
    word('timing', 'How long messages can take.', 'timing partially_synchronous(delay: ${1:200ms}, gst: ${2:0s})'),
    word('requires stays_connected', 'The surviving nodes must still reach each other.', 'requires stays_connected'),
    word('requires connected_share', 'This share of the survivors must stay connected.', 'requires connected_share >= ${0:90%}'),
    word('requires worst_diameter', 'The survivors must stay within this many hops.', 'requires worst_diameter <= ${0:6}'),
    word('requires link_utilization', 'No link may be busier than this.', 'requires link_utilization <= ${0:80%}'),
    word('requires worst_latency', 'The survivors must stay within this time of each other.', 'requires worst_latency <= ${0:100ms}'),
    word('faults', 'The faults that the system must survive.', 'faults ${1:Name} {\n\tcrash ${2:1} of ${3:replica}\n}'),
    word('run', 'Runs a product or protocol on nodes.', 'run ${1:Protocol} on ${2:replica}'),
    word(
      'workload',
      'Traffic: the calls that clients make to a protocol or service.',
      'workload ${1:traffic} on ${2:client} {\n\tcall ${3:Operation()} with (rate: ${4:10/s}, timeout: ${5:5s})\n}',
    ),
    word(
      'scenario',
      'A test: when faults are injected, and what to expect.',
      'scenario ${1:Name} under ${2:Faults} (duration: ${3:30s}, seeds: ${4:20}) {\n\t$0\n}',
    ),
    word(
      'explore',
      'Model checks every run of a few calls, and ends with a proof or the shortest counterexample.',
      'explore ${1:Name} under ${2:Faults} {\n\tcall ${0}\n}',
    ),
    word('service', 'Something that users rely on, with its needs and goals.', 'service ${1:Name} {\n\tneeds $0\n}'),
    word('external', 'A service that others run, with its published availability.', 'external ${1:Name} (availability: ${0:99.9%})'),
    word('dependencies of', 'What a deployment or a node group needs to run or to start.', 'dependencies of ${1:name} {\n\t$0\n}'),
    word(
      'accept',
      'Accepts one outcome of one deployment, such as lost writes. All other findings are still reported.',
      `accept \${1|${outcomeNames.join()}|} of \${2:deployment} because "\${0}"`,
    ),
    word(
      'accept unchecked',
      'Accepts one item of the "Not checked" summary, so that `--strict` no longer fails on it.',
      'accept unchecked "${1:item}" because "${0}"',
    ),
    word(
      'standby',
      'An asynchronous copy that can take over from its original.',
      'standby ${1:copy} of ${2:original} (lag: ${3:5s}, failover: ${0:15min})',
    ),
    word(
      'backup',
      'A periodic copy, which is lost only with its place.',
      'backup ${1:nightly} of ${2:original} in ${3:us} (every: ${4:24h}, restore: ${0:2h})',
    ),
    word('rebuild', 'Replaces stateless nodes after they have failed.', 'rebuild ${1:web} in ${2:us} (takes: ${0:20min})'),
    word(
      'assume',
      'Gives the failover time or replication lag of a deployment, as you have measured it.',
      'assume ${1:deployment} (failover: ${2:40s}) because "${0}"',
    ),
    word('change', 'A migration plan. Every step is checked against the fault models.', 'change ${1:Name} {\n\t$0\n}'),
    word('expect finding', 'A finding that the check must report.', 'expect finding ${0:DS3004}'),
    word('seed', 'The seed for random link shapes.', 'seed ${0:1}'),
  ],
  service: [
    needs,
    word('needs serving', needWords.serving.summary, 'needs serving(${1:500/s}, ${0:replica})'),
    word('prefers', 'Without these, the service is degraded but up.', 'prefers ${0}'),
    startsAfter,
    verifies,
    word(
      'survives',
      'The fault models that the service must survive, with its RTO and RPO. Under others, it may stop.',
      'survives ${1:Faults} with (rto: ${2:5min}, rpo: ${0:0s})',
    ),
    word('requires availability', yearlyMetrics.availability.summary, 'requires availability >= ${0:99.99%}'),
    word('requires downtime', metrics.downtime.summary, 'requires downtime <= ${0:1min}'),
    word('requires serves', partitionGoal.summary, 'requires serves [${0}] when cut off'),
  ],
  dependencies: [needs, startsAfter, verifies, word('leader', 'Dependencies that a node needs only while it leads.', 'leader needs ${0}')],
  change: [
    word('node', 'A machine that exists only for this change.', 'node ${1:fresh} in ${0:zone}'),
    word('goal', 'The members after the change. Without steps, dsys searches for the shortest safe order.', 'goal ${0}'),
    word('add', 'Adds a voting member.', 'add ${0}'),
    word('add … as learner', 'Adds a member that catches up without a vote.', 'add ${1:fresh} as learner'),
    word('promote', 'Gives a learner its vote.', 'promote ${0}'),
    word('remove', 'Removes a member.', 'remove ${0}'),
    word('move', 'Replaces a member by another node, which joins first.', 'move ${1:old} to ${0:fresh}'),
    word('restart', 'Restarts these members, one at a time.', 'restart ${0}'),
    word('upgrade', 'Restarts these members with another version, one at a time.', 'upgrade ${1:nodes} to "${0}"'),
    word('set', "Changes one of the product's settings.", 'set ${1:setting} = ${0}'),
    word('down', 'The members that have already failed when the change begins.', 'down ${0}'),
    word(
      'accept',
      'Accepts the risk of the preceding step. If the step always causes an outage, use `accept downtime`.',
      'accept ${1:stops} because "${0}"',
    ),
  ],
  protocol: protocolMembers,
  role: protocolMembers,
  adversary: [...state, ...handlers],
  lemmas: [
    word('lemma', 'An invariant that helps to prove others. Scenarios and explorations check it too.', 'lemma ${1:Name} {\n\t$0\n}'),
    word('proof', 'Asks `dsys prove` to prove an invariant of the protocol.', 'proof ${0:Invariant}'),
    word('history', 'The set of all values that an expression has had on a node. Only lemmas can read it.', 'history ${1:name} { $0 }'),
    word('assumes', "A premise of the proof, in addition to the protocol's safety requirements.", 'assumes ${0:wiped == 0}'),
    ...protocolMembers.filter(({ label }) => label === 'record'),
  ],
  specification: [...state, word('operation', 'What a call does.', 'operation ${1:Name}(${2}): ${3:Int} { reply ${0:value} }')],
  faults: [
    ...Object.entries(faultWords).map(([verb, { summary, example }]) => word(verb, summary, budgetSnippetOf(example))),
    word('outage any zone', 'Any one of the innermost zones can be down.', 'outage any zone'),
  ],
  workload: [word('call', 'A call that clients make.', 'call ${1:Operation()} with (rate: ${2:10/s}, timeout: ${0:5s})')],
  scenario: [
    word(
      'at',
      'Schedules a fault or a call at this time, counted from the start of the run.',
      'at ${1:5s} ${0:crash(replica[0], for: 5s)}',
    ),
    word(
      'when',
      'Injects a fault once, as soon as a condition on the state of nodes holds.',
      'when ${1:exists m in members: m.leading} after ${2:10ms} ${0:crash(replica[0], for: 5s)}',
    ),
    word(
      'call',
      'A single call by a client, in addition to the workloads.',
      'call ${1:Operation()} from ${2:client[0]} to ${0:replica[0]}',
    ),
    word('expect', 'A condition that every run must meet. With `violated` or `not`, one matching run is enough.', 'expect ${0}'),
    word('measure', 'Figures without a verdict: their means over the seeds, a CSV and charts.', 'measure ${0:messages}'),
    word('vary', 'Repeats the scenario with other values of a constant.', 'vary ${1:n} in [${0:3, 5, 7}]'),
    ...faultActions,
  ],
  exploration: [
    word('call', 'A client calls an operation, at any moment.', 'call ${1:Operation()} from ${2:client} to ${0:any(replica)}'),
    word(
      'expect',
      'A condition on the results of all calls, or a property that some run should violate.',
      'expect ${0:linearizable(Register)}',
    ),
    word(
      'then call',
      'A call that is made only after the previous `call` line has been answered.',
      'then call ${1:Get}(${2}) from ${0:client}',
    ),
    word(
      'constraint',
      'Bounds the state space, like `CONSTRAINT` in TLA+: the search does not continue from a state that violates this condition.',
      'constraint ${1:Small} { ${0} }',
    ),
    word(
      'invariant',
      'A condition that must hold in every state of this exploration. It can read `in_flight(…)`.',
      'invariant ${1:Name} { ${0} }',
    ),
    word('instant', 'These messages are handled in the same step in which they are sent.', 'instant ${0:Message}'),
    word('timeouts', 'How often a timer may fire in a run, across all nodes: a number, or `unlimited`.', 'timeouts ${1:election}: ${0:2}'),
    word(
      'fairness',
      'Sets the fairness that `liveness: true` assumes for these messages and timers: `none`, `weak` (the default) or `strong`. Without `for`, it changes the default.',
      'fairness ${1:strong} for ${0:Message}',
    ),
  ],
  statements: [
    word('let', 'A local value.', 'let ${1:name} = ${0}'),
    word('if', 'Runs statements if a condition holds.', 'if ${1:condition} {\n\t$0\n}'),
    word('for', 'Runs statements for each element.', 'for ${1:x} in ${2:xs} {\n\t$0\n}'),
    word('send', 'Sends a message to one node or a set of nodes.', 'send ${1:Message}() to ${0:node}'),
    word('broadcast', 'Sends a message to all other members.', 'broadcast ${0:Message}()'),
    word('reply', 'Answers the call. To end the handler too, write `return` after it.', 'reply ${0}'),
    word('set', 'Starts a timer. If it is already running, it restarts.', 'set ${1:timer} after ${0:100ms}'),
    word('emit', 'Reports an event.', 'emit ${0:Event}()'),
    word('return', 'Leaves the handler or function.', 'return ${0}'),
    word(
      'for … , …',
      'Runs statements for each key and value of a map, or each index and element of a list.',
      'for ${1:k}, ${2:v} in ${3:map} {\n\t$0\n}',
    ),
    word('match', 'Runs the branch that matches a value.', 'match ${1:x} {\n\t${2:A} => { $0 }\n\telse => { }\n}'),
    word('assert', 'A condition that must hold at this point.', 'assert ${0}'),
    word('cancel', 'Stops a timer.', 'cancel ${0:timer}'),
    word('sync', 'Flushes the `durable` variables to disk, like fsync.', 'sync'),
    word(
      'call',
      'Calls an operation of a protocol that this one uses. The answer arrives at `on r: …`.',
      'call ${1:log}.${2:Operation}(${3}) as ${0:c}',
    ),
  ],
  expression: [],
  names: [],
};

/** The kind of block that encloses the cursor. It determines which keywords can begin a member. */
export type BlockKind =
  | 'file'
  | 'system'
  | 'protocol'
  | 'product'
  | 'role'
  | 'adversary'
  | 'lemmas'
  | 'specification'
  | 'faults'
  | 'service'
  | 'dependencies'
  | 'change'
  | 'workload'
  | 'scenario'
  | 'exploration'
  | 'statements'
  | 'expression'
  | 'names';
