import type { Connection } from 'vscode-languageserver';

/** Progress is shown only for work that takes longer than this, in ms. */
const patienceMs = 1_000;

/** Runs `work`, and shows a progress indicator in the editor if it takes long. */
export async function withProgress<T>(connection: Connection, isSupported: boolean, title: string, work: () => Promise<T>): Promise<T> {
  if (!isSupported) return work();
  let over = false;
  let end = (): void => undefined;
  const timer = setTimeout(() => {
    connection.window.createWorkDoneProgress().then(
      (progress) => {
        end = () => progress.done();
        // The editor keeps a token until it is ended, even if the work finished while it was created.
        progress.begin(title);
        if (over) end();
      },
      // If the editor refuses, continue without a progress indicator.
      () => undefined,
    );
  }, patienceMs);
  try {
    return await work();
  } finally {
    over = true;
    clearTimeout(timer);
    end();
  }
}
