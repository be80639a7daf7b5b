import { contains } from '../../src/base/source.ts';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import type { Declaration, DeclarationKind } from '../../src/language/frontend/elaborate/context.ts';
import { getDeclaredName } from '../../src/language/model/alternative.ts';
import { protocolIndexOf } from '../../src/language/model/product.ts';
import type { Type } from '../../src/language/model/types.ts';
import { touches } from '../host/convert.ts';
import { type ExampleNames, writeCall } from './snippets.ts';

/** Looks up the names that are visible at an offset: those of the enclosing system and of the protocols that it runs. */
export class NamesAt {
  constructor(
    private readonly file: CheckedFile,
    /** The declarations of the file and of its imports. */
    private readonly declarations: readonly Declaration[],
    private readonly offset: number,
  ) {}

  /** The declarations of the enclosing system and its bases, or of the enclosing part. */
  ofSystem(...kinds: readonly DeclarationKind[]): Declaration[] {
    const around = this.systemAround();
    const own = this.file.declarations.filter(({ kind, span }) => kinds.includes(kind) && (!around || contains(around.span, span)));
    return [...this.ofBases(...kinds), ...own];
  }

  /** The declarations that the enclosing variant has from its bases. Without `kinds`, all of them. */
  ofBases(...kinds: readonly DeclarationKind[]): Declaration[] {
    // The range of a variant without braces can end before the cursor while it is typed.
    const last = this.file.declarations.findLast(({ kind, span }) => kind === 'system' && span.start <= this.offset);
    const isInPart = this.systemAround()?.kind === 'part';
    const { bases = [] } = (!isInPart && this.file.systems.find((code) => getDeclaredName(code) === last?.name)) || {};
    const isWanted = ({ kind }: Declaration): boolean => (kinds.length === 0 ? kind !== 'system' : kinds.includes(kind));
    return bases.flatMap((base) => this.declarations.filter((each) => isWanted(each) && contains(base.span, each.span)));
  }

  /** The declarations of the protocols that the system runs, or of all protocols in scope if it has no `run` yet. */
  ofProtocols(...kinds: readonly DeclarationKind[]): Declaration[] {
    const around = this.systemAround();
    const run = new Set(this.file.systems.find((code) => getDeclaredName(code) === around?.name)?.runs.map(({ protocol }) => protocol));
    const protocols = this.declarations.filter(({ kind, name, uri }) =>
      kind !== 'protocol' ? false : run.size > 0 ? run.has(name) : uri === this.file.uri || this.isImported(uri, name),
    );
    return this.declarations.filter(
      ({ kind, span }) => kinds.includes(kind) && protocols.some((protocol) => contains(protocol.span, span)),
    );
  }

  /** The state variables that can be read through a node: in a system, in the properties of a protocol, and in lemmas. */
  stateOfNodes(): Declaration[] {
    if (this.systemAround()) return this.ofProtocols('state');
    const around = this.file.declarations.filter(({ span }) => touches(span, this.offset));
    const block = around.find(({ kind }) => kind === 'lemmas');
    if (block) {
      const { span } = this.file.lemmas.find(({ name }) => name === block.name)?.protocol ?? block;
      return this.declarations.filter((each) => each.kind === 'state' && (contains(span, each.span) || contains(block.span, each.span)));
    }
    const protocol = around.find(({ kind }) => kind === 'protocol');
    const isProperty = around.some(({ kind }) => kind === 'invariant' || kind === 'eventuality' || kind === 'persistence');
    return protocol && isProperty ? this.within(protocol, 'state') : [];
  }

  /** The members of an enum, by its qualified name: `Cache.Policy`. */
  membersOfEnum(qualified: string): Declaration[] {
    const declared = this.declarations.find(({ kind, type }) => kind === 'enum' && type?.kind === 'Enum' && type.name === qualified);
    return declared ? this.within(declared, 'enum-member') : [];
  }

  /** Resolves a qualifier in the enclosing system to a protocol. It is a deployment's name, which defaults to the protocol's. */
  protocolCalled(name: string): Declaration | undefined {
    const run = this.file.systems
      .find((system) => getDeclaredName(system) === this.systemAround()?.name)
      ?.runs.find(({ called }) => called === name || called.endsWith(`.${name}`));
    return this.declarations.find((declaration) => declaration.kind === 'protocol' && declaration.name === run?.protocol);
  }

