import { escapeCommands, visibleCharacters } from '../../base/printable.ts';
import type { Shape } from '../diagram/shapes.ts';

/** Text for an element or a quoted attribute of XML or HTML. XML 1.0 can't represent most control characters, so they are made visible. */
export function escapeXml(text: string): string {
  const escaped = visibleCharacters(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll('\n', '&#10;')
    .replaceAll('\t', '&#9;');
  return escapeCommands(escaped, (character) => `&#${character.charCodeAt(0)};`);
}

export function writeShape(part: Shape | string): string {
  if (typeof part === 'string') return escapeXml(part);
  const attributes = Object.entries(part.attributes).map(([name, value]) => ` ${name}="${escapeXml(`${value}`)}"`);
  return `<${part.tag}${attributes.join('')}>${part.children.map(writeShape).join('')}</${part.tag}>`;
}
