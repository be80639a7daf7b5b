import type { Span } from '../../../base/source.ts';
import { describeUnread, type Unread, type ValueProblem } from '../../../findings/unread.ts';
import type { LinkAttributes, Network, NodeGroup, System } from '../system.ts';
import type { SystemCode } from '../system-code.ts';
import { walkExpression } from '../walk.ts';
import type { ExpandContext } from './context.ts';

/*
 * Weighs what the readers of maps and traffic files have left out or doubt. It is `refused` if a verdict would rest on a misreading,
 * `open` if dsys can't tell whether it matters, and only `noted` if it can't turn a failure into a pass.
 */

type Weight = 'refused' | 'open' | 'noted';

interface DataFile {
  /** The name by which users accept what is open. */
  readonly subject: string;
  readonly path: string;
  readonly span: Span;
  readonly unread: readonly Unread[];
  readonly group?: NodeGroup | undefined;
}

interface Uses {
  readonly hasTraffic: boolean;
  readonly hasLatencyGoal: boolean;
  /** Whether anything else travels over the links. */
  readonly sends: boolean;
  /** Whether a link of the map gets this figure neither from there nor from a line of the system. */
  readonly lacks: (isLacking: (link: LinkAttributes) => boolean) => boolean;
}

/** DS1284 and DS1285. */
export function reportUnread(context: ExpandContext, network: Network): Pick<System, 'partlyReadFiles'> {
  const { code } = context;
  const open = listFiles(context).filter((file) => {
    const uses = findUses(code, network, file.group);
    const weights = file.unread.map((part) => report(context, file, part, weigh(part, uses)));
    return weights.includes('open');
  });
  if (open.length === 0 || expects(code, 'DS1284')) return {};
  return { partlyReadFiles: open.map(({ subject, path, span }) => ({ subject, path, span })) };
}

function report(context: ExpandContext, { path, span }: DataFile, part: Unread, weight: Weight): Weight {
  const { message, ...advice } = describeUnread(path, part);
  const isRefused = weight === 'refused' && !expects(context.code, 'DS1285');
  context.report(weight === 'refused' ? 'DS1285' : 'DS1284', isRefused ? 'error' : 'information', span, message, advice);
  context.broken ||= isRefused;
  return weight;
}

function expects({ expectedFindings, expectedInComments = [] }: SystemCode, code: string): boolean {
  return expectedFindings.some((line) => line.code === code) || expectedInComments.includes(code);
}

function listFiles({ code, groups }: ExpandContext): DataFile[] {
  const maps = code.groups.flatMap(({ name, map }, index) => (map ? { ...map, subject: name, group: groups[index] } : []));
  const tables = (code.demands ?? []).flatMap((line) => ('table' in line ? { ...line, subject: 'traffic' } : []));
  return [...maps, ...tables];
}

function findUses(code: SystemCode, network: Network, group: NodeGroup | undefined): Uses {
  let hasLatencyGoal = false;
  for (const { requirement } of code.networkGoals ?? []) {
    walkExpression(requirement.condition, (part) => {
      hasLatencyGoal ||= part.kind === 'given' && part.name === 'worst_latency';
    });
  }
  const { first = 0, size = 0 } = group ?? {};
  const isInside = (node: number): boolean => node >= first && node < first + size;
  return {
    hasTraffic: code.demands !== undefined,
    hasLatencyGoal,
    sends: code.runs.length + code.services.length + code.scenarios.length > 0,
    lacks: (isLacking) =>
      network.linkClass.some(
        (own, link) => isInside(network.from[link]!) && isInside(network.to[link]!) && isLacking(network.classes[own]!),
      ),
  };
}

function weigh(part: Unread, uses: Uses): Weight {
  switch (part.kind) {
    case 'alike-names':
    case 'joined-ducts':
    case 'blank-ducts':
      return 'refused';
    case 'above-headings':
      return part.isData ? 'refused' : 'open';
    case 'values':
      return weighValue(part.problem, uses);
    // These only add load or take routes away.
    case 'repeated-pairs':
    case 'times':
    case 'outer-links':
    case 'one-way-links':
      return 'noted';
    // Only a `traffic` line asks about load.
    case 'demands':
      return 'noted';
    default:
      return 'open';
  }
}

/** Other tools mean other things by `capacity` and `metric`, so an odd value is refused only if a goal needs it. */
function weighValue(problem: ValueProblem, { hasTraffic, hasLatencyGoal, sends, lacks }: Uses): Weight {
  const weighUse = (hasGoal: boolean): Weight => {
    if (hasGoal) return 'refused';
    return sends || hasTraffic ? 'open' : 'noted';
  };
  switch (problem) {
    case 'status':
    case 'loss':
    case 'access':
      return 'refused';
    case 'bandwidth':
    case 'mark':
    case 'unit':
      return lacks(({ bandwidth }) => bandwidth === null) ? weighUse(hasTraffic) : 'noted';
    case 'metric':
      return lacks(({ metric }) => metric === undefined) ? weighUse(hasTraffic || hasLatencyGoal) : 'noted';
    case 'metric-direction':
      return weighUse(hasTraffic || hasLatencyGoal);
    case 'degrees':
      return lacks(({ span }) => span === null) ? weighUse(hasLatencyGoal) : 'noted';
    // The lower bandwidth is the worse one.
    case 'direction':
      return 'noted';
  }
}
