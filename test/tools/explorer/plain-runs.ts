import { Random } from '../../../src/base/random.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { tries } from '../../support/tries.ts';
import { compared } from './compared.ts';
import { randomTalk } from './random-protocol.ts';

/** A protocol that uses the other one on its node. */
function randomUser(random: Random): string {
  const number = (): number => random.nextInt(3);
  return `protocol Over {
  uses talk: Talk
  ${random.nextInt(2) === 0 ? 'durable' : 'var'} seen = 0
  ${random.nextInt(2) === 0 ? 'durable' : 'var'} asked = 0
  operation Ask(x: Int)
  on start { asked = ${number()} }
  on op: Ask { call talk.Do(op.x)  asked = ${number()}  reply }
  on e: talk.Heard { seen = e.x  if talk.a == ${number()} { asked = ${number()} } }
  on r: talk.Do { if seen == ${number()} { asked = ${number()} } }
  invariant Three { forall m in members: not (m.seen == ${number()} and m.asked == ${number()}) }
  invariant Four { forall m, o in members: m.seen != ${number()} or o.talk.a != ${number()} or o.asked != ${number()} }
}`;
}

/** A small system, what simulated runs of it break, and what its exploration finds. */
export function plainRuns(seed: number) {
  const random = new Random(seed, 'simulation');
  const coin = (): boolean => random.nextInt(2) === 0;
  const members = 2 + random.nextInt(2);
  const liveness = coin();
  const back = coin();
  const fault = random.nextInt(5);
  const victim = `r[${random.nextInt(members)}]`;
  const at = `${random.nextInt(4)}ms`;
  const [model, action] = [
    [`crash 1 of r with (recovers: ${back})`, `at ${at} crash(${victim}${back ? ', for: 3ms' : ''})`],
    [`crash 1 of r with (recovers: ${back})`, `at 0ms crash(${victim}, after_sends: ${1 + random.nextInt(4)}${back ? ', for: 3ms' : ''})`],
    [`partition${back ? ' with (for: 3ms)' : ''}`, `at ${at} isolate(${victim}${back ? ', for: 3ms' : ''})`],
    [`outage 1 of [east] with (recovers: ${back})`, `at ${at} outage(east${back ? ', for: 3ms' : ''})`],
    ['loss 10%', 'at 0ms loss(probability: 30%)'],
  ][fault] as [string, string];
  const protocol = randomTalk(random, coin())
    .replace('set late after 1ms', liveness ? 'b = 1' : 'set late after 1ms')
    .replace(
      '  invariant One',
      `  on recover { b = ${random.nextInt(3)} }\n  eventually Goal { ${coin() ? 'exists' : 'forall'} m in correct: m.a == ${random.nextInt(3)} or m.heard.size > 0 }\n  invariant One`,
    );
  const isUsed = coin();
  const used = protocol
    .replace('  timer late', '  event Heard(x: Int)\n  timer late')
    .replace('  on m: Say from p {', '  on m: Say from p {\n    emit Heard(m.x)');
  const own = liveness ? ['One', 'Two', 'Some', 'Told', 'Goal'] : ['One', 'Two'];
  const names = [...own, ...(isUsed ? ['Three', 'Four'] : [])];
  const calls = [0, 1]
    .slice(random.nextInt(2))
    .map((x) => `call ${isUsed ? 'Ask' : 'Do'}(x: ${x}) from c[${x}] to r[${random.nextInt(members)}]`);
  const text = `${isUsed ? `${used}\n${randomUser(random)}` : protocol}
system S {
  zone east
  zone west
  node r[${members}] in [west, ${members === 2 ? '' : 'east, '}east]
  node c[2] in [west]
  link nodes -- nodes with (latency: exponential(1ms), fifo: ${coin()})
  faults F { ${model} }
  run Talk on r
  ${isUsed ? 'run Over on r' : ''}
  scenario Runs (duration: 1s, seeds: 1) { ${action}  ${calls.map((call) => `at ${random.nextInt(3)}ms ${call}`).join('  ')} }
  explore Q under F (${liveness ? 'liveness: true' : `timeouts: ${members}`}, states: ${tries(60_000, 20_000)}) {
    ${calls.join('\n    ')}
    ${names.map((name) => `expect violated(${name})`).join('\n    ')}
  }
}`;
  return compared(text, names, 40, ({ system, explored }, scenario, seed) =>
    runOnce(system, explored.cache.programs, scenario, seed).violations.map(({ property }) => property),
  );
}
