import { uniqueBy } from '../../../base/unique-by.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Cluster, Member, ReplicaSet, Settings } from '../cluster.ts';
import { type AuditStatement, assumedAt, clause, statementAt, uncheckedAt } from '../statements.ts';
import { type Brokers, brokersOf, brokersPattern } from './kafka-brokers.ts';
import { errorAt, incomplete, type Line, type Listing, linesOf } from './listing.ts';

interface Topic {
  readonly name: string;
  readonly line: Line;
  readonly count: number;
  readonly minInSync: number | undefined;
  readonly isUnclean: boolean;
  readonly partitions: Partition[];
}

interface Partition {
  readonly line: Line;
  /** The IDs of its brokers, in ascending order. */
  readonly replicas: readonly number[];
  /** A partition without a leader has none. */
  readonly inSync: readonly number[];
}

const name = 'kafka';

export const kafkaListing: Listing = {
  command: 'kafka-topics --describe',
  isIn: (text) => new RegExp(`^[ \\t]*(?:Topic: ?\\S+\\s+(?:TopicId|PartitionCount|Partition):|${brokersPattern.source})`, 'm').test(text),
  isShared: true,
  read(files) {
    const texts = files.map(linesOf);
    const brokers = brokersOf(texts);
    const topics = topicsOf(texts);
    const [first] = topics;
    if (!first) {
      const gap = clause(
        'missing-topics',
        [],
        "Kafka, because its topics are missing; add the output of `kafka-topics --describe` to the brokers' list",
      );
      return { clusters: [], statements: files.map(({ uri }) => uncheckedAt({ uri, start: 0, end: 0 }, gap)) };
    }
    const members = membersOf(topics, brokers);
    const positions = new Map([...members.keys()].map((id, index) => [id, index]));
    const cluster: Cluster = {
      name,
      at: first.line.at,
      product: 'Kafka',
      externalRoles: ['controller'],
      members: [...members.values()],
      replicaSets: topics.flatMap((topic) => replicaSetsOf(topic, positions)),
      details: { topics: topics.map(detailsOf) },
      help: {
        machine: 'Move the replicas to brokers on different machines with `kafka-reassign-partitions`.',
        zone: 'Spread the replicas of each partition over three racks with `kafka-reassign-partitions`.',
        down: 'Wait until all replicas are in sync before you restart or remove another broker.',
      },
    };
    return { clusters: [cluster], statements: statementsOf(cluster, topics, brokers) };
  },
};

/** A topic that was deleted and created again has another `TopicId`. */
function detailsOf({ name, line }: Topic): object {
  const pairs = line.text.matchAll(/[\s:,](TopicId|PartitionCount|[\w.]+(?==))(?:: ?|=)(\S*?)(?=,[\w.]+=|\s|$)/g);
  return { ...Object.fromEntries([...pairs].map(([, key, value]) => [key, value])), name };
}

function statementsOf({ at, members }: Cluster, topics: readonly Topic[], brokers: Brokers): readonly AuditStatement[] {
  const namesOf = (chosen: (topic: Topic) => boolean): readonly string[] => topics.filter(chosen).map((topic) => topic.name);
  const unset = namesOf(({ minInSync }) => minInSync === undefined);
  const lagging = namesOf(({ partitions }) => partitions.some(({ replicas, inSync }) => inSync.length < replicas.length));
  const statements = [
    uncheckedAt(
      at,
      clause('unlisted-controllers', [name], `the controllers or ZooKeeper servers of \`${name}\`, which \`kafka-topics\` doesn't show`),
    ),
    assumedAt(at, `the producers of \`${name}\` use \`acks=all\``),
  ];
  if (brokers.byId.size === 0) {
    statements.push(
      uncheckedAt(at, clause('unlisted-racks', [name], `the racks of \`${name}\`; add the output of \`kafka-broker-api-versions\``)),
    );
  }
  if (members.some(({ zone }) => zone !== undefined)) statements.push(assumedAt(at, `each rack of \`${name}\` is a zone`));
  if (unset.length > 0) statements.push(assumedAt(at, `\`min.insync.replicas\` has its default of 1 for ${listed(unset)}`));
  const moving = namesOf(({ partitions }) => partitions.some(({ line }) => /Removing Replicas: \d/.test(line.text)));
  if (moving.length > 0)
    statements.push(
      uncheckedAt(at, clause('reassignment', [name, ...moving], `what \`${name}\` survives after the reassignment of ${listed(moving)}`)),
    );
  if (lagging.length > 0)
    statements.push(statementAt(at, 'risk', clause('out-of-sync', lagging, `some replicas of ${listed(lagging)} are out of sync`)));
  return statements;
}

