import { uniqueBy } from '../../../base/unique-by.ts';
import { listed } from '../../../base/units.ts';
import {
  callDurations,
  eventMetrics,
  metricTable,
  operationMetrics,
  runDurations,
  type SubjectKind,
} from '../../model/builtins/metrics.ts';
import type { Callers } from '../../model/callers.ts';
import type { NameUse, ScenarioCall, Workload, WorkloadCall } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { spanOf } from '../syntax.ts';
import { callsService } from './service-calls.ts';
import { calledAs, type ElaboratedRun, type Qualifier, type RunMember, runMember, type SystemContext } from './system-context.ts';
import { oneOffered, resolveOffered } from './workload.ts';

/* What a metric is about: what its argument names, or else the only thing that it can mean. */

/** `service` counts through the services of the system, and then its deployments. */
type Subject = { readonly callers?: Callers } & (
  | { readonly service: number; readonly name: string }
  | { readonly operation: string; readonly deployment: number; readonly of?: string }
);

interface Candidate {
  /** As an argument would name it. */
  readonly text: string;
  readonly subject: Subject;
}

/** These are about a deployment itself, and its other metrics about its calls. */
const ofStores: readonly string[] = ['downtime', 'availability', 'lost_data'];

const subjectNames: Readonly<Partial<Record<SubjectKind, string>>> = {
  service: 'a service',
  operation: 'an operation',
  deployment: 'a deployment',
};

const maxFixes: number = 5;

export function listOwnServices({ services, externals }: SystemContext): string[] {
  return [...services.keys()].filter((name) => !externals.has(name));
}

/** The service of the system that a metric is about. Unlike `resolveSubject`, it reports nothing. */
export function findOwnService(node: NameUse, enclosing: string | null, system: SystemContext): string | null {
  const own = listOwnServices(system);
  if (!node.arguments) return enclosing ?? (own.length === 1 ? (own[0] as string) : null);
  const named = findOnlyName(node);
  return named && own.includes(named.name) && meansService(node, named, system) ? named.name : null;
}

/**
 * Resolves the subject of a metric about callers. Returns null after reporting an error.
 * @param hasNodes whether `on` chooses among the callers. A deployment then stands for its calls.
 */
export function resolveSubject(node: NameUse, enclosing: string | null, system: SystemContext, hasNodes: boolean = false): Subject | null {
  if (!node.arguments) return chooseOnly(node, listImplied(node, enclosing, system), system);
  const named = findOnlyName(node);
  const service = named && meansService(node, named, system) && system.services.get(named.name);
  if (named && service) {
    system.context.use(named.span, service);
    return describeService(named.name, system).subject;
  }
  if (named && meansDeployment(node, named, system)) {
    const deployed = system.resolveRun(named);
    if (!deployed) return null;
    return chooseOnly(node, hasNodes ? listCalled([deployed], system) : listOfDeployment(node, deployed, system), system, deployed);
  }
  const workload = allows(node, 'workload') ? findWorkload(node, system) : undefined;
  if (workload) return resolveWorkload(node, workload, system);
  if (!allows(node, 'operation') || (named && !isOperation(named, system))) return reportWrongSubject(node, named, system);
  const operation = resolveMember(node, 'operations', system);
  return operation && { operation: operation.name, ...operation.run };
}

/** The workload of `users` or `users.Read`. An operation or a deployment of the same name hides it. */
function findWorkload(node: NameUse, system: SystemContext): Workload | undefined {
  const [first, ...others] = node.arguments?.items ?? [];
  const named = others.length === 0 ? runMember(first?.value) : null;
  if (!named) return undefined;
  const { name } = named.of ?? named;
  const isHidden = named.of ? namesDeployment(name, system) : isOperation(named, system);
  return isHidden ? undefined : system.node.members.filter((member) => member.$type === 'Workload').find((each) => each.name === name);
}

