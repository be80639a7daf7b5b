/* What the heading of a column, or the name of an attribute, says about its values. */

/** `StartPort` and `start_port` are `start` and `port`. */
export function splitHeading(heading: string): string[] {
  const spaced = heading.replace(/(?<=[a-z])(?=[A-Z])/g, ' ');
  return spaced.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

const listWords = (...lines: readonly string[]): string[] => lines.join(' ').split(' ');

/** They say whose name or coordinate it is. Alone, as in `B to A`, they can mean anything. */
const qualifiers = listWords('source target src dst dest destination from to start end local remote peer a b z link edge pub deg degrees');
const names = listWords(
  'name label alias title id uuid key no nr index row address moniker 名称 编号',
  'node device hostname circuit channel flow validator port interface tailport headport',
);
const remarks = listWords(
  'comment comments note notes remark remarks description desc details website url 备注 说明',
  'latitude longitude lat lon lng long x y pos position coordinates geometry',
  // Graphviz, yEd, Gephi and D3 draw with these.
  'graphics color fillcolor fontcolor fontname fontsize shape style width height penwidth fixedsize margin image tooltip',
  'xlabel headlabel taillabel arrowhead arrowtail arrowsize constraint minlen lp',
);
const harmless: readonly string[] = [...names, ...remarks];

/** All words count, so that `duct id` isn't taken for a name. A heading such as `#` has none. */
function consistsOf(heading: string, nouns: readonly string[]): boolean {
  const words = splitHeading(heading).map((word) => word.replace(/\d+$/, ''));
  const own = words.filter((word) => word !== '' && word !== 'number' && !qualifiers.includes(word));
  return words.length === 0 || (own.length > 0 && own.every((word) => nouns.includes(word)));
}

/** Whether its values tell rows apart, as those of `circuit` or `StartPort` do. */
export const holdsNames = (heading: string): boolean => consistsOf(heading, names);

/** Names, comments and coordinates change no verdict. */
export const isHarmless = (heading: string): boolean => consistsOf(heading, harmless);
