import { counted, enumerated, integerRanges } from '../../../base/units.ts';
import type { CallHandle, Payload, Program } from '../../../compiler/program.ts';
import { type OpenItem, openItem } from '../../../findings/gap-names.ts';
import type { FieldType, Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { recordFields, signaturesIn } from '../environment/signatures.ts';
import { recordValues } from '../environment/small-records.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import { type Knowledge, type SeenSignatures, SignedValues } from './seen-signatures.ts';

/** The limit on the messages of one type that a Byzantine node can send to one receiver. */
const maxMessagesPerKind = 1_000;

/**
 * The finite set of messages and answers that a Byzantine node can forge. Small types take all of their values. Other fields take the
 * values that occur in honest runs, plus the next larger integer or one unused string. That doesn't cover everything a Byzantine node could
 * send, and the result says so.
 */
export class ByzantineMessages {
  private readonly values = new Map<string, Map<string, unknown>>();
  private readonly known = new Map<number, readonly number[]>();
  private readonly effective = new Map<string, readonly number[]>();

  /** Whether a Byzantine node tries every possible answer to the calls that it may get. */
  private readonly triesAllAnswers: boolean;
  private readonly answerTypes: readonly (readonly [Program, Type])[];

  /**
   * Takes its values from the messages and answers in the cache. `judged` has the calls that a Byzantine node can answer and a criterion
   * checks.
   */
  constructor(
    private readonly cache: StepCache,
    judged: readonly CallHandle[],
    /** Null unless messages can contain signatures. */
    readonly signatures: SeenSignatures | null,
    /** The cache has the honest runs of up to this many steps, or all of them if it is null. */
    private readonly sampledDepth: number | null,
  ) {
    const { messages } = cache;
    for (let message = 0; message < messages.count; message++) {
      const values = messages.valuesOf(message);
      for (const [at, { type }] of messages.typeOf(message).fields.entries()) this.add(messages.programOf(message), type, values[at]);
    }
    const resultOf = ({ deployment, operation }: CallHandle): readonly [Program, Type] => {
      const program = cache.programs[deployment ?? 0] as Program;
      return [program, (program.operations[operation] as Program['operations'][number]).result];
    };
    for (const { call, value } of cache.outcomes.answers.flat()) {
      const handle = judged.find(({ id }) => id === call);
      if (handle) this.add(...resultOf(handle), value);
    }
    this.answerTypes = judged.map(resultOf);
    this.triesAllAnswers = this.answerTypes.every((answer) => this.isSmall(...answer));
    // Answers are the same in all states, so they can't depend on which signatures were seen.
    const answersOf = (program: Program, type: Type): readonly unknown[] =>
      this.domainOf(program, type).filter((value) => !signatures || signaturesIn(cache.system, program, value, type).length === 0);
    cache.runner.forgedAnswers = cache.calls.map((call) => (judged.includes(call) ? answersOf(...resultOf(call)) : []));
  }

  /** Whether the set has every message and answer that the types allow. */
  get isExhaustive(): boolean {
    return (
      this.triesAllAnswers && this.cache.programs.every((program) => program.messages.every(({ fields }) => this.triesAll(program, fields)))
    );
  }

  /** Describes the messages that are left out, for `ExplorationReport.notChecked`. */
  get untried(): readonly OpenItem[] {
    const late = this.sampledDepth === null ? null : counted(this.sampledDepth, 'step');
    const never: OpenItem[] = [];
    const partly = new Set<string>();
    const integers = new Set<number>();
    const addIntegers = (program: Program, type: Type): void => {
      if (type.kind === 'Optional' || type.kind === 'Signed') addIntegers(program, type.of);
      else if (type.kind === 'Int') for (const value of this.domainOf(program, type)) integers.add(value as number);
    };
    for (const program of this.cache.programs) {
      for (const { name, fields, handled } of program.messages) {
        if (!handled) continue;
        if (this.triesAll(program, fields)) {
          if (fields.some(({ type }) => this.omitsNodes(type)))
            never.push(
              openItem(
                'untried-messages',
                [name],
                `any \`${name}\` from a Byzantine node that names a node outside the protocol, such as a client`,
              ),
            );
          continue;
        }
        const domains = this.domainsOf(program, fields, this.signatures && { byzantine: this.cache.nodes, signatures: new Map() });
        const unknown = fields.find((_, at) => domains[at]?.length === 0);
        if (!unknown) {
          partly.add(name);
          for (const { type } of fields) addIntegers(program, type);
        } else
          never.push(
            openItem(
              'untried-messages',
              [name],
              `any \`${name}\` from a Byzantine node, because no honest node sends a value that it could use for \`${unknown.name}\`${late ? ` within ${late}` : ''}`,
            ),
          );
      }
    }
    for (const answer of this.answerTypes) addIntegers(...answer);
    const others = [...[...partly].map((name) => `\`${name}\``), ...(this.triesAllAnswers ? [] : ['answers to calls'])];
    const including = late ? `, including values that honest nodes send only after more than ${late}` : '';
    return [
      ...never,
      ...(others.length === 0
        ? []
        : [
            openItem(
              'untried-values',
              [...partly],
              `other values that a Byzantine node could put into ${enumerated(others)}${including}${integersText(integers)}`,
            ),
          ]),
    ];
  }

  /** Whether a small type can name a node that runs no protocol. Such values aren't tried. */
  private omitsNodes(type: Type): boolean {
    const { nodes, system } = this.cache;
    if (type.kind === 'Optional') return this.omitsNodes(type.of);
    if (type.kind === 'Record') return recordFields(system, type.name).some((field) => this.omitsNodes(field.type));
    return type.kind === 'Node' && nodes.length < system.nodes.length;
  }

  private triesAll(program: Program, fields: readonly FieldType[]): boolean {
    return fields.every(({ type }) => this.isSmall(program, type)) && this.hasRoomForRecords(program, fields);
  }

  /** Whether a message stays within the limit if its small records take all of their values. */
  private hasRoomForRecords(program: Program, fields: readonly FieldType[]): boolean {
    return combinations(fields.map(({ type }) => this.domainOf(program, type))) <= maxMessagesPerKind;
  }

  /** Whether all values of a type are tried. */
  private isSmall(program: Program, type: Type): boolean {
    if (type.kind === 'Optional') return this.isSmall(program, type.of);
    return ['Unit', 'Bool', 'Node', 'Enum'].includes(type.kind) || this.smallRecordValues(program, type) !== null;
  }

  private smallRecordValues({ deployment }: Program, type: Type): readonly Value[] | null {
    const { system, nodes } = this.cache;
    const code = system.protocols[system.deployments[deployment]?.protocol ?? -1];
    return code && type.kind === 'Record' ? recordValues(type.name, code, nodes) : null;
  }

  /** The ids of the messages that can be forged between two node indexes. `seen` is an id of `SeenSignatures`, if there are any. */
  between(from: number, to: number, seen = 0): readonly number[] {
    const { cache } = this;
    const key = (seen * cache.nodes.length + from) * cache.nodes.length + to;
    const known = this.known.get(key);
    if (known) return known;
    const sender = cache.nodes[from] as number;
    const receiver = cache.nodes[to] as number;
    const made = cache.programs.flatMap((program) =>
      program.messages.flatMap(({ fields, handled, name }, kind) => {
        if (!handled) return [];
        const domains = this.domainsOf(program, fields, this.signatures?.all[seen] ?? null);
        const count = combinations(domains);
        if (count > maxMessagesPerKind) throw new CannotExplore(`a Byzantine node could send ${count} different \`${name}\` messages`);
        return payloadsOf(program, kind, domains)
          .map((payload) => cache.messages.intern(program.deployment, sender, receiver, kind, payload))
          .filter((message) => message >= 0);
      }),
    );
    this.known.set(key, made);
    return made;
  }

  /** The messages of `between` that have an effect on their receiver. There are many signed ones, so the answer is memoized. */
  effectiveFor(receiverState: number, from: number, seen: number): readonly number[] {
    const { cache } = this;
    const key = `${receiverState} ${from} ${seen}`;
    const messages =
      this.effective.get(key) ??
      this.between(from, cache.nodeStates.nodeIndex[receiverState] as number, seen).filter(
        (message) => !cache.ignores(receiverState, message),
      );
    this.effective.set(key, messages);
    return messages;
  }

  /** The values for each field of a message. Signatures combine in too many ways, so the last values are left out if necessary. */
  private domainsOf(program: Program, fields: readonly FieldType[], knowledge: Knowledge | null): readonly (readonly unknown[])[] {
    const triesRecords = this.hasRoomForRecords(program, fields);
    const candidates = (type: Type): readonly unknown[] => this.domainOf(program, type, triesRecords);
    if (!knowledge) return fields.map(({ type }) => candidates(type));
    const values = new SignedValues(this.cache, program, knowledge, candidates);
    const domains = fields.map(({ type }) => [...values.of(type)]);
    while (combinations(domains) > maxMessagesPerKind) domains.reduce((most, each) => (each.length > most.length ? each : most)).pop();
    return domains;
  }

  private add(program: Program, type: Type, value: unknown): void {
    for (const { signed, type: outer } of this.signatures ? signaturesIn(this.cache.system, program, value, type) : []) {
      if (outer.kind === 'Signed') this.addOne(program, outer.of, signed.value);
    }
    this.addOne(program, type, value);
  }

  private addOne(program: Program, type: Type, value: unknown): void {
    if (value !== null && type.kind === 'Optional') {
      this.addOne(program, type.of, value);
      return;
    }
    const key = JSON.stringify(type);
    let values = this.values.get(key);
    if (!values) {
      values = new Map();
      this.values.set(key, values);
    }
    if (value !== null) values.set(program.canonical(value, type), value);
  }

  /** The values that a field may have. `triesRecords`: a small record takes all of its values, not only those that occur. */
  private domainOf(program: Program, type: Type, triesRecords = true): readonly unknown[] {
    const { system, nodes } = this.cache;
    switch (type.kind) {
      case 'Unit':
        return [null];
      case 'Bool':
        return [false, true];
      case 'Node':
        return nodes;
      case 'Optional':
        return [null, ...this.domainOf(program, type.of, triesRecords)];
      case 'Enum': {
        const code = system.protocols[system.deployments[program.deployment]?.protocol ?? -1];
        return code?.enums.find(({ name }) => name === type.name)?.members.map((_, member) => member) ?? [];
      }
      default: {
        const all = triesRecords ? this.smallRecordValues(program, type) : null;
        if (all) return all.map((value) => program.fromValue(value, type));
        const seen = [...(this.values.get(JSON.stringify(type))?.values() ?? [])];
        if (type.kind === 'Int') return [...seen, Math.max(0, ...(seen as number[])) + 1];
        if (type.kind === 'String') return [...seen, 'lie'];
        if (type.kind !== 'Data') return seen;
        return [...seen, program.fromValue({ kind: 'data', type: { kind: 'String' }, value: 'lie' }, type)];
      }
    }
  }
}

function integersText(integers: ReadonlySet<number>): string {
  const sorted = [...integers].sort((a, b) => a - b);
  if (sorted[0] === undefined) return '';
  const tried = enumerated(integerRanges(sorted), Infinity);
  return `; in \`Int\` fields, dsys tried only ${tried}${sorted[0] < 0 ? '' : ', and no negative number'}`;
}

function combinations(domains: readonly (readonly unknown[])[]): number {
  return domains.reduce((product, { length }) => product * length, 1);
}

/** Every way to choose one value for each field. */
function payloadsOf(program: Program, kind: number, domains: readonly (readonly unknown[])[]): readonly Payload[] {
  const choices = domains.reduce<readonly (readonly unknown[])[]>(
    (chosen, domain) => chosen.flatMap((values) => domain.map((value) => [...values, value])),
    [[]],
  );
  return choices.map((values) => program.makeMessage(kind, values));
}
