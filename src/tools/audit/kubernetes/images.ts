import type { CatalogueEntry } from '../catalogue.ts';

/*
 * What dsys knows about well-known images: the names of their variables, and their volumes.
 *
 * The directories for data that well-known images declare as `VOLUME`. Unless a pod mounts a volume at exactly such a path, containerd
 * puts a temporary one there, which hides that part of any volume that is mounted further up.
 */

export interface DeclaredVolume {
  /** Without the registry and tag. */
  readonly images: readonly string[];
  /** A pattern for the start of the tag, if only some versions declare it. */
  readonly tag?: RegExp;
  readonly path: string;
  /** If the image keeps its data there by default: the keys of the settings that move the data elsewhere. */
  readonly keys?: readonly string[];
}

const declaredVolumes: readonly DeclaredVolume[] = [
  { images: ['mongo'], path: '/data/db', keys: ['dbpath'] },
  { images: ['mongo'], path: '/data/configdb' },
  { images: ['postgres', 'postgis/postgis'], tag: /^(9|1[0-7])\b/, path: '/var/lib/postgresql/data', keys: ['pgdata'] },
  { images: ['postgres', 'postgis/postgis'], tag: /^(?!(9|1[0-7])\b)/, path: '/var/lib/postgresql', keys: ['pgdata'] },
  { images: ['mysql', 'mariadb'], path: '/var/lib/mysql', keys: ['datadir'] },
  { images: ['cassandra'], path: '/var/lib/cassandra', keys: ['data_file_directories'] },
  { images: ['zookeeper'], path: '/data', keys: ['zoo.data.dir', 'dataDir'] },
  { images: ['zookeeper'], path: '/datalog', keys: ['zoo.data.log.dir', 'dataLogDir'] },
  { images: ['rabbitmq'], path: '/var/lib/rabbitmq', keys: ['rabbitmq.mnesia.base'] },
  { images: ['redis'], path: '/data', keys: ['dir'] },
  { images: ['consul', 'hashicorp/consul'], path: '/consul/data', keys: ['data-dir'] },
  { images: ['vault', 'hashicorp/vault'], path: '/vault/file' },
  { images: ['confluentinc/cp-kafka', 'confluentinc/cp-server'], path: '/var/lib/kafka/data', keys: ['log.dirs'] },
  { images: ['confluentinc/cp-zookeeper'], path: '/var/lib/zookeeper/data', keys: ['dataDir', 'data_dir'] },
  { images: ['confluentinc/cp-zookeeper'], path: '/var/lib/zookeeper/log', keys: ['dataLogDir', 'data_log_dir'] },
  { images: ['apache/kafka'], path: '/var/lib/kafka/data' },
];

/** What an image declares, or null if dsys doesn't know the image. */
export function declaredBy(image: string): readonly DeclaredVolume[] | null {
  const [, name = '', tag = ''] = /^(?:.*\/library\/|library\/|docker\.io\/)?([^:@]*):?([^@]*)/.exec(image) ?? [];
  const own = declaredVolumes.filter(({ images }) => images.includes(name));
  return own.length === 0 ? null : own.filter((each) => each.tag?.test(tag) ?? true);
}

/** What the well-known images of a product declare. Other images are often built from these. */
export function usualVolumesOf(entry: CatalogueEntry | undefined): readonly DeclaredVolume[] {
  const pattern = new RegExp(`(?:^|[/-])(?:${entry?.images.join('|') || '(?!)'})$`);
  return declaredVolumes.filter(({ images }) => images.some((image) => pattern.test(image)));
}

/** How the variables start from which well-known images take the product's settings. */
const variablePrefixes: readonly (readonly [image: RegExp, prefix: RegExp])[] = [
  [/(^|\/)etcd([:@]|$)/, /^ETCD_/],
  [/(confluentinc\/cp-(kafka|server)|apache\/kafka(-native)?)([:@]|$)/, /^(KAFKA_(?!CFG_)|CLUSTER_ID$)/],
  [/bitnami(legacy)?\/kafka([:@]|$)/, /^KAFKA_(CFG_|(KRAFT_)?CLUSTER_ID$)/],
  [/confluentinc\/cp-zookeeper([:@]|$)/, /^ZOOKEEPER_/],
  [/(^|(library|bitnami(legacy)?)\/)zookeeper([:@]|$)/, /^ZOO_/],
];

/** Whether a variable for one of the product's settings lacks the prefix that the image is known to expect. */
export function hasWrongPrefix(variable: string, image: string): boolean {
  return variablePrefixes.some(([images, prefix]) => images.test(image) && !prefix.test(variable));
}
