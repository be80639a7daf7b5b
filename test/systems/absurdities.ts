/* Ways to make one line of a system so absurd that its caller `users` on `app` can't be served. */

/** A system without an absurd line, and the groups that every call depends on. */
export interface Sane {
  readonly text: string;
  readonly group: string;
  readonly size: number;
  /** The size of the group `relay`, through which `app` reaches all others, or 0. */
  readonly relays: number;
  /** Whether the nodes of the group must talk to each other. */
  readonly isReplicated: boolean;
}

/** Null if the system has no place for such a line. */
type Absurdity = (sane: Sane) => string | null;

const add = ({ text }: Sane, line: string): string => text.replace(/\}\s*$/, `  ${line}\n}`);

const withBudget = (sane: Sane, budget: string): string => add(sane, `faults Absurd { ${budget} }`);

function setAttribute(text: string, line: RegExp, attribute: string): string {
  const name = attribute.split(':')[0];
  return text.replace(line, (whole) => {
    const [, head, given = ''] = /^(.*?)(?: \(((?:\w+: ).*)\))?$/.exec(whole)!;
    const others = given.split(/, (?=\w+: )/).filter((each) => each !== '' && !each.startsWith(`${name}:`));
    return `${head} (${[...others, attribute].join(', ')})`;
  });
}

const setOnGroup = (text: string, group: string, attribute: string): string =>
  setAttribute(text, new RegExp(`^ *node ${group}\\b.*$`, 'm'), attribute);

const setOnCall = (text: string, attribute: string): string =>
  text.replace(new RegExp(`(workload users .*\\b)${attribute.split(':')[0]}: [^,)]+`), `$1${attribute}`);

const ofLinks = ['loss: 100%', 'loss: 99.9%', 'loss: bursty(99%, length: 10000)', 'latency: 1h', 'bandwidth: 1bps'];
const ofNodes = ['cpu: 1h', 'capacity: 0.001/s', 'uplink: 1bps', 'downlink: 1bps'];
const ofMessages = ['loss 100%', 'loss 99.9%'];
const ofAll = [
  'crash $',
  'crash $ with (for: 1d)',
  'pause $ with (for: 1d)',
  'slow $ with (factor: 1000000)',
  'omission $',
  'omission $ with (side: send)',
  'byzantine $',
];

const each = (items: readonly string[], place: string, write: (sane: Sane, item: string) => string | null): [string, Absurdity][] =>
  items.map((item) => [`${item} ${place}`, (sane) => write(sane, item)]);

export const absurdities: readonly (readonly [name: string, Absurdity])[] = [
  ...each(ofLinks, 'to the caller', (sane, item) => add(sane, `channel nodes -> app with (${item})`)),
  ...each(ofLinks, 'from the caller', (sane, item) => add(sane, `channel app -> nodes with (${item})`)),
  ...each(ofLinks, 'among the servers', (sane, item) =>
    sane.isReplicated ? add(sane, `channel ${sane.group} -- nodes \\ app with (${item})`) : null,
  ),
  ...each(ofNodes, 'of the servers', ({ text, group }, item) => setOnGroup(text, group, item)),
  ...each(ofNodes.slice(2), 'of the caller', ({ text }, item) => setOnGroup(text, 'app', item)),
  ...each(ofNodes.slice(2), 'of the relays', ({ text, relays }, item) => (relays > 0 ? setOnGroup(text, 'relay', item) : null)),
  ...each(ofMessages, 'everywhere', withBudget),
  ...each(ofMessages, 'at the caller', (sane, item) => withBudget(sane, `${item} on app`)),
  ...each(ofMessages, 'at the servers', (sane, item) => withBudget(sane, `${item} on ${sane.group}`)),
  ...each(ofMessages, 'at the relays', (sane, item) => (sane.relays > 0 ? withBudget(sane, `${item} on relay`) : null)),
  ...each(ofAll, '= all servers', (sane, item) => withBudget(sane, item.replace('$', `${sane.size} of ${sane.group}`))),
  ...each(ofAll, '= all relays', (sane, item) => (sane.relays > 0 ? withBudget(sane, item.replace('$', `${sane.relays} of relay`)) : null)),
  ['a thousand times the load', ({ text, group }) => setOnCall(setOnGroup(text, group, 'cpu: 20ms'), 'rate: 2000/s')],
  ['no time for an answer', ({ text }) => setOnCall(text, 'timeout: 1us')],
];
