import * as vscode from 'vscode';
import type { RunView } from '../../output/editor-api/view-model.ts';
import { indexStates, type StateIndex, variablesAt } from '../panel/shared/at-cursor.ts';
import { momentText } from '../panel/shared/moment-text.ts';
import type { RunPanel } from './run-panel.ts';

/** The maximum number of nodes that a hover lists. */
const maxNodes = 12;

/** Hovering over a state variable shows its values at the panel's cursor. */
export function registerValuesAtCursor(panel: RunPanel): vscode.Disposable {
  const indices = new WeakMap<RunView, StateIndex>();
  const indexOf = (run: RunView): StateIndex => {
    const known = indices.get(run) ?? indexStates(run.states, run.topology.nodes.length);
    indices.set(run, known);
    return known;
  };
  return vscode.languages.registerHoverProvider('dsys', {
    async provideHover(document, position) {
      const shown = panel.run;
      const range = document.getWordRangeAtPosition(position);
      // A variable of the same name in another file doesn't belong to this run.
      if (!shown || !range || !shown.handlers.some(({ place }) => place.uri === document.uri.toString())) return undefined;
      if (!shown.variables.includes(document.getText(range))) return undefined;
      const run = await panel.complete(shown, 'tables').catch(() => shown);
      const lines = valuesAt(run, indexOf(run), document.getText(range), panel.cursor);
      if (lines.length === 0) return undefined;
      const age = panel.staleness.isCurrent ? '' : ', before the file changed';
      const text = new vscode.MarkdownString(`At ${momentText(panel.cursor.timeMs)} of the run in the panel${age}:`);
      text.appendCodeblock(lines.join('\n'), 'dsys');
      return new vscode.Hover(text, range);
    },
  });
}

/** `replica[1] = 3` for each node that has the variable, the selected one first. */
function valuesAt(run: RunView, states: StateIndex, name: string, { timeMs, node }: RunPanel['cursor']): readonly string[] {
  const nodes = run.topology.nodes.map((_, index) => index).sort((a, b) => Number(b === node) - Number(a === node) || a - b);
  const values = nodes.flatMap((index) => {
    const found = variablesAt(states, index, timeMs).find(({ variable }) => run.variables[variable] === name);
    return found && found.value >= 0 ? [`${run.topology.nodes[index]?.name} = ${run.texts[found.value]}`] : [];
  });
  const more = values.length - maxNodes;
  return more > 0 ? [...values.slice(0, maxNodes), `// and ${more} more`] : values;
}
