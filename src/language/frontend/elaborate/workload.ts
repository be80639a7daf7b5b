import { listed } from '../../../base/units.ts';
import { callAttributes, scenarioCallAttributes } from '../../model/builtins/attributes.ts';
import { type GeneratorName, generators, nearestTarget } from '../../model/builtins/generators.ts';
import { signaturePattern } from '../../model/builtins/signature.ts';
import type { Expression } from '../../model/code.ts';
import type { AttributeCode, CallCode, GeneratorCode, ScenarioCallCode, ServiceCallCode, SystemCode } from '../../model/system-code.ts';
import type { Type } from '../../model/types.ts';
import type { Argument, Arguments, Expression as ExpressionNode, NameUse, ScenarioCall, Workload, WorkloadCall } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty } from '../syntax.ts';
import { convert } from '../types/convert.ts';
import type { SignatureSymbol } from '../types/environment.ts';
import { DURATION, INT, NODE, REAL, rangeOf, SIZE, STRING, typeToString } from '../types/type.ts';
import { elaborateAttributes } from './attributes.ts';
import { builtinDeclaration, type Declaration, withExample } from './context.ts';
import { elaborateExpression, inferExpression } from './expressions.ts';
import { callsService, elaborateServiceCall } from './service-calls.ts';
import { orderArguments } from './signature.ts';
import { checkFailure } from './signature-attributes.ts';
import { anyOf, calledAs, type ElaboratedRun, nearestOf, type RunMember, type SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';

type OperationCall = (WorkloadCall | ScenarioCall) & { readonly arguments: Arguments };

export function elaborateWorkloads(nodes: readonly Workload[], system: SystemContext): Pick<SystemCode, 'workloads' | 'serviceCalls'> {
  const serviceCalls: ServiceCallCode[] = [];
  const workloads = nodes.flatMap((node) => {
    const { name } = node;
    const declaration = system.declare('workload', 'workload', node, system.workloads, `workload ${name}`);
    const clients = node.clients ? elaborateNodes(node.clients, system) : null;
    const ofServices = node.calls.filter((call) => callsService(call, system));
    serviceCalls.push(...ofServices.flatMap((call) => elaborateServiceCall(call, { workload: name, clients }, system) ?? []));
    const ofOperations = node.calls.filter((call): call is WorkloadCall & OperationCall => !ofServices.includes(call));
    const calls = ofOperations.map((call) => elaborateCall(call, system)).filter((call) => call !== null);
    if (clients === null && (ofOperations.length > 0 || ofServices.length === 0) && !system.file.incomplete) {
      system.context.error('DS1244', nameSpanOf(node), `workload \`${name}\` needs clients, unless it only calls services`, {
        help: `Name their nodes, as in \`workload ${name} on users\`.`,
      });
    }
    const hasOwnCalls = ofOperations.length > 0 || ofServices.length === 0;
    return declaration && clients && hasOwnCalls ? { name, clients, calls, span: spanOf(node), nameSpan: nameSpanOf(node) } : [];
  });
  return { workloads, ...(serviceCalls.length > 0 && { serviceCalls }) };
}

function elaborateCall(node: WorkloadCall & OperationCall, system: SystemContext): CallCode | null {
  const { context, scope } = system;
  const span = spanOf(node);
  const attributes = elaborateAttributes(node.attributes, callAttributes, 'a call', spanOfProperty(node, 'operation'), scope, context);
  const rate = attributes.find((attribute) => attribute.name === 'rate');
  const think = attributes.find((attribute) => attribute.name === 'think');
  if (rate && think) {
    context.error('DS1244', think.span, "a call can't have both a `rate` and a `think` time", {
      why: 'With a rate, clients call whether or not earlier calls are answered. With a think time, they wait for each answer.',
      help: 'Remove one of them.',
      labels: [{ span: rate.span, message: 'the rate' }],
    });
  }
  const target = node.target ? elaborateTarget(node.target, system) : null;
  const called = elaborateOperation(node, attributes, system);
  const bundle = attributes.find((attribute) => attribute.name === 'bundle');
  if (bundle && !rate) {
    context.error('DS1244', bundle.span, '`bundle` needs a `rate`', { help: 'Add one, as in `rate: 1000/s`, or remove `bundle`.' });
  } else if (bundle && called && !called.arguments.some(({ generator }) => isPayload(generator))) {
    context.error('DS1244', bundle.span, '`bundle` needs a `payload(…)` among the arguments', {
      why: 'The payload carries the number and the size of the calls through the protocol.',
      help: 'Pass one, as in `payload(512B)`, or remove `bundle`.',
    });
  }
  return called && { ...called, target: null, ...target, attributes, span };
}

function isPayload(generator: GeneratorCode): boolean {
  return (generator.kind === 'data' ? generator.of : generator).kind === 'payload';
}

/** Elaborates a single call in a scenario. A list of nodes after `to` gives the target of each attempt. */
export function elaborateScenarioCall(
  node: ScenarioCall,
  at: Expression | null,
  span: CallCode['span'],
  system: SystemContext,
): Omit<ScenarioCallCode, 'when'> | null {
  const { context, scope } = system;
  const operationSpan = spanOfProperty(node, 'operation');
  const attributes = elaborateAttributes(node.attributes, scenarioCallAttributes, "a scenario's call", operationSpan, scope, context);
  const clients = elaborateNodes(node.clients, system);
  const items = node.target?.$type === 'ListLiteral' ? node.target.items : [];
  const inTurn = items.length > 0 ? items.map((item) => elaborateExpression(item, NODE, scope, context)) : null;
  const target = node.target && !inTurn ? elaborateTarget(node.target, system) : null;
  const called = elaborateOperation(node, attributes, system);
  return called && { ...called, at, clients, target: null, ...target, inTurn, attributes, span };
}

/** Resolves the called operation and its arguments. Returns null after reporting an error. */
function elaborateOperation(
  node: OperationCall,
  attributes: readonly AttributeCode[],
  system: SystemContext,
): Pick<CallCode, 'operation' | 'run' | 'arguments'> | null {
  const { context, scope } = system;
  const span = spanOfProperty(node, 'operation');
  const of = node.run === undefined ? null : { name: node.run, span: spanOfProperty(node, 'run') };
  const deployed = resolveOffered('operations', { name: node.operation, span, of }, system, 'DS1240');
  if (!deployed) {
    for (const item of node.arguments.items) if (!isGenerator(item.value)) inferExpression(item.value, null, scope, context);
    return null;
  }
  system.calls.push({ operation: node.operation, run: deployed.run, span });
  const operation = deployed.protocol.environment.operations.get(node.operation) as SignatureSymbol;
  const fails = attributes.find(({ name }) => name === 'fails');
  checkFailure(fails, node.operation, operation.result, context);
  const generated = elaborateGenerators(node, operation, system);
  return generated && { operation: node.operation, run: deployed.run, arguments: generated };
}

export const oneOffered = { operations: 'an operation', events: 'an event', messages: 'a message' } as const;

/** Finds the deployment that offers an operation or emits an event. Reports an error unless there is exactly one. */
export function resolveOffered(
  kind: 'operations' | 'events' | 'messages',
  { name, span, of }: RunMember,
  system: SystemContext,
  code: 'DS1240' | 'DS1261',
): ElaboratedRun | null {
  const { context } = system;
  const what = kind.slice(0, -1);
  const one = oneOffered[kind];
  const runs = of ? system.runsCalled(of) : system.deployments;
  if (of && runs.length === 0) return null;
  const offering = system.offered(kind, name, runs);
  const [first, second] = offering;
  if (first) {
    const declaration = first.protocol.environment[kind].get(name)?.declaration;
    if (declaration) context.use(span, declaration);
    if (!second) return first;
    const names = [...new Set(offering.map((deployed) => deployed.protocol.code.name))];
    const several =
      names.length > 1 ? `${listed(names)} ${names.length === 2 ? 'both' : 'all'} have` : `${offering.length} runs of \`${names[0]}\` have`;
    reportAmbiguous({ name, span, of }, offering, `${several} ${one} of this name`, system);
    return null;
  }
  if (system.incomplete || system.file.failed.has(name)) return null;
  const near = system.nearestOffered(kind, name, runs);
  const symbols = runs.flatMap((deployed) => [...deployed.protocol.environment[kind].values()]);
  const all = [...new Set(symbols.map((symbol) => (code === 'DS1240' ? formatSignature(symbol) : symbol.name)))];
  const protocols = [...new Set(runs.map((deployed) => deployed.protocol.code.name))];
  const known =
    runs.length === 0
      ? 'The system runs no protocol yet: add a `run`.'
      : all.length === 0
        ? `${listed(protocols)} declare${protocols.length === 1 ? 's' : ''} none.`
        : `The ${what}s of ${listed(protocols)} are ${listed(all)}.`;
  const { choice, file } = system;
  if (choice?.others.some(({ protocol }) => file.protocols.get(protocol)?.environment[kind].has(name))) {
    system.incomplete = true;
    context.error(code, span, `the alternative \`${choice.chosen.protocol}\` has no ${what} \`${name}\``, {
      why: 'All alternatives get the same workloads and faults.',
      help: `${known} Use one that all have, or give this protocol a system of its own.`,
    });
    return null;
  }
  if (kind === 'events' && runs.some(({ protocol }) => protocol.code.eventualities.some((property) => property.name === name))) {
    context.error(code, span, `\`${name}\` is a property, and only events are timed and counted`, {
      help: 'Emit an event instead. For a state of several members, let a `when` line call an operation that emits it.',
    });
    return null;
  }
  const lacking = of ? `\`${of.name}\` has no ${what}` : `no protocol in this system has ${one}`;
  context.error(code, span, `${lacking} \`${name}\``, didYouMean(near, span, known));
  return null;
}

/** Reports a name that several deployments have, and suggests how to qualify it. */
export function reportAmbiguous(
  { name, span, of }: RunMember,
  runs: readonly ElaboratedRun[],
  why: string,
  { context }: SystemContext,
): void {
  const called = runs.map(calledAs);
  const distinct = called.filter((each, at) => called.indexOf(each) === at && called.lastIndexOf(each) === at);
  const nameless = runs.find((_, at) => !distinct.includes(called[at] as string));
  context.error('DS1241', of?.span ?? span, `\`${of?.name ?? name}\` is ambiguous: ${why}`, {
    help: nameless
      ? `Name the runs, as in \`run ${nameless.local} as ${nameless.local.toLowerCase()}1 on …\`, and write \`${nameless.local.toLowerCase()}1.${name}\`.`
      : `Say which one: ${distinct.map((each) => `\`${each}.${name}\``).join(' or ')}.`,
    fixes: of ? [] : distinct.map((each) => ({ title: `Write \`${each}.${name}\``, edits: [{ span, text: `${each}.${name}` }] })),
  });
}

