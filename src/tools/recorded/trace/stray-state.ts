/** Finds values in a log that look like the protocol's state, but aren't in `state` and so aren't compared. */

import { getOrInsert } from '../../../base/get-or-insert.ts';
import { enumerated } from '../../../base/units.ts';
import { Entries, isList, isSameName, nameOf } from '../datum.ts';
import type { LogLine } from './log.ts';

/** Entries that loggers add. A variable can have the same name by chance, as the `log` of Raft does. */
const loggerKey = /^(@.*|(level|log|logger|time|timestamp|ts|thread|caller|source|msg|ecs|process|service|host)(\..*)?)$/i;

/** What was not checked for this reason, as at most one sentence. */
export function strayState(log: readonly LogLine[], variables: readonly string[]): readonly string[] {
  const variableAt = new Map<string, string | null>();
  const found = new Map<string, LogLine>();
  const visit = (pairs: Entries['pairs'], prefix: string, line: LogLine): void => {
    for (const [key, value] of pairs) {
      const path = prefix + (nameOf(key) ?? '');
      if (loggerKey.test(path) && !isList(value)) continue;
      const variable = getOrInsert(variableAt, path, () => variables.find((name) => mentions(path, name)) ?? null);
      if (variable === null) {
        if (value instanceof Entries) visit(value.pairs, `${path}.`, line);
      } else if (line.state?.get(variable) === undefined && !found.has(path)) found.set(path, line);
    }
  };
  for (const line of log) visit(line.others, '', line);
  if (found.size === 0) {
    const isStateless = variables.length > 0 && !log.some(({ state }) => state?.pairs.length);
    return isStateless ? ["the nodes' variables, because no line has a `state`"] : [];
  }
  const places = [...found].map(([path, { file, line }]) => `\`${path}\` (${file}:${line})`);
  return [`${enumerated(places)}; dsys compares only the variables inside \`state\`, so log them there`];
}

/** Whether a key names a variable, as `term`, `vars.term` and `state_term` do. */
function mentions(path: string, variable: string): boolean {
  return path.split(/[./:[\]]/).some((part) => isSameName(part, variable) || isSameName(part, `state${variable}`));
}
