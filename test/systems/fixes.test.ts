// Applies each offered fix to the text, and compares what the two reports say. It doesn't use the comparison that accepted the fix.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withEdits } from '../../src/findings/edits.ts';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { check } from '../analysis/engine/commands.ts';
import { casesOf, moreCasesThan, scaleToSample } from '../support/tries.ts';
import { packedTextOf } from './print-parts.ts';
import { systems } from './systems.ts';

/** Every answer, and the size of every miss. Larger is worse. */
function listScores({ services, cards }: CheckedSystem) {
  const scores = new Map<string, number>();
  const add = (key: string, answer: unknown) => scores.set(key, [true, 'undecided', false].indexOf((answer ?? true) as boolean));
  for (const { deployment, faultModel, requirements } of cards)
    for (const [at, { holds }] of requirements.entries()) add(`deployment ${deployment} ${faultModel} ${at}`, holds);
  for (const { name, holds, faultModels, availability, downtime, servesCutOff, meetsLoadGoals, recovery = [] } of services) {
    for (const [at, answer] of [recovery.length > 0 || holds, availability?.holds, downtime?.holds, servesCutOff, meetsLoadGoals].entries())
      add(`${name} ${at}`, answer);
    // The two figures stand for a `survives` line, which is also open if they are 0 only because no switch has a time.
    for (const model of recovery.length > 0 ? [] : faultModels) add(`${name} ${model.name}`, model.survives);
    for (const row of recovery) {
      add(`${name} ${row.faultModel} rto`, row.downtime.meetsGoal);
      add(`${name} ${row.faultModel} rpo`, row.loss.meetsGoal);
      const { meetsGoal, value } = row.downtime;
      if (meetsGoal === false && row.goal?.rto && value !== 'unknown')
        scores.set(`${name} ${row.faultModel} time`, value === 'unbounded' ? Infinity : value);
    }
  }
  return scores;
}

test('no offered fix worsens any score', async () => {
  let tried = 0;
  const law = fc.property(systems, (design) => {
    const text = packedTextOf(design);
    const { checked, errors } = check(text, true);
    const before = listScores(checked);
    for (const fixed of new Set(errors.flatMap(({ fixes = [] }) => fixes.map(({ edits }) => withEdits(text, edits))))) {
      const worse = [...listScores(check(fixed).checked)].filter(([key, score]) => score > 1.05 * (before.get(key) ?? Infinity));
      expect(worse, fixed).toEqual([]);
      tried++;
    }
  });
  const cases = casesOf(scaleToSample(1500), scaleToSample(225));
  await fc.assert(law, cases);
  if (tried <= scaleToSample(20)) await fc.assert(law, { ...moreCasesThan(cases), numRuns: cases.numRuns });
  expect(tried).toBeGreaterThan(scaleToSample(20));
}, 600_000);

/** Not all of such a system is in its text: a map declares zones and places nodes, and another file has a size. */
const scattered = fc.record({
  countries: fc.array(fc.constantFrom('north', 'south', 'east'), { minLength: 1, maxLength: 3 }).map((more) => ['north', 'south', ...more]),
  declared: fc.constantFrom('', 'zone north, south, east', 'zone north, south, east, west'),
  members: fc.constantFrom('site', 'own', 'site + own'),
  size: fc.constantFrom('1', '2', '3', 'size'),
  budget: fc.constantFrom('outage 1 of [north, south]', 'outage any zone', 'crash 1 of own'),
});

test('the edits of a fix do what was judged, even if maps and other files have a part in the system', async () => {
  const [uri, map, shared] = ['file:///main.dsys', 'file:///sites.gml', 'file:///shared.dsys'];
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  const errorsOf = (texts: Record<string, string>, fixes: boolean) => {
    for (const [each, text] of Object.entries(texts)) workspace.setText(each, text);
    return checkFile(workspace, uri, { fixes }).findings.filter(({ severity }) => severity === 'error');
  };
  let tried = 0;
  await fc.assert(
    fc.property(scattered, ({ countries, declared, members, size, budget }) => {
      const sites = countries.map((name, at) => `node [ id ${at} label "s${at}" Country "${name}" ]`);
      const texts = {
        [map]: `graph [ ${sites.join(' ')} edge [ source 0 target 1 ] ]`,
        [shared]: 'const size = 2',
        [uri]: `import Etcd from "dsys/products"
import size from "./shared"
system Registry {
  ${declared}
  node site from "sites.gml" (zones: "Country")
  node own[${size}] in [north, south]
  link mesh(site + own)
  faults Loss { ${budget} }
  run Etcd on ${members}
}`,
      };
      for (const { title, edits } of errorsOf(texts, true).flatMap(({ fixes = [] }) => fixes)) {
        const edited = Object.entries(texts).map(([each, text]) => [
          each,
          withEdits(
            text,
            edits.filter(({ span }) => span.uri === each),
          ),
        ]);
        const left = errorsOf(Object.fromEntries(edited), false).map(({ message }) => message);
        expect(left, `${title}\n${texts[uri]}`).toEqual([]);
        tried++;
      }
    }),
    casesOf(400, 40),
  );
  expect(tried).toBeGreaterThan(5);
}, 600_000);
