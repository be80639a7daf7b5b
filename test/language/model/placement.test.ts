import { describe, expect, it } from 'vitest';
import { groupByZone, spreadNodes } from '../../../src/language/model/placement.ts';

/* Nodes 0 to 5 in two regions: 0 and 1 in one zone of the first, 2 in another, 3 to 5 in the second region. 6 and 7 are in no zone. */
const places: readonly (readonly number[])[] = [[0, 1], [0, 1], [0, 2], [3], [3], [3], [], []];
const around = (node: number): readonly number[] => places[node] ?? [];

describe('spread', () => {
  it('takes nodes in turn where there are no zones', () => {
    expect(spreadNodes([6, 7], 1, 0, around)).toEqual([6]);
    expect(spreadNodes([8, 9, 10, 11], 3, 2, around)).toEqual([10, 11, 8]);
  });

  it('prefers another region, then another zone, then the next node', () => {
    expect(spreadNodes([0, 1, 2, 3, 4], 5, 0, around)).toEqual([0, 3, 2, 4, 1]);
    expect(spreadNodes([0, 1, 2, 3, 4], 3, 1, around)).toEqual([1, 3, 2]);
  });

  it('a node outside of zones shares none', () => {
    expect(spreadNodes([3, 4, 5, 6, 7], 4, 0, around)).toEqual([3, 6, 7, 4]);
  });

  it('gives no node twice, and no more than there are', () => {
    expect(spreadNodes([3, 3, 0], 5, 7, around)).toEqual([3, 0]);
    expect(spreadNodes([], 2, 3, around)).toEqual([]);
    expect(spreadNodes([1, 2], -1, 0, around)).toEqual([]);
  });

  it('sees that a list has changed', () => {
    const list = [0, 1];
    expect(spreadNodes(list, 2, 0, around)).toEqual([0, 1]);
    list[1] = 3;
    list.push(4);
    expect(spreadNodes(list, 3, 0, around)).toEqual([0, 3, 4]);
  });
});

describe('by_zone', () => {
  it.each([
    [
      [0, 1, 2, 3, 6],
      [[0, 1, 2], [3], [6]],
    ],
    // Within one region, its zones tell nodes apart.
    [
      [0, 1, 2],
      [[0, 1], [2]],
    ],
    [[3, 4, 5], [[3, 4, 5]]],
    [
      [6, 7],
      [[6], [7]],
    ],
    [[], []],
  ])('%j', (nodes, groups) => {
    expect(groupByZone(nodes, around)).toEqual(groups);
  });
});
