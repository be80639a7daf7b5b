import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { describeRule } from '../../../src/apps/panel/cause/broken-rule.ts';
import { showExplored } from '../../../src/apps/panel/explored.ts';
import { buildHeadline } from '../../../src/apps/panel/frame/words.ts';
import { summaryView } from '../../../src/apps/panel/runs/summary-view.ts';
import { problemView } from '../../../src/apps/panel/verdicts.ts';
import type { RunSummary } from '../../../src/execution/simulator/summary/summary.ts';
import type { CauseView, RunView } from '../../../src/output/editor-api/view-model.ts';

/** An element that accepts only children, never HTML. As a string, it is its text with each `code` in braces. */
function element(tag: string) {
  const children: unknown[] = [];
  const append = (...more: unknown[]) => children.push(...more);
  const asText = () => (tag === 'code' && children.join('') ? `{${children.join('')}}` : children.join(''));
  return Object.freeze({ append, replaceChildren: append, setAttribute() {}, addEventListener() {}, toString: asText });
}

beforeAll(() => void vi.stubGlobal('document', { createElement: element }));
afterAll(() => void vi.unstubAllGlobals());

const [text, shown] = ['No `expect` covers `<b>`', 'No {expect} covers {<b>}'];
const nothing = () => undefined;

it('the summary of a run shows backticks as code, also around a link', () => {
  const links = [{ text: 'Put', span: {} }];
  const summary = { result: 'holds', sentence: text, detail: 'See `Put` and a lone `.', scope: text, links } as unknown as RunSummary;
  expect(`${summaryView(summary, { reveal: nothing })}`).toContain(`${shown}See {Put} and a lone \`. ${shown}`);
});

it('so do explorations, verdicts, errors and the headline of a violation', () => {
  const run = {
    topology: {},
    explored: { claims: [text], growth: [text] },
    notChecked: [text],
    problem: text,
    verdicts: [{ text: 'x', detail: text, timeMs: null, seed: null }],
  } as unknown as RunView;
  const root = element('div');
  showExplored(root as unknown as HTMLElement, run, { reveal: nothing, rerun: nothing, walk: nothing });
  const rule = describeRule({ property: 'P', documentation: text } as unknown as CauseView, nothing);
  const page = `${root}${problemView(run, nothing)}${buildHeadline('stops', text)}${rule}`;
  expect(page.split(shown)).toHaveLength(8);
  expect(page).not.toContain('`');
});
