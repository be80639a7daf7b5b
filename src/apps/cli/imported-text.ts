import { formatText } from '../../language/frontend/format/format.ts';
import { maxFileLength } from '../../readers/limits.ts';

export const tooLarge = `the .dsys file would be over ${maxFileLength / 1024} KiB`;

export function formatted(text: string): string {
  const result = formatText('file:///import.dsys', text);
  return 'text' in result ? result.text : text;
}
