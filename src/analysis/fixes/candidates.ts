import { type Span, spanAfter, spanBefore } from '../../base/source.ts';
import { counted, durationLiteral, roundTo } from '../../base/units.ts';
import type { Fix, TextEdit } from '../../findings/finding.ts';
import { uncapitalised } from '../../findings/words/grammar.ts';
import type { Expression } from '../../language/model/code.ts';
import { argumentKey, type Overrides } from '../../language/model/expand/expand.ts';
import { NumberOrigins } from '../../language/model/number-origins.ts';
import { findRange, isInRange, leavesRange, type SettingRange } from '../../language/model/setting-ranges.ts';
import type { Deployment, NodeGroup, System } from '../../language/model/system.ts';
import type { ConstantCode, SystemCode } from '../../language/model/system-code.ts';
import type { Type } from '../../language/model/types.ts';
import type { Value } from '../../language/model/values.ts';
import { mentioned } from '../facts/mentions.ts';
import { editConstant } from './copy-fixes.ts';
import { goalsOf, isLeftAlone } from './goals.ts';

/** Another value of a decision, for quick fixes and repairs alike: its edits, and how to apply it to the system for a trial. */
export interface FixCandidate extends Pick<Fix, 'title' | 'action' | 'hasPrice' | 'price' | 'caption' | 'links'> {
  readonly edits: readonly TextEdit[];
  /** The size of the change, where one more node counts as 1. The cheapest fix is offered first. */
  readonly cost: number;
  /** Whether it adds an assumption or gives something up, instead of making the system stronger. It is never preferred. */
  readonly isTradeOff?: true;
  /** Whether the fix only moves one node. Such a fix is offered before all others. */
  readonly movesOneNode?: boolean;
  /** Whether to offer the fix only if no cheaper fix works. */
  readonly isLastResort?: true;
  /** A part of this change. If the part is enough, the whole isn't offered. */
  readonly part?: FixCandidate;
  /** Identifies the change, so that the system is expanded only once for it. */
  readonly key: string;
  /** The values to override when expanding the system, or null to reuse the original system. */
  readonly overrides: Overrides | null;
  /** A modification to apply after the system has been expanded. */
  readonly change?: (system: System, expand: Expand) => System | null;
}

type Argument = Deployment['arguments'][number];

export type Expand = (overrides: Overrides) => System | null;

/** The most nodes that a fix adds to a group, and the largest step by which it changes a number. */
export const maxAdded = 20;

/** The system after a change, or null if it fails to expand or takes a setting out of its range. */
export function systemWith({ overrides, change }: FixCandidate, system: System, expand: Expand): System | null {
  const expanded = overrides === null ? system : expand(overrides);
  if (expanded && expanded !== system && leavesRange(system, expanded)) return null;
  return expanded && change ? change(expanded, expand) : expanded;
}

/** The edits of a change with several parts. If one can't be written, as when a map places the nodes, the whole is only advice. */
export function joinEdits(...parts: readonly (readonly TextEdit[])[]): TextEdit[] {
  return parts.some(({ length }) => length === 0) ? [] : parts.flat();
}

/** Two changes of different decisions as one. */
export function both(first: FixCandidate, second: FixCandidate, title: string, action: string): FixCandidate {
  const [a, b] = [first.overrides, second.overrides];
  const merged = (a || b) && {
    ...a,
    ...b,
    ...(a?.constants && { constants: { ...a.constants, ...b?.constants } }),
    ...(a?.arguments && { arguments: { ...a.arguments, ...b?.arguments } }),
    ...(a?.placements && { placements: { ...a.placements, ...b?.placements } }),
  };
  const changes = [first.change, second.change].filter((change) => change !== undefined);
  return {
    title,
    action,
    edits: joinEdits(first.edits, second.edits).sort(compareEdits),
    cost: first.cost + second.cost,
    key: `${first.key}, ${second.key}`,
    overrides: merged,
    change: (expanded, expand) => changes.reduce<System | null>((changed, change) => changed && change(changed, expand), expanded),
  };
}

/** The short title of a larger group together with another change. */
export function addingAnd(size: FixCandidate, other: FixCandidate): string {
  return `Add ${counted(size.cost, 'node')}, and ${uncapitalised(other.action ?? other.title)}`;
}

