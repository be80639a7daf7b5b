import { formatDuration } from '../../../base/units.ts';
import type { Cluster } from '../cluster.ts';
import { sortedEntriesOf } from '../kubernetes/values.ts';
import { findObjects, type ObjectOutline } from '../object-outlines.ts';
import { type Fields, isFields, ObjectText, objectsIn } from '../object-text.ts';
import type { Reading } from '../reader.ts';
import { type AuditStatement, assumedAt, clause, statementAt } from '../statements.ts';
import { colorCodes, type Listing, machineOf } from './listing.ts';

const memberList = /\bmembers["']?\s*:\s*\[\s*\{/;

/** Tags that name a failure domain, from the most specific. */
const zoneTags = [/^(availability[_-]?zone|zone|az)$/i, /^(dc|data[_-]?cent(er|re)|site)$/i, /^rack$/i];

export const mongoListing: Listing = {
  command: 'rs.conf()',
  isIn: (text) => memberList.test(text) && findObjects(text, isFromServer).length > 0,
  read([{ uri, text: colored }]) {
    const text = colored.replace(colorCodes, (code) => ' '.repeat(code.length));
    const source = new ObjectText({ uri, text });
    const configs = findObjects(text, isConfig)
      .map((start) => source.objectAt(start))
      .filter(({ members }) => members !== undefined);
    if (configs.length === 0) {
      throw source.errorAt(text.search(/\bmembers\b/), 'the replica set has no `_id`; is the output cut off?');
    }
    // A session can show a replica set before and after a change.
    const latest = new Map(configs.map((config) => [config._id, config]));
    const readings = [...latest.values()].map((config) => replicaSetOf(config, source));
    return { clusters: readings.flatMap(({ clusters }) => clusters), statements: readings.flatMap(({ statements = [] }) => statements) };
  },
};

/** The `_id` of a replica set is its name, whereas those of its members are numbers. */
function isConfig({ keys }: ObjectOutline): boolean {
  const hasName = /["']/.test(keys.get('_id') ?? '');
  return hasName && ['version', 'term', 'members', 'configsvr', 'protocolVersion'].some((key) => keys.has(key));
}

/** The argument of `rs.initiate()` in a script has neither a version nor `buildIndexes`. */
function isFromServer(outline: ObjectOutline): boolean {
  const { keys } = outline;
  return keys.has('buildIndexes') || (isConfig(outline) && keys.has('version') && keys.has('members'));
}

/** A number can be wrapped, as in `{"$numberLong": "1"}` or `{"low": 1, "high": 0, "unsigned": false}`. */
function unwrapped(value: unknown): unknown {
  return isFields(value) ? (value.low ?? sortedEntriesOf(value)[0]?.[1]) : value;
}

function replicaSetOf(config: Fields, source: ObjectText): Reading {
  const name = String(config._id);
  const at = source.at(config, '_id');
  const entries = objectsIn(config.members);
  const numberOf = (entry: Fields, key: string, otherwise: number): number => {
    const value = Number(unwrapped(entry[key] ?? otherwise));
    if (value >= 0 && (key !== 'votes' || value === 0 || value === 1)) return value;
    throw source.errorAt(source.at(entry, key).start, `\`${key}\` must be ${key === 'votes' ? '0 or 1' : 'a number that is not negative'}`);
  };
  const zoneIn = (entry: Fields, tag: RegExp | undefined): string | undefined => {
    const found = sortedEntriesOf(entry.tags).find(([key]) => tag?.test(key));
    return found && String(found[1]).toLowerCase();
  };
  const data = entries.filter((entry) => numberOf(entry, 'arbiterOnly', 0) === 0);
  const tag =
    zoneTags.find((each) => data.every((entry) => zoneIn(entry, each))) ??
    zoneTags.find((each) => data.some((entry) => zoneIn(entry, each)));
  const hosts = new Set<unknown>();
  const members = entries.map((entry) => {
    const { host } = entry;
    const own = source.at(entry, 'host');
    if (typeof host !== 'string') throw source.errorAt(own.start, 'this member has no `host`');
    if (hosts.has(host)) throw source.errorAt(own.start, `\`${host}\` is listed twice`);
    hosts.add(host);
    const roles = [data.includes(entry) ? 'data' : 'arbiter'];
    return { name: host, at: own, roles, weight: numberOf(entry, 'votes', 1), machine: machineOf(host), zone: zoneIn(entry, tag) };
  });
  // Priorities may be fractions, and only their order matters.
  const priorities = data.map((entry) => numberOf(entry, 'priority', numberOf(entry, 'votes', 1)));
  const ranks = [...new Set([0, ...priorities])].sort((a, b) => a - b);
  const settings = isFields(config.settings) ? config.settings : {};
  const timeout = numberOf(settings, 'electionTimeoutMillis', 10_000);
  const { w = 1 } = isFields(settings.getLastErrorDefaults) ? settings.getLastErrorDefaults : {};
  const concern = String(unwrapped(w));
  const cluster: Cluster = {
    name,
    at,
    product: 'MongoDB',
    members,
    settings: {
      priority: { value: priorities.map((priority) => ranks.indexOf(priority)) },
      election_timeout: { value: timeout, isDuration: true },
    },
    doubts: /^(1|majority)$/.test(concern)
      ? []
      : [clause('write-concern', [concern], `its \`getLastErrorDefaults\` has the write concern \`${concern}\``)],
    details: { ...config, version: null, term: null, members: entries.map((entry) => ({ ...entry, name: entry.host })) },
    losesWrites:
      config.writeConcernMajorityJournalDefault === false
        ? "`writeConcernMajorityJournalDefault` is off, so majority writes don't wait for the journal"
        : undefined,
    help: { size: 'Run 3 voting members with data, of which at least 2 have a priority above 0.' },
  };
  const delayed = data.flatMap((entry): AuditStatement[] => {
    const delay = numberOf(entry, 'secondaryDelaySecs', numberOf(entry, 'slaveDelay', 0));
    if (delay === 0 || numberOf(entry, 'votes', 1) === 0) return [];
    const text = `majority writes to \`${name}\` can wait ${formatDuration(delay * 1e9)} after a failure, because the delayed member \`${entry.host}\` votes`;
    return [statementAt(source.at(entry, 'host'), 'risk', clause('delayed-voter', [name, `${entry.host}`], text, [delay]))];
  });
  const assumptions = [
    `all members of \`${name}\` are up, and its clients use the default write concern; \`rs.conf()\` shows neither`,
    ...(tag ? [`the members' tags name the zones of \`${name}\``] : []),
  ];
  return { clusters: [cluster], statements: [...delayed, ...assumptions.map((text) => assumedAt(at, text))] };
}
