import * as z from 'zod';
import { dig, isScalar, maxPods, textOf } from './values.ts';

/*
 * The fields of Kubernetes objects that the audit reads, with their types. Other fields and other kinds aren't validated. Where a Helm
 * chart has no value it writes null, `""`, `{}` or `[]`, whatever the field's type is, so all of these are accepted as empty.
 */

type Schema = z.ZodType;

export function isEmpty(value: unknown): boolean {
  return value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0);
}

function emptyOr(schema: Schema): Schema {
  return z.preprocess((value) => (isEmpty(value) ? undefined : value), schema.optional()).optional();
}

function scalar(expected: string, accepts: (text: string) => boolean): Schema {
  return z.custom((value) => isScalar(value) && accepts(String(value)), { error: expected });
}

/** YAML reads `version: 3` as a number and `enabled: true` as a Boolean, although they are meant as text. */
const object = (shape: Readonly<Record<string, Schema>>): Schema => z.object(shape, { error: 'a mapping' });
const mapping = (shape: Readonly<Record<string, Schema>>): Schema => emptyOr(object(shape));
const list = (item: Schema): Schema => emptyOr(z.array(item, { error: 'a list' }));
const oneOf = (...words: readonly string[]): Schema => scalar(`one of ${words.join(', ')}`, (word) => words.includes(word));

const requiredText = scalar('a text', () => true);
const text = emptyOr(requiredText);
const count = emptyOr(scalar(`a whole number from 0 to ${maxPods}`, (digits) => /^\d+$/.test(digits) && Number(digits) <= maxPods));
const countOrPercent = emptyOr(scalar('a whole number or a percentage such as 50%', (value) => /^\d+$|^\d+(\.\d+)?%$/.test(value)));
const labels = emptyOr(z.record(z.string(), text, { error: 'a mapping' }));
const annotations = emptyOr(z.record(z.string(), z.unknown(), { error: 'a mapping' }));
const metadata = mapping({ name: text, namespace: text, labels, annotations });

function expressions(...moreOperators: readonly string[]): Schema {
  return list(
    object({ key: requiredText, operator: oneOf('In', 'NotIn', 'Exists', 'DoesNotExist', ...moreOperators), values: list(text) }),
  );
}

const selector = mapping({ matchLabels: labels, matchExpressions: expressions() });

const podSpec = mapping({
  containers: list(mapping({ image: text })),
  nodeSelector: labels,
  affinity: mapping({
    nodeAffinity: mapping({
      requiredDuringSchedulingIgnoredDuringExecution: mapping({
        nodeSelectorTerms: list(mapping({ matchExpressions: expressions('Gt', 'Lt') })),
      }),
    }),
    podAntiAffinity: mapping({
      requiredDuringSchedulingIgnoredDuringExecution: list(object({ topologyKey: text, labelSelector: selector })),
    }),
  }),
  topologySpreadConstraints: list(
    object({
      topologyKey: text,
      labelSelector: selector,
      whenUnsatisfiable: emptyOr(oneOf('DoNotSchedule', 'ScheduleAnyway')),
      maxSkew: count,
      minDomains: count,
    }),
  ),
});

const workload = object({
  metadata,
  spec: mapping({ replicas: count, selector, template: mapping({ metadata: mapping({ labels }), spec: podSpec }) }),
});

const strimziPods = { replicas: count, template: mapping({ podDisruptionBudget: mapping({ maxUnavailable: count }) }) };

const schemas: ReadonlyMap<string, Schema> = new Map(
  Object.entries({
    StatefulSet: workload,
    Deployment: workload,
    ReplicaSet: workload,
    PodDisruptionBudget: object({ metadata, spec: mapping({ selector, minAvailable: countOrPercent, maxUnavailable: countOrPercent }) }),
    HorizontalPodAutoscaler: object({
      metadata,
      spec: mapping({ scaleTargetRef: mapping({ kind: text, name: text }), minReplicas: count, maxReplicas: count }),
    }),
    Node: object({ metadata }),
    Pod: object({
      metadata,
      spec: mapping({ nodeName: text }),
      status: mapping({ phase: text, conditions: list(mapping({ type: text, status: text })) }),
    }),
    Kafka: object({
      metadata,
      spec: mapping({
        kafka: mapping({ ...strimziPods, config: mapping({ 'min.insync.replicas': count, 'default.replication.factor': count }) }),
        zookeeper: mapping(strimziPods),
      }),
    }),
    KafkaNodePool: object({
      metadata,
      spec: mapping({ replicas: count, roles: z.union([list(text), text], { error: 'a list' }).optional() }),
    }),
    K8ssandraCluster: object({
      metadata,
      spec: mapping({
        cassandra: mapping({ datacenters: list(mapping({ metadata: mapping({ name: text }), size: count, racks: list(z.unknown()) })) }),
      }),
    }),
  }),
);

const folded = (kind: string): string => kind.normalize('NFKC').toLowerCase().replace(/[\s.]/g, '');
const kindsByFoldedName: ReadonlyMap<string, string> = new Map([...schemas.keys()].map((kind) => [folded(kind), kind]));

/** All kinds of the API groups that hold workloads and disruption budgets. Custom resources can't be added to these groups. */
const builtInKinds: ReadonlyMap<string, readonly string[]> = new Map([
  ['apps', ['ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet']],
  ['policy', ['Eviction', 'PodDisruptionBudget', 'PodSecurityPolicy']],
]);

/** A field of the wrong type. */
export interface InvalidField {
  readonly path: readonly (string | number)[];
  /** For example `a list`. */
  readonly expected: string;
}

/** Whether an object is a Kafka cluster of Strimzi. Other operators use the same kind with other fields. */
function isStrimziKafka(kind: string, apiVersion: unknown): boolean {
  return kind === 'Kafka' && typeof apiVersion === 'string' && apiVersion.startsWith('kafka.strimzi.io/');
}

/** The first invalid field of an object; null if there is none, or if the audit doesn't read objects of this kind. */
export function invalidField(kind: string, value: Readonly<Record<string, unknown>>): InvalidField | null {
  // A misspelled kind would be skipped, and the audit would find no problems.
  const meant = value.apiVersion === undefined ? undefined : kindsByFoldedName.get(folded(kind));
  if (meant !== undefined && meant !== kind) return { path: ['kind'], expected: `spelled \`${meant}\`` };
  const builtIn = builtInKinds.get(textOf(value.apiVersion).replace(/\/v\d.*/, ''));
  if (builtIn && !builtIn.includes(kind.replace(/List$/, '')) && kind !== 'List' && !schemas.has(kind)) {
    return { path: ['kind'], expected: `a kind of \`${textOf(value.apiVersion)}\` (${builtIn.join(', ')})` };
  }
  // The API server has validated the pods that it lists, and there can be thousands.
  if (kind === 'Pod' && typeof dig(value, 'metadata', 'uid') === 'string') return null;
  if (kind === 'Kafka' && !isStrimziKafka(kind, value.apiVersion)) return null;
  const [issue] = schemas.get(kind)?.safeParse(value).error?.issues ?? [];
  return issue ? { path: issue.path as (string | number)[], expected: issue.message } : null;
}
