/** How today's verdicts on a shipped file of the last release are meant to differ. A failure of the test prints the lines. */
export interface Difference {
  readonly path: string;
  readonly gone?: readonly string[];
  readonly added?: readonly string[];
  readonly reason: string;
}

export const differences: readonly Difference[] = [
  {
    path: 'test/library-tests/service/retry.dsys',
    gone: ['Recovering: not-checked', 'Storming: not-checked'],
    reason: 'The upgraded `pause` budget allows no slow nodes, which no requirement of `Retry` covers.',
  },
];
