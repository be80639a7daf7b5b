import { maxBriefStop } from '../../analysis/rules/disruptions.ts';
import { once } from '../../base/once.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { listed, roundTo } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import { type OutcomeName, predicateOf } from '../../findings/outcomes.ts';
import type { Statement } from '../../findings/statement.ts';
import type { Library } from '../../language/frontend/library.ts';
import type { CheckedApplication } from './application/check.ts';
import { lacksSpare } from './application/check.ts';
import { observedCalls } from './application/observed.ts';
import type { Edge } from './application/topology.ts';
import { asDeployed, timingOf, withDefaultTiming } from './catalogue.ts';
import type { Proviso, SurvivedLoss } from './cluster.ts';
import type { ComposeProject } from './compose/project.ts';
import type { SourceFacts } from './facts.ts';
import { fileNameOf } from './input.ts';
import { anyOf, Judge, type Loss, type Violation } from './judge.ts';
import { patchesIn } from './kubernetes/kustomization.ts';
import { checkPlaces } from './places.ts';
import type { ReadOptions } from './reader.ts';
import { type Cluster, InputError, type InputFile, type Reader, type Reading } from './reader.ts';
import { readerOf } from './readers.ts';
import { sizeFindings, withSpare } from './size.ts';
import {
  type AuditStatement,
  assumedAt,
  type Clause,
  clause,
  doubtAt,
  explained,
  type GapTopic,
  riskAt,
  statementAt,
  uncheckedAt,
} from './statements.ts';
import type { Plan } from './terraform/resource.ts';
import { inWords, pauseText, survivedLoss, survivedPlaces } from './words.ts';

/*
 * The entry point of `dsys audit`. Readers turn files into clusters (reader.ts). Each cluster is then checked for its size (size.ts) and
 * for the machines and zones of its members (places.ts).
 */

export interface Audit {
  readonly findings: readonly Finding[];
  /** The findings about single workloads that an application's finding replaces. */
  readonly replaced: readonly Finding[];
  readonly statements: readonly AuditStatement[];
  readonly errors: readonly InputError[];
  /** The URIs of files that are empty, or have no known format. */
  readonly foreign: readonly string[];
  readonly clusters: readonly Cluster[];
  readonly assessed: readonly AuditedCluster[];
  readonly projects: readonly ComposeProject[];
  /** The URIs of the Compose files that no project uses. */
  readonly fragments: readonly string[];
  readonly plans: readonly Plan[];
  readonly applications: readonly CheckedApplication[];
  readonly edges: readonly Edge[];
  /** What the sources of a model can name. */
  readonly facts: () => readonly SourceFacts[];
}

/** An audit whose statements a command may have reworded or extended. */
export type ShownAudit = Omit<Audit, 'statements'> & { readonly statements: readonly Statement[] };

export interface AuditedCluster {
  readonly cluster: Cluster;
  readonly survived: readonly SurvivedLoss[];
}

