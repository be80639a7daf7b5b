import { type CompletionItem, CompletionItemKind } from 'vscode-languageserver';
import { contains } from '../../src/base/source.ts';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import type { Declaration, DeclarationKind } from '../../src/language/frontend/elaborate/context.ts';
import { inFlightDeclaration } from '../../src/language/frontend/elaborate/exploration-rules.ts';
import { sentDeclaration } from '../../src/language/frontend/elaborate/lemmas.ts';
import type { Setting } from '../../src/language/frontend/elaborate/scope.ts';
import { baseScope, byzantineInAdversary } from '../../src/language/frontend/elaborate/symbols.ts';
import { allNodesDeclaration } from '../../src/language/frontend/elaborate/system.ts';
import { anyOf, nearestOf } from '../../src/language/frontend/elaborate/system-context.ts';
import { touches } from '../host/convert.ts';
import { declarationItem } from './arguments.ts';
import { type CompletionContext, piecesOf } from './context.ts';
import { type Expectation, fitOfName } from './expected.ts';
import { recentNames, variablesInLine } from './line.ts';
import { NamesAt } from './names.ts';
import { type Fit, fit } from './ranking.ts';

const itemKinds: Partial<Record<DeclarationKind, CompletionItemKind>> = {
  protocol: CompletionItemKind.Class,
  adversary: CompletionItemKind.Class,
  lemmas: CompletionItemKind.Module,
  specification: CompletionItemKind.Interface,
  constant: CompletionItemKind.Constant,
  parameter: CompletionItemKind.Variable,
  state: CompletionItemKind.Field,
  local: CompletionItemKind.Variable,
  function: CompletionItemKind.Function,
  record: CompletionItemKind.Struct,
  enum: CompletionItemKind.Enum,
  'enum-member': CompletionItemKind.EnumMember,
  field: CompletionItemKind.Field,
  message: CompletionItemKind.Event,
  event: CompletionItemKind.Event,
  operation: CompletionItemKind.Method,
  timer: CompletionItemKind.Event,
  uses: CompletionItemKind.Module,
  run: CompletionItemKind.Module,
  part: CompletionItemKind.Class,
  copy: CompletionItemKind.Module,
  service: CompletionItemKind.Interface,
};

/** Declarations with a local scope, which are offered only inside the enclosing declaration. */
const local = new Set<DeclarationKind>([
  'state',
  'local',
  'parameter',
  'function',
  'record',
  'enum',
  'message',
  'event',
  'operation',
  'timer',
  'role',
  'quorum',
  'zone',
  'domain',
  'copy',
  'group',
  'fault-model',
  'invariant',
  'eventuality',
  'persistence',
  'uses',
  'run',
  'service',
]);
const container = new Set<DeclarationKind>(['protocol', 'system', 'part', 'adversary', 'lemmas', 'specification', 'function']);
const never = new Set<DeclarationKind>([
  'label',
  'field',
  'enum-member',
  'workload',
  'scenario',
  'exploration',
  'change',
  'system',
  'part',
]);

/** Names that begin no value, or rarely do. */
const notValues = new Set<DeclarationKind>([
  'protocol',
  'fault-model',
  'message',
  'event',
  'operation',
  'timer',
  'invariant',
  'eventuality',
  'persistence',
]);

/** The kind of expression at the cursor, which decides the built-ins that it can use. */
function settingAt({ block, statement }: CompletionContext): Setting {
  if (block === 'statements' || statement === 'fun') return 'handler';
  if (block === 'expression' || statement === 'when' || statement === 'stores') return 'property';
  if (statement === 'var' || statement === 'durable' || statement === 'show') return 'initial';
  if (inSystems.has(block) && statement !== 'requires') return 'system';
  return statement === 'const' || statement === 'quorum' ? 'constant' : 'requirement';
}

const inSystems: ReadonlySet<CompletionContext['block']> = new Set([
  'system',
  'service',
  'change',
  'faults',
  'workload',
  'scenario',
  'exploration',
]);

/** After some words only one kind of name makes sense. */
export const wantedAfter: Record<string, readonly DeclarationKind[]> = {
  broadcast: ['message'],
  send: ['message'],
  emit: ['event'],
  set: ['timer'],
  cancel: ['timer'],
  timeout: ['timer'],
  run: ['protocol'],
  runs: ['protocol'],
  call: ['operation'],
  under: ['fault-model'],
  for: ['protocol'],
  vary: ['constant'],
  as: ['record', 'enum'],
  is: ['record', 'enum'],
};

/** After these words, a path can lead to what is wanted. */
const leadsToCopies: ReadonlySet<string> = new Set(['call', 'under', 'vary']);

function isInPart({ span }: Declaration, owners: readonly Declaration[]): boolean {
  return owners.some((owner) => owner.kind === 'part' && contains(owner.span, span));
}

