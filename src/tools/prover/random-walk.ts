import { Random } from '../../base/random.ts';
import { compileDeployment } from '../../compiler/compile.ts';
import { type Host, type Instance, maxHandlerSteps, type Payload, type Program, RuntimeFailure } from '../../compiler/program.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import type { System } from '../../language/model/system.ts';
import type { Type } from '../../language/model/types.ts';
import type { Value } from '../../language/model/values.ts';

export interface WalkMessage {
  readonly from: number;
  readonly to: number;
  readonly message: number;
  readonly payload: Payload;
}

/** `name` is that of the message, timer or operation, and `fields` are run-time values. */
export interface WalkStep {
  readonly kind: 'start' | 'recover' | 'crash' | 'wipe' | 'message' | 'timeout' | 'operation';
  readonly node: number;
  readonly name?: string;
  readonly sender?: number;
  readonly fields?: readonly unknown[];
}

export interface WalkFaults {
  readonly mayLoseDisks: boolean;
  readonly hasDuplicates: boolean;
}

/**
 * Runs a deployment's compiled handlers as freely as a proof does: any timer that is set can fire, and any message that was
 * ever sent can arrive. A simulation would keep to its timing, and so would suggest lemmas that hold only by luck.
 */
export class RandomWalk {
  readonly program: Program;
  readonly members: readonly number[];
  /** By node. */
  instances: Instance[] = [];
  sent: WalkMessage[] = [];
  /** The messages that can't arrive again. It stays empty if there are duplicates. */
  readonly consumed = new Set<WalkMessage>();
  private timers = new Map<string, { readonly node: number; readonly timer: number }>();
  private random = new Random(0, 'walk');
  readonly code: ProtocolCode;

  constructor(
    readonly system: System,
    deployment: number,
    private readonly faults: WalkFaults = { mayLoseDisks: false, hasDuplicates: true },
  ) {
    const { members, protocol } = system.deployments[deployment] as System['deployments'][number];
    this.program = compileDeployment(system, deployment);
    this.members = members;
    this.code = system.protocols[protocol] as ProtocolCode;
  }

  /** Walks the first deployment. Null if one of the protocol's constants ends in an error there. */
  static of(system: System, faults: WalkFaults): RandomWalk | null {
    try {
      return new RandomWalk(system, 0, faults);
    } catch (error) {
      if (error instanceof RuntimeFailure) return null;
      throw error;
    }
  }

  /** Starts again from new nodes, and yields null and then each step after it is taken. A run-time error ends the walk. */
  *steps(seed: number, length: number): Generator<WalkStep | null> {
    this.random = new Random(seed, 'walk');
    this.sent = [];
    this.consumed.clear();
    this.timers = new Map();
    this.instances = [];
    const host = this.host();
    try {
      for (const node of this.members) this.instances[node] = this.program.instantiate(node, host);
      yield null;
      for (const node of this.members) {
        host.fuel = maxHandlerSteps;
        this.instances[node]?.start();
        yield { kind: 'start', node };
      }
      for (let count = 0; count < length; count++) {
        host.fuel = maxHandlerSteps;
        yield* this.step(count);
      }
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
    }
  }

  private oneOf<Item>(items: readonly Item[]): Item | undefined {
    return items.length > 0 ? items[this.random.nextInt(items.length)] : undefined;
  }

  private *step(count: number): Generator<WalkStep> {
    const { program, random } = this;
    const choice = random.nextInt(40);
    const available = this.consumed.size === 0 ? this.sent : this.sent.filter((each) => !this.consumed.has(each));
    // Recent messages are preferred, so that the protocol gets somewhere.
    const message = choice < 8 ? undefined : this.oneOf(choice < 16 ? available : available.slice(-2 * this.members.length));
    const timer = choice > 3 ? this.oneOf([...this.timers]) : undefined;
    const node = message?.to ?? timer?.[1].node ?? (this.oneOf(this.members) as number);
    const instance = this.instances[node];
    if (!instance) return;
    if (message) {
      if (!this.faults.hasDuplicates) this.consumed.add(message);
      instance.message(message.message, message.payload, message.from);
      const fields = program.fieldsOf(message.message, message.payload);
      yield { kind: 'message', node, name: program.messages[message.message]?.name, sender: message.from, fields };
    } else if (timer) {
      this.timers.delete(timer[0]);
      instance.timeout(timer[1].timer);
      yield { kind: 'timeout', node, name: program.timers[timer[1].timer] };
    } else if (choice === 0) {
      const isWiped = this.faults.mayLoseDisks && random.chance(0.5);
      instance.crash(isWiped ? 'all' : undefined);
      yield { kind: isWiped ? 'wipe' : 'crash', node };
      instance.recover();
      yield { kind: 'recover', node };
    } else {
      const declared = this.oneOf(program.operations);
      const values = declared?.fields.map(({ type }) => smallValue(type, this.code, this.members, random));
      if (!declared || !values || values.includes(undefined)) return;
      const operation = program.operations.indexOf(declared);
      const fields = declared.fields.map(({ type }, at) => program.fromValue(values[at] as Value, type));
      const client = this.oneOf(this.members) as number;
      instance.operation(operation, { id: count, operation, fields: program.makeOperation(operation, fields), client });
      yield { kind: 'operation', node, name: declared.name, sender: client, fields };
    }
  }

  host(): Host {
    const { members, random, sent, timers } = this;
    const ignore = (): void => {};
    const others = (node: number): number[] => members.filter((each) => each !== node);
    let now = 0;
    return {
      fuel: maxHandlerSteps,
      send: (from, to, message, payload) => sent.push({ from, to, message, payload }),
      broadcast: (from, message, payload) => sent.push(...others(from).map((to) => ({ from, to, message, payload }))),
      setTimer: (node, timer) => timers.set(`${node} ${timer}`, { node, timer }),
      cancelTimer: (node, timer) => timers.delete(`${node} ${timer}`),
      now: () => {
        now += 10 ** (5 + random.nextInt(6));
        return now;
      },
      random: () => random.nextFloat(),
      length: (_, min, max) => Math.round(min + random.nextFloat() * (max - min)),
      pick: (_, count) => Math.floor(random.nextFloat() * count),
      draw: () => 1,
      emit: ignore,
      replyCall: ignore,
      assertionFailed: ignore,
      canSync: () => true,
      byzantineNodes: () => [],
      instanceOf: () => undefined,
      neighbors: others,
      refusing: () => [],
    };
  }
}

/** A small argument for a call or a parameter. Undefined for the types that aren't simple. */
export function smallValue(type: Type, code: ProtocolCode, members: readonly number[], random: Random): Value | undefined {
  const number = random.nextInt(3);
  if (type.kind === 'Int' || type.kind === 'Real' || type.kind === 'Duration') return number;
  if (type.kind === 'Bool') return number === 0;
  if (type.kind === 'String') return 'abc'.charAt(number);
  if (type.kind === 'Node') return members[random.nextInt(members.length)];
  if (type.kind === 'Data') return { kind: 'data', type: { kind: 'Int' }, value: number };
  if (type.kind === 'Optional') return number === 0 ? null : smallValue(type.of, code, members, random);
  if (type.kind !== 'Enum') return undefined;
  const names = code.enums.find(({ name }) => name === type.name)?.members ?? [];
  return names.length > 0 ? { kind: 'enum', enum: type.name, member: names[random.nextInt(names.length)] as string } : undefined;
}
