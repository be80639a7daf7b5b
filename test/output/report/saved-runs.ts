import type { ValueBranch, ValueTree } from '../../../src/base/value-tree.ts';
import type { Trace } from '../../../src/execution/simulator/trace/trace.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { planOf, setUp } from '../../../src/pipeline/plan.ts';
import { PreparedSystems } from '../../../src/pipeline/prepared-system.ts';
import { streamTrace } from '../../../src/pipeline/stream-trace.ts';
import { TraceWriter, traceHeader } from '../../../src/stored/trace/trace-file.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

/** Runs the first seed of a file. `save` and `stream` give its trace file, from memory and from a second run. */
export function runToSave(text: string, keepsValues = true) {
  const code = uncheckedSystems('saved.dsys', text)[0]!;
  const limits = { ...defaultLimits, keepsValues };
  const request = { code, scenarios: [], seed: 1, runs: 1, trace: true, summary: true, constants: {}, limits };
  const result = runScenarios(request).results[0]!;
  const shown = result.shown!;
  const header = traceHeader(result, shown, shown.trace!, { tool: '', file: '', content: '', constants: [] });
  const save = (parts = [shown.trace!]) => {
    const pieces: string[] = [];
    const writer = new TraceWriter((piece) => pieces.push(piece));
    writer.header(header);
    for (const part of parts) writer.add(part);
    writer.finish(false);
    return pieces.join('');
  };
  const stream = () => {
    const prepared = new PreparedSystems().of(0, request, {});
    const setup = setUp(request, planOf(request, prepared).parts[0]!, prepared);
    if ('findings' in setup) throw new Error('it has no run');
    const parts: Trace[] = [];
    streamTrace(
      setup,
      1,
      (part) => parts.push(structuredClone(part)),
      () => false,
    );
    return save(parts);
  };
  return { ...shown, summary: result.summary!, header, save, stream };
}

export function readRecords<Item = unknown[]>(file: string, name: string): Item[] {
  const lines = file.trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line)).flatMap(({ table, records }) => (table === name ? records : []));
}

type Change = [
  time: number,
  node: string,
  variable: string,
  value: ValueTree | null,
  index?: number,
  removed?: number,
  key?: string | null,
];

/** The variables of a trace file with one node, by the rules of the manual. */
export function rebuildValues(file: string, until: number): Map<string, ValueTree> {
  const values = new Map<string, ValueTree>();
  for (const [time, , variable, value, index, removed = 0, key] of readRecords<Change>(file, 'values')) {
    if (time > until) break;
    if (index === undefined) {
      values.set(variable, value!);
      continue;
    }
    const old = values.get(variable) as ValueBranch;
    const items = old.items.toSpliced(index, removed, ...(value === null ? [] : [value]));
    values.set(variable, { ...old, items, keys: old.keys.toSpliced(index, removed, ...(key ? [key] : [])) });
  }
  return values;
}
