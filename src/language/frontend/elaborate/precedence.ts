/* A user's name hides the library's and the built-in one, so that adding a name to either changes no user's file. */
import { isLibraryUri } from '../../../base/source.ts';
import type { Declaration, Elaboration } from './context.ts';
import type { Namespace } from './members.ts';
import type { NamedSymbol } from './scope.ts';

/** These describe the deployment or the run that an expression is about, so they hide a system's own names. */
const dominantBuiltins: ReadonlySet<string> = new Set(['n', 'members', 'correct', 'messages', 'bytes']);

/** Whether a user's file may declare the same name again. */
export function canBeHidden({ uri }: Declaration, context: Elaboration): boolean {
  return isLibraryUri(uri) && !isLibraryUri(context.uri);
}

/** The names of a protocol that an adversary or a `lemmas` block can't declare again. */
export function reservedNames(names: ReadonlyMap<string, Declaration>, context: Elaboration): Namespace {
  return new Map([...names].filter(([, declaration]) => !canBeHidden(declaration, context)));
}

/** Whether a system's own name hides this symbol in expectations and conditions. */
export function yieldsToSystem({ name, isBuiltin, declaration }: NamedSymbol): boolean {
  if (isBuiltin) return !dominantBuiltins.has(name);
  // A role stands for the nodes of this deployment, and the group of that name may hold others too.
  return isLibraryUri(declaration.uri) && declaration.kind !== 'role';
}
