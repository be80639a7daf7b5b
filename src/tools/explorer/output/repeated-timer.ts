import type { ProtocolCode, Statement } from '../../../language/model/code.ts';
import { walkWithCalls } from '../../../language/model/walk.ts';

/** The name of a timer that is set again each time it fires, such as a heartbeat. A run with such a timer may never become quiescent. */
export function repeatedTimer(
  { handlers, functions }: Pick<ProtocolCode, 'handlers' | 'functions'>,
  except: readonly { readonly name: string }[] = [],
): string | null {
  for (const { trigger, body } of handlers)
    if (trigger.kind === 'timeout' && !except.some(({ name }) => name === trigger.timer) && sets(body, trigger.timer, functions))
      return trigger.timer;
  return null;
}

function sets(body: readonly Statement[], timer: string, functions: ProtocolCode['functions']): boolean {
  const bodyOf = (name: string): readonly Statement[] => functions.find((each) => each.name === name)?.body ?? [];
  let found = false;
  walkWithCalls(body, bodyOf, (statement) => {
    found ||= statement.kind === 'set-timer' && statement.timer === timer;
  });
  return found;
}
