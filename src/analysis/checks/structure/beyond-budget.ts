import { uniqueBy } from '../../../base/unique-by.ts';
import { counted, formatDuration } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { countAmount } from '../../../language/model/amounts.ts';
import { isWithinCuts, linksCutBy } from '../../../language/model/cut-links.ts';
import { zonesPhrase } from '../../../language/model/domains.ts';
import { type ActiveFault, type BudgetExcess, budgetCovers, excessOf } from '../../../language/model/fault-budget.ts';
import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nameBudget } from '../../../language/model/text/fault-verbs.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { FixTrials } from '../../fixes/fixes.ts';
import type { WithFixes } from '../../scorecard/check-findings.ts';
import { missingBudgetText, type UncoveredFault, uncoveredFault } from './beyond-limits.ts';
import { uncoveredLinks } from './link-faults.ts';
import { listedNodes } from './names.ts';

/**
 * DS2111: a fault action in a scenario `under F` exceeds the budgets of F, together with the faults that are active at
 * that time. A failing run then says nothing about F. The finding is only informational if the scenario expects a
 * violation.
 */
export function beyondBudget(system: System, withFixes: WithFixes): Finding[] {
  return system.scenarios.flatMap((scenario) => {
    const model = scenario.faults === null ? undefined : system.faultModels[scenario.faults];
    return model ? uniqueBy(scenarioBeyond(system, scenario, model, withFixes), ({ span }) => spanKey(span)) : [];
  });
}

function scenarioBeyond(system: System, scenario: Scenario, model: FaultModel, withFixes: WithFixes): Finding[] {
  const severity = scenario.expectations.some(({ expect }) => expect.kind === 'violated' || expect.kind === 'reachable')
    ? 'information'
    : 'warning';
  const common = {
    code: 'DS2111',
    severity,
    why: `The requirements are only checked for what \`${model.name}\` allows, so a run with this fault can fail although they hold.`,
    labels: [{ span: model.nameSpan, message: 'the fault model' }],
  } as const;
  const notAllowed = ({ span }: FaultAction, { reason, change }: UncoveredFault): Finding => ({
    ...common,
    span,
    message: `\`${model.name}\` doesn't allow this fault: ${reason}.`,
    headline: `\`${model.name}\` doesn't allow this fault`,
    help: `${change}, or run the scenario under another fault model.`,
  });
  const excesses = excessOf(system, model, scenario.actions);
  return scenario.actions.flatMap((action): Finding[] => {
    if (isWithinCuts(system, model, scenario.actions, action)) return [];
    const uncovered = uncoveredFault(system, scenario, model, action);
    if (uncovered !== null) return [notAllowed(action, uncovered)];
    const excess = excesses.find((each) => each.action === action) ?? findDrawnExcess(system, scenario, model, action);
    if (excess === undefined) {
      const links = uncoveredLinks(system, scenario, model, action);
      return links ? [notAllowed(action, links)] : [];
    }
    const { faults, missing } = excess;
    if (missing && model.cuts && linksCutBy(system, action.action)) {
      return [
        notAllowed(action, { reason: "its `cut` budgets don't cover all the links that are cut", change: 'Cut fewer links at once' }),
      ];
    }
    if (missing) {
      const change = `Add \`${missing === 'partition' ? 'partition' : `${nameBudget({ kind: missing })} …`}\` to \`${model.name}\``;
      return [notAllowed(action, { reason: missingBudgetText(system, action, missing), change })];
    }
    const { kind, nodes, count } = describe(system, excess);
    return [
      withFixes(
        (trials) => (severity === 'warning' ? raisedBudget(system, model, faults, trials) : []),
        (fixes) => ({
          ...common,
          span: action.span,
          message: `At ${formatDuration(action.at)} ${kind}, more than \`${model.name}\` allows.`,
          help: `Inject fewer faults at once, raise the budget of \`${model.name}\`, or run the scenario under another fault model.`,
          witness: { kind: 'nodes', nodes },
          fixes,
          numbers: { beyond: faults.length, struck: count },
        }),
      ),
    ];
  });
}

/** The excess of an action such as `crash(any(peer, 6))`, if it alone is too much whichever nodes a run draws. */
function findDrawnExcess(system: System, { actions }: Scenario, model: FaultModel, timed: FaultAction): BudgetExcess | undefined {
  const { choices: [choice, ...others] = [], ...ofAll } = timed;
  if (!choice?.amount || choice.state || choice.parts || others.length > 0) return undefined;
  const ends = actions.filter(({ action, at }) => (action.kind === 'recover' || action.kind === 'join') && at >= timed.at);
  const [excess] = excessOf(system, model, [ofAll, ...ends]);
  if (!excess) return undefined;
  const covered = excess.all.filter((fault) => !excess.faults.includes(fault));
  const faults = excess.faults.slice(0, Math.max(0, countAmount(choice.amount, excess.all.length) - covered.length));
  return faults.length > 0 ? { ...excess, action: timed, faults, all: [...covered, ...faults] } : undefined;
}

/** A fix that raises the first literal budget that covers all the excess faults, by their number. */
function raisedBudget(system: System, model: FaultModel, unpaid: readonly ActiveFault[], { harm }: FixTrials): Fix[] {
  const kind = (unpaid[0] as ActiveFault).kind;
  for (const budget of model.budgets) {
    if (budget.kind !== kind || !('nodes' in budget) || !budget.countIsLiteral) continue;
    if (!unpaid.every((fault) => fault.kind === kind && budgetCovers(budget, fault, system))) continue;
    const count = budget.count + unpaid.length;
    const raised = { ...model, budgets: model.budgets.map((each) => (each === budget ? { ...budget, count } : each)) };
    if (!harm.isHarmless({ ...system, faultModels: system.faultModels.map((each) => (each === model ? raised : each)) })) continue;
    return [
      {
        title: `Raise \`${nameBudget(budget)}\` of \`${model.name}\` to ${count}`,
        edits: [{ span: budget.countSpan, text: String(count) }],
      },
    ];
  }
  return [];
}

function describe(
  system: System,
  { action, faults, all, coveredZones }: BudgetExcess,
): { readonly kind: string; readonly nodes: string[]; readonly count: number } {
  const worst = (faults[0] as ActiveFault).kind;
  const alike = all.filter((fault) => fault.kind === worst);
  const longest = Math.max(...alike.map(({ pause = 0 }) => pause));
  const briefest = Math.min(...alike.map(({ lasts = 0 }) => lasts));
  const words = {
    crash: briefest > 0 && briefest < Infinity ? `down for ${formatDuration(briefest)}` : 'down',
    byzantine: 'Byzantine',
    timing: alike.every(({ pause }) => pause !== undefined) ? `paused for ${formatDuration(longest)}` : 'slow',
    omission: 'dropping messages',
    outage: 'down',
  } as const;
  const affected = alike.map((fault) => fault.target).sort((a, b) => a - b);
  const outages = coveredZones.length > 0 ? ` in addition to the outage of ${zonesPhrase(system, coveredZones)}` : '';
  const which = action.choices ? '' : ` (${listedNodes(system, affected)})`;
  return {
    kind: `${counted(affected.length, 'node is', 'nodes are')} ${words[worst]}${affected.length > 1 ? ' at once' : ''}${which}${outages}`,
    nodes: nodeNames(system, affected),
    count: affected.length,
  };
}
