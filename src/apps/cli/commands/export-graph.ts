import { fileURLToPath } from 'node:url';
import { counted } from '../../../base/units.ts';
import { isSelected } from '../../../language/model/alternative.ts';
import { expand } from '../../../language/model/expand/expand.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { GraphFormat } from '../../../output/report/exports/formats.ts';
import { graphWriters } from '../../../output/report/exports/graph.ts';
import { errorsIn } from '../../../pipeline/check.ts';
import { exportedGraph } from '../../../pipeline/exported-graph.ts';
import { maxMapSize } from '../../../readers/limits.ts';
import { Checker, suggestion } from '../../api/checker.ts';
import { ExitCode, UsageError } from '../../api/exit-code.ts';
import { singleFile } from '../../api/files.ts';
import type { ExportOptions } from '../options.ts';
import { refuseOverwriting } from '../protected-files.ts';
import { showErrors } from '../show-errors.ts';
import type { Terminal } from '../terminal.ts';
import { writeExport } from './export.ts';

/** `dsys export graphml|dot FILE`: the nodes and links of a system. */
export function exportGraph(terminal: Terminal, format: GraphFormat, path: string, options: ExportOptions): void {
  const other = (['from', 'to', 'nodes', 'limit', 'change'] as const).find((option) => options[option] !== undefined);
  if (other !== undefined) throw new UsageError(`--${other} doesn't work with ${format}`);
  const uri = singleFile(path);
  const checker = new Checker([uri]);
  const maps = checker.tablesOf(uri).map((table) => fileURLToPath(table));
  refuseOverwriting('export', maps, options);
  const code = checker.languageErrorsOf(uri) === 0 ? chosenSystem(checker.systemsOf(uri), options.system) : null;
  const expansion = code && expand(code);
  if (!expansion?.system || errorsIn(expansion.findings) > 0) {
    showErrors(terminal, checker, code ? checker.expansionFindingsOf(code) : checker.languageFindingsOf(uri));
    process.exitCode = ExitCode.specification;
    return;
  }
  const { name, nodes, network } = expansion.system;
  const links = network.complete ? (nodes.length * (nodes.length - 1)) / 2 : network.from.length;
  if (links > maxMapSize.link)
    throw new UsageError(`\`${name}\` has ${counted(links, 'link')}; the limit is ${counted(maxMapSize.link, 'link')}`);
  const graph = exportedGraph(expansion.system);
  if (graph.nodes.some(({ isCut }) => isCut === undefined))
    terminal.complain("dsys: cut nodes aren't marked, because the search for them reached its limit\n");
  writeExport(terminal, graphWriters[format](graph), options.out);
}

function chosenSystem(systems: readonly SystemCode[], wanted: string | undefined): SystemCode {
  const [first, second] = systems.filter((code) => code.name === wanted || (isSelected(code, wanted) && !code.alternative?.index));
  if (first && !second) return first;
  if (systems.length === 0) throw new UsageError('the file has no system');
  const names = systems.map(({ name }) => name);
  if (wanted === undefined) throw new UsageError(`the file has several systems; choose one of ${names.join(', ')} with --system`);
  throw new UsageError(`unknown system \`${wanted}\`${suggestion(wanted, names)}`);
}
