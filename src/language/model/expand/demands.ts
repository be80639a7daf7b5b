import { getOrInsert } from '../../../base/get-or-insert.ts';
import { nearest } from '../../../base/nearest.ts';
import { nodeLabel } from '../../../base/node-label.ts';
import { counted, listed } from '../../../base/units.ts';
import { Attributes } from '../attributes.ts';
import { trafficAttributes, trafficFileAttributes } from '../builtins/traffic-attributes.ts';
import { type DemandFile, type DemandPairs, type Demands, maxDemands } from '../demands.ts';
import type { System, SystemNode } from '../system.ts';
import type { DemandCode } from '../system-code.ts';
import { isTotal } from '../totals.ts';
import type { ExpandContext } from './context.ts';

type Columns = Readonly<Record<'from' | 'to' | 'rate', number[]>>;

/** A line with a mistake breaks the system, because goals would pass without its traffic. */
export function expandDemands(context: ExpandContext): Pick<System, 'demands'> {
  if (!context.code.demands) return {};
  const columns: Columns = { from: [], to: [], rate: [] };
  const lines: Demands['lines'][number][] = [];
  for (const line of context.code.demands) {
    lines.push({ span: line.span, first: columns.rate.length });
    if ('table' in line) addFile(context, line, columns);
    else addPairs(context, line, columns);
    if (columns.rate.length <= maxDemands) continue;
    refuse(context, line, `The traffic has more than ${counted(maxDemands, 'pair')} of nodes.`, 'State it between switches or sites.');
    return {};
  }
  return { demands: { from: new Int32Array(columns.from), to: new Int32Array(columns.to), rate: new Float64Array(columns.rate), lines } };
}

function add(columns: Columns, from: number, to: number, rate: number): void {
  if (from === to || rate === 0) return;
  columns.from.push(from);
  columns.to.push(to);
  columns.rate.push(rate);
}

function refuse(context: ExpandContext, { span }: DemandCode, message: string, help: string): void {
  context.report('DS2030', 'error', span, message, { help });
  context.broken = true;
}

function addPairs(context: ExpandContext, line: DemandCode<DemandPairs>, columns: Columns): void {
  const [from, to] = [context.nodeSet(line.from), context.nodeSet(line.to)];
  const { rate } = new Attributes(context, trafficAttributes, line.attributes).values();
  context.broken ||= !from || !to || rate === null;
  if (!from || !to || !rate) return;
  const before = columns.rate.length;
  divide(from, to, rate, columns);
  // Within one set, `->` already leads both ways.
  if (!line.directed && `${from}` !== `${to}`) divide(to, from, rate, columns);
  if (columns.rate.length === before)
    context.report('DS2030', 'warning', line.span, 'This line sends nothing.', { help: 'Name a sender, and another node that receives.' });
}

function divide(senders: readonly number[], receivers: readonly number[], rate: number, columns: Columns): void {
  const receiving = new Set(receivers);
  for (const from of senders) {
    if (columns.rate.length > maxDemands) return;
    const share = rate / (receivers.length - Number(receiving.has(from)));
    for (const to of receivers) add(columns, from, to, share);
  }
}

function addFile(context: ExpandContext, line: DemandCode<DemandFile>, columns: Columns): void {
  const { table } = line;
  const { scale, unit } = new Attributes(context, trafficFileAttributes, line.attributes).values();
  context.broken ||= unit === null && table.hasUnit.includes(false);
  const nodes = findNodes(context, line);
  const peaks = table.times && new Map<string, FlowRates>();
  for (const [at, amount] of table.amounts.entries()) {
    const from = nodes[table.from[at] as number]?.index;
    const to = nodes[table.to[at] as number]?.index;
    if (from === undefined || to === undefined) continue;
    const rate = amount * scale * (table.hasUnit[at] ? 1 : (unit ?? 0));
    if (!peaks) {
      add(columns, from, to, rate);
      continue;
    }
    const { byTime } = getOrInsert(peaks, `${from} ${to} ${table.flows?.[at]}`, () => ({ from, to, byTime: new Map<number, number>() }));
    const time = table.times?.[at] as number;
    byTime.set(time, (byTime.get(time) ?? 0) + rate);
  }
  // No hour has more traffic on any link than all peaks together.
  for (const { from, to, byTime } of peaks?.values() ?? []) {
    add(
      columns,
      from,
      to,
      [...byTime.values()].reduce((most, rate) => Math.max(most, rate)),
    );
  }
}

interface FlowRates {
  readonly from: number;
  readonly to: number;
  readonly byTime: Map<number, number>;
}

const loosen = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s_-]+/g, ' ');

/** The node for each name of a file. Reports the first name that fits none or several. */
function findNodes(context: ExpandContext, line: DemandCode<DemandFile>): (SystemNode | undefined)[] {
  const { names, nameLines } = line.table;
  const byName = new Map<string, SystemNode[]>();
  for (const node of context.nodes) {
    for (const name of new Set([node.name, nodeLabel(node.name)])) getOrInsert(byName, loosen(name), () => []).push(node);
  }
  const found = names.map((name) => {
    const alike = byName.get(loosen(name)) ?? [];
    const same = alike.filter((node) => node.name === name || nodeLabel(node.name) === name);
    return same.length > 0 ? same : alike;
  });
  const [name, ...others] = names.filter((each, at) => found[at]?.length !== 1 && !isTotal(each));
  if (name === undefined) return found.map(([node]) => node);
  const at = names.indexOf(name);
  const rivals = found[at]?.map((node) => node.name) ?? [];
  const subject = `Line ${nameLines[at]} of \`${line.path}\` has \`${name}\``;
  const rest = others.length > 0 ? ` Also check ${listed(others, 3)}.` : '';
  if (rivals.length > 0) refuse(context, line, `${subject}, which fits ${listed(rivals, 3)}.`, `Write the node's full name.${rest}`);
  else refuse(context, line, `${subject}, which isn't a node.`, suggestNode(context, name) + rest);
  return [];
}

function suggestNode({ nodes, groups, zones }: ExpandContext, name: string): string {
  if ([...groups, ...zones].some((each) => each.name === name))
    return `A file names single nodes. For all of \`${name}\`, write a \`traffic\` line with \`->\`.`;
  const labels = nodes.map((node) => nodeLabel(node.name));
  const near = nearest(name, labels);
  return near ? `Did you mean \`${near}\`?` : `The nodes are ${listed(labels, 3)}.`;
}
