import type { Span } from '../../../base/source.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Judge } from '../judge.ts';
import { signerFindings, signerGaps } from '../signers/check.ts';
import { sizeFindings } from '../size.ts';
import { type AuditStatement, assumedAt, clause, doubtAt, explained, statementAt, uncheckedAt } from '../statements.ts';
import type { Application } from './application.ts';
import { applicationsOf } from './application.ts';
import { applicationText, importLines } from './application-text.ts';
import type { UnknownName } from './edges.ts';
import { dependenciesOf } from './edges.ts';
import type { ObservedCall } from './observed.ts';
import type { Edge, Part, Topology } from './topology.ts';
import { acceptanceOf, isAuxiliary } from './topology.ts';

/* Asks the engine which single pods or containers stop an application. Edges may be missing, so nothing is ever said to survive. */

export interface CheckedApplication extends Application {
  /** The parts of which it can't lose one member. Null if there is no answer. */
  readonly singlePoints: readonly Part[] | null;
}

export interface CheckedTopology {
  readonly applications: readonly CheckedApplication[];
  readonly edges: readonly Edge[];
  readonly findings: readonly Finding[];
  readonly statements: readonly AuditStatement[];
}

export const singlePointsCode = 'DS6012';
/** Each single point of failure takes a search of the whole application. */
const maxParts = 300;

export function checkTopology(topology: Topology, calls: readonly ObservedCall[], judge: Judge): CheckedTopology {
  const { edges, unknown } = dependenciesOf(topology, calls);
  const applications = applicationsOf(topology, edges).map((each) => ({ ...each, singlePoints: singlePointsOf(each, judge) }));
  const reached = new Set(applications.flatMap((each) => [...each.entries, ...each.edges.map(({ to }) => to)]));
  const stores = applications.length === 0 ? [] : topology.parts.filter((part) => part.isStore && !reached.has(part) && !isAuxiliary(part));
  const unreached = stores
    .slice(0, 1)
    .map(({ at }) =>
      assumed(
        `no request needs the data in ${namesOf(stores)}, to which no address leads; otherwise, add \`dsys-needs\` to the caller`,
        at,
      ),
    );
  const clusters = topology.parts.flatMap((part) => part.clusters);
  // Only the clusters of pods get an assessment of their own.
  const doubts = (topology.unit === 'container' ? clusters : []).flatMap(({ name, at, doubts = [] }) =>
    doubts.map((doubt) => doubtAt(at, explained(name, `whether \`${name}\` survives a failure, because `, doubt))),
  );
  return {
    applications,
    edges,
    findings: [...applications.flatMap((each) => findingsOf(each, judge)), ...signerFindings(clusters)],
    statements: [...applications.flatMap(premisesOf), ...unreached, ...unknownStatements(unknown), ...signerGaps(clusters), ...doubts],
  };
}

function singlePointsOf(application: Application, judge: Judge): readonly Part[] | null {
  if (application.needed.size > maxParts) return null;
  const { products, text, nodes } = applicationText(application, judge);
  const parts = [...application.needed.keys()];
  const fatal = judge.fatalGroups(
    [...importLines(products), text].join('\n'),
    parts.map((part) => nodes.get(part) ?? []),
  );
  return fatal && parts.filter((_, index) => fatal[index]);
}

function namesOf(parts: readonly Part[]): string {
  return listed(parts.map(({ name }) => name));
}

/** Whether a finding about a cluster's size only says that it is a single point of failure. */
export function lacksSpare({ code, severity }: Finding): boolean {
  return code === 'DS6002' && severity === 'warning';
}

