import { expect, test } from 'vitest';
import { DebugSession } from '../../../src/apps/debugger/debug-session.ts';
import { matchesLaunch } from '../../../src/apps/debugger/launch.ts';
import { Replay } from '../../../src/apps/debugger/replay.ts';
import type { RunView } from '../../../src/output/editor-api/view-model.ts';
import { election, missingKey } from '../../support/contradicting-systems.ts';
import { plantedText } from '../../support/planted.ts';
import { debuggedRun } from '../../support/run-view.ts';

interface Message {
  readonly type: string;
  readonly event?: string;
  readonly success?: boolean;
  readonly message?: string;
  readonly body?: never;
}

const { view: run, runs } = debuggedRun('R2-vote-not-durable.dsys', 4, plantedText('R2-vote-not-durable'));

/** A session with an editor that keeps what it hears. */
class Editor {
  readonly heard: Message[] = [];
  readonly followed: (readonly number[])[] = [];
  private seq = 0;
  private readonly session: DebugSession;

  constructor(debugged: RunView = run) {
    this.session = new DebugSession(debugged, {
      send: (message) => this.heard.push(message as Message),
      moved: (...place) => this.followed.push(place),
      uriOf: (path) => `file://${path}`,
      pathOf: (uri) => decodeURIComponent(uri.slice('file://'.length)),
      evaluate: async (params) => runs.evaluate(params),
    });
  }

  async ask(command: string, given: object = {}): Promise<Message> {
    const from = this.heard.length;
    this.seq += 1;
    await this.session.handle({ seq: this.seq, type: 'request', command, arguments: given } as never);
    return this.heard.slice(from).find(({ type }) => type === 'response') as Message;
  }

  get stopped(): Record<string, unknown> {
    return this.heard.findLast(({ event }) => event === 'stopped')?.body as unknown as Record<string, unknown>;
  }

  /** The innermost frame of the thread that stopped. */
  async frame(): Promise<{ readonly id: number; readonly name: string; readonly line: number }> {
    const { stackFrames } = (await this.ask('stackTrace', { threadId: this.stopped.threadId })).body as never as { stackFrames: never[] };
    return stackFrames[0] as never;
  }

  async variables(scope: string): Promise<Record<string, string>> {
    const { scopes } = (await this.ask('scopes', { frameId: (await this.frame()).id })).body as never as {
      scopes: Record<string, unknown>[];
    };
    const { variablesReference } = scopes.find(({ name }) => name === scope) as { variablesReference: number };
    const { variables } = (await this.ask('variables', { variablesReference })).body as never as {
      variables: { name: string; value: string }[];
    };
    return Object.fromEntries(variables.map(({ name, value }) => [name, value]));
  }

  async evaluate(expression: string): Promise<unknown> {
    const answer = await this.ask('evaluate', { expression, frameId: (await this.frame()).id });
    return answer.success ? (answer.body as never as { result: string }).result : answer.message;
  }
}

async function started(breakpoints: readonly { readonly line: number; readonly condition?: string }[]): Promise<Editor> {
  const editor = new Editor();
  await editor.ask('initialize');
  await editor.ask('launch');
  const path = run.handlers[0]?.place.uri.slice('file://'.length);
  await editor.ask('setBreakpoints', { source: { path }, breakpoints });
  await editor.ask('configurationDone');
  return editor;
}

const lineOf = (name: string): number => (run.handlers.find((handler) => handler.name === name)?.place.line ?? -2) + 1;

test('without breakpoints a session begins where the property breaks', async () => {
  const editor = await started([]);
  expect(editor.stopped).toMatchObject({ reason: 'exception', allThreadsStopped: true });
  expect(editor.stopped.text).toContain('`replica[0]` sends `Vote` to both');
  expect((await editor.frame()).name).toMatch(/^on Vote at 4\.34/);
  expect(await editor.variables('Message')).toEqual({ term: '6', granted: 'true' });
  expect(await editor.variables('Before this handler')).toMatchObject({ role: 'Role.Candidate', term: '6' });
  expect(await editor.variables('Changed by it')).toMatchObject({ role: 'Role.Leader' });
});

test('a breakpoint stops in its handler, forwards and backwards, when its condition holds', async () => {
  const editor = await started([{ line: lineOf('Vote'), condition: 'term == 6 and m.granted' }]);
  expect(editor.stopped.reason).toBe('breakpoint');
  expect((await editor.frame()).line).toBe(lineOf('Vote'));
  const first = editor.followed.at(-1);
  await editor.ask('continue');
  const second = editor.followed.at(-1);
  expect(second?.[0]).toBeGreaterThan(first?.[0] ?? 0);
  expect(second?.[1]).not.toBe(first?.[1]);
  await editor.ask('reverseContinue');
  expect(editor.followed.at(-1)).toEqual(first);
});

