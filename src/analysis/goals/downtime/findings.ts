import { listed } from '../../../base/units.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';
import type { Trigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import type { Goal } from '../../../language/model/service-goal.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { type Breach, breachOf, type Course, type Engine, type Overrun } from '../../engine/index.ts';
import { parametersOfPauses } from '../../facts/mentions.ts';
import { listFaults, listNodeFaults } from '../../facts/named-faults.ts';
import { acceptHead, orAccept } from '../../harms/accept-lines.ts';
import { explainBreach, nameComponent } from '../../harms/breach.ts';
import { explainPath } from '../../harms/course.ts';
import { explainHarm } from '../../harms/harm.ts';
import { createTrigger, explainSequenceTrigger, explainTrigger } from '../../harms/trigger.ts';
import { identifyOwner } from '../../needs/goal-owners.ts';
import { failuresIn } from '../../needs/what-if.ts';
import { componentAt } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { criticalPath, waitsToStart } from '../../services/timeline/steps.ts';
import { nameOf } from '../../wording/service-words.ts';
import { finiteOnes } from '../../wording/words.ts';
import { breachWitness, disruptionCause } from '../staying-up/findings.ts';
import { sequenceWitness } from '../staying-up/sequence-findings.ts';
import { externalReplay } from './replay.ts';
import type { ExternalOutage } from './uncounted-outages.ts';

type Account = Pick<Explanation, 'trigger' | 'facts' | 'asides'> & Pick<Finding, 'help' | 'witness' | 'sharedCause'>;

/** DS3904: one outage can last longer than the downtime goal. */
export function downtimeFinding(engine: Engine, service: GoalOwner, goal: Goal, model: FaultModel | null, outage: Overrun): Finding {
  const { trigger, facts, asides, ...details } = explainOverrun(engine, service.index, goal.limit, model, outage);
  const takes = outage.length < openEnded ? outage.length : Infinity;
  return {
    code: 'DS3904',
    severity: 'error',
    span: goal.span,
    ...identifyOwner(engine.system, service),
    ...(model && { faultModel: model.name }),
    numbers: finiteOnes({ downtime: outage.length, goal: goal.limit }),
    ...details,
    ...tell({
      subject: nameComponent(engine, service.index),
      outcome: { kind: 'missed-goal', goals: ['downtime'] },
      trigger,
      facts: [...facts, { kind: 'too-slow', goal: 'downtime', takes, limit: goal.limit }],
      asides,
    }),
  };
}

/** DS3904: a service goes down with an external service, whose outages outlast the downtime goal. */
export function externalFinding(engine: Engine, service: GoalOwner, goal: Goal, outage: ExternalOutage): Finding {
  const { system } = engine;
  const { name, length } = outage;
  const subject = nameComponent(engine, service.index);
  return {
    code: 'DS3904',
    severity: 'error',
    span: goal.span,
    ...identifyOwner(system, service),
    numbers: { downtime: length, goal: goal.limit },
    ...tell({
      subject,
      outcome: { kind: 'missed-goal', goals: ['downtime'] },
      trigger: createTrigger(system, null, [{ kind: 'outage', names: [name] }]),
      facts: [
        { kind: 'needs', chain: [subject.name], names: [name] },
        { kind: 'too-slow', goal: 'downtime', takes: length, limit: goal.limit },
      ],
    }),
    ...orAccept(`Give \`${name}\` an alternative, raise the goal`, acceptHead('stops', name)),
    replay: externalReplay(system, service, outage, goal.limit),
    sharedCause: `${system.name} external ${name} ${goal.limit}`,
  };
}

/** Whether the last thing that the service waits for is a failover, a switch or a backlog, rather than the end of a fault. */
export function endsByFailover(course: Course): boolean {
  const kind = criticalPath(course).at(-1)?.kind;
  return course.time < openEnded && (kind === 'failover' || kind === 'switch' || kind === 'backlog' || kind === 'reroute');
}

export function explainOverrun(engine: Engine, service: number, limit: number, model: FaultModel | null, { cause }: Overrun): Account {
  const { system } = engine;
  if (cause.kind === 'sequence')
    return explainWait(explainSequenceTrigger(system, model, cause.sequence), sequenceWitness(system, cause.sequence));
  if (cause.kind !== 'timeline') return explainStop(engine, service, model, model && cause.kind === 'needs' ? cause.breach : null);
  const { course } = cause;
  if (endsByFailover(course)) return explainFailover(engine, limit, model, course);
  const breach = breachOf(course);
  const trigger = explainTrigger(system, model, breach);
  if (trigger.faults.length === 0) return explainStop(engine, service, model, null);
  const timeline = course.details?.().timeline;
  if (timeline && waitsToStart(timeline, service)) return explainWait(trigger, breachWitness(system, model, breach));
  const stop = explainStop(engine, service, model, breach);
  const lacksNeeds = course.time < Infinity && !engine.outageOf(failuresIn(system, course.faults)).isUp(service);
  if (lacksNeeds || course.sides) return stop;
  if (course.time < openEnded && criticalPath(course).at(-1)?.kind === 'reconnect') {
    const help = 'Make that failover faster, or relax the goal.';
    return { trigger: explainPause(system, model, course), facts: [{ kind: 'freeze' }], help, witness: stop.witness };
  }
  return { ...stop, facts: explainHarm(engine, service, model, { outcomes: ['stops'], origin: service, cause }).facts };
}

function explainFailover(engine: Engine, limit: number, model: FaultModel | null, course: Course): Account {
  const { system, graph } = engine;
  const common = {
    trigger: explainPause(system, model, course),
    facts: explainPath(engine, course),
    ...(!course.cut?.length && { witness: breachWitness(system, model, breachOf(course)) }),
  };
  const path = criticalPath(course);
  const last = path.at(-1);
  if (last?.kind === 'reroute') return { ...common, help: 'Lower `reroute` on these links, or relax the goal.' };
  if (last?.kind !== 'failover' || path.some(({ kind }) => kind !== 'failover'))
    return { ...common, help: `Shorten that ${course.stops ? 'outage' : 'failover'}, or relax the goal.` };
  return {
    ...common,
    help: `Make ${nameOf(graph, last.component)} fail over faster, or relax the goal.${failoverSettings(system, componentAt(graph, last.component).index)}`,
    sharedCause: `${system.name} failover ${last.component} ${limit} ${JSON.stringify([course.faults, course.sides])}`,
  };
}

/** A failover needs only one node to be cut off or frozen, so that node is named. */
function explainPause(system: System, model: FaultModel | null, course: Course): Trigger {
  const { faults, sides = [] } = course;
  const lone = sides.find(({ length }) => length === 1);
  const [frozen = -1, ...others] = faults.omitting;
  const rest = listFaults(system, { ...faults, omitting: [] });
  if (lone && frozen < 0) return createTrigger(system, model, [...rest, ...listNodeFaults(system, 'isolation', lone)]);
  const lasts = course.details?.().timeline.incident.unreachable?.get(frozen) ?? Infinity;
  if (sides.length + others.length > 0 || lasts === Infinity) return explainTrigger(system, model, breachOf(course));
  return createTrigger(system, model, [...rest, { kind: 'pause', names: nodeNames(system, [frozen]), lasts }]);
}

function explainWait(trigger: Trigger, witness: Finding['witness']): Account {
  return {
    trigger,
    facts: [{ kind: 'late-restart' }],
    help: 'Give the `starts_after` item an alternative that survives these faults, or raise the goal.',
    witness,
  };
}

function explainStop(engine: Engine, service: number, model: FaultModel | null, breach: Breach | null): Account {
  const { system } = engine;
  const details = {
    help: 'Make the service survive these faults, or raise the goal.',
  };
  if (breach === null) return { ...details, trigger: createTrigger(system, model, []), facts: [] };
  const { trigger, facts, asides } = explainBreach(engine, service, model, breach);
  return {
    ...details,
    trigger,
    facts,
    asides,
    witness: breachWitness(system, model, breach),
    sharedCause: disruptionCause(system, model, breach),
  };
}

/** A sentence that names the settings from which a deployment's failover time is computed, if it has any. */
export function failoverSettings({ protocols, deployments }: System, deployment: number): string {
  const protocol = protocols[deployments[deployment]?.protocol ?? -1];
  if (!protocol) return '';
  const read = parametersOfPauses(protocol);
  const names = protocol.parameters.flatMap(({ name, isDerived }) => (read.has(name) && !isDerived ? [name] : []));
  return names.length > 0 ? ` Its failover time depends on ${listed(names, 8)}.` : '';
}
