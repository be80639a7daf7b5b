import { SourceMap } from 'node:module';
import { posix } from 'node:path';
import type { JavaScriptModule } from '../../../execution/simulator/user-program.ts';

/** `FILE:LINE` of the innermost frame of a stack trace that is in the program. It follows the module's source map, if there is one. */
export function placeOf(stack: string, modules: readonly JavaScriptModule[]): string | undefined {
  for (const [, path, line, column] of stack.matchAll(/^\s+at (?:.*\()?(.+):(\d+):(\d+)\)?$/gm)) {
    const module = modules.find((each) => each.path === path);
    if (module) return originOf(module, Number(line), Number(column)) ?? `${path}:${line}`;
  }
  return undefined;
}

function originOf({ path, sourceMap }: JavaScriptModule, line: number, column: number): string | undefined {
  if (sourceMap === undefined) return undefined;
  try {
    const entry = new SourceMap(JSON.parse(sourceMap)).findEntry(line - 1, column - 1);
    return 'originalSource' in entry ? `${posix.join(posix.dirname(path), entry.originalSource)}:${entry.originalLine + 1}` : undefined;
  } catch {
    // A damaged map must not hide the program's own error.
    return undefined;
  }
}