/** Elaborates a call's target: a node, or a set from which each attempt picks one. `any(nodes)` means the same as `nodes`. */
function elaborateTarget(node: ExpressionNode, system: SystemContext): Pick<CallCode, 'target' | 'isNearest'> {
  if (node.$type === 'NameUse' && node.name === 'nearest' && node.arguments && !system.scope.find('nearest', true)?.callable) {
    system.context.use(nameSpanOf(node), nearestOf);
    const [nodes] =
      orderArguments('nearest', signaturePattern(nearestTarget.signature), node.arguments, spanOf(node), system.context) ?? [];
    return { target: nodes ? elaborateNodes(nodes, system) : null, isNearest: true };
  }
  if (node.$type === 'NameUse' && node.name === 'any' && node.arguments?.items.length === 1) {
    system.context.use(nameSpanOf(node), anyOf);
    return { target: elaborateNodes(node.arguments.items[0]!.value, system) };
  }
  const target = inferExpression(node, NODE, system.scope, system.context);
  return { target: target.type.kind === 'Node' || target.type.kind === 'Error' ? target : elaborateNodes(node, system) };
}

function formatSignature({ name, fields }: SignatureSymbol): string {
  return `${name}(${fields.map((field) => `${field.name}: ${typeToString(field.type)}`).join(', ')})`;
}

