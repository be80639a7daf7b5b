import { type CompletionItem, CompletionItemKind, InsertTextFormat, type Range } from 'vscode-languageserver';
import { contains } from '../../src/base/source.ts';
import { outcomeNames, outcomes } from '../../src/findings/outcomes.ts';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import { type Declaration, type DeclarationKind, wordDeclaration } from '../../src/language/frontend/elaborate/context.ts';
import { endpointFields } from '../../src/language/frontend/elaborate/lemmas.ts';
import { methodDeclaration, methodsOf } from '../../src/language/frontend/elaborate/methods.ts';
import { PRODUCTS_PATH } from '../../src/language/frontend/library.ts';
import { nextWords } from '../../src/language/frontend/syntax/next.ts';
import { genericTypeNames, INT, isCarriable, simpleType, simpleTypeNames } from '../../src/language/frontend/types/type.ts';
import { linkShapeEntries } from '../../src/language/model/builtins/link-shapes.ts';
import { timingEntries } from '../../src/language/model/builtins/timing.ts';
import type { WordEntry } from '../../src/language/model/builtins/word.ts';
import { problemNames, problems } from '../../src/language/model/problems.ts';
import type { Type } from '../../src/language/model/types.ts';
import { toRange, touches } from '../host/convert.ts';
import type { Session } from '../runs/session.ts';
import { argumentItems, declarationItem, exampleItem } from './arguments.ts';
import { anyItem, domainLabelItems, isAtLabel, labelItems } from './budgets.ts';
import { changeItems } from './changes.ts';
import { type CompletionContext, completionContext } from './context.ts';
import { findOperandType, findPartType } from './expected.ts';
import { beginnings, type KeywordEntry } from './keywords.ts';
import { importableItems, importedItems, withRoles } from './library-names.ts';
import { recentNames, withFinishedLine } from './line.ts';
import { mapItems } from './maps.ts';
import { NamesAt } from './names.ts';
import { NextTokens } from './next.ts';
import { declaredType, enumItems, parameterItems } from './parameters.ts';
import { copyMembers, partItems, wiringTypes } from './parts.ts';
import { choiceItems, productOf } from './products.ts';
import { fit, rank } from './ranking.ts';
import { regionItems } from './regions.ts';
import { afterTime, calledItems, expectedItems, fieldItems, runMembers } from './scenario.ts';
import { item, nameItems, wantedAfter } from './scope.ts';
import { serviceItems } from './services.ts';
import { inTermsOf, snippetOf } from './snippets.ts';
import { answerItems, usedMembers, usedOperations } from './used.ts';

/*
 * Code completion. The text at the cursor is usually incomplete, so three sources are combined: a token scan finds the
 * enclosing block and call (context.ts), the grammar tells which tokens may follow (next.ts), and the checker's
 * declarations supply the names in scope (scope.ts). Each source says how well its items fit, and ranking.ts orders them.
 */

const fielded = new Set<DeclarationKind>(['record', 'message', 'event', 'operation']);

/** The lines of an exploration that name messages or timers. */
const namedSteps: Readonly<Record<string, readonly DeclarationKind[] | undefined>> = {
  instant: ['message'],
  timeouts: ['timer'],
  fairness: ['message', 'timer'],
};

/** The grammar accepts these words of an exploration in a scenario too, but they are invalid there. */
const exploredOnly: ReadonlySet<string> = new Set([...Object.keys(namedSteps), 'constraint', 'invariant', 'then']);

/** The completions at the cursor: members after a dot, import paths, keywords, and names in scope. */
export function completion(session: Session, uri: string, offset: number): CompletionItem[] {
  const file = session.file(uri);
  const context = completionContext(file.text, offset);
  // An example such as `10ms` must not replace the `1ms` that is being typed.
  const isInWord = /[\w./]/.test(file.text[offset - 1] ?? '');
  const items = mapItems(file, offset) ?? listItems(session, file, context, offset);
  return rank(
    items.filter(({ kind }) => !isInWord || kind !== CompletionItemKind.Value),
    context,
  );
}

