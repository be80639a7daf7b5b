import { describe, expect, test } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { unsupportedFeatures } from '../../../src/tools/explorer/environment/unsupported.ts';
import { checked, exploredText, reportOf } from './kit.ts';

/** The properties that break when the fix of the first finding is applied and its scenario is simulated. */
function brokenByPastedRun(text: string): readonly string[] {
  const fix = reportOf(text).results[0]?.findings[0]?.fixes?.[0];
  const edits = (fix?.edits ?? []).toSorted((a, b) => b.span.start - a.span.start);
  const pasted = edits.reduce((now, { span, text: added }) => now.slice(0, span.start) + added + now.slice(span.end), text);
  const { findings, systems } = checked(pasted);
  expect(
    findings.filter(({ severity, code }) => severity === 'error' && /^DS[01]/.test(code)).map(({ message }) => message),
    pasted,
  ).toEqual([]);
  const system = systems[0]!.system!;
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  const { violations, error } = runOnce(system, programs, system.scenarios.at(-1)!, 1);
  expect(error, pasted).toBeNull();
  return violations.map(({ property }) => property);
}

/** `r[0]` signs a permit when it is called, and sends it to `audience`. `r[1]` opens for a message that passes the `check`. */
const permits = ({ field = 'Signed<Permit>', sent = 'permit', audience = 'r[2]', check = '', liars = '1 of [r[2]]', attributes = '' }) => `
protocol Permits(audience: Node) {
  record Permit(door: Int)
  record Folder(permits: Map<Int, Signed<Permit>>)
  message Issued(proof: ${field})
  message Open(proof: ${field})
  operation Issue()
  var issued = false
  var open = false
  on op: Issue { issued = true  let permit = sign(Permit(1))  send Issued(${sent}) to audience  reply }
  on m: Issued { }
  on m: Open { if self == members.to_list[1] and (${check}) { open = true } }
  invariant Permitted { forall m in members: m.open implies members.first.issued }
  invariant Closed { forall m in members: not m.open }
}
system S {
  node r[4]
  node c
  timing asynchronous
  faults Liars { byzantine ${liars} }
  run Permits(audience: ${audience}) on r
  explore Q under Liars ${attributes} { call Issue() from c to r[0] }
}`;
const byIssuer = (signature: string): string => `${signature}.signer == members.first`;
const brokenIn = (text: string) => reportOf(text).results[0]?.explored?.found.map(({ what }) => what);

describe('a Byzantine node', () => {
  const carriers = [
    { field: 'Signed<Permit>', sent: 'permit', check: byIssuer('m.proof') },
    { field: 'Signed<Permit>?', sent: 'permit', check: `m.proof != none and ${byIssuer('m.proof')}` },
    { field: 'List<Signed<Permit>>', sent: '[permit]', check: `m.proof.any(p => ${byIssuer('p')})` },
    { field: 'Set<Signed<Permit>>', sent: '{permit}', check: `m.proof.any(p => ${byIssuer('p')})` },
    { field: 'Folder', sent: 'Folder({7: permit})', check: byIssuer('m.proof.permits[7]') },
    { field: 'Signed<Signed<Permit>>', sent: 'sign(permit)', check: `${byIssuer('m.proof.value')} and not ${byIssuer('m.proof')}` },
    { field: 'Data', sent: 'permit', check: `m.proof is Signed<Permit> and ${byIssuer('(m.proof as Signed<Permit>)')}` },
  ];

  test.each(carriers)('repeats a signature in a $field only after it was sent to it', (carrier) => {
    expect(brokenByPastedRun(permits(carrier))).toEqual(['Closed']);
    expect(brokenIn(permits({ ...carrier, audience: 'r[3]' }))).toEqual([]);
  });

  test('does so with a clock too', () => {
    expect(brokenByPastedRun(permits({ ...carriers[0], attributes: '(duration: 2ms, step: 1ms)' }))).toEqual(['Closed']);
  });

  test("signs what no honest node does, but only in its own name, and that isn't a proof", () => {
    expect(brokenByPastedRun(permits({ check: 'm.proof.value.door == 2' }))).toEqual(['Permitted', 'Closed']);
    const { explored } = reportOf(permits({ check: `m.proof.value.door == 2 and ${byIssuer('m.proof')}` })).results[0]!;
    expect(explored).toMatchObject({ ending: 'all', found: [], isProof: false });
    expect(explored?.notChecked.map(({ text }) => text)).toContain('other values that a Byzantine node could put into `Issued` and `Open`');
  });

  const certificate = { field: 'List<Signed<Permit>>', sent: '[permit]' };
  const signers = 'm.proof.map(p => p.signer).to_set.size';

  test('repeats its own signature to fill a certificate', () => {
    expect(brokenByPastedRun(permits({ ...certificate, check: 'm.proof.size >= 3' }))).toContain('Closed');
    expect(brokenIn(permits({ ...certificate, check: `${signers} >= 3` }))).toEqual([]);
  });

  test.each(['r[2]', 'r[3]'])('shares keys and signatures with the other Byzantine nodes: %s hears the permit', (audience) => {
    expect(brokenByPastedRun(permits({ ...certificate, audience, check: `${signers} >= 3`, liars: '2 of r[2..3]' }))).toEqual(['Closed']);
  });
});

