/* The shape that every account of a harm must have. Rewording breaks none of these rules. Each returns its complaints. */

import { helpWith } from '../../../src/analysis/fixes/fixes.ts';
import { contains } from '../../../src/base/source.ts';
import type { Fact } from '../../../src/findings/explanation/explanation.ts';
import type { Finding } from '../../../src/findings/finding.ts';
import { describeFact } from '../../../src/findings/words/facts.ts';
import { headlineOf } from '../../../src/findings/words/findings.ts';
import type { System } from '../../../src/language/model/system.ts';
import { renderFinding } from '../../../src/output/report/finding-text.ts';
import { SourceLocator } from '../../../src/output/report/sources.ts';
import { plain } from '../../../src/output/report/style.ts';

const unless = (holds: unknown, complaint: string) => (holds ? [] : [complaint]);
const withoutNames = (text: string) => text.replace(/`[^`]*`/g, '#'.repeat(10));
const lists = /`[^`]+`(?:(?:, | and | or )`[^`]+`)+/g;

export function judgeHeadline(headline: string): string[] {
  const text = withoutNames(headline);
  return [
    ...unless(text.length <= 80, `long headline: ${headline}`),
    ...unless(!/[:;()]|\.$/.test(text) && text.split(/\bif\b/).length <= 2, `glued headline: ${headline}`),
  ];
}

export function judgeFact(fact: Fact): string[] {
  const sentence = describeFact(fact);
  const text = withoutNames(sentence);
  // The "and" of a list joins no clauses.
  const joints = text.replace(/[#\d] and [#\d]/g, '').match(/\b(and|so|which|because)\b/g) ?? [];
  return [
    ...unless(text.length <= 100 && joints.length <= 1, `long fact: ${sentence}`),
    ...unless(!/undefined|NaN|Infinity|\bnull\b|(?<![\d.,])1 (nodes|members)/.test(text), `broken fact: ${sentence}`),
    ...judgeNumbers(fact, sentence),
    ...judgeProse(sentence),
  ];
}

const sizes: Record<string, number> = { '': 1, '%': 0.01, ns: 1e-9, us: 1e-6, ms: 1e-3, s: 1, min: 60, h: 3600, d: 86_400 };

/** In seconds, and per second. */
function readNumbers(text: string): number[] {
  const found = withoutNames(text).matchAll(/(\d[\d,]*(?:\.\d+)?)(\/?)(%|ns|us|ms|min|s|h|d)?/g);
  return [...found].map(([, digits, per, unit = '']) => Number(digits!.replaceAll(',', '')) * sizes[unit]! ** (per ? -1 : 1));
}

/** The smaller and the larger side of a fact's comparison. */
function findSides(fact: Fact): [number, number] | null {
  if (fact.kind === 'too-few') return [fact.needed > fact.total && fact.unit === 'nodes' ? fact.total : fact.left, fact.needed];
  if (fact.kind === 'overload') return [fact.capacity, fact.offered];
  if (fact.kind === 'too-slow') return [fact.limit / 1e9, fact.takes / 1e9];
  if (fact.kind === 'too-lossy') return [fact.limit / 1e9, fact.loses / 1e9];
  if (fact.kind !== 'too-far' || fact.limit === null) return null;
  return fact.unit === 'hops' ? [fact.limit, fact.distance] : [fact.limit / 1e9, fact.distance / 1e9];
}

function judgeNumbers(fact: Fact, sentence: string): string[] {
  const isNear = (a: number, b: number) => Math.abs(a - b) <= 0.02 * Math.abs(b);
  const printed = readNumbers(sentence);
  const product = printed.slice(0, -1).reduce((all, each) => all * each, 1);
  if (/ × .* = \d/.test(sentence) && fact.kind !== 'authored')
    return unless(isNear(product, printed.at(-1)!), `wrong product: ${sentence}`);
  const sides = findSides(fact);
  if (sides === null) return [];
  const scale = fact.kind === 'too-few' && sentence.includes('%') ? fact.total : 1;
  // A strict goal is missed at its limit, and a node is overloaded at its capacity.
  const mayTie = fact.kind === 'overload' || fact.kind === 'too-far';
  return [
    ...unless(sides[0] < sides[1] || (mayTie && isNear(...sides)), `false comparison: ${sentence}`),
    ...unless(
      sides.every((side) => side === Infinity || printed.some((each) => isNear(each * scale, side))),
      `missing number: ${sentence}`,
    ),
  ];
}

function judgeProse(text: string): string[] {
  return [
    ...unless(!/\d (ns|us|µs|ms|s|min|h|d)\b|\de[+-]\d+[a-z]/.test(text), `no literal: ${text}`),
    ...unless(
      (text.match(lists) ?? []).every((list) => list.split('`').length <= 11),
      `long list: ${text}`,
    ),
  ];
}

