import { listed } from '../../src/base/units.ts';
import {
  callAttributes,
  explorationAttributes,
  linkAttributes,
  mapAttributes,
  nodeAttributes,
  scenarioAttributes,
  timingModels,
  zoneAttributes,
} from '../../src/language/model/builtins/attributes.ts';
import { behaviorEntries } from '../../src/language/model/builtins/behaviors.ts';
import { criteria } from '../../src/language/model/builtins/criteria.ts';
import { connectionsEntry, faultActionEntries, leaderEntry } from '../../src/language/model/builtins/fault-action-entries.ts';
import { faultActionWords, isReferenceWord } from '../../src/language/model/builtins/fault-actions.ts';
import { faultWords } from '../../src/language/model/builtins/faults.ts';
import {
  distributionFunctions,
  drawFunctions,
  numberFunctions,
  quorumFunctions,
  valueFunctions,
} from '../../src/language/model/builtins/functions.ts';
import { generators, nearestTarget } from '../../src/language/model/builtins/generators.ts';
import { linkShapeEntries, linkShapeWords } from '../../src/language/model/builtins/link-shapes.ts';
import { messageAttributes, operationAttributes, scalingAttributes } from '../../src/language/model/builtins/load-attributes.ts';
import {
  collectionMethods,
  listMethods,
  mapMethods,
  optionalMethods,
  quorumMethods,
  rangeMethods,
  recordMethods,
  setMethods,
  signedMethods,
  stringMethods,
} from '../../src/language/model/builtins/methods.ts';
import {
  callDurations,
  eventMetrics,
  failoverMetrics,
  operationMetrics,
  runDurations,
  runMetrics,
  serviceMetrics,
  statistics,
  violated,
  yearlyMetrics,
} from '../../src/language/model/builtins/metrics.ts';
import { defaultNames, deploymentNames, memberNames, type NameEntry } from '../../src/language/model/builtins/names.ts';
import { pauseAttributes } from '../../src/language/model/builtins/pauses.ts';
import { probabilityQuestions } from '../../src/language/model/builtins/probability-questions.ts';
import { flowQuestions, networkQuestions, quorumQuestions, timeQuestions } from '../../src/language/model/builtins/questions.ts';
import { scheduleEntries } from '../../src/language/model/builtins/schedules.ts';
import { schemes } from '../../src/language/model/builtins/schemes.ts';
import {
  assumeAttributes,
  backupAttributes,
  externalAttributes,
  needWords,
  ownWord,
  rebuildAttributes,
  standbyAttributes,
  survivesAttributes,
} from '../../src/language/model/builtins/services.ts';
import { shardAttributes } from '../../src/language/model/builtins/shards.ts';
import { spreadAttributes } from '../../src/language/model/builtins/spreads.ts';
import { storesAttributes } from '../../src/language/model/builtins/stores.ts';
import { trafficAttributes, trafficFileAttributes } from '../../src/language/model/builtins/traffic-attributes.ts';
import { valueEntry } from '../../src/language/model/builtins/value-word.ts';
import type { WordEntry } from '../../src/language/model/builtins/word.ts';
import { valueEntries } from './word-entries.ts';

/* docs/reference/built-ins.md: the words of the language in tables, from their declarations in src/language/model/builtins. */

interface Section {
  readonly title: string;
  /** Markdown between the heading and the table: what holds for all of its words. */
  readonly about?: string;
  readonly words: Readonly<Record<string, WordEntry>>;
}

