import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { linesOf } from '../../pipeline/diff/compare.ts';
import { told } from '../../support/told.ts';
import { check } from '../engine/commands.ts';

const read = (name: string) => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');

test.each([
  ['two-losses', [/24h of `orders`/, /12h of `users`\. [^.]*\. Back up more often/]],
  ['help-etcd', [/`db` waits 10min for `store`\. Make `store` fail over faster, or raise the `rto`\.$/]],
  [
    'shop',
    [
      /all of `events`/,
      /2min of `db`.*Lower the lag/,
      /500\/s, but can serve only 450\/s\. Add capacity/,
      /Another cause: `Checkout` needs `events`.*`standby NAME of events/,
    ],
  ],
  ['cause-left-out', [/`api` can't start without `config`/, /Let `api` start without `config`/]],
  ['two-thirds', [/a stake of 2 of 4, and 3 is needed/]],
])('the error of %s names every cause, with its help', (name, causes) => {
  const errors = check(read(name)).report.findings.filter(({ severity }) => severity === 'error');
  expect(errors).toHaveLength(1);
  for (const cause of causes) expect(`${told(errors[0])} ${errors[0]?.help}`).toMatch(cause);
});

test('`diff` sees a slower switch behind a promotion that is slower still', () => {
  expect(linesOf(read('diff-old'), read('diff-new'))).toEqual([
    'worse: Shop now answers with a p99 latency of 349ms instead of 69.3ms under `R`',
    'worse: Shop now lacks `web` and `web_us` for 9 min under `R`, instead of for 2 min',
    ...Array(4).fill(expect.stringMatching(/^worse: Newly not checked: .* would take all workers of `web`/)),
    'neutral: Shop is now checked with 1 retry instead of 0 retries in `w`',
    'neutral: Shop is now checked with 40% hits instead of 80% hits for `db`',
    'neutral: Shop is now checked with 300ms instead of 20ms for an answer of `Pay`',
  ]);
});

test.each([
  { place: 'us', hasFix: false },
  { place: '[us, eu]', hasFix: true },
])('a move is only a fix if the dependencies survive too: in $place', ({ place, hasFix }) => {
  const { findings } = check(
    `protocol Pair { quorum Enough = atleast(1, members)  requires liveness available(Enough) }
    system S {
      zone us, eu
      node web[2] in us
      node dns[2] in ${place}
      run Pair on web
      faults Bad { outage any zone }
      dependencies of web { needs atleast(1, dns) }
    }`,
    true,
  ).report;
  const { fixes = [] } = findings.find(({ code }) => code === 'DS3004')!;
  expect(fixes.some(({ title }) => title.startsWith('Spread `web`'))).toBe(hasFix);
});