/** Changes the size of a group, which is written at `span`. If the weights are listed, new nodes get the last one. */
export function resizing({ name, size: before, lastWeight, attributes }: NodeGroup, span: Span, size: number): FixCandidate {
  const title = `${size < before ? 'Lower' : 'Raise'} \`${name}\` from ${before} to ${counted(size, 'node')}`;
  const edit = { span, text: String(size) };
  const change = { cost: Math.abs(size - before), key: `size ${name} ${size}`, overrides: { groupSizes: { [name]: size } } };
  if (!lastWeight || size <= before) return { ...change, title, edits: [edit] };
  const weights = { span: spanAfter(lastWeight.span), text: `, ${lastWeight.value}`.repeat(size - before) };
  const isUneven = attributes.weights.some((weight) => weight !== lastWeight.value);
  return {
    ...change,
    title: isUneven ? `${title}, the new ones with weight ${lastWeight.value}` : title,
    action: title,
    edits: [edit, weights],
  };
}

/** Candidates that add one node, two nodes and so on to a group whose size is a literal. */
export function* sizeFixes(group: NodeGroup): Generator<FixCandidate> {
  if (group.sizeSpan === null || !group.sizeIsLiteral) return;
  for (let added = 1; added <= maxAdded; added++) yield resizing(group, group.sizeSpan, group.size + added);
}

/** The numbers around a value that aren't negative, the nearest first. */
export function* numbersNear(value: number): Generator<{ readonly changed: number; readonly step: number }> {
  for (let step = 1; step <= maxAdded; step++) {
    yield { changed: value + step, step };
    if (value >= step) yield { changed: value - step, step };
  }
}

/**
 * Candidates that raise or lower a constant that is written as an integer literal. With `--set`, the value in the text isn't the
 * one that was checked, so the candidates are only advice and have no edits.
 */
export function* constantFixes(system: System, code: ConstantCode): Generator<FixCandidate> {
  const value = system.constants.find((known) => known.name === code.name)?.value;
  if (code.value.kind !== 'literal' || code.value.type.kind !== 'Int' || typeof value !== 'number') return;
  for (const { changed, step } of numbersNear(value)) {
    yield {
      title: `Change \`${code.name}\` from ${value} to ${changed}`,
      edits: isOverridden(system, code) ? [] : editConstant(code, String(changed)),
      cost: step,
      key: `constant ${code.name} ${changed}`,
      overrides: { constants: { [code.name]: changed } },
    };
  }
}

export function isOverridden({ constants }: System, { name, value }: ConstantCode): boolean {
  return value.kind === 'literal' && value.value !== constants.find((known) => known.name === name)?.value;
}

/** The constant that an argument names, if a fix can edit it in place of the argument. */
function constantBehind(code: SystemCode, system: System, deployment: Deployment, name: string): ConstantCode | undefined {
  const written = code.runs[deployment.index]?.arguments.find((argument) => argument.name === name)?.value;
  const constant = code.constants.find((each) => written?.kind === 'constant' && each.name === written.name);
  return constant?.value.kind === 'literal' && !isOverridden(system, constant) ? constant : undefined;
}

/** The type of a parameter that a fix may change; undefined for goals and assumptions. */
function settingType(system: System, deployment: Deployment, name: string): Type | undefined {
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined || goalsOf(protocol).has(name)) return undefined;
  return protocol.parameters.find((parameter) => parameter.name === name)?.type;
}

const factors = [2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 50, 100];

/** The most copies of every partition that a fix adds or removes. */
const maxAddedCopies = 4;

/** Candidates that change one argument of a `run`: they negate a Boolean, try nearby numbers, or scale a duration. */
export function* argumentFixes(code: SystemCode, system: System, deployment: Deployment, argument: Argument): Generator<FixCandidate> {
  const { name, value } = argument;
  const type = settingType(system, deployment, name);
  if (type === undefined || !isEditable(code, system, deployment, argument)) return;
  const { allowed, documentation = '' } = system.protocols[deployment.protocol]?.parameters.find((each) => each.name === name) ?? {};
  if (isLeftAlone({ documentation })) return;
  const sets = (attribute: string): boolean =>
    mentioned(system.protocols[deployment.protocol]?.sharding?.attributes.find((each) => each.name === attribute)?.value, 'parameter').has(
      name,
    );
  if (sets('count') && !sets('copies')) return;
  // Internal data needs as many replicas as the user's data, because the same minimum of in-sync replicas applies to it.
  const least = name.endsWith('_replication_factor') && deployment.arguments.find((each) => each.name === 'replication_factor')?.value;
  const range = findRange(system, deployment, name);
  const others = allowed?.kind === 'list' ? otherChoices(value, allowed.items) : keepInRange(otherValues(value, type), range, value, type);
  const isPercentage = type.kind === 'Real' && isWrittenAsPercentage(code, system, deployment, name);
  for (const plain of others) {
    const other = isPercentage ? { ...plain, text: `${roundTo(100 * Number(plain.value), 12)}%` } : plain;
    if (sets('copies') && other.cost > maxAddedCopies) return;
    if (typeof least === 'number' && typeof other.value === 'number' && other.value < least) continue;
    // Another placement policy needs no more nodes or copies, so it comes before the fixes that do.
    const candidate = setting(code, system, deployment, argument, sets('policy') ? { ...other, cost: other.cost / 4 } : other);
    if (candidate) yield candidate;
  }
}

