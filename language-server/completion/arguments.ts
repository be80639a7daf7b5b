import { type CompletionItem, CompletionItemKind, InsertTextFormat } from 'vscode-languageserver';
import { valueDeclaration } from '../../src/language/frontend/elaborate/attributes.ts';
import { connectionsDeclaration } from '../../src/language/frontend/elaborate/connections.ts';
import { type Declaration, wordDeclaration } from '../../src/language/frontend/elaborate/context.ts';
import { positionalNames } from '../../src/language/frontend/elaborate/fault-actions.ts';
import { leaderDeclaration } from '../../src/language/frontend/elaborate/fault-targets.ts';
import { anyOf } from '../../src/language/frontend/elaborate/system-context.ts';
import {
  bursty,
  callAttributes,
  channelAttributes,
  domainAttributes,
  explorationAttributes,
  groupAttributes,
  linkAttributes,
  scenarioAttributes,
  scenarioCallAttributes,
  timingModels,
  zoneAttributes,
} from '../../src/language/model/builtins/attributes.ts';
import { behaviorEntries } from '../../src/language/model/builtins/behaviors.ts';
import {
  type ArgumentWord,
  faultActionWords,
  isReferenceWord,
  type ReferenceWord,
} from '../../src/language/model/builtins/fault-actions.ts';
import { faultWords } from '../../src/language/model/builtins/faults.ts';
import { linkShapeWords } from '../../src/language/model/builtins/link-shapes.ts';
import { messageAttributes, operationAttributes, scalingAttributes } from '../../src/language/model/builtins/load-attributes.ts';
import { pauseAttributes } from '../../src/language/model/builtins/pauses.ts';
import { scheduleEntries, scheduleWords } from '../../src/language/model/builtins/schedules.ts';
import {
  assumeAttributes,
  backupAttributes,
  externalAttributes,
  rebuildAttributes,
  serviceCallAttributes,
  standbyAttributes,
  survivesAttributes,
} from '../../src/language/model/builtins/services.ts';
import { shardAttributes } from '../../src/language/model/builtins/shards.ts';
import { spreadAttributes } from '../../src/language/model/builtins/spreads.ts';
import { storesAttributes } from '../../src/language/model/builtins/stores.ts';
import { trafficAttributes, trafficFileAttributes } from '../../src/language/model/builtins/traffic-attributes.ts';
import type { ValueWord } from '../../src/language/model/builtins/value-word.ts';
import type { CompletionContext, Parentheses } from './context.ts';
import type { NamesAt } from './names.ts';
import { fit } from './ranking.ts';
import { inTermsOf, snippetOf } from './snippets.ts';

/** The completions for one position in an argument list. */
export interface ArgumentItems {
  readonly items: readonly CompletionItem[];
  /** Whether an arbitrary expression is also allowed. */
  readonly orExpression: boolean;
  /** The expected type of that expression, as written in the declarations of the built-ins. */
  readonly takes?: string;
}

type Words = Readonly<Record<string, ArgumentWord>>;

/** Completes the built-in arguments and attributes at the cursor, and their values. Returns null if there are none. */
export function argumentItems(context: CompletionContext, names: NamesAt): ArgumentItems | null {
  const { parentheses } = context;
  if (context.statement === 'stores' && parentheses?.callee === 'with' && parentheses.isOutermost) return storesItems(parentheses);
  const ofService = context.callsService ? serviceCallAttributes : undefined;
  const words: Words | null | undefined =
    parentheses && (ofService ?? actionAt(context, parentheses) ?? attributesAt(context, parentheses));
  if (!parentheses || !words) return null;
  const { argument, isEmpty, index } = parentheses;
  if (!isEmpty) return { items: [], orExpression: true };
  if (argument !== null) return Object.hasOwn(words, argument) ? valueItems(argument, words[argument] as ArgumentWord, names) : null;
  const shape = context.statement === 'link' ? optionOf(linkShapeWords, parentheses.callee) : undefined;
  const isShapeNodes = shape !== undefined && index < shape.nodes.length;
  const bare = positionalNames(words);
  const last = words[bare.at(-1) ?? ''];
  const place = words[bare[index] ?? ''] ?? (last?.takes === 'sides' ? last : undefined);
  const values = place && (isReferenceWord(place) ? placeItems(place.takes, names) : { items: [], orExpression: true });
  const left = Object.entries(words).flatMap(([name, word]) =>
    isReferenceWord(word) || parentheses.names.has(name) ? [] : [namedItem(name, word, names)],
  );
  // Options come after the positional arguments.
  const options = left.map((item) => ((values?.orExpression || isShapeNodes) && index === 0 ? { ...item, sortText: fit.known } : item));
  return { items: [...(values?.items ?? []), ...options], orExpression: values?.orExpression ?? isShapeNodes };
}

