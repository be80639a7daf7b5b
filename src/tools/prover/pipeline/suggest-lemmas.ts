import { emptyLibrary, isLibraryUri, libraryPath } from '../../../language/frontend/library.ts';
import { spanOf } from '../../../language/frontend/syntax.ts';
import { Workspace } from '../../../language/frontend/workspace.ts';
import { expand } from '../../../language/model/expand/expand.ts';
import type { LemmasCode } from '../../../language/model/lemmas.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { Untranslatable } from '../frame.ts';
import { prove } from '../prove.ts';
import { RandomWalk } from '../random-walk.ts';
import type { Suggestion } from '../result.ts';
import type { Solver } from '../solver.ts';
import type { Parse } from '../suggest/statics.ts';
import { findLemmas } from '../suggest/suggest.ts';

/** A file without errors, and the texts of it and its imports. */
export interface SuggestionSource {
  readonly uri: string;
  readonly files: readonly { readonly uri: string; readonly text: string }[];
}

/** Suggests lemmas for a block. They are type-checked and proved as text, so what the user pastes is exactly what was proved. */
export function suggestLemmas(
  { uri, files }: SuggestionSource,
  name: string,
  solver: Solver,
  steps: number,
  onProgress: (text: string) => void,
): Suggestion {
  const paths = files.filter((file) => isLibraryUri(file.uri)).map((file) => libraryPath(file.uri));
  const workspace = new Workspace({ readText: () => undefined, library: { ...emptyLibrary, list: () => paths } });
  for (const file of files) workspace.setText(file.uri, file.text);
  const file = workspace.check(uri);
  const original = file.lemmas.find((each) => each.name === name) as LemmasCode;
  const { protocol, claims } = original;
  const nothing = (refusal: string): Suggestion => ({ name, refusal, guesses: 0, lines: [], isComplete: false });
  if (protocol.uses.length > 0) return nothing(`${protocol.name} uses another protocol, which --suggest doesn't support`);
  const invariants = claims.filter(({ kind }) => kind === 'invariant').map((each) => each.name);
  if (claims.length === 0) return nothing('there is nothing to prove; add a `proof` line that names an invariant');
  const block = file.ast.declarations.find((each) => each.$type === 'Lemmas' && each.name === name);
  const members =
    block?.$type === 'Lemmas'
      ? block.members.filter((each) => each.$type !== 'Proof').map((each) => file.text.slice(spanOf(each).start, spanOf(each).end))
      : [];
  const [before, after] = [file.text.slice(0, original.span.start), file.text.slice(original.span.end)];
  const head = `lemmas ${name} for ${block?.$type === 'Lemmas' ? block.protocol : ''}`;
  const checked = (lines: readonly string[]): LemmasCode | null => {
    workspace.setText(uri, `${before}${head} {\n${[...members, ...lines].join('\n')}\n}${after}`);
    const { lemmas, findings } = workspace.check(uri);
    return findings.some(({ severity }) => severity === 'error') ? null : (lemmas.find((each) => each.name === name) ?? null);
  };
  let prefix = 'Guess';
  while (file.text.includes(prefix)) prefix += '_';
  const lineOf = (condition: string, at: number): string => `lemma ${prefix}${at + 1} { ${condition} }`;
  const proofs = invariants.map((invariant) => `proof ${invariant}`);
  // A guess may not type-check, for example if it calls a function that reads the node's state.
  const parse: Parse = (conditions) => {
    const parsed = checked([...proofs, ...conditions.map(lineOf)])?.claims.slice(claims.length);
    return parsed ?? (conditions.length === 1 ? [null] : conditions.flatMap((each) => parse([each])));
  };
  const isProved = (lines: readonly string[]): boolean => {
    const whole = checked(lines);
    return whole !== null && prove(whole, solver, { steps, onProgress, explains: false, maxFailures: 1 }).verdict === 'proved';
  };
  let completion: readonly string[] | undefined;
  const completes = (conditions: readonly string[]): boolean => {
    const names = [
      ...claims.filter(({ kind }) => kind === 'lemma').map((each) => each.name),
      ...conditions.map((_, at) => `${prefix}${at + 1}`),
    ];
    const endings = [proofs, proofs.map((line) => `${line} from ${names.join(', ')}`)];
    completion = endings.map((ending) => [...conditions.map(lineOf), ...ending]).find(isProved);
    return completion !== undefined;
  };
  try {
    const ownWalks = (): RandomWalk[] => file.systems.flatMap((code) => walksIn(code, protocol.name)).slice(0, 1);
    const report = (text: string): void => onProgress(`${name}: ${text}`);
    const { conditions, isComplete, guesses } = findLemmas(original, { solver, steps, parse, completes, ownWalks, onProgress: report });
    return { name, refusal: null, guesses, lines: completion ?? conditions.map(lineOf), isComplete };
  } catch (error) {
    if (error instanceof Untranslatable) return nothing(error.message);
    throw error;
  }
}

/** Larger deployments would be slow to sample, and rarely show more. */
const maxMembers = 9;

function walksIn(code: SystemCode, protocol: string): RandomWalk[] {
  const { system } = expand(code);
  if (!system) return [];
  const small = system.deployments.filter(
    (each) => system.protocols[each.protocol]?.name === protocol && each.members.length <= maxMembers,
  );
  return small.map(({ index }) => new RandomWalk(system, index));
}