/** A workload stands for what it calls, as its own clients see it. */
function resolveWorkload(node: NameUse, { name: workload, calls }: Workload, system: SystemContext): Subject | null {
  const named = runMember(node.arguments?.items[0]?.value) as RunMember;
  const declaration = system.workloads.get(workload);
  if (declaration) system.context.use((named.of ?? named).span, declaration);
  const candidates = calls.flatMap((call): Candidate[] => {
    if (named.of && call.operation !== named.name) return [];
    if (!callsService(call, system)) return listCalled(system.deployments, system, [call]);
    return system.services.has(call.operation) ? [describeService(call.operation, system)] : [];
  });
  const called = uniqueBy(candidates, ({ text }) => text);
  const names = [...new Set(calls.map(({ operation }) => operation))];
  if (named.of && !names.includes(named.name)) {
    const advice = didYouMean(nearest(named.name, names), named.span, `It calls ${names.length > 0 ? listed(names) : 'nothing'}.`);
    system.context.error('DS1260', named.span, `workload \`${workload}\` doesn't call \`${named.name}\``, advice);
    return null;
  }
  if (called.length > 1 && (named.of || names.length === 1)) {
    const help = 'Give each deployment a workload of its own, or choose the callers with `on`.';
    system.context.error('DS1260', spanOf(node), `\`${workload}\` calls ${listed(called.map(({ text }) => text))}`, { help });
    return null;
  }
  const qualified = called.map(({ subject }) => ({
    subject,
    text: `${workload}.${'service' in subject ? subject.name : subject.operation}`,
  }));
  const subject = chooseOnly(node, qualified, system);
  return subject && { ...subject, callers: { workload, subject: named.of ? `${workload}.${named.name}` : workload } };
}

function namesDeployment(name: string, { runNames, deployments }: SystemContext): boolean {
  return runNames.has(name) || deployments.some(({ local }) => local === name);
}

function allows({ name }: NameUse, kind: SubjectKind): boolean {
  return metricTable.get(name)?.subjects?.includes(kind) ?? false;
}

/** The only argument, if it is a name without a qualifier. */
function findOnlyName(node: NameUse): Qualifier | null {
  const [first, ...others] = node.arguments?.items ?? [];
  const named = runMember(first?.value);
  return named && !named.of && others.length === 0 ? named : null;
}

function isOperation({ name }: Qualifier, system: SystemContext): boolean {
  return system.offered('operations', name).length > 0;
}

/** An operation of the same name hides a service, except in the metrics that only services have, and in those of outages. */
function meansService(node: NameUse, named: Qualifier, system: SystemContext): boolean {
  if (!allows(node, 'service') || !system.services.has(named.name) || meansDeployment(node, named, system)) return false;
  return ofStores.includes(node.name) || !allows(node, 'operation') || !isOperation(named, system);
}

/** A service or operation of the same name hides a deployment, except after `deployment:`. */
function meansDeployment(node: NameUse, named: Qualifier, system: SystemContext): boolean {
  const isHidden = system.services.has(named.name) || isOperation(named, system);
  return (
    namesDeployment(named.name, system) && allows(node, 'deployment') && (!isHidden || node.arguments?.items[0]?.name === 'deployment')
  );
}

function describeService(name: string, { services }: SystemContext): Candidate {
  return { text: name, subject: { service: [...services.keys()].indexOf(name), name } };
}

function listImplied(node: NameUse, enclosing: string | null, system: SystemContext): Candidate[] {
  const services = enclosing === null ? listOwnServices(system) : [enclosing];
  if (allows(node, 'service') && services.length > 0) return services.map((name) => describeService(name, system));
  const operations = allows(node, 'operation') ? listCalled(system.deployments, system) : [];
  if (operations.length > 0 || !allows(node, 'deployment')) return operations;
  return system.deployments.flatMap((deployed) => listOfDeployment(node, deployed, system));
}

function listOfDeployment(node: NameUse, deployed: ElaboratedRun, system: SystemContext): Candidate[] {
  if (!ofStores.includes(node.name)) return listCalled([deployed], system);
  const name = calledAs(deployed);
  return [{ text: name, subject: { service: system.services.size + deployed.run, name } }];
}

