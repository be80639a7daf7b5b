/* Compares texts in languages that dsys doesn't read, such as Terragrunt and Helm's templates, line by line. */

import { inBoth, type Versions } from '../../../base/versions.ts';
import { isNamedLike } from '../availability.ts';

/** Whether they differ in more than comments, alignment, minor versions, harmless values, and new assignments with unsuspicious names. */
export function differsInCode(texts: Versions<string>): boolean {
  const lines = inBoth(texts, codeLinesOf);
  const known = new Set(lines.old.map(assignedName));
  const isAddition = (name: string | undefined): boolean =>
    name !== undefined &&
    !known.has(name) &&
    !(['copies', 'availability', 'origins', 'switches'] as const).some((list) => isNamedLike(list, name));
  // A number or a switch may replace a default under any name, and a block may hold anything.
  const counts = (line: string): boolean =>
    !isAddition(assignedName(line)) || /= "?(\d+|true|false)"?$|[[{]/.test(line.replaceAll('${', ''));
  return lines.old.join('\n') !== lines.now.filter(counts).join('\n');
}

function assignedName(line: string): string | undefined {
  return /^\s*(\w+) = /.exec(line)?.[1];
}

function codeLinesOf(source: string): readonly string[] {
  return source.split('\n').flatMap((written) => {
    // A template's actions also run inside a comment of YAML.
    const line = written
      .replace(/(^|\s)(#|\/\/)[^"'{]*$|^\s*(#|\/\/)(?!.*\{\{).*/, '')
      .replace(/(?<=\S)\s+/g, ' ')
      .trimEnd();
    const isHarmless = isNamedLike('harmless', /^[\s"-]*(\w+)"? ?[:=] ?["']?[\w./:@-]+["']?,?$/.exec(line)?.[1] ?? '');
    return line === '' || isHarmless ? [] : line.replace(/(?<![\d.])(\d+)\.\d+\.\d+(?![\d.])/g, '$1');
  });
}
