import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, replaysOf } from './support/replays.ts';
import { runRecorded } from './systems/recorded-requests.ts';

const page = readFileSync(new URL('../docs/reference/systems.md', import.meta.url), 'utf8');
const systems = [...page.matchAll(/```dsys\n(.*?system (\w+).*?)```/gs)].map(([, text, name]) => ({ name, text: text! }));
const listQuoted = (cell: string) => [...cell.matchAll(/`(.*?)`/g)].map(([, code]) => code!);
const rows = [
  ...page
    .split(/^## /m)
    .find((part) => part.startsWith('Faults'))!
    .matchAll(/^\| (`.*`) \| (`.*`) \|$/gm),
];
const faults = rows.flatMap(([, budgets, actions]) =>
  listQuoted(budgets!).flatMap((budget) => listQuoted(actions!).map((action) => [budget, action])),
);

const listProblems = (text: string) =>
  replaysOf(text).shown.flatMap(({ severity, message }) => (severity === 'error' || severity === 'warning' ? message : []));

test('the page has at most 1,400 words', () => {
  expect(page.match(/\S+/g)!.length).toBeLessThanOrEqual(1400);
});

test.each(systems)('$name has no problem, and passes its scenarios', ({ text }) => {
  expect(listProblems(text)).toEqual([]);
  const verdicts = runRecorded(fileWith(text).systems[0]!).flatMap((result) => result.verdicts);
  expect(verdicts.length > 0).toBe(text.includes('scenario'));
  expect(verdicts.filter(({ passed }) => !passed)).toEqual([]);
});

test.each(faults)('`%s` allows `%s`', (budget, action) => {
  const text = `protocol Ping { message Hello  show leader: self == members.first  on start { broadcast Hello }  on _: Hello { } }
    system S {
      zone eu, us
      node web[8] in [eu, us] (stake: 1)
      node db in eu
      domain operator acme = web[0..1]
      faults F { ${budget} }
      run Ping on web
      scenario Try under F (duration: 2min) { at 5s ${action} }
    }`;
  expect(listProblems(text).filter((message) => !message.includes('`db`'))).toEqual([]);
});
