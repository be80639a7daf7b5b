import type { AdversaryCode, ProtocolCode, Statement } from '../language/model/code.ts';
import type { System } from '../language/model/system.ts';
import { localTriggerName } from '../language/model/trigger-names.ts';
import type { FieldType } from '../language/model/types.ts';
import { usedName } from '../language/model/uses.ts';
import type { Context, Module } from './context.ts';
import { shapeClass } from './emit/class.ts';
import { topConstant } from './emit/given.ts';
import type { LocalTrigger } from './program.ts';

/** Adds the records and enums of all directly or indirectly used protocols, because their values can reach this protocol. */
export function withUsedTypes(system: System, protocol: ProtocolCode): ProtocolCode {
  if (protocol.uses.length === 0) return protocol;
  const used = new Set<ProtocolCode>();
  const visit = ({ uses }: ProtocolCode): void => {
    for (const use of uses) {
      const found = usedProtocol(system, use.protocol);
      if (used.has(found)) continue;
      used.add(found);
      visit(found);
    }
  };
  visit(protocol);
  const records = [...used].flatMap((each) => each.records);
  const enums = [...used].flatMap((each) => each.enums);
  return { ...protocol, records: [...protocol.records, ...records], enums: [...protocol.enums, ...enums] };
}

export function usedProtocol(system: System, name: string): ProtocolCode {
  const found = system.protocols.find((each) => each.name === name);
  if (found === undefined) throw new Error(`no protocol ${name}`);
  return found;
}

/** All other protocols that are connected to this one by `uses`, in either direction, and can therefore exchange values with it. */
export function connectedProtocols(system: System, protocol: ProtocolCode): readonly ProtocolCode[] {
  const connected = new Set([protocol.name]);
  for (let before = 0; before < connected.size;) {
    before = connected.size;
    for (const { name, uses } of system.protocols) {
      for (const use of uses) {
        if (connected.has(name)) connected.add(use.protocol);
        else if (connected.has(use.protocol)) connected.add(name);
      }
    }
  }
  connected.delete(protocol.name);
  return system.protocols.filter(({ name }) => connected.has(name));
}

/**
 * The code of all connected protocols (see `connectedProtocols`) and their adversaries. They exchange records, so they must agree on
 * which record types are written in place.
 */
export function connectedBodies(system: System, protocol: ProtocolCode): readonly (readonly Statement[])[] {
  const others = connectedProtocols(system, protocol);
  const adversaries = system.adversaries.filter((adversary) => others.some(({ name }) => name === adversary.protocol));
  return [...others, ...adversaries].flatMap(({ handlers, functions }) => [...handlers, ...functions].map(({ body }) => body));
}

/** The distinct events and replies of used protocols that the protocol or its adversaries handle. */
export function localTriggers(system: System, protocol: ProtocolCode, adversaries: readonly AdversaryCode[]): readonly LocalTrigger[] {
  const found = new Map<string, LocalTrigger>();
  for (const { trigger } of [protocol, ...adversaries].flatMap(({ handlers }) => handlers)) {
    if (trigger.kind !== 'used-event' && trigger.kind !== 'answer') continue;
    const use = protocol.uses.findIndex(({ name }) => name === trigger.use);
    const used = usedProtocol(system, protocol.uses[use]?.protocol ?? '');
    const isEvent = trigger.kind === 'used-event';
    const subject = isEvent ? trigger.event : trigger.operation;
    const index = (isEvent ? used.events : used.operations).findIndex(({ name }) => name === subject);
    const name = localTriggerName(trigger);
    found.set(name, { kind: isEvent ? 'event' : 'answer', use, index, name });
  }
  return [...found.values()];
}

/** An operation of a used protocol by its qualified name, null where that names something else. */
export function usedOperation(name: string, module: Module) {
  const parts = usedName(name);
  const use = parts && module.protocol.uses.find((each) => each.name === parts.use);
  const operations = use ? usedProtocol(module.system, use.protocol).operations : [];
  const index = operations.findIndex((each) => each.name === parts?.member);
  const operation = operations[index];
  return use && operation ? { use: module.protocol.uses.indexOf(use), index, operation } : null;
}

/** Translates a field access on the payload of a handler like `on e: health.Suspected` or `on r: log.Submit`. */
export function usedPayloadField(object: string, name: string, field: string, module: Module): string {
  const answered = usedOperation(name, module);
  if (answered) {
    if (field === 'call') return `${object}.call`;
    if (field === 'result' && answered.operation.result.kind !== 'Unit') return `${object}.value`;
    return `${object}.call.fields.f${position(answered.operation.fields, field)}`;
  }
  const parts = usedName(name);
  const use = module.protocol.uses.find((each) => each.name === parts?.use);
  const event = use && usedProtocol(module.system, use.protocol).events.find((each) => each.name === parts?.member);
  return `${object}.f${position(event?.fields ?? [], field)}`;
}

const position = (fields: readonly FieldType[], name: string): number => fields.findIndex((field) => field.name === name);

/** Locates a used protocol's state variable by the index of the use and its own index in that protocol. */
export function usedState(name: string, module: Module): { readonly use: number; readonly variable: number } | null {
  const parts = usedName(name);
  if (!parts) return null;
  const use = module.protocol.uses.findIndex((each) => each.name === parts.use);
  const used = usedProtocol(module.system, module.protocol.uses[use]?.protocol ?? '');
  return { use, variable: position(used.state, parts.member) };
}

/**
 * An expression for a value of the used deployment. If nodes are bound to different deployments, it is looked up by
 * node. `text` returns the value for the deployment with a given index.
 */
export function boundValue(use: string, c: Context, text: (deployment: number) => string): string {
  const bound = c.module.deployment.uses.find((each) => each.name === use);
  if (bound === undefined) throw new Error(`unknown use ${use}`);
  if (bound.single >= 0) return text(bound.single);
  if (c.mode !== 'node') throw new Error(`${use} is not the same for all nodes`);
  const deployments = [...new Set(bound.bound)].filter((index) => index >= 0);
  const values = deployments.map(text).join(',');
  const places = bound.bound.map((index) => deployments.indexOf(index)).join(',');
  return `${topConstant(`[${values}]`, c)}[${topConstant(`[${places}]`, c)}[this.node]]`;
}

/** The nodes of a used deployment's role or `members`. Returns null if the name is not qualified by a use. */
export function usedNodes(name: string, c: Context, text: (nodes: readonly number[]) => string): string | null {
  const parts = usedName(name);
  if (!parts) return null;
  return boundValue(parts.use, c, (index) => {
    const deployment = c.module.system.deployments[index];
    if (parts.member === 'members') return text(deployment?.members ?? []);
    return text(deployment?.roles.find((role) => role.name === parts.member)?.nodes ?? []);
  });
}

/** Generates the payload classes for calls to used protocols, with the same shape as in those protocols. */
export function usedShapes({ protocol, system }: Module): string[] {
  return protocol.uses.flatMap((use, at) =>
    usedProtocol(system, use.protocol).operations.map(({ fields }, index) => shapeClass(`U${at}_${index}`, fields.length, '')),
  );
}
