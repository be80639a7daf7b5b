import { compileDeployment } from '../../src/compiler/compile.ts';
import type { CallHandle, Host, Instance, Program } from '../../src/compiler/program.ts';
import { Cancelled } from '../../src/execution/simulator/limits.ts';
import { runWithSample } from '../../src/execution/simulator/run-once.ts';
import type { ProtocolCode } from '../../src/language/model/code.ts';
import { indexBelow, timeBetween } from '../../src/language/model/random/sampler.ts';
import type { Scenario } from '../../src/language/model/scenario.ts';
import type { Deployment, System } from '../../src/language/model/system.ts';
import { shortName } from '../../src/language/model/text/value-text.ts';
import type { FieldType, Type } from '../../src/language/model/types.ts';

// biome-ignore lint/suspicious/noExplicitAny: JSON whose shape depends on a type of the protocol.
type Json = any;

export type LoggedLine = { node: string; event: string; [entry: string]: Json };

/** A log has no notation for this value. */
class Unloggable extends Error {}

/**
 * The log that an implementation of a deployment would write in a simulated run, as docs/guides/programs.md describes it. It ends after `maxSteps`
 * steps, or before the first step that a correct implementation can't take: a lie, a lost disk, a failure or a broken invariant.
 */
export function simulatedLog(system: System, deployment: Deployment, scenario: Scenario, seed: number, maxSteps: number): LoggedLine[] {
  const protocol = system.protocols[deployment.protocol] as ProtocolCode;
  const program = compileDeployment(system, deployment.index);
  const nameOf = (node: number) => system.nodes[node]?.name as string;
  const lines: LoggedLine[] = [];
  const instances: (Instance | undefined)[] = [];
  const down = new Set<number>();
  let steps = 0;
  let isOver = false;

  const converted = (data: Json, type: Type): unknown => {
    if (data === null) return null;
    switch (type.kind) {
      case 'Optional':
        return converted(data, type.of);
      case 'Node':
        return nameOf(data);
      case 'Enum':
        return protocol.enums.find(({ name }) => name === type.name)?.members[data];
      case 'List':
      case 'Set':
        return data.map((item: unknown) => converted(item, type.of));
      case 'Map':
        return data.map(([key, value]: unknown[]) => [converted(key, type.key), converted(value, type.value)]);
      case 'Signed':
        return { value: converted(data[0], type.of), signer: nameOf(data[1]) };
      case 'Record': {
        const fields = protocol.records.find(({ name }) => name === type.name)?.fields ?? [];
        return Object.fromEntries(fields.map((field, at) => [field.name, converted(data[at], field.type)]));
      }
      case 'Data': {
        const carried = program.carriedType(data[0]);
        if (['Int', 'Bool', 'String'].includes(data[0])) return data[1];
        if (carried && 'name' in carried) return { [shortName(carried.name)]: converted(data[1], carried) };
        throw new Unloggable(data[0]);
      }
      case 'Call':
      case 'Range':
      case 'Quorum':
        throw new Unloggable(type.kind);
      default:
        return data;
    }
  };
  const json = (value: unknown, type: Type) => (type.kind === 'Unit' ? null : converted(JSON.parse(program.canonical(value, type)), type));
  const entries = (fields: readonly FieldType[], values: readonly unknown[]) =>
    Object.fromEntries(fields.map(({ name, type }, at) => [name, json(values[at], type)]));
  const message = (index: number, payload: object) => {
    const { name, fields } = program.messages[index] as Program['messages'][number];
    return { message: name, fields: entries(fields, program.fieldsOf(index, payload)) };
  };
  /** Collections are logged only now and then, since that takes time in proportion to their size. */
  const stateOf = (instance: Instance) => {
    const state: Record<string, unknown> = {};
    program.state.forEach(({ name, type }, at) => {
      if (
        protocol.state[at]?.role &&
        !deployment.roles.find((role) => role.name === protocol.state[at]?.role)?.nodes.includes(instance.node)
      )
        return;
      try {
        if (typeof instance.read(at) !== 'object' || steps % 50 === 0) state[name] = json(instance.read(at), type);
      } catch (error) {
        if (!(error instanceof Unloggable)) throw error;
      }
    });
    return state;
  };

  const instantiate = (node: number, host: Host): Instance => {
    let step: LoggedLine[] = [];
    const note = (event: string, more: object) => step.push({ node: nameOf(node), event, ...more });
    const first = () => step[0] as LoggedLine;
    const drew = (value: number) => {
      first().random = [...(first().random ?? []), value];
      return value;
    };
    const uniform = () => drew(host.random(node));
    // A node that crashes in the middle of a step can sync for as long as its messages get out.
    const send: Host['send'] = (from, to, index, payload) => {
      if (host.canSync(node) || to === node) note('send', { to: nameOf(to), ...message(index, payload) });
      host.send(from, to, index, payload);
    };
    const overrides: Partial<Host> = {
      send,
      broadcast: (from, index, payload) => {
        for (const to of deployment.members) if (to !== from) send(from, to, index, payload);
      },
      replyCall: (from, call, value) => {
        if (host.canSync(node)) note('reply', { id: call.id, result: json(value, program.operations[call.operation]?.result as Type) });
        host.replyCall(from, call, value);
      },
      now: (at, monotonic) => {
        const time = host.now(at, monotonic);
        if (step.length > 0) first()[monotonic ? 'monotonic' : 'now'] = time;
        return time;
      },
      random: uniform,
      length: (_, min, max) => timeBetween(min, max, uniform()),
      pick: (_, count, weights) => indexBelow(count, uniform(), weights),
      draw: (at, distribution) => drew(host.draw(at, distribution)),
      assertionFailed: () => {
        isOver = true;
      },
    };
    const logging = new Proxy(host, {
      get: (target, key: keyof Host) => {
        const value = overrides[key] ?? target[key];
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
    const instance = program.instantiate(node, logging);
    instances[node] = instance;
    const log = (method: keyof Instance, event: string, more: (...given: Json[]) => object = () => ({})) => {
      const original = (instance[method] as (...given: unknown[]) => void).bind(instance);
      const logged = (...given: unknown[]) => {
        step = [];
        note(event, more(...given));
        if (event === 'crash') down.add(node);
        else down.delete(node);
        isOver ||= host.byzantineNodes().length > 0 || given[0] === 'all';
        // The simulator lets a node whose last message is out take further steps in the same instant, before its crash.
        isOver ||= event !== 'crash' && !host.canSync(node);
        if (!isOver) original(...given);
        const correct = deployment.members.filter((member) => !down.has(member));
        isOver ||= program.invariants.some(({ check }) => check(instances, deployment.members, correct, node) !== null);
        if (isOver || steps++ >= maxSteps) throw new Cancelled();
        first().state = stateOf(instance);
        lines.push(...step);
      };
      Object.assign(instance, { [method]: logged });
    };
    for (const event of ['start', 'recover', 'crash'] as const) log(event, event);
    log('timeout', 'timeout', (timer) => ({ timer: program.timers[timer] }));
    log('message', 'receive', (index, payload, from) => ({ from: nameOf(from), ...message(index, payload) }));
    log('operation', 'call', (index, call: CallHandle) => {
      const { name, fields } = program.operations[index] as Program['operations'][number];
      return { op: name, id: call.id, from: nameOf(call.client), args: entries(fields, program.fieldsOfOperation(index, call.fields)) };
    });
    return instance;
  };

  const instantiateAdversary = () => {
    throw new Cancelled();
  };
  const logged: Program = Object.assign(Object.create(program), { instantiate, instantiateAdversary });
  const programs = system.deployments.map(({ index }) => (index === deployment.index ? logged : compileDeployment(system, index)));
  try {
    runWithSample(system, programs, scenario, seed, { trace: false });
  } catch (error) {
    if (!(error instanceof Cancelled)) throw error;
  }
  return lines;
}
