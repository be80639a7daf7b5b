// Whatever a `system` can declare must be generated, so that no feature stays outside the comparison with the reference.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { constructsOfBuiltIns, constructsOfGrammar, constructsOfText, unlistedTables } from './constructs.ts';
import { lateStandbys } from './draw-catch-up.ts';
import { addLayerParts, addLayers } from './draw-layers.ts';
import { networks } from './networks.ts';
import { packedTextOf } from './print-parts.ts';
import { comparisons, drafts } from './systems.ts';

/** What only these rules contain doesn't count either. */
const skippedRules = ['Scenario', 'Exploration', 'Change'];

/** The constructs that are never generated, by the reason. A type of node stands for its properties and keywords too. */
const leftOut: Readonly<Record<string, readonly string[]>> = {
  'they describe runs, explorations and migrations, which change no verdict of `check` on the system': skippedRules,
  'only `dsys audit` acts on it, by rewriting the system before the same checks': [
    ...['Zone(source)', 'NodeGroup(source)', 'External(source)', 'Backup(source)'],
  ],
  'it names a scenario': ['AcceptUnchecked.scenario', "AcceptUnchecked 'in'"],
  'it hides findings, which the tests compare': ['ExpectFinding'],
  'it reads a file, and then acts like `channel` lines': ['Latencies'],
  'they only say how to read a file, as the tests of maps do': ['NodeGroup(columns)', 'NodeGroup(zones)', 'NodeGroup(ducts)'],
  'they are parsed only to get an error with a quick fix': ['RegionPart', 'RegionUse.parts', "RegionUse '-'"],
  'they only compute or type a constant, of which the analysis sees the value': [
    ...['Lambda', 'LambdaParameter', 'Quantifier', 'Binding', 'BoundVariable'],
    ...['Unary', 'Carried', 'Member.arguments', 'NoneLiteral', 'BraceLiteral', 'BraceEntry', 'Conditional'],
    ...'leads_to implies == != < > in mod ^'.split(' ').map((operator) => `Binary.operator=${operator}`),
    ...['Type.qualifier', 'Type.arguments', 'Type.optional', "Type '.'", "Type '<'", "Type ','", "Type '>'"],
  ],
};

const excused = Object.values(leftOut).flat();
const possible = new Set([...constructsOfGrammar(skippedRules), ...constructsOfBuiltIns()]);
// The seed is fixed, because another one could miss a rare construct.
const texts = [
  ...(await fc.sample(drafts, { numRuns: 1500, seed: 1 })).map(packedTextOf),
  ...(await fc.sample(networks, { numRuns: 300, seed: 1 })).map(({ text }) => text),
  ...(await fc.sample(comparisons, { numRuns: 1, seed: 1 })).map(({ text }) => text),
  ...(await fc.sample(lateStandbys, { numRuns: 1, seed: 1 })).map(({ text }) => text),
  ...(await fc.sample(drafts, { numRuns: 100, seed: 1 })).map((design) => addLayers(packedTextOf(design), 'over')),
  ...(await fc.sample(drafts, { numRuns: 10, seed: 1 })).map((design) => addLayerParts(packedTextOf(design))),
];
const generated = new Set(texts.flatMap(constructsOfText));

const isPartOf = (construct: string, whole: string) =>
  construct === whole || (construct.startsWith(whole) && /^[ .=]/.test(construct.slice(whole.length)));

test('every construct of a system is generated, unless there is a reason', () => {
  expect([...possible].filter((each) => !generated.has(each) && !excused.some((whole) => isPartOf(each, whole)))).toEqual([]);
});

test('every construct with a reason exists, and is never generated', () => {
  expect(excused.filter((each) => !possible.has(each) || generated.has(each))).toEqual([]);
});

test('every table of attributes is counted, except for those of protocols and runs', () => {
  expect(unlistedTables().sort()).toEqual(['explorationAttributes', 'scenarioAttributes', 'scenarioCallAttributes']);
});
