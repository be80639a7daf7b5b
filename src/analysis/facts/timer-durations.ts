import type { Expression, ProtocolCode } from '../../language/model/code.ts';
import { infimum, supremum, upperQuantile } from '../../language/model/distributions.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import { evaluate } from '../../language/model/evaluate/evaluate.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { Value } from '../../language/model/values.ts';
import { walkExpression } from '../../language/model/walk.ts';
import { ifEvaluable } from './expressions.ts';
import { effectsOf } from './timer-code.ts';

/** Timers above ten minutes are for housekeeping, and no run is expected to outlast them. In ns. */
export const maxReaction: number = 600e9;

/** The range of a timer's duration, in nanoseconds. */
export interface DurationRange {
  readonly shortest: number;
  readonly longest: number;
  /** The state variables that the duration depends on. The range assumes their initial values. */
  readonly state: readonly string[];
}

/** The duration of `set t after delay` in a deployment, or null if it is only known at run time. */
export function durationRange(system: System, deployment: Deployment, delay: Expression): DurationRange | null {
  const protocol = system.protocols[deployment.protocol];
  if (protocol === undefined) return null;
  const environment = deploymentEnvironment(system, deployment);
  const state = new Set<string>();
  let isDrawn = false;
  walkExpression(delay, (inner) => {
    if (inner.kind === 'state') state.add(inner.name);
    isDrawn ||= inner.kind === 'intrinsic' && inner.name === 'random';
  });
  const bound = (end: 'low' | 'high'): number | null => {
    const fixed = isDrawn || state.size > 0 ? settled(delay, protocol, end, (source) => evaluate(source, environment)) : delay;
    return delayAt(evaluate(fixed, environment), end);
  };
  const [low = null, high = null] = ifEvaluable(() => [bound('low'), bound('high')]) ?? [];
  if (low === null || high === null || !(Math.min(low, high) >= 0)) return null;
  return { shortest: Math.min(low, high), longest: Math.max(low, high), state: [...state] };
}

/** Replaces state variables by their initial values, and random draws by the low or high end of their distribution. */
function settled(
  expression: Expression,
  protocol: ProtocolCode,
  end: 'low' | 'high',
  evaluated: (source: Expression) => Value,
): Expression {
  const visit = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(visit);
    if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part)) return part;
    if ('kind' in part && 'type' in part && 'span' in part) {
      const inner = part as Expression;
      if (inner.kind === 'literal') return inner;
      if (inner.kind === 'state') return protocol.state.find(({ name }) => name === inner.name)?.initial ?? inner;
      if (inner.kind === 'intrinsic' && inner.name === 'random') {
        const source = inner.arguments[0];
        const drawn = source === undefined ? null : delayAt(evaluated(visit(source) as Expression), end);
        return drawn === null ? inner : ({ kind: 'literal', value: drawn, type: inner.type, span: inner.span } satisfies Expression);
      }
    }
    return Object.fromEntries(
      Object.entries(part).map(([name, value]) => [name, name === 'span' || name === 'type' ? value : visit(value)]),
    );
  };
  return visit(expression) as Expression;
}

/** The low or high end of a number, range or distribution. For distributions with tails, it is the 1st or 99th percentile. */
export function delayAt(value: Value, end: 'low' | 'high'): number | null {
  if (typeof value === 'number') return value;
  if (typeof value !== 'object' || value === null) return null;
  switch (value.kind) {
    case 'range':
      return end === 'low' ? value.min : value.max;
    case 'constant':
    case 'uniform':
      return end === 'low' ? infimum(value) : supremum(value);
    case 'normal':
    case 'lognormal':
    case 'exponential':
    case 'pareto':
    case 'empirical':
      return upperQuantile(value, end === 'low' ? 0.99 : 0.01);
    default:
      return null;
  }
}

/** The shortest positive duration, in ns, for which a deployment is known to set a timer. */
export function shortestTimer(system: System, deployment: Deployment): number {
  const protocol = system.protocols[deployment.protocol];
  const delays = new Set(protocol ? effectsOf(protocol).flatMap(({ sets }) => sets.map(({ delay }) => delay)) : []);
  return Math.min(...[...delays].map((delay) => durationRange(system, deployment, delay)?.longest || Number.POSITIVE_INFINITY));
}
