import { expect, it } from 'vitest';
import { heldText } from '../../../src/apps/panel/verdicts.ts';
import type { RunView } from '../../../src/output/editor-api/view-model.ts';

it('a note about the run counts neither as a claim nor as one that holds', () => {
  const verdicts = [{ passed: true }, { passed: false }, { passed: true, isOpen: true }, { passed: true, isNote: true }];
  expect(heldText({ verdicts } as unknown as RunView)).toBe('1 of 3 hold, 1 not checked');
});
