import type { Expression } from '../../model/code.ts';
import type { ConstantCode } from '../../model/system-code.ts';
import type { Type } from '../../model/types.ts';
import type { File } from '../generated/ast.ts';
import type { Suggestions } from '../suggestions.ts';
import type { ElaboratedAdversary } from './adversary.ts';
import type { Declaration } from './context.ts';
import type { ElaboratedProtocol } from './protocol.ts';
import type { ElaboratedSpecification } from './specification.ts';

/** The files of the `latencies` lines and maps, by their path as written. An invalid path has no entry. */
export type Tables = ReadonlyMap<string, { readonly text: string | undefined; readonly error?: string }>;

/** The declarations that a file's systems can refer to, whether declared or imported, by local name. */
export interface FileNames {
  readonly protocols: ReadonlyMap<string, ElaboratedProtocol>;
  readonly adversaries: ReadonlyMap<string, ElaboratedAdversary>;
  readonly specifications: ReadonlyMap<string, ElaboratedSpecification>;
  readonly ast: File;
  readonly suggestions: Suggestions;
  readonly tables: Tables;
  /** True if part of the file failed to parse or import, so that a name which seems unknown may in fact be declared. */
  readonly incomplete: boolean;
  /** Names whose declaration or import failed. Those errors are reported elsewhere. */
  readonly failed: ReadonlySet<string>;
}

/** A constant of the file, for the systems in it. */
export interface FileConstant {
  readonly code: ConstantCode;
  readonly declaration: Declaration;
  readonly type: Type;
  /** Its value without references to other constants, for lines that are written out in another file. */
  readonly inlined: Expression;
}
