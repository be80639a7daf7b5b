import type { Part, System } from '../../generated/ast.ts';
import type { Declaration } from '../context.ts';
import type { FileConstant, FileNames } from '../file-names.ts';
import type { ElaboratedLemmas } from '../lemmas.ts';

/** A part or a system, whose lines can be written out in a system of any file. */
export interface Template<Node extends Part | System = Part | System> {
  readonly node: Node;
  readonly declaration: Declaration;
  readonly file: SourceFile;
  /** The declarations of its lines and parameters, by the `textKey` of their names. It is filled when the template is checked. */
  readonly members: Map<string, Declaration>;
  /** Set if it contains itself. That error has been reported. */
  isCyclic: boolean;
  /** Set if an error has been reported in its lines, or in those of its bases and parts. */
  hasErrors: boolean;
}

/** What the lines of a file's parts and systems can name, besides their own declarations. */
export interface SourceFile {
  readonly uri: string;
  readonly text: string;
  readonly names: FileNames;
  readonly constants: readonly FileConstant[];
  readonly lemmas: readonly ElaboratedLemmas[];
  readonly parts: Map<string, Template<Part>>;
  readonly systems: Map<string, Template<System>>;
}
