/* Compares what dsys says about hosts, carriers and ducts with the reference. Each function lists its disagreements. */
import type { Engine } from '../../src/analysis/engine/engine.ts';
import { componentOf } from '../../src/analysis/needs/service-graph.ts';
import { predictsHarm } from '../../src/findings/replay.ts';
import type { FaultModel } from '../../src/language/model/system.ts';
import { worstCases } from '../../src/pipeline/replay/replays.ts';
import { analyze } from '../analysis/engine/commands.ts';
import { fileWith, resultsOf } from '../support/replays.ts';
import { named, namesOf } from './design.ts';
import type { Networked } from './networks.ts';
import { hasMajority, isMetWithout, isStranded, lossesUnder, lostWith } from './reference/network.ts';
import { Reference } from './reference/reference.ts';
import type { Verdict } from './verdicts.ts';

export function judgeComponent(engine: Engine, component: number, model: FaultModel): Verdict {
  const { problems, gaps } = engine.assess(component, model);
  if (problems.length > 0) return false;
  return gaps.length === 0 || 'undecided';
}

export function* compareChecks(network: Networked, engine: Engine): Generator<string> {
  const { design, carried } = network;
  if (!carried) return;
  const [{ system }, reference] = [engine, new Reference(design)];
  const component = componentOf(system, system.deployments.find(({ called }) => called === 'carried')!);
  for (const model of design.models) {
    const losses = lossesUnder(network, model);
    if (!losses) continue;
    const declared = system.faultModels.find(({ name }) => name === model.name)!;
    const verdict = judgeComponent(engine, component, declared);
    const majorities = losses.map((lost) => hasMajority({ ...network, hosts: carried.hosts }, carried.members, lost));
    if (verdict === true && !majorities.every(Boolean)) yield `wrongly available: under ${model.name}`;
    if (!model.budgets.every(({ kind, recovers }) => ['crash', 'outage', 'cut'].includes(kind) && !recovers)) continue;
    if (verdict === false && design.dependencies.length === 0 && !majorities.includes(false)) yield `wrongly stopped: under ${model.name}`;
    for (const { name } of design.services) {
      const { stop, gaps } = engine.assess(named(system.services, name)!.index, declared);
      const survives = stop === null && gaps.length === 0;
      if (survives && losses.some((lost) => isStranded(network, reference, name, lost))) yield `wrongly up: ${name} under ${model.name}`;
    }
  }
}

/** The table, the map and the worst cases, if the duct fails. */
export function* compareViews(network: Networked): Generator<string> {
  const { design, carried, text } = network;
  const [lost, reference] = [lostWith(network, 'pipe'), new Reference(design)];
  const stopped = namesOf(design.services).filter((name) => isStranded(network, reference, name, lost));
  if (!hasMajority({ ...network, hosts: carried!.hosts }, carried!.members, lost)) stopped.push('carried');
  const { system, checked, overview, cell, click } = analyze(text);
  const columns = overview.columns.filter(({ faultModels }) => faultModels.includes('Digger'));
  for (const name of stopped) {
    const [statuses, tone] = [columns.map(({ id }) => cell(name, id)?.status).join(), click('pipe')[name]!];
    const said = named(checked.services, name)?.faultModels.find((model) => model.name === 'Digger');
    if (said?.survives === true) yield `wrongly survives: ${name}`;
    if (!/stops|unsafe|not-checked|accepted/.test(statuses)) yield `table too green: ${name} has ${statuses}`;
    if (['ok', 'pause', 'degraded'].includes(tone)) yield `map too green: ${name} is ${tone}`;
  }
  for (const { faultModel, faults, measure } of worstCases(system))
    if (faultModel === 'Digger' && faults.length === 0 && !predictsHarm(measure)) yield `worst case without the duct: ${measure.kind}`;
}

export function* compareRuns(network: Networked): Generator<string> {
  const { actions, withoutGoals, nodes } = network;
  const goals = network.goals.filter(({ members }) => members === nodes);
  const expected = goals.map(({ text }) => text.replace('requires', 'expect').replace(/ under .*/, '')).join('  ');
  // In a run of this length, the `reroute` of 50ms is a short wait.
  const scenarios = actions.map(
    ({ text }, at) => `scenario Cut${at} (duration: 500ms, seeds: 1, workloads: none) { at 10ms ${text}  ${expected} }`,
  );
  const results = resultsOf(fileWith(withoutGoals.replace(/\}$/, `${scenarios.join('\n')}\n}`)).systems[0]!);
  for (const [at, { lost }] of actions.entries()) {
    const said = results[at]!.verdicts.filter(({ kind }) => kind === 'expectation').map(({ passed }) => passed);
    const right = goals.map((goal) => isMetWithout(network, goal, []) && isMetWithout(network, goal, lost));
    if (`${said}` !== `${right}`) yield `wrong run: ${said} instead of ${right} in ${scenarios[at]}`;
  }
}
