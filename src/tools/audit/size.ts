import { counted } from '../../base/units.ts';
import type { Finding, Fix } from '../../findings/finding.ts';
import { asDeployed, catalogue, copiesOf, entryOf, settingFor, stopsOf, timingOf, votersOf, withDefaultTiming } from './catalogue.ts';
import type { Cluster, ReplicaSet } from './cluster.ts';
import { anyOf, type Judge, type Verdict } from './judge.ts';
import { consequence, neededText, numbersOf, stoppedText } from './words.ts';

/* Findings about the number of members and copies, wherever they run. */

/** With more affected topics than this, those with the same settings share a finding. */
const maxSeparateFindings = 20;

export function sizeFindings(cluster: Cluster, judge: Judge): readonly Finding[] {
  if (cluster.isUnclustered && cluster.members.length > 1) return withoutSpare(asDeployed(cluster), judge);
  if (cluster.product === null) return [];
  return [...withoutSpare(cluster, judge), ...evenNumber(cluster, judge)];
}

/** The cluster without the replica sets that no member may leave. Those have their own finding, and would hide all other answers. */
export function withSpare(cluster: Cluster, judge: Judge): Cluster {
  if (!cluster.replicaSets?.length) return cluster;
  const fragile = new Set(judge.lose(cluster, anyOf(1, cluster)).affected);
  if (fragile.size === 0) return cluster;
  const replicaSets = cluster.replicaSets.filter((set) => !fragile.has(set));
  return replicaSets.length > 0 ? { ...cluster, replicaSets } : { ...cluster, stops: stopsOf(cluster), product: null, replicaSets };
}

function withoutSpare(cluster: Cluster, judge: Judge): readonly Finding[] {
  const verdict = judge.lose(cluster, anyOf(1, cluster));
  if (!verdict.stops) return [];
  if (cluster.members.length === 1 || verdict.affected.length === 0) return [tooFew(cluster, verdict, judge)];
  const valuesOf = (set: ReplicaSet): string =>
    `${copiesOf(cluster, set)} ${settingFor('copies', cluster, set)?.value} ${settingFor('needs', cluster, set)?.value}`;
  const byName = Map.groupBy(verdict.affected, (set) => `${valuesOf(set)} ${set.name}`);
  const groups = byName.size > maxSeparateFindings ? Map.groupBy(verdict.affected, valuesOf) : byName;
  return [...groups.values()].map((sets) => tooFewCopies(cluster, sets, judge));
}

function tooFew(cluster: Cluster, verdict: Verdict, judge: Judge): Finding {
  const { members, at, countAt = at, help } = cluster;
  const always = judge.lose(cluster, []);
  const common = {
    span: countAt,
    ...consequence(cluster, verdict),
    numbers: { members: members.length, ...numbersOf(cluster, verdict, judge) },
  };
  const timing = always.stops && !judge.lose(withDefaultTiming(cluster), []).stops ? timingOf(cluster) : undefined;
  if (timing) {
    const message = `\`${cluster.name}\` can stop even with no faults: ${always.reason ?? 'its timeouts are too short'}.`;
    return { ...common, span: timing.at ?? at, code: 'DS6001', severity: 'error', message, help: 'Change its timeouts.' };
  }
  if (always.stops && members.length > 1) {
    const message = `\`${cluster.name}\` can stop even with all ${members.length} members up: ${always.reason ?? 'they are too few for its settings'}.`;
    return {
      ...common,
      code: 'DS6001',
      severity: 'error',
      message,
      help: (cluster.signers && help?.size) ?? 'Run more members, or change its settings.',
    };
  }
  const isByCopies = copiesOf(cluster) < Math.min(3, votersOf(cluster));
  const reason =
    members.length === 1
      ? 'it has only one member'
      : cluster.isUnreplicated
        ? separateReason(cluster)
        : isByCopies
          ? neededText(cluster, verdict, judge)
          : (electionReason(cluster) ?? `it has ${members.length} members, and ${neededText(cluster, verdict, judge)}`);
  const advice = isByCopies
    ? 'Raise the replication factor to 3.'
    : electionReason(cluster)
      ? 'Run 3 voting members, of which at least 2 can be elected.'
      : members.length < 3
        ? 'Run 3 members.'
        : 'Run more members, or require fewer of them.';
  return {
    ...common,
    code: isByCopies ? 'DS6004' : 'DS6002',
    severity: 'warning',
    span: (isByCopies ? settingFor('copies', cluster)?.at : undefined) ?? countAt,
    trigger: 'member',
    message: `Restarting or losing a single member can stop ${stopsOf(cluster)}: ${reason}.`,
    help: help?.size ?? advice,
  };
}

