/* Spellings of the same faults must give the same model and the same runs. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expand } from '../../src/language/model/expand/expand.ts';
import { fileWith } from '../support/replays.ts';
import { casesOf } from '../support/tries.ts';
import { upgraded } from '../support/upgraded.ts';
import type { Design } from './design.ts';
import { textOf, textWithoutLabelsOf } from './print.ts';
import { runRecorded } from './recorded-requests.ts';
import { leads, runnableTextOf } from './runnable.ts';
import { drafts, draftsWithout } from './systems.ts';

function codeOf(text: string) {
  const file = fileWith(text);
  expect(file.findings.map(({ message }) => message)).toEqual([]);
  return file.systems[0]!;
}

const withLines = (text: string, ...lines: string[]) => text.replace(/\}$/, `${lines.join('\n')}\n}`);
const digestsOf = (text: string) => runRecorded(codeOf(text)).map(({ runs }) => runs[0]!.digest);

const withoutPlaces = (value: unknown) => JSON.stringify(value, (key, each) => (/^span$|Span$/.test(key) ? undefined : each));
const modelsOf = (text: string) => withoutPlaces(expand(codeOf(text)).system!.faultModels);

/** The text as 0.7 spells it. */
const inOldWords = (text: string) =>
  text
    .replace(/\bpause( (?:\d+|any) [^(){}]*with \()for:/g, 'timing$1slowdown: 1, pause:')
    .replace(/\bskew( (?:\d+|any) [^(){}]*with \()offset:/g, 'timing$1slowdown: 1, skew:')
    .replace(/\bslow( (?:\d+|any) [^(){}]*?)(with \([^)]*\)| {2}| \})/g, (_, targets, rest) => {
      return `timing${targets}${rest.replace('factor:', 'slowdown:').replace('for:', 'heals:')}`;
    })
    .replaceAll('partition with (for:', 'partition with (heals:')
    .replaceAll(' cut(', ' disconnect(')
    .replaceAll(' loss(', ' lose(')
    .replaceAll(' omission(', ' omit(');

/** Small systems that run quickly, with a protocol that shows its leader. */
const led = draftsWithout('products', 'traffic', 'extras', 'routes')
  .map((design): Design => ({ ...design, scenery: [] }))
  .filter(({ deployments }) => deployments.length === 1 && deployments[0]!.protocol !== 'Steady');

const scenario = (name: string, ...actions: string[]) => `scenario ${name} under Bad (duration: 2s, seeds: 1) { ${actions.join('  ')} }`;

test('upgrading the old words restores the model', async () => {
  const seen = new Set<string>();
  const respelled = drafts.map(textOf).filter((text) => inOldWords(text) !== text);
  await fc.assert(
    fc.property(respelled, (text) => {
      for (const [word] of inOldWords(text).matchAll(/slowdown: 1, \w+|slowdown|heals/g)) seen.add(word);
      expect(modelsOf(upgraded(inOldWords(text)))).toBe(modelsOf(text));
      expect(upgraded(text)).toBe(text);
    }),
    casesOf(400),
  );
  expect([...seen]).toEqual(expect.arrayContaining(['slowdown: 1, pause', 'slowdown', 'heals']));
});

test('upgrading the old words restores the run', async () => {
  const actions = ['at 100ms cut(web, db, for: 300ms)', 'at 500ms loss(30%, for: 300ms)', 'at 1s omission(db, for: 300ms)'];
  const budgets = 'pause any db with (for: 1s)  skew any web with (offset: 1s)  slow any node with (factor: 3)  partition with (for: 1s)';
  await fc.assert(
    fc.property(led, (design) => {
      const own = runnableTextOf(design).replace('faults Bad {', `$& ${budgets} `);
      const text = withLines(own, scenario('S', ...actions, 'chaos(rate: 10/s)'));
      expect(inOldWords(text)).toMatch(/timing any db.*timing any web.*timing any node.*heals.*disconnect.*lose.*omit/s);
      expect(digestsOf(upgraded(inOldWords(text)))).toEqual(digestsOf(text));
    }),
    casesOf(40, 4),
  );
});

test.each(['zone', 'domain', 'provider', 'db', 'node', 'link'])('`any %s` equals its list', async (label) => {
  const labeled = drafts.filter((design) => new RegExp(` (any|\\d) ${label}s?\\b(?! of)`).test(textOf(design)));
  await fc.assert(
    fc.property(labeled, (design) => {
      // The printer can't list the zones of a map.
      fc.pre(label !== 'zone' || !/zone \w+ =/.test(textOf(design)));
      // Only `outage` takes a list of zones.
      const text = textOf(design).replace(/\bcrash(?= (any|\d) zones?\b)/g, 'outage');
      expect(modelsOf(text)).toBe(modelsOf(textWithoutLabelsOf(design)));
    }),
    casesOf(50, 5),
  );
});

test('`leader` equals `when` with a filter', async () => {
  const actions = fc.constantFrom(
    'crash(LEADER, for: 500ms)',
    'isolate(LEADER, for: 1s)',
    'pause(any(GROUP \\ LEADER), for: 1s)',
    'partition(LEADER + any(nodes), for: 1s)',
    'cut(LEADER, GROUP & any(nodes, 2))',
  );
  await fc.assert(
    fc.property(led, actions, fc.constantFrom('', 'crash(any(GROUP), for: 700ms)'), (design, action, earlier) => {
      const filter = `correct.filter(m => ${leads('m.')})`;
      const lines = [
        scenario('Named', earlier, `at 500ms ${action.replaceAll('LEADER', 'leader')}`),
        scenario('Filtered', earlier, `at 500ms when ${filter}.size > 0 ${action.replaceAll('LEADER', filter)}`),
      ];
      const [named, filtered] = lines.map((line) =>
        digestsOf(withLines(runnableTextOf(design), line.replaceAll('GROUP', design.deployments[0]!.group))),
      );
      expect(named).toEqual(filtered);
    }),
    casesOf(100, 10),
  );
});
