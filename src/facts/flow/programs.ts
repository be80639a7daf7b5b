import type { CompiledSystem } from '../../compiler/context.ts';
import type { Program } from '../../compiler/program.ts';
import { RevisableProgram } from '../../compiler/revisable.ts';
import type { ProtocolCode } from '../../model/code.ts';
import type { Deployment } from '../../model/system.ts';
import { Memo } from '../../theory/memo.ts';
import { frameContent } from './content.ts';
import { readingOf } from './reading.ts';

/** A program, and the fingerprints of the handlers and functions that it has now. */
interface Kept {
  program: RevisableProgram;
  bodies: readonly string[];
}

/** Some thirty of small systems. */
const programs = new Memo<Kept>(15_000);

/**
 * The program of a deployment, valid until the next one of its protocol is asked for. New code runs several times slower than code
 * that V8 has seen run. So programs are kept, and after an edit of a handler only that handler is compiled.
 */
export function programOf(system: CompiledSystem, deployment: Deployment): Program {
  const { code, bodies } = readingOf(system.protocols[deployment.protocol] as ProtocolCode);
  const compile = (): RevisableProgram => new RevisableProgram(system, deployment.index);
  const kept = programs.get(frameContent(system, deployment), () => ({ program: compile(), bodies }));
  const changed = bodies.flatMap((body, i) => (body === kept.bodies[i] ? [] : i));
  if (changed.length > 0 && !kept.program.revise(system, code, changed)) kept.program = compile();
  kept.bodies = bodies;
  return kept.program;
}
