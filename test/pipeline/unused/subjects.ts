/* Shipped systems that pass, and every attribute that could be written in them. Nothing here names an attribute. */
import { readdirSync, readFileSync } from 'node:fs';
import type { AttributeWord } from '../../../src/language/model/builtins/value-word.ts';
import type { AttributeCode, SystemCode } from '../../../src/language/model/system-code.ts';
import type { Value } from '../../../src/language/model/values.ts';
import { type AttributeList, type Ends, findEnds, mapAttributes } from '../../../src/language/model/written-values.ts';
import { type CheckedSystem, thorough } from '../../../src/pipeline/api.ts';
import { checkSystem, reportOf } from '../../../src/pipeline/check.ts';
import { systemSummary } from '../../../src/pipeline/summary.ts';
import { runnableFiles, uncheckedSystems } from '../../support/library.ts';
import { allOf, isSample, someOf } from '../../support/tries.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const examples = readdirSync(new URL('../../../examples', import.meta.url)).flatMap((name) =>
  name.endsWith('.dsys') ? `examples/${name}` : [],
);
const protocols = runnableFiles.filter((path) => !path.startsWith('products/')).map((path) => `test/library-tests/${path}.dsys`);
const services = examples.filter((path) => /^ {2}service /m.test(read(path)));
const topologies = examples.filter((path) => /^ {2}link /m.test(read(path)) && !/^ {2}run /m.test(read(path)));

export const files = [protocols, services, topologies].flatMap((paths) =>
  someOf(paths, isSample ? 2 : 8).slice(0, isSample ? 3 : undefined),
);

export const check = (code: SystemCode) => checkSystem(code, { fixes: false, draws: false, effort: thorough });

export const summarize = (checked: CheckedSystem) =>
  systemSummary(reportOf(checked.code.uri, '', [], [checked]), checked, { scenarios: 'apart' });

export const problemsOf = ({ findings }: CheckedSystem) =>
  findings.filter(({ severity, expected }) => expected || severity === 'error' || severity === 'warning');

/** A system of a file that holds, without its runs, and with a channel between all nodes that changes nothing. */
export function subjectOf(path: string): SystemCode | undefined {
  const text = read(path).replace(/^(system .*\n(?:.*\n)*?)\}/gm, '$1  channel nodes -- nodes with (slow_start: false)\n}');
  return allOf(uncheckedSystems(path, text))
    .map((code): SystemCode => ({ ...code, scenarios: [], explorations: [], acceptedGaps: [] }))
    .find((code) => {
      const checked = check(code);
      return !checked.leftOpen && checked.system!.nodes.length <= 100 && summarize(checked).some(({ kind }) => kind === 'holds');
    });
}

export interface Slot {
  readonly title: string;
  readonly list: AttributeList;
  readonly name: string;
  readonly word: AttributeWord;
  readonly ends: Ends;
  write(value: Value): SystemCode;
}

/** Each attribute of each table once, on one of the declarations that can have it. */
export function slotsOf(code: SystemCode): Slot[] {
  const lists: AttributeList[] = [];
  mapAttributes(code, (list) => lists[lists.push(list) - 1]!.attributes);
  const { system } = check(code);
  // In `zone a, b (…)`, only the last zone can have attributes.
  const usable = lists.filter(({ owner }) => owner.kind !== 'zone' || !code.zones.find(({ name }) => name === owner.name)?.attributesFrom);
  const chosen = new Map(allOf(usable.toReversed()).map((list) => [Object.keys(list.words).join(), list]));
  return [...chosen.values()].flatMap((list) =>
    Object.entries(list.words).flatMap(([name, word]) => {
      const ends = findEnds(word, system!, list.owner);
      const write = (value: Value) => {
        let at = 0;
        return mapAttributes(code, ({ attributes }) => (lists[at++] === list ? withAttribute(code, attributes, name, value) : attributes));
      };
      return ends ? { title: `${code.name}: ${name} of ${list.owner.name ?? list.owner.kind}`, list, name, word, ends, write } : [];
    }),
  );
}

export function withAttribute(
  { nameSpan: span }: SystemCode,
  attributes: readonly AttributeCode[],
  name: string,
  value: Value,
): AttributeCode[] {
  return [
    ...attributes.filter((each) => each.name !== name),
    { name, span, value: { kind: 'literal', value, type: { kind: 'Real' }, span } },
  ];
}

/** From the better end, at 0, to the worse one. Shares are spaced evenly, and other numbers by factors. */
export function valueAt({ ends: { better, worse }, word }: Pick<Slot, 'ends' | 'word'>, position: number): Value {
  if (typeof better !== 'number' || typeof worse !== 'number') return worse;
  if (Math.max(better, worse) <= 1) return better + (worse - better) * position;
  const value = (better || 1) ** (1 - position) * worse ** position;
  return word.takes === 'Rate' || word.takes === 'Real' ? value : Math.round(value);
}
