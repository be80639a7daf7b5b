import { readNodeNames, scanJson } from '../maps/json.ts';
import { failAtLine } from '../maps/map-error.ts';
import { DemandBuilder, type DemandReading } from './builder.ts';

/** Reads `graph.demands`, in which TopoHub stores SNDlib's traffic by the ids of the nodes. Each demand flows both ways. */
export function readJsonDemands(text: string): DemandReading {
  const names = readNodeNames(text);
  const builder = new DemandBuilder();
  const scanner = scanJson(text);
  let [line, counted] = [1, 0];

  function readMembers(readValue: (node: number) => void): void {
    if (scanner.token !== '{') scanner.fail('has demands that aren\'t written like `{"a": {"b": 5}}`');
    scanner.list('}', 0, () => {
      for (; counted < scanner.start; counted++) if (text[counted] === '\n') line++;
      const id = unquote(scanner.next());
      readValue(builder.mention(names.get(id) ?? id, line));
      scanner.skip(',');
    });
  }

  const path: string[] = [];
  for (let key = ''; !(scanner.token === '{' && key === '"demands"' && path.length === 2 && path[1] === '"graph"'); key = scanner.next()) {
    if (scanner.token === '') failAtLine(1, "doesn't begin an object with `graph.demands`");
    if (scanner.token === '{' || scanner.token === '[') path.push(key);
    if (scanner.token === '}' || scanner.token === ']') path.pop();
  }
  readMembers((from) =>
    readMembers((to) => {
      const cell = unquote(scanner.next());
      builder.add(from, to, cell, line);
      builder.add(to, from, cell, line);
    }),
  );
  return builder.finish();
}

const unquote = (token: string): string => (token[0] === '"' ? JSON.parse(token) : token);
