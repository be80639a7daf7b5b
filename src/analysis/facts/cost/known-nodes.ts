import { Declarations } from '../../../compiler/declarations.ts';
import { withUsedTypes } from '../../../compiler/used.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { nodesOfQuorum } from '../../../language/model/quorum-values.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { FieldType, Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';
import type { Generator, Workload } from '../../../language/model/workload.ts';
import { codeSummaryOf } from './code-summary.ts';

/** The nodes that a deployment's messages can reach: members, clients, and nodes in the values that its code reads. Null means any node. */
export function nodesKnownTo(system: System, deployment: Deployment): Set<number> | null {
  const protocol = system.protocols[deployment.protocol] as ProtocolCode;
  const { values, constants, asksForNeighbors } = codeSummaryOf(protocol);
  if (deployment.uses.length > 0 || asksForNeighbors) return null;
  const typeOf = (fields: readonly FieldType[], name: string): Type | undefined => fields.find((field) => field.name === name)?.type;
  const inGenerator = (generator: Generator, type: Type | undefined): readonly number[] => {
    if (generator.kind === 'data') return inGenerator(generator.of, generator.type);
    return generator.kind === 'constant' ? inValue(generator.value, type) : [];
  };
  // Only its type tells whether a number is a node.
  const inValue = (value: Value, type?: Type): readonly number[] => {
    if (type?.kind === 'Optional') return inValue(value, type.of);
    if (typeof value !== 'object' || value === null) return typeof value === 'number' && type?.kind === 'Node' ? [value] : [];
    switch (value.kind) {
      case 'list':
      case 'set':
        return value.items.flatMap((item) => inValue(item, type && 'of' in type ? type.of : undefined));
      case 'map':
        return type?.kind === 'Map'
          ? value.entries.flatMap(([key, item]) => [...inValue(key, type.key), ...inValue(item, type.value)])
          : [];
      case 'record': {
        const fields = new Declarations(withUsedTypes(system, protocol), []).recordFields(value.record);
        return Object.entries(value.fields).flatMap(([name, item]) => inValue(item, typeOf(fields, name)));
      }
      case 'data':
        return inValue(value.value, value.type);
      case 'node':
      case 'atleast':
      case 'weighted':
      case 'slices':
        return nodesOfQuorum(value);
      default:
        return [];
    }
  };
  const inCalls = workloadsOf(system, deployment).flatMap(({ clients, calls }) => [
    ...clients,
    ...calls.flatMap((call) => {
      const fields = protocol.operations.find(({ name }) => name === call.operation)?.fields ?? [];
      return call.arguments.flatMap(({ name, generator }) => inGenerator(generator, typeOf(fields, name)));
    }),
  ]);
  return new Set([
    ...deployment.members,
    ...inCalls,
    ...deployment.arguments.flatMap(({ name, value }) => (values.has(name) ? inValue(value, typeOf(protocol.parameters, name)) : [])),
    ...deployment.quorums.flatMap((quorum) => (values.has(quorum.name) ? inValue(quorum.system) : [])),
    ...system.constants.flatMap(({ name, value }) => (constants.has(name) ? inValue(value, constants.get(name)) : [])),
  ]);
}

/** The workloads that call a deployment, with only the calls that go to it. */
export function workloadsOf({ workloads }: System, { index }: Deployment): readonly Workload[] {
  return workloads
    .map((workload) => ({ ...workload, calls: workload.calls.filter(({ deployment }) => deployment === index) }))
    .filter(({ calls }) => calls.length > 0);
}
