/* The files of a small project, in versions that give every mark. */

import * as fc from 'fast-check';

export const protocol = (second: string, requirement: string): string => `protocol Race {
  message First
  message Second
  operation Ask()
  timer later
  var got = 0
  var wrong = false
  ${requirement}
  on start {
    broadcast First
    set later after 5ms
  }
  on op: Ask { reply }
  on recover { set later after 5ms }
  on timeout later { broadcast Second }
  on m: First { got += 1 }
  on m: Second { ${second} }
  invariant InOrder { members.all(m => not m.wrong) }
}
`;

/** It is safe, broken only by another schedule, or broken in every run. */
export const handlers: readonly string[] = ['got += 1', 'if got == 0 { wrong = true }', 'if got > 0 { wrong = true }'];

const lead = fc.constantFrom('', '\n', '// One\n// Two\n');

export const protocolText: fc.Arbitrary<string> = fc
  .tuple(lead, fc.constantFrom(...handlers), fc.constantFrom('', '', 'requires liveness n >= 3', '', 'var'))
  .map(([before, second, requirement]) => before + protocol(second, requirement));

export const importPaths: readonly string[] = ['./lib/race', './moved/race', './lib/renamed'];

/** They hold, break, and stay open. */
export const expectations: readonly string[] = ['expect messages >= 1', 'expect messages >= 1000', 'expect downtime(Ask) <= 1s', ''];

export function writeSystem(path: string, nodes: number, expectation: string, extra: string): string {
  return `import Race from "${path}"
system Pair {
  zone eu, us
  node s[${nodes}] in [eu, us]
  run Race on s
  scenario Ordered (duration: 1s, seeds: 2) { ${expectation} }
  ${extra}
}
`;
}

const extras = [
  '',
  'node idle',
  'timing synchronous(delay: 50ms)  latencies "pings.csv"',
  'faults One { crash 1 of s }',
  'scenario Added (duration: 1s, seeds: 1) { expect messages == 0 }',
  'explore All { }',
  'service Api { needs atleast(1, s)  requires availability >= 99% }',
  'scenario Unfinished (',
];

export const systemText = (path: string): fc.Arbitrary<string> =>
  fc
    .tuple(lead, fc.constantFrom(2, 3), fc.constantFrom(...expectations), fc.constantFrom(...extras))
    .map(([before, nodes, expectation, extra]) => before + writeSystem(path, nodes, expectation, extra));

export const tableText: fc.Arbitrary<string> = fc.constantFrom('eu,us,2\n', 'eu,us,30\n', 'eu,us,200\n');

export const configText: fc.Arbitrary<string> = fc.constantFrom(
  '{}',
  '{ "severity": { "DS2110": "error" } }',
  '{ "severity": { "DS4035": "off" } }',
);

export const firstFiles: Readonly<Record<string, string>> = {
  'lib/race.dsys': protocol(handlers[1]!, ''),
  'main.dsys': writeSystem('./lib/race', 2, expectations[0]!, ''),
  'other.dsys': writeSystem('./lib/race', 3, expectations[2]!, extras[2]!),
  'pings.csv': 'eu,us,2\n',
};
