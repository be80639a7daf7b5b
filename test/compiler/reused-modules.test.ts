import { expect, test } from 'vitest';
import { withoutCaches } from '../../src/base/memo.ts';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { runOnce } from '../../src/execution/simulator/run-once.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import { RecordingHost } from '../support/compile-text.ts';
import { uncheckedSystems } from '../support/library.ts';

const [code] = uncheckedSystems(
  'reused.dsys',
  `protocol Count(step: Int, label: String) {
  quorum Most = weighted(members, 50%)
  var sum = 0
  var text = ""
  message Add(signed: Signed<Int>)
  operation Put()
  on op: Put { broadcast Add(sign(step))  reply }
  on m: Add from sender { sum += m.signed.value  text = label  if Most.met({sender, self}) { sum += 1 } }
}
system S {
  const load = 10/s
  const step = 1
  const label = "a"
  const size = 4
  const heavy = 1
  const signs = false
  node big (weight: heavy, signatures: if signs then ed25519 else bls)
  node v[size] 
  run Count(step, label) on big + v
  workload w on big { call Put() to big with (rate: load) }
  scenario Calm (duration: 1s) { }
}`,
);

function prepare(constants: Record<string, number | string | boolean>) {
  const system = expand(code!, { constants, isForRuns: true }).system!;
  const program = compileDeployment(system, 0);
  const { digest } = runOnce(system, [program], system.scenarios[0]!, 1);
  return { digest, nodeClass: program.instantiate(0, new RecordingHost(system.nodes.length)).constructor };
}

test('another rate reuses the classes of the protocol', () => {
  expect(prepare({ load: 20 }).nodeClass).toBe(prepare({ load: 30 }).nodeClass);
});

test.each<Parameters<typeof prepare>[0]>([{ step: 2 }, { label: 'b' }, { size: 5 }, { heavy: 9 }, { signs: true }])(
  '%o runs as if nothing was kept',
  (constants) => {
    const usual = prepare({});
    const changed = prepare(constants);
    expect(changed.digest).not.toBe(usual.digest);
    expect(changed.digest).toBe(withoutCaches(() => prepare(constants)).digest);
  },
);
