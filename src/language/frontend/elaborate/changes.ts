import { spanAfter, spanNear } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { domainAttributes, nodeAttributes } from '../../model/builtins/attributes.ts';
import type { StepKind } from '../../model/builtins/steps.ts';
import type { Expression } from '../../model/code.ts';
import type { StepCode } from '../../model/step-code.ts';
import type { ChangeCode, DomainCode, GroupCode } from '../../model/system-code.ts';
import type { Change, ChangeMembers, ChangeStep, Domain, Expression as ExpressionNode, NodeGroup, System } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../syntax.ts';
import { NODE, NODES, REAL } from '../types/type.ts';
import { requireReason } from './acceptance.ts';
import { elaborateAttributes } from './attributes.ts';
import type { Declaration } from './context.ts';
import { elaborateExpression, inferExpression } from './expressions.ts';
import { elaborateOutcome } from './requirement.ts';
import { faultsOf } from './scenario.ts';
import type { Scope } from './scope.ts';
import { valueSymbol } from './symbols.ts';
import { calledAs, type ElaboratedRun, type SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';
import { elaborateGroup } from './system-nodes.ts';

/** The changes of a system. The key is absent if there are none. */
export function elaborateChanges({ members }: System, system: SystemContext): { readonly changes?: readonly ChangeCode[] } {
  const names = new Map<string, Declaration>();
  const changes = members.flatMap((node) => (node.$type === 'Change' && node.name ? (elaborateChange(node, names, system) ?? []) : []));
  return changes.length > 0 ? { changes } : {};
}

function elaborateChange(node: Change, names: Map<string, Declaration>, system: SystemContext): ChangeCode | null {
  const { context } = system;
  const declaration = system.declare('change', 'change', node, names, `change ${node.name}${node.faults ? ` under ${node.faults}` : ''}`);
  const deployed = deploymentOf(node, system);
  const role = deployed && roleOf(node, deployed, system);
  const faults = faultsOf(node, system);
  const scope = system.scope.child('system');
  const written = node.lines.flatMap((line) => (line.$type === 'NodeGroup' ? line : line.$type === 'ChangeStep' ? (line.group ?? []) : []));
  const groups = written.flatMap((group) => (group.name ? declareGroup(group, scope, system) : []));
  const domains = node.lines.flatMap((line) => (line.$type === 'Domain' ? elaborateJoinedDomain(line, scope, system) : []));
  const members = (kind: ChangeMembers['kind']): Expression | null => {
    const lines = node.lines.filter((line): line is ChangeMembers => line.$type === 'ChangeMembers' && line.kind === kind);
    for (const line of lines.slice(1)) {
      context.error('DS1290', spanOf(line), `a change can have only one \`${kind}\``, { help: 'Join the nodes with `+`.' });
    }
    return lines.map((line) => line.nodes && elaborateNodes(line.nodes, system, scope))[0] ?? null;
  };
  const [goal, down] = [members('goal'), members('down')];
  const steps = node.lines.flatMap((line) => (line.$type === 'ChangeStep' ? (elaborateStep(line, deployed, scope, system) ?? []) : []));
  if (!node.lines.some((line) => line.$type === 'ChangeStep' || (line.$type === 'ChangeMembers' && line.kind === 'goal'))) {
    context.error('DS1290', nameSpanOf(node), `change \`${node.name}\` has no steps and no goal`, {
      help: 'List steps such as `remove server[2]`, or name the members that it should end up with after `goal`.',
    });
    return null;
  }
  if (!declaration || !deployed || role === undefined) return null;
  const [span, nameSpan] = [spanOf(node), nameSpanOf(node)];
  const layout = layoutOf(node, system);
  return { name: node.name, span, nameSpan, run: deployed.run, role, faults, groups, domains, goal, down, steps, layout };
}

/** Without `of`, the system must have only one deployment. */
function deploymentOf(node: Change, system: SystemContext): ElaboratedRun | null {
  const span = spanOfProperty(node, node.deployment === undefined ? 'name' : 'deployment');
  const { deployments } = system;
  const runs = node.deployment === undefined ? deployments : system.runsCalled({ name: node.deployment, span });
  if (runs.length === 1) return runs[0] as ElaboratedRun;
  if (system.incomplete || (runs.length === 0 && node.deployment !== undefined)) return null;
  const names = [...new Set(runs.map(calledAs))];
  const help =
    names.length > 1
      ? `Name one of ${listed(names)}, as in \`change ${node.name} of ${names[0]}\`.`
      : 'Add a `run` line with a name of its own, and write that name after `of`.';
  system.context.error('DS1290', span, `it isn't clear which deployment \`${node.name}\` changes`, { help });
  return null;
}

/** Undefined after reporting an unknown role. */
function roleOf(node: Change, deployed: ElaboratedRun, { context }: SystemContext): string | null | undefined {
  const { roles } = deployed.protocol.product ?? deployed.protocol.environment;
  const names = [...roles.keys()];
  if (node.role === undefined) return names[0] ?? null;
  const span = spanOfProperty(node, 'role');
  const declaration = roles.get(node.role);
  const known = names.length > 0 ? `Its roles are ${listed(names)}.` : `Remove \`.${node.role}\`.`;
  if (declaration) context.use(span, declaration);
  else
    context.error('DS1290', span, `\`${deployed.local}\` has no role \`${node.role}\``, didYouMean(nearest(node.role, names), span, known));
  return declaration && node.role;
}

function declareGroup(node: NodeGroup, scope: Scope, system: SystemContext): GroupCode[] {
  const type = node.size ? NODES : NODE;
  const earlier = scope.find(node.name)?.declaration;
  if (earlier && earlier.kind !== 'given') {
    system.twice(node, 'name', earlier);
    return [];
  }
  const declaration = system.context.declare('group', node, textOf(node), type);
  scope.declare(valueSymbol(declaration, (span) => ({ kind: 'group', name: node.name, type, span })));
  return checkNoLabels(node, system) ? [elaborateGroup(node, system)] : [];
}

/** Returns false after reporting an attribute such as `provider: aws`. */
function checkNoLabels({ name, attributes }: NodeGroup, system: SystemContext): boolean {
  const isLabel = (word: string): boolean => system.node.members.some((member) => member.$type === 'Domain' && member.noun === word);
  const labels = attributes?.items.filter((item) => item.value && isLabel(item.name) && !(item.name in nodeAttributes)) ?? [];
  for (const item of labels) {
    const domain = textOf(item.value).replaceAll('"', '');
    system.context.error('DS1212', spanOf(item), `a node gets its ${item.name} from a \`domain\` line`, {
      help: `Remove it here, and add \`domain ${item.name} ${domain} = ${name}\` to the change.`,
    });
  }
  return labels.length === 0;
}

/** The nodes that join in a step, or null after reporting that they lack a `node` line. */
function elaborateJoining(node: ExpressionNode, scope: Scope, system: SystemContext): Expression | null {
  if (node.$type !== 'NameUse') return elaborateNodes(node, system, scope);
  const { name } = node;
  const kind = scope.find(name)?.declaration.kind;
  const hasAttributes = node.arguments?.items.some((item) => item.name !== undefined) ?? false;
  if (hasAttributes && (kind === undefined || kind === 'group')) {
    const help = `Declare \`node ${textOf(node)}\` in the change, and write only \`${name}\` here.`;
    system.context.error('DS1290', spanOf(node), `the attributes of \`${name}\` belong in its \`node\` line`, { help });
    return null;
  }
  const isNew = kind === undefined && !node.arguments && !system.file.incomplete && !scope.suggest(name);
  if (!isNew) return elaborateNodes(node, system, scope);
  system.context.unknown('DS1001', spanOf(node), `\`${name}\` isn't declared here`, { help: `Add \`node ${name}\` to the change.` });
  return null;
}

function stepNodes({ kind, group, nodes }: ChangeStep, scope: Scope, system: SystemContext): Expression | null {
  if (group) return { kind: 'group', name: group.name, type: NODES, span: nameSpanOf(group) };
  if (!nodes) return null;
  return kind === 'add' ? elaborateJoining(nodes, scope, system) : elaborateNodes(nodes, system, scope);
}

/** A `domain` line of a change names one of the system's domains, or a new one. */
function elaborateJoinedDomain(node: Domain, scope: Scope, system: SystemContext): DomainCode[] {
  const { context } = system;
  if (!node.name || !node.nodes) return [];
  const { name } = node;
  const [span, nameSpan] = [spanOf(node), nameSpanOf(node)];
  const nodes = elaborateNodes(node.nodes, system, scope);
  const earlier = scope.find(name)?.declaration;
  if (earlier === undefined || earlier.kind === 'given') {
    const attributes = elaborateAttributes(node.attributes, domainAttributes, 'a domain', nameSpan, system.scope, context);
    return [{ name, noun: node.noun ?? 'domain', nodes, attributes, span, nameSpan }];
  }
  if (earlier.kind !== 'domain') {
    system.twice(node, 'name', earlier);
    return [];
  }
  context.use(nameSpan, earlier);
  const written = system.node.members.find((member): member is Domain => member.$type === 'Domain' && member.name === name);
  const noun = written ? (written.noun ?? 'domain') : 'duct';
  if (node.attributes || (node.noun ?? noun) !== noun) {
    context.error('DS1290', span, `a change can only add nodes to the ${noun} \`${name}\``, {
      help: `Write \`domain ${written?.noun ? `${noun} ` : ''}${name} = ${textOf(node.nodes)}\`.`,
    });
  }
  return [{ name, noun, nodes, attributes: [], span, nameSpan }];
}

const stakeNames: readonly (string | undefined)[] = ['stake', 'weight'];

function kindOf({ kind, joinsAs, nodes }: ChangeStep): StepKind {
  if (joinsAs === 'learner') return 'add_learner';
  return kind === 'set' && nodes ? 'set_stake' : kind;
}

/** The value of `set stake = 30 on validator[0]`. */
function stakeValue(node: ChangeStep, scope: Scope, { context }: SystemContext): Expression | null {
  if (!node.value || !node.nodes) return null;
  if (stakeNames.includes(node.setting)) return elaborateExpression(node.value, REAL, scope, context);
  context.error('DS1290', spanOfProperty(node, 'setting'), `a step can set only the \`stake\` of a node, not its \`${node.setting}\``, {
    help: `Write \`set stake = NUMBER on ${textOf(node.nodes)}\`, or remove \`on\` to change a setting of all members.`,
  });
  return null;
}

function stepValue(node: ChangeStep, deployed: ElaboratedRun | null, scope: Scope, system: SystemContext): Expression | null {
  if (node.target) return elaborateJoining(node.target, scope, system);
  return kindOf(node) === 'set_stake' ? stakeValue(node, scope, system) : settingValue(node, deployed, scope, system);
}

function elaborateStep(node: ChangeStep, deployed: ElaboratedRun | null, scope: Scope, system: SystemContext): StepCode | null {
  const { acceptance } = node;
  const nodes = stepNodes(node, scope, system);
  const value = stepValue(node, deployed, scope, system);
  if (acceptance?.reason !== undefined) requireReason(acceptance, system);
  const downtime = acceptance?.outcomes.some(({ name }) => name === 'downtime') ?? false;
  const outcomes =
    acceptance?.outcomes.flatMap((each) => (each.name === 'downtime' ? 'stops' : (elaborateOutcome(each, system.context) ?? []))) ?? [];
  if ((node.kind === 'set' || node.kind === 'move') && value === null) return null;
  if (node.kind === 'add' && nodes === null) return null;
  const whole = spanOf(node);
  const head = acceptance ? textOf(node).slice(0, spanOf(acceptance).start - whole.start) : textOf(node);
  return {
    kind: kindOf(node),
    nodes,
    value,
    name: node.setting ?? node.version ?? '',
    valueText: node.value ? textOf(node.value) : '',
    acceptance: acceptance ? { outcomes, downtime, because: acceptance.reason ?? '', span: spanOf(acceptance) } : null,
    span: spanNear(whole, { end: whole.start + head.trimEnd().length }),
  };
}

function settingValue(node: ChangeStep, deployed: ElaboratedRun | null, scope: Scope, { context }: SystemContext): Expression | null {
  if (node.setting === undefined || !node.value || deployed === null) return null;
  const settings = deployed.protocol.product?.settings ?? [...deployed.protocol.environment.parameters.values()];
  const span = spanOfProperty(node, 'setting');
  const setting = settings.find(({ name }) => name === node.setting);
  if (setting?.declaration) context.use(span, setting.declaration);
  if (setting?.type) return elaborateExpression(node.value, setting.type, scope, context);
  inferExpression(node.value, null, scope, context);
  if (stakeNames.includes(node.setting)) {
    const help = `Name it: \`set ${node.setting} = ${textOf(node.value)} on ${deployed.on[0] ?? 'validator'}[0]\`.`;
    context.error('DS1290', span, `this step doesn't say which member gets the ${node.setting}`, { help });
    return null;
  }
  const names = settings.map(({ name }) => name);
  const advice = didYouMean(nearest(node.setting, names), span, names.length > 0 ? `Its settings are ${listed(names, 12)}.` : 'Remove it.');
  context.error('DS1290', span, `\`${deployed.local}\` has no setting \`${node.setting}\``, advice);
  return null;
}

function layoutOf(node: Change, { context }: SystemContext): ChangeCode['layout'] {
  const steps = node.lines.filter((line) => line.$type === 'ChangeStep');
  const last = spanOf(node.lines.at(-1) ?? node);
  const { start } = spanOf(node);
  const indent = `${/[^\S\n]*$/.exec(context.textAround(last).slice(Math.max(0, start - 80), start))?.[0] ?? ''}  `;
  if (steps[0] === undefined) return { span: spanAfter(last), kept: [''], indent };
  const replaced = node.lines.slice(node.lines.indexOf(steps[0]));
  const kept = replaced.flatMap((line) => (line.$type === 'ChangeStep' ? (line.group ?? []) : line)).map(textOf);
  return { span: spanNear(last, { start: spanOf(steps[0]).start }), kept, indent };
}