function listCalls({ node }: SystemContext): (WorkloadCall | ScenarioCall)[] {
  return node.members.flatMap((member): (WorkloadCall | ScenarioCall)[] => {
    if (member.$type === 'Workload') return member.calls;
    return member.$type === 'Scenario' ? member.members.flatMap((line) => (line.$type === 'TimedAction' && line.call) || []) : [];
  });
}

/** The operations of these deployments that workloads and scenarios call. */
function listCalled(
  deployments: readonly ElaboratedRun[],
  system: SystemContext,
  calls: readonly (WorkloadCall | ScenarioCall)[] = listCalls(system),
): Candidate[] {
  const candidates = calls.flatMap(({ operation, run }) => {
    const named = deployments.filter((deployed) => run === undefined || run === calledAs(deployed) || run === deployed.local);
    const isShared = system.offered('operations', operation).length > 1;
    return system.offered('operations', operation, named).map((deployed): Candidate => {
      const subject = { operation, deployment: deployed.run };
      const of = calledAs(deployed);
      return isShared ? { text: `${of}.${operation}`, subject: { ...subject, of } } : { text: operation, subject };
    });
  });
  return uniqueBy(candidates, ({ text }) => text);
}

/** Whether a call names nothing that the system offers, which has an error of its own. */
function isUnknownCall(call: WorkloadCall | ScenarioCall, system: SystemContext): boolean {
  if (call.$type === 'WorkloadCall' && callsService(call, system)) return !system.services.has(call.operation);
  return listCalled(system.deployments, system, [call]).length === 0;
}

function reportNoCalls(node: NameUse, system: SystemContext, deployed: ElaboratedRun | undefined): null {
  const calls = listCalls(system);
  if (calls.some((call) => isUnknownCall(call, system))) return null;
  const lacking = `no workload or scenario calls an operation${deployed ? ` of \`${calledAs(deployed)}\`` : ''}`;
  const hasServiceCalls = calls.some((call) => call.$type === 'WorkloadCall' && callsService(call, system));
  system.context.error('DS1260', spanOf(node), `\`${node.name}\` has nothing to measure, because ${lacking}`, {
    ...(hasServiceCalls && { why: "Calls to a service don't count, because they run no operation of its needs." }),
    help: suggestWorkload(deployed ?? system.deployments[0]),
  });
  return null;
}

function suggestWorkload(deployed: ElaboratedRun | undefined): string {
  // A write usually has more parameters than a read.
  const [operation] = [...(deployed?.protocol.environment.operations.values() ?? [])].sort((a, b) => b.fields.length - a.fields.length);
  if (!deployed || !operation) return 'Add a `workload` with a `call`.';
  const call = `${calledAs(deployed)}.${operation.name}(${operation.fields.map(({ name }) => `${name}: …`).join(', ')})`;
  return `Add \`workload NAME on NODES { call ${call} with (rate: 10/s) }\`.`;
}

/** @param deployed the deployment that the metric names, if any. */
function chooseOnly(node: NameUse, candidates: readonly Candidate[], system: SystemContext, deployed?: ElaboratedRun): Subject | null {
  const [only, ...others] = candidates;
  if (only && others.length === 0) return only.subject;
  if (system.incomplete) return null;
  const span = spanOf(node);
  if (!only && allows(node, 'operation')) return reportNoCalls(node, system, deployed);
  if (!only) {
    const help = 'Add one, as in `service Shop { needs db }`.';
    system.context.error('DS1260', span, `\`${node.name}\` has nothing to measure, because the system has no service`, { help });
    return null;
  }
  const texts = candidates.map(({ text }) => `${node.name}(${text})`);
  system.context.error('DS1260', span, `\`${node.name}\` can be about ${listed(candidates.map(({ text }) => text))}`, {
    help: `Say which, as in \`${texts[0]}\`.`,
    fixes: texts.slice(0, maxFixes).map((text) => ({ title: `Write \`${text}\``, edits: [{ span, text }] })),
  });
  return null;
}

