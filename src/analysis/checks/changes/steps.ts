import { stringLiteral } from '../../../base/source-text.ts';
import { counted, formatNumber, formatShare, listed } from '../../../base/units.ts';
import type { Work } from '../../../base/work.ts';
import { type StepKind, stepKinds } from '../../../language/model/builtins/steps.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import type { Configuration } from '../../../language/model/expand/change-states.ts';
import { displayName } from '../../../language/model/product.ts';
import type { StepCode } from '../../../language/model/step-code.ts';
import type { System } from '../../../language/model/system.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';
import { findLackingQuorum } from './commit-quorum.ts';
import { type AllowedStep, ImpossibleChange, type Migration } from './migration.ts';
import type { StepVerdict } from './verdict.ts';

/** What an operator does in one step. */
export interface Action {
  readonly kind: StepKind;
  /** -1 for `set`. */
  readonly node: number;
  /** The node that `move` moves to. */
  readonly target?: number;
  /** The stake that the node gets. Without it, a node that joins has its own, or else that of `heirOf`. */
  readonly stake?: number | undefined;
  /** The member that moves to the node, if that takes several steps. */
  readonly heirOf?: number | undefined;
  /** The line of the change, unless the search has chosen the action. */
  readonly line?: StepCode;
}

/** A period of a step in which nothing changes. */
export interface Phase {
  readonly configuration: Configuration;
  /** A member that doesn't answer because of the step. Null before the step is committed and once it is complete. */
  readonly absent: number | null;
}

export interface Step extends Action {
  readonly allowed: AllowedStep;
  readonly before: Configuration;
  readonly after: Configuration;
  /** The last one is the state after the step. */
  readonly phases: readonly Phase[];
}

const plus = (nodes: readonly number[], node: number): number[] => [...nodes, node].sort((a, b) => a - b);
const minus = (nodes: readonly number[], node: number): number[] => nodes.filter((each) => each !== node);

/**
 * The step, or the reason why the product refuses it. Whether the resulting system can be built, and has a quorum, is not examined here.
 * Throws `UnknownStake`.
 */
export function stepOf(migration: Migration, before: Configuration, action: Action): Step | string {
  const { kind, node, line } = action;
  const all = migration.allowedSteps(before);
  const allowed = all.find((each) => each.kind === kind && (each.settings.length === 0 || each.settings.includes(line?.name ?? '')));
  if (allowed === undefined) {
    const product = `\`${displayName(migration.states.protocol)}\``;
    if (kind === 'set_stake') return `${product} doesn't count votes by stake`;
    const kinds = [...new Set(all.map((each) => stepKinds[each.kind]))];
    return kinds.includes('set') && kind === 'set'
      ? `${product} declares no step that changes \`${line?.name}\``
      : `${product} has no step \`${stepKinds[kind]}\`, only ${listed(kinds, 10)}`;
  }
  const refusal = refusalOf(migration, before, action, allowed);
  if (refusal !== null) return refusal;
  const after = configurationAfter(migration, before, action);
  const isAbsent = kind === 'restart' || kind === 'upgrade' || (kind === 'add' && !allowed.caughtUp);
  // While a setting is rolled out, some members have the old value and some have the new one.
  const restarting = kind === 'set' && allowed.restarts ? before.voters.filter((each) => !migration.down.includes(each)) : [];
  // A fault can also come before the step is committed. Unless members are down at the start, another check covers that state.
  const isUnchecked = migration.down.length > 0 && before === migration.states.start && after !== before;
  const phases = [
    ...(isUnchecked ? [{ configuration: before, absent: null }] : []),
    ...(isAbsent ? [{ configuration: after, absent: node }] : []),
    ...[before, after].flatMap((configuration) => restarting.map((absent) => ({ configuration, absent }))),
    { configuration: after, absent: null },
  ];
  return { ...action, allowed, before, after, phases };
}

