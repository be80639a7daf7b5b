import { formatDuration, formatRatio, listed, roundTo } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Criterion } from '../../../language/model/builtins/criteria.ts';
import { targetedNodes } from '../../../language/model/fault-targets.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { WorkloadCall } from '../../../language/model/workload.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import {
  accessOf,
  type PartitionInterval,
  promisesOf,
  type StateAccess,
  type SuccessExpectation,
  splitsOf,
  totalTimeoutOf,
} from './split-calls.ts';

/** All subsets of the cells are enumerated, so a partition with more cells than this is skipped. */
const maxCells = 12;

/** The consistency criteria that respect real-time order, which Gilbert & Lynch's proof requires. */
const realTimeCriteria: ReadonlySet<Criterion> = new Set(['linearizable', 'strictly_serializable']);

/**
 * DS3702: the CAP theorem (Gilbert & Lynch 2002). A scenario partitions the network, yet expects both linearizability
 * and more answered calls than any protocol can deliver. To avoid false alarms, the check counts only fixed-rate calls
 * that start and time out within the partition, and subtracts six standard deviations from their number.
 */
export function splitAvailability({ system }: SystemUnderCheck): Finding[] {
  const findings: Finding[] = [];
  for (const scenario of system.scenarios) {
    for (const expectation of scenario.expectations) {
      const { expect } = expectation;
      if (expect.kind !== 'history' || !realTimeCriteria.has(expect.criterion) || expect.negated || scenario.vary.length > 0) continue;
      const lost = lostIn(system, scenario, expect.specification);
      if (lost !== null) findings.push(describe(system, scenario, expectation.span, lost));
    }
  }
  return findings;
}

/** The calls of one operation by the clients on one side of a partition. */
interface Cell {
  readonly side: number;
  readonly operation: string;
  /** A lower bound on the number of calls that start and time out during the partition. */
  readonly calls: number;
  /** Whether any member is on the clients' side. */
  readonly reachable: boolean;
  readonly client: number;
}

interface Lost {
  /** The operations whose success is promised. */
  readonly promises: readonly SuccessExpectation[];
  /** The fraction of their calls that must go unanswered, and the fraction that the expectations allow. */
  readonly share: number;
  readonly allowed: number;
  /** Whether the operations have keys. If so, `share` is the loss if all calls used the same key. */
  readonly keyed: boolean;
  readonly split: PartitionInterval;
  /** Two conflicting cells: `writer` changes state that `reader` reads. */
  readonly writer: Cell;
  readonly reader: Cell;
}

function lostIn(system: System, scenario: Scenario, specification: number): Lost | null {
  const code = system.specifications[specification];
  if (code === undefined || scenario.actions.some(({ action }) => movesClients(system, action))) return null;
  for (const deployment of system.deployments) {
    const promises = promisesOf(system, scenario).filter(
      (promise) => promise.deployment === deployment.index && code.operations.some(({ name }) => name === promise.operation),
    );
    const calls = system.workloads.flatMap((workload) =>
      workload.calls
        .filter((call) => call.deployment === deployment.index && code.operations.some(({ name }) => name === call.operation))
        .map((call) => ({ call, clients: workload.clients })),
    );
    const promised = new Set(promises.map(({ operation }) => operation));
    // The number of calls can't be estimated if they have no timeout, run in a closed loop or are limited in number.
    if (promises.length === 0 || calls.some(({ call }) => call.rate === null || call.timeout === null || call.limit !== null)) continue;
    const most = [...promised].reduce((sum, operation) => sum + mostCalls(calls, operation, scenario), 0);
    const allowed = promises.reduce((sum, { operation, least }) => sum + (1 - least) * mostCalls(calls, operation, scenario), 0);
    let lost = 0;
    let shown: { readonly split: PartitionInterval; readonly writer: Cell; readonly reader: Cell } | null = null;
    for (const split of splitsOf(system, scenario)) {
      const cells = cellsOf(calls, split, scenario, deployment.members);
      const conflicts = conflictsOf(cells, (operation) => accessOf(code, operation), promises);
      const [first] = conflicts;
      if (first === undefined || cells.length > maxCells) continue;
      lost += leastLost(cells, conflicts, promised);
      shown ??= { split, writer: cells[first[0]] as Cell, reader: cells[first[1]] as Cell };
    }
    if (shown !== null && most > 0 && lost > allowed) {
      const keyed = [shown.writer, shown.reader].some(({ operation }) => accessOf(code, operation).keyed);
      return { promises, share: lost / most, allowed: allowed / most, keyed, ...shown };
    }
  }
  return null;
}

/** Whether an action takes clients down or injects random faults, which makes the number of calls unknown. */
function movesClients(system: System, action: Scenario['actions'][number]['action']): boolean {
  if (action.kind === 'chaos') return true;
  // Nodes that are cut off still make their calls.
  if (action.kind === 'isolate') return false;
  const clients = new Set(system.workloads.flatMap((workload) => workload.clients));
  return targetedNodes(action, system).some((node) => clients.has(node));
}

type Called = { readonly call: WorkloadCall; readonly clients: readonly number[] };