/** A caller that audits again and again can pass the same judge, which remembers the products and its answers. */
export function audit(files: readonly InputFile[], library: Library, judge: Judge = new Judge(library), options: ReadOptions = {}): Audit {
  const graphs = new Map(files.map((file) => [file, observedCalls(file)]));
  const calls = [...graphs.values()].flatMap((each) => each ?? []);
  const patches = patchesIn(files);
  const byReader = Map.groupBy(
    files.filter((file) => !graphs.get(file) && !patches.has(file.uri)),
    (file) => (file.text.trim() === '' ? undefined : readerOf(file)),
  );
  const readings = [...byReader].map(([reader, own]) =>
    reader ? readingOf(reader, own, judge, { ...options, calls }) : { clusters: [], foreign: own.map(({ uri }) => uri) },
  );
  const clusters = readings.flatMap((reading) => reading.clusters);
  const assessed = clusters.map((cluster) => ({ cluster, ...assess(cluster, judge) }));
  const all: readonly Omit<Reading, 'clusters'>[] = [...assessed, ...readings];
  const byName = Map.groupBy(clusters, ({ name }) => name);
  const repeats = new Set(assessed.flatMap(({ cluster, findings = [] }) => (cluster.isSinglePoint ? findings.filter(lacksSpare) : [])));
  const findings: Finding[] = [];
  const statements = all.flatMap((each) => each.statements ?? []);
  for (const file of files) {
    const say = (gap: Clause<GapTopic>): number => statements.push(uncheckedAt({ uri: file.uri, start: 0, end: 0 }, gap));
    if (patches.has(file.uri))
      say(clause('patch', [fileNameOf(file.uri)], `the patch \`${fileNameOf(file.uri)}\`; audit its overlay with \`dsys audit --render\``));
    if (graphs.get(file) && !all.some(({ edges }) => edges))
      say(clause('service-graph', [], 'the service graph, because the input has no manifests or Compose files'));
  }
  for (const finding of all.flatMap((each) => each.findings ?? [])) {
    const { severity, outcome, deployment = '', span } = finding;
    const reasons = severity === 'warning' && outcome ? (byName.get(deployment) ?? []).map((each) => reasonFor(each, [outcome])) : [];
    if (reasons.length === 0 || reasons.includes(undefined)) findings.push(finding);
    else statements.push(statementAt(span, 'risk', asClause(finding), reasons[0]));
  }
  const deployed = assessed.map(({ cluster, survived = [] }) => ({ cluster: asDeployed(cluster), survived }));
  return {
    findings: findings.filter((each) => !repeats.has(each)),
    replaced: findings.filter((each) => repeats.has(each)),
    statements: statements.map((each) => (each.kind === 'not-checked' ? { ...each, lacksVerdict: true } : each)),
    errors: all.flatMap(({ errors = [] }) => errors),
    foreign: all.flatMap(({ foreign = [] }) => foreign),
    projects: all.flatMap(({ projects = [] }) => projects),
    fragments: all.flatMap(({ fragments = [] }) => fragments),
    plans: all.flatMap(({ plans = [] }) => plans),
    applications: all.flatMap(({ applications = [] }) => applications),
    edges: all.flatMap(({ edges = [] }) => edges),
    facts: once(() => all.flatMap(({ facts }) => facts?.() ?? [])),
    clusters: deployed.map(({ cluster }) => cluster),
    assessed: deployed,
  };
}

/** Why the user accepts these outcomes, if all of them are accepted. */
function reasonFor({ accepted }: Cluster, outcomes: readonly OutcomeName[]): string | undefined {
  const reasons = outcomes.map((outcome) => accepted?.get(outcome));
  return reasons.includes(undefined) ? undefined : [...new Set(reasons)].join('; ');
}

function asClause({ code, trigger, deployment, place, workloads = [], message, figures, numbers = {} }: Finding): Clause {
  const text = message.charAt(0).toLowerCase() + message.slice(1).replace(/\.$/, '');
  return clause(`${code} ${trigger}`, [deployment, place, ...workloads], text, figures ?? Object.values(numbers));
}

function readingOf(reader: Reader, files: readonly InputFile[], judge: Judge, options: ReadOptions): Reading {
  try {
    return reader.read(files, judge, options);
  } catch (error) {
    if (error instanceof InputError) return { clusters: [], errors: [error] };
    throw error;
  }
}

/**
 * The product's `risks` lines, apart from the outcomes that are reported anyway. A risk that it has with its default settings too is part
 * of choosing the product, so it is only an assumption and doesn't fail `--strict`.
 */
function productRisks(cluster: Cluster, judge: Judge, loss: Loss, hasSlowFailover: boolean): AuditStatement[] {
  const { name, at, replicaSets = [], losesWrites } = cluster;
  const { harms, outcomes: violated } = judge.lose(cluster, loss);
  const reported = [...violated, ...(losesWrites ? ['lost_writes'] : []), ...(hasSlowFailover ? ['stops'] : [])];
  const risks = harms.filter(({ isRisk, outcomes }) => isRisk && !outcomes.every((outcome) => reported.includes(outcome)));
  if (risks.length === 0) return [];
  // The judge files its gaps under `at`, and those of the defaults don't concern the cluster.
  const defaults = {
    ...cluster,
    at: { uri: at.uri, start: at.start, end: at.end },
    settings: {},
    replicaSets: replicaSets.map((set) => ({ ...set, settings: {} })),
  };
  const usual = judge.lose(defaults, loss).harms.map(({ topic }) => topic.name);
  return uniqueBy(risks, ({ topic }) => topic.name).map(({ outcomes, reason, topic }) => {
    const risk = explained(name, `\`${name}\` ${predicateOf(outcomes)}`, { text: reason === null ? '' : `: ${reason}`, topic });
    const because = reasonFor(cluster, outcomes);
    if (because === undefined && usual.includes(topic.name)) return assumedAt(at, `it is acceptable that ${risk.text}`);
    return riskAt(at, outcomes, risk, because);
  });
}

