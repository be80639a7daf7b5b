import type { Connection } from 'vscode-languageserver';
import type { RunParams } from '../../src/output/editor-api/messages.ts';

/** Progress is shown only for work that takes longer than this, in ms. */
const patienceMs = 1_000;

/** Runs `work`, and shows a progress indicator in the editor if it takes long. */
export async function withProgress<T>(
  connection: Connection,
  isSupported: boolean,
  title: string,
  work: (say: Say) => Promise<T>,
): Promise<T> {
  if (!isSupported) return work(() => undefined);
  let over = false;
  let end = (): void => undefined;
  let say: Say = () => undefined;
  const timer = setTimeout(() => {
    connection.window.createWorkDoneProgress().then(
      (progress) => {
        end = () => progress.done();
        say = (message) => progress.report(message);
        // The editor keeps a token until it is ended, even if the work finished while it was created.
        progress.begin(title);
        if (over) end();
      },
      // If the editor refuses, continue without a progress indicator.
      () => undefined,
    );
  }, patienceMs);
  try {
    return await work((message) => say(message));
  } finally {
    over = true;
    clearTimeout(timer);
    end();
  }
}

/** Reports progress. `share` is the completed fraction from 0 to 1, if known. */
export type Say = (message: string, share?: number) => void;

export async function reporting<Result>(
  connection: Connection,
  token: RunParams['workDoneToken'],
  title: string,
  isCounted: boolean,
  work: (say: Say) => Promise<Result>,
): Promise<Result> {
  if (token === undefined) return work(() => undefined);
  const send = (value: object) => connection.sendNotification('$/progress', { token, value });
  // Editors ignore percentages unless the `begin` message has one.
  send({ kind: 'begin', title, ...(isCounted ? { percentage: 0 } : {}) });
  try {
    return await work((message, share) =>
      send({ kind: 'report', message, ...(share === undefined ? {} : { percentage: Math.floor(100 * share) }) }),
    );
  } finally {
    send({ kind: 'end' });
  }
}
