// The callers that stand outside the members, and what the words or the run say about them.

import { nodeLabel } from '../../../../base/node-label.ts';
import { counted, formatCount } from '../../../../base/units.ts';
import { findFact } from '../../../../findings/explanation/explanation.ts';
import { addCounts, countSteps, findStep, minHurtShare, type ServedRow, stepCount } from '../../../../findings/served-rows.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import { listWrongAnswers } from '../account.ts';
import { bandsAt } from '../faults.ts';
import type { Film } from '../film.ts';
import { sum } from '../workers/pool.ts';

export interface Caller {
  readonly name: string;
  /** It is empty for calls that come from nowhere. */
  readonly nodes: readonly number[];
  /** Their zone, or -1 unless they share one. */
  readonly zone: number;
  /** The fullest version first. It is empty if nothing is known. */
  readonly fates: readonly string[];
  readonly look: 'bad' | 'warn' | 'good' | 'plain';
  /** The only nodes that it calls, if a fact names them. */
  readonly targets: readonly number[];
}

/** Some callers, with their calls if it is a run. */
interface Party {
  readonly nodes: readonly number[];
  readonly rows: readonly ServedRow[];
}

type Fate = Pick<Caller, 'fates' | 'look'>;

const maxCallers = 3;
const unknown: Fate = { fates: [], look: 'plain' };

/** The steps whose calls have begun by this time. During a fault, the current one counts too, or a short harm would never show. */
export function countElapsedSteps({ run }: Film, timeMs: number): number {
  const steps = (stepCount * timeMs * 1e6) / (run.summary?.served?.duration ?? Infinity);
  return Math.min(stepCount, bandsAt(run, timeMs).length > 0 ? Math.ceil(steps - 1e-9) : Math.floor(steps + 1e-9));
}

/** One for each zone, with its calls of the first steps. Those that the whole run hurts come first, so that the order stays. */
export function listCallers(film: Film, elapsed: number): Caller[] {
  const parties = listParties(film).map((party) => ({ party, caller: describeCaller(film, party, elapsed) }));
  const weigh = ({ party }: (typeof parties)[number]): number =>
    Number(describeCaller(film, party, stepCount).look === 'bad') + countSteps(party.rows.flatMap(({ steps }) => steps)).failed;
  parties.sort((a, b) => weigh(b) - weigh(a));
  if (parties.length <= maxCallers) return parties.map(({ caller }) => caller);
  const rest = parties.splice(maxCallers - 1).map(({ party }) => party);
  const others = describeCaller(film, { nodes: rest.flatMap(({ nodes }) => nodes), rows: rest.flatMap(({ rows }) => rows) }, elapsed);
  return [...parties.map(({ caller }) => caller), { ...others, name: 'others' }];
}

function listParties({ topology: { nodes }, account, run: { summary } }: Film): Party[] {
  const all = summary?.seed === undefined ? (summary?.served?.rows ?? []) : [];
  const ofSubject = all.filter(({ name }) => name === account.explanation?.subject.name);
  const byPlace = Map.groupBy(ofSubject.length > 0 ? ofSubject : all, ({ zone, callers, name }) => zone ?? (callers.join() || name));
  const measured = Array.from(byPlace.values(), (rows) => ({ nodes: [...new Set(rows.flatMap(({ callers }) => callers))], rows }));
  if (measured.length > 0) return measured;
  const callers = [...nodes.keys()].filter((node) => nodes[node]?.isCaller);
  if (callers.length === nodes.length) return [];
  // A caller that the words name stands alone.
  const groups = Map.groupBy(callers, (node) => (account.named.has(node) ? `node ${node}` : `${nodes[node]?.group} ${nodes[node]?.zone}`));
  return Array.from(groups.values(), (own) => ({ nodes: own, rows: [] }));
}

function describeCaller(film: Film, party: Party, elapsed: number): Caller {
  const { topology, account } = film;
  const { nodes, rows } = party;
  const listNames = (node: number): string[] => [topology.nodes[node]?.name ?? '', topology.nodes[node]?.group ?? ''];
  const [zone = -1, ...otherZones] = new Set(nodes.map((node) => topology.nodes[node]?.zone ?? -1));
  const names = nodes.flatMap(listNames);
  const told = findFact(account.explanation?.facts ?? [], 'targets');
  const targets = told && names.includes(told.from) ? told.names : [];
  return {
    name: nameCallers(topology, party),
    nodes,
    zone: otherZones.length === 0 ? zone : -1,
    targets: [...topology.nodes.keys()].filter((node) => listNames(node).some((name) => targets.includes(name))),
    ...(rows.length > 0 ? countCalls(film, party, elapsed) : predictFate(film, names)),
  };
}