/** The attributes of a `stores` line that are still missing. Their values are ordinary expressions. */
function storesItems({ argument, isEmpty, names }: Parentheses): ArgumentItems | null {
  if (argument !== null || !isEmpty) return null;
  const left = Object.entries(storesAttributes).filter(([name]) => !names.has(name));
  const items = left.map(([name, word]) => ({
    ...declarationItem(wordDeclaration(name, word), CompletionItemKind.Property),
    insertText: `${name}: `,
  }));
  return { items, orExpression: false };
}

function actionAt({ block, statement }: CompletionContext, { callee, isOutermost }: Parentheses): Words | undefined {
  return block === 'scenario' && isOutermost && statement === callee ? optionOf(faultActionWords, callee)?.arguments : undefined;
}

function budgetWords(verb: string): Words | undefined {
  return optionOf(faultWords, verb)?.attributes;
}

function trafficWords(isWith: boolean, hasFile: boolean): Words | undefined {
  if (!isWith) return undefined;
  return hasFile ? trafficFileAttributes : trafficAttributes;
}

/** After `with`, a copy of a part takes the attributes of a domain. */
function nameLine(statement: string, callee: string): string {
  return statement === 'part' && callee === 'with' ? 'domain' : statement;
}

function attributesAt(
  { block, statement, hasMap, hasTrafficFile }: CompletionContext,
  { callee, isOutermost }: Parentheses,
): Words | undefined {
  if (!isOutermost) return undefined;
  const isWith = callee === 'with';
  switch (`${block} ${nameLine(statement, callee)}`) {
    case 'system scenario':
      return scenarioAttributes;
    case 'system explore':
      return explorationAttributes;
    case 'system domain':
      return domainAttributes;
    case 'system zone':
    case 'names zone':
      return zoneAttributes;
    case 'system node':
      return callee === 'spread' ? undefined : groupAttributes(hasMap);
    case 'system external':
      return externalAttributes;
    case 'system standby':
      return standbyAttributes;
    case 'system backup':
      return backupAttributes;
    case 'system rebuild':
      return rebuildAttributes;
    case 'system assume':
      return assumeAttributes;
    case 'service survives':
      return survivesAttributes;
    case 'system link':
      return isWith ? linkAttributes : optionOf(linkShapeWords, callee)?.options;
    case 'system channel':
      return isWith ? channelAttributes : undefined;
    case 'system traffic':
      return trafficWords(isWith, hasTrafficFile);
    case 'system timing':
      return optionOf<Words>(timingModels, callee);
    case 'workload call':
      return isWith ? callAttributes : undefined;
    case 'scenario call':
      return isWith ? scenarioCallAttributes : undefined;
    case 'protocol pauses':
      return isWith ? pauseAttributes : undefined;
    case 'protocol shards':
    case 'product shards':
      return isWith ? shardAttributes : undefined;
    case 'protocol message':
    case 'role message':
      return isWith ? messageAttributes : undefined;
    case 'protocol operation':
    case 'role operation':
      return isWith ? operationAttributes : undefined;
    case 'protocol spreads':
      return spreadAttributes;
    case 'protocol scales':
      return isWith ? scalingAttributes : undefined;
    default:
      return block === 'faults' && isWith ? budgetWords(statement) : undefined;
  }
}

function optionOf<Value>(options: Readonly<Record<string, Value>>, name: string): Value | undefined {
  return Object.hasOwn(options, name) ? options[name] : undefined;
}

