import type { Fix } from '../../../base/finding.ts';
import { uniqueBy } from '../../../base/group-by.ts';
import { spanAfter } from '../../../base/source.ts';
import { durationLiteral, roundTo } from '../../../base/units.ts';
import type { Expression } from '../../../language/model/code.ts';
import { endsOf } from '../../../language/model/network/link-id.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import type { CallCode, SystemCode } from '../../../language/model/system-code.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { Link } from '../../../theory/graphs/edge-connectivity.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { goneNodes } from '../../../theory/quorums/fault-sets.ts';
import { Engine } from '../../engine/index.ts';
import type { FixCandidate } from '../../fixes/candidates.ts';
import type { FixTrials } from '../../fixes/fixes.ts';
import { hasWrittenLinks, writeNewLinks } from '../../fixes/new-links.ts';
import { type Caller, type CallerOutage, listCallers, listServers } from '../../needs/callers.ts';
import { judgeCaller, type OutageLimit } from './scores.ts';

/** More links than this are a new design, and no quick fix. */
const maxNewLinks = 8;

/** The spare nodes that are tried in the place of one that fails. */
const maxSpares = 3;

/** More targets, a second path, or a shorter `reroute`. */
export function findCallerFixes(trials: FixTrials, caller: Caller, model: FaultModel, outage: CallerOutage, limit: OutageLimit): Fix[] {
  const { code, system } = trials;
  const position = listCallers(system).indexOf(caller);
  const isFixed = (tried: System): boolean => {
    const engine = new Engine(tried, { effort: trials.effort, shouldStop: trials.shared.shouldStop });
    const same = listCallers(tried)[position];
    const faults = tried.faultModels[system.faultModels.indexOf(model)]!;
    return same?.workload === caller.workload && judgeCaller(engine, same, faults, limit).kind === 'holds';
  };
  const isLate = outage.route !== null && outage.route.reroute < Infinity;
  const lists = isLate ? [shortenReroutes(code, limit.time)] : [addTargets(code, system, caller), addPaths(code, system, caller, outage)];
  return trials.find(
    lists.map((candidates) => ({ candidates, monotone: false })),
    isFixed,
  );
}

/** To half of the limit, which leaves time for a timeout and a retry. Only numbers that are written in a `link` line change. */
export function shortenReroutes({ links }: SystemCode, limit: number): FixCandidate[] {
  const time = roundTo(limit / 2, 1);
  const isLong = (name: string, value: Expression): boolean =>
    name === 'reroute' && value.kind === 'literal' && Number(value.value) > limit;
  const long = links.flatMap(({ attributes }) => attributes.flatMap(({ name, value }) => (isLong(name, value) ? value : [])));
  if (long.length === 0) return [];
  const shortened = links.map((link) => ({
    ...link,
    attributes: link.attributes.map((each) =>
      long.includes(each.value) ? { ...each, value: { ...each.value, value: time } as Expression } : each,
    ),
  }));
  const text = durationLiteral(time);
  const edits = uniqueBy(long, ({ span }) => spanKey(span)).map(({ span }) => ({ span, text }));
  return [{ title: `Lower \`reroute\` to ${text}`, edits, cost: 1, key: `reroute ${text}`, overrides: { links: shortened } }];
}

/** The groups of its targets, all groups that offer the operation, and more `retries` for `nearest`. */
function addTargets(code: SystemCode, system: System, { line }: Caller): FixCandidate[] {
  const written = line && code.workloads.flatMap(({ calls }) => calls).find(({ span }) => spanKey(span) === spanKey(line.span));
  if (!line || !written?.target) return [];
  const rewrite = (changes: Partial<CallCode>): FixCandidate['overrides'] => {
    const workloads = code.workloads.map((each) => ({
      ...each,
      calls: each.calls.map((call) => (call === written ? { ...call, ...changes } : call)),
    }));
    return { declarations: { workloads } };
  };
  const { span, type } = written.target;
  const listGroups = (nodes: readonly number[]): string[] => [
    ...new Set(nodes.map((node) => system.groups[system.nodes[node]!.group]!.name)),
  ];
  const toExpression = (name: string): Expression => ({ kind: 'group', name, type: { kind: 'Set', of: { kind: 'Node' } }, span });
  const servers = listServers(system, line);
  const offersAll = (groups: readonly string[]): boolean =>
    system.nodes.every(({ index, group }) => !groups.includes(system.groups[group]!.name) || servers.includes(index));
  const wider = [listGroups(line.targets), listGroups(servers)].filter(offersAll).map((groups): FixCandidate => {
    const nodes = groups.join(' + ');
    const target = groups
      .map(toExpression)
      .reduce((left, right) => ({ kind: 'binary', operator: '|', left, right, type: left.type, span }));
    return {
      title: `Send \`${line.operation}\` to ${line.isNearest ? 'the nearest' : 'any'} node of \`${nodes}\``,
      edits: [{ span, text: type.kind === 'Node' && !line.isNearest ? `any(${nodes})` : nodes }],
      cost: groups.length / 10,
      key: `targets ${spanKey(span)} ${nodes}`,
      overrides: rewrite({ target }),
    };
  });
  return [...(line.isNearest ? [1, 2, 3].flatMap((more) => raiseRetries(written, line.retries + more, rewrite)) : []), ...wider];
}

function raiseRetries(call: CallCode, count: number, rewrite: (changes: Partial<CallCode>) => FixCandidate['overrides']): FixCandidate[] {
  const old = call.attributes.find(({ name }) => name === 'retries');
  const last = call.attributes.at(-1);
  if (last === undefined) return [];
  const span = old?.value.span ?? spanAfter(last.span);
  const retries = { name: 'retries', span, value: { kind: 'literal', value: count, type: { kind: 'Int' }, span } } as const;
  return [
    {
      title: `Set \`retries\` of \`${call.operation}\` to ${count}, so that it also tries the next nearest nodes`,
      edits: [{ span, text: old ? `${count}` : `, retries: ${count}` }],
      cost: count / 100,
      key: `retries ${spanKey(call.span)} ${count}`,
      overrides: rewrite({ attributes: [...call.attributes.filter((each) => each !== old), retries] }),
    },
  ];
}

/** Gives the links of a failed node to another one of its group, for the calling nodes alone and then for all. Or it doubles a cut link. */
function addPaths(code: SystemCode, system: System, { calls }: Caller, { faults, cut = [] }: CallerOutage): FixCandidate[] {
  if (!hasWrittenLinks(code) || system.network.complete) return [];
  const { out } = graphOf(system.network, system.nodes.length);
  const callers = new Set(calls.map(({ from }) => from));
  const failed = goneNodes(system, faults);
  const around = failed.flatMap((node) => {
    const { first, size } = system.groups[system.nodes[node]!.group]!;
    const spares = Array.from({ length: size }, (_, at) => first + at).filter((spare) => !failed.includes(spare));
    return spares.slice(0, maxSpares).flatMap((spare) => {
      const missing = out[node]!.filter((other) => other !== spare && !out[spare]!.includes(other)).map((other): Link => [other, spare]);
      return [missing.filter(([other]) => callers.has(other)), missing];
    });
  });
  return [...around, cut.map(endsOf)]
    .filter(({ length }) => length > 0 && length <= maxNewLinks)
    .map((links) => {
      const lines = links.map((link) => `\`link ${nodeNames(system, link).join(' -- ')}\``);
      return writeNewLinks(code, system, { title: `Add ${lines.join(' and ')}`, links });
    });
}
