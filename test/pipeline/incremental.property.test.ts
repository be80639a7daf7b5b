import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withoutCaches } from '../../src/base/memo.ts';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { casesOf, someOf } from '../support/tries.ts';

/*
 * What is remembered of a text before an edit gives the same findings, at the same places, as a check that remembers
 * nothing. Edits put blanks, comments and lines between tokens: they move places and change nothing else.
 */

const folder = new URL('../../examples/', import.meta.url);
const failing = `import Raft from "dsys/consensus/raft"
const size = 3
protocol Pair(least: Int = 4) {
  quorum Q = atleast(least, members)
  requires liveness available(Q) because "so be it"
  var unused = 0
  message Never(value: Int)
}
system Broken {
  zone a
  zone b
  node replica[size] in [a, b]
  node peer[4] in [a, b]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults Two { crash 2 of replica  outage 1 of [a, b] }
  faults Peers { crash 1 of peer }
  run Raft on replica
  run Pair on peer
}
`;
const texts: readonly (readonly [name: string, text: string])[] = [
  ['failing', failing],
  ...readdirSync(folder)
    .filter((name) => name.endsWith('.dsys'))
    .map((name) => [name, readFileSync(new URL(name, folder), 'utf8')] as const),
];
const library = nodeLibrary(import.meta.url);
const read = (uri: string): string | undefined => texts.find(([name]) => uri.endsWith(`/${name}`))?.[1];

/** Where a token begins or ends, comments and strings left alone. */
function gaps(text: string): number[] {
  const quiet = text.replace(/\/\*[\s\S]*?\*\/|\/\/[^\n]*|"[^"\n]*"/g, (part) => 'x'.repeat(part.length));
  return [...quiet.matchAll(/(?<=[\s{}(),])(?=\S)|(?<=[{}(),])/g)]
    .map(({ index }) => index)
    .filter((at) => !/[xX]/.test(quiet[at - 1] ?? ''));
}

const insertions = fc.array(
  fc.record({ at: fc.nat(), text: fc.constantFrom(' ', '\n', '  \n\n', ' /* note */ ', '\n// a whole line\n') }),
  { minLength: 1, maxLength: 6 },
);

describe.each(someOf(texts, 15))('%s', (name, text) => {
  const places = gaps(text);
  it('is said the same after edits between tokens', async () => {
    const uri = `file:///incremental/${name}`;
    const workspace = new Workspace({ readText: read, library });
    await fc.assert(
      fc.property(insertions, (edits) => {
        let edited = text;
        const ordered = edits.map((edit) => ({ ...edit, at: places[edit.at % places.length] as number })).sort((a, b) => b.at - a.at);
        for (const edit of ordered) edited = edited.slice(0, edit.at) + edit.text + edited.slice(edit.at);
        workspace.setText(uri, edited);
        const remembered = checkFile(workspace, uri).findings;
        // A check that may be broken off remembers nothing.
        const fromScratch = checkFile(workspace, uri, { shouldStop: () => false }).findings;
        expect(remembered).toEqual(fromScratch);
      }),
      casesOf(25, 3),
    );
  });

  it('is worded again when a number changes', () => {
    const uri = `file:///incremental/${name}`;
    const workspace = new Workspace({ readText: read, library });
    workspace.setText(uri, text);
    checkFile(workspace, uri);
    const numbers = [...text.matchAll(/(?<=\[|crash |outage |byzantine )\d(?=\]| )/g)].map(({ index }) => index);
    for (const at of someOf(numbers, 2)) {
      workspace.setText(uri, `${text.slice(0, at)}${(Number(text[at]) % 5) + 1}${text.slice(at + 1)}`);
      expect(checkFile(workspace, uri).findings).toEqual(checkFile(workspace, uri, { shouldStop: () => false }).findings);
    }
  });
});

/** A protocol with a requirement of each kind that fails; `more` stands in its handlers and changes nothing that `requires` may see. */
const served = (answer: number, more: string): string => `protocol Serve {
  quorum Q = majority(members)
  requires liveness available(Q)
  requires safety n > 3
  requires liveness messages_per("Ask") < 3
  requires liveness utilisation < 0.001
  var count = 0
  message Note(value: Int)
  timer again
  operation Ask: Int
  on start { set again after 1s }
  on timeout again { ${more} broadcast Note(${answer}) set again after 1s }
  on m: Note from peer { count += m.value }
  on op: Ask { ${more} broadcast Note(count) reply ${answer} to op }
  invariant Small { forall m in members: m.count < ${answer} + 1000000 }
}
system Shop {
  node server[3] (cpu: 1ms)
  node client
  faults Two { crash 2 of server }
  run Serve on server
  workload asking on client { call Ask() to server[0] with (rate: 50/s) }
}
`;

it('is said the same where only what handlers do has changed', () => {
  const workspace = new Workspace({ readText: () => undefined, library });
  const uri = 'file:///incremental/handlers.dsys';
  for (const [answer, more] of [
    [1, ''],
    [12, ''],
    [12, 'count += 1'],
    [3, 'broadcast Note(7)'],
    [3, 'if count > 3 { broadcast Note(7) }'],
  ] as const) {
    workspace.setText(uri, served(answer, more));
    const remembered = checkFile(workspace, uri);
    const fromScratch = checkFile(workspace, uri, { shouldStop: () => false });
    expect(fromScratch.findings.filter(({ code }) => code.startsWith('DS3')).length).toBeGreaterThanOrEqual(3);
    expect(remembered.findings).toEqual(fromScratch.findings);
    expect(remembered.systems.map(({ cards }) => cards)).toEqual(fromScratch.systems.map(({ cards }) => cards));
  }
});