function elaborateGenerators(node: OperationCall, operation: SignatureSymbol, system: SystemContext): CallCode['arguments'] | null {
  const { context } = system;
  const { fields } = operation;
  const found = new Map<string, CallCode['arguments'][number]>();
  const signature = formatSignature(operation);
  let wrong = false;
  node.arguments.items.forEach((item, at) => {
    const field = item.name === undefined ? fields[at] : fields.find((candidate) => candidate.name === item.name);
    if (!field) {
      wrong = true;
      surplus(item, operation, signature, system);
      return;
    }
    if (found.has(field.name)) {
      wrong = true;
      context.error('DS1242', spanOf(item), `\`${field.name}\` is given twice`, { help: `The operation is \`${signature}\`.` });
      return;
    }
    if (item.name !== undefined) context.use(nameSpanOf(item), field.declaration);
    const generator = elaborateGenerator(item.value, field.type, system);
    if (generator) found.set(field.name, { name: field.name, generator, span: spanOf(item) });
    else wrong = true;
  });
  for (const { name, otherwise } of fields) {
    if (otherwise && !found.has(name))
      found.set(name, { name, generator: { kind: 'value', value: otherwise }, span: spanOf(node.arguments) });
  }
  const missing = fields.filter((field) => !found.has(field.name));
  if (missing.length > 0 && !wrong) {
    context.error('DS1242', spanOf(node.arguments), `this call is missing ${listed(missing.map((field) => field.name))}`, {
      help: `The operation is \`${signature}\`.`,
    });
  }
  return wrong || missing.length > 0 ? null : fields.map((field) => found.get(field.name)!);
}

