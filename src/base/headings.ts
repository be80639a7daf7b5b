/* What the heading of a column, or the name of an attribute, says about its values. */

/** `StartPort` and `start_port` are `start` and `port`. */
export function splitHeading(heading: string): string[] {
  const spaced = heading.replace(/(?<=[a-z])(?=[A-Z])/g, ' ');
  return spaced.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Whether a heading has only these words, apart from numbers and a unit in brackets. */
export function consistsOf(heading: string, words: ReadonlySet<string>): boolean {
  return splitHeading(heading.replace(/(?<=.)[([].*/s, '')).every((word) => words.has(word.replace(/\d+$/, '')) || /^\d+$/.test(word));
}

const names: readonly string[] = [
  'name label alias title id uuid key no nr number index row address pub moniker 名称 编号',
  'link edge node device hostname circuit cable channel flow validator port interface tailport headport',
  'source target src dst dest destination from to start end local remote peer a b z',
];
const remarks: readonly string[] = [
  'comment comments note notes remark remarks description desc details website url 备注 说明',
  'latitude longitude lat lon lng long x y pos position coordinates geometry geocode',
  // Graphviz, yEd, Gephi and D3 draw with these.
  'graphics color fillcolor fontcolor fontname fontsize shape style width height penwidth fixedsize margin image tooltip r g',
  'xlabel headlabel taillabel arrowhead arrowtail arrowsize dir constraint minlen lp',
];

const nameWords: ReadonlySet<string> = new Set(names.join(' ').split(' '));
const harmlessWords: ReadonlySet<string> = new Set([...names, ...remarks].join(' ').split(' '));

/** Whether its values tell rows apart, as those of `circuit` or `StartPort` do. */
export const holdsNames = (heading: string): boolean => consistsOf(heading, nameWords);

/** Names, comments and coordinates change no verdict. All words count, so that `duct id` isn't taken for a name. */
export const isHarmless = (heading: string): boolean => consistsOf(heading, harmlessWords);
