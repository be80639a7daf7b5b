import { type Engine, headroomOf } from '../../analysis/assess/index.ts';
import { bottleneckOf } from '../../analysis/services/traffic/visits.ts';
import { goalName, headroomText, limitText, rateText, stationText } from '../../analysis/wording/load-words.ts';
import type { Service } from '../../language/model/service.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { type Effect, inBoth, type Versions } from './change.ts';
import { effectOf } from './figures.ts';
import type { Subject, SubjectChange, Subjects } from './subjects.ts';
import type { Side, SystemMatch } from './system-match.ts';

/* Compares the traffic of services, their goals for load, and their headroom. */

type Said = readonly [effect: Effect, kind: SubjectChange['kind'], predicate: string];

/** @param survival how the faults that it survives have changed. */
export function loadChanges(
  match: SystemMatch,
  subjects: Versions<Subjects>,
  subject: Versions<Subject>,
  survival: Effect | null,
): SubjectChange[] {
  const { systems } = match;
  const [old, now] = [systems.old.services[subject.old.component], systems.now.services[subject.now.component]];
  const engines = inBoth(subjects, ({ engine }) => engine);
  if (!old || !now || !engines.old.graph.traffic) return [];
  const models = systems.now.faultModels.flatMap((model, index) => {
    const before = systems.old.faultModels[match.partner('now', 'faultModels', index) ?? -1];
    return before ? { old: before, now: model } : [];
  });
  const service = { old, now };
  const said = [...weakerGoals(service), ...changedTraffic(engines, service), ...changedHeadroom(engines, service, models, survival)];
  return said.map(([effect, kind, predicate]) => ({ effect, kind, predicate, subject: subject.now }));
}

function weakerGoals({ old, now }: Versions<Service>): Said[] {
  return (old.loadGoals ?? []).flatMap(({ measure, limit }): Said[] => {
    const after = now.loadGoals?.find((goal) => goal.measure === measure)?.limit;
    const [name, before] = [goalName(measure), limitText(measure, limit)];
    if (after === undefined) return [['worse', 'declaration', `no longer limit(s) its ${name} to ${before}`]];
    return after > limit ? [['worse', 'declaration', `now allow(s) a ${name} of ${limitText(measure, after)} instead of ${before}`]] : [];
  });
}

/** Less traffic is a weaker demand. */
function changedTraffic(engines: Versions<Engine>, service: Versions<Service>): Said[] {
  const rateIn = (side: Side): number =>
    engines[side].graph.traffic?.sources.reduce((sum, { component, rate }) => (component === service[side].index ? sum + rate : sum), 0) ??
    0;
  const [old, now] = [rateIn('old'), rateIn('now')];
  if (old === now) return [];
  return [[now < old ? 'worse' : 'neutral', 'declaration', `(is|are) now checked with ${rateText(now)} instead of ${rateText(old)}`]];
}

/** Reports the fault model with the least headroom among those in which it has changed. */
function changedHeadroom(
  engines: Versions<Engine>,
  service: Versions<Service>,
  models: readonly Versions<FaultModel>[],
  survival: Effect | null,
): Said[] {
  const changes = [{ old: null, now: null }, ...models].flatMap((model) => {
    const [old, now] = (['old', 'now'] as const).map(
      (side) => engines[side].assess(service[side].index, model[side]).load?.busiest()?.hops,
    );
    const busiest = now && bottleneckOf(engines.now.graph, now);
    if (!old || !now || !busiest) return [];
    const headroom = { old: headroomOf(engines.old.graph, old), now: headroomOf(engines.now.graph, now) };
    const effect =
      headroom.old < Infinity
        ? effectOf(
            inBoth(headroom, (factor) => 1 / factor),
            0,
          )
        : null;
    // The faults that stop a service put no load on it, so surviving fewer of them seems to leave more headroom.
    const isSideEffect = model.now !== null && survival !== null && effect !== survival;
    return effect && !isSideEffect ? { effect, headroom, busiest, model: model.now } : [];
  });
  const [first] = changes.sort((a, b) => Number(b.effect === 'worse') - Number(a.effect === 'worse') || a.headroom.now - b.headroom.now);
  if (first === undefined) return [];
  const { effect, headroom, busiest, model } = first;
  const limit = `${model ? ` under \`${model.name}\`` : ''}, limited by ${stationText(engines.now.graph, busiest.station)}`;
  return [[effect, 'survival', `now keep(s) a headroom of ${headroomText(headroom.now)} instead of ${headroomText(headroom.old)}${limit}`]];
}
