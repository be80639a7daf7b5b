import { describe, expect, test } from 'vitest';
import type { Finding, Fix } from '../../../src/findings/finding.ts';
import { formatText } from '../../../src/language/frontend/format/format.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { examplesOf } from '../../support/check-pages.ts';
import { library } from '../../support/library.ts';
import { factsOf } from '../../support/told.ts';

const uri = 'file:///main.dsys';
const workspace = new Workspace({ readText: () => undefined, library });

function check(text: string): readonly Finding[] {
  workspace.setText(uri, text);
  return checkFile(workspace, uri).findings.filter(({ severity }) => severity !== 'hint');
}

const summary = (text: string): string[] =>
  check(text).map(({ severity, code, deployment, outcomes, faultModel }) =>
    [severity, code, deployment, outcomes?.join('+'), faultModel].filter(Boolean).join(' '),
  );

const applied = (text: string, fix: Fix | undefined): string =>
  [...(fix?.edits ?? [])]
    .sort((a, b) => b.span.start - a.span.start)
    .reduce((before, { span, text: inserted }) => before.slice(0, span.start) + inserted + before.slice(span.end), text);

describe('the headline of a requirement', () => {
  const file = (requirement: string): string => `protocol P(limit: Duration = 30s, share: Real = 0.25) {
  ${requirement}
}
system S {
  node db[3]
  faults Cut { partition with (for: 43s) }
  run P as carts on db
}`;
  const headline = (requirement: string): string | undefined =>
    check(file(requirement)).find(({ severity }) => severity === 'error')?.message;

  test.each([
    [
      'safety longest_partition < limit else lost_writes "the partition lasts {longest_partition}, and it fails over after {limit}"',
      'can lose writes under `Cut`: the partition lasts 43s, and it fails over after 30s.',
    ],
    [
      'safety n > 3 else split_brain, stale_reads "{{{share:%}}} of {if n > 1 then n - 1 else 0} \\"others\\"."',
      'risks split brain and can return stale reads as configured: {25%} of 2 "others".',
    ],
    ['liveness n > 1 and n > 4 else stops "first", "second of {n}"', 'can stop, even without faults: second of 3.'],
    ['liveness if n > 3 then true else false else lost_writes "no"', 'can lose writes as configured: no.'],
    ['safety n > 3 because "needs {n} and {"', 'is unsafe as configured: the number of members is 3, but must be above 3.'],
    ['liveness limit > 1min', 'can stop, even without faults: `limit` is 30s, but must be above 1min.'],
    // A placeholder without a value must not cost the finding.
    ['safety limit > 1min else unsafe "{delay}"', 'is unsafe as configured: `limit` is 30s, but must be above 1min.'],
    // The sentence describes a false comparison, but this one has no value.
    ['liveness delay < limit else stops "too slow"', 'can stop, even without faults: it needs a limit on message delay'],
  ])('%s', (requirement, expected) => {
    expect(headline(`requires ${requirement}`)).toContain(`\`carts\` ${expected}`);
  });

  test('a `because` has no placeholders', () => {
    const finding = check(file('requires safety n > 3 because "needs {n} and {"')).find(({ severity }) => severity === 'error');
    expect(factsOf(finding, 'authored')).toMatchObject([{ sentence: 'needs {n} and {' }]);
  });

  test.each([
    ['else stops "{nobody}"', 'DS1001', 'nobody'],
    ['else stops "{n +}"', 'DS1044', '{n +}'],
    ['else stops "{}"', 'DS1044', '{}'],
    ['else stops "a } b"', 'DS1044', '}'],
    ['else stops "{limit:%}"', 'DS1044', '{limit:%}'],
    ['else stops "{majority(members)}"', 'DS1044', '{majority(members)}'],
    ['else stops "one", "two"', 'DS1044', '"two"'],
    ['else stops ""', 'DS1044', '""'],
    ['else stop', 'DS1043', 'stop'],
    ['else stops, stops', 'DS1009', 'stops'],
  ])('%s is an error', (clause, code, underlined) => {
    const text = file(`requires liveness n > 3 ${clause}`);
    expect(check(text).map((finding) => [finding.code, text.slice(finding.span.start, finding.span.end)])).toEqual([[code, underlined]]);
  });

  test("a name in a sentence doesn't count as something that the requirement covers", () => {
    const text = `protocol P { requires safety n > 1 else unsafe "{wiped}"  durable x = 0  on start { x += 1 } }
system S { node db[3]  faults F { crash 1 of db with (recovers: true, loses: all) }  run P on db }`;
    expect(check(text).map(({ message }) => message)).toContainEqual(expect.stringContaining('no requirement of `P` covers that'));
  });

  test('a missed availability target is never rounded up to the target', () => {
    const text = (availability: string): string => `protocol Slo { requires liveness availability(majority(members)) >= 99.99% }
system S { node db (availability: ${availability})  run Slo on db }`;
    expect(check(text('99.9899%'))[0]?.message).toBe(
      '`Slo` misses its availability goal: it is only 99.9899% available, but the goal is 99.99%.',
    );
    expect(check(text('99.989999%'))[0]?.message).toContain('only 99.989999% available');
  });

  test('the formatter indents sentences below their outcome', () => {
    const text = 'protocol P {\n  requires safety n > 1 and n < 9\n    else unsafe, stops\n      "a {n}",\n      "b"\n    because "c"\n}\n';
    expect(formatText(uri, text.replace(/^ +/gm, '').replace(', ', ' ,'))).toEqual({ text });
  });
});

