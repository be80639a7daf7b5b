import { delayNextTick } from 'langium';
import type { CancellationToken } from 'vscode-languageserver';
import type { CheckStep } from '../../src/pipeline/check.ts';
import type { Session } from '../runs/session.ts';

/** Input is read after the first step that ends this many ms after the last time. */
const sliceMs = 30;

/** Completes the report of a file's latest text, without keeping the server from its input. */
export async function checkStepwise(
  session: Session,
  uri: string,
  token: CancellationToken | undefined,
  onPause?: (step: CheckStep) => void,
): Promise<void> {
  let resumedAt = performance.now();
  while (!token?.isCancellationRequested) {
    const step = session.advance(uri);
    if (step === null) return;
    if (performance.now() - resumedAt < sliceMs) continue;
    onPause?.(step);
    // A message is written or handled one tick after it is queued or read.
    await delayNextTick();
    await delayNextTick();
    resumedAt = performance.now();
  }
}
