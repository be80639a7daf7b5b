import type { Call } from '../../../execution/simulator/clients/calls.ts';
import { type Anomalies, ProgramFailure } from '../../../execution/simulator/foreign-program.ts';
import { type Body, excerpt } from '../wire.ts';

/** A request that has reached a program, and what became of it. */
export interface Exchange {
  readonly call: Call;
  readonly node: number;
  /** The name of Maelstrom's client, which has one open request at a time. */
  readonly client: string;
  readonly request: Body;
  readonly start: Moment;
  end: Moment | null;
  /** Null unless the request succeeded. */
  reply: Body | null;
  isRefused: boolean;
}

export interface Moment {
  /** In ns. */
  readonly time: number;
  /** It also orders the requests and replies of one instant. */
  readonly rank: number;
}

/** A workload whose requests are more than an operation's arguments, and whose results no specification describes. One serves one run. */
export interface Workload {
  /** Turns the type and the arguments of a call into the request that the program gets. */
  request(plain: Body, call: Call, node: number): Body;
  /** Takes note of a successful reply. Throws a `ProgramFailure` if it has the wrong form. */
  accept(exchange: Exchange, reply: Body): void;
  /** @param exchanges in the order of their requests. */
  judge(exchanges: readonly Exchange[]): Anomalies;
}

export function wrongReply({ request }: Exchange, reply: Body, what: string): ProgramFailure {
  return new ProgramFailure('protocol', `the program answered \`${request.type}\` ${what}: ${excerpt(JSON.stringify(reply))}`);
}