/** The names in scope, with the most recently used first. */
export function nameItems(
  file: CheckedFile,
  declarations: readonly Declaration[],
  offset: number,
  expected: Expectation,
): CompletionItem[] {
  const { context, parts } = expected;
  const recent = recentNames(file.text, offset - context.prefix.length);
  const fitOf = (declaration: Declaration): Fit => {
    const { kind, name } = declaration;
    if (kind === 'local' && !isInScope(declaration, file.text, offset)) return fit.unusable;
    const isKnown = kind === 'given' ? recent.has(name) : !notValues.has(kind);
    return fitOfName(expected, declaration) ?? (isKnown ? fit.known : fit.possible);
  };
  const offered = (declaration: Declaration): CompletionItem => ({ ...item(declaration), sortText: fitOf(declaration) });
  const wanted = Object.hasOwn(wantedAfter, context.previousWord) ? wantedAfter[context.previousWord] : undefined;
  const owners = file.declarations.filter(({ kind }) => container.has(kind));
  const inherited = new Set(new NamesAt(file, declarations, offset).ofBases());
  const visible = [...new Set([...file.declarations, ...inherited])].filter((declaration) => {
    const { kind, span } = declaration;
    if (never.has(kind) || (wanted && !wanted.includes(kind) && !(kind === 'copy' && leadsToCopies.has(context.previousWord))))
      return false;
    if (inherited.has(declaration)) return kind !== 'local';
    if (!local.has(kind) && !isInPart(declaration, owners)) return true;
    // A member is in scope inside its enclosing declaration.
    const around = owners.filter((owner) => owner !== declaration && contains(owner.span, span));
    return around.every((owner) => touches(owner.span, offset));
  });
  const isAdversary = owners.some(({ kind, span }) => kind === 'adversary' && touches(span, offset));
  const imported = file.imports.flatMap((imported) =>
    imported.names.flatMap(({ declaration, local: name }) => (declaration ? { ...declaration, name } : [])),
  );
  const attacked = attackedProtocol(file, declarations, offset);
  const members = declarations.filter((declaration) =>
    attacked && contains(attacked.span, declaration.span)
      ? local.has(declaration.kind) && declaration.kind !== 'local'
      : wanted?.includes(declaration.kind) && declaration.uri !== file.uri && local.has(declaration.kind),
  );
  const given = wanted ? [] : [...baseScope('constant').visible()];
  const inLemma = !wanted && owners.some(({ kind, span }) => kind === 'lemmas' && touches(span, offset)) ? [sentDeclaration] : [];
  const isExplored = file.declarations.some(({ kind, span }) => kind === 'exploration' && touches(span, offset));
  const inExploration = !wanted && isExplored ? [inFlightDeclaration] : [];
  const inSystem = wanted || !inSystems.has(context.block) ? [] : [allNodesDeclaration];
  const any = inSystem.length > 0 && takesAny(parts) && !context.parentheses ? [item(anyOf), item(nearestOf)] : [];
  const others = given.map((symbol) => {
    const { declaration, settings } = isAdversary && symbol.name === 'byzantine' ? byzantineInAdversary() : symbol;
    const usable = !settings || settings.has(settingAt(context)) || (symbol.name === 'own' && parts.has('Link.to'));
    return usable ? offered(declaration) : { ...item(declaration), sortText: fit.unusable };
  });
  const fromImports = imported.filter(({ kind }) => !never.has(kind) && (!wanted || wanted.includes(kind)));
  const bound = wanted || context.previousWord === 'in' ? [] : variablesInLine(file.text, offset);
  const variables = bound.map((label) => ({ label, kind: CompletionItemKind.Variable }));
  const named = [...[...visible, ...members, ...inLemma, ...inExploration, ...inSystem, ...fromImports].map(offered), ...others];
  const age = ({ label, sortText }: CompletionItem): number =>
    sortText === fit.unusable ? recent.size + 1 : (recent.get(label) ?? recent.size);
  return [...any, ...variables, ...named.sort((a, b) => age(a) - age(b))];
}

/** The protocol that the enclosing adversary or block of lemmas is for. All of its members are in scope there. */
function attackedProtocol(file: CheckedFile, declarations: readonly Declaration[], offset: number): Declaration | undefined {
  const around = file.declarations.find(({ kind, span }) => (kind === 'adversary' || kind === 'lemmas') && touches(span, offset));
  const name = around && /\bfor\s+(\w+)/.exec(file.text.slice(around.nameSpan.end, around.span.end))?.[1];
  return declarations.find((declaration) => declaration.kind === 'protocol' && declaration.name === name);
}

/** Whether the cursor is at the target of a call, where `any(…)` is allowed. */
function takesAny(parts: ReadonlySet<string>): boolean {
  return parts.has('WorkloadCall.target') || parts.has('ScenarioCall.target');
}

/** Whether a local is visible. A `let` ends with the block around it, and a parameter with the block after it. */
function isInScope({ span }: Declaration, text: string, offset: number): boolean {
  let depth = /^let\b/.test(text.slice(span.start, span.end)) || text.endsWith('as ', span.start) ? 1 : 0;
  for (const piece of piecesOf(text.slice(span.end, Math.min(offset, span.end + maxScope)))) {
    if (piece.text === '{') depth++;
    if (piece.text === '}' && --depth <= 0) return false;
  }
  return span.end <= offset;
}

/** The number of characters in which the end of a scope is searched. */
const maxScope = 2_000;

export function item(declaration: Declaration): CompletionItem {
  return declarationItem(declaration, itemKinds[declaration.kind] ?? CompletionItemKind.Variable);
}