test('a step forward and one back end where they began', async () => {
  const editor = await started([]);
  const before = editor.followed.at(-1);
  await editor.ask('stepBack');
  expect(editor.followed.at(-1)).not.toEqual(before);
  await editor.ask('next');
  expect(editor.followed.at(-1)).toEqual(before);
});

test('stepping out goes to who sent the message, and stepping in follows it', async () => {
  const editor = await started([]);
  await editor.ask('stepOut');
  expect((await editor.frame()).name).toMatch(/^on RequestVote/);
  expect(editor.stopped.threadId).toBe(1);
  await editor.ask('stepIn');
  expect((await editor.frame()).name).toMatch(/^on Vote/);
});

test('any node can be watched', async () => {
  const editor = await started([]);
  expect(await editor.evaluate('replica[1].role')).toBe('Role.Leader');
  expect(await editor.evaluate('replica[1].role == role')).toBe('false');
  expect(await editor.evaluate('broadcast')).toBe('broadcast has no value here');
  const threads = (await editor.ask('threads')).body as never as { threads: { name: string }[] };
  expect(threads.threads.map(({ name }) => name)).toEqual(['replica[0]', 'replica[1]', 'replica[2]']);
});

test('a condition that cannot be judged says so, and a breakpoint outside of handlers too', async () => {
  const editor = await started([{ line: lineOf('Vote'), condition: 'term >' }]);
  expect(editor.stopped.reason).toBe('breakpoint');
  expect(editor.heard.some(({ event, body }) => event === 'output' && JSON.stringify(body).includes("Can't judge"))).toBe(true);
  const answer = await editor.ask('setBreakpoints', {
    source: { path: run.handlers[0]?.place.uri.slice('file://'.length) },
    breakpoints: [{ line: 1 }],
  });
  expect(answer.body).toEqual({ breakpoints: [{ verified: false, line: 1, message: 'No handler of this run is here.' }] });
});

test.each([
  [{}, 1, 1, false],
  [{ linesStartAt1: true, columnsStartAt1: true, pathFormat: 'path' }, 1, 1, false],
  [{ linesStartAt1: false }, 0, 1, false],
  [{ columnsStartAt1: false }, 1, 0, false],
  [{ pathFormat: 'uri' }, 1, 1, true],
])('numbers lines and columns and names files as the client asks: %j', async (conventions, firstLine, firstColumn, usesUris) => {
  const { place, endLine } = new Replay(run).handler(0) as RunView['handlers'][number];
  const path = usesUris ? place.uri : place.uri.slice('file://'.length);
  // The first and the last line of the handler: an offset of one in either direction misses it with one of them.
  for (const line of [place.line + firstLine, endLine + firstLine]) {
    const editor = new Editor();
    await editor.ask('initialize', conventions);
    const source = { path: usesUris ? path.replace('vote', 'v%6Fte') : path };
    expect((await editor.ask('setBreakpoints', { source, breakpoints: [{ line }] })).body).toEqual({
      breakpoints: [{ verified: true, line }],
    });
    await editor.ask('configurationDone');
    expect(editor.stopped.reason).toBe('breakpoint');
    expect(await editor.frame()).toMatchObject({ source: { path }, line: place.line + firstLine, column: place.character + firstColumn });
  }
});

test('reuses a run only if it has the system, scenario and seed of the launch configuration', () => {
  const { scenario, seed } = run;
  const { system } = run.topology;
  for (const asked of [{}, { system }, { system, scenario, seed }]) expect(matchesLaunch(run, asked)).toBe(true);
  for (const asked of [{ system: 'Other', scenario, seed }, { scenario: 'Other' }, { seed: seed + 1 }]) {
    expect(matchesLaunch(run, asked)).toBe(false);
  }
});

test('starts at the step that breaks a property, although others run at the same time', async () => {
  const { view } = debuggedRun('election.dsys', 3, election);
  expect(view.steps.timeMs.filter((timeMs) => timeMs === view.cause!.timeMs).length).toBeGreaterThan(1);
  const editor = new Editor(view);
  await editor.ask('configurationDone');
  expect(editor.stopped.reason).toBe('exception');
  expect(await editor.variables('Changed by it')).toMatchObject({ leads: 'true' });
});

test('starts at the line of a run-time error', async () => {
  const editor = new Editor(debuggedRun('locks.dsys', 1, missingKey).view);
  await editor.ask('configurationDone');
  expect(editor.stopped.reason).toBe('exception');
  expect(missingKey.split('\n')[(await editor.frame()).line - 1]).toContain('n = n + seen');
  expect(await editor.variables('Message')).toEqual({ n: '2' });
});
