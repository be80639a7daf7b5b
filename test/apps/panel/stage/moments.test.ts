// What the pictures state at some moments, against the rows of the run's trace, in the panel of a window of 1366 × 768.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type FailureScenarioResult, requests } from '../../../../src/output/editor-api/messages.ts';
import { protocolVersion } from '../../../../src/output/editor-api/panel-messages.ts';
import type { RunView } from '../../../../src/output/editor-api/view-model.ts';
import {
  bystanders,
  chat,
  coin,
  detour,
  election,
  lease,
  missingKey,
  orders,
  regions,
  rings,
  shelves,
  store,
  tickets,
} from '../../../support/contradicting-systems.ts';
import { hasBrowser, openPanel, type Panel, uri } from '../browser-panel.ts';

/** Runs in the page, and lists what reaches beyond the window or its own frame. */
const clipped = `[...document.querySelectorAll('html, .first-screen :is(.figure, .sheet, .served-rows, .frame-footer, .lead)')]
  .filter((each) => each.scrollHeight > each.clientHeight + 1 || each.scrollWidth > each.clientWidth + 1)
  .map((each) => each.className || each.tagName)`;

/** Runs in the page, and names the members on the left of the cut, or all without one. */
const leftSide = `[...document.querySelectorAll('.tile [role=button]')]
  .filter((tile) => tile.getBoundingClientRect().x < (document.querySelector('.members > .cut-sign')?.getBoundingClientRect().x ?? Infinity))
  .map((tile) => tile.getAttribute('aria-label').split(':')[0])`;

function countEvents({ events, eventKinds }: RunView, kind: string, node: number, untilMs: number): number {
  return events.kind.filter((own, row) => eventKinds[own] === kind && events.node[row] === node && events.timeMs[row]! <= untilMs).length;
}

