import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../../src/findings/finding.ts';
import { findingsOf } from '../findings-of.ts';

/** A quick fix of the lint leaves code without errors, and without its finding. */

function afterFix(text: string, code: Finding['code'], at = 0): string {
  const found = findingsOf(text).filter((finding) => finding.code === code);
  expect(found).toHaveLength(1);
  const edits = [...(found[0]?.fixes?.[at]?.edits ?? [])].sort((a, b) => b.span.start - a.span.start);
  const fixed = edits.reduce((now, { span, text: put }) => now.slice(0, span.start) + put + now.slice(span.end), text);
  expect(findingsOf(fixed).filter((finding) => finding.code === code || finding.severity === 'error')).toEqual([]);
  return fixed;
}

/** In a handler of a protocol with state to use. */
const inHandler = (line: string): string => `protocol P(limit: Int = 3) {
  var xs: List<Int> = [1, 2, 3]
  var count = 0
  var name = "a"
  operation Op(k: Int): Int
  on op: Op { ${line} }
  invariant Used { forall m in members: m.xs.size + m.count > 0 and m.name != "b" and limit > 0 }
}`;

describe('a quick fix resolves', () => {
  const cases: readonly (readonly [code: Finding['code'], wrong: string, right: string])[] = [
    ['DS4030', 'if op.k > 3 { reply 1  count += 1 }  reply count', 'if op.k > 3 { reply 1  count += 1  return }  reply count'],
    ['DS4031', 'reply ceil(n / 2)', 'reply ceil(n / 2.0)'],
    ['DS4031', 'reply ceil((op.k + 1) / n)', 'reply ceil(1.0 * (op.k + 1) / n)'],
    ['DS4032', 'reply xs[-1]', 'reply xs.last'],
    ['DS4032', 'reply xs[-2]', 'reply xs[xs.size - 2]'],
    ['DS4032', 'xs = xs[1..xs.size]  reply 1', 'xs = xs.drop(1)  reply 1'],
    ['DS4032', 'xs = xs[0..-1]  reply 1', 'xs = xs.take(xs.size - 1)  reply 1'],
    ['DS4032', 'for i in 0..xs.size { count += xs[i] }  reply 1', 'for i in 0..xs.size - 1 { count += xs[i] }  reply 1'],
    ['DS4033', 'for i in 0..op.k { count += 1 }  reply 1', 'for i in 1..op.k { count += 1 }  reply 1'],
    ['DS4034', 'name = "id ${op.k} \\"{name}\\""  reply 1', 'name = "id " + text(op.k) + " \\"" + text(name) + "\\""  reply 1'],
  ];
  for (const [code, wrong, right] of cases) {
    it(`${code}: ${wrong}`, () => expect(afterFix(inHandler(wrong), code)).toBe(inHandler(right)));
  }
});

describe('a timer that is set by hand repeats by itself instead', () => {
  const beat = (timer: string, members: string): string => `protocol Beat(period: Duration = 1s) {
  ${timer}
  event Beat
  ${members}
}`;
  const every = beat('timer beat every 2 * period', '\n  on timeout beat { emit Beat   }');

  it('where nothing sets it again after a crash', () => {
    const byHand = beat('timer beat', 'on start { set beat after 2 * period }\n  on timeout beat { emit Beat  set beat after 2 * period }');
    expect(afterFix(byHand, 'DS4016')).toBe(every);
  });

  it('where nothing sets it again at all', () => {
    const once = beat('timer beat', 'on start { set beat after 2 * period }\n  on timeout beat { emit Beat   }');
    expect(afterFix(once, 'DS4035')).toBe(every);
  });

  it('but not where a condition decides, or the delays differ', () => {
    const titles = (members: string): (string | undefined)[] =>
      findingsOf(beat('timer beat', members)).flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));
    const recover = 'Add `on recover { set beat after 1s }`';
    expect(titles('on start { set beat after 1s }  on timeout beat { if n > 3 { return }  emit Beat  set beat after 1s }')).toEqual([
      recover,
    ]);
    expect(titles('on start { set beat after 1s }  on timeout beat { emit Beat  set beat after 2s }')).toEqual([recover]);
    expect(titles('on start { set beat after 1s }  on timeout beat { emit Beat  if n > 3 { set beat after 1s } }')).toEqual([recover]);
  });
});
