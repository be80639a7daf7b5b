// Holds the names and numbers of the picture on the page to its words and its data. It shares no code with the panel.

import { expect } from 'vitest';
import type { RunView } from '../../../../src/output/editor-api/view-model.ts';
import type { Panel } from '../browser-panel.ts';

type Data = Partial<Pick<RunView, 'summary'>> & { readonly topology: RunView['topology'] | null };

const toNumber = (text: string) => Number(text.replaceAll(',', ''));
const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);
const listFigures = (text: string) => (text.replace(/\S*[[_]\S*/g, '').match(/\d[\d,]*(\.\d+)?/g) ?? []).map(toNumber);

function read(panel: Panel, selector: string): Promise<string[]> {
  const script = `[...document.querySelectorAll(${JSON.stringify(selector)})].map((element) =>
    [...element.childNodes].filter(({ nodeName }) => nodeName !== 'title').map(({ textContent }) => textContent).join(''))`;
  return panel.page.evaluate(script);
}

/** Opens the first picture and each of the three, and judges them. */
export async function expectHonestPictures(panel: Panel, data: Data, stakes?: ReadonlyMap<string, number>) {
  const offered = await read(panel, '.switch button');
  for (const name of new Set([offered[0], ...offered.filter((each) => ['Members', 'Spread', 'Served'].includes(each))])) {
    if (name) await panel.page.locator('.switch').getByRole('button', { name, exact: true }).click();
    await panel.expectTidy();
    await expectKnownNames(panel, data);
    if ((await panel.page.locator('.members').count()) > 0) await expectMembersAddUp(panel, data, stakes);
    if (name === 'Served') await expectCallsAddUp(panel, data);
    if (name === 'Spread') await expectSpreadAgrees(panel);
  }
  if (offered.length > 1) await panel.page.locator('.switch button').first().click();
}

async function expectKnownNames(panel: Panel, data: Data) {
  const known = JSON.stringify(data);
  const names = (await read(panel, '.stage-frame text')).flatMap((text) => text.match(/[\w…]*(?:_[\w…]*|\[\d+\])+/g) ?? []);
  expect(names.filter((name) => !name.split('…').every((part) => known.includes(part)))).toEqual([]);
}

async function expectMembersAddUp(panel: Panel, { topology, summary }: Data, stakes?: ReadonlyMap<string, number>) {
  const titles = await read(panel, '.members .tile title');
  const drawn = sum(titles.map((title) => toNumber(/^([\d,]+) nodes$/.exec(title)?.[1] ?? '1')));
  const callers = new Set(summary?.served?.rows.flatMap((row) => row.callers));
  const mayLack = topology!.nodes.filter(({ isCaller }, node) => isCaller || callers.has(node)).length;
  expect(drawn).toBeGreaterThanOrEqual(topology!.nodes.length - mayLack);
  const total = sum([...(stakes?.values() ?? [])]);
  for (const [, name, share] of titles.flatMap((title) => (stakes ? [/^(.*?): .* ([\d.]+)%$/.exec(title) ?? []] : [])))
    if (name) expect(Number(share) / ((100 * stakes!.get(name)!) / total), name).toBeCloseTo(1, 0.9);
  const fact = (await read(panel, '.frame-facts li > span')).find((text) => /of the stake.* needed|of \d+ nodes.* needed/.test(text));
  const tallies = (await read(panel, '.members .heading')).filter((text) => text.includes('needs'));
  const isTold = (tally: string) => listFigures(tally).every((figure) => listFigures(fact!).includes(figure));
  const leads = (await read(panel, '.switch button'))[0] === 'Members';
  if (fact && leads && tallies.length > 0) expect(tallies.some(isTold), `${tallies} against ${fact}`).toBe(true);
}

async function expectCallsAddUp(panel: Panel, { summary }: Data) {
  const steps = summary!.served!.rows.flatMap((row) => row.steps);
  const texts = await read(panel, '.served-row text');
  const add = (pattern: RegExp) => sum(texts.map((text) => toNumber(pattern.exec(text)?.[1] ?? '0')));
  expect(add(/^([\d,]+) fails? \(/)).toBe(sum(steps.map(([, , failed]) => failed)));
  const told = /^\W*([\d,]+) of [\d,]+ .*fail/.exec((await read(panel, 'h1')).join());
  if (told && new Set(summary!.served!.rows.map(({ name }) => name)).size === 1)
    expect(add(/^([\d,]+) fails? \(/)).toBe(toNumber(told[1]!));
}

async function expectSpreadAgrees(panel: Panel) {
  const headline = (await read(panel, 'h1')).join();
  const texts = await read(panel, '.stage-frame text');
  const [, time, share] = / takes (\S+) to reach (\d+%)/.exec(headline) ?? [];
  if (time) expect(texts).toContain(`${share} at ${time}`);
  const [, count, total] = / reaches ([\d,]+) of ([\d,]+)/.exec(headline) ?? [];
  if (count) expect(texts.join()).toContain(`of ${total}`);
}