/** The sections of the page in order. To document a new kind of word, add it here. */
export const sections: readonly Section[] = [
  {
    title: 'Names in protocols',
    about: 'Protocols can use these names without declaring them. The table says where, if not everywhere.',
    words: placed({ ...memberNames, ...defaultNames }),
  },
  { title: 'Functions of numbers', words: numberFunctions },
  { title: 'Functions of other values', words: valueFunctions },
  { title: 'Random draws', about: 'Only handlers, and the functions that they call, can use these.', words: drawFunctions },
  {
    title: 'Quorum systems',
    about: 'These build a quorum system from nodes. `majority` and `atleast` also take a list of quorum systems, such as `[a, b * c]`.',
    words: quorumFunctions,
  },
  {
    title: 'Distributions',
    about: 'A distribution can stand wherever a latency, service time or pause does.',
    words: distributionFunctions,
  },
  {
    title: 'Methods of `List<T>`, `Set<T>` and `Range<Int>`',
    about: 'Sets are read in ascending order. A method without parameters needs no parentheses.',
    words: collectionMethods,
  },
  { title: 'Methods of `List<T>` and `Range<Int>`', words: listMethods },
  { title: 'Methods of `Set<T>`', words: setMethods },
  { title: 'Methods of `Map<K, V>`', about: 'Maps are read in ascending order of their keys.', words: mapMethods },
  { title: 'Methods of `Range<T>`', words: rangeMethods },
  { title: 'Methods of `T?`', words: optionalMethods },
  { title: 'Methods of `Signed<T>`', words: signedMethods },
  { title: 'Methods of `Quorum`', words: quorumMethods },
  { title: 'Methods of `String`', words: stringMethods },
  { title: 'Methods of records', words: recordMethods },
  {
    title: 'Requirements: names',
    about: 'Only `requires` clauses can use these names. They describe the worst case of each deployment under each fault model.',
    words: deploymentNames,
  },
  {
    title: 'Requirements: quorums',
    about: 'Only `requires` clauses can ask these questions. They are answered for each deployment under each fault model.',
    words: quorumQuestions,
  },
  { title: 'Requirements: time', words: timeQuestions },
  { title: 'Requirements: messages of an operation', words: flowQuestions },
  { title: 'Requirements: network', words: networkQuestions },
  {
    title: 'Requirements: probability',
    about:
      'Shares and probabilities are numbers from 0 to 1, such as `1%`. Results are exact up to rounding, unless the text says otherwise.',
    words: probabilityQuestions,
  },
  {
    title: 'Values of calls',
    about: 'As arguments in a workload or a `call` of a scenario, these give each call another value.',
    words: generators,
  },
  { title: 'Targets of calls', about: 'After `to`, besides a node and `any(nodes)`.', words: { nearest: nearestTarget } },
  { title: 'Signature schemes', about: 'Values for the [`signatures`](protocols.md#signatures) of nodes.', words: schemes },
  {
    title: 'Expectations: metrics',
    about:
      '`requires` and `expect` compare these with numbers, alone or in a calculation. In runs, a comparison must hold every time, and fails if there was nothing to measure. A service or operation can be [left out](systems.md#goals).',
    words: { ...eventMetrics, ...operationMetrics, ...failoverMetrics, ...serviceMetrics, ...yearlyMetrics, ...runMetrics },
  },
  {
    title: 'Expectations: durations',
    about: 'There is one duration for each call or run, so a comparison needs one of the statistics below.',
    words: { ...callDurations, ...runDurations },
  },
  { title: 'Expectations: statistics', words: statistics },
  {
    title: 'Expectations: properties and consistency',
    about:
      'Each stands alone in its `expect`. The last ones compare the results of all calls in a run with a specification. They must hold in every run. With `not`, at least one run must fail them.',
    words: { violated, ...criteria },
  },
  {
    title: 'Fault actions',
    about: [
      'Use them in a scenario: after `at 5s`, after `when` and a condition, or on their own to take effect at the start.',
      'Sets of nodes are groups, zones, single nodes, or several of these, as in `[replica[0], client]`.',
      'The affected nodes can also depend on the run: `crash(leader)`, `crash(any(replica \\ leader, 2))` or `crash(replica.filter(m => m.term > 2))`.',
      'The terms of `+`, `\\` and `&` are evaluated from left to right when the fault is injected. In `a + any(b)`, the draw avoids `a`.',
    ].join('\n'),
    words: { ...faultActionEntries, leader: leaderEntry, connections: connectionsEntry },
  },
  { title: 'Arguments of fault actions', words: actionArguments() },
  { title: 'Byzantine behaviors', words: behaviorEntries },
  { title: 'Scenario options', about: 'As in `scenario Crash (duration: 30s) { … }`.', words: valueEntries(scenarioAttributes) },
  {
    title: 'Exploration options',
    about:
      'As in `explore TwoProposals (timeouts: 1) { … }`. The block can also have [these lines](../guides/exploring.md#lines-of-an-exploration).',
    words: valueEntries(explorationAttributes),
  },
  { title: 'Schedules', about: 'For the scenario option `schedule`, and for `--schedule` on the command line.', words: scheduleEntries },
  {
    title: 'Fault budgets',
    about: [
      'As in `faults OneCrash { crash 1 of replica }`. Instead of `1 of …`, a budget can count a label: `outage any zone`, `crash 2 nodes`.',
      'A label is, in this order, `zone` (the innermost ones), `domain`, a label of domains, a node group, or `node`. For `cut`, it is `link`.',
    ].join('\n'),
    words: faultWords,
  },
  {
    title: 'Attributes of fault budgets',
    about: 'As in `crash 1 of replica with (for: 30s)`.',
    words: budgetAttributes(),
  },
  { title: 'Attributes of nodes', about: 'As in `node replica[3] (cpu: 1ms)`.', words: valueEntries(nodeAttributes) },
  {
    title: 'Attributes of traffic',
    about: '`rate` is for `traffic a -> b`, and the others are for `traffic "FILE"`.',
    words: valueEntries({ ...trafficAttributes, ...trafficFileAttributes }),
  },
  { title: 'Attributes of maps', about: 'As in `node pop from "geant.graphml" (zones: "Country")`.', words: valueEntries(mapAttributes) },
  { title: 'Attributes of zones', about: 'As in `zone eu (availability: 99.9%)`.', words: valueEntries(zoneAttributes) },
  {
    title: 'Attributes of links and channels',
    about:
      'As in `link client -- replica with (latency: 10ms)`. They hold for each direction of a link. A `channel` sets them for all links between two sets of nodes.',
    words: valueEntries(linkAttributes),
  },
  { title: 'Link shapes', words: linkShapeEntries },
  {
    title: 'Options of link shapes',
    words: valueEntries(Object.assign({}, ...Object.values(linkShapeWords).map(({ options }) => options))),
  },
  {
    title: 'Attributes of the timing model',
    about:
      'As in `timing partially_synchronous(delay: 200ms, gst: 2s)`. With `synchronous`, `delay` always holds; `asynchronous` has no attributes.',
    words: valueEntries(timingModels.partially_synchronous),
  },
  {
    title: 'Attributes of calls',
    about: 'As in `call Put(key: 1) to any(replica) with (rate: 50/s)`. Calls of a scenario take only `timeout` and `retries`.',
    words: valueEntries(callAttributes),
  },
  { title: 'Attributes of `pauses`', words: valueEntries(pauseAttributes) },
  { title: 'Attributes of `external`', words: valueEntries(externalAttributes) },
  { title: 'Attributes of `survives`', words: valueEntries(survivesAttributes) },
  { title: 'Attributes of `standby`', words: valueEntries(standbyAttributes) },
  { title: 'Attributes of `backup`', words: valueEntries(backupAttributes) },
  { title: 'Attributes of `rebuild`', words: valueEntries(rebuildAttributes) },
  { title: 'Attributes of `assume`', words: valueEntries(assumeAttributes) },
  { title: 'Functions in `needs`', words: needWords },
  { title: 'Needs and links of single nodes', words: { own: ownWord } },
  { title: 'Attributes of `shards`', about: 'As in `shards members with (copies: 3)`.', words: valueEntries(shardAttributes) },
  { title: 'Attributes of `scales with`', words: valueEntries(scalingAttributes) },
  { title: 'Attributes of `spreads`', words: valueEntries(spreadAttributes) },
  { title: 'Attributes of `message`', words: valueEntries(messageAttributes) },
  { title: 'Attributes of `operation`', words: valueEntries(operationAttributes) },
  { title: 'Attributes of `stores`', words: storesAttributes },
];

