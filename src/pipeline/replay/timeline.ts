import type { RunResult } from '../../execution/simulator/result.ts';
import type { Explanation, Outcome } from '../../findings/explanation/explanation.ts';
import type { MeasuredOutage } from '../../findings/explanation/measured-outage.ts';
import type { ReplayEvent } from '../../findings/explanation/replay-events.ts';
import type { Fault } from '../../findings/explanation/trigger.ts';
import { isCall, predictsHarm, type Replay, type ReplayFault } from '../../findings/replay.ts';
import type { Replayed } from '../../findings/replayed.ts';
import { zoneNoun } from '../../language/model/domains.ts';
import type { System } from '../../language/model/system.ts';
import { faultText } from './fault-text.ts';
import type { WrittenScenario } from './scenario-text.ts';

/* What happened in the runs of a replay, as data. */

const maxRows = 6;

/** The faults and their effects, in the order of time. */
export function listEvents(
  system: System,
  replay: Replay,
  scenario: WrittenScenario,
  { verdict }: Replayed,
  shown: RunResult | null,
): ReplayEvent[] {
  const violation = shown?.violations.find((each) => each.property === verdict?.property && each.deployment === verdict.deployment);
  const effects = verdict?.outage ? listOutage(system, replay, verdict.outage) : [];
  if (violation && shown?.seed === verdict?.seed) effects.push({ kind: 'violation', name: violation.property, at: violation.time });
  const causes = shorten(listCauses(system, replay, scenario), maxRows - effects.length);
  return [...causes, ...effects].sort((a, b) => (a.at ?? -1) - (b.at ?? -1));
}

function shorten(events: readonly ReplayEvent[], room: number): readonly ReplayEvent[] {
  if (events.length <= room) return events;
  return [...events.slice(0, room - 1), { kind: 'more', count: events.length - room + 1, at: events[room - 1]?.at }];
}

function listCauses(system: System, { leader, trial, faultModel, linkFaults = [] }: Replay, { plan }: WrittenScenario): ReplayEvent[] {
  const events: ReplayEvent[] = [];
  if (leader) events.push({ kind: 'handover', absent: leader.absent, among: leader.among });
  if (trial?.hasChaos) events.push({ kind: 'chaos', model: faultModel ?? '' });
  const steps = trial?.drill ? [...trial.drill.faults, ...trial.drill.steps.filter((step) => !isCall(step))] : [];
  for (const text of [...linkFaults.map(faultText), ...steps]) events.push({ kind: 'action', text });
  if (!plan) return events;
  const inOrder = plan.faults.toSorted((a, b) => a.at - b.at);
  for (const [at, together] of Map.groupBy(inOrder, (fault) => plan.start + fault.at)) {
    const faults = joinAlike(together.flatMap((fault) => toFaults(system, fault).map((each) => withLength(each, fault))));
    for (const same of Map.groupBy(faults, isLoss).values()) events.push({ kind: 'faults', faults: same, at });
    const untold = together.filter((fault) => toFaults(system, fault).length === 0 && fault.kind !== 'hold');
    for (const fault of untold) events.push({ kind: 'action', text: faultText(fault), at });
    events.push(...listSides(together, at));
  }
  return events;
}

/** A fork holds messages in both directions, which is one event. */
function listSides(faults: readonly ReplayFault[], at: number): ReplayEvent[] {
  const lies = faults.flatMap((fault): ReplayEvent[] =>
    fault.kind === 'byzantine' && fault.deceives ? [{ kind: 'two-faced', deceived: fault.deceives, at }] : [],
  );
  const hold = faults.find((fault) => fault.kind === 'hold');
  return hold && typeof hold.lasts === 'number' ? [...lies, { kind: 'late', sides: hold.sides, lasts: hold.lasts, at }] : lies;
}

function listOutage(system: System, { measure, faults }: Replay, { from, to, isUnfinished, facts, later }: MeasuredOutage): ReplayEvent[] {
  const name = measure.subject?.name ?? '';
  const hit = new Set(faults.flatMap((fault) => toFaults(system, fault)).flatMap(({ names }) => names));
  const untold = facts.filter(
    (fact) => fact.kind !== 'down' || !['down', 'corrupted'].includes(fact.state) || !fact.names.every((each) => hit.has(each)),
  );
  const events: ReplayEvent[] = untold.slice(-2).map((fact) => ({ kind: 'fact', fact, at: from }));
  if (events.length === 0) events.push({ kind: 'down', name, at: from });
  for (const fact of later?.facts.slice(-1) ?? []) events.push({ kind: 'fact', fact, at: later?.from });
  return [...events, { kind: isUnfinished ? 'still-down' : 'back', name, at: to }];
}

