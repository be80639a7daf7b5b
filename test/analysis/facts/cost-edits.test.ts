import { describe, expect, it } from 'vitest';
import { flowProfile, knownBounds } from '../../../src/analysis/facts/cost/index.ts';
import { systemLoad, waits } from '../../../src/analysis/facts/load.ts';
import { Random } from '../../../src/base/random.ts';
import { Work } from '../../../src/base/work.ts';
import type { Deployment, System } from '../../../src/language/model/system.ts';
import { seedFrom, tries } from '../../support/tries.ts';
import { librarySystem } from '../checks/simulated.ts';

/** What an edit can put in each place of the text. */
const places = {
  idle: ['1', '4', '35'],
  servers: ['3', '4', '5', '29', '31'],
  quorum: ['majority(members)', 'atleast(1, members)', 'weighted(members, 2)', 'slices { members: atleast(2, members) }'],
  zones: ['x, y', 'y, y, x'],
  latency: ['2ms', '9ms'],
  bandwidth: ['1Mbps', '2Mbps'],
  helper: ['backup[0]', 'backup[1]'],
  tick: ['', 'set tick after 300ms', 'set tick after random(100ms..500ms)', 'set tick after uniform(100ms, 500ms)'],
  go: [
    'broadcast Ping(seen)',
    'send Ping(seen) to helper',
    'send Ping(seen) to op.via',
    'for p in peers.filter(p => p > self) { send Ping(grown(seen)) to p }',
    'for p in routes.keys { send Ping([1, 2, 3]) to routes[p].next }',
    'send Ping(seen) to members.to_list()[hash(self) mod n]',
    'for p in spread(members.to_list(), 2) { send Ping(seen) to p }',
    'let before = seen  note()  broadcast Ping(before)',
    'for i in 1..rounds { broadcast Ping(seen) }',
    'for i in 1..text(members).size / 10 + floor(weight(peers)) { send Ping(seen) to helper }',
    'if Q.met({self, members.last}) or Q.met({self}) { send Ping(seen) to choose(peers) }',
  ],
  ping: ['reply Pong()', 'note()  reply Pong()', 'if members.any(p => p > self) { reply Pong() }'],
  note: ['', 'seen += 1', 'seen += 1  seen += 2'],
  grown: ['return list', 'return list + [1]'],
  count: ['2', '3'],
  rounds: ['2', 'count()', 'n - 1'],
} as const;

type Choices = Record<keyof typeof places, string>;

function textOf(c: Choices, name = 'P'): string {
  return `protocol ${name}(helper: Node, hops: List<Node>) {
  record Route(next: Node, cost: Int)
  const rounds = ${c.rounds}
  const routes = hops.associate(p => Route(p, 1))
  quorum Q = ${c.quorum}
  message Ping(seen: List<Int>)
  message Pong()
  operation Go(via: Node): Int
  operation Peek(): Int
  timer tick
  var seen: List<Int> = []
  var heard: Set<Node> = {}
  on start { ${c.tick} }
  on timeout tick { broadcast Pong()  ${c.tick} }
  on op: Go { ${c.go}  reply 1 }
  on op: Peek { if Q.met(heard) { broadcast Pong() }  reply 2 }
  on m: Ping { ${c.ping} }
  on m: Pong from p { heard += p }
  fun note() { ${c.note} }
  fun grown(list: List<Int>): List<Int> { ${c.grown} }
  fun count(): Int = ${c.count}
}
system S {
  zone x
  zone y
  node user[2]
  node idle[${c.idle}] (cpu: 1ms)
  node backup[2] (cpu: 2ms)
  node relay
  node server[${c.servers}] in [${c.zones}] (cpu: 1ms)
  link idle -- user
  link user -- server with (latency: 3ms)
  link server -- server with (latency: ${c.latency}, bandwidth: 5Mbps)
  link server -- relay with (latency: 1ms, bandwidth: ${c.bandwidth})
  link relay -- backup with (latency: 1ms)
  run ${name}(helper: ${c.helper}, hops: [backup[1], server[0]]) on server
  workload w on user { call Go(via: ${c.helper}) to any(server) with (rate: 10/s, timeout: 1s) }
}`;
}

