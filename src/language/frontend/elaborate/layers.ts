/* `connects` lines, and the `over` of a `run` line. */

import { listed } from '../../../base/units.ts';
import type { RunCode } from '../../model/system-code.ts';
import type { Connects, Run } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { spanOf, spanOfProperty } from '../syntax.ts';
import { isError, typeToString } from '../types/type.ts';
import type { Elaboration } from './context.ts';
import type { StateInfo } from './state.ts';
import { calledAs, type ElaboratedRun, type Qualifier, type SystemContext } from './system-context.ts';

/** The names of the variables that hold a member's connections. */
export function elaborateConnects(lines: readonly Connects[], states: readonly StateInfo[], context: Elaboration): string[] {
  const names = states.map(({ name }) => name);
  const named = lines.flatMap(({ variables }) => variables).filter(({ name }) => name !== undefined);
  return named.flatMap((variable) => {
    const span = spanOf(variable);
    const state = states.find(({ name }) => name === variable.name);
    if (!state) {
      const advice = didYouMean(nearest(variable.name, names), span, `Declare it: \`var ${variable.name}: Set<Node> = {}\`.`);
      context.error('DS1001', span, `there is no state variable \`${variable.name}\``, advice);
      return [];
    }
    context.use(span, state.declaration);
    const { type } = state;
    if (type.kind === 'Set' && type.of.kind === 'Node') return state.name;
    if (isError(type)) return [];
    context.error('DS1005', span, `connections are a Set<Node>, but \`${state.name}\` is ${typeToString(type)}`, {
      help: 'Keep the peers in a variable of that type, and name it here.',
    });
    return [];
  });
}

/** Adds `over` to the runs. A layer may be declared after those above it. */
export function addLayers(written: ReadonlyMap<RunCode, Run>, system: SystemContext): RunCode[] {
  const runs = [...written.keys()];
  for (const [at, [run, line]] of [...written].entries()) {
    const over = line.over ? resolveLayer({ name: line.over, span: spanOfProperty(line, 'over') }, system)?.run : undefined;
    if (over === undefined) continue;
    const span = spanOfProperty(line, 'over');
    if (system.deployments[at]?.protocol.code.isExternal) {
      system.context.error('DS1299', span, `\`${run.called}\` is a program, so it can't run over connections`, {
        why: 'A program learns its neighbors only once, when it starts.',
        help: 'Remove `over`.',
      });
      continue;
    }
    if (!isBelow(runs, at, over)) {
      runs[at] = { ...run, over };
      continue;
    }
    system.context.error('DS1299', span, `\`${run.called}\` would run over itself`, {
      help: 'Remove `over` from the lowest layer.',
    });
  }
  return runs;
}

function isBelow(runs: readonly RunCode[], wanted: number, top: number | undefined): boolean {
  return top !== undefined && (top === wanted || isBelow(runs, wanted, runs[top]?.over));
}

/** Returns null after reporting a name that is no layer. */
export function resolveLayer({ name, span }: Qualifier, system: SystemContext): ElaboratedRun | null {
  const lower = system.resolveRun({ name, span });
  if (!lower) return null;
  if (lower.protocol.code.connects) return lower;
  const layers = system.deployments.filter(({ protocol }) => protocol.code.connects).map((each) => `\`${calledAs(each)}\``);
  system.context.error('DS1299', span, `\`${name}\` keeps no connections`, {
    why: 'A protocol offers its connections with a `connects` line.',
    help: layers.length > 0 ? `Here, only ${listed(layers)} can be a layer.` : 'Run such a protocol on these nodes, and name that one.',
  });
  return null;
}
