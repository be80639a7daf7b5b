// Outages that no fault model describes, so that no finding reports them. They keep the verdict from being green.

import { familyOf } from '../../../base/copy-names.ts';
import { formatSpacedTime, listed } from '../../../base/units.ts';
import { certainStop } from '../../../findings/explanation/check-outcomes.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';
import { phraseFacts } from '../../../findings/words/facts.ts';
import { isDomain, zoneNoun, zonesOfBudget } from '../../../language/model/domains.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { findDemand } from '../../goals/staying-up/cases.ts';
import { acceptHead } from '../../harms/accept-lines.ts';
import { acceptsOutagesOf, externalFailures } from '../../needs/external-failures.ts';
import { nodesBehind } from '../../needs/needed-nodes.ts';
import { explainChain } from '../../services/chain-facts.ts';
import type { ServiceGraph } from '../../services/graph.ts';
import { Outage } from '../../services/what-if.ts';
import { listFolded } from '../../wording/names.ts';
import { plainHeadline, subjectOf } from './headlines.ts';
import { type Headline, noFailure, type OverviewRow, type YearlyOverview } from './system-overview.ts';

/** A warning for each external service whose outage alone stops a top-level row, or exceeds a downtime goal. The worst comes first. */
export function externalOutages(
  { acceptances }: SystemCode,
  system: System,
  graph: ServiceGraph,
  rows: readonly OverviewRow[],
): Headline[] {
  const faults = system.faultModels
    .flatMap(({ budgets }) => budgets.flatMap(zonesOfBudget))
    .flatMap((zone) => system.zones[zone]?.fault ?? []);
  const failing = new Set(faults.filter(({ kind }) => kind === 'outage').map(({ name }) => name));
  const outages = externalFailures(graph).flatMap(({ external: { index, name, chance }, stopped: components }): ExternalOutage[] => {
    const stopped = rows.filter(({ component }) => components.has(component));
    const mttr = system.services[index]?.external?.mttr ?? 0;
    const goalOf = ({ kind, component }: OverviewRow): number =>
      (kind === 'service' ? findDemand(system, component, undefined).limit : null) ?? Infinity;
    const late = stopped.find((row) => mttr > goalOf(row));
    const tops = stopped.filter(({ depth }) => depth === 0);
    const row = late ?? tops[0];
    if (row === undefined) return [];
    // An error says it already, and there is no yearly figure to add.
    if (failing.has(name) && !chance && row.cells.some(({ status, isAccepted }) => status === 'stops' && !isAccepted)) return [];
    const yearly = chance ? `${formatSpacedTime(chance.down * yearNs)} a year` : 'an unknown time each year';
    const text = late
      ? `${late.name} stops for ${formatSpacedTime(mttr)} if \`${name}\` fails, and its downtime goal is ${formatSpacedTime(goalOf(late))}`
      : `${subjectOf(row)} goes down with \`${name}\`, for ${yearly}`;
    const more = tops.filter((each) => each !== row).map((each) => each.name);
    const also = more.length === 0 ? '' : ` that also stops ${listed(more, 3)}`;
    const uncovered = failing.has(name) ? '' : ', and no fault model covers its outages';
    const cause = `the external service \`${name}\` is a single point of failure${also}${uncovered}`;
    const help = `Add an alternative to \`${name}\`, move it to \`prefers\` if you can do without it, or write \`${acceptHead('stops', name)} because "…"\`.`;
    const verdict = acceptances.some((line) => acceptsOutagesOf(line, name)) ? 'accepted' : 'at-risk';
    const headline: Headline = {
      ...plainHeadline,
      verdict,
      text,
      cause,
      help: verdict === 'accepted' ? null : help,
      span: row.span,
      row: `external:${name}`,
    };
    const paths = [name, row.name, ...more].map((each) => familyOf(system.copies, each));
    return [{ name, headline, key: JSON.stringify([paths, verdict, chance, failing.has(name), late && [mttr, goalOf(late)]]) }];
  });
  return [...Map.groupBy(outages, ({ key }) => key).values()].map((same) => {
    const { headline } = same[0] as ExternalOutage;
    const names = same.map(({ name }) => name);
    return same.length === 1 ? headline : { ...headline, text: `${headline.text} (the same for ${listFolded(system, names, 3)})` };
  });
}

interface ExternalOutage {
  readonly name: string;
  readonly headline: Headline;
  /** Equal for the copies of a part that have the same outage. */
  readonly key: string;
}

/**
 * A warning if a top-level row is spread over zones, but stops with one that no fault model lets fail. A zone around planned ones
 * doesn't count, because the file has chosen the smaller failure.
 */
export function unplannedZoneOutage(system: System, graph: ServiceGraph, rows: readonly OverviewRow[]): Headline[] {
  const budgets = system.faultModels.flatMap((model) => model.budgets);
  const planned = budgets.flatMap((budget) => (budget.kind === 'outage' ? budget.zones : ('whole' in budget && budget.whole?.zones) || []));
  const plannedNodes = new Set(planned.flatMap((zone) => system.zones[zone]?.nodes ?? []));
  const tops = rows.filter(({ depth, cells }) => depth === 0 && !cells.some(({ outcomes }) => outcomes.includes('stops')));
  for (const zone of system.zones) {
    if (isDomain(zone) || zone.nodes.length < 2 || zone.nodes.some((node) => plannedNodes.has(node))) continue;
    const outage = new Outage(graph, { domains: [zone.index] });
    const inside = new Set(zone.nodes);
    const row = tops.find(({ component }) => !outage.isUp(component) && nodesBehind(graph, component).some((node) => !inside.has(node)));
    if (row === undefined) continue;
    const text = `${subjectOf(row)} stops if ${zoneNoun(zone)} \`${zone.name}\` fails, which no fault model covers`;
    const facts = explainChain(graph, outage.chainOf(row.component));
    const cause = phraseFacts(facts);
    const explanation: Explanation = {
      subject: { kind: row.kind === 'deployment' ? 'deployment' : 'service', name: row.name },
      outcome: certainStop,
      trigger: { faults: [{ kind: 'outage', names: [zone.name], noun: zoneNoun(zone) }], model: null },
      facts,
    };
    const failure = { ...noFailure, zones: [zone.name] };
    const help = `Add an \`outage\` of \`${zone.name}\` to a fault model, and dsys suggests a placement that survives it.`;
    return [{ ...plainHeadline, verdict: 'at-risk', text, cause, explanation, help, span: row.span, row: row.id, failure }];
  }
  return [];
}

/** Without an availability goal, a verdict can be green up to this share of downtime. */
const maxQuietDowntime = 0.01;

/** A warning for a row that survives its fault models, but is often down because its parts fail so much. */
export function longDowntime(rows: readonly OverviewRow[], downtime: readonly YearlyOverview[]): Headline[] {
  const yearly = downtime.find(({ goal, low }) => goal === null && low > maxQuietDowntime * yearNs);
  const row = rows.find(({ id }) => id === yearly?.row);
  if (!yearly || !row) return [];
  const cause = yearly.causes[0] ? `the largest cause is ${yearly.causes[0].text}` : null;
  const help = row.kind === 'service' ? `Set a goal with \`requires availability >= …\`, and dsys looks for a fix.` : null;
  return [{ ...plainHeadline, verdict: 'at-risk', text: `${subjectOf(row)} is ${yearly.text}`, cause, help, span: row.span, row: row.id }];
}
