// The picture of members: its layout on generated weights, and what it shows for callers, changes and proof of work.

import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { layOutColumns } from '../../../../src/apps/panel/stage/members/layout.ts';
import { casesOf } from '../../../support/tries.ts';
import { hasBrowser, narrow, openPanel, type Panel } from '../browser-panel.ts';

const crowds = fc.record({
  count: fc.constantFrom(1, 2, 5, 30, 400, 10_000),
  skew: fc.constantFrom(0, 0.7, 2),
  groups: fc.integer({ min: 1, max: 40 }),
  sides: fc.integer({ min: 1, max: 3 }),
  width: fc.constantFrom(400, 628, 900),
});

test('each member has one tile, whose area follows its weight, and equal members have equal tiles', async () => {
  await fc.assert(
    fc.property(crowds, ({ count, skew, groups, sides, width }) => {
      const members = Array.from({ length: count }, (_, node) => ({
        node,
        weight: (node + 1) ** -skew,
        group: `g${node % groups}`,
        side: node % sides,
        rank: Number(node % groups === 1),
      }));
      const columns = layOutColumns(members, { width, height: 300, named: new Set(['g1']), measureTitle: () => 40 });
      const tiles = columns.flatMap((column) => column.tiles.map((tile) => ({ tile, column })));
      expect(tiles.flatMap(({ tile }) => tile.members.map(({ node }) => node)).sort((a, b) => a - b)).toEqual([...members.keys()]);
      expect(columns.every((column, at) => column.x + column.width <= (columns[at + 1]?.x ?? width) + 1e-6)).toBe(true);
      const misfits = tiles.filter(({ tile, column }) => {
        const isInside =
          tile.x >= column.x - 1e-3 && tile.x + tile.width <= column.x + column.width + 1e-3 && tile.y + tile.height <= 300.001;
        // Equal tiles may leave a part of their column empty.
        const filled = skew === 0 ? column.tiles.reduce((sum, each) => sum + each.width * each.height, 0) : column.width * 300;
        return !isInside || Math.abs((tile.width * tile.height) / filled - tile.weight / column.weight) > 1e-6;
      });
      if (skew === 0 && count <= 30) expect(new Set(tiles.map(({ tile }) => `${tile.width} ${tile.height}`)).size).toBe(1);
      expect(misfits).toEqual([]);
      const scales = columns.filter((column) => column.width > 40.001).map((column) => column.width / column.weight);
      expect(scales.every((scale) => Math.abs(scale / scales[0]! - 1) < 1e-6)).toBe(true);
    }),
    casesOf(60),
  );
});

test('a group keeps its name when one of its members fails', () => {
  const members = Array.from({ length: 12 }, (_, node) => ({ node, weight: 1, group: `g${node % 4}`, side: 0, rank: node === 0 ? 4 : 1 }));
  const columns = layOutColumns(members, { width: 480, height: 200, named: new Set(), measureTitle: () => 90 });
  expect(columns.map(({ group }) => group).sort()).toEqual(['g0', 'g0', 'g1', 'g2', 'g3']);
});

describe.runIf(hasBrowser)('the picture of members', () => {
  let panel: Panel;
  beforeAll(async () => {
    panel = await openPanel(narrow);
  });
  afterAll(() => panel.close());

  const read = (selector: string): Promise<string[]> => panel.page.locator(`.members ${selector}`).allTextContents();

  test('marks the caller of a finding, and the only node that it calls', async () => {
    await panel.showSystem(
      'caller',
      `import Raft from "dsys/consensus/raft"
      system Pinned {
        node server[3]  node app
        timing synchronous(delay: 50ms)
        faults One { crash 1 of server }
        run Raft on server
        workload writes on app { call Submit(command: unique) to server[1] with (rate: 5/s, timeout: 1s) }
      }`,
    );
    expect(await read('.caller.bad[data-facts] .line')).toEqual(['app', 'gets no answer']);
    expect(await read('.is-target.crash .name')).toEqual(['server[1]']);
  });

  test('has the members of the step that a change exposes, and no prediction for the system before it', async () => {
    await panel.showSystem(
      'step',
      `import Etcd from "dsys/products"
      system Growing {
        node etcd[3]
        faults One { crash 1 of etcd }
        run Etcd on etcd
        change Replace under One {
          node fresh
          add fresh
          remove etcd[2]
        }
      }`,
    );
    expect(await read('.heading')).toEqual(['2 of 4 work, needs 3']);
    expect((await read('.tile .name')).sort()).toEqual(['etcd[0]', 'etcd[1]', 'etcd[2]', 'fresh']);
    expect(await panel.page.locator('.timeline').count()).toBe(0);
  });

  test('splits miners evenly, and speaks of no quorum, also in their fork', async () => {
    await panel.showSystem(
      'miners',
      `import ProofOfWork from "dsys/ledger/proof_of_work"
      system Miners {
        node pool[4] (weight: [40, 30, 20, 10])
        timing partially_synchronous(delay: 12s, gst: 0s)
        faults Firewall { partition with (for: 3h) }
        run ProofOfWork(confirmations: 2) on pool
        scenario Split (duration: 4h, seeds: 1) { at 30min partition({pool[0], pool[3]}, {pool[1], pool[2]}, for: 3h) }
      }`,
    );
    expect(await read('.heading')).toEqual(['50% of the mining power', '50% of the mining power']);
    await panel.showScenario('miners-run');
    expect((await read('.chain')).join()).toMatch(/A\d.*B\d|B\d.*A\d/);
    expect((await read('text')).join()).not.toMatch(/quorum|needs/);
    await panel.expectTidyAtBothWidths();
  });

  test('marks the missed turns of each validator, where they lie in the run', async () => {
    await panel.showSystem(
      'turns',
      `import CometBFT from "dsys/products"
      system Chain {
        node validator[7]
        link mesh(validator) with (latency: 5ms)
        channel validator[5] -- validator with (latency: 700ms)
        run CometBFT(replay: 300ms) on validator
        scenario Behind (duration: 100s, seeds: 1) {
          at 50s crash(validator[2], for: 20s)
          expect success(Signed) >= 95% on validator[2]
        }
      }`,
    );
    const { explanation } = (await panel.showScenario('turns-run'))!.summary!;
    const { members } = explanation!.asides!.find((fact) => fact.kind === 'missed-turns')!;
    const titles = await read('.tile.misses-turns title');
    expect(titles.map((title) => title.split(':')[0])).toEqual(['validator[2]', 'validator[5]']);
    for (const { name, due, done } of members) expect(titles.find((title) => title.startsWith(name))).toContain(`${due - done} of ${due}`);
    const [strip, miss] = await Promise.all(['.turns', '.missed'].map((part) => panel.page.locator(`.tile ${part}`).first().boundingBox()));
    expect((miss.x - strip.x) / strip.width).toBeCloseTo(0.5, 1);
    await panel.expectTidyAtBothWidths();
  });

  test('gives a service no need that only another one has', async () => {
    await panel.showSystem(
      'shared',
      `system Feed {
        node cache[2] (capacity: 5000/s)  node db[2] (capacity: 150/s)
        faults Cold { crash 2 of cache }
        service Timeline { needs serving(db, behind: cache, hits: 90%) }
        service Post { needs serving(db) }
        workload w { call Timeline with (rate: 600/s)  call Post with (rate: 20/s) }
      }`,
    );
    expect(await panel.page.locator('.stage-arrow').count()).toBe(3);
  });
});