function nameCallers(topology: TopologyView, { nodes, rows: [row] }: Party): string {
  const own = nodes.flatMap((node) => topology.nodes[node] ?? []);
  const [first] = own;
  if (!first) return row?.name || 'others';
  if (own.length === 1) return nodeLabel(first.name);
  const zone = own.every((node) => node.zone === first.zone) ? topology.zones[first.zone]?.name : undefined;
  const groups = new Set(own.map(({ group }) => group));
  return `${groups.size === 1 ? first.group : 'callers'}${zone === undefined ? '' : ` in ${zone}`}`;
}

function countCalls(film: Film, { nodes, rows }: Party, elapsed: number): Fate {
  const { summary } = film.run;
  const { late, failed, total } = countSteps(rows.flatMap(({ steps }) => steps.slice(0, elapsed)));
  if (total === 0) return unknown;
  const isWhole = total === countSteps(rows.flatMap(({ steps }) => steps)).total;
  const until = isWhole ? '' : ' so far';
  const ofAll = (count: number, words: string): string[] => [
    `${formatCount(count)} of ${counted(total, 'call')} ${words}${until}`,
    `${formatCount(count)} of ${formatCount(total)} ${words}${until}`,
    `${formatCount(count)} ${words}${until}`,
    `${formatCount(count)} ${words}`,
  ];
  const wrong = listWrongAnswers(film).filter(({ node }) => nodes.includes(node));
  if (wrong.some(({ at }) => findStep(at, summary?.served?.duration ?? 0) < elapsed))
    return { fates: ['gets a conflicting answer', 'conflicting answer', 'conflict'], look: 'bad' };
  const lost = sum(addCounts(rows.map(({ lostSteps }) => lostSteps)).slice(0, elapsed));
  const writes = counted(lost, 'write');
  if (lost > 0) return { fates: [`loses ${writes}${until}`, `loses ${writes}`], look: 'bad' };
  if (isOnLosingSide(film, nodes, elapsed)) return { fates: ['is on the side that loses', 'its side loses'], look: 'bad' };
  const isBystander = failed < minHurtShare * total || summary?.explanation?.outcome.kind === 'loses-writes';
  if (failed > 0) return { fates: ofAll(failed, failed === 1 ? 'fails' : 'fail'), look: isBystander ? 'warn' : 'bad' };
  if (late > 0) return { fates: ofAll(late, 'late'), look: 'warn' };
  const empty = findFact([...(summary?.explanation?.facts ?? []), ...(summary?.explanation?.asides ?? [])], 'empty-answers');
  const isOnlyCaller = summary?.served?.rows.every((row) => row.name !== empty?.name || rows.includes(row));
  if (empty && isWhole && isOnlyCaller && rows.some(({ name }) => name === empty.name))
    return { fates: [`${formatCount(empty.count)} of ${counted(empty.total, 'answer')} to ${empty.name}: ${empty.reply}`], look: 'warn' };
  // An answer doesn't help if the run fails for what it contains.
  const failsElsewhere = summary?.served?.rows.some(({ steps }) => countSteps(steps).failed > 0);
  return { fates: ofAll(total, 'answered'), look: summary?.result === 'holds' || failsElsewhere ? 'good' : 'plain' };
}

/** From the fork on. */
function isOnLosingSide({ account, run, violationMs }: Film, nodes: readonly number[], elapsed: number): boolean {
  const [loser] = account.facts.find(({ fact }) => fact.kind === 'undone')?.nodes ?? [];
  if (loser === undefined || violationMs === null || findStep(violationMs, run.durationMs) >= elapsed) return false;
  const sides = bandsAt(run, violationMs).flatMap(({ reach }) => (reach?.kind === 'sides' ? reach.sides : []));
  return sides.some((side) => side.includes(loser) && nodes.some((node) => side.includes(node)));
}

function predictFate({ account: { explanation }, isPredicted }: Film, names: readonly string[]): Fate {
  if (!explanation || !isPredicted) return unknown;
  const { subject, outcome, facts, asides = [] } = explanation;
  const isOfCaller = subject.kind === 'caller';
  const cutOff = isOfCaller ? facts.flatMap((fact) => ('from' in fact ? fact.from : [])) : [];
  const isCutOff = cutOff.some((name) => names.includes(`${name}`));
  if (!isCutOff && !findFact(asides, 'callers')?.clients.some((name) => names.includes(name))) return unknown;
  const isCertain = isCutOff || (!isOfCaller && outcome.kind === 'harmed' && outcome.isCertain && outcome.outcomes.includes('stops'));
  return { fates: isCertain ? ['gets no answer', 'no answer'] : ['is at risk'], look: 'bad' };
}
