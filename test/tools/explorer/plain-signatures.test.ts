import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import type { Instance, Payload, Program } from '../../../src/compiler/program.ts';
import { Signed } from '../../../src/compiler/runtime/values.ts';
import { replayOf } from '../../../src/tools/explorer/output/replay.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText } from './kit.ts';
import { PlainHost } from './plain-search.ts';

const [honest, byzantine] = [[0, 1], 2];

/** The invariants that break if node 2 sends every signature that it can make or has been sent. Messages carry one `Signed<Bool>`. */
function plainlyBroken(program: Program): readonly string[] {
  type Message = { readonly from: number; readonly to: number; readonly kind: number; readonly payload: Payload };
  type State = { readonly saved: readonly (readonly unknown[])[]; readonly sent: readonly Message[] };
  const host = new PlainHost([...honest, byzantine]);
  const instances: Instance[] = honest.map((node) => program.instantiate(node, host));
  const signatureOf = ({ kind, payload }: Message) => program.fieldsOf(kind, payload)[0] as Signed;
  for (const instance of instances) instance.start();
  // Messages to the Byzantine node stay in `sent`, which is its knowledge.
  const open: State[] = [{ saved: instances.map((instance) => instance.save()), sent: host.sent }];
  const seen = new Set<string>();
  const broken = new Set<string>();
  for (const { saved, sent } of open) {
    const key = JSON.stringify([saved, sent.map((each) => JSON.stringify([each.from, each.to, each.kind, signatureOf(each)])).sort()]);
    if (seen.has(key)) continue;
    seen.add(key);
    for (const node of honest) instances[node]!.restore(saved[node]!);
    for (const { name, check } of program.invariants) if (check(instances, honest, honest, -1) !== null) broken.add(name);
    const known = [
      new Signed(false, byzantine),
      new Signed(true, byzantine),
      ...sent.filter(({ to }) => to === byzantine).map(signatureOf),
    ];
    const forged = honest.flatMap((to) =>
      known.flatMap((signed) =>
        program.messages.map((_, kind) => ({ from: byzantine, to, kind, payload: program.makeMessage(kind, [signed]) })),
      ),
    );
    for (const message of [...sent.filter(({ to }) => to !== byzantine), ...forged]) {
      const instance = instances[message.to]!;
      instance.restore(saved[message.to]!);
      host.sent = [];
      instance.message(message.kind, message.payload, message.from);
      open.push({ saved: saved.with(message.to, instance.save()), sent: [...sent.filter((each) => each !== message), ...host.sent] });
    }
  }
  return [...broken].sort();
}

test.each(numbersOf(100))('a plain search with signatures finds the same: %i', (seed) => {
  const random = new Random(seed, 'signatures');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const node = (): string => `members.to_list[${random.nextInt(3)}]`;
  const send = (...more: string[]): string => `send ${one(['A', 'B'])}(${one(['sign(true)', 'sign(false)', ...more])}) to ${node()}`;
  const rule = (stage: number): string =>
    `if stage == ${stage} and m.s.signer ${one(['==', '==', '!='])} ${node()} and ${one(['m.s.value', 'not m.s.value', 'm.s.signer != p'])} { stage += 1  ${send('m.s')}  return }`;
  const names = ['Both', 'Far', 'Farther'];
  const { system, exploration, explored } = exploredText(`protocol Relay {
  message A(s: Signed<Bool>)
  message B(s: Signed<Bool>)
  var stage = 0
  on start { ${send()} }
  on m: A from p { ${rule(0)}  ${rule(2)} }
  on m: B from p { ${rule(one([0, 1]))}  ${rule(1)} }
  invariant Both { exists m in members: m.stage == 0 }
  invariant Far { forall m in members: m.stage < 2 }
  invariant Farther { forall m in members: m.stage < 3 }
}
system S {
  node r[3]
  faults F { byzantine 1 of [r[2]] }
  run Relay on r
  explore Q under F { ${names.map((name) => `expect violated(${name})`).join('  ')}  expect reachable(members.size == 9) }
}`);
  const withByzantine = plainlyBroken(explored.cache.programs[0]!);
  const found = explored.found.map(({ property, path }) => ({
    name: explored.properties[property]?.text as string,
    hasByzantine: path.some(({ outcome }) => explored.cache.outcomes.action[outcome] === explored.cache.actions.byzantine),
  }));
  expect(explored.ending).toBe('all');
  // The exploration also has runs in which all nodes are honest.
  expect(found.map(({ name }) => name)).toEqual(expect.arrayContaining([...withByzantine]));
  expect(withByzantine).toEqual(expect.arrayContaining(found.filter(({ hasByzantine }) => hasByzantine).map(({ name }) => name)));
  for (const each of explored.found) expect(replayOf(system, exploration, explored, each)).not.toBeNull();
});
