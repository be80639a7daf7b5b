import { spanAfter, spanNear } from '../../../base/source.ts';
import { counted, listed } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import type { Expression } from '../../../language/model/code.ts';
import { listStopBudgets } from '../../../language/model/crash-lengths.ts';
import { isDomain, type NodeBudget } from '../../../language/model/domains.ts';
import type { FaultModel, Zone } from '../../../language/model/system.ts';
import { nameBudget } from '../../../language/model/text/fault-verbs.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** DS2121: `crash 1 of [a, b]` reads like one of these zones, as `outage 1 of [a, b]` does, but it counts nodes. */
export const nodesOfZones = ({ code, system }: Pick<SystemUnderCheck, 'code' | 'system'>): Finding[] =>
  system.faultModels.flatMap((model, index) =>
    model.budgets.flatMap((budget): Finding[] => {
      if (budget.kind === 'outage' || !('count' in budget) || budget.count === 0 || budget.whole || budget.isRolling) return [];
      const written = code.faultModels[index]?.budgets.find(({ span }) => span.start === budget.span.start);
      const names = written && 'count' in written ? namesListed(written.targets, 'zone') : null;
      const zones = system.zones.filter(({ name }) => names?.includes(name));
      // The two readings differ only if the budget is too small for that many whole zones.
      const sizes = zones.map(({ nodes }) => nodes.length).sort((a, b) => b - a);
      const whole = sizes.slice(0, budget.count).reduce((sum, size) => sum + size, 0);
      if (zones.length < 2 || budget.count >= zones.length || whole <= budget.count) return [];
      if (budget.kind === 'crash' && zones.every((zone) => listStopBudgets(model.budgets, 'outage', zone.index).length > 0)) return [];
      return [finding(model, budget, zones)];
    }),
  );

/** The names in a union of zones or of node groups; null for any other expression. */
export function namesListed(targets: Expression, kind: 'zone' | 'group'): string[] | null {
  if (targets.kind === kind) return [targets.name];
  // A single node is wrapped in a set.
  if (targets.kind === 'set' && targets.items.length === 1) return namesListed(targets.items[0] as Expression, kind);
  if (targets.kind !== 'binary' || (targets.operator !== '|' && targets.operator !== '+')) return null;
  const [left, right] = [namesListed(targets.left, kind), namesListed(targets.right, kind)];
  return left && right && [...left, ...right];
}

function finding(model: FaultModel, budget: NodeBudget, zones: readonly Zone[]): Finding {
  const { count, span, countSpan, targetsSpan } = budget;
  const verb = nameBudget(budget);
  const names = zones.map(({ name }) => name);
  const noun = zones.some(isDomain) ? 'domain' : 'zone';
  const explicit = `nodes & (${names.join(' + ')})`;
  const isOutage = verb === 'crash';
  const ofZones: Fix = isOutage
    ? {
        title: `Let ${counted(count, `whole ${noun}`)} fail, with \`outage\``,
        edits: [{ span: spanNear(span, { end: countSpan.start }), text: 'outage ' }],
      }
    : { title: `Count whole ${noun}s`, edits: [{ span: spanAfter(countSpan), text: ` ${count === 1 ? noun : `${noun}s`}` }] };
  const whole = `\`${isOutage ? `outage ${count}` : `${verb} ${counted(count, noun)}`} of [${names.join(', ')}]\``;
  return {
    code: 'DS2121',
    severity: 'warning',
    span,
    message: `\`${model.name}\` doesn't cover a whole ${noun}: this budget counts ${counted(count, 'node')} in ${listed(names)}, not ${counted(count, noun)}.`,
    why: `Unless the count is followed by \`${noun}\`, the name of a ${noun} in a \`${verb}\` budget stands for the nodes in it.`,
    help: `For whole ${noun}s, write ${whole}. If you mean single nodes, name their groups or write \`${explicit}\`.`,
    fixes: [ofZones, { title: 'Make the budget count single nodes explicitly', edits: [{ span: targetsSpan, text: explicit }] }],
    numbers: { count },
  };
}
