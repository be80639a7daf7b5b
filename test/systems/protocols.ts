/* What generated systems can run: small protocols whose behavior is known exactly, and products. */
import type { Deployment, ProtocolName } from './design.ts';

export interface Protocol {
  /** Absent for a product. */
  readonly source?: string;
  readonly settings?: (deployment: Deployment) => string;
  /** How many of its members must be up. For a product, fewer are certainly too few. */
  readonly quorum: (members: number) => number;
  /** `given` is the `pause` of the deployment. */
  readonly pause: 'given' | 'never' | 'unknown';
  readonly uses?: ProtocolName;
  /** It rides out no longer pause of the deployment that it uses. */
  readonly tolerates?: number;
  /** Whether a failover loses the latest writes. */
  readonly lags?: boolean;
  readonly isStateless?: boolean;
}

const majority = (members: number) => Math.floor(members / 2) + 1;
const one = () => 1;
const pauseSetting = ({ pause }: Deployment) => `takes: ${pause}s`;
const election = 'pauses "election" when one of members fails with (mean: takes, p99: takes)';
const unknownFailover = 'pauses "failover" when one of members fails with (mean: 1s, p99: 1s, known: false)';
const data = 'durable stored = 0  operation Put(key: Int, body: String = "")  on op: Put { stored = max(stored, op.key)  reply }';
const lookup = 'operation Has(key: Int): Bool  on op: Has { reply op.key <= stored }';

/** The number of parts follows from the pause, so it takes no draw of its own. */
const inParts = 'serves on (if takes > 6s then 3 else if takes > 3s then 2 else 1) of members';

const sourceOf = (head: string, quorum: string, ...lines: string[]) =>
  `protocol ${head} { quorum Enough = ${quorum}  requires liveness available(Enough)  ${lines.join('  ')} }`;

export const protocols: Readonly<Record<ProtocolName, Protocol>> = {
  Vote: {
    source: sourceOf('Vote(takes: Duration)', 'majority(members)', election, lookup, data),
    settings: pauseSetting,
    quorum: majority,
    pause: 'given',
  },
  Pair: {
    source: sourceOf('Pair(takes: Duration)', 'atleast(1, members)', election, inParts, data),
    settings: pauseSetting,
    quorum: one,
    pause: 'given',
  },
  Steady: {
    source: sourceOf('Steady', 'atleast(1, members)', 'pauses never', 'serves on any of members'),
    quorum: one,
    pause: 'never',
    isStateless: true,
  },
  Opaque: {
    source: sourceOf('Opaque', 'atleast(1, members)', unknownFailover, data),
    quorum: one,
    pause: 'unknown',
  },
  Front: {
    source: sourceOf('Front(takes: Duration)', 'atleast(1, members)', 'uses log: Vote', election, data),
    settings: pauseSetting,
    quorum: one,
    pause: 'given',
    uses: 'Vote',
  },
  Etcd: { quorum: majority, pause: 'unknown' },
  Postgres: { settings: () => 'synchronous_mode: true', quorum: one, pause: 'unknown', uses: 'Etcd', tolerates: 30 },
  SQS: { quorum: (members) => Math.max(1, members - 1), pause: 'unknown' },
  Memorystore: { settings: ({ pause }) => `tier: "STANDARD_HA", failover: ${pause}s`, quorum: one, pause: 'given', lags: true },
};

export const isProduct = ({ protocol }: Deployment) => protocols[protocol].source === undefined;
