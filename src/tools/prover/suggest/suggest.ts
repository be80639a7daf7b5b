import { type Claim, type LemmasCode, withLemmas } from '../../../language/model/lemmas.ts';
import { Untranslatable } from '../frame.ts';
import { prove } from '../prove.ts';
import { RandomWalk } from '../random-walk.ts';
import { smallDeployments } from '../small-deployments.ts';
import type { Solver } from '../solver.ts';
import { TransitionSystem } from '../transition-system.ts';
import { smallSize } from '../values.ts';
import { Clauses } from './clauses.ts';
import { type Sample, samplesOf } from './samples.ts';
import { LemmaSearch } from './search.ts';
import { type InstanceSize, SmallInstance } from './small-instance.ts';
import { isTranslatable, type Parse, staticsOf } from './statics.ts';
import { Templates } from './templates.ts';
import { vocabulariesOf } from './vocabulary.ts';

export interface SuggestOptions {
  readonly solver: Solver;
  readonly steps: number;
  readonly parse: Parse;
  /** Whether the block is proved for every size with these conditions as further lemmas. */
  readonly completes: (conditions: readonly string[]) => boolean;
  /** The user's own deployments, which are sampled if dsys can't set up any. */
  readonly ownWalks: () => RandomWalk[];
  readonly onProgress: (text: string) => void;
}

export interface FoundLemmas {
  readonly conditions: readonly string[];
  readonly isComplete: boolean;
  readonly guesses: number;
}

const sampledSizes = [1, 2, 3, 4, 5];
const maxSampledAtoms = 8_000_000;
/** Lemmas that suffice for three nodes usually suffice for all sizes. If not, the other sizes show what is missing. */
const nodeCounts = [3, 4, 3, 2, 1];
/** A smaller instance hides the states in which two quorums have both voted, and so the need for lemmas that exclude them. */
const withTwoQuorums: InstanceSize = { nodes: 3, elements: 4 };
const instanceSizes: readonly InstanceSize[] = [...nodeCounts.map((nodes) => ({ nodes, elements: smallSize })), withTwoQuorums];

/** Lemmas that complete a block or, failing that, some that are inductive. */
export function findLemmas(lemmas: LemmasCode, options: SuggestOptions): FoundLemmas {
  const { solver, steps, onProgress } = options;
  const system = new TransitionSystem(lemmas);
  // A claim that no proof can translate is refused before the search.
  for (const claim of lemmas.claims) system.state(claim, system.before);
  const parse: Parse = (conditions) => options.parse(conditions).map((claim) => (claim && isTranslatable(claim, system) ? claim : null));
  const statics = staticsOf(system, options.parse);
  const walks = walksOf(lemmas, system, options);
  let guesses = 0;
  let useful: readonly Claim[] = [];
  for (const vocabulary of vocabulariesOf(system.code, lemmas.claims)) {
    const spaces = new Templates(system, vocabulary, statics).all().map((template) => new Clauses(template));
    const search = new LemmaSearch(lemmas.claims, spaces, parse, onProgress);
    onProgress('sampling states');
    for (const walk of walks) admitSome(samplesOf(walk, vocabulary, statics), spaces, maxSampledAtoms / walks.length);
    const tried = new Set<string>();
    for (const size of instanceSizes) {
      const instance = new SmallInstance(lemmas, size, vocabulary, statics, solver, Math.ceil(steps / 4));
      const conditions = search.run(instance, size.nodes === Math.max(...nodeCounts))?.map(({ text }) => text);
      if (!conditions) break;
      if (!tried.has(String(conditions)) && options.completes(conditions))
        return { conditions, isComplete: true, guesses: guesses + search.guesses };
      tried.add(String(conditions));
    }
    guesses += search.guesses;
    if (search.useful.length > 0) useful = search.useful;
  }
  return { conditions: inductivePart(lemmas, useful, options).map(({ text }) => text), isComplete: false, guesses };
}

function admitSome(samples: Iterable<Sample>, spaces: readonly Clauses[], maxAtoms: number): void {
  let atoms = 0;
  for (const sample of samples) {
    for (const clauses of spaces) {
      const rows = clauses.rowsOf(sample);
      clauses.admit(rows);
      atoms += rows.length * clauses.template.atoms.length;
    }
    if (atoms > maxAtoms) return;
  }
}

function walksOf(lemmas: LemmasCode, { premises, hasDuplicates }: TransitionSystem, { ownWalks }: SuggestOptions): RandomWalk[] {
  const code = withLemmas(lemmas.protocol, lemmas);
  const deployments = sampledSizes.flatMap((size) => smallDeployments(code, premises, size));
  const generated = deployments.flatMap(({ system, mayLoseDisks }) => RandomWalk.of(system, { mayLoseDisks, hasDuplicates }) ?? []);
  const walks = generated.length > 0 ? generated : ownWalks();
  if (walks.length > 0) return walks;
  throw new Untranslatable(
    `candidate lemmas come from simulated runs, so the file needs a small system that runs ${code.name}`,
    lemmas.nameSpan,
  );
}

/** Drops lemmas until the rest are inductive together, as Houdini does (Flanagan and Leino, FME 2001). */
function inductivePart(lemmas: LemmasCode, found: readonly Claim[], { solver, steps }: SuggestOptions): Claim[] {
  const added = found.map((claim, at) => ({ ...claim, name: String(at) }));
  // Most lemmas that fail would use up any limit.
  const options = { steps: Math.ceil(steps / 20), explains: false, isGuarded: false, maxFailures: Number.POSITIVE_INFINITY };
  let claims = [...lemmas.claims.filter(({ kind }) => kind === 'lemma'), ...added];
  while (added.some((claim) => claims.includes(claim))) {
    const { verdict, failures } = prove({ ...lemmas, claims }, solver, options);
    if (verdict === 'proved') return added.filter((claim) => claims.includes(claim));
    claims = verdict === 'refused' ? [] : claims.filter(({ name }) => !failures.some(({ claim }) => claim === name));
  }
  return [];
}
