/*
 * Up to 0.8, a map was two-way unless its line said otherwise, and no doubtful cell was refused. Stored seeds ran on that network, so
 * their text gets lines that ask for it. Users' files don't, because that reading gave wrong answers.
 */

import type { Span } from '../../base/source.ts';
import { withEdits } from '../../findings/edits.ts';
import type { TextEdit } from '../../findings/finding.ts';
import type { NodeGroup, System } from '../../language/frontend/generated/ast.ts';
import { parseText } from '../../language/frontend/parser.ts';
import { spanOf } from '../../language/frontend/syntax.ts';
import { findAll } from './respellings.ts';

/** Every line keeps its number. */
export function keepFormerMaps(uri: string, text: string): string {
  const { ast } = parseText(uri, text);
  return withEdits(text, [...findAll(ast, 'NodeGroup').flatMap(keepTwoWay), ...findAll(ast, 'System').flatMap(acceptCells)]);
}

function keepTwoWay(group: NodeGroup): TextEdit[] {
  const { map, attributes } = group;
  if (map === undefined || attributes?.items.some(({ name }) => name === 'one_way')) return [];
  if (!attributes) return [insert(spanOf(group), spanOf(group).end, ' (one_way: false)')];
  return [insert(spanOf(attributes), spanOf(attributes).start + 1, 'one_way: false, ')];
}

function acceptCells(system: System): TextEdit[] {
  const hasFiles = system.members.some(
    (member) => member.$type === 'Traffic' || (member.$type === 'NodeGroup' && member.map !== undefined),
  );
  return hasFiles ? [insert(spanOf(system), spanOf(system).end - 1, ' expect finding DS1285 ')] : [];
}

const insert = ({ uri }: Span, at: number, text: string): TextEdit => ({ span: { uri, start: at, end: at }, text });