function listItems(session: Session, file: CheckedFile, context: CompletionContext, offset: number): CompletionItem[] {
  if (context.importPath !== null) {
    return importPaths(session, toRange({ start: offset - context.importPath.length, end: offset }, file.lines));
  }
  const places = regionItems(file.text.slice(0, offset));
  if (places) return places;
  if (context.dot >= 0) {
    const ofCopy = copyMembers(session, file, new NamesAt(file, declarationsFor(session, file), offset), context.dot);
    if (ofCopy) return ofCopy;
    // The checker skips `x.` as a syntax error, so check a copy of the text with `x.name` instead.
    const named = `${file.text.slice(0, offset)}${context.prefix ? '' : 'name'}${file.text.slice(offset)}`;
    const membersIn = (text: string): CompletionItem[] => {
      const complete = session.fileAs(file.uri, text);
      const declarations = declarationsFor(session, complete);
      const at = new NamesAt(complete, declarations, offset);
      return runMembers(file.text, context, at) ?? members(complete, at, declarations, context.dot);
    };
    const found = membersIn(named);
    const finished = found.length === 0 ? withFinishedLine(named, offset) : null;
    return finished === null ? found : membersIn(finished);
  }
  const declarations = declarationsFor(session, file);
  const at = new NamesAt(file, declarations, offset);
  const choices = choiceItems(file.text.slice(0, offset), context, at);
  if (choices) return choices;
  const next = new NextTokens(nextWords(file.text.slice(0, offset - context.prefix.length)));
  const names = (type?: string): CompletionItem[] => nameItems(file, declarations, offset, { parts: next.parts, type, context });
  const ofParts = partItems(session, file, context, next, at);
  if (ofParts) return ofParts;
  if (next.parts.has('Timing.model')) return wordItems(timingEntries, at);
  if (context.previousWord === 'solves') return problemItems;
  if (next.parts.has('OutcomeUse.name'))
    return context.previousWord === 'accept' && context.block !== 'change' ? [...outcomeItems, uncheckedItem] : outcomeItems;
  if (next.parts.has('Accept.deployment')) return [...deploymentItems(file, offset), ...at.ofSystem('service', 'copy').map(item)];
  if (next.parts.has('Change.deployment') || next.parts.has('Run.over')) return deploymentItems(file, offset);
  if (next.parts.has('Exploration.start')) return at.ofSystem('scenario').map(item);
  if (context.statement === 'domain' && context.previousWord === 'domain') return domainLabelItems(declarations, offset);
  if (isAtLabel(context, next)) return [...(context.previousWord === 'any' ? [] : next.keywords()), ...labelItems(context, at)];
  const ofChanges = changeItems(context, next, file, offset);
  if (ofChanges) return ofChanges;
  const needed = serviceItems(context, next, at, [...deploymentItems(file, offset), ...at.ofSystem('copy').map(item)], offset);
  if (needed) return needed;
  if (next.parts.has('ImportedName.name')) return importedItems(session, file, offset);
  const stepKinds =
    context.block === 'exploration' && !context.atBeginning && next.parts.has('StepName.name') && namedSteps[context.statement];
  if (stepKinds) return at.ofProtocols(...stepKinds).map(item);
  const called = calledItems(context, at);
  if (called) return called;
  if (context.atBeginning && context.isNewLine) {
    const words = beginnings[context.block].map((word) => wordItem(word, at));
    if (context.block === 'expression') return [...next.keywords(['forall', 'exists']), ...names()];
    // The grammar accepts scenario statements in an exploration, but they are invalid there.
    if (context.block === 'exploration') return words;
    const keywords = next.keywords().filter(({ label }) => context.block !== 'scenario' || !exploredOnly.has(label));
    return [...words, ...(context.block === 'statements' ? names() : []), ...keywords.map((word) => ({ ...word, sortText: fit.possible }))];
  }
  if (!next.takesName) return [...next.keywords(), ...(next.mayBeginWithName ? names() : [])];
  if (next.takesType && context.previousWord !== 'as' && context.previousWord !== 'is')
    return [...typeItems, ...(context.statement === 'part' ? wiringTypes : []), ...names()];
  if (next.parts.has('RoleBinding.role')) {
    const protocol = protocolRunAt(file.text, offset, at);
    const product = productOf(session, file, protocol)?.product;
    const roles = product ? [...product.roles.values()] : protocol ? at.within(protocol, 'role') : [];
    // A product also runs on plain nodes, which then play all of its usual roles.
    const nodes = product && next.parts.has('Run.nodes') ? at.ofSystem('group') : [];
    if (roles.length > 0) return [...roles, ...nodes].map(item);
  }
  const given = parameterItems(context, at);
  if (given && context.parentheses?.argument === null) return given;
  const argument = argumentItems(context, at);
  if (argument && !argument.orExpression) return [...argument.items];
  if (context.previousWord === 'call' && context.block === 'statements') return usedOperations(file, declarations, offset, item);
  const expected = expectedItems(context, at);
  if (expected && !expected.orExpression) return [...expected.items];
  const items: CompletionItem[] = [
    ...(argument?.items ?? []),
    ...(expected?.items ?? []),
    ...(fieldItems(context, at) ?? []),
    ...(afterTime(context) ?? []).map((word) => wordItem(word, at)),
  ];
  // After a complete time, only a fault action or a call is likely.
  if (items.length > 0 && context.statement === 'at' && !context.parentheses) return items;
  const line = file.text.slice(Math.max(0, offset - 100), offset - context.prefix.length);
  const declared = declaredType(context, at) ?? findOperandType(line, at);
  const takes = argument?.takes ?? declared?.kind ?? findPartType(next.parts, context);
  // A scenario can compare the state of a node with the enums of its protocol.
  const isCompared = context.block === 'scenario' && /[=!]=\s*$/.test(line);
  const enums =
    isCompared && !['expect', 'measure'].includes(context.statement) ? at.ofProtocols('enum').map(({ type }) => type) : [declared];
  items.push(...enums.flatMap((type) => enumItems(type, at)), ...names(takes));
  if (takes?.includes('Duration') && !argument?.items.length) items.push(exampleItem(takes === 'Duration' ? '5s' : '10ms'));
  if (next.parts.has('Budget.count') && context.previousWord === context.statement)
    items.push(...['1', '2', '10%'].map(exampleItem), anyItem);
  if (context.previousWord === 'link' && context.statement === 'link')
    return [...items.filter(({ sortText }) => sortText === fit.expected), ...wordItems(linkShapeEntries, at), ...items];
  if (context.previousWord === 'as' || context.previousWord === 'is') items.push(...carriedItems);
  if (next.parts.has('Run.protocol') || next.parts.has('RunAlternative.protocol'))
    items.push(...importableItems(session, file, 'product', 'protocol'));
  if (next.parts.has('Runs.protocol') || next.parts.has('Uses.protocol')) items.push(...importableItems(session, file, 'protocol'));
  const words = next.keywords(takes === 'Bool' ? ['true', 'false'] : []);
  if (next.parts.has('Run.protocol') && /^\w*[ \t\r]*(?:\n|$)/.test(file.text.slice(offset))) return withRoles(session, file, items);
  return [...items, ...(Object.hasOwn(wantedAfter, context.previousWord) ? [] : words)];
}

