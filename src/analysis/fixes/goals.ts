import { WeakMemo } from '../../base/memo.ts';
import { contains } from '../../base/source.ts';
import { probabilityQuestions } from '../../language/model/builtins/probability-questions.ts';
import { flowQuestions } from '../../language/model/builtins/questions.ts';
import type { Expression, ProtocolCode } from '../../language/model/code.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { childrenOf, walkExpression } from '../../language/model/walk.ts';
import { mentioned, parametersOfPauses } from '../facts/mentions.ts';

const known = new WeakMemo<ProtocolCode, ReadonlySet<string>>();

/**
 * The parameters that state a goal (an availability target, an accepted risk) or an assumption (the peak load), as opposed to a
 * setting. Changing one makes a finding go away and leaves the real system as it was, so no fix does. The derived
 * parameters of a product are included, because a `run` line can't set them.
 */
export function goalsOf(protocol: ProtocolCode): ReadonlySet<string> {
  return known.get(protocol, findGoals);
}

/** Whether another value would describe another system, as for its architecture or a measured time. */
export function isLeftAlone({ documentation }: { readonly documentation: string }): boolean {
  return documentation.includes('Quick fixes leave it alone.');
}

/** How an author marks a goal or an assumption that the requirements don't reveal. */
const marker = /^\s*(Goal|Assumption):/;

function findGoals(protocol: ProtocolCode): ReadonlySet<string> {
  const marked = protocol.parameters
    .filter(({ documentation, isDerived }) => isDerived || marker.test(documentation))
    .map(({ name }) => name);
  if (protocol.handlers.length === 0) return new Set([...marked, ...boundsOfMeasures(protocol)]);
  const settings = parametersReadBy([protocol.handlers, protocol.state, protocol.sharding], protocol);
  // No handler reads a setting that only the product's own requirements model.
  const own = protocol.requirements.filter(({ span }) => protocol.product && contains(protocol.product.span, span));
  const bounds = boundsOfMeasures({ ...protocol, requirements: own });
  for (const name of mentioned(own, 'parameter')) if (!bounds.includes(name)) settings.add(name);
  return new Set([...marked, ...protocol.parameters.map(({ name }) => name).filter((name) => !settings.has(name))]);
}

/** The parameters that the code reads, directly or through quorums, constants, functions and other parameters' defaults. */
function parametersReadBy(code: unknown, protocol: ProtocolCode): Set<string> {
  const { quorums, constants, functions, parameters } = protocol;
  const declared = Object.entries({ quorum: quorums, constant: constants, function: functions, parameter: parameters });
  const reached = new Set<unknown>([code]);
  for (const part of reached) {
    for (const [kind, declarations] of declared) {
      const names = mentioned(part, kind);
      for (const declaration of declarations) if (names.has(declaration.name)) reached.add(declaration);
    }
  }
  return new Set(parameters.filter((parameter) => reached.has(parameter)).map(({ name }) => name));
}

/** The built-in names that measure how good a deployment is. */
const measures: ReadonlySet<string> = new Set([
  ...Object.keys(probabilityQuestions).filter((name) => name !== 'confirmations_for'),
  ...Object.keys(flowQuestions),
  ...['resilience', 'load', 'capacity', 'splitting', 'quorum_latency', 'utilisation', 'slow_utilisation'],
  ...['flood_messages', 'gossip_reach', 'gossip_miss', 'random_connectivity'],
]);

const comparisons: ReadonlySet<string> = new Set(['<', '<=', '>', '>=', '==']);

/**
 * Finds the goals of a protocol that has no handlers, and so reads its parameters only in requirements. A parameter is
 * a goal if it is compared with a measure, or if it is a real number that bounds a comparison. A real number or
 * duration that is passed to a measure, such as a percentile or an MTBF, is an assumption.
 */
function boundsOfMeasures(protocol: ProtocolCode): string[] {
  const typeOf = (name: string): string | undefined => protocol.parameters.find((parameter) => parameter.name === name)?.type.kind;
  const isMeasure = (part: Expression): boolean => (part.kind === 'intrinsic' || part.kind === 'given') && measures.has(part.name);
  const hasMeasure = (part: Expression): boolean => {
    const constant = part.kind === 'constant' ? protocol.constants.find(({ name }) => name === part.name) : undefined;
    return isMeasure(part) || (constant === undefined ? childrenOf(part) : [constant.value]).some(hasMeasure);
  };
  const goals: string[] = [];
  const visit = (part: Expression): void => {
    if (isMeasure(part)) {
      goals.push(...[...parametersReadBy(part, protocol)].filter((name) => typeOf(name) === 'Real' || typeOf(name) === 'Duration'));
    }
    if (part.kind !== 'binary' || !comparisons.has(part.operator)) return;
    for (const side of [part.left, part.right]) {
      const other = side === part.left ? part.right : part.left;
      if (hasMeasure(other) && !hasMeasure(side)) goals.push(...parametersReadBy(side, protocol));
      else if (side.kind === 'parameter' && side.type.kind === 'Real') goals.push(side.name);
    }
  };
  for (const { condition } of protocol.requirements) walkExpression(condition, visit);
  for (const { value } of protocol.constants) walkExpression(value, visit);
  return goals;
}

/** The settings on which the length of a deployment's failover depends. */
export function listFailoverSettings({ protocols }: System, { protocol: index, assumed }: Deployment): string[] {
  const protocol = protocols[index];
  if (!protocol || assumed?.failover) return [];
  const read = parametersOfPauses(protocol);
  return protocol.parameters.flatMap((each) =>
    read.has(each.name) && !goalsOf(protocol).has(each.name) && !isLeftAlone(each) ? each.name : [],
  );
}
