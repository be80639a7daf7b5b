import type { Span } from '../../../base/source.ts';
import type { Versions } from '../../../base/versions.ts';
import type { Library } from '../../../language/frontend/library.ts';
import type { Change, Uncompared } from '../../../pipeline/diff/change.ts';
import type { SkipRules, Version } from './versions.ts';

/** The part of `dsys diff` that reads other files than specifications. */
export interface InfrastructureDiff extends SkipRules {
  /** Undefined if neither version has such files, or a model with sources. */
  compare(versions: Versions<Version>, args: readonly string[], mayRun: boolean, library: Library): Promise<ComparedFiles | undefined>;
}

export interface ComparedFiles {
  readonly changes: readonly Change[];
  /** What the edits do to the models whose sources these files are. */
  readonly ofModels: readonly Change[];
  readonly uncompared: readonly Uncompared[];
  /** Phrases for the models whose sources are missing, but weren't edited either. */
  readonly notCompared: readonly string[];
  readonly isIncomplete: boolean;
  readonly hasEditedManifests: boolean;
  /** Whether an edited part of the new version couldn't be rendered. */
  readonly hasFailed: boolean;
  /** Where the user wrote what a span of rendered output shows. */
  locate(span: Span): Span;
  /** Of a file in the new version. */
  textOf(uri: string): string | undefined;
}
