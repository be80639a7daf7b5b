import { insertionOf, withScenario } from '../../pipeline/replay/scenario-text.ts';
import type { Checker } from '../api/checker.ts';
import { UsageError } from '../api/exit-code.ts';
import type { RunOptions } from './options.ts';
import { saveScenarios } from './save-scenarios.ts';
import type { Terminal } from './terminal.ts';

/** If the name is that of a generated scenario, adds it to the text that the checker has, and with `--save` to the file. */
export async function addGeneratedRun(terminal: Terminal, checker: Checker, name: string, options: RunOptions): Promise<boolean> {
  const [uri = ''] = checker.uris;
  const isDeclared = checker.systemsOf(uri).some(({ scenarios }) => scenarios.some((each) => each.name === name));
  if (isDeclared || !/Run\d+$/.test(name)) return false;
  checker.override(options.set);
  const { systems, text } = checker.checkForRuns(uri).expanded;
  const { findGeneratedRun } = await import('../../pipeline/promises/find.ts');
  const found = findGeneratedRun(systems, options.system, name);
  if (!found) return false;
  if (!options.save) {
    checker.replaceText(uri, withScenario(text, found.code, found.scenario));
    return true;
  }
  if (options.stdinFilename !== undefined) throw new UsageError("--save can't write to standard input");
  const { start, end, text: added } = insertionOf(text, found.code, [found.scenario]);
  const saved = text.slice(0, start) + added + text.slice(end);
  saveScenarios(checker, uri, text, saved);
  checker.replaceText(uri, saved);
  terminal.complain('dsys: saved 1 new scenario\n');
  return true;
}
