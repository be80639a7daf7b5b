import { type ArgumentWord, type FaultActionName, faultActionNames, faultActionWords } from './fault-actions.ts';
import { valuesText } from './value-word.ts';
import type { WordEntry } from './word.ts';

/** The entries for hover, completion and the reference. */
export const faultActionEntries = Object.fromEntries(
  faultActionNames.map((name): [string, WordEntry] => {
    const { summary, example, arguments: words } = faultActionWords[name];
    const signature = `${name}(${Object.entries(words).map(argumentText).join(', ')})`;
    return [name, { signature, summary, example: `at 5s ${example}` }];
  }),
) as Readonly<Record<FaultActionName, WordEntry>>;

export const leaderEntry: WordEntry = {
  signature: 'leader(deployment?)',
  summary:
    'In a fault action, the correct members for which `show leader:` holds. Without a `when`, the action waits until there is one. Name the deployment if several have a leader.',
  example: 'at 5s crash(leader, for: 10s)',
};

export const connectionsEntry: WordEntry = {
  signature: 'connections(layer, node)',
  summary: 'In a fault action, the peers that the node lists then.',
  example: 'at 1min crash(connections(peers, replica[0]))',
};

/** Formats an argument for a signature: `nodes`, `sides…`, `for?: Duration`. */
function argumentText([name, word]: readonly [string, ArgumentWord]): string {
  const optional = word.required ? '' : '?';
  if ('example' in word) return `${name}${optional}: ${valuesText(word)}`;
  return `${name}${word.takes === 'sides' ? '…' : optional}`;
}