function wordItem({ label, about, snippet }: KeywordEntry, at: NamesAt): CompletionItem {
  return {
    label,
    kind: CompletionItemKind.Keyword,
    detail: about,
    insertText: inTermsOf(snippet, at.forExamples()),
    insertTextFormat: InsertTextFormat.Snippet,
  };
}

/** Items that insert the examples of built-ins, without the keyword before them and without their options. */
function wordItems(entries: Readonly<Record<string, WordEntry>>, at: NamesAt): CompletionItem[] {
  return Object.entries(entries).map(([name, entry]) => ({
    ...declarationItem(wordDeclaration(name, entry), CompletionItemKind.Function),
    insertText: inTermsOf(snippetOf(entry.example.replace(/^\w+ |, \w+: [^,)]*/g, '')), at.forExamples()),
    insertTextFormat: InsertTextFormat.Snippet,
  }));
}

const problemItems: CompletionItem[] = problemNames.map((label) => ({
  label,
  kind: CompletionItemKind.EnumMember,
  detail: problems[label].title,
  documentation: problems[label].documentation,
}));

const outcomeItems: CompletionItem[] = outcomeNames.map((label) => ({
  label,
  kind: CompletionItemKind.EnumMember,
  detail: outcomes[label].summary,
}));

const uncheckedItem: CompletionItem = {
  label: 'unchecked',
  kind: CompletionItemKind.Keyword,
  detail: 'Accepts one item of the "Not checked" summary.',
};