export function singlePointText(part: Part, application: string, verb: string = 'is a'): string {
  return `\`${part.name}\` ${verb} single point of failure${part.name === application ? '' : ` of \`${application}\``}`;
}

function findingsOf({ name, unit, entries, needed, singlePoints }: CheckedApplication, judge: Judge): readonly Finding[] {
  const open = (singlePoints ?? [])
    .filter((part) => acceptanceOf(part) === undefined)
    .sort((a, b) => Number(b.isStore) - Number(a.isStore));
  if (open.length === 0) return [];
  const [stores, others] = [open.filter(({ isStore }) => isStore), open.filter(({ isStore }) => !isStore)];
  const labels = open.map((part) => {
    const edge = needed.get(part);
    return edge ? { span: edge.at, message: edgeText(edge) } : { span: part.at, message: `\`${part.name}\` is an entry point` };
  });
  const causesOf = ({ clusters }: Part): readonly Finding[] =>
    unit === 'pod' ? clusters.flatMap((cluster) => sizeFindings(cluster, judge)).filter(lacksSpare) : [];
  const adviceFor = (part: Part): string | undefined =>
    part.clusters[0]?.isUnreplicated && !part.clusters[0].signers ? undefined : (causesOf(part)[0]?.help ?? part.clusters[0]?.help?.size);
  const notes = open.flatMap(causesOf).flatMap(({ numbers, message }) => (numbers?.members === 1 ? [] : message));
  const bound = others.filter(({ holdsPort }) => holdsPort);
  const mark = unit === 'pod' ? 'annotation' : 'label';
  const help = [
    ...[...Map.groupBy(stores, adviceFor)].map(([advice, same]) =>
      advice
        ? `For ${namesOf(same)}: ${advice}`
        : `Set up replication and failover for ${namesOf(same)}; more ${unit}s alone don't share data.`,
    ),
    ...(others.length > 0
      ? [`Run a second ${unit} of ${stores.length > 0 ? 'each other workload' : namesOf(others)}, if it keeps no data and no signing key.`]
      : []),
    ...(bound.length > 0 ? [`Only one container can bind a port of the host, so first give ${namesOf(bound)} a range of ports.`] : []),
    ...(open.some((part) => needed.get(part))
      ? [`If a caller works without one, give the caller the ${mark} \`dsys-prefers: NAME\`.`]
      : []),
    `To accept the risk, give the workload the ${mark} \`dsys-accept: "stops: REASON"\`.`,
  ];
  return [
    {
      code: singlePointsCode,
      severity: 'warning',
      span: entries[0].at,
      message:
        open.length === 1 && open[0]?.name === name
          ? `${singlePointText(open[0], name)}.`
          : `\`${name}\` has ${counted(open.length, 'single point of failure', 'single points of failure')}: ${namesOf(open)}.`,
      outcome: 'stops',
      outcomes: ['stops'],
      labels,
      ...(notes.length > 0 && { notes }),
      why: `Losing one ${unit} stops at least the requests that need it.`,
      help: help.join(' '),
      numbers: { singlePoints: open.length },
    },
  ];
}

export function edgeText({ from, to, key, isOptional }: Edge): string {
  return `\`${from.name}\` ${isOptional ? 'can do without' : 'needs'} \`${to.name}\` (${key})`;
}

/** What is only inferred doesn't fail `--strict`, but it keeps a report from ending with "no problems". */
function assumed(text: string, span: Span): AuditStatement {
  return { ...assumedAt(span, text), lacksVerdict: true };
}

function premisesOf({ name, entries, areEntriesGuessed, needed, singlePoints }: CheckedApplication): readonly AuditStatement[] {
  const [{ at }] = entries;
  if (singlePoints === null) {
    const text = `whether \`${name}\` has a single point of failure, because dsys couldn't check its ${needed.size} workloads together`;
    return [uncheckedAt(at, clause('too-many-workloads', [name], text))];
  }
  const found = singlePoints.length === 0 ? ', among which dsys found no single point of failure' : '';
  return [
    assumed(
      `\`${name}\` needs only the ${counted(needed.size, 'workload')} that its files show${found}; addresses built into images are invisible`,
      at,
    ),
    ...(areEntriesGuessed
      ? [assumed(`requests enter at ${namesOf(entries)}, although nothing is exposed; correct that with \`dsys-entry\``, at)]
      : []),
    ...singlePoints
      .filter(acceptanceOf)
      .map((part) =>
        statementAt(part.at, 'risk', clause('single-point', [part.name, name], singlePointText(part, name)), acceptanceOf(part)),
      ),
  ];
}

function unknownStatements(unknown: readonly UnknownName[]): readonly AuditStatement[] {
  return [...Map.groupBy(unknown, ({ kind }) => kind)].map(([kind, same]): AuditStatement => {
    const names = [...new Set(same.map(({ name }) => name))];
    const users = [...new Set(same.flatMap(({ user }) => user ?? []))].map(({ name }) => name);
    const { at } = same[0] as UnknownName;
    if (kind === 'address') return assumed(`the hosts outside the input stay up: ${listed(names)}, used by ${listed(users)}`, at);
    const place = kind === 'observed' ? 'the service graph' : `the annotations of ${listed(users)}`;
    const text = `the dependencies on ${listed(names)} in ${place}, because no workload has such a name`;
    return uncheckedAt(at, clause(`unknown-workloads ${kind}`, kind === 'observed' ? names : [...names, ...users], text));
  });
}