function surplus(item: Argument, operation: SignatureSymbol, signature: string, system: SystemContext): void {
  const { context } = system;
  if (item.name === undefined) {
    const { length } = operation.fields;
    context.error(
      'DS1242',
      spanOf(item),
      `operation \`${operation.name}\` takes ${length === 0 ? 'no arguments' : length === 1 ? 'one argument' : `${length} arguments`}`,
      {
        help: `The operation is \`${signature}\`.`,
      },
    );
    return;
  }
  const near = nearest(
    item.name,
    operation.fields.map((field) => field.name),
  );
  context.error(
    'DS1242',
    nameSpanOf(item),
    `operation \`${operation.name}\` has no \`${item.name}\``,
    didYouMean(near, nameSpanOf(item), `The operation is \`${signature}\`.`),
  );
}

const isGenerator = (node: ExpressionNode): node is NameUse & { readonly name: GeneratorName } =>
  node.$type === 'NameUse' && Object.hasOwn(generators, node.name) && (node.name !== 'payload' || node.arguments !== undefined);

const declarations = Object.fromEntries(
  Object.entries(generators).map(([name, { signature, summary, example }]) => [
    name,
    builtinDeclaration(name, signature, withExample(summary, `call Put(${example}) with (rate: 5/s)`)),
  ]),
) as Readonly<Record<GeneratorName, Declaration>>;

