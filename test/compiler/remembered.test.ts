import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { Declarations } from '../../src/compiler/declarations.ts';
import { Effects } from '../../src/compiler/effects.ts';
import { type Program, RuntimeFailure } from '../../src/compiler/program.ts';
import { listRemembered } from '../../src/compiler/remembered.ts';
import { callOf, compileText, RecordingHost, shown, systemOf } from '../support/compile-text.ts';
import { casesOf } from '../support/tries.ts';

/** More variables and functions than a mask has bits. */
const many = [...Array(34).keys()];
const system = systemOf(`protocol P {
  record Fixed(items: List<Int>)
  record Changed(size: Int)
  durable log: List<Int> = [1]
  var first = 0
  var far: Map<Int, Int> = (1..9).map(i => 1000 * i).associate(i => i)
  var fixed = Fixed([1])
  var changed = Changed(1)
  ${many.map((at) => `var v${at} = 0  fun read${at}(): Int = (1..2).sum(i => v${at})`).join('\n')}
  fun total(x: Int): Int = log.sum(i => i * x + i)
  fun nested(x: Int): Int = total(x) + 6 / x
  fun copies(): Int { let own = log  for i in 1..9 { own += i }  return own.size }
  fun shares(): Int { let own = far  for i in 1..2 { own[i] = i }  return own.size }
  fun common(r: Fixed): Int = r.items.sum(i => i)
  fun mine(): Int = members.count(m => m < self)
  fun mutable(r: Changed): Int = (1..r.size).sum(i => i)
  fun draws(): Int = (1..2).sum(i => random(1..9))
  fun writes(): Int { for i in 1..2 { first += 1 }  return first }
  fun deep(x: Int): Int = (1..x).sum(i => deep(i - 1))
  operation Read(x: Int): List<Int>
  operation Write(x: Int)
  on op: Read {
    reply [first, total(op.x), copies(), shares(), common(fixed), mine(), mutable(changed), draws(), writes(), deep(op.x),
      ${many.map((at) => `read${at}()`)}, nested(op.x), total(0)]
  }
  on op: Write {
    if op.x == 0 { log += log.size  v33 += 1 }
    if op.x == 1 { log[0] += 1  v32 = v32 + 1  far[log.size] = 1 }
    if op.x == 2 { fixed = Fixed(log)  changed.size += 1  v0 += 1  sync }
  }
}
adversary Liar for P {
  var lies = 0
  fun told(): Int = (1..2).sum(i => lies)
  fun constant(): Int = (1..2).sum(i => i)
  on op: Write { lies += constant()  log += told() }
}`);

test('only pure functions of immutable values are remembered', () => {
  const declarations = new Declarations(system.protocols[0]!, system.adversaries);
  const remembered = listRemembered(declarations, new Effects(declarations), true).slice(many.length);
  expect(remembered.map(({ entry, isCommon }) => entry.code.name + (isCommon ? '*' : '')).join(' ')).toBe(
    'total nested copies shares common* mine told constant*',
  );
});

const kinds = ['Read', 'Read', 'Read', 'Write', 'Write', 'crash', 'save', 'restore'] as const;
type Step = [kind: (typeof kinds)[number], node: number, value: number, fuel: number];

function play(program: Program, steps: readonly Step[]): unknown[] {
  const host = Object.assign(new RecordingHost(3), { draws: [0.1, 0.5, 0.9] });
  const instances = [program.instantiate(0, host), program.instantiateAdversary(1, host, 0)];
  const saved = instances.map((instance) => instance.save());
  return steps.map(([kind, node, value, fuel]) => {
    const instance = instances[node]!;
    host.fuel = fuel;
    try {
      if (kind === 'crash') instance.crash(([undefined, 'unsynced', 'all'] as const)[value]);
      else if (kind === 'save') saved[node] = instance.save();
      else if (kind === 'restore') instance.restore(saved[node]!);
      else instance.operation(kind === 'Read' ? 0 : 1, callOf(program, kind, value));
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
      return [error.message, error.span.start];
    }
    return [host.fuel, JSON.stringify(host.replies.pop()?.value)];
  });
}

test('remembering changes no result, step or failure', async () => {
  const [quick, plain] = [compileDeployment(system, 0), compileDeployment(system, 0, { tracesLines: true })];
  const step = fc.tuple(fc.constantFrom(...kinds), fc.nat(1), fc.nat(2), fc.constantFrom(9, 70, 9999, 9999, 9999));
  await fc.assert(
    fc.property(fc.array(step, { minLength: 60, maxLength: 60 }), (steps) => void expect(play(quick, steps)).toEqual(play(plain, steps))),
    casesOf(500),
  );
});

test.each([
  [1, 26.5],
  [7, 70],
  [0.1, 0.8],
  [3, 120],
])('equal weights of %d reach %d like any others', (weight, needed) => {
  const firstOf = (quorum: string) => `(0..n).count(k => ${quorum}.met(members.to_list().take(k).to_set()))`;
  const quorum = `weighted(members, ${needed})`;
  const { program } = compileText(`protocol P { quorum Q = ${quorum}  var quick = ${firstOf('Q')}  var plain = ${firstOf(quorum)} }`, {
    system: `system S { node v[40] (weight: ${weight})  run P on v }`,
  });
  const instance = program.instantiate(0, new RecordingHost(40));
  expect(shown(program, instance, 'quick')).toBe(shown(program, instance, 'plain'));
});
