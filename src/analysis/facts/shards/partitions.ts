import { BoundedMemo, Memo, WeakMemo } from '../../../base/memo.ts';
import { questions } from '../../../language/model/builtins/questions.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import { zonesAround } from '../../../language/model/placement.ts';
import { onReplicas } from '../../../language/model/shards/partition.ts';
import { PlacementRule } from '../../../language/model/shards/placement-rule.ts';
import type { Sharding } from '../../../language/model/shards/sharding.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { allowedClasses, assignedClasses, type ReplicaClass, Symmetry } from '../../../theory/quorums/replica-classes.ts';
import type { Facts } from '../facts.ts';
import { mentioned, withDependencies } from '../mentions.ts';
import { labelsOf } from './labels.ts';

/** A class of replica sets, with the facts about one partition that stands for all of them. */
export interface PartitionClass extends ReplicaClass {
  readonly facts: Facts;
}

/** The sharding of a deployment that stands for many partitions. Undefined for a single partition and without `shards`. */
export function shardingOf({ sharding }: Deployment): Sharding | undefined {
  return sharding?.isSingle ? undefined : sharding;
}

// A trial of a fix can move nodes and keep the sharding, so a rule is only valid for the nodes that it was made for.
const rules = new WeakMemo<Sharding, { readonly nodes: System['nodes']; readonly rule: PlacementRule }>();

export function placementRule({ nodes, zones }: System, sharding: Sharding): PlacementRule {
  return rules.get(
    sharding,
    () => ({ nodes, rule: new PlacementRule(sharding, zonesAround(nodes, zones)) }),
    (cached) => cached.nodes === nodes,
  ).rule;
}

/** A replica set that differs from `sharding.replicas`, or null if all partitions are on the same nodes. */
export function otherReplicas(system: System, sharding: Sharding): readonly number[] | null {
  const text = sharding.replicas.join();
  const rule = placementRule(system, sharding);
  return (sharding.assignment ?? [rule.example('last'), rule.example('first')]).find((set) => set.join() !== text) ?? null;
}

/** Questions whose answers depend only on which nodes can fail, and on which are linked. */
const aboutFaults: ReadonlySet<string> = new Set([
  ...['available', 'intersect', 'masking', 'overlap', 'resilience', 'splitting', 'q2', 'q3', 'q4', 'longest_pause', 'largest_skew'],
  ...['keeps_disks', 'keeps_writes', 'keeps_data', 'keeps_last', 'latest_up', 'fail_only_with', 'can_restart', 'quorum_delay'],
  ...['can_lose', 'can_forget', 'can_disturb'],
]);

/** The names that measure the speed or the links of the members. */
const aboutSpeed: readonly string[] = [
  'slow_delay',
  'slow_cpu',
  'slow_utilisation',
  'utilisation',
  'handling_time',
  'message_loss',
  'message_duplication',
];

/** How a condition depends on the replica set: not at all, through faults alone, or through times and probabilities too. */
type Dependence = 'none' | 'faults' | 'quantities';

function dependenceOf({ system, deployment, model }: Facts, condition: Expression): Dependence {
  const sharding = shardingOf(deployment);
  const protocol = system.protocols[deployment.protocol];
  if (sharding === undefined || protocol === undefined) return 'none';
  const { constants, asksForQuantities, readsSpeed, asksForDelay } = readings.get(withDependencies(protocol, condition), readingOf);
  if (sharding.name !== null && !constants.has(sharding.name)) return 'none';
  if (asksForQuantities) return 'quantities';
  if (sharding.name !== null) return 'faults';
  const hasSlowQuorums = asksForDelay && model?.budgets.some(({ kind }) => kind === 'timing');
  return hasSlowQuorums || readsSpeed ? 'quantities' : 'faults';
}

/** What a condition reads, through its definitions too. */
interface Reading {
  readonly constants: ReadonlySet<string>;
  readonly asksForQuantities: boolean;
  readonly asksForDelay: boolean;
  readonly readsSpeed: boolean;
}

const readings = new WeakMemo<readonly unknown[], Reading>();

function readingOf(code: readonly unknown[]): Reading {
  const [asked, names] = [mentioned(code, 'intrinsic'), mentioned(code, 'given')];
  return {
    constants: mentioned(code, 'constant'),
    asksForQuantities: [...asked].some((name) => Object.hasOwn(questions, name) && !aboutFaults.has(name)),
    asksForDelay: asked.has('quorum_delay'),
    readsSpeed: aboutSpeed.some((name) => names.has(name)),
  };
}

/** Whether a condition can have different values for different partitions of the deployment. */
export function dependsOnPlacement(facts: Facts, condition: Expression): boolean {
  return dependenceOf(facts, condition) !== 'none';
}

/**
 * One partition for each class of replica sets that the condition can tell apart under the fault model, the largest
 * share first. If the condition doesn't depend on the placement, the deployment itself stands for all. Throws OutOfWork.
 */
export function partitionsOf(facts: Facts, condition: Expression): readonly PartitionClass[] {
  const dependence = dependenceOf(facts, condition);
  if (dependence === 'none') return [{ replicas: facts.deployment.sharding?.replicas ?? [], share: 1, facts }];
  return partitionClasses(facts, dependence);
}

/** One partition for each class of replica sets that the faults can tell apart. Throws OutOfWork. */
export function everyPartition(facts: Facts): readonly Facts[] {
  return shardingOf(facts.deployment) ? partitionClasses(facts, 'faults').map((each) => each.facts) : [facts];
}

const ofFacts = new WeakMemo<Facts, Memo<readonly PartitionClass[]>>();
const ofRule = new WeakMemo<PlacementRule, BoundedMemo<readonly ReplicaClass[]>>();

function partitionClasses(facts: Facts, dependence: Dependence): readonly PartitionClass[] {
  const sharding = facts.deployment.sharding as Sharding;
  return ofFacts
    .get(facts, () => new Memo())
    .get(dependence, () => {
      const symmetry = new Symmetry(labelsOf(facts, dependence === 'quantities'));
      const rule = placementRule(facts.system, sharding);
      const classes = ofRule
        .get(rule, () => new BoundedMemo())
        .get(symmetry.content, facts.work(), (work) =>
          sharding.assignment === null ? allowedClasses(rule, symmetry, work) : assignedClasses(sharding.assignment, symmetry, work),
        );
      return classes.map((each) => ({ ...each, facts: partitionOn(facts, each.replicas) }));
    });
}

const partitions = new WeakMemo<Deployment, { readonly system: System; readonly known: Memo<Deployment> }>();

/** The facts about the partition that has this replica set. */
export function partitionOn(facts: Facts, replicas: readonly number[]): Facts {
  return facts.about(partitionOf(facts.system, facts.deployment, replicas));
}

/** The deployment of the partition that has this replica set. */
export function partitionOf(system: System, deployment: Deployment, replicas: readonly number[]): Deployment {
  const { known } = partitions.get(
    deployment,
    () => ({ system, known: new Memo() }),
    (cached) => cached.system === system,
  );
  return known.get(replicas.join(), () =>
    onReplicas(deployment, replicas, {
      protocol: system.protocols[deployment.protocol] as ProtocolCode,
      environment: systemEnvironment(system),
      delay: deployment.delay ?? system.timing.delay,
      deployments: system.deployments,
    }),
  );
}
