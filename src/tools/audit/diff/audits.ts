import { compareValues, leastDifference } from '../../../analysis/scorecard/compare.ts';
import { lastWhere } from '../../../base/bisect.ts';
import { counted, enumerated } from '../../../base/units.ts';
import { inBoth, sides, type Versions } from '../../../base/versions.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Statement } from '../../../findings/statement.ts';
import type { Library } from '../../../language/frontend/library.ts';
import { type Change, type Effect, type LocalChange, paired, type Uncompared } from '../../../pipeline/diff/change.ts';
import { figuresOf, findingChanges, type Growth, type KnownFinding } from '../../../pipeline/diff/findings.ts';
import { eitherOf } from '../../../pipeline/diff/sentences.ts';
import { statementChanges } from '../../../pipeline/diff/statements.ts';
import type { Side } from '../../../pipeline/diff/system-match.ts';
import { singlePointsCode } from '../application/check.ts';
import { type AuditedCluster, audit } from '../audit.ts';
import { timingOf } from '../catalogue.ts';
import type { Cluster, SurvivedLoss } from '../cluster.ts';
import { composeReader } from '../compose/reader.ts';
import { anyOf, Judge } from '../judge.ts';
import { patchesIn } from '../kubernetes/kustomization.ts';
import { fatalPlaces, type PlaceKind } from '../places.ts';
import type { InputError, InputFile } from '../reader.ts';
import { pauseText } from '../words.ts';
import { newSharers, singlePointChanges } from './audit-applications.ts';
import { containerChanges } from './containers.ts';
import { editedFiles, uncomparedFile } from './edited-files.ts';
import { changedFields } from './fields.ts';
import { objectChanges } from './objects.ts';
import { resourceChanges } from './terraform.ts';

/** One version of a file that `dsys audit` may be able to read. */
export interface DataFile extends InputFile {
  /** The same for the same file in both versions. */
  readonly path: string;
}

export interface AuditChanges {
  readonly changes: Change[];
  readonly uncompared: Uncompared[];
  readonly hasEditedManifests: boolean;
  /** The URIs of the files that have no known format. */
  readonly foreign: Versions<readonly string[]>;
}

/**
 * The differences between the audits of two sets of files.
 * @param followed the objects of Flux and Argo CD whose folders are compared in their place.
 */