it('is said the same where a clause asks for the load, whether handlers change it or not', () => {
  const workspace = new Workspace({ readText: () => undefined, library });
  const uri = 'file:///incremental/load.dsys';
  const ofLoad = (text: string): string => text.replace(/ *requires liveness messages_per.*\n/, '');
  // Without the clauses that a larger group fixes, only the fixes for the load are tried.
  const ofLoadAlone = (text: string): string => ofLoad(text).replace(/ *requires (safety|liveness available).*\n/g, '');
  const withinLoad = (text: string): string => ofLoadAlone(text).replace('utilisation < 0.001', 'utilisation < 0.057');
  for (const variant of [ofLoad, ofLoadAlone, withinLoad]) {
    for (const more of ['', 'count += 1', 'broadcast Note(7)', 'broadcast Note(7) broadcast Note(8)', 'count += 22']) {
      workspace.setText(uri, variant(served(1, more)));
      const remembered = checkFile(workspace, uri);
      const fromScratch = checkFile(workspace, uri, { shouldStop: () => false });
      expect(remembered.findings).toEqual(fromScratch.findings);
      expect(remembered.systems.map(({ cards }) => cards)).toEqual(fromScratch.systems.map(({ cards }) => cards));
    }
  }
});

it('has too few members exactly while no handler signs', () => {
  const workspace = new Workspace({ readText: () => undefined, library });
  const uri = 'file:///incremental/signing.dsys';
  const hasTooFew = (value: string): boolean => {
    workspace.setText(
      uri,
      `protocol Agree { solves consensus  message Say(v: Int)  on start { broadcast Say(${value}) }  on m: Say { assert m.v >= 0 } }
      system Three { node a[3]  timing synchronous(delay: 10ms)  faults Liar { byzantine 1 of a }  run Agree on a }`,
    );
    return checkFile(workspace, uri).findings.some(({ code }) => code === 'DS3703');
  };
  expect(['1', 'sign(1).value', '2'].map(hasTooFew)).toEqual([true, false, true]);
});

const architecture = `import Etcd from "dsys/products"
system Shop {
  zone a, b, c (mtbf: 365d, mttr: 50min)
  node orders[3] in [a, b, c] (mtbf: 90d, mttr: 1h)
  node stock[3] in [a, b, c] (mtbf: 90d, mttr: 1h)
  node web[3] in [a, b, c] (mtbf: 30d, mttr: 1h)
  node api[3] in [a, b, c] (mtbf: 30d, mttr: 1h)
  link nodes -- nodes with (latency: 2ms)
  faults ZoneLoss { outage 1 of [a, b, c] }
  faults Crashes { crash 1 of orders | stock  crash 1 of web  crash 1 of api }
  run Etcd as orderStore on orders
  run Etcd(election_timeout: 1000ms) as stockStore on stock
  service Web { needs atleast(2, web), orderStore  requires availability >= 99.99%  requires downtime <= 5s }
  service Api { needs atleast(2, api), stockStore, Web  requires availability >= 99.9%  requires downtime <= 30s }
}
`;

describe('services on products', () => {
  const uri = 'file:///incremental/architecture.dsys';
  const newWorkspace = () => new Workspace({ readText: () => undefined, library });
  const answers = (workspace: Workspace, text: string) => {
    workspace.setText(uri, text);
    const { findings, systems } = checkFile(workspace, uri);
    return JSON.parse(JSON.stringify({ findings, services: systems[0]?.services, caveats: systems[0]?.caveats }));
  };
  const workspace = newWorkspace();

  it.each([
    ['crash 1 of api', 'crash 2 of api', [true, false]],
    ['api[3] in [a, b, c]', 'api[3] in [a, a, c]', [true, false]],
    ['atleast(2, api)', 'atleast(3, api)', [true, false]],
    ['stock[3] in [a, b, c]', 'stock[3] in [a, b, b]', [true, false]],
    ['election_timeout: 1000ms', 'election_timeout: 40s', [true, false]],
    ['web[3] in [a, b, c] (mtbf: 30d', 'web[3] in [a, b, c] (mtbf: 1d', [false, false]],
    ['downtime <= 5s', 'downtime <= 1s', [false, true]],
    ['latency: 2ms', 'latency: 20ms', [true, true]],
  ])('get the verdicts of a check without caches when `%s` becomes `%s`', (before, after, expected) => {
    const verdictsIn = ({ services }: { services: { holds: unknown }[] }) => services.map(({ holds }) => holds);
    expect(verdictsIn(answers(workspace, architecture))).toEqual([true, true]);
    const edited = architecture.replace(before, after);
    const remembered = answers(workspace, edited);
    expect(verdictsIn(remembered)).toEqual(expected);
    expect(remembered).toEqual(withoutCaches(() => answers(newWorkspace(), edited)));
  });
});
