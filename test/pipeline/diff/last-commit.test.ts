import { expect, it, vi } from 'vitest';
import { LastCommit } from '../../../src/apps/extension/last-commit.ts';

const editor = (() => {
  const listeners: (() => void)[] = [];
  const state = {
    HEAD: { commit: 'one' },
    onDidChange: (listener: () => void) => ({ dispose: () => listeners.pop(), at: listeners.push(listener) }),
  };
  const repository = { state, buffer: async (commit: string, path: string) => new TextEncoder().encode(`${path} at ${commit}`) };
  const activate = vi.fn(async () => ({ getAPI: () => ({ getRepository: () => repository }) }));
  return { listeners, state, activate, workspace: { isTrusted: false } };
})();
const vscode = {
  workspace: editor.workspace,
  extensions: { getExtension: () => editor },
  Uri: { parse: (uri: string) => ({ fsPath: new URL(uri).pathname }) },
};

it('asks git only in a trusted workspace, for the files that the server needs, and follows new commits', async () => {
  const request = async (_: string, { earlier }: { earlier: { text: string }[] }) => ({
    missing: earlier.length === 1 ? ['file:///b.dsys'] : [],
    changes: [{ system: 'S', tone: 'stops', text: earlier.map(({ text }) => text).join(', ') }],
  });
  const onCommit = vi.fn();
  const lastCommit = new LastCommit(vscode as never, { request } as never, onCommit);
  const view = { systems: [{ overview: { system: 'S' } }, { overview: { system: 'T' } }] } as never;
  const shown = async () => (await lastCommit.withChanges('file:///a.dsys', view)).systems.map(({ changes }) => changes?.items[0]?.text);
  expect(await shown()).toEqual([undefined, undefined]);
  expect(editor.activate).not.toHaveBeenCalled();
  editor.workspace.isTrusted = true;
  expect(await shown()).toEqual(['/a.dsys at one, /b.dsys at one', undefined]);
  editor.state.HEAD.commit = 'two';
  for (const listener of editor.listeners) listener();
  expect(onCommit).toHaveBeenCalledOnce();
  expect(await shown()).toEqual(['/a.dsys at two, /b.dsys at two', undefined]);
});
