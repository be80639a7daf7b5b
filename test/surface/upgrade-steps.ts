import type { UpgradeStep } from './breaks.ts';

/** What has gone from test/released/surface.txt or changed in it, and the words with which the changelog says what to do. */
export const upgradeSteps: readonly UpgradeStep[] = [
  {
    items: [
      'language > fault action disconnect',
      'language > fault action lose',
      'language > fault action omit',
      'language > fault budget partition > attribute heals',
      'language > fault budget timing',
    ],
    phrase: 'dsys fmt --upgrade',
  },
  {
    items: ['language > fault budget slow > attribute pause', 'language > fault budget slow > attribute skew'],
    phrase: 'a `pause` or `skew` budget',
  },
  { items: ['language > keyword formerly', 'finding DS1233', 'finding DS1234'], phrase: 'Positional ones follow the declared order' },
  {
    items: ['JSON of campaign file, first line > .correctedCalls', 'JSON of campaign file, first line > .correctedRuns'],
    phrase: 'Its header has no `corrected…` flags',
  },
  {
    items: ['from', 'limit', 'to'].map((key) => `JSON of run > .findings[].facts[].${key}`),
    fact: 'type',
    phrase: 'whose facts can give a key another type',
  },
  ...Object.entries({ position: 'number', type: 'number', required: 'data' }).map(([fact, field]) => ({
    items: ['gossip > protocol Gossip', 'push_pull_gossip > protocol PushPullGossip'].map(
      (owner) => `library broadcast/${owner} > operation Publish > field ${field}`,
    ),
    fact,
    phrase: 'takes `data` first',
  })),
  { items: ['finding DS2125'], phrase: 'DS2125 is gone' },
  { items: ['command dsys fmt > alias format'], phrase: 'write `dsys fmt`' },
  {
    items: ['NetworkGoal', 'FormerOrder', 'FormerParameter'].flatMap((name) => [
      `API > export of dsys/langium ${name}`,
      `API > export of dsys/langium is${name}`,
    ]),
    phrase: 'use `Goal` and `isGoal`',
  },
];