/** A fix keeps that form, because `80%` can be a share where `0.8` is a weight. */
function isWrittenAsPercentage(code: SystemCode, system: System, deployment: Deployment, name: string): boolean {
  const protocol = system.protocols[deployment.protocol];
  const given = code.runs[deployment.index]?.arguments.find((argument) => argument.name === name)?.value;
  const written = given ?? protocol?.parameters.find((parameter) => parameter.name === name)?.value;
  const { constants = [] } = (given ? code : protocol) ?? {};
  return !!written && new NumberOrigins({ constants }, () => ['number']).trace(written).includes('percentage');
}

/** Gives an argument another value, in the constant that it names or else in the `run`, along with the settings that it limits. */
function setting(code: SystemCode, system: System, deployment: Deployment, argument: Argument, other: OtherValue): FixCandidate | null {
  const followers = findFollowers(system, deployment, argument, other.value);
  if (!followers?.every((each) => isEditable(code, system, deployment, each.argument))) return null;
  const changes = [{ argument, ...other }, ...followers].map((change) => {
    return { ...change, constant: constantBehind(code, system, deployment, change.argument.name) };
  });
  const inRun = changes.filter(({ constant }) => !constant);
  const inConstants = changes.flatMap(({ constant, value, text }) => (constant ? [{ constant, value, text }] : []));
  const edits = argumentEdits(code, deployment, inRun);
  if (edits === null || new Set(inConstants.map(({ constant }) => constant)).size < inConstants.length) return null;
  const [first, ...rest] = changes.map((each) => `\`${each.constant?.name ?? each.argument.name}\` to ${each.text}`);
  const keys = changes.map(({ constant, argument: { name }, text }) =>
    constant ? `constant ${constant.name} ${text}` : `argument ${deployment.index} ${name} ${text}`,
  );
  const constants = inConstants.map(({ constant, value }) => [constant.name, value] as const);
  const values = inRun.map(({ argument: { name }, value }) => [argumentKey(deployment.index, name), value] as const);
  return {
    title: rest.length > 0 ? `Set ${first}, and with it ${rest.join(' and ')}` : `Set ${first}`,
    ...(rest.length > 0 && { action: `Set ${first}`, hasPrice: true }),
    edits: [...edits, ...inConstants.flatMap(({ constant, text }) => editConstant(constant, text))].sort(compareEdits),
    cost: other.cost,
    key: keys.join(', '),
    overrides: {
      ...(constants.length > 0 && { constants: Object.fromEntries(constants) }),
      ...(values.length > 0 && { arguments: Object.fromEntries(values) }),
    },
  };
}

function compareEdits(one: TextEdit, other: TextEdit): number {
  return one.span.start - other.span.start;
}

interface ArgumentChange {
  readonly argument: Argument;
  readonly value: Value;
  readonly text: string;
}

/** The settings whose ranges a new value moves away from them, each with the nearest value that fits. Null if not all can fit. */
function findFollowers(system: System, deployment: Deployment, leading: Argument, value: Value): ArgumentChange[] | null {
  const changed = new Map([[leading.name, value]]);
  const followers: ArgumentChange[] = [];
  for (const declared of system.protocols[deployment.protocol]?.product?.settingRanges ?? []) {
    const { name } = declared;
    if (changed.has(name) || ![...mentioned(declared, 'parameter')].some((other) => changed.has(other))) continue;
    const argument = deployment.arguments.find((each) => each.name === name);
    const range = findRange(system, deployment, name, changed);
    if (!argument || !range || isInRange(argument.value, range)) continue;
    const type = settingType(system, deployment, name);
    if (!type) return null;
    const fitted = fitInto(range, Number(argument.value), type);
    changed.set(name, fitted.value);
    if (fitted.value !== argument.value) followers.push({ argument, ...fitted });
  }
  return [...changed].every(([name, each]) => isInRange(each, findRange(system, deployment, name, changed))) ? followers : null;
}

