import { readdirSync } from 'node:fs';
import { outcomeNames } from '../../src/findings/outcomes.ts';
import { keywords } from '../../src/language/frontend/syntax/tokens.ts';
import * as attributes from '../../src/language/model/builtins/attributes.ts';
import { behaviors } from '../../src/language/model/builtins/behaviors.ts';
import { criteria } from '../../src/language/model/builtins/criteria.ts';
import { type ArgumentWord, faultActionWords, isReferenceWord } from '../../src/language/model/builtins/fault-actions.ts';
import { faultWords } from '../../src/language/model/builtins/faults.ts';
import { functions } from '../../src/language/model/builtins/functions.ts';
import { generators } from '../../src/language/model/builtins/generators.ts';
import { linkShapeWords } from '../../src/language/model/builtins/link-shapes.ts';
import { messageAttributes, operationAttributes, scalingAttributes } from '../../src/language/model/builtins/load-attributes.ts';
import { methods, recordMethods } from '../../src/language/model/builtins/methods.ts';
import { metrics, metricTable, reachable, runMetrics, statistics, violated } from '../../src/language/model/builtins/metrics.ts';
import { byzantineMembers, givenNames } from '../../src/language/model/builtins/names.ts';
import { pauseAttributes } from '../../src/language/model/builtins/pauses.ts';
import { questions } from '../../src/language/model/builtins/questions.ts';
import { scheduleWords } from '../../src/language/model/builtins/schedules.ts';
import { externalAttributes } from '../../src/language/model/builtins/services.ts';
import { shardAttributes } from '../../src/language/model/builtins/shards.ts';
import { stepAttributes, stepKinds } from '../../src/language/model/builtins/steps.ts';
import { storesAttributes } from '../../src/language/model/builtins/stores.ts';
import type { WordEntry } from '../../src/language/model/builtins/word.ts';
import { problems } from '../../src/language/model/problems.ts';
import { regions } from '../../src/language/model/regions/regions.ts';
import type { Recorder } from './record.ts';

/** The built-in words of the language, and the codes of findings. */
export function recordLanguage(recorder: Recorder): void {
  const language = recorder.add('language');
  // Like all labels of budgets, these two plurals need no keyword.
  language.addAll('keyword', [...keywords.keys(), 'zones', 'domains'].sort());
  const signatures: Record<string, Readonly<Record<string, WordEntry>>> = {
    name: { ...givenNames },
    'name in scenarios': { byzantine: byzantineMembers },
    function: { ...functions, bursty: attributes.bursty },
    question: questions,
    generator: generators,
    metric: { ...metrics, ...runMetrics },
    statistic: statistics,
    expectation: { violated, reachable, ...criteria },
    ...Object.fromEntries(Object.entries({ ...methods, record: recordMethods }).map(([owner, words]) => [`${owner} method`, words])),
  };
  for (const [kind, words] of Object.entries(signatures))
    for (const [name, { signature }] of Object.entries(words)) recordSignature(language, `${kind} ${name}`, signature);

  for (const [verb, action] of Object.entries(faultActionWords))
    recordArguments(language.add(`fault action ${verb}`), 'argument', action.arguments);
  for (const [name, { nodes, options }] of Object.entries(linkShapeWords)) {
    const shape = language.add(`link shape ${name}`);
    for (const [index, place] of nodes.entries()) shape.add(`argument ${place}`, { position: index + 1, required: true });
    recordArguments(shape, 'option', options);
  }
  const places: Record<string, Readonly<Record<string, ArgumentWord>>> = {
    zone: attributes.zoneAttributes,
    node: attributes.nodeAttributes,
    link: attributes.linkAttributes,
    'workload call': attributes.callAttributes,
    'scenario call': attributes.scenarioCallAttributes,
    scaling: scalingAttributes,
    message: messageAttributes,
    operation: operationAttributes,
    scenario: attributes.scenarioAttributes,
    exploration: attributes.explorationAttributes,
    external: externalAttributes,
    pauses: pauseAttributes,
    shards: shardAttributes,
  };
  for (const [verb, { attributes: words }] of Object.entries(faultWords)) places[`fault budget ${verb}`] = words;
  for (const [name, words] of Object.entries(attributes.timingModels)) places[`timing model ${name}`] = words;
  for (const [place, words] of Object.entries(places)) recordArguments(language.add(place), 'attribute', words);
  for (const [name, { number }] of Object.entries(scheduleWords)) language.add(`schedule ${name}`, { argument: number });
  language.addAll('behavior', Object.keys(behaviors));
  language.addAll('problem', Object.keys(problems));
  language.addAll('outcome', outcomeNames);
  language.addAll(
    'service goal',
    [...metricTable].flatMap(([name, { limit }]) => (limit ? name : [])),
  );
  language.addAll('step', Object.keys(stepKinds));
  language.addAll('step attribute', Object.keys(stepAttributes));
  language.addAll('stores attribute', Object.keys(storesAttributes));
  language.addAll('region', regions().keys());

  const pages = readdirSync(new URL('../../docs/checks', import.meta.url));
  recorder.addAll('finding', pages.flatMap((page) => /^DS\d+/.exec(page) ?? []).sort());
}

/** Splits `name(a: A, b?: B): R`, so that an optional argument can be added at the end. */
function recordSignature(language: Recorder, name: string, signature: string): void {
  const parameters: string[] = [];
  let rest = signature.replace(/^\w+/, '');
  if (rest.startsWith('(')) {
    let [depth, start] = [0, 1];
    for (const { 0: token, index } of rest.matchAll(/=>|[(<,>)]/g)) {
      if (token === '(' || token === '<') depth++;
      if (token === ')' || token === '>') depth--;
      if (depth > 1 || (depth === 1 && token !== ',')) continue;
      if (index > start) parameters.push(rest.slice(start, index).trim());
      start = index + 1;
      if (depth === 0) break;
    }
    rest = rest.slice(start);
  }
  const item = language.add(name, { result: rest.replace(/^: /, '') || undefined });
  parameters.forEach((parameter, index) => {
    const [, label = parameter, optional, type] = /^(\w+)(\?)?(?:: (.*))?$/.exec(parameter) ?? [];
    item.add(`argument ${label}`, { position: index + 1, type, required: !optional });
  });
}

/** Only arguments that can be written without their name have a position. */
function recordArguments(owner: Recorder, kind: string, words: Readonly<Record<string, ArgumentWord>>): void {
  let position = 0;
  for (const [name, word] of Object.entries(words)) {
    // `otherwise` is prose and may be reworded, but a value at its start is the default.
    const described = isReferenceWord(word) ? undefined : /^(\d[\w.%/]*|true|false)/.exec(word.otherwise ?? '')?.[0];
    const item = owner.add(`${kind} ${name}`, {
      position: isReferenceWord(word) || word.bare ? ++position : undefined,
      type: typeof word.takes === 'string' ? word.takes : undefined,
      default: word.default === undefined ? described : JSON.stringify(word.default),
      required: word.required,
    });
    if (typeof word.takes !== 'string') item.addAll('choice', Object.keys(word.takes));
  }
}