function refusalOf(migration: Migration, { voters, learners }: Configuration, action: Action, allowed: AllowedStep): string | null {
  const { kind, node, target } = action;
  const { subject, down, states, change } = migration;
  if (kind === 'set_stake') {
    const declaration = `declare it with \`(stake: ${action.stake})\` instead`;
    return voters.includes(node) ? null : `${migration.quote(node)} has no vote at this point; if it joins later, ${declaration}`;
  }
  const isMember = (each: number): boolean => voters.includes(each) || learners.includes(each);
  const joins = kind === 'add' || kind === 'add_learner' ? node : target;
  if (joins !== undefined && isMember(joins)) return `${migration.quote(joins)} is already a member of ${subject}`;
  const hasOtherRole = !isMember(node) && !states.start.voters.includes(node) && states.deployment.members.includes(node);
  if (hasOtherRole && (kind === 'remove' || kind === 'move' || kind === 'promote')) {
    return `${migration.quote(node)} doesn't have the role \`${change.role}\`, which this change is about`;
  }
  if (joins !== node && kind !== 'set' && !isMember(node) && !hasOtherRole)
    return `${migration.quote(node)} isn't a member of ${subject} at this point`;
  if (kind !== 'remove' && down.includes(target ?? node)) return `${migration.quote(target ?? node)} is down`;
  if (kind === 'promote' && !learners.includes(node)) return `${migration.quote(node)} already votes`;
  if (kind === 'move' && learners.includes(node)) return `${migration.quote(node)} is only a learner`;
  if (kind === 'remove' && `${voters}` === `${node}`) return `${migration.quote(node)} is the last member of ${subject}`;
  if (kind === 'add_learner' && learners.length >= allowed.limit) {
    return `${subject} allows ${allowed.limit <= 0 ? 'no learners' : `only ${counted(allowed.limit, 'learner')} at a time`}`;
  }
  const failed = allowed.needsAllUp ? down.find((each) => voters.includes(each)) : undefined;
  return failed === undefined ? null : `${subject} refuses this step while ${migration.quote(failed)} is down, so remove that member first`;
}

function configurationAfter(migration: Migration, before: Configuration, action: Action): Configuration {
  const { kind, node, target = -1, line } = action;
  const { voters, learners, settings } = before;
  const stakes = stakesAfter(migration, before, action);
  if (kind === 'add' || kind === 'promote') return { voters: plus(voters, node), learners: minus(learners, node), settings, stakes };
  if (kind === 'set_stake') return { ...before, stakes };
  if (kind === 'add_learner') return { ...before, learners: plus(learners, node) };
  if (kind === 'remove') return { voters: minus(voters, node), learners: minus(learners, node), settings, stakes };
  if (kind === 'set' && line?.value) return { ...before, settings: { ...settings, [line.name]: migration.value(line.value) } };
  if (kind !== 'move') return before;
  const moved = (value: Value): Value =>
    typeof value === 'object' && value?.kind === 'list' ? { ...value, items: value.items.map(moved) } : value === node ? target : value;
  const lists = nodeLists(migration).map(({ name, value }) => [name, moved(settings[name] ?? value)]);
  return { voters: plus(minus(voters, node), target), learners, settings: { ...settings, ...Object.fromEntries(lists) }, stakes };
}

/** The node that gets a vote or another stake in a step, or null if there is none. */
export function stakedIn({ kind, node, target }: Action): number | null {
  if (kind === 'move') return target ?? null;
  return kind === 'add' || kind === 'promote' || kind === 'set_stake' ? node : null;
}

function stakesAfter({ stakes }: Migration, before: Configuration, action: Action): Configuration['stakes'] {
  const node = stakedIn(action);
  if (node === null) return before.stakes;
  if (action.stake !== undefined) return { ...before.stakes, [node]: action.stake };
  return stakes.afterJoining(node, before, action.kind === 'move' ? action.node : action.heirOf);
}

/** The value of a `set stake` line, in which `weight(…)` means the stakes before it. */
function evaluateStake(migration: Migration, { value, valueText }: StepCode, before: Configuration): number {
  const { span } = value!;
  const stake = Number(migration.value(value!, systemEnvironment(migration.systemAt(before) as System)));
  if (!(stake >= 0 && Number.isFinite(stake))) throw new ImpossibleChange(`a stake must be 0 or more, but this is ${stake}`, span);
  const total = migration.stakes.sum(before.voters, before);
  if (!/^[\d.\s]+%$/.test(valueText) || total < 2) return stake;
  const help = `Write it like the other stakes: ${valueText} of their sum is ${formatNumber(stake * total)}.`;
  throw new ImpossibleChange(`this stake is a share, but those of the members add up to ${formatNumber(total)}`, span, help);
}

/** The settings that list nodes, such as an assignment of partitions. */
export function nodeLists({ states }: Migration): { readonly name: string; readonly value: Value }[] {
  const listsNodes = (type: Type | undefined): boolean => type?.kind === 'List' && (type.of.kind === 'Node' || listsNodes(type.of));
  return states.deployment.arguments.filter((_, at) => {
    const parameter = states.protocol.parameters[at];
    return !parameter?.isDerived && listsNodes(parameter?.type);
  });
}