/** Replaces the values beyond an end of the range by that end. */
function* keepInRange(others: Iterable<OtherValue>, range: SettingRange | null, current: Value, type: Type): Generator<OtherValue> {
  const seen = new Set([current]);
  for (const other of others) {
    const fitted = range && typeof other.value === 'number' ? { ...other, ...fitInto(range, other.value, type) } : other;
    if (!seen.has(fitted.value)) yield fitted;
    seen.add(fitted.value);
  }
}

const oneSecond = 1e9;

/** The nearest value in a range. If the range starts at a whole second, the product may take no fractions. */
function fitInto({ least, most }: SettingRange, wanted: number, type: Type): Omit<OtherValue, 'cost'> {
  const capped = Math.min(most, wanted);
  const value = Math.max(least, type.kind === 'Duration' && least % oneSecond === 0 ? capped - (capped % oneSecond) : capped);
  if (type.kind !== 'Duration') return { value, text: String(roundTo(value, 12)) };
  return { value, text: value === 0 ? '0s' : durationLiteral(value) };
}

function isEditable(code: SystemCode, system: System, deployment: Deployment, { name, span, isLiteral }: Argument): boolean {
  return (
    span === null || isLiteral || constantBehind(code, system, deployment, name) !== undefined || isWrittenRange(code, deployment, name)
  );
}

/** Whether the argument is a range of two literals, which can be edited like a single literal. */
function isWrittenRange(code: SystemCode, deployment: Deployment, name: string): boolean {
  const value = code.runs[deployment.index]?.arguments.find((argument) => argument.name === name)?.value;
  return value?.kind === 'binary' && value.operator === '..' && value.left.kind === 'literal' && value.right.kind === 'literal';
}

/** Further values for numbers that may have to grow many times over, such as a number of confirmations. */
const roundNumbers = [30, 35, 40, 45, 50, 60, 70, 80, 100, 120, 150, 200, 300, 500, 1000];

/** Further values for numbers that may have to shrink many times over, such as a number of attempts. */
const smallNumbers = [20, 10, 5, 3, 2, 1];

/** A smaller fraction is taken to be an accepted risk rather than a share. Raising it would only accept more risk. */
const minShare = 0.05;

interface OtherValue {
  readonly value: Value;
  readonly text: string;
  readonly cost: number;
}

/** The other values that a product lists for a setting, in the order written. */
function* otherChoices(value: Value, choices: readonly Expression[]): Generator<OtherValue> {
  for (const choice of choices) {
    if (choice.kind !== 'literal' || choice.value === value) continue;
    const text = choice.type.kind === 'Duration' ? durationLiteral(Number(choice.value)) : JSON.stringify(choice.value);
    if (['Duration', 'String', 'Int', 'Real'].includes(choice.type.kind)) yield { value: choice.value, text, cost: 1 };
  }
}

function* otherValues(value: Value, type: Type): Generator<OtherValue> {
  if (type.kind === 'Bool' && typeof value === 'boolean') yield { value: !value, text: String(!value), cost: 1 };
  if (type.kind === 'Real' && typeof value === 'number' && value >= minShare && value < 1) {
    const others = Array.from({ length: 19 }, (_, at) => (at + 1) / 20).filter((share) => Math.abs(share - value) > 1e-9);
    others.sort((a, b) => Math.abs(a - value) - Math.abs(b - value));
    for (const changed of others) yield { value: changed, text: String(changed), cost: 5 * Math.abs(changed - value) };
  } else if ((type.kind === 'Int' || type.kind === 'Real') && typeof value === 'number') {
    const isProbability = value > 0 && value < 1;
    for (const { changed, step } of numbersNear(value)) {
      if (!isProbability || changed <= 1) yield { value: changed, text: String(roundTo(changed, 12)), cost: step };
    }
    if (type.kind === 'Int') {
      const larger = roundNumbers.filter((number) => number > value + maxAdded);
      const smaller = smallNumbers.filter((number) => number < value - maxAdded);
      for (const [at, changed] of [...larger, ...smaller].entries())
        yield { value: changed, text: String(changed), cost: maxAdded + at + 1 };
    }
  }
  if (type.kind === 'Duration' && typeof value === 'number' && value > 0) {
    for (const factor of factors) {
      for (const changed of [value * factor, Math.floor(roundTo(value / factor, 3))]) {
        if (changed > 0) yield { value: changed, text: durationLiteral(changed), cost: factor / 2 };
      }
    }
  }
  if (type.kind === 'Range' && type.of.kind === 'Duration' && typeof value === 'object' && value?.kind === 'range') {
    const { min, max } = value;
    for (const factor of [1, ...factors]) {
      // If the range is so narrow that members draw similar timeouts, also try widening it to twice its minimum.
      const ends = [...(factor > 1 ? [max] : []), ...(max < 2 * min ? [2 * min] : [])];
      for (const end of ends) {
        const changed: Value = { kind: 'range', min: min * factor, max: end * factor };
        yield { value: changed, text: `${durationLiteral(changed.min)}..${durationLiteral(changed.max)}`, cost: factor / 2 };
      }
    }
  }
}

