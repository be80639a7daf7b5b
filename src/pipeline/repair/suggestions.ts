import type { Steps } from '../../analysis/fixes/search-step.ts';
import { contains } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { durationLiteral, formatBandwidth, listed, roundTo } from '../../base/units.ts';
import { withEdits } from '../../findings/edits.ts';
import type { TextEdit } from '../../findings/finding.ts';
import type { Proposal } from '../../findings/repair.ts';
import type { Suggestion } from '../../findings/suggestion.ts';
import { phraseSuggestion } from '../../findings/words/suggestions.ts';
import { childrenOf } from '../../language/frontend/elaborate/walk.ts';
import type * as ast from '../../language/frontend/generated/ast.ts';
import { spanOf } from '../../language/frontend/syntax.ts';
import { mean } from '../../language/model/distributions.ts';
import type { System } from '../../language/model/system.ts';
import type { Addition } from './proposals.ts';
import { codeOf, hasProblem, type Subject, trialUri, type Version, versionOf } from './trials.ts';

/* Writes what the findings suggest into the text. */

/** The mildest first, because a limit also fails some calls on a good day. They are multiples of the usual time, and shares of the workers. */
const limits = [{ time: 10 }, { workers: 0.75 }, { time: 5 }, { workers: 0.5 }, { workers: 0.25 }] as const;

/** A call that a request can do without may take this many times its usual time. */
const patience = 4;

const mostSuggestions = 8;

/** The text with each suggestion that removes its error and adds none. Null if there is no such suggestion. */
export function* followSuggestions(subject: Subject, start: Version): Steps<Addition | null> {
  let [text, version] = [subject.text, start];
  const proposals: Proposal[] = [];
  for (const error of start.errors.filter(({ suggestion }) => suggestion).slice(0, mostSuggestions)) {
    const current = { ...subject, uri: trialUri(subject.uri), text };
    const additions = hasProblem(version, error) ? writeSuggestion(current, start.system, error.suggestion!) : [];
    for (const addition of additions) {
      const tried = versionOf({ ...current, text: addition.text });
      yield;
      if (!tried || tried.errors.length >= version.errors.length || !tried.errors.every((each) => hasProblem(start, each))) continue;
      [text, version] = [addition.text, tried];
      proposals.push(...addition.proposals);
      break;
    }
  }
  return proposals.length === 0 ? null : { proposals, text };
}

/** A timeout for each third party that a service only prefers, and whose slowness causes an error. */
export function limitWaits(subject: Subject, { system, errors }: Version): Addition | null {
  const slowed = errors.flatMap(({ replay }) => replay?.faults.flatMap((fault) => (fault.kind === 'slow' ? fault.nodes : [])) ?? []);
  const edits = [...new Set(slowed)].flatMap((callee) => {
    const timeout = writeTimeout(system, callee, patience);
    return timeout
      ? findCalls(subject, [callee], ['prefers']).map((call) => ({ callee, ...setArgument(subject, call, 'timeout', timeout) }))
      : [];
  });
  const proposals = uniqueBy(edits, ({ text }) => text).map(({ callee, text }): Proposal => ({ kind: 'timeout', callee, lines: [text] }));
  return edits.length === 0 ? null : { proposals, text: withEdits(subject.text, edits) };
}

function writeSuggestion(subject: Subject, system: System, suggestion: Suggestion): Addition[] {
  const propose = (title: string, edits: readonly TextEdit[]): Addition[] => {
    const lines = [...new Set(edits.map(({ text }) => text))];
    return edits.length === 0 ? [] : [{ proposals: [{ kind: 'fix', title, lines }], text: withEdits(subject.text, edits) }];
  };
  const setAll = (names: readonly string[], name: string, value: string | null): TextEdit[] =>
    value ? findCalls(subject, names, ['needs', 'prefers']).map((call) => setArgument(subject, call, name, value)) : [];
  switch (suggestion.kind) {
    case 'least-busy':
      return propose(phraseSuggestion(suggestion), setAll(suggestion.groups, 'choices', '0'));
    case 'uplink':
      return propose(phraseSuggestion(suggestion), setUplink(subject, suggestion));
    case 'limit-calls': {
      const { callees, workers } = suggestion;
      const title = `Limit the calls to ${listed(callees)}, so that they fail instead of holding all workers`;
      return limits.flatMap((limit) =>
        'time' in limit
          ? propose(title, setAll(callees, 'timeout', writeTimeout(system, callees[0], limit.time)))
          : propose(title, setAll(callees, 'concurrency', `${Math.ceil(limit.workers * workers)}`)),
      );
    }
  }
}

/** Null unless the callee states its usual time. */
function writeTimeout({ services }: System, callee: string | undefined, factor: number): string | null {
  const latency = services.find(({ name }) => name === callee)?.external?.latency;
  return latency ? durationLiteral(roundTo(factor * mean(latency), 2)) : null;
}

function setUplink(subject: Subject, { group, bandwidth }: Extract<Suggestion, { readonly kind: 'uplink' }>): TextEdit[] {
  const { attributes = [] } = codeOf(subject)?.groups.find(({ name }) => name === group) ?? {};
  return attributes.flatMap(({ name, span }) => (name === 'uplink' ? { span, text: `uplink: ${formatBandwidth(bandwidth)}` } : []));
}

/** The items of needs that call one of these names: each `serving(…)` of it, and the name where it stands alone. */
function findCalls({ workspace, uri, text, name }: Subject, names: readonly string[], kinds: readonly ast.Needs['kind'][]): ast.NameUse[] {
  workspace.setText(uri, text);
  const file = workspace.check(uri);
  const { span, groups } = file.systems.find((each) => each.name === name)!;
  const isNamed = (node: ast.Expression | undefined): boolean =>
    node?.$type === 'Binary' ? isNamed(node.left) || isNamed(node.right) : node?.$type === 'NameUse' && names.includes(node.name);
  const search = (node: ast.Expression | undefined): ast.NameUse[] => {
    if (node?.$type === 'Binary') return [node.left, node.right].flatMap(search);
    if (node?.$type !== 'NameUse') return [];
    // The bare name of a group means all of its nodes, and no call.
    if (!node.arguments) return isNamed(node) && !groups.some((group) => group.name === node.name) ? [node] : [];
    const items = node.arguments.items.map(({ value }) => value);
    if (node.name !== 'serving') return items.flatMap(search);
    return isNamed(items[0]) ? [node] : [];
  };
  const lines = childrenOf(file.ast)
    .flatMap(childrenOf)
    .flatMap(childrenOf)
    .filter((node): node is ast.Needs => node.$type === 'Needs');
  return lines.filter((line) => kinds.includes(line.kind) && contains(span, spanOf(line))).flatMap(({ items }) => items.flatMap(search));
}

function setArgument({ text }: Subject, call: ast.NameUse, name: string, value: string): TextEdit {
  const others = call.arguments?.items.filter((each) => each.name !== name) ?? [call];
  const kept = others.map((each) => text.slice(spanOf(each).start, spanOf(each).end));
  return { span: spanOf(call), text: `serving(${[...kept, `${name}: ${value}`].join(', ')})` };
}
