import { describe, expect, it } from 'vitest';
import { emptyLibrary } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { LinkFinder } from '../../../src/language/model/network/link-finder.ts';

/* Links that join every two nodes of a large system are told by kinds of nodes. What they say is the same as if each was listed. */

function networkOf(size: number, links: string) {
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText('file:///mesh.dsys', `system S { node a[${size}] node b[2] ${links} }`);
  const [code] = workspace.check('file:///mesh.dsys').systems;
  const { system, findings } = expand(code!);
  return { network: system!.network, findings, nodes: system!.nodes.length };
}

/** Latencies from node to node, in ms: none where there is no link. */
function latencies(size: number, links: string, pairs: readonly (readonly [number, number])[]): unknown[] {
  const { network, nodes } = networkOf(size, links);
  const finder = new LinkFinder(network, nodes);
  return pairs.map(([from, to]) =>
    [...finder.classes([from], [to])].map((each) => {
      const { latency } = finder.attributes(each);
      return latency.kind === 'constant' ? latency.value / 1e6 : latency;
    }),
  );
}

describe('a full mesh', () => {
  const layered = `link nodes -- nodes with (latency: 3ms)  link a[0] -> b with (latency: 5ms)  link b -- b with (latency: 7ms)
    channel a[1] -- b with (latency: 9ms)`;

  it('lists no link beyond a thousand nodes', () => {
    expect(networkOf(10_000, layered)).toMatchObject({ network: { complete: true, from: { length: 0 } }, findings: [] });
  });

  it('has the attributes that listed links have', () => {
    const of = (size: number): [number, number][] => {
      const [b0, b1] = [size, size + 1];
      return [
        [0, 1],
        [0, b0],
        [b0, 0],
        [1, b1],
        [b1, 1],
        [2, b0],
        [b0, b1],
        [1, 2],
      ]; // prettier-ignore
    };
    const listed = latencies(4, layered, of(4));
    expect(listed).toEqual([[3], [5], [3], [9], [9], [3], [7], [3]]);
    expect(latencies(1_000, layered, of(1_000))).toEqual(listed);
  });

  it('is none where two nodes have no link', () => {
    expect(networkOf(1_000, 'link a -- a  link a -- b').network.complete).toBe(false);
  });
});