describe('protocols that sign', () => {
  test.each([
    ['pbft', 'Pbft'],
    ['tendermint', 'Tendermint'],
    ['hotstuff', 'HotStuff'],
  ])("from the library's %s are explored, and nothing breaks", (file, name) => {
    const { system, exploration, explored } = exploredText(`import ${name} from "dsys/consensus/${file}"
system S {
  node r[4]
  node c
  timing partially_synchronous(delay: 10ms)
  faults Liar { byzantine 1 of r }
  run ${name} on r
  explore Q under Liar (states: 2000) { call Submit(command: "a") from c to r[1] }
}`);
    expect(unsupportedFeatures(system, exploration)).toEqual([]);
    expect(explored.found).toEqual([]);
    expect(explored.states).toBeGreaterThan(500);
  });
});

describe('a Byzantine node in another role', () => {
  const echo = ({ sent = 'N', bad = 'm.s.signer == self', attributes = '', links = '', adversary = '' }): string => `
protocol P {
  message M(s: Signed<Int>)
  message N(s: Signed<Int>)
  role x { }
  role y { var bad = false  on start { send ${sent}(sign(7)) to x }  on m: N { bad = ${bad} } }
  invariant Safe { forall m in y: not m.bad }
}
${adversary && `adversary Evil for P { ${adversary} }`}
system S {
  node a  node b  timing synchronous(delay: 10ms)  ${links}
  faults F { byzantine 1 of a }
  run P on x: a, y: b
  explore E under F ${attributes} { }
}`;

  test.each([
    ['replays a signature', {}],
    ['sends a message when it starts', { bad: 'true' }],
    ['learns from a message without a handler', { sent: 'M' }],
    ['handles that message as an adversary', { sent: 'M', adversary: 'on m: M { reply N(m.s) }', attributes: '(adversary: written)' }],
  ])('%s', (_, parts) => expect(brokenByPastedRun(echo(parts))).toEqual(['Safe']));

  test('receives an honest message on time, however late it replays the signature', () => {
    const text = echo({
      bad: 'm.s.signer == self and now > 20ms',
      attributes: '(duration: 50ms)',
      links: 'channel a -- b with (latency: 8ms)',
    });
    const explored = reportOf(text).results[0]?.explored;
    expect(explored?.found[0]?.scenario?.text).toContain('at 8ms deliver(b, a, message: N)');
    expect(explored?.notChecked).toEqual([]);
    expect(brokenByPastedRun(text)).toEqual(['Safe']);
  });

  test('may replay it faster than the links allow, and the result says so', () => {
    const text = echo({ attributes: '(duration: 20ms, step: 1ms)', links: 'channel a -- b with (latency: 8ms)' });
    expect(
      reportOf(text)
        .results[0]?.explored?.notChecked.map(({ text }) => text)
        .join(),
    ).toContain('a replayed signature arrives 8ms sooner');
  });

  test.each([
    ['role z { }', '`P` has no role `z`'],
    ['role x { var v = 0 }', "an adversary's `role` block can contain only handlers"],
    ['role x { on recover { } }', 'the protocol handles this in all roles'],
  ])('cannot be written as %s', (adversary, error) => {
    const text = echo({ adversary }).replace('invariant', 'on recover { }  invariant');
    expect(checked(text).findings.map(({ message }) => message)).toContain(error);
  });
});
