import type { Component, FailureDomain } from '../../analysis/services/graph.ts';
import { sampledRule } from '../../analysis/services/sampled-rule.ts';
import { down } from '../../analysis/services/status-words.ts';
import { type Answer, answersTo } from '../../analysis/services/what-if-answers.ts';
import { atLeastUp, type MapRow, maxColumns, type Rule, uncheckedRule, type WhatIfMap } from '../../analysis/services/what-if-map.ts';
import { worseCell } from '../../analysis/views/overview/cells.ts';
import { overviewHeadlines, plainHeadline, uncheckedHeadline, withProblems } from '../../analysis/views/overview/headlines.ts';
import {
  type Headline,
  noFailure,
  type OverviewCell,
  type OverviewRow,
  type Premise,
  type SystemOverview,
  severityOf,
} from '../../analysis/views/overview/system-overview.ts';
import { type Span, sameSpan } from '../../base/source.ts';
import { type OutcomeName, outcomeNames, predicateOf } from '../../findings/outcomes.ts';
import type { StatementKind } from '../../findings/statement.ts';
import type { ShownAudit } from './audit.ts';
import type { Cluster } from './cluster.ts';
import { indicesOf, type Judge } from './judge.ts';

/* The system view of an audit. Each cluster is a row, and its machines and zones are the failure domains. */

const placeKinds = ['zone', 'machine'] as const;

export function auditOverview(
  name: string,
  span: Span,
  audit: ShownAudit,
  judge: Judge,
): { overview: SystemOverview; map: WhatIfMap | null } {
  const { findings, statements } = audit;
  const clusters = audit.clusters.filter(({ members }) => members.length > 0);
  const parts = clusters.map((cluster) => {
    const map = mapOf([cluster], [rowOf(cluster, audit, judge)]);
    return {
      cluster,
      map,
      errors: findings.filter(({ deployment, severity }) => deployment === cluster.name && severity === 'error').length,
    };
  });
  const plans = columnsOf(clusters);
  const allowed = allowedFailures.filter(
    ({ id, code }) =>
      !plans.some((plan) => plan.id === id) &&
      (findings.some(
        (finding) => finding.code === code || (id === 'drains' && finding.code === blockedDrains && finding.severity !== 'information'),
      ) ||
        audit.assessed.some(({ survived }) => survived.some(({ failures }) => failures.includes(id)))),
  );
  const ranked = parts
    .map((part) => ({
      ...part,
      cells: [...plans.map((plan) => cellOf(part.map, plan)), ...allowed.map((each) => allowedCell(part.cluster, each, audit))],
    }))
    .sort((a, b) => b.errors - a.errors || Math.max(...b.cells.map(severityOf)) - Math.max(...a.cells.map(severityOf)));
  const rows = ranked.map(
    ({ cluster: { name, product, at }, cells }, component): OverviewRow => ({
      id: `deployment:${name}`,
      kind: 'deployment',
      name,
      protocol: typeof product === 'string' ? product : null,
      component,
      span: at,
      depth: 0,
      isOptional: false,
      cells,
    }),
  );
  const columns = [...plans, ...allowed].map(({ id, title }, at) => {
    const { failure } = rows.map(({ cells }) => cells[at] as OverviewCell).reduce(worseCell);
    return { id, title, faultModels: [], failure };
  });
  const premises = (wanted: StatementKind): Premise[] =>
    statements.flatMap(({ kind, text, span }) => (kind === wanted ? [{ text, span }] : []));
  const notChecked = premises('not-checked');
  const warnings = clusters
    .filter(({ members, product }) => members.length === 1 && product === null)
    .map(({ name, possible, at }): Headline => {
      const text = `\`${name}\` stops when its only ${possible ? 'pod' : 'member'} is lost`;
      return { ...plainHeadline, verdict: 'at-risk', text, span: at, row: `deployment:${name}` };
    });
  const [first = uncheckedHeadline(name, span, notChecked), ...others] = overviewHeadlines({
    findings,
    statements,
    rows,
    columns,
    warnings,
  });
  const cells = rows.find(({ id }) => id === first.row)?.cells ?? [];
  const stops = (at: number): boolean => cells[at]?.status === 'stops';
  const found = findings.find((finding) => finding.code === first.code && sameSpan(finding.span, first.span));
  const column =
    columns.find(({ id }, at) => stops(at) && id === `${found?.trigger}:${found?.place}`) ?? columns.findLast((_, at) => stops(at));
  const headline = { ...first, column: column?.id ?? null };
  const sorted = ranked.map(({ cluster }) => cluster);
  return {
    overview: {
      system: name,
      span,
      headline,
      others,
      columns,
      rows: withProblems(rows, [headline, ...others]),
      downtime: [],
      accepted: premises('accepted'),
      assumed: premises('assumed'),
      notChecked,
    },
    map:
      clusters.length === 0
        ? null
        : mapOf(
            sorted,
            ranked.flatMap(({ map }) => map.rows),
          ),
  };
}