/** An item that inserts a named argument with a placeholder value. */
export function namedItem(name: string, word: ValueWord, names: NamesAt): CompletionItem {
  const { takes, example, required } = word;
  const isOpen = takes === 'Schedule' || takes === 'Message' || takes === 'Timer' || typeof takes === 'object';
  // If the value is one of a few words, trigger completion again instead of inserting a placeholder.
  const value = isOpen ? '$0' : `\${1:${inTermsOf(example, names.forExamples())}}`;
  return {
    ...declarationItem(valueDeclaration(name, word), CompletionItemKind.Property),
    insertText: `${name}: ${value}`,
    insertTextFormat: InsertTextFormat.Snippet,
    sortText: required ? fit.expected : fit.suitable,
    ...(isOpen ? { command: { title: '', command: 'editor.action.triggerSuggest' } } : {}),
  };
}

function valueItems(name: string, word: ArgumentWord, names: NamesAt): ArgumentItems {
  if (isReferenceWord(word)) return placeItems(word.takes, names);
  const { takes } = word;
  if (takes === 'Schedule') return { items: Object.keys(scheduleWords).map(scheduleItem), orExpression: false };
  if (takes === 'Message' || takes === 'Timer')
    return {
      items: names.ofProtocols(takes === 'Timer' ? 'timer' : 'message').map((each) => declarationItem(each, CompletionItemKind.Event)),
      orExpression: false,
    };
  if (takes === 'Real | bursty(share, length)') {
    const item = {
      ...declarationItem(wordDeclaration('bursty', bursty), CompletionItemKind.Function),
      insertText: 'bursty(${1:5%}, length: ${2:10})',
    };
    return { items: [exampleItem(word.example), { ...item, insertTextFormat: InsertTextFormat.Snippet }], orExpression: true };
  }
  if (typeof takes !== 'object') return { items: /^\d/.test(word.example) ? [exampleItem(word.example)] : [], orExpression: true, takes };
  const items = Object.entries(takes).map(([label, documentation]) => ({
    label,
    kind: CompletionItemKind.EnumMember,
    detail: `${name}: ${label}`,
    documentation,
  }));
  return { items, orExpression: false };
}

/** A literal that shows how such a value is written. */
export function exampleItem(label: string): CompletionItem {
  return { label, kind: CompletionItemKind.Value, detail: 'for example' };
}

function scheduleItem(name: string): CompletionItem {
  const schedule = name as keyof typeof scheduleWords;
  const item = declarationItem(wordDeclaration(name, scheduleEntries[schedule]), CompletionItemKind.EnumMember);
  const { number, example } = scheduleWords[schedule];
  return number === undefined ? item : { ...item, insertText: snippetOf(example), insertTextFormat: InsertTextFormat.Snippet };
}

/** The completions for a positional argument of a fault action. */
function placeItems(takes: ReferenceWord['takes'], names: NamesAt): ArgumentItems {
  switch (takes) {
    case 'zone':
      return {
        items: [...names.ofSystem('zone'), ...names.ofSystem('domain')].map((each) => declarationItem(each, CompletionItemKind.Module)),
        orExpression: false,
      };
    case 'nodes':
    case 'ends':
    case 'sides': {
      const snippet = { insertText: 'any($1)', insertTextFormat: InsertTextFormat.Snippet };
      const any = { ...declarationItem(anyOf, CompletionItemKind.Function), ...snippet };
      const leader = declarationItem(leaderDeclaration, CompletionItemKind.Variable);
      const sortText = takes === 'nodes' ? fit.suitable : fit.known;
      const connections = { ...declarationItem(connectionsDeclaration, CompletionItemKind.Function), sortText: fit.possible };
      return { items: [...[any, leader].map((item) => ({ ...item, sortText })), connections], orExpression: true };
    }
    case 'behavior': {
      const builtIn = Object.entries(behaviorEntries).map(([name, entry]) =>
        declarationItem(wordDeclaration(name, entry), CompletionItemKind.EnumMember),
      );
      return {
        items: [...names.ofFile('adversary').map((each) => declarationItem(each, CompletionItemKind.Class)), ...builtIn],
        orExpression: false,
      };
    }
  }
}

/** Converts a declaration to a completion item. */
export function declarationItem({ name, detail, documentation }: Declaration, kind: CompletionItemKind): CompletionItem {
  return {
    label: name,
    kind,
    detail: detail || undefined,
    documentation: documentation ? { kind: 'markdown', value: documentation } : undefined,
  };
}
