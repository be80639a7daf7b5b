import { formatRatio } from '../../base/units.ts';
import type { Expression } from '../../language/model/code.ts';
import { textKey } from '../../language/model/expand/expand.ts';
import type { Deployment, FaultModel, NodeGroup, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { FixCandidate } from './candidates.ts';

/** A weight is lowered in at most this many equal steps. */
const maxSteps = 20;

/** A smaller `weight` or `stake` for a group that can fail, or for its heaviest node if the weights are listed. */
export function* smallerWeights(
  code: SystemCode,
  system: System,
  { members }: Deployment,
  group: NodeGroup,
  model: FaultModel | null,
): Generator<FixCandidate> {
  const attribute = code.groups[group.index]?.attributes.find(({ name }) => name === 'weight' || name === 'stake');
  const { weights } = group.attributes;
  if (attribute === undefined || model === null || weights.length === 0) return;
  const weight = weights.reduce((most, each) => Math.max(most, each));
  const position = weights.indexOf(weight);
  const node = system.nodes[group.first + position];
  const canFail = model.budgets.some(
    (budget) => 'count' in budget && (budget.kind === 'outage' || budget.nodes.includes(group.first + position)),
  );
  const isListed = attribute.value.kind === 'list';
  const literal = literalIn(attribute.value.kind === 'list' ? attribute.value.items[position] : attribute.value);
  const count = isListed ? 1 : group.size;
  if (literal === null || !canFail || count >= members.length || !Number.isInteger(weight)) return;
  const others = members.reduce((sum, member) => sum + (system.nodes[member]?.weight ?? 1), 0) - count * weight;
  const share = (of: number): string => formatRatio(Math.round((100 * count * of) / (others + count * of)) / 100);
  const step = Math.ceil(weight / maxSteps);
  for (let lower = weight - step; lower > 0; lower -= step) {
    yield {
      title: `Reduce the share of \`${isListed ? node?.name : group.name}\` from ${share(weight)} to ${share(lower)} of the ${attribute.name}`,
      action: `Reduce the share of \`${isListed ? node?.name : group.name}\` to ${share(lower)}`,
      edits: [{ span: literal.span, text: String(lower) }],
      cost: 0.8,
      key: `weight ${textKey(literal.span)} ${lower}`,
      overrides: { literals: { [textKey(literal.span)]: lower } },
    };
  }
}

export function literalIn(value: Expression | undefined): Expression | null {
  if (value?.kind === 'convert') return literalIn(value.value);
  return value?.kind === 'literal' ? value : null;
}