/** The row of a cluster, with its members numbered from 0. */
function rowOf(cluster: Cluster, { findings, replaced }: ShownAudit, judge: Judge): MapRow {
  const { name, members, product } = cluster;
  const scope = indicesOf(cluster).filter((index) => !members[index]?.isDown);
  const domains = placeKinds.flatMap((kind) => [...Map.groupBy(scope, (index) => members[index]?.[kind]).values()]);
  const stops = (failed: readonly number[]): boolean => judge.lose(cluster, [{ count: failed.length, among: failed }], 'now').stops;
  const ruleFor = (outcome: OutcomeName): Rule[] => {
    const holds = (count: number, among: readonly number[]): boolean | null => {
      const { outcomes, harms } = judge.lose(cluster, [{ count, among }], 'now');
      const own = harms.filter((harm) => harm.outcomes.includes(outcome));
      if (outcomes.includes(outcome) || (outcome !== 'stops' && own.some(({ isRisk }) => isRisk))) return false;
      return own.length === 0 || null;
    };
    const rule = sampledRule({ scope, domains, holds, matters: (failed) => outcome === 'stops' || !stops(failed) });
    return rule === null ? [] : [{ outcomes: [outcome], ...rule, ...(outcome !== 'stops' && { isRisk: true }) }];
  };
  // Without a product, nobody knows how many members must be up.
  const rules = product === null ? [uncheckedRule('stops', indicesOf(cluster))] : outcomeNames.flatMap(ruleFor);
  const own = [...findings, ...replaced].filter(({ deployment }) => deployment === name);
  const isPlaced = members.some(({ machine, zone }) => machine !== undefined || zone !== undefined);
  const found = outcomeNames.filter(
    (outcome) => (outcome !== 'stops' || !isPlaced) && own.some(({ outcomes }) => outcomes?.includes(outcome)),
  );
  const whole = atLeastUp(members.length, indicesOf(cluster));
  const risks: Rule[] = cluster.losesWrites ? [{ outcomes: ['lost_writes'], isRisk: true, holdsIf: whole, failsUnless: whole }] : [];
  return {
    component: 0,
    name,
    depth: 0,
    isOptional: false,
    note: typeof product === 'string' ? product : '',
    nodes: indicesOf(cluster),
    rules: [...rules, ...risks],
    byzantineRules: [],
    violated: cluster.forgetsData && !found.includes('lost_writes') ? [...found, 'data_loss'] : found,
    accepted: [],
    doubt: [...(cluster.doubts ?? []), ...judge.gapsOf(cluster)][0]?.text ?? null,
    pauses: null,
  };
}

/** Joins the rows of some clusters, and renumbers their members. */
function mapOf(clusters: readonly Cluster[], ownRows: readonly MapRow[]): WhatIfMap {
  const members = clusters.flatMap((cluster) => cluster.members.map((member) => ({ ...member, group: cluster.name })));
  const namesakes = Map.groupBy(members, ({ name }) => name);
  const unreliable = { chance: null, repair: null };
  const domains = placeKinds.flatMap((kind) =>
    [...Map.groupBy(members.keys(), (node) => members[node]?.[kind])]
      .flatMap(([name, nodes]): FailureDomain[] => (name === undefined ? [] : [{ kind, name, nodes, ...unreliable }]))
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
  );
  let next = 0;
  const rows = ownRows.map((row, component): MapRow => {
    const first = next;
    next += row.nodes.length;
    const rules: Rule[] = JSON.parse(JSON.stringify(row.rules), (key, value) => (key === 'node' ? value + first : value));
    return { ...row, component, nodes: row.nodes.map((node) => node + first), rules };
  });
  const plain = { prefers: [], startsAfter: [], uses: [], chance: null, unmodelled: null };
  const components = rows.map(
    ({ name, nodes }, index): Component => ({ ...plain, kind: 'deployment', name, index, members: nodes, needs: [atLeastUp(1, nodes)] }),
  );
  const ofKind = placeKinds.map((kind) => [...domains.keys()].filter((domain) => domains[domain]?.kind === kind));
  const nodesWhere = (test: (member: (typeof members)[number]) => boolean): number[] =>
    members.flatMap((member, node) => (test(member) ? [node] : []));
  const columns = ofKind.find(({ length }) => length > 0 && length <= maxColumns) ?? [];
  return {
    graph: {
      components,
      nodes: members.map(({ name, group }) => ({
        name: namesakes.get(name)?.length === 1 ? name : `${name} of ${group}`,
        group,
        component: -1,
        ...unreliable,
      })),
      domains,
    },
    network: null,
    rows,
    columns,
    elsewhere: columns.length === 0 ? 'members' : 'place unknown',
    weights: [],
    hasByzantine: false,
    alreadyDown: nodesWhere(({ isDown }) => isDown === true),
    unplaced: Object.fromEntries(placeKinds.map((kind) => [kind, nodesWhere((member) => member[kind] === undefined)])),
  };
}

