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
];