const first = Object.fromEntries(Object.entries(places).map(([place, values]) => [place, values[0]])) as Choices;

function answersOf(system: System): unknown {
  const deployment = system.deployments[0] as Deployment;
  const load = systemLoad(system);
  expect(load.unknown).toEqual([]);
  return [
    flowProfile(system, deployment, { work: new Work() }),
    flowProfile(system, deployment, { work: new Work(), down: [0, deployment.members[1] as number] }),
    flowProfile(system, deployment, { work: new Work(), waits: waits(system, load) }),
    knownBounds(system, deployment, 'Go', new Work()),
    load.lines(),
  ];
}

let freshOnes = 0;

/** Nothing is remembered under a new name. */
function expectFresh(choices: Choices, name: string): void {
  const fresh = librarySystem(textOf(choices, `Fresh${freshOnes++}`));
  expect(answersOf(librarySystem(textOf(choices, name))), JSON.stringify(choices)).toEqual(answersOf(fresh));
}

describe('flows after edits', () => {
  it('are those of code that is compiled for the first time', () => {
    const random = new Random(seedFrom(1), 'edits');
    const names = Object.keys(places) as (keyof Choices)[];
    const choices = { ...first };
    for (let edit = 0; edit < tries(500); edit++) {
      const place = edit % 3 === 0 ? 'go' : (names[random.nextInt(names.length)] as keyof Choices);
      choices[place] = places[place][random.nextInt(places[place].length)] as string;
      expectFresh(choices, 'P');
    }
  });

  it.each<[string, string, Partial<Choices>, Partial<Choices>]>([
    ['a function writes what its caller still reads', 'Writing', { go: places.go[7] }, { note: 'seen += 1' }],
    ['a function gives a constant another value', 'Counting', { go: places.go[8], rounds: 'count()' }, { count: '3' }],
    ['nodes that are hashed get other numbers', 'Hashing', { go: places.go[5] }, { idle: '4' }],
    ['nodes that draw get other numbers', 'Drawing', { tick: places.tick[3] }, { idle: '4' }],
    ['a constant counts the members', 'Sized', { go: places.go[8], rounds: 'n - 1' }, { servers: '4' }],
    ['new members are named', 'Naming', { go: places.go[9] }, { servers: '4' }],
    ['a quorum system changes', 'Meeting', { go: places.go[10] }, { quorum: places.quorum[1] }],
    ['nodes that are spread move to other zones', 'Spreading', { go: places.go[6] }, { zones: 'y, y, x' }],
  ])('are right where %s', (_, name, before, edit) => {
    expectFresh({ ...first, ...before }, name);
    expectFresh({ ...first, ...before, ...edit }, name);
  });

  it('are right where roles get other nodes, or are bound in another order', () => {
    const arrivals = (roles: string): readonly number[] | undefined => {
      const system = librarySystem(`protocol Roles {
        message Note()
        role front { operation Go(): Int  on op: Go { send Note() to back  send Note() to back[0]  reply 1 } }
        role back { on m: Note { } }
      }
      system S {
        node a  node b[2]  node user
        run Roles on ${roles}
      }`);
      return flowProfile(system, system.deployments[0] as Deployment, { work: new Work() })?.others[0]?.arrivals;
    };
    expect(arrivals('front: a, back: b')).toEqual([0, 2, 1, 0]);
    expect(arrivals('back: b, front: a')).toEqual([0, 2, 1, 0]);
    expect(arrivals('back: a, front: b')).toEqual([2, 0, 0, 0]);
  });
});

describe('the load of a system', () => {
  it('is computed once for all who ask the same', () => {
    const system = librarySystem(textOf(first));
    expect(systemLoad(system, { lastingOnly: true, effort: 1 })).toBe(systemLoad(system));
    expect(systemLoad(system, { effort: 2 })).not.toBe(systemLoad(system));
    expect(systemLoad(system, { shouldStop: () => false })).not.toBe(systemLoad(system));
    const limited = librarySystem(textOf(first).replace('timeout: 1s', 'timeout: 1s, limit: 5'));
    expect(systemLoad(limited).calls).toHaveLength(1);
    expect(systemLoad(limited, { lastingOnly: true }).calls).toHaveLength(0);
  });
});