function assess(whole: Cluster, judge: Judge): Pick<Reading, 'findings' | 'statements'> & Partial<Pick<AuditedCluster, 'survived'>> {
  const { name, members, possible, at } = whole;
  const notChecked = (gap: Clause<GapTopic>): AuditStatement => uncheckedAt(at, gap);
  if (members.length === 0) return { statements: [notChecked(clause('no-members', [name], `\`${name}\`, which has no members`))] };
  const cluster = withSpare(whole, judge);
  const places = checkPlaces(cluster, judge);
  const findings = [...sizeFindings(whole, judge), ...places.findings];
  if (whole.product === null) return { findings };
  const hasSpare = judge.tolerance(whole) > 0;
  const loss = anyOf(hasSpare ? 1 : 0, whole);
  const harms = judge.lose(whole, loss).harms.filter(({ isRisk }) => !isRisk);
  const gaps = [...(whole.doubts ?? []), ...judge.gapsOf(whole)].map((gap) =>
    doubtAt(at, explained(name, `whether \`${name}\` survives a failure, because `, gap)),
  );
  const risk = (outcomes: readonly OutcomeName[], harm: Clause): AuditStatement => riskAt(at, outcomes, harm, reasonFor(whole, outcomes));
  const riskOf = ({ outcomes, reason, topic, isUndecided }: Violation): AuditStatement => {
    const harm = `\`${name}\` ${predicateOf(outcomes)}`;
    const undecided = `whether ${harm}, because the search for the worst case reached its limit`;
    if (isUndecided) return notChecked(clause(`undecided ${outcomes}`, [name], undecided));
    return risk(outcomes, explained(name, harm, { text: reason === null ? ' when a member fails' : `: ${reason}`, topic }));
  };
  const risks = uniqueBy(harms, ({ outcomes, isUndecided }) => `${outcomes} ${isUndecided}`).map(riskOf);
  const pause = hasSpare && timingOf(whole) ? judge.pause(whole) : 0;
  // Popular charts raise timeouts a little, so a failover is only mentioned if it takes more than twice as long as by default.
  const isSlow = pause > 0 && pause > 2 * judge.pause(withDefaultTiming(whole));
  if (isSlow) {
    const text = `\`${name}\` can stop ${pauseText(pause)}, because of its timeouts`;
    const slow = clause('slow-failover', [name], text, [roundTo(pause, 3)]);
    risks.push(pause > maxBriefStop ? risk(['stops'], slow) : assumedAt(at, `it is acceptable that ${text}`));
  }
  const isPlaced = members.some(({ machine, zone }) => machine !== undefined || zone !== undefined);
  const condition = (holds: boolean | null): Proviso | null => (holds ? { placed: possible ? 'pods' : 'members' } : null);
  const survived = [
    ...(possible?.survives ?? (places.machine === null ? survivedLoss(['member'], 'always') : [])),
    ...survivedPlaces(condition(places.machine && !possible?.mayShareMachine), condition(places.zone)),
  ];
  // A claim with a condition gets a sentence of its own.
  const conditional = survived.filter(({ leastPlaces }) => leastPlaces).map(({ text }) => text);
  const plain = survived.filter(({ leastPlaces }) => !leastPlaces).map(({ text }) => text);
  const claims = [inWords(plain), ...conditional].filter(Boolean);
  const premise =
    isPlaced && !members.some(({ isDown }) => isDown)
      ? ''
      : `While ${members.length === 2 ? 'both' : `all ${members.length}`} members are up, `;
  const holds =
    hasSpare && gaps.length === 0 && survived.length > 0 && !places.isStopped && !whole.forgetsData && !whole.needs?.hasSinglePoint;
  const scope = whole.needs ? `, not counting its calls to ${listed(whole.needs.names)}` : '';
  const claim = `${places.machine || places.zone ? '' : premise}\`${name}\` survives ${claims.join('. It also survives ')}${scope}`;
  const unknown = possible ? [] : (['machine', 'zone'] as const).filter((kind) => places[kind] === null);
  const unplaced = `what losing a ${unknown.join(' or ')} does to \`${name}\`, because the input doesn't say where all members run`;
  return {
    findings,
    survived: holds ? survived : [],
    statements: [
      ...(holds ? [{ kind: 'holds', text: claim, subject: null, span: at } as const] : []),
      ...risks,
      ...(whole.losesWrites
        ? [risk(['lost_writes'], clause('lost-writes', [name], `\`${name}\` can lose writes: ${whole.losesWrites}`))]
        : []),
      ...(whole.waived ?? []).map((waiver) => statementAt(at, 'assumed', waiver, waiver.reason)),
      ...gaps,
      ...(unknown.length > 0 ? [notChecked(clause(`unknown-places ${unknown}`, [name], unplaced))] : []),
      ...productRisks(whole, judge, loss, isSlow && pause > maxBriefStop),
    ],
  };
}
