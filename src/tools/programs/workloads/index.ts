import { listed } from '../../../base/units.ts';
import type { DeploymentHost } from '../../../execution/simulator/deployment-host.ts';
import { ProgramFailure } from '../../../execution/simulator/foreign-program.ts';
import { KafkaWorkload } from './kafka.ts';
import { TransactionWorkload } from './transactions.ts';
import type { Workload } from './workload.ts';

const workloads = new Map<string, (consistency: unknown) => Workload>([
  ['kafka', () => new KafkaWorkload()],
  ['txn-list-append', (consistency) => new TransactionWorkload('list', consistency)],
  ['txn-rw-register', (consistency) => new TransactionWorkload('register', consistency)],
]);

/** The comment of a protocol can say "Its workload is `kafka`." */
export function workloadOf({ kernel, deployment }: DeploymentHost): Workload | null {
  const name = /Its workload is `([^`]+)`\./.exec(kernel.system.protocols[deployment.protocol]?.documentation ?? '')?.[1];
  if (name === undefined) return null;
  const create = workloads.get(name);
  if (!create) throw new ProgramFailure('unsupported', `there is no workload \`${name}\`, only ${listed([...workloads.keys()])}`);
  return create(deployment.arguments.find((each) => each.name === 'consistency')?.value);
}
