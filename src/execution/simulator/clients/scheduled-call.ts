import type { Random } from '../../../base/random.ts';
import type { ScenarioCall } from '../../../language/model/scenario.ts';
import { listAttempts } from '../../../theory/paths/nearest.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Task } from '../events/event-store.ts';
import { ArgumentSource } from './call-streams.ts';
import type { Caller, Calls } from './calls.ts';

/** A single call that the scenario makes at a given time. It is skipped if the client is down. */
export class ScheduledCall implements Caller, Task {
  readonly host: DeploymentHost;
  readonly operation: number;
  /** Single calls are too far apart to show an outage between them. */
  readonly choices: number = Infinity;
  private readonly source: ArgumentSource;

  constructor(
    private readonly calls: Calls,
    readonly call: ScenarioCall,
    readonly client: number,
    private readonly random: Random,
    unique: { next: number },
  ) {
    this.host = calls.kernel.hosts[call.deployment] as DeploymentHost;
    this.operation = this.host.program.operations.findIndex((candidate) => candidate.name === call.operation);
    this.source = new ArgumentSource(this.host.program, this.operation, call, random, unique);
  }

  run(): void {
    if (!this.calls.kernel.status.isDown(this.client)) this.calls.invoke(this, this.source.next());
  }

  target(attempt: number): number {
    const { inTurn } = this.call;
    const tiers = listAttempts(this.calls.kernel.system, this.call, this.client);
    const targets = tiers[attempt % tiers.length] as readonly number[];
    const at = inTurn ? attempt % targets.length : targets.length === 1 ? 0 : this.random.nextInt(targets.length);
    return targets[at] as number;
  }

  /** Nothing follows a single call. */
  ended(): void {}
}
