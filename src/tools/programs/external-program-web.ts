import { type Program, RuntimeFailure } from '../../compiler/program.ts';
import type { externalProgram as inNode } from './external-program.ts';

/** A browser can't isolate a program's event loop. */
export const externalProgram = (_: Program): ReturnType<typeof inNode> => {
  throw new RuntimeFailure("programs can't run in a browser", { uri: '', start: 0, end: 0 });
};
