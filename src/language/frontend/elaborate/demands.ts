import { WeakMemo } from '../../../base/memo.ts';
import type { DemandReading } from '../../../readers/demands/builder.ts';
import { readDemands } from '../../../readers/demands/read-demands.ts';
import { mapFormatOf } from '../../../readers/maps/formats.ts';
import { MapError } from '../../../readers/maps/map-error.ts';
import { trafficAttributes, trafficFileAttributes } from '../../model/builtins/traffic-attributes.ts';
import type { DemandCode, SystemCode } from '../../model/system-code.ts';
import type { Traffic } from '../generated/ast.ts';
import { isTable } from '../library.ts';
import { spanOf } from '../syntax.ts';
import { elaborateAttributes } from './attributes.ts';
import type { SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';

/** By the version of a file. */
const readings = new WeakMemo<object, DemandReading | MapError>();

export function elaborateDemands(lines: readonly Traffic[], system: SystemContext): Pick<SystemCode, 'demands'> {
  return lines.length === 0 ? {} : { demands: lines.flatMap((line) => elaborateLine(line, system) ?? []) };
}

function elaborateLine(node: Traffic, system: SystemContext): DemandCode | null {
  if (node.from.$type === 'StringLiteral' && !node.to) return elaborateTrafficFile(node, node.from.value, system);
  const span = spanOf(node);
  if (!node.to) {
    const rate = node.from.$type === 'Quantity' && node.from.text.includes('/') ? node.from.text : null;
    const message = rate
      ? `requests are a need of a service, as in \`needs serving(${rate}, api)\``
      : '`traffic` needs receivers, or a file in quotes';
    system.context.error('DS1283', span, message, {
      help: 'Write `traffic a -> b with (rate: 1Gbps)` or `traffic "traffic.csv"`.',
    });
    return null;
  }
  return {
    from: elaborateNodes(node.from, system),
    to: elaborateNodes(node.to, system),
    directed: node.direction === '->',
    attributes: elaborateAttributes(node.attributes, trafficAttributes, 'traffic between nodes', span, system.scope, system.context),
    span,
  };
}

/** The figures become part of the system's code, so that workers need no file. */
function elaborateTrafficFile(node: Traffic, path: string, { context, scope, file: { tables } }: SystemContext): DemandCode | null {
  const span = spanOf(node);
  const attributes = elaborateAttributes(node.attributes, trafficFileAttributes, 'traffic from a file', span, scope, context);
  const refuse = (message: string, help?: string): null => {
    context.error('DS1283', spanOf(node.from), message, help === undefined ? {} : { help });
    return null;
  };
  const [file, isJson] = [tables.get(path), mapFormatOf(path) === 'json'];
  if (!file || !(isJson || isTable(path)))
    return refuse(`\`${path}\` isn't the path of a traffic file`, 'Name a `.csv`, `.tsv`, `.txt` or `.json` file, relative to this one.');
  const { text, error } = file;
  if (text === undefined) return refuse(error === undefined ? `there is no file \`${path}\`` : `\`${path}\` can't be read: ${error}`);
  const reading = readings.get(file, () => readDemands(text, isJson));
  if (reading instanceof MapError) return refuse(`\`${path}\` can't be read: ${reading.message}`, reading.help);
  const { table, lineWithoutUnit, unread } = reading;
  if (lineWithoutUnit === undefined || attributes.some(({ name }) => name === 'unit')) return { path, table, unread, attributes, span };
  return refuse(`line ${lineWithoutUnit} of \`${path}\` has a number without a unit`, 'Say what 1 means, as in `with (unit: 1Mbps)`.');
}