/**
 * Candidates that set a fraction to one half and multiply a duration at the same time. A timer that has to outlast
 * something often needs both changes, for example a lease that is shorter than a pause.
 */
export function* shareFixes(
  code: SystemCode,
  system: System,
  deployment: Deployment,
  parameters: ReadonlySet<string>,
): Generator<FixCandidate> {
  const typeOf = (name: string): string | undefined => settingType(system, deployment, name)?.kind;
  const free = deployment.arguments.filter(({ name, span, isLiteral }) => parameters.has(name) && (span === null || isLiteral));
  const half = 0.5;
  for (const share of free) {
    if (typeOf(share.name) !== 'Real' || !(Number(share.value) >= minShare && Number(share.value) < half)) continue;
    for (const time of free) {
      if (typeOf(time.name) !== 'Duration' || typeof time.value !== 'number' || time.value <= 0) continue;
      for (const factor of factors) {
        const longer = time.value * factor;
        const text = durationLiteral(longer);
        const edits = argumentEdits(code, deployment, [
          { argument: time, text },
          { argument: share, text: String(half) },
        ]);
        if (edits === null) return;
        yield {
          title: `Set \`${time.name}\` to ${text} and \`${share.name}\` to ${half}`,
          edits,
          cost: 3 + factor / 2,
          isLastResort: true,
          key: `arguments ${deployment.index} ${time.name} ${text} ${share.name}`,
          overrides: {
            arguments: { [argumentKey(deployment.index, time.name)]: longer, [argumentKey(deployment.index, share.name)]: half },
          },
        };
      }
    }
  }
}

/** Limits on the added nodes and on the increase of the number, for fixes that change both. */
const maxAddedWithNumber = 6;
const maxSteps = 3;

/**
 * Candidates that add nodes and also raise an integer argument. A threshold that is raised beyond the reach of
 * Byzantine members needs more correct members to meet it.
 */
export function* sizeAndNumberFixes(
  code: SystemCode,
  system: System,
  deployment: Deployment,
  group: NodeGroup,
  argument: Argument,
): Generator<FixCandidate> {
  const { name, value, span, isLiteral } = argument;
  const type = settingType(system, deployment, name);
  if (type?.kind !== 'Int' || typeof value !== 'number' || span === null || !isLiteral) return;
  // A partition gains nothing from nodes beyond its copies.
  if (deployment.sharding?.nodes.includes(group.first) && group.size >= deployment.sharding.replicas.length + maxSteps) return;
  for (const size of [...sizeFixes(group)].slice(0, maxAddedWithNumber)) {
    for (let step = 1; step <= maxSteps; step++) {
      const raised = setting(code, system, deployment, argument, { value: value + step, text: String(value + step), cost: step });
      if (raised) yield { ...both(size, raised, `${size.title}, and ${uncapitalised(raised.title)}`, addingAnd(size, raised)), part: size };
    }
  }
}

/** Replaces the arguments that are already written, and adds the others to the `run`. */
function argumentEdits(
  code: SystemCode,
  deployment: Deployment,
  changes: readonly { readonly argument: Argument; readonly text: string }[],
): TextEdit[] | null {
  const replaced = changes.flatMap(({ argument: { span }, text }) => (span === null ? [] : [{ span, text }]));
  if (replaced.length === changes.length) return replaced;
  const run = code.runs[deployment.index];
  if (run === undefined) return null;
  const added = changes.flatMap(({ argument: { name, span }, text }) => (span === null ? [`${name}: ${text}`] : [])).join(', ');
  const first = run.arguments[0];
  if (first === undefined) return [...replaced, { span: run.emptyArguments ?? spanAfter(run.nameSpan), text: `(${added})` }];
  // Named arguments must come after the positional ones.
  const positional = run.arguments.findLast(({ span, value }) => span.start === value.span.start);
  const edit =
    positional === undefined
      ? { span: spanBefore(first.span), text: `${added}, ` }
      : { span: spanAfter(positional.span), text: `, ${added}` };
  return [...replaced, edit];
}

export function groupsOf(system: System, nodes: readonly number[]): NodeGroup[] {
  return [...new Set(nodes.map((node) => system.nodes[node]?.group ?? -1))].flatMap((group) => system.groups[group] ?? []);
}
