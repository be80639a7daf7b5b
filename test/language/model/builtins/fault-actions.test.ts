import { describe, expect, test } from 'vitest';
import { behaviorEntries } from '../../../../src/language/model/builtins/behaviors.ts';
import { faultActionEntries } from '../../../../src/language/model/builtins/fault-action-entries.ts';
import { faultActionNames, faultActionWords, isReferenceWord } from '../../../../src/language/model/builtins/fault-actions.ts';
import { runText } from './run-text.ts';

/* Each example is put into a small system and run. What changes nothing in the run does nothing. */

/** Nodes that talk all the time, look at their clocks, and write to disk. */
const text = (members: string): string => `
protocol Chat {
  message Vote(sent: Duration)
  message Step(view: Int, parent: Int)
  message Note(count: Int)
  timer beat
  durable synced = 0
  durable written = 0
  var heard = 0
  on start { set beat after 170ms  broadcast Vote(sent: now)  broadcast Vote(sent: now) }
  on recover { set beat after 170ms }
  on timeout beat {
    written = written + random(1..3)
    if written - synced >= 10 { synced = written  sync }
    broadcast Vote(sent: now)
    send Note(count: written) to members
    broadcast Step(view: written, parent: written - 1)
    set beat after 170ms
  }
  on m: Vote { heard = heard + (if now > m.sent then 1 else 2) }
  on m: Note from sender { if m.count mod 3 == 0 { send Note(count: heard * 3 + 1) to sender } }
  on m: Step { if m.view != m.parent + 1 { heard += 1 } }
  operation Ask(): Int
  on op: Ask { reply heard }
}
system Talk {
  zone eu  zone us
  node replica[4] in [eu, us]
  node client
  link nodes -- nodes with (latency: 3ms)
  faults Some { crash 1 of replica with (recovers: true)  partition with (for: 2s) }
  run Chat on replica + client
  workload Asking on client { call Ask() to replica[1] with (rate: 5/s, timeout: 1s) }
  scenario Example under Some (duration: 22s, seeds: 1) {
    ${members}
  }
}`;

const runs = new Map<string, string>();
/** Tells two runs apart. */
function digestOf(members: string): string {
  const known = runs.get(members) ?? (runText(text(members))[0]?.runs[0]?.digest as string);
  runs.set(members, known);
  return known;
}

describe.each(faultActionNames)('%s', (action) => {
  const { ends, arguments: words } = faultActionWords[action];
  const { example } = faultActionEntries[action];
  // What ends a fault needs one.
  const others = faultActionNames.filter((name) => ends && faultActionWords[name].budget === ends && !faultActionWords[name].draws);
  const before = others.map((name) => faultActionEntries[name].example.replace('5s', '3s')).join('\n');

  test('its example does something', () => {
    expect(digestOf(`${before}\n${example}`)).not.toBe(digestOf(before));
  });

  /** Optional arguments that say nothing without another one. */
  const companions: Readonly<Record<string, string>> = {
    within: 'after_sends: 1000',
    one_way: action === 'slow' ? 'to: replica[1]' : '',
    copy: action === 'slow' || action === 'churn' ? 'to: replica[1]' : '',
    deceives: 'behavior: twins',
    eavesdrops: 'behavior: twins',
    secret: 'behavior: withhold',
  };
  const written = (name: string): string => {
    const word = words[name];
    if (!word || !isReferenceWord(word)) return `${name}: ${word?.example}`;
    return {
      nodes: 'replica[0]',
      ends: `${name}: replica[${name === 'from' ? 0 : 1}]`,
      sides: 'eu, us',
      zone: 'eu',
      behavior: 'equivocate',
    }[word.takes];
  };
  const required = Object.keys(words).filter((name) => words[name]?.required);

  test.each(Object.keys(words).filter((name) => !required.includes(name)))('its argument %s does something', (name) => {
    const companion = companions[name] ? [companions[name]] : [];
    const without = [...required.map(written), ...companion];
    const call = (given: readonly string[]): string => `at 5s ${action}(${given.join(', ')})`;
    expect(digestOf(call([...without, written(name)]))).not.toBe(digestOf(call(without)));
  });
});

test.each(Object.entries(behaviorEntries))('the behavior %s does something', (_, { example }) => {
  expect(digestOf(example)).not.toBe(digestOf(''));
});