/** Failures whose effect follows from what the manifests allow, and not from where the members run now. */
const allowedFailures = [
  { id: 'machine', title: 'any one machine', code: 'DS6003' },
  { id: 'drains', title: 'machines are drained', code: 'DS6002' },
] as const;

const blockedDrains = 'DS6005';

function allowedCell(
  cluster: Cluster,
  { id, code }: (typeof allowedFailures)[number],
  { findings, replaced, assessed }: ShownAudit,
): OverviewCell {
  const cell = { outcomes: [], isAccepted: false, pause: null, failure: noFailure };
  const found = [...findings, ...replaced].find(
    (each) => each.code === code && each.deployment === cluster.name && each.severity !== 'hint',
  );
  if (found) {
    const { outcomes = ['stops'], severity } = found;
    const text = outcomes.includes('stops') ? down('at worst') : predicateOf(outcomes);
    return { ...cell, status: 'stops', text, outcomes, isAccepted: severity === 'information' };
  }
  const blocked = findings.find((each) => each.code === blockedDrains && each.workloads?.includes(cluster.name));
  if (id === 'drains' && blocked && blocked.severity !== 'information') return { ...cell, status: 'stops', text: 'blocks drains' };
  const isSurvived = assessed.some((each) => each.cluster === cluster && each.survived.some(({ failures }) => failures.includes(id)));
  return isSurvived ? { ...cell, status: 'fine', text: 'up' } : { ...cell, status: 'not-checked', text: 'not checked' };
}

interface ColumnPlan {
  readonly id: string;
  readonly title: string;
  readonly kind: (typeof placeKinds)[number] | 'member';
  /** Null for any one. */
  readonly place: string | null;
}

/** With more zones, one column shows the worst of them. */
const maxZoneColumns = 5;

function columnsOf(clusters: readonly Cluster[]): ColumnPlan[] {
  const placesOf = (kind: (typeof placeKinds)[number]): string[] =>
    [...new Set(clusters.flatMap(({ members }) => members.flatMap((member) => member[kind] ?? [])))].sort();
  const any = (kind: ColumnPlan['kind']): ColumnPlan => ({ id: kind, title: `any one ${kind}`, kind, place: null });
  const zones = placesOf('zone');
  return [
    ...(zones.length > maxZoneColumns
      ? [any('zone')]
      : zones.map((place): ColumnPlan => ({ id: `zone:${place}`, title: `zone \`${place}\``, kind: 'zone', place }))),
    ...(placesOf('machine').length > 0 ? [any('machine')] : []),
    ...(clusters.length > 0 ? [any('member')] : []),
  ];
}

const statuses = {
  stops: 'stops',
  unsafe: 'unsafe',
  risk: 'unsafe',
  unknown: 'not-checked',
  degraded: 'degraded',
  pause: 'pauses',
  ok: 'fine',
} as const;

/** The worst answer of the map of one cluster. */
function cellOf(whole: WhatIfMap, { kind, place }: ColumnPlan): OverviewCell {
  const { nodes, domains } = whole.graph;
  // The table is about one failure at a time, so it leaves out that other failures can stop the cluster.
  const rows = whole.rows.map((row) => ({ ...row, violated: row.violated.filter((outcome) => outcome !== 'stops') }));
  // A place that holds no known member can still hold those whose place is unknown.
  const elsewhere: FailureDomain = { kind, name: place ?? '', nodes: [], chance: null, repair: null };
  const places = domains.filter((domain) => domain.kind === kind && (place ?? domain.name) === domain.name);
  const map = { ...whole, rows, graph: { ...whole.graph, domains: places.length > 0 ? places : [elsewhere] } };
  const cases =
    kind === 'member'
      ? nodes.map(({ name }, node) => ({ selection: { nodes: [node] }, failure: { ...noFailure, crashed: [name] } }))
      : map.graph.domains.map(({ name }, domain) => ({ selection: { domains: [domain] }, failure: { ...noFailure, zones: [name] } }));
  return cases
    .map(({ selection, failure }): OverviewCell => {
      const { tone, text } = answersTo(map, selection)[0] as Answer;
      const short = tone === 'ok' ? 'up' : tone === 'unknown' ? 'not checked' : tone === 'stops' ? down('at worst') : text;
      return { status: statuses[tone], text: short, outcomes: tone === 'stops' ? ['stops'] : [], isAccepted: false, pause: null, failure };
    })
    .reduce(worseCell);
}
