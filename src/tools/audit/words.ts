import { enumerated, formatDuration, roundTo } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Statement } from '../../findings/statement.ts';
import { copiesOf, entryOf, settingFor, stopsOf, votersOf } from './catalogue.ts';
import type { Cluster, Member, Proviso, SurvivedLoss } from './cluster.ts';
import type { Judge, Verdict } from './judge.ts';

/** What a loss stops, with the replica sets that it affects if there are others. */
export function stoppedText(cluster: Cluster, { affected }: Pick<Verdict, 'affected'>): string {
  const names = [...new Set(affected.map(({ name }) => name))];
  const isAll = affected.length === (cluster.replicaSets?.length ?? 0) && affected.every(({ members }) => !members);
  return isAll || names.length === 0 ? stopsOf(cluster) : `${stopsOf(cluster)} (${enumerated(names)})`;
}

/** The members that can become primary, if priorities exclude any. Counting members then doesn't explain an outage. */
export function electable({ members, settings }: Cluster): readonly Member[] | undefined {
  const priorities = settings?.priority?.value;
  if (typeof priorities !== 'object' || !priorities.includes(0)) return undefined;
  return members.filter(({ roles }) => !roles?.includes('arbiter')).filter((_, index) => priorities[index] !== 0);
}

/** Why a loss stops a cluster, such as `2 of 3 copies must be up`. */
export function neededText(cluster: Cluster, verdict: Verdict, judge: Judge): string {
  if (cluster.product === null) return 'no other is left';
  if (judge.gapsOf(cluster).length > 0) return 'too few are left';
  const entry = entryOf(cluster);
  if (verdict.reason !== null && electable(cluster)) return verdict.reason;
  const isUniform = entry?.votes || new Set(cluster.members.map(({ roles }) => String(roles))).size === 1;
  if ((!isUniform || entry?.assignment) && verdict.reason !== null) return verdict.reason;
  const { copies, needs } = numbersOf(cluster, verdict, judge);
  if (needs === copies && copies < votersOf(cluster))
    return copies === 1
      ? 'each piece of data has only one copy'
      : `${copies === 2 ? 'both copies' : `all ${copies} copies`} of the data must be up`;
  return `${needs} ${copies < votersOf(cluster) ? `of ${copies} copies ` : ''}must be up`;
}

export function numbersOf(
  cluster: Cluster,
  { affected: [set] }: Pick<Verdict, 'affected'>,
  judge: Judge,
): { copies: number; needs: number } {
  const copies = copiesOf(cluster, set);
  return { copies, needs: copies - Math.max(0, judge.tolerance(set ? { ...cluster, replicaSets: [set] } : cluster)) };
}

/** Whether it is known which members hold which data, so that a loss stops the cluster for certain. */
export function isCertain(cluster: Cluster, { affected }: Verdict): boolean {
  if (entryOf(cluster)?.assignment) return settingFor('assignment', cluster) !== undefined;
  const isKnown = (set?: Verdict['affected'][number]): boolean => set?.members !== undefined || copiesOf(cluster, set) >= votersOf(cluster);
  return affected.length === 0 ? isKnown() : affected.some(isKnown);
}

/** The keys of a finding that say what happens to which cluster. */
export function consequence(
  { name }: Cluster,
  { outcomes }: Pick<Verdict, 'outcomes'>,
): Pick<Finding, 'deployment' | 'outcome' | 'outcomes'> {
  return { deployment: name, outcome: 'stops', outcomes: ['stops', ...outcomes.filter((outcome) => outcome !== 'stops')] };
}

/** The assumption about unread settings. The terminal shortens a long list of them. */
export function unreadTexts(name: string, unread: readonly string[]): Pick<Statement, 'text' | 'briefText'> {
  const lead = `the settings that dsys doesn't interpret are harmless to \`${name}\``;
  const text = `${lead}: ${enumerated(unread, unread.length)}`;
  return unread.length > 6 ? { text, briefText: `${lead}: ${enumerated(unread)} (\`--verbose\` lists all)` } : { text };
}

export function withFewUnread(statement: Statement): Statement {
  return { ...statement, text: statement.briefText ?? statement.text };
}

/** The pause of a failover, which is an estimate. */
export function pauseText(time: number): string {
  return `for up to ${formatDuration(roundTo(time, 3))} after a failure`;
}

/** The faults that a cluster survives, as a list. */
export function inWords(faults: readonly string[]): string {
  const [last = '', ...others] = faults.toReversed();
  if (others.length === 0) return last;
  return `${others.reverse().join(', ')}${others.length > 1 ? ',' : ''} and ${last}`;
}

/** The claims about losing a machine and a zone. Null stands for a loss that the cluster may not survive. */
export function survivedPlaces(machine: Proviso | null, zone: Proviso | null): readonly SurvivedLoss[] {
  if (JSON.stringify(machine) === JSON.stringify(zone)) return survivedLoss(['machine', 'zone'], machine);
  return [...survivedLoss(['machine'], machine), ...survivedLoss(['zone'], zone)];
}

export function survivedLoss(failures: SurvivedLoss['failures'], proviso: Proviso | null): SurvivedLoss[] {
  if (proviso === null) return [];
  const text = `the loss of any one ${failures.join(' or ')}`;
  if (proviso === 'always') return [{ failures, text }];
  if ('placed' in proviso) return [{ failures, text: `${text} with the current placement of its ${proviso.placed}`, isPlaced: true }];
  const { kind, least } = proviso;
  const condition = `its pods can run ${kind === 'machine' ? 'on' : 'in'} at least ${least} ${kind}s`;
  return [{ failures, text: `${text}${failures.length > 1 ? ', provided that' : ' if'} ${condition}`, leastPlaces: least }];
}