/** The attributes of all budgets, those that several share once, each with the budgets that have it. */
function budgetAttributes(): Readonly<Record<string, WordEntry>> {
  const all = Object.entries(faultWords).flatMap(([verb, { attributes }]) =>
    Object.entries(attributes).map(([name, word]) => ({ verb, entry: valueEntry(name, word) })),
  );
  const alike = [...Map.groupBy(all, ({ entry }) => `${entry.signature} ${entry.summary}`)];
  return Object.fromEntries(
    alike.map(([key, uses]) => {
      const { entry } = uses[0]!;
      const verbs = uses.map(({ verb }) => verb);
      return [key, { ...entry, summary: `${entry.summary} For ${listed(verbs, 9)}.` }];
    }),
  );
}

/** The arguments of all actions, those that several share once. The table of the actions has their examples. */
function actionArguments(): Readonly<Record<string, WordEntry>> {
  const found: Record<string, WordEntry> = {};
  for (const { arguments: words } of Object.values(faultActionWords)) {
    for (const [name, word] of Object.entries(words)) {
      const entry = isReferenceWord(word) ? { signature: name, summary: word.summary, example: '' } : valueEntry(name, word);
      found[`${entry.signature} ${entry.summary}`] ??= entry;
    }
  }
  return found;
}

/** The names with where they can be used. */
function placed(names: Readonly<Record<string, NameEntry>>): Readonly<Record<string, WordEntry>> {
  const places = {
    protocol: '',
    node: ' In handlers, functions and initial values.',
    handlers: ' In handlers and functions.',
    properties: ' In properties.',
    requires: '',
    defaults: ' In the defaults of parameters and settings.',
  };
  return Object.fromEntries(
    Object.entries(names).map(([name, entry]) => [name, { ...entry, summary: entry.summary + places[entry.where] }]),
  );
}

