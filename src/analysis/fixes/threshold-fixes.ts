import type { Expression } from '../../language/model/code.ts';
import { systemEnvironment } from '../../language/model/environment.ts';
import { textKey } from '../../language/model/expand/expand.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { nodesOf } from '../../language/model/value-operations.ts';
import { childrenOf } from '../../language/model/walk.ts';
import { tryEvaluate } from '../facts/expressions.ts';
import { type FixCandidate, numbersNear } from './candidates.ts';

/** A threshold that is written as a number, in a quorum of the system or in an argument of a run. */
interface Threshold {
  readonly literal: Expression & { readonly kind: 'literal' };
  readonly value: number;
  /** The largest threshold that can be met: the number of parts, or their total weight. */
  readonly most: number;
  /** The name of the quorum or argument, quoted for messages. */
  readonly of: string;
}

/**
 * Candidates that raise or lower the thresholds of the quorums that a run passes to these parameters, nearest values
 * first. Both ways are tried, since a smaller quorum helps availability and a larger one helps intersection. Each
 * threshold is a direction of its own, and values that no set of nodes can meet are skipped.
 */
export function thresholdFixes(
  code: SystemCode,
  system: System,
  deployment: Deployment,
  parameters: ReadonlySet<string>,
): Iterable<FixCandidate>[] {
  const written = code.runs[deployment.index]?.arguments.filter((argument) => parameters.has(argument.name)) ?? [];
  const found = new Map<string, Threshold>();
  const seen = new Set<string>();
  const visit = (expression: Expression, of: string): void => {
    if (expression.kind === 'quorum' && !seen.has(expression.name)) {
      seen.add(expression.name);
      const quorum = code.quorums.find(({ name }) => name === expression.name);
      if (quorum !== undefined) visit(quorum.value, `\`${quorum.name}\``);
    }
    const threshold = thresholdOf(expression, system, of);
    if (threshold !== null) found.set(textKey(threshold.literal.span), threshold);
    for (const child of childrenOf(expression)) visit(child, of);
  };
  for (const { name, value } of written) visit(value, `\`${name}\``);
  return [...found.values()].map((threshold) => candidates(threshold));
}

/** The literal threshold of `atleast(3, …)` or `weighted(…, 5)`, or null for any other expression. */
function thresholdOf(expression: Expression, system: System, of: string): Threshold | null {
  if (expression.kind !== 'intrinsic' || (expression.name !== 'atleast' && expression.name !== 'weighted')) return null;
  const [count, parts] = expression.name === 'atleast' ? expression.arguments : [...expression.arguments].reverse();
  if (count === undefined || parts === undefined) return null;
  const literal = count.kind === 'convert' ? count.value : count;
  if (literal.kind !== 'literal' || typeof literal.value !== 'number' || !Number.isInteger(literal.value)) return null;
  const most = expression.name === 'atleast' ? partCount(parts, system) : totalWeight(parts, system);
  return most === null ? null : { literal, value: literal.value, most, of };
}

function partCount(parts: Expression, system: System): number | null {
  return parts.kind === 'list' ? parts.items.length : (nodesIn(parts, system)?.length ?? null);
}

function totalWeight(parts: Expression, system: System): number | null {
  return nodesIn(parts, system)?.reduce((sum, node) => sum + (system.nodes[node]?.weight ?? 1), 0) ?? null;
}

function nodesIn(parts: Expression, system: System): readonly number[] | null {
  return nodesOf(tryEvaluate(parts, systemEnvironment(system)) ?? null);
}

function* candidates({ literal, value, most, of }: Threshold): Generator<FixCandidate> {
  for (const { changed, step } of numbersNear(value)) {
    if (changed < 1 || changed > most) continue;
    yield {
      title: `${changed > value ? 'Raise' : 'Lower'} the threshold of ${of} from ${value} to ${changed}`,
      edits: [{ span: literal.span, text: String(changed) }],
      cost: step,
      key: `threshold ${textKey(literal.span)} ${changed}`,
      overrides: { literals: { [textKey(literal.span)]: changed } },
    };
  }
}