describe('accepting', () => {
  const file = (...lines: string[]): string => `protocol Store {
  requires safety available(atleast(n, members)) else lost_writes
  requires liveness available(majority(members))
  requires safety wiped == 0 else lost_writes, split_brain
  durable starts = 0
  on start { starts += 1 }
  invariant Started { forall m in members: m.starts >= 0 }
}
system S {
  node a[3]
  node b[3]
  faults Two { crash 2 of a  crash 2 of b }
  faults Disk { crash 1 of a with (recovers: true, loses: all) }
  run Store as carts on a
  run Store as orders on b
  ${lines.join('\n  ')}
}`;
  const errors = (...lines: string[]): string[] => summary(file(...lines)).filter((line) => !line.startsWith('information'));
  const all = [
    'error DS3001 carts lost_writes+split_brain Disk',
    'error DS3004 carts lost_writes Two',
    'error DS3004 carts stops Two',
    'error DS3004 carts lost_writes Disk',
    'error DS3004 orders lost_writes Two',
    'error DS3004 orders stops Two',
  ];
  const without = (...indices: number[]): string[] => all.filter((_, index) => !indices.includes(index));

  test('a line covers one outcome of one deployment', () => {
    expect(errors()).toEqual(all);
    expect(errors('accept stops of carts because "x"')).toEqual(without(2));
    expect(errors('accept lost_writes of carts because "x"')).toEqual(without(1, 3));
    expect(errors('accept lost_writes of carts under Two because "x"')).toEqual(without(1));
  });

  test('a finding with several outcomes needs a line for each', () => {
    const [partly] = check(file('accept split_brain of carts because "x"'));
    expect(factsOf(partly, 'partly-accepted')).toMatchObject([{ accepted: ['split_brain'], open: ['lost_writes'] }]);
    const both = file('accept split_brain of carts because "x"', 'accept lost_writes of carts under Disk because "y"');
    expect(check(both)[0]).toMatchObject({ severity: 'information', expected: { because: 'x; y' } });
  });

  test.each(['unsafe of carts', 'split_brain of orders', 'stops of carts under Disk'])('accept %s is not needed', (line) => {
    const text = file(`accept ${line} because "x"`);
    const warning = check(text).at(-1);
    expect(warning).toMatchObject({ code: 'DS2091', severity: 'warning' });
    expect(summary(applied(text, warning?.fixes?.[0]))).toEqual(all);
  });

  test("`under` doesn't accept what happens without faults", () => {
    const text =
      'protocol P { requires safety n > 3 }\nsystem S { node a[3]  faults F { crash 1 of a }  run P on a  accept unsafe of P under F because "x" }';
    expect(summary(text)).toEqual(['error DS3001 P unsafe', 'warning DS2091 P']);
    expect(check(text)[1]?.message).toContain('as configured, not only under');
  });

  test.each([
    ['accept stops of Store because "x"', 'DS1267'],
    ['accept stops of carts because " "', 'DS1267'],
    ['accept stops of cart because "x"', 'DS1245'],
    ['accept stops of carts under Three because "x"', 'DS1250'],
    ['accept outage of carts because "x"', 'DS1043'],
  ])('%s is an error', (line, code) => {
    expect(summary(file(line))).toEqual([`error ${code}`]);
  });

  test('`accept` and the outcomes are still usable as names', () => {
    const text = `protocol P(stops: Int = 1) {
  var unsafe = 0
  fun accept(lost_writes: Int) { unsafe += lost_writes }
  on start {
    accept(stops)
  }
}
system S {
  const accept = 3
  node stops[accept]
  run P as accept on stops
}`;
    expect(check(text).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('`expect finding` for one kind of requirement hides nothing of the other kind', () => {
    expect(errors('expect finding DS3001').filter((line) => line.startsWith('error'))).toEqual([all[2], all[5]]);
    expect(errors('expect finding DS3002').filter((line) => line.startsWith('error'))).toEqual(without(2, 5));
  });

  test('an `expect finding` that covers several deployments names them, and its fix accepts the same findings', () => {
    const text = file('expect finding DS3004 because "say \\"no\\""', 'expect finding DS3004');
    const [warning, ...others] = check(text).filter(({ code }) => code === 'DS2092');
    expect([warning?.message, others]).toEqual(['`expect finding DS3004` hides findings of 2 deployments: `carts` and `orders`.', []]);
    const fixed = applied(text, warning?.fixes?.[0]);
    expect(fixed).toContain('\n  accept stops of orders under Two because "say \\"no\\""\n');
    expect(summary(fixed)).toEqual(summary(text).filter((line) => !line.includes('DS2092')));
  });

  test('so does a line or a comment that covers both an outage and lost writes of one deployment', () => {
    const one = (line: string): string => file(line).replace('  run Store as orders on b\n', '');
    const comment = one('').replace('  run Store', '  // expect finding DS3004\n  run Store');
    for (const text of [one('expect finding DS3004'), comment]) {
      expect(check(text).find(({ code }) => code === 'DS2092')?.message).toContain('`carts` can lose writes and can stop');
    }
  });

  test.each(['DS1267', 'DS2091', 'DS2092'] as const)('the page of %s shows an example that has it and one that is clean', (code) => {
    const problems = (text: string): string[] =>
      check(text).flatMap((finding) => (finding.severity === 'information' ? [] : [finding.code]));
    expect(examplesOf(code).map(({ text }) => problems(text))).toEqual([[code], []]);
  });

  test('deployments without names get no fix, because `accept` could not tell them apart', () => {
    const warning = check(file('expect finding DS3004').replace(/ as \w+/g, '')).find(({ code }) => code === 'DS2092');
    expect(warning?.fixes).toBeUndefined();
    expect(warning?.help).toContain('Give each deployment a name');
  });
});