export function referencePage(): string {
  return `${[introduction, ...sections.map(sectionText)].join('\n\n')}\n`;
}

const introduction = `# Built-ins

The words of the language. For how they work together, see [the language](language.md) and [protocols](protocols.md).

In a signature, \`?\` marks what can be left out, and \`…\` what can be repeated. Some types stand for several:

| in a signature | stands for |
|---|---|
| \`T\`, \`K\`, \`V\`, \`R\` | any type, the same one wherever the letter appears |
| \`Number\` | \`Int\`, \`Real\`, \`Duration\`, \`Rate\`, \`Size\` or \`Bandwidth\`, the same one everywhere |
| \`Ordered\` | a type whose values have an order: numbers, texts, nodes, enums, records of these |
| \`Collection<T>\` | \`List<T>\`, \`Set<T>\` or \`Range<Int>\` |
| \`Event\`, \`Operation\`, \`Property\`, \`Specification\` | the name of one |`;

function sectionText({ title, about, words }: Section): string {
  return [`## ${title}`, ...(about === undefined ? [] : [about]), tableText(Object.values(words))].join('\n\n');
}

/** Examples get a column only if most of them show more than the signature. */
function tableText(words: readonly WordEntry[]): string {
  const hasColumn = words.filter(isObvious).length < words.length / 2;
  const rows = words.map((word) => {
    const start = `| ${codeCell(word.signature)} | ${cell(word.summary)}`;
    const example = codeCell(word.example.replace(/^(requires (safety|liveness)|at 5s|expect) /, ''));
    if (hasColumn) return `${start} | ${example} |`;
    return isObvious(word) ? `${start} |` : `${start} Example: ${example}. |`;
  });
  const head = hasColumn ? '| signature | what it does | example |\n|---|---|---|' : '| signature | what it does |\n|---|---|';
  return [head, ...rows].join('\n');
}

/** There is no example, or it only gives the word a literal value, as in `mttr: 2h`, or compares it with one. */
function isObvious({ example }: WordEntry): boolean {
  return example === '' || /^(\w+: [\w.%/]+|requires \w+ \w+( [<>=]+ [\w.%/]+)?|\w+\([\d., ]+\) == \d+)$/.test(example);
}

/** A bar would end the cell, even in code. */
const cell = (text: string): string => text.replaceAll('|', '\\|');
const codeCell = (text: string): string => `\`${cell(text)}\``;
