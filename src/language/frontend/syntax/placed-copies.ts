/** How to give a zone, or a list of them, to a copy that is written as `Site(size: 2) in east`. */
export function adviseOnPlacedCopy([, part, given = '', place = '']: readonly string[]): string {
  const type = place.startsWith('[') ? 'List<Zone>' : 'Zone';
  const passed = [given.trim().replace(/,$/, ''), `home: ${place}`].filter(Boolean).join(', ');
  return `Write \`${part}(${passed})\`. In \`part ${part}\`, add the parameter \`home: ${type}\`, and place each node \`in home\`.`;
}
