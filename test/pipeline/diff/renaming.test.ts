/** Metamorphic tests: an edit that changes only names or order must give an empty diff. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { spanOf } from '../../../src/language/frontend/syntax.ts';
import { isSoak, someOf } from '../../support/tries.ts';
import { linesOf, parsed } from './compare.ts';

const folder = new URL('../../../examples/', import.meta.url);
const examples = readdirSync(folder)
  .filter((name) => name.endsWith('.dsys'))
  .map((name) => ({ name, text: readFileSync(new URL(name, folder), 'utf8') }))
  .filter(({ text }) => /^system /m.test(text) && !text.includes('from "./'));

function replaced(text: string, edits: { start: number; end: number; text: string }[]): string {
  const distinct = [...new Map(edits.map((edit) => [edit.start, edit])).values()];
  return distinct.sort((a, b) => b.start - a.start).reduce((all, edit) => all.slice(0, edit.start) + edit.text + all.slice(edit.end), text);
}

/** The new names sort in the opposite order. `accept unchecked` lines quote names, which therefore stay. */
function renamed(text: string): string {
  const { declarations, uses, systems } = parsed(text);
  const inSystem = (at: number): boolean => systems.some(({ span }) => span.start <= at && at < span.end);
  const quoted = (text.match(/accept unchecked ".*?"/g) ?? []).join();
  const kinds = /^(system|zone|domain|group|run|service|fault-model|scenario|exploration|workload)$/;
  const own = declarations.filter(({ kind, name, nameSpan }) => kinds.test(kind) && inSystem(nameSpan.start) && !quoted.includes(name));
  return replaced(
    text,
    own.flatMap((declaration, at) => {
      const spans = [declaration.nameSpan, ...uses.filter((use) => use.declaration === declaration).map(({ span }) => span)];
      const name = `${/^[A-Z]/.test(declaration.name) ? 'N' : 'n'}${999 - at}`;
      return spans.map(({ start, end }) => ({ start, end, text: name }));
    }),
  );
}

/** Reverses the declarations of each kind, except for those whose order has a meaning. */
function reordered(text: string): string {
  const kinds = ['Zone', 'NodeGroup', 'Run', 'Service', 'External', 'FaultModel', 'Scenario', 'Workload', 'Accept'];
  const edits = parsed(text).ast.declarations.flatMap((system) =>
    kinds.flatMap((kind) => {
      const spans = system.$type === 'System' ? system.members.filter(({ $type }) => $type === kind).map((member) => spanOf(member)) : [];
      return spans.map(({ start, end }, at) => ({ start, end, text: text.slice(spans.at(-1 - at)?.start, spans.at(-1 - at)?.end) }));
    }),
  );
  return replaced(text, edits);
}

/** These refer to nodes or deployments by their position, so that another order is another system. */
const dependsOnOrder = (text: string): boolean =>
  /\bspread\(|PeerDiscovery|CrossShardCommit|Kademlia|\bnodes\[|(ring|line|tree|grid|random|regular)\(nodes/.test(text);

describe.each(
  someOf(
    examples.filter(({ text }) => isSoak || text.length < 1_500),
    3,
  ),
)('$name', ({ text }) => {
  it('is the same with other names, in another order and in another file', () => {
    const other = renamed(dependsOnOrder(text) ? text : reordered(text));
    expect(other).not.toBe(text);
    expect(linesOf({ 'one.dsys': text }, { 'other/two.dsys': other })).toEqual([]);
  });
});

it('a broken system is the same with other names, and with its nodes and zones in another order', () => {
  const system = (name: string, zones: string, [a, b, c]: string, placement: string, crashed: number): string => `
    import Etcd from "dsys/products"
    system ${name} {
      zone ${zones} (mtbf: 365d, mttr: 50min)
      node ${name}_store[4] in [${placement}] (mtbf: 90d, mttr: 1h)
      node ${name}_web[2] in [${c}, ${c}]
      faults ${name}Loss { outage 1 of [${zones}] }
      run Etcd as ${name}_db on ${name}_store
      service ${name}Front { needs ${name}_db, atleast(1, ${name}_web)  requires downtime <= 1min }
      scenario ${name}Run (duration: 5s) {
        at 1s outage(${a})
        at 2s outage(${b})
        at 3s crash(${name}_store[${crashed}])
      }
    }`;
  expect(linesOf(system('One', 'a, b, c', 'abc', 'a, a, b, b', 0), system('Two', 'z, y, x', 'xyz', 'y, y, x, x', 2))).toEqual([]);
});

it('systems that move between files, or into one file, are the same', () => {
  const [first, second] = [3, 5].map((size) => `system S${size} { node n[${size}]  service Web { needs atleast(2, n) } }\n`) as [
    string,
    string,
  ];
  expect(linesOf({ 'a.dsys': first, 'b.dsys': second }, { 'a.dsys': second, 'b.dsys': first })).toEqual([]);
  expect(linesOf({ 'a.dsys': first, 'b.dsys': second }, { 'c.dsys': (second + first).replace(/S\d/g, '$&x') })).toEqual([]);
});

it('groups that look alike stay on their end of a channel', () => {
  const system = (groups: string, near: string, far: string): string => `system S {
    ${[...groups].map((name) => `node ${name}[2]`).join('  ')}
    channel ${near} -- ${far} with (latency: 120ms)
  }`;
  expect(linesOf(system('abcd', 'a', 'b + c + d'), system('zyxw', 'w', 'x + y + z'))).toEqual([]);
});