/** The deployments of the system around the cursor, by the names that `accept` uses. */
function deploymentItems({ systems, declarations }: CheckedFile, offset: number): CompletionItem[] {
  const part = declarations.find(({ kind, span }) => kind === 'part' && touches(span, offset));
  if (part) return declarations.filter(({ kind, span }) => kind === 'run' && contains(part.span, span)).map(item);
  const runs = systems.findLast(({ span }) => span.start <= offset)?.runs ?? [];
  return runs
    .filter(({ span }) => span.copy === undefined)
    .map(({ called, protocol, product = protocol }) => ({
      label: called,
      kind: CompletionItemKind.Reference,
      detail: `run ${product}`,
    }));
}

const typeItems: CompletionItem[] = [...simpleTypeNames, ...genericTypeNames].map((label) => ({ label, kind: CompletionItemKind.Class }));

/** The built-in types that a Data can carry, as in `d is Int`. */
const carriedItems: CompletionItem[] = typeItems
  .filter(({ label }) => label !== 'Data' && label !== 'Distribution' && isCarriable(simpleType(label) ?? INT))
  .map((each) => ({ ...each, sortText: fit.possible }));

/** Each item replaces the whole typed path. Editors would otherwise replace only the word after its last slash. */
function importPaths(session: Session, typed: Range): CompletionItem[] {
  const paths = new Set(session.workspace.libraryPaths.map((path) => (path.startsWith(`${PRODUCTS_PATH}/`) ? PRODUCTS_PATH : path)));
  return [...paths].map((label) => ({
    label,
    kind: CompletionItemKind.Module,
    detail: 'standard library',
    textEdit: { range: typed, newText: label },
  }));
}

/** The declarations of the file, of the files that it imports, and of the protocols of imported products. */
export function declarationsFor(session: Session, file: CheckedFile): readonly Declaration[] {
  const imported = file.imports.flatMap(({ names }) => names.flatMap(({ declaration }) => declaration ?? []));
  const uris = new Set([
    ...file.imports.flatMap(({ uri }) => uri ?? []),
    ...imported.flatMap((declaration) => [declaration.uri, productOf(session, file, declaration)?.code.uri ?? declaration.uri]),
  ]);
  return [...file.declarations, ...[...uris].flatMap((uri) => session.file(uri).declarations)];
}

/** The product or protocol that is being run before the cursor. */
function protocolRunAt(text: string, offset: number, at: NamesAt): Declaration | undefined {
  const name = /.*\bruns?\s+(\w+)/s.exec(text.slice(Math.max(0, offset - 1_000), offset))?.[1];
  return at.ofFile('protocol').find((declaration) => declaration.name === name);
}

/** The fields and methods of the expression before the dot, if its type is known, or the members of an enum. */
function members(file: CheckedFile, at: NamesAt, declarations: readonly Declaration[], dot: number): CompletionItem[] {
  const ofUsed = usedMembers(file, declarations, dot, item);
  if (ofUsed) return ofUsed;
  const used = file.uses.find(({ span, declaration }) => span.end === dot && declaration.kind === 'enum')?.declaration;
  if (used) return at.within(used, 'enum-member').map(item);
  const type = file.hovers.filter(({ span }) => span.end === dot).at(-1)?.type;
  if (!type) return [];
  const methods = Object.entries(methodsOf(type)).map(([name, entry]) => ({
    ...item(methodDeclaration(name, entry)),
    kind: CompletionItemKind.Method,
    sortText: fit.possible,
  }));
  // The state of a node is read through the node: `m.leading`.
  const recent = recentNames(file.text, dot);
  const state = (type.kind === 'Node' ? at.stateOfNodes() : []).map((each) => ({
    ...item(each),
    sortText: recent.has(each.name) ? fit.expected : each.type?.kind === 'Bool' || each.type?.kind === 'Enum' ? fit.suitable : fit.known,
  }));
  return [...fieldsOf(declarations, at, type), ...state, ...methods];
}

function fieldsOf(declarations: readonly Declaration[], at: NamesAt, type: Type): CompletionItem[] {
  if (!('name' in type)) return [];
  const name = type.name.split('.').at(-1);
  const owner = declarations.find((declaration) => declaration.name === name && fielded.has(declaration.kind));
  const fields = owner ? at.within(owner, 'field').map(item) : [];
  // An element of `sent(…)` or `in_flight(…)`.
  if (type.kind === 'Record' && owner?.kind === 'message')
    return [...endpointFields.map(({ declaration }) => item(declaration)), ...fields];
  return type.kind === 'Event' && owner?.kind === 'operation' ? [...answerItems(), ...fields] : fields;
}