/** What the terminal says without `--verbose`, apart from the lines that it quotes. */
export function readProse(finding: Finding, text: string): string[] {
  const places = new SourceLocator({ textOf: () => text, pathOf: (uri) => uri, repositoryPathOf: () => null });
  const lines = renderFinding(finding, places, plain, { form: 'brief', width: Infinity }).split('\n');
  return lines
    .filter((line) => !/^ *(\d+ [|+-]|-->|:::|\.\.\.)/.test(line))
    .flatMap((line) => line.replace(/^ *(\| *[-^]* *|= \w+: )?/, '') || []);
}

/** @param isKnown whether the user has written a word, or can look it up. */
export function judgeFinding(finding: Finding, system: System, text: string, isKnown: (word: string) => boolean): string[] {
  const { explanation, labels = [], fixes = [], further = [], help, severity } = finding;
  const headline = headlineOf(finding);
  const repeatsFixes = fixes.some((_, at) => help === helpWith(fixes.slice(0, at + 1)).help);
  const advised = [
    ...unless(severity !== 'error' || help || fixes.length > 0, `no advice: ${headline}`),
    ...unless(fixes.length === 0 || repeatsFixes === Boolean(finding.isHelpInFixes), `help is repeated or lost: ${help}`),
  ];
  if (!explanation) return [...advised, ...unless(!finding.outcomes && !finding.replay, `no explanation: ${headline}`)];
  const { facts, asides = [], trigger } = explanation;
  const prose = readProse({ ...finding, expected: undefined }, text);
  const reasons = readProse({ ...finding, expected: undefined, help: undefined, fixes: [], further: [] }, text);
  const model = system.faultModels.find(({ name }) => name === trigger.model);
  const added = new Set(fixes.flatMap(({ edits }) => edits.flatMap((edit) => listWords(edit.text))));
  const names = prose.flatMap((line) => line.match(/`[^`]*`/g) ?? []).flatMap(listWords);
  const nodeLists = reasons.flatMap((line) => line.match(lists) ?? []).filter((list) => list.includes('['));
  const comparisons = [...facts, ...asides].filter(findSides).map(describeFact);
  return [
    ...advised,
    ...judgeHeadline(headline),
    ...unless(prose.join(' ').split(' ').length <= 220 && prose.every(({ length }) => length <= 300), `too much: ${prose.join(' | ')}`),
    ...unless(facts.length > 0, `no fact: ${headline}`),
    ...[...facts, ...asides, ...further.flatMap((other) => other.explanation.facts)].flatMap(judgeFact),
    ...prose.flatMap(judgeProse),
    ...names.flatMap((name) =>
      unless(isKnown(name) || added.has(name), `unknown name ${name}: ${prose.find((line) => line.includes(name))}`),
    ),
    ...unless(model || !finding.faultModel || trigger.faults.length === 0, `no fault model: ${headline}`),
    ...unless(!model || labels.some(({ span }) => contains(model.span, span)), `no fault line: ${headline}`),
    ...unless(!prose.some((line) => line.includes('dsys-library:')), `label in the library: ${headline}`),
    ...unless(
      [nodeLists, comparisons].every((all) => new Set(all).size === all.length),
      `said twice: ${reasons.join(' | ')}`,
    ),
  ];
}

export function listWords(text: string): string[] {
  return text.match(/(?<![\p{L}\d_])[\p{L}_][\p{L}\d_]*/gu) ?? [];
}
