import { joinName, nameIn } from '../../base/item-names.ts';
import { fixedSpan, type Span } from '../../base/source.ts';
import { stringLiteral } from '../../base/source-text.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { checkGapNames, runGapNames } from '../../findings/gap-names.ts';
import type { AcceptUnchecked, System } from '../../language/frontend/generated/ast.ts';
import type { ParsedFile } from '../../language/frontend/parser.ts';
import { spanOf, spanOfProperty } from '../../language/frontend/syntax.ts';
import { normalize, readSentence } from './item-sentences.ts';

/** Rewrites the `accept unchecked` lines of 0.8. A line stays as it is unless its text says exactly which item it accepted. */
export function nameAcceptedItems({ ast, text }: Pick<ParsedFile, 'ast' | 'text'>): TextEdit[] {
  const systems = ast.declarations.filter((each) => each.$type === 'System');
  return systems.flatMap((system) =>
    system.members.flatMap((member) => (member.$type === 'AcceptUnchecked' ? upgradeLine(member, system, text) : [])),
  );
}

function upgradeLine(line: AcceptUnchecked, system: System, text: string): TextEdit[] {
  const words = normalize(line.item);
  if (line.scenario === undefined) {
    // No check has this gap any more.
    if (/^(unused-dependencies\b|the dependencies of )/.test(words)) return [replaceInPlace(fixedSpan(spanOf(line)), '', text)];
    const clients = /^cut-off-clients(?: ?[:,] ?(\S+))?$/.exec(words) ?? /^whether workload (\S+) keeps running\b/.exec(words);
    if (clients) return acceptStops(line, system, clients[1], text);
  }
  const item = respellName(line) ?? convertSentence(line, system);
  if (item === undefined || item === line.item) return [];
  return [{ span: fixedSpan(spanOfProperty(line, 'item')), text: stringLiteral(item) }];
}

/** Undefined if the line has no name. */
function respellName({ item }: AcceptUnchecked): string | undefined {
  if (runGapNames.some((name) => name === nameIn(item))) return item;
  const [name, ...subjects] = normalize(item).split(/ ?[:,] ?/);
  if (!checkGapNames.some((known) => known === name)) return undefined;
  const hasBudget = name === 'uncovered-fault' || name === 'service-fault' || name === 'untested-properties';
  const isCurrent = nameIn(item) === name && !/`|\.$/.test(item.trim()) && !(hasBudget && subjects.includes('timing'));
  if (isCurrent) return item;
  const respelled = subjects.map((subject) => (hasBudget && subject === 'timing' ? 'slow' : subject));
  return joinName(name as string, respelled);
}

function convertSentence({ item, scenario }: AcceptUnchecked, system: System): string | undefined {
  const quoted = readSentence(item, scenario !== undefined);
  if (!quoted?.subjects) return undefined;
  // A line that accepted nothing must not begin to accept something.
  if (quoted.name === 'skipped-runs' && /^[^,;]*/.exec(normalize(item))?.[0] !== nameRuns(system)) return undefined;
  return joinName(quoted.name, quoted.subjects);
}

function nameRuns({ members }: System): string {
  const hasScenario = members.some(({ $type }) => $type === 'Scenario');
  const hasExploration = members.some(({ $type }) => $type === 'Exploration');
  if (hasScenario && hasExploration) return 'the scenarios and explorations';
  return hasExploration ? 'the explorations' : 'the scenarios';
}

/** The gap about a workload's clients became a finding. Without a workload's name, the line stood for all of them. */
function acceptStops(line: AcceptUnchecked, { members }: System, workload: string | undefined, text: string): TextEdit[] {
  const all = members.flatMap((member) => (member.$type === 'Workload' ? member.name : []));
  const names = all.filter((name) => name === (workload ?? name));
  if (names.length === 0) return [];
  const reason = spanOfProperty(line, 'reason');
  const because = ` because ${text.slice(reason.start, reason.end)} `;
  const { uri, start } = spanOf(line);
  const head = { uri, start, end: spanOfProperty(line, 'item').end };
  return [replaceInPlace(head, names.map((name) => `accept stops of ${name}`).join(because), text)];
}

/** Keeps the line breaks, because stored results refer to lines by their numbers. */
function replaceInPlace(span: Span, replacement: string, text: string): TextEdit {
  return { span, text: replacement + text.slice(span.start, span.end).replace(/[^\r\n]/g, '') };
}
