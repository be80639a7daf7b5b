import type { Span } from '../../base/source.ts';
import type { Finding } from '../../findings/finding.ts';
import type { LibraryName } from './library-names.ts';

export { nearest } from '../../base/nearest.ts';

/** Queries about other files in the workspace, for suggestions. */
export interface Suggestions {
  /** Paths that an import could name. */
  files(): readonly string[];
  /** The path of a file that declares the name. */
  exporting(name: string): string | undefined;
  libraryNames(): readonly LibraryName[];
}

/** Suggests `near` for an unknown name, as help text and a quick fix. Without a suggestion, the help text is `otherwise`. */
export function didYouMean(near: string | null | undefined, span: Span, otherwise?: string): Pick<Finding, 'help' | 'fixes' | 'plain'> {
  if (!near) return otherwise === undefined ? {} : { help: otherwise };
  return {
    help: `Did you mean \`${near}\`?`,
    fixes: [{ title: `Change to \`${near}\``, edits: [{ span, text: near }], preferred: true, isGuess: true }],
    ...(otherwise !== undefined && { plain: { help: otherwise } }),
  };
}