/** What the runs show. A worst case has no finding, so this is its headline. */
export function explainReplay(system: System, replay: Replay, replayed: Replayed): Explanation {
  const faults = replay.faults.map((fault) => toFaults(system, fault));
  const isComplete = faults.every(({ length }) => length > 0) && !replay.linkFaults;
  return {
    subject: replay.measure.subject ?? { kind: 'network', name: system.name },
    outcome: chooseOutcome(replay, replayed),
    trigger: { faults: isComplete ? joinAlike(faults.flat()) : [], model: replay.faultModel },
    facts: replayed.verdict?.outage?.facts ?? [],
  };
}

function chooseOutcome({ measure, isOpen }: Replay, { outcome, verdict }: Replayed): Outcome {
  if (outcome === 'not-checked') return { kind: 'replayed', result: 'unmeasured' };
  const hasGoal = measure.kind === 'network' || ('goal' in measure && measure.goal !== null);
  if (outcome === 'harm') {
    if (hasGoal) return { kind: 'replayed', result: 'misses-goal' };
    if (measure.kind === 'downtime') return { kind: 'harmed', outcomes: ['stops'], isCertain: true };
    if (measure.kind === 'load' || measure.kind === 'backlog') return { kind: 'replayed', result: 'overloaded' };
    return { kind: 'harmed', outcomes: [measure.kind === 'lost_writes' || measure.kind === 'lost_data' ? 'lost_writes' : 'unsafe'] };
  }
  const { outage } = verdict ?? {};
  if (isOpen && outage) return { kind: 'down-for', time: outage.to - outage.from, limit: null, isLeast: outage.isUnfinished };
  if (isOpen || predictsHarm(measure)) return { kind: 'replayed', result: 'no-harm' };
  if (measure.kind === 'downtime') return outage ? { kind: 'recovers' } : { kind: 'stays-up', isCertain: true };
  return { kind: 'replayed', result: hasGoal ? 'meets-goal' : 'stays-safe' };
}

/** Empty if an explanation has no such kind of fault. */
function toFaults({ zones }: System, fault: ReplayFault): Fault[] {
  switch (fault.kind) {
    case 'outage': {
      const zone = zones.find(({ name }) => name === fault.zone);
      return withLoss({ kind: 'outage', names: [fault.zone], noun: zone && !zone.fault ? zoneNoun(zone) : undefined }, fault.loses);
    }
    case 'crash':
      return withLoss({ kind: 'crash', names: fault.nodes }, fault.loses);
    case 'corrupt':
      return [{ kind: 'corruption', names: [fault.store] }];
    case 'byzantine':
    case 'pause':
      return [{ kind: fault.kind, names: fault.nodes }];
    case 'omission':
      return [{ kind: 'omission', names: fault.nodes }];
    case 'slow':
      return [{ kind: 'slow', names: fault.nodes, factor: fault.amount }];
    case 'partition':
      return fault.sides.map((names) => ({ kind: 'isolation', names }));
    case 'cut':
      return [
        {
          kind: 'cut',
          names: [fault.name ?? fault.nodes.join(' -- ') + (fault.copy === undefined ? '' : ` #${fault.copy}`)],
          noun: 'link',
        },
      ];
    default:
      return [];
  }
}

function withLoss(fault: Fault, loses: 'unsynced' | 'all' | null): Fault[] {
  return loses === null ? [fault] : [fault, { ...fault, kind: loses === 'all' ? 'disk-loss' : 'write-loss' }];
}

function isLoss({ kind }: Fault): boolean {
  return kind === 'disk-loss' || kind === 'write-loss';
}

function withLength(fault: Fault, { lasts }: ReplayFault): Fault {
  return typeof lasts === 'number' && !isLoss(fault) ? { ...fault, lasts } : fault;
}

/** The sides of a partition stay apart. */
function joinAlike(faults: readonly Fault[]): Fault[] {
  const alike = Map.groupBy(faults, (fault) => JSON.stringify(fault.kind === 'isolation' ? fault : { ...fault, names: [] }));
  return [...alike.values()].map((same) => ({ ...(same[0] as Fault), names: same.flatMap(({ names }) => names) }));
}
