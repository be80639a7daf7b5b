import { WeakMemo } from '../../../base/memo.ts';
import { exactDuration } from '../../../base/units.ts';
import { scenarioAttributes } from '../builtins/attributes.ts';
import { writtenValues } from '../builtins/value-word.ts';
import type { FaultAction, Scenario, ScenarioCall } from '../scenario.ts';
import type { System } from '../system.ts';
import { actionText, callText } from './action-text.ts';
import { nodeNames } from './node-names.ts';
import { valueText } from './value-text.ts';

/** Caches the text of each action and call, because shrinking a scenario prints most of its lines many times. */
const known = new WeakMemo<System, WeakMemo<FaultAction | ScenarioCall, string>>();

/** Prints a scenario as source text that can be pasted into its system. Each line is prefixed with `indent`. */
export function scenarioText(scenario: Scenario, system: System, indent = '  '): string {
  const { name, faults, vary, actions, calls, measures = [], expectations } = scenario;
  const model = faults === null ? undefined : system.faultModels[faults];
  // At any instant, faults are injected before calls are made, so they are printed first.
  const timed = [...actions, ...calls].sort((a, b) => a.at - b.at);
  const lines = known.get(system, () => new WeakMemo());
  const lineOf = (item: FaultAction | ScenarioCall): string =>
    lines.get(item, () => `at ${exactDuration(item.at)} ${'action' in item ? actionText(item, system) : callText(item, system)}`);
  const members = [
    ...vary.map((line) => `vary ${line.name} in [${line.values.map((value) => valueText(value, line.type, system)).join(', ')}]`),
    ...timed.map(lineOf),
    ...measures.map(({ text }) => `measure ${text}`),
    ...expectations.flatMap(({ text, isGoal }) => (isGoal ? [] : `expect ${text}`)),
  ];
  const replicas = scenario.replicas && `{${nodeNames(system, scenario.replicas).join(', ')}}`;
  const head = `${indent}scenario ${name}${model ? ` under ${model.name}` : ''} (${writtenValues(scenarioAttributes, { ...scenario, replicas }).join(', ')}) {`;
  if (members.length === 0) return `${head} }`;
  return [head, ...members.map((member) => `${indent}  ${member}`), `${indent}}`].join('\n');
}
