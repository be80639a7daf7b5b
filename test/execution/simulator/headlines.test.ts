import { expect, test } from 'vitest';
import { predictionText } from '../../../src/findings/words/replays.ts';
import { writeGist } from '../../../src/findings/words/run-summary.ts';
import { runToSave } from '../../output/report/saved-runs.ts';
import { replaysOf } from '../../support/replays.ts';

const tell = (text: string) => writeGist(runToSave(text).summary);

const tellOfNews = (lines: string, property = '') =>
  tell(`protocol P {
    message News
    event Heard
    timer tick
    var knows = false
    on start { if self == members.min { set tick after 1s } }
    on timeout tick { knows = true  emit Heard  broadcast News }
    on m: News { knows = true  emit Heard }
    ${property}
  }
  system S { zone near, far  node a[40] in near  node b[30] in far  run P on nodes  scenario R (duration: 4s) { ${lines} } }`);

test.each([
  ['at 2s partition(a, b)', '`Heard` reaches all 70 members by 1s.'],
  ['at 0s partition(a, b)', '`Heard` reaches 40 of 70 members after zone `far` is cut off.'],
])('how far an event spreads with %s', (fault, sentence) => {
  expect(tellOfNews(`${fault}  expect reach(Heard) >= 99%`)).toBe(sentence);
});

test.each([
  ['at 0s partition(a, b)', /`a\[0\]` is still cut off from `b\[0\]`, `b\[1\]` and 28 more\.$/],
  ['at 0s partition(a, b, for: 2s)', /`b\[0\]` is cut off from `a\[0\]` until 2s\.$/],
  ['at 0s partition(a, b, for: 2s)  at 2500ms partition(a, b, for: 1s)', / until 2s\.$/],
])('a missed deadline names the partition that mattered: %s', (faults, ending) => {
  expect(tellOfNews(faults, 'eventually Spread { forall x, y in members: x.knows and y.knows }')).toMatch(ending);
});

test('a fork names the decisions that differ, also beyond the end of the values in the rows', () => {
  const text = `protocol P {
    record Block(maker: Node?, command: String)
    var log: List<Block> = (1..20).map(i => Block(none, "same"))
    timer tick every 1s
    show decided: log
    on timeout tick { log += [Block(self, if self == members.min then "buy" else "sell")] }
    invariant Agreement { forall x, y in members: x.log.size != y.log.size or x.log == y.log }
  }
  system S { node n[2]  run P on n  scenario R (duration: 1500ms) { } }`;
  expect(tell(text)).toMatch(/`command` of decision 21 is `"buy"` on `n\[0\]`, but `"sell"` on `n\[1\]`\.$/);
});

test('the store that is lost has a name, in the run and in the prediction', () => {
  const text = `system S {
    zone a
    node files in a
    node spare in a
    standby spare of files (lag: 1s, failover: 1s)
    faults Fire { outage any zone }
    service Shop { needs files  survives Fire with (rto: 1h, rpo: 1min) }
    scenario R under Fire (duration: 9s) { at 1s outage(a)  expect lost_data(Shop) <= 1min }
  }`;
  expect(tell(text)).toBe('`Shop` loses all data of `files` after zone `a` fails.');
  expect(replaysOf(text).findings.map(({ replay }) => predictionText(replay))).toContain(
    '`Shop` loses all data of `files`, and its goal is 1min',
  );
});

test.each([
  ['silent', 'down-for'],
  ['twins', 'may-stop'],
])('an outage that nothing has measured is only certain if the Byzantine nodes are silent: %s', (behavior, kind) => {
  const text = `import CometBFT from "dsys/products"
  system S {
    node val[6]
    run CometBFT as chain on val
    service Exchange { needs chain }
    scenario R (duration: 2s) { byzantine(val[0..1], ${behavior}) }
  }`;
  expect(runToSave(text).summary.explanation).toMatchObject({
    subject: { name: 'Exchange' },
    outcome: { kind },
    trigger: { faults: [{ kind: 'byzantine', at: 0 }] },
    facts: [{ kind: 'needs' }, { kind: 'too-few', names: ['chain'] }],
  });
});
