/*
 * Gives worker threads V8's usual young generation, and their own memory limits. The sizes of `vitest.config.ts` are meant for the main
 * thread, whose heap exists by now. Node lets a thread exceed its memory limit by 16 MB while it ends it. If a single collection promotes
 * more than that, V8 aborts the whole process.
 */
import { setFlagsFromString } from 'node:v8';

setFlagsFromString('--max-semi-space-size=0');
setFlagsFromString('--max-old-space-size=0');
