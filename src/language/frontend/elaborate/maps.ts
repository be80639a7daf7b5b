import { Memo, WeakMemo } from '../../../base/memo.ts';
import { listed } from '../../../base/units.ts';
import type { MapOptions } from '../../../readers/maps/builder.ts';
import { mapExtensions, mapFormatOf } from '../../../readers/maps/formats.ts';
import { MapError } from '../../../readers/maps/map-error.ts';
import { readMap } from '../../../readers/maps/read-map.ts';
import { mapAttributes } from '../../model/builtins/attributes.ts';
import type { MapCode, NetworkMap } from '../../model/network/map.ts';
import type { Attribute, Expression, NodeGroup, SystemMember } from '../generated/ast.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../syntax.ts';
import { valueDeclaration } from './attributes.ts';
import type { Elaboration } from './context.ts';
import type { SystemContext } from './system-context.ts';

type GroupOptions = MapOptions & { readonly hosts?: readonly string[] };

/** By the version of a file, and then by the options. */
const readings = new WeakMemo<object, Memo<NetworkMap | MapError>>();

export const isMapOption = ({ name }: Attribute): boolean => Object.hasOwn(mapAttributes, name);

/** Reads the map of a group into the system's code, so that workers need no file. Returns null after reporting an error. */
export function elaborateMap(node: NodeGroup, path: string, { context, file: { tables } }: SystemContext): MapCode | null {
  const span = spanOfProperty(node, 'map');
  const refuse = (message: string, help?: string): null => {
    context.error('DS1282', span, message, help === undefined ? {} : { help });
    return null;
  };
  if (node.$container.$type !== 'System') return refuse("a change can't add a map", 'Declare the group in the system.');
  const [file, format, options] = [tables.get(path), mapFormatOf(path), optionsOf(node, context)];
  if (!options) return null;
  if (options.zones !== undefined && node.placement)
    return refuse(`\`${node.name}\` has both a placement and \`zones\``, 'Remove one of them.');
  if (!file || !format) {
    const endings = listed(mapExtensions, mapExtensions.length);
    return refuse(`\`${path}\` isn't the path of a map`, `Name a file relative to this one. The known extensions are ${endings}.`);
  }
  const { text, error } = file;
  if (text === undefined) return refuse(error === undefined ? `there is no file \`${path}\`` : `\`${path}\` can't be read: ${error}`);
  const map = readings.get(file, () => new Memo(200)).get(JSON.stringify(options), () => readMap(format, text, options));
  if (map instanceof MapError) return refuse(`\`${path}\` can't be read: ${map.message}`, map.help);
  const { hosts: patterns } = options;
  const idle = patterns?.find((pattern) => !map.names.some((name) => matches(pattern, name)));
  if (idle !== undefined) return refuse(`no node of \`${path}\` matches \`${idle}\` in \`hosts\``, `Its nodes are ${listed(map.names)}.`);
  const hosts = patterns && map.names.flatMap((name, position) => (patterns.some((pattern) => matches(pattern, name)) ? position : []));
  const isTraffic = (member: SystemMember): boolean =>
    member.$type === 'Traffic' && member.from?.$type === 'StringLiteral' && tables.get(member.from.value)?.text === text;
  const hasTraffic = node.$container.members.some(isTraffic);
  const unread = map.unread.filter(({ kind }) => kind !== 'demands' || !hasTraffic);
  return { ...map, unread, path, span, ...(hosts && { hosts }) };
}

/** `*` stands for any text, and letter case doesn't count. Names may have the other special characters of globs. */
function matches(pattern: string, name: string): boolean {
  const text = `\n${name.toLowerCase()}\n`;
  let from = 0;
  return `\n${pattern.toLowerCase()}\n`.split('*').every((part) => {
    const at = text.indexOf(part, from);
    from = at + part.length;
    return at >= 0;
  });
}

/** Options are literals, because they decide which nodes and zones have names, before any constant has its value. */
function optionsOf({ attributes }: NodeGroup, context: Elaboration): GroupOptions | null {
  const items = attributes?.items.filter(isMapOption) ?? [];
  const options = items.map((item) => {
    const word = mapAttributes[item.name as keyof typeof mapAttributes];
    context.use(nameSpanOf(item), valueDeclaration(item.name, word));
    if (items.find(({ name }) => name === item.name) !== item) context.error('DS1213', nameSpanOf(item), `\`${item.name}\` is given twice`);
    const option = item.value && optionOf(item);
    if (option === null)
      context.error('DS1282', spanOf(item.value), `\`${item.name}\` must be written like \`${word.example}\``, { why: word.summary });
    return option;
  });
  return options.every(Boolean) ? Object.assign({}, ...options) : null;
}

function optionOf({ name, value }: Attribute): GroupOptions | null {
  if (name === 'hosts') {
    if (value.$type !== 'ListLiteral') return null;
    const hosts = value.items.flatMap((item) => (item.$type === 'StringLiteral' ? item.value : []));
    return hosts.length === value.items.length ? { hosts } : null;
  }
  if (name === 'zones' || name === 'ducts') return value.$type === 'StringLiteral' ? { [name]: value.value } : null;
  if (name === 'one_way') return value.$type === 'BooleanLiteral' ? { isOneWay: value.value === 'true' } : null;
  const columns = value.$type === 'ListLiteral' ? value.items.map(columnOf) : [];
  return areColumns(columns) ? { columns } : null;
}

const columnOf = (item: Expression): string | number => (item.$type === 'StringLiteral' ? item.value : Number(textOf(item)));

export function areColumns(columns: readonly (string | number)[]): boolean {
  const valid = new Set(columns.filter((column) => (typeof column === 'string' ? column !== '' : Number.isInteger(column) && column >= 1)));
  return valid.size === columns.length && (valid.size === 2 || valid.size === 3);
}
