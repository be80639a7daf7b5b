/** An SVG element as data. */
export interface Shape {
  readonly tag: 'svg' | 'g' | 'rect' | 'circle' | 'path' | 'text' | 'tspan' | 'title';
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly (Shape | string)[];
}

type ToneColor = 'good' | 'warn' | 'warnTint' | 'bad' | 'badTint' | 'pause' | 'pauseTint';

export type Palette = Readonly<Record<'text' | 'muted' | 'paper' | 'soft' | 'dot' | ToneColor, string>>;

export function shape(tag: Shape['tag'], attributes: Shape['attributes'], ...children: readonly (Shape | string)[]): Shape {
  return { tag, attributes, children };
}

export const fontSize: number = 12;

/** There is no way to measure text outside a browser, so these are generous widths for DejaVu Sans, the widest common font. */
export function textWidth(text: string, isBold = false): number {
  const widthOf = (character: string): number => {
    if (" ijl.,:;'/".includes(character)) return 4.1;
    if ('ftr()[]-'.includes(character)) return 5;
    if ('mwMW%@'.includes(character) || character > '~') return 12;
    return character >= 'A' && character <= 'Z' ? 9.4 : 7.7;
  };
  return (isBold ? 1.14 : 1) * [...text].reduce((sum, character) => sum + widthOf(character), 0);
}

/** Breaks a text into at most `most` lines of a width, at spaces if it can, and ends it with an ellipsis if it doesn't fit. */
export function fittedLines(text: string, width: number, most: number, isBold = false): string[] {
  const plain = text.replaceAll('`', '');
  if (textWidth(plain, isBold) <= width) return [plain];
  let [length, used] = [0, most === 1 ? textWidth('…', isBold) : 0];
  for (; used <= width; length++) used += textWidth(plain.charAt(length), isBold);
  const fitting = Math.max(1, length - 1);
  if (most === 1) return [`${plain.slice(0, fitting)}…`];
  const space = plain.lastIndexOf(' ', fitting);
  const end = space > 0 ? space : fitting;
  return [plain.slice(0, end), ...fittedLines(plain.slice(end).trimStart(), width, most - 1, isBold)];
}
