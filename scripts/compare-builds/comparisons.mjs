// The commands that are compared on an input. Each must apply to it, because a refused command compares nothing.
import { hasChange } from './inputs.mjs';

export const commandNames = ['check', 'fix', 'analyze', 'plan', 'diff', 'run'];

const asJson = ['--format', 'json'];

/** Each has the path of its `input`, a `name`, its `args`, the `files` that it reads, and the path of a `report` if it writes one. */
export function listComparisons(input) {
  const { path, text, imports, earlier = changeLayout(text), runnable } = input;
  const beside = (ending) => path.replace(/dsys$/, ending);
  const command = (args, files = {}) => ({ input: path, name: args[0], args, files: { ...imports, [path]: text, ...files } });
  // One command gives both formats.
  const withReport = (args, files) => {
    const report = beside(`${args[0]}.json`);
    return { ...command([...args, '--report', `json=${report}`], files), report };
  };

  const comparisons = [withReport(['check', path, '--verbose'])];
  if (!/^system /m.test(text)) return comparisons;
  comparisons.push({ ...command(['check', path, '--fix', '--dry-run']), name: 'fix' });
  comparisons.push(command(['analyze', path, '--verbose']), command(['analyze', path]), command(['analyze', path, ...asJson]));
  if (hasChange(text)) comparisons.push(command(['plan', path]), command(['plan', path, ...asJson]));
  comparisons.push(withReport(['diff', beside('earlier.dsys'), path, '--verbose'], { [beside('earlier.dsys')]: earlier }));

  const firstSeed = ['--runs', '1', '--search', '0', '--no-shrink', ...asJson];
  if (runnable) comparisons.push(command(['run', beside('run.dsys'), ...firstSeed], { [beside('run.dsys')]: runnable }));
  else if (/^\s*scenario /m.test(text) && !needsProgram(text)) comparisons.push(command(['run', path, ...firstSeed]));
  return comparisons;
}

const needsProgram = (text) => /^external protocol |from "dsys\/maelstrom/m.test(text);

/** Another version for `dsys diff`: one zone of a node group replaces the next, or else a group has one more node. */
function changeLayout(text) {
  const moved = text.replace(/^(\s*node .* in \[)(\w+), (?!\2\b)\w+/m, '$1$2, $2');
  if (moved !== text) return moved;
  return text.replace(/^(\s*node \w+\[)(\d+)\]/m, (_, start, count) => `${start}${Number(count) + 1}]`);
}
