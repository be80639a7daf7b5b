import { listed } from '../../../base/units.ts';
import { canRelay, hasRelays } from '../../../execution/simulator/network/relays.ts';
import { type OpenItem, openItem } from '../../../findings/gap-names.ts';
import type { Budget } from '../../../language/model/budget.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { adversariesOf, budgetsOf, canTrackRefusing, readsRefusing } from '../environment/explored-code.ts';
import { constraintsText } from '../properties/constraints.ts';
import type { TraceStep, TransitionSystem } from '../transitions/transition-system.ts';

/** The runs that the fault model allows and no search tries, as in `ExplorationReport.notChecked`. */
export function gapsOf(
  system: System,
  exploration: Exploration,
  model: TransitionSystem,
  prefix: readonly TraceStep[] = [],
): readonly OpenItem[] {
  const budgets = budgetsOf(system, exploration);
  const recovers = budgets.some((budget) => budget.kind === 'byzantine' && budget.count > 0 && budget.recovers);
  const faulty = (kind: 'byzantine' | 'omission'): readonly number[] =>
    budgets.flatMap((budget) => (budget.kind === kind && budget.count > 0 ? budget.nodes : []));
  const hasOmittingRelay = hasRelays(system) && faulty('omission').some((node) => canRelay(system, node));
  const hasByzantineClient = faulty('byzantine').some((node) => exploration.calls.some(({ clients }) => clients.includes(node)));
  const hasCrash = budgets.some((budget) => budget.kind === 'crash' && budget.count > 0);
  const hidesCrashes = hasCrash && !canTrackRefusing(system, exploration) && readsRefusing(system, exploration);
  const cutting = model.constraints?.cutting ?? [];
  const adversaries = adversariesOf(system, exploration).map(({ name }) => name);
  return [
    ...(cutting.length > 0
      ? [openItem('constrained-runs', [], `what happens after a run violates ${constraintsText(cutting, 'or')}`)]
      : []),
    ...(model.obligations?.gaps.values() ?? []),
    ...(missesDuplicates(model, prefix)
      ? [
          openItem(
            'early-duplicates',
            [],
            "duplicates of the messages that arrived before the search's starting state; to try one, start from a scenario whose `deliver` has `again: true`",
          ),
        ]
      : []),
    ...(hasOmittingRelay
      ? [
          openItem(
            'relay-omissions',
            [],
            'messages that a node with an `omission` fault drops while it relays them for others; add a `loss` budget',
          ),
        ]
      : []),
    ...(adversaries.length > 0
      ? [openItem('other-attacks', adversaries, `Byzantine attacks other than ${listed(adversaries)}, because of \`adversary: written\``)]
      : []),
    ...(hasByzantineClient ? [openItem('byzantine-clients', [], 'calls that a Byzantine client makes up; add them as `call` lines')] : []),
    ...(recovers ? [openItem('recovering-attacker', [], 'runs in which a Byzantine node becomes honest again (`recovers`)')] : []),
    ...(hasByzantineRelay(model)
      ? [openItem('altering-relays', [], 'runs in which a Byzantine node alters a message that it relays for others')]
      : []),
    ...(hidesCrashes
      ? [openItem('visible-crashes', [], 'runs in which `refusing` shows a crashed node; explore them without outages and liveness')]
      : []),
    ...listLinkGaps(system, budgets),
  ];
}

function listLinkGaps({ network, demands }: System, budgets: readonly Budget[]): OpenItem[] {
  const breaksRoutes = !network.complete && budgets.some(({ kind }) => kind === 'crash' || kind === 'outage' || kind === 'partition');
  const lost = (subject: string, cause: string): OpenItem =>
    openItem('lost-messages', [subject], `messages that are lost ${cause}; run a scenario with \`chaos\``);
  return [
    ...(breaksRoutes && network.classes.some(({ reroute }) => reroute) ? [lost('reroute', 'during the time to `reroute`')] : []),
    ...(demands && network.classes.some(({ bandwidth }) => bandwidth) ? [lost('traffic', 'on links that `traffic` overloads')] : []),
  ];
}

/** A message is duplicated by the step that delivers it, so a search can't duplicate the messages that its prefix has delivered. */
function missesDuplicates({ cache: { actions, messages, outcomes }, faults }: TransitionSystem, prefix: readonly TraceStep[]): boolean {
  if (prefix.filter(({ leavesCopy }) => leavesCopy).length >= faults.duplicates) return false;
  return prefix.some(({ outcome, leavesCopy }) => {
    const message = (outcomes.action[outcome] as number) - actions.firstMessage;
    return message >= 0 && !leavesCopy && faults.mayDuplicate(messages.wayOf(message));
  });
}

/** Whether a message with fields was routed over a node that can be Byzantine. */
function hasByzantineRelay({ cache, faults, byzantineMessages }: TransitionSystem): boolean {
  if (!byzantineMessages) return false;
  return cache.outcomes.emitted.some((sent) =>
    sent.some((message) => {
      const { fields } = cache.messages.typeOf(message);
      const { relays } = cache.messages.wayOf(message);
      return fields.length > 0 && relays.some((node) => faults.mayBeByzantine([node]));
    }),
  );
}