/** The brokers that hold replicas, by their IDs. */
function membersOf(topics: readonly Topic[], { byId, isComplete }: Brokers): ReadonlyMap<number, Member> {
  const mentions = new Map<number, Line>();
  const inSync = new Set<number>();
  for (const partition of topics.flatMap(({ partitions }) => partitions)) {
    for (const id of partition.replicas) if (!mentions.has(id)) mentions.set(id, partition.line);
    for (const id of partition.inSync) inSync.add(id);
  }
  const entries = [...mentions].sort(([a], [b]) => a - b);
  return new Map(
    entries.map(([id, line]) => {
      const broker = byId.get(id);
      const isMissing = isComplete && !broker;
      if (isMissing && inSync.has(id))
        throw errorAt(line, `broker ${id} is in sync here, but the brokers' list lacks it; is that list cut off?`);
      const isDown = isMissing || broker?.isFenced === true;
      return [id, { name: `broker ${id}`, at: (broker?.line ?? line).at, machine: broker?.machine, zone: broker?.rack, isDown }];
    }),
  );
}

function replicaSetsOf(topic: Topic, positions: ReadonlyMap<number, number>): readonly ReplicaSet[] {
  const indices = (ids: readonly number[]): readonly number[] => ids.map((id) => positions.get(id) as number);
  const { at } = topic.line;
  return uniqueBy(topic.partitions, ({ replicas, inSync }) => `${replicas} ${inSync}`).map(({ line, replicas, inSync }) => {
    const settings: Settings = {
      replication_factor: { value: replicas.length, spelled: 'ReplicationFactor', at },
      min_insync_replicas: { value: topic.minInSync ?? 1, spelled: 'min.insync.replicas', ...(topic.minInSync !== undefined && { at }) },
      unclean_leader_election_enable: { value: topic.isUnclean },
    };
    const stale = indices(replicas.filter((id) => !inSync.includes(id)));
    const leaderless = inSync.length === 0 ? `partition ${/\sPartition: ?(\d*)/.exec(line.text)?.[1]}` : undefined;
    return { name: `topic \`${topic.name}\``, at: line.at, settings, members: indices(replicas), stale, leaderless };
  });
}

function topicsOf(files: readonly (readonly Line[])[]): readonly Topic[] {
  const topics = new Map<string, Topic>();
  for (const line of files.flat()) {
    if (!line.text.startsWith('Topic:')) continue;
    const topicName = /^Topic: ?(\S+)/.exec(line.text)?.[1] ?? '';
    const topic = topics.get(topicName);
    if (/\sPartition:/.test(line.text)) {
      if (!topic) throw errorAt(line, `the line with the settings of \`${topicName}\` is missing; describe the topics without a filter`);
      // Newer versions print more columns after the in-sync replicas.
      if (topic.partitions[0]?.line.text.includes('Elr:') && !line.text.includes('Elr:')) throw incomplete(line, "this partition's line");
      topic.partitions.push(partitionOf(line));
      continue;
    }
    const count = /\sPartitionCount: ?(\d+)\s+ReplicationFactor: ?\d+\s+Configs:/.exec(line.text)?.[1];
    if (count === undefined) throw incomplete(line, 'this line');
    if (topic) throw errorAt(line, `topic \`${topicName}\` is listed twice; audit one Kafka cluster at a time`);
    const minInSync = /[\s:,]min\.insync\.replicas=(\d+)/.exec(line.text)?.[1];
    topics.set(topicName, {
      name: topicName,
      line,
      count: Number(count),
      minInSync: minInSync === undefined ? undefined : Number(minInSync),
      isUnclean: /[\s:,]unclean\.leader\.election\.enable=true/i.test(line.text),
      partitions: [],
    });
  }
  for (const { name: own, line, count, partitions } of topics.values()) {
    if (partitions.length === count) continue;
    throw errorAt(line, `topic \`${own}\` has ${counted(count, 'partition')}, but the output lists ${partitions.length}; is it cut off?`);
  }
  return [...topics.values()];
}

function partitionOf(line: Line): Partition {
  const fields = /\sLeader: (none|-?\d+)\s+Replicas: (\d+(?:,\d+)*)\s+Isr:(?: (\d+(?:,\d+)*))?(?:\s|$)/.exec(line.text);
  if (!fields) throw incomplete(line, "this partition's line");
  const [, leader = '', assigned, isr] = fields;
  const idsOf = (list: string | undefined): readonly number[] => (list?.split(',') ?? []).map(Number).sort((a, b) => a - b);
  const isOffline = leader === 'none' || leader === '-1';
  const inSync = isOffline ? [] : idsOf(isr);
  if (!isOffline && !inSync.includes(Number(leader))) throw incomplete(line, "this partition's line");
  // A replica that a reassignment is still filling isn't a copy yet.
  const adding = idsOf(/\sAdding Replicas: (\d+(?:,\d+)*)/.exec(line.text)?.[1]);
  return { line, replicas: idsOf(assigned).filter((id) => inSync.includes(id) || !adding.includes(id)), inSync };
}
