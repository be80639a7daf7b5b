import { listed } from '../../../base/units.ts';
import { expand } from '../../../language/model/expand/expand.ts';
import { withInlinedValues } from '../../../language/model/inlined-constants.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { Value } from '../../../language/model/values.ts';
import { RunningCode } from '../../../stored/running-code.ts';

/**
 * 5fc7739b applied neither `--set` nor `vary` to inlined constants, and its conditions preferred a file's constant to a system's. If
 * that changes the runs of the scenario or exploration `test`, this returns a clause that says so.
 */
export function misreadConstants(whole: SystemCode, overrides: Readonly<Record<string, Value>>, test: string): string | null {
  const explorations = whole.explorations.filter(({ name }) => name === test);
  const scenarios = whole.scenarios.filter(({ name }) => name === test || name === explorations[0]?.from);
  const code = { ...whole, scenarios, explorations };
  const hidden = /"hides":"([^"]+)"/.exec(JSON.stringify([scenarios, explorations]))?.[1];
  if (hidden) return `its conditions read another constant \`${hidden}\` than the system's`;
  const varied = scenarios.flatMap(({ vary }) => vary.map(({ name }) => name));
  const read = [...new Set([...Object.keys(overrides), ...varied])].filter((name) => {
    const changed = withInlinedValues(code, { [name]: '' });
    return changed !== code && new RunningCode(changed).meaning !== new RunningCode(code).meaning;
  });
  const declared = read.length > 0 ? expand(code).system?.constants : [];
  const ignored = read.filter(
    (name) =>
      varied.includes(name) || JSON.stringify(declared?.find((each) => each.name === name)?.value) !== JSON.stringify(overrides[name]),
  );
  if (ignored.length === 0) return null;
  return `it did not apply --set or \`vary\` to ${listed(ignored)} in protocols and conditions`;
}