/** The steps that the lines of a change stand for. Throws `ImpossibleChange`, `UnknownStake` and OutOfWork. */
export function writtenSteps(migration: Migration, work: Work, lines: readonly StepCode[] = migration.change.steps): Step[] {
  const steps: Step[] = [];
  let configuration = migration.states.start;
  for (const line of lines) {
    const nodes = line.nodes ? migration.nodes(line.nodes) : [-1];
    const targets = line.kind === 'move' && line.value ? migration.nodes(line.value) : null;
    const stake = line.kind === 'set_stake' ? evaluateStake(migration, line, configuration) : undefined;
    if (targets !== null && targets.length !== nodes.length) {
      throw new ImpossibleChange(`${counted(nodes.length, 'node')} can't move to ${counted(targets.length, 'node')}`, line.span);
    }
    for (const [at, node] of nodes.entries()) {
      const target = targets?.[at];
      const actions = target === undefined ? [{ kind: line.kind, node, stake }] : moveOf(migration, configuration, node, target);
      for (const action of actions) {
        const step = stepOf(migration, configuration, { ...action, line });
        const system = typeof step === 'string' ? step : (findLackingQuorum(migration, step) ?? migration.systemAt(step.after));
        if (typeof step === 'string' || typeof system === 'string') {
          throw new ImpossibleChange(
            `step ${steps.length + 1} (\`${stepText(migration, { ...action, line })}\`) is impossible: ${system}`,
            line.span,
          );
        }
        work.spend(step.after === configuration ? 100 : 100 * migration.system.nodes.length);
        steps.push(step);
        configuration = step.after;
      }
    }
  }
  return steps;
}

/** Unless the product can move a member in one step, the new node joins, as a learner if possible, and then the old one leaves. */
function moveOf(migration: Migration, configuration: Configuration, node: number, target: number): Action[] {
  const allowed = migration.allowedSteps(configuration);
  if (allowed.some(({ kind }) => kind === 'move')) return [{ kind: 'move', node, target }];
  const learns = allowed.some(({ kind, limit }) => kind === 'add_learner' && configuration.learners.length < limit);
  const joining = (learns ? (['add_learner', 'promote'] as const) : (['add'] as const)).map((kind) => ({
    kind,
    node: target,
    heirOf: node,
  }));
  return migration.down.includes(node) ? [{ kind: 'remove', node }, ...joining] : [...joining, { kind: 'remove', node }];
}

/** An action as it is written in a change. */
export function stepText(migration: Migration, { kind, node, target = -1, stake, line }: Action): string {
  const name = migration.nameOf(node);
  if (kind === 'set_stake') return `set stake = ${stake} on ${name}`;
  if (kind === 'add_learner') return `add ${name} as learner`;
  if (kind === 'move') return `move ${name} to ${migration.nameOf(target)}`;
  if (kind === 'upgrade') return `upgrade ${name} to ${stringLiteral(line?.name ?? '')}`;
  return kind === 'set' ? `set ${line?.name} = ${line?.valueText.replace(/\s+/g, ' ')}` : `${kind} ${name}`;
}

/** What the operator does in the step with this number, and then checks. Placeholders are always filled in as code. */
export function instructionsOf(migration: Migration, step: Step, number: number): Pick<StepVerdict, 'instructions' | 'verify'> {
  const { node, target = -1, after, line, allowed } = step;
  const key = allowed.keys[allowed.settings.indexOf(line?.name ?? '')];
  const value = key && line?.value ? migration.value(line.value) : null;
  const stake = migration.stakes.of(stakedIn(step) ?? node, after);
  const values: Readonly<Record<string, string>> = {
    node: migration.nameOf(node),
    target: migration.nameOf(target),
    members: after.voters.flatMap((each) => (migration.down.includes(each) ? [] : migration.nameOf(each))).join(', '),
    stake: String(stake),
    share: formatShare(stake === 0 ? 0 : stake / migration.stakes.sum(after.voters, after)),
    version: line?.name ?? '',
    setting: key ?? line?.name ?? '',
    value:
      typeof value === 'object'
        ? (line?.valueText.replace(/\s+/g, ' ') ?? '')
        : String(line?.value?.type.kind === 'Duration' ? Number(value) / 1e6 : value),
    step: `${migration.change.name}-${number}`,
  };
  const filled = (template: string): string =>
    template.replace(/\{(node|target|members|stake|share|version|setting|value|step)\}/g, (_, name: string, at: number) => {
      const text = (values[name] ?? '').replaceAll('`', "'");
      const isInCode = template.slice(0, at).split('`').length % 2 === 0;
      return isInCode ? text : `\`${text}\``;
    });
  const down = downIn(migration, after);
  return {
    instructions: (migration.down.includes(node) && allowed.ifDown.length > 0 ? allowed.ifDown : allowed.run).map(filled),
    verify: filled(allowed.verify) + (down.length > 0 ? ` Ignore only the errors caused by ${migration.quote(...down)} being down.` : ''),
  };
}

/** The failed nodes that haven't been removed yet. */
export function downIn({ down, states }: Migration, { voters }: Configuration): number[] {
  return down.filter((node) => voters.includes(node) || !states.start.voters.includes(node));
}
