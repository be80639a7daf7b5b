/* What each command answers, as data. */

import { answersTo } from '../../../src/analysis/services/what-if-answers.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';
import { readMap } from '../../support/map-files.ts';

const workspace = new Workspace({ readText: readMap, library: nodeLibrary(import.meta.url) });
const uri = 'file:///assessed.dsys';

export function check(text: string, fixes = false) {
  workspace.setText(uri, text);
  const report = checkFile(workspace, uri, { fixes, effort: 5 });
  const [checked] = report.systems;
  if (!checked?.system) throw new Error(report.findings.map(({ message }) => message).join('\n'));
  return { report, checked, system: checked.system, errors: checked.findings.filter(({ severity }) => severity === 'error') };
}

export function analyze(text: string) {
  const { report, checked, system } = check(text);
  const { overview, map } = mappedOverview(report, checked, { mostDowntimes: 0 });
  const { rows, columns } = overview;
  return {
    system,
    checked,
    overview,
    cell: (row: string, column: string) => rows.find(({ name }) => name === row)?.cells[columns.findIndex(({ id }) => id === column)],
    /** The tone of the first row of the map, if these nodes are marked as Byzantine. */
    clickByzantine: (names: readonly string[]) => {
      const nodes = system.nodes.filter(({ name }) => names.includes(name)).map(({ index }) => index);
      return map && answersTo(map, { nodes, isByzantine: true })[0]?.tone;
    },
    /** The tone of each row of the map, after a click on a zone. */
    click: (zone: string) => {
      const answers = answersTo(JSON.parse(JSON.stringify(map)), { domains: [system.zones.findIndex(({ name }) => name === zone)] });
      return Object.fromEntries(map!.rows.map(({ name }, at) => [name, answers[at]?.tone]));
    },
  };
}

export const plan = (text: string) => check(text).checked.changes?.[0]?.isSafe;