function reportWrongSubject(node: NameUse, named: Qualifier | null, system: SystemContext): null {
  const { context } = system;
  const workload = system.node.members.filter((member) => member.$type === 'Workload').find(({ name }) => name === named?.name);
  if (named && workload) {
    const called = [...new Set(workload.calls.map(({ run, operation }) => (run ? `${run}.${operation}` : operation)))];
    const advice = didYouMean(called.length === 1 ? called[0] : null, named.span, `Name what it calls: ${listed(called)}.`);
    context.error('DS1260', named.span, `\`${node.name}\` measures what is called, but \`${named.name}\` is a workload`, advice);
    return null;
  }
  const services = listOwnServices(system);
  const isOfServices = allows(node, 'service') ? services.length > 0 : services.includes(named?.name ?? '');
  if (allows(node, 'operation') && !isOfServices) {
    resolveMember(node, 'operations', system);
    return null;
  }
  if (system.incomplete || (named && system.file.failed.has(named.name))) return null;
  const near = named && nearest(named.name, listNames(node, system));
  const kinds = metricTable.get(node.name)?.subjects ?? [];
  const what = kinds.flatMap((kind) => subjectNames[kind] ?? []).join(' or ');
  const advice = didYouMean(near, named?.span ?? spanOf(node), adviseOnSubject(node, named, system));
  context.error('DS1260', spanOf(node), `\`${node.name}\` needs the name of ${what}`, advice);
  return null;
}

function listNames(node: NameUse, system: SystemContext): string[] {
  return [
    ...(allows(node, 'service') ? listOwnServices(system) : []),
    ...(allows(node, 'operation') ? listCalled(system.deployments, system).map(({ text }) => text) : []),
    ...(allows(node, 'deployment') ? system.deployments.map(calledAs) : []),
    ...(allows(node, 'workload') ? system.workloads.keys() : []),
  ];
}

function adviseOnSubject(node: NameUse, named: Qualifier | null, system: SystemContext): string {
  if (node.name === 'lost_data') return 'To count the writes that an operation loses, use `lost_writes`.';
  if (node.name === 'lost_writes') return 'For a service, use `lost_data`.';
  const isRun = system.deployments.some((deployed) => calledAs(deployed) === named?.name);
  if (isRun) return `Add \`service Front { needs ${named?.name} }\`, and write \`${node.name}(Front)\`.`;
  const usable = listNames(node, system);
  return usable.length > 0 ? `It can be about ${listed(usable)}.` : `For example: \`${metricTable.get(node.name)?.example}\`.`;
}

interface Member {
  readonly name: string;
  readonly run: { readonly deployment: number; readonly of?: string };
}

/** Resolves the event or operation that a metric measures, and the deployment that declares it. */
export function resolveMember(node: NameUse, of: keyof typeof oneOffered, system: SystemContext, argumentCount = 1, at = 0): Member | null {
  const { context } = system;
  const items = node.arguments?.items ?? [];
  const inner = runMember(items[at]?.value);
  const what = oneOffered[of];
  if (items.length !== argumentCount || !inner) {
    const example = metricTable.get(node.name)?.example;
    context.error('DS1260', spanOf(node), `\`${node.name}\` needs the name of ${what}`, { help: `For example: \`${example}\`.` });
    return null;
  }
  const other = of === 'events' ? 'operations' : 'events';
  if (system.offered(of, inner.name).length === 0 && system.offered(other, inner.name).length > 0) {
    const [others, measuring] =
      of === 'events' ? ['an operation', { ...operationMetrics, ...callDurations }] : ['an event', { ...eventMetrics, ...runDurations }];
    context.error('DS1260', inner.span, `\`${node.name}\` measures ${what}, but \`${inner.name}\` is ${others}`, {
      help: `For ${other}, use ${listed(Object.keys(measuring), 9)}.`,
    });
    return null;
  }
  const deployed = resolveOffered(of, inner, system, 'DS1261');
  return deployed && { name: inner.name, run: { deployment: deployed.run, ...(inner.of ? { of: inner.of.name } : {}) } };
}