function separateReason({ members, signers, isUnclustered }: Cluster): string {
  if (signers) return 'one signer must never stand in for another';
  return `nothing sets up replication, so its ${members.length} pods are separate ${isUnclustered ? 'servers' : 'databases'}`;
}

/** Why votes or priorities leave no spare member, if they do. */
function electionReason(cluster: Cluster): string | undefined {
  const priorities = cluster.settings?.priority?.value;
  const voters = votersOf(cluster);
  if (voters < Math.min(3, cluster.members.length)) return `only ${voters} of its ${cluster.members.length} members can vote`;
  const role = catalogue.find(({ product, unelectable }) => unelectable && product === cluster.product)?.unelectable;
  if (role && cluster.members.filter(({ roles }) => !roles?.includes(role)).length === 1)
    return `all members but one are \`${role}\`, so no other can be elected`;
  const isAlone = typeof priorities === 'object' && priorities.length > 1 && priorities.filter(Boolean).length === 1;
  return isAlone ? 'only one member has a priority above 0, so no other can become primary' : undefined;
}

/** Reports replica sets with the same settings that need all their copies. */
function tooFewCopies(cluster: Cluster, sets: readonly ReplicaSet[], judge: Judge): Finding {
  const set = sets[0] as ReplicaSet;
  const entry = entryOf(cluster);
  const [factor, needs] = [settingFor('copies', cluster, set), settingFor('needs', cluster, set)];
  const copies = copiesOf(cluster, set);
  const alone = { ...cluster, replicaSets: [set] };
  const [always, verdict] = [judge.lose(alone, []), judge.lose(alone, anyOf(1, cluster))];
  const reason =
    copies === 1
      ? 'there is only one copy'
      : needs
        ? `\`${needs.spelled ?? entry?.needs}\` is ${needs.value}, and ${factor?.spelled ? `\`${factor.spelled}\` is ${factor.value}` : `there are ${copies} copies`}`
        : `all ${copies} copies must be up`;
  const ownNeeds = entry?.needs === undefined ? undefined : set.settings?.[entry.needs];
  const ownFactor = entry?.copies === undefined ? undefined : set.settings?.[entry.copies];
  const fixes: Fix[] =
    ownNeeds?.at && !cluster.isReadOnly && copies >= 3 && !always.stops
      ? [
          {
            title: `Set \`${ownNeeds.spelled ?? entry?.needs}\` to ${copies - 1}, at the cost of a higher risk of losing data`,
            edits: [{ span: ownNeeds.at, text: String(copies - 1) }],
          },
        ]
      : [];
  const stopped = stoppedText({ ...cluster, replicaSets: [] }, { affected: sets });
  const keep = `Keep 3 copies${factor?.spelled ? ` (\`${factor.spelled}\`)` : ''}${entry?.needs ? ', of which 2 must be in sync' : ''}.`;
  return {
    code: 'DS6004',
    severity: needs?.at || always.stops ? 'error' : 'warning',
    span: (always.stops ? undefined : ownNeeds?.at) ?? ownFactor?.at ?? set.at,
    ...(!always.stops && { trigger: 'member' }),
    message: always.stops
      ? `Even with all members up, nothing can serve ${stopped}: ${always.reason ?? reason}.`
      : `Each restart or loss of one member stops ${stopped}: ${reason}.`,
    ...consequence(cluster, verdict),
    ...(fixes.length > 0 ? { fixes } : { help: copies >= 3 && !always.stops ? `Require only ${copies - 1} of the copies.` : keep }),
    numbers: { copies, inSync: Number(needs?.value ?? copies), brokers: cluster.members.length },
  };
}

function evenNumber(cluster: Cluster, judge: Judge): readonly Finding[] {
  const { name, product, at, countAt = at } = cluster;
  const votes = typeof product === 'object' ? product?.needs === 'majority' && product.copies === undefined : entryOf(cluster)?.votes;
  const members = votersOf(cluster);
  if (!votes || cluster.signers || members % 2 === 1 || members === 0 || cluster.members.some(({ weight = 1 }) => weight > 1)) return [];
  const most = judge.tolerance(cluster);
  if (most !== members / 2 - 1) return [];
  return [
    {
      code: 'DS6006',
      severity: 'warning',
      span: countAt,
      message: `\`${name}\` has ${members} ${members < cluster.members.length ? 'voting ' : ''}members, but survives no more failures than it would with ${members - 1}, because a majority of ${members} is ${members - most}.`,
      deployment: name,
      help: `Run ${members + 1} members to survive ${counted(most + 1, 'failure')}${members > 2 ? `, or ${members - 1} to save one` : ''}.`,
      numbers: { members, needs: members - most },
    },
  ];
}