/** Elaborates a call's argument, which is a fixed value or a generator that draws a value for each call. */
export function elaborateGenerator(node: ExpressionNode, type: Type, system: SystemContext): GeneratorCode | null {
  const { context, scope } = system;
  if (!isGenerator(node) || (node.name === 'unique' && scope.find('unique'))) {
    const value = elaborateExpression(node, type, scope, context);
    return value.type.kind === 'Error' ? null : { kind: 'value', value };
  }
  context.use(nameSpanOf(node), declarations[node.name]);
  const inner = type.kind === 'Optional' ? type.of : type;
  if (inner.kind === 'Data') return elaborateCarriedGenerator(node, system);
  const items = node.arguments?.items ?? [];
  const span = spanOf(node);
  const help = `Write \`${generators[node.name].example}\`.`;
  if (node.name === 'random') {
    const [item] = items;
    if (!item || items.length > 1) return reportInvalidGenerator(span, '`random` needs a range', help, system);
    const range = inferExpression(item.value, rangeOf(inner), scope, context);
    if (range.type.kind === 'Error') return null;
    if (range.type.kind !== 'Range')
      return reportInvalidGenerator(range.span, `\`random\` needs a range, but this is ${typeToString(range.type)}`, help, system);
    if (convert({ ...range, type: range.type.of }, inner, context).type.kind === 'Error') return null;
    return { kind: 'uniform_range', range };
  }
  if (node.name === 'payload') {
    if (items.length === 0) return reportInvalidGenerator(span, '`payload` needs a size', help, system);
    if (inner.kind === 'String') return elaboratePayload(node, system);
    const advice = 'Give the message that carries it a size instead: `message … with (payload: 128KB)`.';
    return reportInvalidGenerator(span, `\`payload\` gives a Data or a String, but this needs ${typeToString(type)}`, advice, system);
  }
  if (inner.kind !== 'Int' && inner.kind !== 'String') {
    return reportInvalidGenerator(
      span,
      `\`${node.name}\` gives an Int or a String, but this needs ${typeToString(type)}`,
      'Write a value of that type.',
      system,
    );
  }
  const of = inner.kind;
  if (node.name === 'unique') {
    if (items.length > 0) return reportInvalidGenerator(span, '`unique` takes no arguments', help, system);
    return { kind: 'unique', of };
  }
  const names = node.name === 'zipf' ? ['keys', 's'] : ['keys'];
  const values = names.map((name, at) => {
    const item = items.find((candidate) => candidate.name === name) ?? (items[at]?.name === undefined ? items[at] : undefined);
    return item && elaborateExpression(item.value, name === 's' ? REAL : INT, scope, context);
  });
  const [keys, s] = values;
  if (items.length !== names.length || !keys) return reportInvalidGenerator(span, `\`${node.name}\` needs ${listed(names)}`, help, system);
  if (node.name === 'uniform_key') return { kind: 'uniform_key', keys, of };
  return s ? { kind: 'zipf', keys, s, of } : reportInvalidGenerator(span, '`zipf` needs `keys` and `s`', help, system);
}

/** Elaborates a generator for a Data field. `random` yields the element type of its range, and other generators a String. */
function elaborateCarriedGenerator(node: NameUse, system: SystemContext): GeneratorCode | null {
  const [item] = node.arguments?.items ?? [];
  if (node.name !== 'random' || !item) {
    const of = elaborateGenerator(node, STRING, system);
    return of && { kind: 'data', type: STRING, of };
  }
  const range = inferExpression(item.value, null, system.scope, system.context);
  const type = range.type.kind === 'Range' ? range.type.of : INT;
  const of = elaborateGenerator(node, type, system);
  return of && { kind: 'data', type, of };
}

function elaboratePayload(node: NameUse, { scope, context }: SystemContext): GeneratorCode | null {
  const [size, cpu] =
    orderArguments('payload', signaturePattern(generators.payload.signature), node.arguments, spanOf(node), context) ?? [];
  if (!size) return null;
  return {
    kind: 'payload',
    size: elaborateExpression(size, SIZE, scope, context),
    ...(cpu && { cpu: elaborateExpression(cpu, DURATION, scope, context) }),
  };
}

function reportInvalidGenerator(span: ReturnType<typeof spanOf>, message: string, help: string, system: SystemContext): null {
  system.context.error('DS1243', span, message, { help });
  return null;
}