export function auditChanges(
  files: Versions<readonly DataFile[]>,
  library: Library,
  judge: Judge = new Judge(library),
  followed: Versions<ReadonlySet<string>> = { old: new Set(), now: new Set() },
): AuditChanges {
  const audits = inBoth(sides, (side) => audit(files[side], library, judge, { followed: followed[side] }));
  const paths = inBoth(files, (own) => new Map(own.map(({ uri, path }) => [uri, path])));
  const pathOf = ({ cluster }: AuditedCluster, side: Side): string | undefined => paths[side].get(cluster.at.uri);
  const { pairs, deleted, added } = paired(
    inBoth(audits, ({ assessed }) => assessed),
    [
      (each, side) => `${pathOf(each, side)} ${each.cluster.name} ${kindOf(each.cluster)}`,
      ({ cluster }) => `${cluster.name} ${shapeOf(cluster)}`,
      ({ cluster }) => `${cluster.name} ${kindOf(cluster)}`,
      ({ cluster }) => cluster.name,
      ({ cluster, survived }) =>
        `${shapeOf(cluster)} ${survived.map(({ failures, leastPlaces, isPlaced }) => `${failures} ${leastPlaces} ${isPlaced}`)}`,
      ({ cluster }) => shapeOf(cluster),
      (each, side) => each.cluster.product && `${pathOf(each, side)} ${kindOf(each.cluster)}`,
    ],
  );
  const ids = new Map(pairs.flatMap(({ old, now }, id) => [old, now].map((each) => [each, `${id}`] as const)));
  // Whatever can take several pods of a workload at once could also take its only pod.
  const scaledUp = new Set(pairs.filter(isScaledUp).map(({ now }) => now.cluster.name));
  // What was open about several pods isn't settled by keeping only one.
  const scaledDown = pairs.filter(({ old, now }) => isScaledUp({ old: now, now: old })).map(({ old }) => old.cluster.name);
  const scaled = new Set([...scaledUp, ...scaledDown]);
  const isCompared = ({ code, severity, outcome, deployment = '' }: Finding): boolean =>
    code !== singlePointsCode && !(scaledUp.has(deployment) && severity === 'warning' && outcome === 'stops');
  const known = (side: Side): KnownFinding[] =>
    [...audits[side].findings, ...audits[side].replaced].filter(isCompared).map((finding) => {
      const { deployment, workloads = [] } = finding;
      const isAbout = (name: string): boolean =>
        deployment === undefined ? workloads.includes(name.replace(/.*\//, '')) : name === deployment;
      const named = audits[side].assessed.filter(({ cluster }) => isAbout(cluster.name));
      const own = named.findLast(({ cluster: { at } }) => at.uri === finding.span.uri && at.start <= finding.span.start) ?? named[0];
      const cluster = own ? (ids.get(own) ?? `${side} ${own.cluster.name}`) : '';
      const subject = `${finding.code === 'DS6011' ? finding.deployment : cluster} ${finding.trigger}`;
      return { finding, level: finding.severity, subject, faults: null };
    });
  const names = inBoth(audits, ({ clusters }) => new Set(clusters.map(({ name }) => name)));
  const renames = new Set(pairs.map(({ old, now }) => `${old.cluster.name} ${now.cluster.name}`));
  const isIn = (side: Side, name: string): boolean => files[side].some(({ text, path }) => text.includes(name) || name.endsWith(path));
  const isSame = (old: string, now: string): boolean =>
    names.now.has(now) ? renames.has(`${old} ${now}`) : old === now || (!isIn('old', now) && !isIn('now', old));
  const unreadable = unreadableChanges(
    files,
    inBoth(audits, ({ errors }) => errors),
  );
  const findings = findingChanges({ old: known('old'), now: known('now') }, growthOf);
  const changes: LocalChange[] = [
    ...unreadable,
    ...singlePointChanges(inBoth(audits, ({ applications }) => applications)),
    ...containerChanges(
      inBoth(audits, ({ projects }) => projects),
      paths,
    ),
    ...pairs.flatMap((pair) => clusterChanges(pair, judge)),
    ...findings,
    ...statementChanges(
      inBoth(audits, ({ statements }) => statements.filter(mayHideHarm).flatMap((each) => withoutSubjects(each, scaled))),
      isSame,
      findings,
      // A gap isn't closed by deleting its subject.
      ({ kind, topic }) =>
        kind === 'not-checked' && (topic?.subjects.slice(0, 1) ?? []).some((name) => isIn('old', name) && !isIn('now', name)),
    ),
    ...deleted.map(({ cluster }): LocalChange => {
      return {
        effect: 'worse',
        kind: 'declaration',
        text: `\`${cluster.name}\` is gone, so it is no longer checked`,
        span: null,
        about: [cluster.name],
      };
    }),
    ...added.map(
      ({ cluster }): LocalChange => ({
        effect: 'neutral',
        kind: 'declaration',
        text: `\`${cluster.name}\` is new`,
        span: cluster.at,
        about: [cluster.name],
      }),
    ),
  ];
  const objects = objectChanges(files, changes, followed);
  const sharing = newSharers(audits);
  const resources = resourceChanges(
    inBoth(audits, ({ plans }) => plans),
    paths,
    changes,
    deleted,
  );
  const edited = paired(files, [({ path, text }) => `${path}\0${text}`, ({ text }) => text]);
  const patches = patchesIn(files.now);
  const fragments = editedFiles(inBoth(sides, (side) => files[side].filter(({ uri }) => audits[side].fragments.includes(uri))));
  // A problem also disappears with the file or the workload that had it, and when it is accepted.
  const mayBeHidden =
    deleted.length + unreadable.length > 0 ||
    resources.changes.some(({ span }) => span === null) ||
    findings.some(({ code, effect }) => code === 'DS6011' && effect === 'worse') ||
    changes.some(({ kind, effect }) => kind === 'accepted' && effect === 'worse');
  // The problems of several members also disappear with all but one of them.
  const shrunk = pairs.flatMap(({ old, now }) =>
    now.cluster.members.length < Math.min(2, old.cluster.members.length) && !old.cluster.isUnreplicated ? now.cluster : [],
  );
  const unpraised = [...sharing, ...shrunk].map(({ name }) => name);
  return {
    hasEditedManifests:
      edited.added.some(({ uri }) => !audits.now.foreign.includes(uri)) ||
      edited.deleted.some(({ uri }) => !audits.old.foreign.includes(uri)),
    uncompared: [
      ...objects.uncompared,
      ...resources.uncompared,
      ...pairs.flatMap(uncomparedDetails),
      ...edited.added
        .filter((file) => composeReader.detects(file) && !audits.now.fragments.includes(file.uri))
        .map(({ path }) => ({ subject: `\`${path}\`, apart from its single points of failure and its volumes`, fields: [] })),
      ...edited.added.filter(({ uri }) => patches.has(uri)).map(({ path }) => ({ subject: `the patch \`${path}\``, fields: [] })),
      ...fragments.map((file) => uncomparedFile(file, `\`${file.path}\`, which Compose doesn't start by default`, 'copies')),
      ...sharing
        .filter(({ accepted }) => !accepted?.has('unsafe'))
        .map(({ name, at }) => ({ subject: `whether the copies of \`${name}\` can share a writable volume`, fields: [], openIn: at.uri })),
    ],
    changes: [...objects.changes, ...resources.changes, ...changes]
      .filter(({ effect, kind }) => !mayBeHidden || effect !== 'better' || kind === 'survival')
      .filter(({ effect, about = [] }) => effect !== 'better' || !unpraised.some((name) => about.includes(name)))
      .map((change) => ({ ...change, system: null })),
    foreign: inBoth(audits, ({ foreign }) => foreign),
  };
}

function isScaledUp({ old: { cluster: old }, now: { cluster: now } }: Versions<AuditedCluster>): boolean {
  return old.isStateless === true && now.isStateless === true && old.members.length === 1 && now.members.length > 1;
}

/** These gaps hide nothing from a diff: it compares resources and volumes by itself, and a title or password is no address or count. */
function mayHideHarm({ topic }: Statement): boolean {
  return !['no-known-resources', 'only-compared', 'container-data', 'unset-texts'].includes(topic?.name ?? '');
}

function withoutSubjects(statement: Statement, names: ReadonlySet<string>): Statement[] {
  const { topic, kind } = statement;
  if (kind !== 'not-checked' || !topic?.subjects.some((name) => names.has(name))) return [statement];
  const subjects = topic.subjects.filter((name) => !names.has(name));
  return subjects.length === 0 ? [] : [{ ...statement, topic: { ...topic, subjects } }];
}

function uncomparedDetails(pair: Versions<AuditedCluster>): Uncompared[] {
  const fields = new Set(changedFields(inBoth(pair, ({ cluster }) => cluster.details ?? {})).map(({ outermost }) => outermost));
  return fields.size > 0 ? [{ subject: `\`${pair.now.cluster.name}\``, fields: [...fields] }] : [];
}

function kindOf({ product }: Cluster): string {
  return JSON.stringify(product);
}

function shapeOf(cluster: Cluster): string {
  const settings = Object.entries(cluster.settings ?? {}).map(([name, { value }]) => `${name} ${value}`);
  return `${kindOf(cluster)} ${cluster.members.length} ${settings.sort()} ${cluster.replicaSets?.length}`;
}

/** A file with an error says nothing, so any edit to it may be for the worse. */
function unreadableChanges(files: Versions<readonly DataFile[]>, errors: Versions<readonly InputError[]>): LocalChange[] {
  const textOf = (side: Side, { uri }: InputError): string | undefined => files[side].find((file) => file.uri === uri)?.text;
  const { added } = paired(errors, [(error, side) => textOf(side, error)]);
  return added.map((error) => {
    const start = (textOf('now', error) ?? '').split('\n', error.line - 1).reduce((offset, line) => offset + line.length + 1, 0);
    const text = `\`${files.now.find(({ uri }) => uri === error.uri)?.path}\` can't be read, so it isn't checked: ${error.message.replace(/\.$/, '')}`;
    return { effect: 'worse', kind: 'survival', text, span: { uri: error.uri, start, end: start } };
  });
}

/** A finding has grown if it takes a larger share of the members, or leaves fewer of them above the quorum. */
const growthOf: Growth = (pair) => {
  const { old, now } = inBoth(pair, ({ finding }) => marginsOf(finding));
  if (now.some((margin, at) => margin < (old[at] as number))) return 'worse';
  return pair.now.finding.numbers || figuresOf(pair.old.finding) === figuresOf(pair.now.finding) ? 'no' : 'unknown';
};

function marginsOf({ numbers = {} }: Finding): number[] {
  const { members = 1, lost, evicted, down, together, needs = 0, copies = members, inSync = 0, racks = 0 } = numbers;
  const gone = lost ?? evicted ?? down ?? together ?? 0;
  return [-gone / members, Math.min(0, copies - gone - needs - inSync), racks];
}

function clusterChanges(pair: Versions<AuditedCluster>, judge: Judge): LocalChange[] {
  const clusters = inBoth(pair, ({ cluster }) => cluster);
  const { name, at: span } = clusters.now;
  const say = (effect: Effect, predicate: string): LocalChange => ({
    effect,
    kind: 'survival',
    text: `\`${name}\` ${predicate}`,
    span,
    about: [name],
  });
  const places = (['machine', 'zone'] as const).flatMap((kind) => {
    const lost = newlyFatal(clusters, kind, judge);
    return lost.length === 0
      ? []
      : [{ kind, change: say('worse', `no longer survives the loss of ${kind} ${eitherOf(lost.map((place) => `\`${place}\``))}`) }];
  });
  const claims = inBoth(pair, ({ survived }) => claimsOf(survived));
  const lost = [...claims.old.keys()].filter((failure) => !claims.now.has(failure) && !places.some(({ kind }) => failure === kind));
  const gained = [...claims.now.keys()].filter((failure) => !claims.old.has(failure));
  const harder = [...claims.now].filter(([failure, needed]) => needed > (claims.old.get(failure) ?? Infinity));
  // To stay up by no longer waiting for copies is no improvement.
  const isLessSafe = clusters.now.losesWrites !== undefined && clusters.old.losesWrites === undefined;
  const tolerance = toleranceChanges(clusters, judge).filter(([effect]) => effect === 'worse' || !isLessSafe);
  const pauses = inBoth(clusters, (cluster) => (timingOf(clusters.old) || timingOf(clusters.now) ? judge.pause(cluster) : 0));
  const slower = pauses.old > 0 && compareValues(pauses, leastDifference.pause) === 'worse';
  return [
    ...(slower ? [say('worse', `now pauses ${pauseText(pauses.now)}, which is longer than before`)] : []),
    ...places.map(({ change }) => change),
    ...(lost.length > 0 ? [say('worse', `is no longer known to survive ${eitherOf(lost.map(lossText))}`)] : []),
    ...harder.map(([failure, needed]) =>
      say(
        'worse',
        `now survives ${lossText(failure)} only if its pods can spread over ${needed} ${failure === 'zone' ? 'zones' : 'machines'}`,
      ),
    ),
    ...(gained.length > 0 && !isLessSafe ? [say('better', `now survives ${enumerated(gained.map(lossText))}`)] : []),
    ...tolerance.map(([effect, predicate]) => say(effect, predicate)),
  ];
}

/** Each survived failure, with the number of machines or zones that the claim assumes. `toleranceChanges` compares lost members. */
function claimsOf(survived: readonly SurvivedLoss[]): Map<string, number> {
  const claims = new Map<string, number>();
  for (const { failures, leastPlaces = 0 } of survived) {
    for (const failure of failures) if (failure !== 'member') claims.set(failure === 'instance' ? 'machine' : failure, leastPlaces);
  }
  return claims;
}

function lossText(failure: string): string {
  return failure === 'drains' ? failure : `the loss of a ${failure}`;
}

/** The places whose loss has become fatal. A fatal place that is gone, and one that is new, count as one that was renamed. */
function newlyFatal(clusters: Versions<Cluster>, kind: PlaceKind, judge: Judge): string[] {
  const fatal = inBoth(clusters, (cluster) => fatalPlaces(cluster, kind, judge).map(({ place }) => place));
  const has = (side: Side, place: string): boolean => clusters[side].members.some((member) => member[kind] === place);
  return [...paired(fatal, [(place) => place, (place, side) => (has(side === 'old' ? 'now' : 'old', place) ? null : 'renamed')]).added];
}

/** How many more members can fail, for the cluster as a whole and for each of its replica sets. -1 if it has stopped. */
function tolerancesOf(cluster: Cluster, judge: Judge): { readonly whole: number; readonly sets: readonly (readonly [string, number])[] } {
  const { members, replicaSets = [] } = cluster;
  const stops = (count: number) => judge.lose(cluster, anyOf(count, cluster), 'now');
  const whole =
    cluster.product === null
      ? members.filter(({ isDown }) => !isDown).length - 1
      : lastWhere(-1, judge.tolerance(cluster) + 1, (count) => !stops(count).stops);
  const sets = new Map<string, number>();
  const { size } = new Set(replicaSets.map(({ name }) => name));
  for (let count = whole + 1; sets.size < size && count <= Math.min(members.length, maxFailures); count++) {
    for (const { name } of stops(count).affected) if (!sets.has(name)) sets.set(name, count - 1);
  }
  for (const { name } of replicaSets) if (!sets.has(name)) sets.set(name, maxFailures);
  return { whole, sets: [...sets] };
}

/** Replica sets that tolerate this many failures count as equal. */
const maxFailures = 9;

function toleranceChanges(clusters: Versions<Cluster>, judge: Judge): [Effect, string][] {
  if (clusters.old.members.length === 0) return [];
  const { old, now } = inBoth(clusters, (cluster) => tolerancesOf(cluster, judge));
  const lower = (before: number, after: number): string =>
    after < 0
      ? 'is now down'
      : after === 0
        ? 'no longer survives a single failed member'
        : `survives only ${counted(after, 'failed member')} instead of ${before}`;
  // Without a known quorum, one pod is enough, so the tolerance only counts the pods.
  if (clusters.old.product === null && clusters.now.product === null && now.whole >= 0 && now.whole < old.whole)
    return [['worse', `has only ${counted(now.whole + 1, 'pod')} instead of ${old.whole + 1}`]];
  if (now.whole < old.whole) return [['worse', lower(old.whole, now.whole)]];
  // The replica sets of a listing are the topics of a running cluster, which can't be renamed.
  const sets = paired({ old: old.sets, now: now.sets }, [([name]) => name, ([, tolerance]) => (clusters.old.details ? null : tolerance)]);
  const weaker = sets.pairs.filter((pair) => pair.now[1] < pair.old[1]).map((pair) => pair.now[0]);
  return [
    ...(weaker.length > 0 ? [['worse', `tolerates fewer failures in ${enumerated(weaker)}`] as [Effect, string]] : []),
    ...(sets.deleted.length > 0 ? [['worse', `no longer has ${enumerated(sets.deleted.map(([name]) => name))}`] as [Effect, string]] : []),
    ...(now.whole > Math.max(0, old.whole) && clusters.now.product !== null
      ? [['better', `survives ${counted(now.whole, 'failed member')} instead of ${Math.max(0, old.whole) || 'none'}`] as [Effect, string]]
      : []),
  ];
}