/** An upper bound on the number of calls of an operation in a run: six standard deviations above the mean. */
function mostCalls(calls: readonly Called[], operation: string, { duration }: Scenario): number {
  const expected = calls
    .filter(({ call }) => call.operation === operation)
    .reduce((sum, { call, clients }) => sum + ((call.rate ?? 0) * clients.length * Math.max(0, duration - call.start)) / 1e9, 0);
  return expected + 6 * Math.sqrt(expected) + 6;
}

function cellsOf(calls: readonly Called[], split: PartitionInterval, scenario: Scenario, members: readonly number[]): Cell[] {
  const cells = new Map<string, { side: number; operation: string; expected: number; reachable: boolean; client: number }>();
  for (const { call, clients } of calls) {
    const patience = totalTimeoutOf(call) ?? 0;
    // Leave out one call's total timeout at both ends, so that no counted call overlaps a time without the partition.
    const from = Math.max(split.from, call.start) + patience;
    const to = Math.min(split.to, scenario.duration - patience) - patience;
    const expected = ((call.rate ?? 0) * Math.max(0, to - from)) / 1e9;
    for (const client of clients) {
      const side = split.side[client] as number;
      const key = `${side}/${call.operation}`;
      const known = cells.get(key);
      const reachable = members.some((node) => split.side[node] === side);
      if (known === undefined) cells.set(key, { side, operation: call.operation, expected, reachable, client });
      else known.expected += expected;
    }
  }
  return [...cells.values()].map(({ side, operation, expected, reachable, client }) => ({
    side,
    operation,
    calls: Math.max(0, expected - 6 * Math.sqrt(expected) - 6),
    reachable,
    client,
  }));
}

/** Index pairs of cells on different sides, where the first writes state that the second reads. */
function conflictsOf(
  cells: readonly Cell[],
  access: (operation: string) => StateAccess,
  promises: readonly SuccessExpectation[],
): (readonly [number, number])[] {
  const conflicts: (readonly [number, number])[] = [];
  const strict = promises.every(({ least }) => least >= 1);
  cells.forEach((writer, i) => {
    cells.forEach((reader, j) => {
      if (writer.side === reader.side || writer.calls === 0 || reader.calls === 0) return;
      const first = access(writer.operation);
      const second = access(reader.operation);
      // Operations with keys conflict only on equal keys. One such pair is a contradiction only if no call may fail.
      if (!strict && (first.keyed || second.keyed)) return;
      if ([...first.writes].some((variable) => second.reads.has(variable))) conflicts.push([i, j]);
    });
  });
  return conflicts;
}

/** The fewest promised calls that go unanswered, minimized over all conflict-free sets of answered cells. */
function leastLost(cells: readonly Cell[], conflicts: readonly (readonly [number, number])[], promised: ReadonlySet<string>): number {
  let best = Number.POSITIVE_INFINITY;
  for (let answered = 0; answered < 2 ** cells.length; answered++) {
    const isAnswered = (index: number): boolean => ((answered >> index) & 1) === 1;
    if (conflicts.some(([writer, reader]) => isAnswered(writer) && isAnswered(reader))) continue;
    const lost = cells.reduce((sum, cell, index) => {
      const unanswered = !isAnswered(index) || !cell.reachable;
      return unanswered && promised.has(cell.operation) ? sum + cell.calls : sum;
    }, 0);
    best = Math.min(best, lost);
  }
  return best;
}

function describe(
  system: System,
  scenario: Scenario,
  span: Finding['span'],
  { promises, share, allowed, keyed, split, writer, reader }: Lost,
): Finding {
  const operations = [...new Set(promises.map(({ operation }) => operation))];
  const asked =
    allowed === 0 ? `every call of ${listed(operations)}` : `${formatRatio(roundTo(1 - allowed, 4))} of the calls of ${listed(operations)}`;
  const [first, second] = nodeNames(system, [writer.client, reader.client]);
  return {
    code: 'DS3702',
    severity: 'warning',
    span,
    message:
      `No protocol can keep \`${scenario.name}\` linearizable and answer ${asked}: the network is split for ${formatDuration(split.to - split.from)}, and ` +
      `${keyed ? 'some calls' : `at least ${formatRatio(roundTo(share, 2))} of the calls`} must wait for the other side.`,
    why:
      'During a partition, a linearizable object cannot answer on both sides: a read on one side would miss the writes on the other. The side ' +
      'with a majority can stay available, and the other one has to wait.',
    help: 'No protocol meets both expectations during this partition. Place the clients on the side that keeps a quorum, or decide which guarantee the system gives up.',
    source: 'Gilbert & Lynch 2002, Theorems 1 and 2',
    notes: [
      `Example: \`${first}\` calls \`${writer.operation}\` on one side, and \`${second}\` calls \`${reader.operation}\` on another.`,
      'This counts the calls that start and time out during the partition, minus six standard deviations of their number.',
    ],
    labels: scenario.expectations
      .filter(({ expect }) => expect.kind === 'metric')
      .map((expectation) => ({ span: expectation.span, message: 'expects this many answers' })),
    witness: { kind: 'nodes', nodes: [...new Set([first ?? '', second ?? ''])] },
    numbers: { lost: share, allowed, split: split.to - split.from },
  };
}
