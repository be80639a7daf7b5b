import { counted, formatApart, formatCount, formatNines, formatRate, formatRatio, formatTime, pluralOf } from '../../base/units.ts';
import type { FactOf } from '../explanation/explanation.ts';
import type { CopyObstacle, RecoveryFact, StepKind } from '../explanation/recovery-facts.ts';
import { phraseFaults } from './faults.ts';
import type { FactTable } from './grammar.ts';
import { agree, listNames, quote } from './grammar.ts';

const steps: Readonly<Record<Exclude<StepKind, 'switch' | 'reroute'>, readonly [one: string, many: string]>> = {
  failover: ['fails over', 'fail over'],
  restart: ['starts again', 'start again'],
  backlog: ['works off its backlog', 'work off their backlog'],
  repair: ['is repaired', 'are repaired'],
  reconnect: ['answers again', 'answer again'],
  standby: ['takes over', 'take over'],
  backup: ['is restored', 'are restored'],
  rebuild: ['is rebuilt', 'are rebuilt'],
};

const obstacles: Readonly<Record<CopyObstacle, string>> = {
  corrupted: 'copies the damage',
  down: 'is down too',
  late: 'answers too late, because requests pile up',
  unused: "isn't used",
  'no-capacity': 'has no `capacity`',
  lost: 'is lost with it',
  unreachable: 'is out of reach',
  'no-zone': 'has no zone left for its new nodes',
};

const absences: Readonly<Record<FactOf<'absent'>['reason'], readonly [one: string, many: string]>> = {
  'catch-up': ["catches up, so it doesn't count as working", "catch up, so they don't count as working"],
  restart: ['restarts', 'restart'],
  down: ['is down', 'are down'],
};

const awaiting = { start: 'start', 'fail-over': 'fail over', restore: 'be restored', rebuild: 'be rebuilt' } as const;

const yearlyCauses = {
  outage: 'outages of',
  overlap: 'overlapping failures that involve',
  failover: 'failovers after failures of',
} as const;

export const recoveryFacts: FactTable<RecoveryFact> = {
  step: { sentence: describeStep },
  'cut-off-copy': {
    sentence: ({ names, lasts }) =>
      `the partition keeps all writes from ${listNames(names)} for ${lasts < Infinity ? formatTime(lasts) : 'any length of time'}`,
  },
  lag: {
    sentence({ name, isBackup, lag }) {
      if (name === null) return `it fails over to a replica that is ${formatTime(lag)} behind`;
      return isBackup
        ? `the backup ${quote(name)} can be ${formatTime(lag)} old`
        : `the standby ${quote(name)} is ${formatTime(lag)} behind`;
    },
  },
  'useless-copy': {
    sentence: ({ copy, name, obstacle }) => `the ${copy === 'rebuild' ? 'rebuild of' : copy} ${quote(name)} ${obstacles[obstacle]}`,
  },
  'weak-standby': {
    sentence({ name, has, needed, unit }) {
      if (unit === 'nodes')
        return `the standby ${quote(name)} has only ${formatCount(has)} of the ${counted(needed, 'node')} that it takes`;
      return `the standby ${quote(name)} would have to serve ${formatRate(needed)}${unit === 'rate' ? ', but' : ' on one node, which'} can serve ${formatRate(has)}`;
    },
  },
  'lost-need': { sentence: ({ name, need }) => `${quote(name)} needs ${quote(need)}, so it waits until that is replaced` },
  'no-backup': { sentence: ({ name }) => `${quote(name)} has no backup` },
  'replicated-damage': { sentence: () => 'replication copies the damage' },
  waits: {
    sentence: ({ names, to, awaited }) => `${listNames(names)} can't ${awaiting[to]} without ${listNames(awaited)}`,
  },
  'stuck-leader': {
    sentence({ name, leader, awaited }) {
      if (leader === null) return `the leader of ${quote(name)} can't work without ${listNames(awaited)}`;
      return `${quote(leader)} keeps leading ${quote(name)}, but can't work without ${listNames(awaited)}`;
    },
  },
  'late-restart': { sentence: () => 'the restart has to wait until a `starts_after` item is back' },
  'plan-step': { sentence: ({ number, step }) => `step ${number} is ${quote(step)}` },
  'step-faults': { sentence: (fact) => `that step is unsafe if ${phraseFaults(fact, { most: 2, beyond: 'count' })}` },
  'best-order': {
    sentence: ({ exposed, steps }) =>
      `even in the best order, ${exposed} of ${counted(steps, 'step')} ${agree(exposed, 'is', 'are')} exposed to a fault`,
  },
  'order-unknown': { sentence: () => 'the search for the least exposed order hit its work limit' },
  'old-problem': { sentence: () => 'the system already has a problem before the change' },
  absent: { sentence: ({ names, reason }) => `meanwhile ${listNames(names)} ${agree(names, ...absences[reason])}` },
  freeze: { sentence: () => 'it waits for the pause to end, and longer if a failover starts' },
  'too-slow': {
    sentence({ goal, name, takes, limit }) {
      const [time, most] = formatApart(takes, limit, formatTime);
      const subject = name === undefined ? 'it' : quote(name);
      const unlimited = `the outage ${name === undefined ? '' : `of ${subject} `}has no time limit`;
      return `${takes === Infinity ? unlimited : `${subject} is down for ${time}`}, but its ${goal === 'rto' ? '`rto`' : 'downtime goal'} is ${most}`;
    },
  },
  'too-lossy': {
    sentence({ store, loses, limit }) {
      const [amount, most] = formatApart(loses, limit, formatTime);
      return `it loses the last ${amount} of ${quote(store)}, but its \`rpo\` is ${most}`;
    },
  },
  conflict: {
    sentence: ({ copies, names }) =>
      `${copies.length === 0 ? 'if nothing took over' : `with ${listNames(copies)} instead`}, ${listNames(names)} would miss ${agree(names, 'its', 'their')} goals`,
  },
  availability: {
    sentence({ name, value, limit }) {
      const [has, goal] = formatApart(value, limit, formatNines);
      return `${name === null ? 'it' : quote(name)} is only ${has} available, but the goal is ${has === goal ? 'more than ' : ''}${goal}`;
    },
  },
  'yearly-downtime': {
    sentence({ time, limit, goal, isLeast }) {
      const [down, most] = formatApart(time, limit, formatTime);
      return `in all, the downtime is ${isLeast ? 'at least ' : ''}${down} a year, but ${formatRatio(goal)} allows ${limit === 0 ? 'no downtime' : most}`;
    },
  },
  'yearly-cause': {
    sentence: ({ cause, names, time }) =>
      `${names.length === 0 ? 'needs that are never met' : `${yearlyCauses[cause]} ${listNames(names)}`} cost ${formatTime(time)} a year`,
  },
};

function describeStep({ step, names, noun, source, takes }: FactOf<'step'>): string {
  const time = takes === undefined ? '' : ` ${step === 'reconnect' || step === 'switch' ? 'after' : 'in'} ${formatTime(takes)}`;
  if (step === 'reroute') return `routes move to a detour${time}`;
  if (step === 'switch') return names.length === 0 ? 'a switch begins' : `it switches to ${listNames(names)}${time}`;
  const who = noun === undefined ? listNames(names) : `${agree(names, noun, pluralOf(noun))} ${listNames(names)}`;
  return `${who} ${agree(names, ...steps[step])}${source === undefined ? '' : ` from ${quote(source)}`}${time}`;
}
