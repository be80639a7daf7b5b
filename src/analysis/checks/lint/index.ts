import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { answeredTwice } from './answered-twice.ts';
import { countedMessages } from './counted-messages.ts';
import { brokenByCrash, waitsForEverybody } from './crashed-members.ts';
import { earlyAnswers } from './early-answer.ts';
import { extraRounds } from './extra-rounds.ts';
import { hardCodedThresholds } from './hard-coded.ts';
import { indicesOutOfRange } from './index-out-of-range.ts';
import { lostChanges } from './lost-changes.ts';
import { lostPromises } from './lost-promise.ts';
import { unmatchedMessages } from './messages.ts';
import { placeholders } from './placeholders.ts';
import { postponedTimers } from './postponed.ts';
import { restartedNumbers } from './restarted-numbers.ts';
import { idleState } from './state.ts';
import { timersLostInCrash, timersThatFireOnce, unmatchedTimers } from './timers.ts';
import { truncatedDivisions } from './truncated-division.ts';
import { overwrittenCalls, unansweredOperations } from './unanswered.ts';
import { missingKeys, unreachableStatements } from './unreachable.ts';
import { silentEvents, uncalledFunctions, unhandledOperations, unusedDeclarations } from './unused.ts';
import { vacuousProperties } from './vacuous.ts';

const checks: readonly ((protocol: ProtocolCode, readByOthers: ReadonlySet<string>) => Finding[])[] = [
  lostPromises,
  earlyAnswers,
  restartedNumbers,
  unmatchedMessages,
  unmatchedTimers,
  timersLostInCrash,
  timersThatFireOnce,
  postponedTimers,
  unhandledOperations,
  unansweredOperations,
  overwrittenCalls,
  answeredTwice,
  silentEvents,
  idleState,
  uncalledFunctions,
  unusedDeclarations,
  unreachableStatements,
  missingKeys,
  lostChanges,
  indicesOutOfRange,
  extraRounds,
  truncatedDivisions,
  placeholders,
  hardCodedThresholds,
  countedMessages,
  vacuousProperties,
  waitsForEverybody,
  brokenByCrash,
];

/**
 * DS40xx: likely mistakes and omissions in a protocol's code, independent of any system.
 * @param readByOthers the state, quorums and parameters that are read by protocols that use this one.
 */
export function lintFindings(protocol: ProtocolCode, readByOthers: ReadonlySet<string> = new Set()): Finding[] {
  if (protocol.isExternal) return [];
  return checks.flatMap((check) => check(protocol, readByOthers));
}