describe.runIf(hasBrowser)('in a small panel', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel({ width: 509, height: 676 });
  });
  afterAll(() => panel.close());

  const read = (selector: string): Promise<string[]> => panel.page.locator(selector).allTextContents();
  const press = (name: string) => panel.page.getByRole('button', { name, exact: true }).click();

  async function play(name: string, text: string) {
    await panel.client.change(uri, text);
    const run = (await panel.showScenario(name))!;
    expect(await panel.page.evaluate(clipped)).toEqual([]);
    return run;
  }

  async function seek(timeMs: number) {
    await panel.page.evaluate(
      `postMessage(${JSON.stringify({ version: protocolVersion, type: 'follow', timeMs, node: 0, message: -1 })}, '*')`,
    );
    await panel.settle();
    await panel.settle();
  }

  test('members, sides and calls are those of the trace at each moment', async () => {
    const run = await play('moments', store('at 15s crash(server[0], for: 8s)'));
    expect((await read('.members .heading')).join()).toContain('2 of 5');
    const { messages, topology } = run;
    const names = topology.nodes.map(({ name }) => name);
    for (const timeMs of [0, 5_000, 12_000, 17_000, 21_000, 27_000]) {
      await seek(timeMs);
      const down = names.filter((_, node) => countEvents(run, 'crash', node, timeMs) > countEvents(run, 'recover', node, timeMs));
      expect((await read('.tile.crash title')).map((title) => title.split(':')[0])).toEqual(down);

      const left = new Set<string>(await panel.page.evaluate(leftSide));
      const isLeft = (node: number) => left.has(names[node]!);
      const recent = [...messages.from.keys()].filter((row) => Math.abs(messages.sentMs[row]! - timeMs) < 900);
      const between = recent.filter((row) =>
        [messages.from[row]!, messages.to[row]!].every((node) => node < 5 && !down.includes(names[node]!)),
      );
      for (const row of between) expect(messages.outcome[row] === 0).toBe(isLeft(messages.from[row]!) === isLeft(messages.to[row]!));

      const titles = await read('.caller title');
      for (const node of [5, 6]) {
        const [, count = '0', total = '0', fate] =
          /(\d+) of (\d+) calls (fail|answered)/.exec(titles.find((title) => title.startsWith(names[node]!))!) ?? [];
        // A call is given up a second after it began.
        const expected = [countEvents(run, 'no answer', node, timeMs + 1_000), countEvents(run, 'call', node, timeMs)];
        expect([fate === 'fail' ? Number(count) : 0, Number(total)], `${names[node]} at ${timeMs}`).toEqual(expected);
      }
    }
  });

  test('a store that serves one side is down only for the other', async () => {
    await play('one-side', store());
    await press('What happened');
    expect((await read('.walkthrough li')).filter((step) => step.includes('down'))).toEqual([expect.stringMatching(/down for west$/)]);
  });

  test('open calls are counted, and a key is lost with its only holder', async () => {
    const run = await play('keys', shelves);
    await press('Served');
    const count = (kind: string) => countEvents(run, kind, 12, Infinity);
    const open = count('call') - count('reply') - count('no answer');
    expect(open).toBeGreaterThan(3);
    expect(await read('.served-row text')).toContain(`${open} still open`);
    expect(await read('.served g.outage text')).toEqual(['1 of 2']);
    await press('Members');
    for (const [timeMs, holders] of [
      [3_000, []],
      [5_000, ['box[0]']],
    ] as const) {
      await seek(timeMs);
      expect(await read('.tile:has-text("1 key lost") text.name')).toEqual(holders);
    }
  });

  test('the system view fits, and its robustness counts the nodes of the lost zone', async () => {
    await panel.showSystem('robustness', shelves);
    expect(await panel.page.evaluate(clipped)).toEqual([]);
    await press('Robustness');
    expect((await read('.survivors text')).join(' ')).toContain('0 of 9');
  });

  test('a fork shows the side that loses', async () => {
    await play('fork', coin);
    expect(await panel.page.locator('.chain.loses .decision.is-undone').count()).toBeGreaterThan(0);
    expect(await panel.page.locator('.chain:not(.loses) .decision.is-undone').count()).toBe(0);
    expect(await panel.page.locator('.caller.bad').count()).toBe(2);
  });

  test('no zone heads the side of a node of another zone, and each bystander is named once', async () => {
    await panel.showSystem('bystanders', bystanders);
    const cut = await panel.page.locator('.members > .cut-sign').boundingBox();
    const isLeft = async (text: string) => (await panel.page.locator(`.members text:text-is("${text}")`).boundingBox()).x < cut.x;
    const texts = await read('.members text');
    for (const [node, zone] of Object.entries({ exchange: 'east', shop: 'west' })) {
      expect(texts.filter((text) => text === node)).toHaveLength(1);
      if (texts.includes(zone)) expect(await isLeft(node)).toBe(await isLeft(zone));
    }
  });

  test('those who never hear are counted in their row, and no link of a ring is a bridge', async () => {
    await play('rings-run', rings);
    const texts = await read('.stage svg text');
    const more = texts.flatMap((text) => /^(\d+) more$/.exec(text)?.[1] ?? []);
    expect(texts.filter((text) => text.startsWith('field[')).length + Number(more)).toBe(6);
    await panel.showSystem('rings-system', rings);
    expect((await read('.stage-link.single-point')).filter((label) => !label.includes('mast'))).toEqual([]);
  });

  test('an overloaded link has its name, and the band of a cut has its ends', async () => {
    await play('detour', detour);
    expect(await read('.load-label.bad > text')).toEqual(['spare 140%']);
    expect(await read('.time-mark.fault text')).toEqual([expect.stringMatching(/dc.*core\[0\]/)]);
  });

  test('lost writes mark their writer and their lane, and no quorum is their reason', async () => {
    await play('lost-writes', orders);
    expect(await read('.caller.bad title')).toEqual([expect.stringMatching(/^till/)]);
    expect(await read('.track.of-calls:has(.calls.byzantine)')).toHaveLength(1);
    expect(await read('.quorum-bar .least, .quorum-bar .bad:not(:empty)')).toEqual([]);
  });

  test('a count that is met is no reason for a stop, which reaches the layers above', async () => {
    const { overview } = await panel.showSystem('no-count', chat());
    expect(await read('.quorum-bar .least, .quorum-bar .fact-mark')).toEqual([]);
    expect(overview.headline.explanation!.asides).toMatchObject([{ names: ['room'] }, { names: ['posts'] }]);
  });

  test('the cause that the words blame is chosen, at a time when all that they name is hurt', async () => {
    await panel.showSystem('blamed-system', tickets);
    expect(await read('.card.origin .name')).toEqual(['seats']);
    await play('blamed-run', tickets);
    expect(await read('.card.origin .name')).toEqual(['seats']);
    expect((await read('.card.bad .name')).sort()).toEqual(['Book', 'Browse', 'front', 'seats']);
  });

  test("a run doesn't open during the passing failure of a bystander", async () => {
    await play('bystander', regions);
    expect((await read('.card.bad .name')).sort()).toEqual(['Asia', 'apac.Api', 'apac.config']);
  });

  test('the system view shows the fault and the culprits of a generated run, and plays it', async () => {
    const { overview } = await panel.showSystem('witness', lease);
    const [, paused] = /^pause\((.*?),/.exec(overview.headline.run!.actions[0]!)!;
    expect(await read('.tile.pause text.name')).toEqual([paused]);
    expect(await read('.tile.culprit')).toHaveLength(2);
    await press('Simulate');
    const { params } = await panel.page.evaluate("posted.find(({ type }) => type === 'showShrunk')");
    const { scenario } = await panel.client.request<FailureScenarioResult>(requests.failureScenario, params);
    const run = await panel.client.request<RunView>(requests.run, { uri, system: params.system, scenario, shrinks: false });
    expect(run.cause).toMatchObject({ property: 'OneHolder', explanation: { facts: overview.headline.explanation!.facts } });
  });

  test.for([
    ['votes', election, 'Vote', 2],
    ['error', missingKey, 'Grant', 1],
  ] as const)('the messages that break a run are drawn, and no others: %s', async ([name, text, type, count]) => {
    const { messages, messageTypes } = await play(name, text);
    const sent = messages.type.flatMap((own, row) => (messageTypes[own] === type ? `${messages.from[row]} ${messages.to[row]}` : []));
    const drawn: string[] = await panel.page.evaluate(
      "[...document.querySelectorAll('.blamed')].map(({ dataset }) => dataset.from + ' ' + dataset.to)",
    );
    expect(drawn).toHaveLength(count);
    expect(sent).toEqual(expect.arrayContaining(drawn));
    expect(new Set(drawn.map((ends) => ends.split(' ')[0])).size).toBe(1);
    expect(await panel.page.locator('.stage .message').count()).toBe(0);
    expect(await panel.page.locator('.stage-node:is(.culprit, .camp-0, .camp-1)').count()).toBe(count);
  });
});