  /** Resolves a callee to a message, function or record of the enclosing declaration, or to an operation that the system can call. */
  called(name: string): Declaration | undefined {
    const around = this.file.declarations.filter(({ span }) => touches(span, this.offset));
    const own = this.file.declarations.filter((each) => each.name === name && around.some((outer) => contains(outer.span, each.span)));
    return own.at(-1) ?? this.ofProtocols('operation').find((operation) => operation.name === name);
  }

  /** The file's top-level declarations, and the imported ones under their local names. */
  ofFile(kind: DeclarationKind): Declaration[] {
    const imported = this.file.imports.flatMap(({ names }) =>
      names.flatMap(({ declaration, local }) => (declaration?.kind === kind ? [{ ...declaration, name: local }] : [])),
    );
    return [...this.file.declarations.filter((declaration) => declaration.kind === kind), ...imported];
  }

  /** Members of a declaration, such as the fields of an operation. */
  within(owner: Declaration, kind: DeclarationKind): Declaration[] {
    return this.declarations.filter(
      (declaration) => declaration.kind === kind && declaration.uri === owner.uri && contains(owner.span, declaration.span),
    );
  }

  /** The type of the closest variable or field with this name before the cursor. */
  typeOfName(name: string): Type | undefined {
    return this.file.declarations.findLast((each) => each.name === name && each.span.start < this.offset)?.type;
  }

  /** The services of the enclosing system, without external ones and backups. */
  ownServices(): Declaration[] {
    return this.ofSystem('service').filter(({ name, detail }) => detail === `service ${name}`);
  }

  /** The operations and services that a workload of the enclosing system calls. */
  calledBy(workload: string): Declaration[] {
    const code = this.file.systems.find((system) => getDeclaredName(system) === this.systemAround()?.name);
    const called = [
      ...(code?.workloads.find(({ name }) => name === workload)?.calls.map(({ operation }) => operation) ?? []),
      ...(code?.serviceCalls ?? []).flatMap((call) => (call.workload === workload && code?.services[call.service]?.name) || []),
    ];
    return [...this.ofProtocols('operation'), ...this.ownServices()].filter(({ name }) => called.includes(name));
  }

  /** The protocols that the enclosing system runs, under the names of their deployments. */
  deployments(): Declaration[] {
    const { runs = [] } = this.file.systems.find((code) => getDeclaredName(code) === this.systemAround()?.name) ?? {};
    return runs.flatMap(({ called }) => {
      const protocol = this.protocolCalled(called);
      return protocol ? { ...protocol, name: called } : [];
    });
  }

  forExamples(): ExampleNames {
    return {
      groups: this.ofSystem('group').map(({ name, type }) => ({ name, isSingle: type?.kind === 'Node' })),
      zones: this.ofSystem('zone').map(({ name }) => name),
      messages: this.ofProtocols('message').map(({ name }) => name),
      timers: this.ofProtocols('timer').map(({ name }) => name),
      faults: this.ofSystem('fault-model').at(-1)?.name,
      service: this.ownServices().at(-1)?.name,
      call: this.usualCall(),
    };
  }

  /** A call of the last deployment that has operations: its write, or else its first. */
  private usualCall(): string | undefined {
    const { runs = [], protocols = [] } = this.file.systems.find((code) => getDeclaredName(code) === this.systemAround()?.name) ?? {};
    for (const run of runs.toReversed()) {
      const { operations = [], stores } = protocols[protocolIndexOf(run, protocols)] ?? {};
      const operation = operations.find(({ name }) => name === stores?.[0]?.operation) ?? operations[0];
      if (operation) return writeCall(runs.length > 1 ? `${run.called}.${operation.name}` : operation.name, operation.fields);
    }
    return undefined;
  }

  private systemAround(): Declaration | undefined {
    return this.file.declarations.find(({ kind, span }) => (kind === 'system' || kind === 'part') && touches(span, this.offset));
  }

  private isImported(uri: string, name: string): boolean {
    return this.file.imports.some((imported) =>
      imported.names.some(({ declaration }) => declaration?.uri === uri && declaration.name === name),
    );
  }
}
