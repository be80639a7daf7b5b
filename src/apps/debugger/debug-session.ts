// A Debug Adapter Protocol server that replays a finished run. Each node is a thread, and each handler invocation is a
// step, which can be taken forwards or backwards.

import type { DebugProtocol } from '@vscode/debugprotocol';
import { formatMoment } from '../../base/units.ts';
import { joinParts } from '../../findings/words/violations.ts';
import { type Evaluated, type EvaluateParams, runKey } from '../../output/editor-api/messages.ts';
import type { RunView } from '../../output/editor-api/view-model.ts';
import { type Breakpoint, Replay, type Stop, type Values } from './replay.ts';
import { inside, partsOf } from './shown-value.ts';

/** The services that the editor provides to a debug session. */
export interface DebugHost {
  readonly send: (message: DebugProtocol.Response | DebugProtocol.Event) => void;
  /** Called when the session has moved to another step. */
  readonly moved: (timeMs: number, node: number, message: number) => void;
  /** Convert between the debugger's paths and URIs. */
  readonly uriOf: (path: string) => string;
  readonly pathOf: (uri: string) => string;
  /** Asks the language server, so that the extension needs no copy of the language. */
  readonly evaluate: (params: EvaluateParams) => Promise<readonly Evaluated[]>;
}

/** The body of a response, or undefined if it has none. */
type Body = object | Promise<object> | undefined;

/** The scopes of a stack frame. A variables reference encodes the node and the index of the scope. */
const scopes = ['Message', 'Before this handler', 'Changed by it'] as const;

export class DebugSession {
  private seq = 0;
  private answered: Promise<void> = Promise.resolve();
  private readonly replay: Replay;
  /** The values that can be expanded, indexed by their variables reference minus `firstOpened`. */
  private readonly opened: string[] = [];
  private readonly firstOpened: number;
  /** How the client numbers lines and columns and names files, as its `initialize` request says. */
  private client = { firstLine: 1, firstColumn: 1, usesUris: false };

  private lastStop: Stop | null = null;

  /** Where the user asked the panel to begin. */
  private startAt: { readonly timeMs: number; readonly node: number } | undefined;

  constructor(
    private readonly run: RunView,
    private readonly host: DebugHost,
  ) {
    this.replay = new Replay(run);
    this.firstOpened = (run.topology.nodes.length + 1) * scopes.length;
  }

  /** Requests are answered in order, although some wait for the language server. */
  handle(message: DebugProtocol.ProtocolMessage): Promise<void> {
    this.answered = this.answered.then(() => this.answer(message));
    return this.answered;
  }

  private async answer(message: DebugProtocol.ProtocolMessage): Promise<void> {
    if (message.type !== 'request') return;
    const { seq, command, arguments: given = {} } = message as DebugProtocol.Request;
    const answer = { seq: this.next(), type: 'response', request_seq: seq, command };
    const action = this.actions[command];
    if (!action) {
      this.host.send({ ...answer, success: false, message: `${command} isn't supported` });
      return;
    }
    try {
      const [body, after] = action(given);
      this.host.send({ ...answer, success: true, ...(body ? { body: await body } : {}) });
      await after?.();
    } catch (error) {
      this.host.send({ ...answer, success: false, message: (error as Error).message });
    }
  }

  /** The request handlers. Each returns the response body and an optional action to run after the response is sent. */
  private readonly actions: Readonly<Record<string, (given: DebugProtocol.Request['arguments']) => readonly [Body, (() => unknown)?]>> = {
    initialize: (given) => [this.initialize(given), () => this.event('initialized')],
    launch: ({ startAt }) => {
      this.startAt = startAt as DebugSession['startAt'];
      return [undefined];
    },
    setBreakpoints: (given) => [{ breakpoints: this.setBreakpoints(given) }],
    setExceptionBreakpoints: () => [{ breakpoints: [] }],
    configurationDone: () => [undefined, () => this.begin()],
    threads: () => [{ threads: this.run.topology.nodes.map(({ name }, node) => ({ id: node + 1, name })) }],
    stackTrace: ({ threadId }) => [this.stack(Number(threadId) - 1)],
    scopes: ({ frameId }) => [{ scopes: this.scopesOf(Number(frameId)) }],
    variables: ({ variablesReference }) => [{ variables: this.variables(Number(variablesReference)) }],
    evaluate: ({ expression, frameId }) => [this.evaluated(String(expression), frameId)],
    continue: () => [{ allThreadsContinued: true }, () => this.goOn(1)],
    reverseContinue: () => [undefined, () => this.goOn(-1)],
    next: () => [undefined, () => this.move(() => this.replay.step(1))],
    stepBack: () => [undefined, () => this.move(() => this.replay.step(-1))],
    stepIn: () => [undefined, () => this.move(() => this.replay.into())],
    stepOut: () => [undefined, () => this.move(() => this.replay.out())],
    pause: () => [undefined, () => this.stopped('pause')],
    disconnect: () => [undefined],
  };

  private initialize({ linesStartAt1, columnsStartAt1, pathFormat }: DebugProtocol.InitializeRequestArguments): DebugProtocol.Capabilities {
    this.client = {
      firstLine: linesStartAt1 === false ? 0 : 1,
      firstColumn: columnsStartAt1 === false ? 0 : 1,
      usesUris: pathFormat === 'uri',
    };
    return {
      supportsConfigurationDoneRequest: true,
      supportsConditionalBreakpoints: true,
      supportsStepBack: true,
      supportsEvaluateForHovers: true,
    };
  }

  private next(): number {
    this.seq += 1;
    return this.seq;
  }

  private event(event: string, body?: object): void {
    this.host.send({ seq: this.next(), type: 'event', event, ...(body ? { body } : {}) });
  }

  private setBreakpoints({ source, breakpoints: wanted = [] }: DebugProtocol.SetBreakpointsArguments): DebugProtocol.Breakpoint[] {
    const { client, host } = this;
    const path = String(source.path);
    // A file has several spellings as a URI. Converting it to a path and back gives the one that the run uses.
    const uri = host.uriOf(client.usesUris ? host.pathOf(path) : path);
    const set = wanted.map(({ line, condition = '' }): Breakpoint => ({ uri, line: line - client.firstLine, condition }));
    return this.replay
      .setBreakpoints(uri, set)
      .map((line, at) =>
        line === undefined
          ? { verified: false, line: (wanted[at] as DebugProtocol.SourceBreakpoint).line, message: 'No handler of this run is here.' }
          : { verified: true, line: line + client.firstLine },
      );
  }

  /** Stops at the first breakpoint. If none is hit, it stops at the step that breaks a property or fails, or else at the start. */
  private async begin(): Promise<void> {
    const { cause, breach, problem, problemPlace, steps } = this.run;
    const { startAt } = this;
    if (startAt) {
      const latest = steps.node.findLastIndex((node, step) => node === startAt.node && (steps.timeMs[step] as number) <= startAt.timeMs);
      this.replay.at = Math.max(0, latest);
      this.stopped('entry');
      return;
    }
    this.replay.at = -1;
    if (await this.toBreakpoint(1)) {
      this.stopped('breakpoint');
      return;
    }
    const step = Math.max(0, Math.min(breach?.step ?? 0, this.replay.length - 1));
    this.replay.at = step;
    if (!breach) {
      this.stopped('entry');
      return;
    }
    const isCutShort = step < breach.step;
    if (breach.error && problemPlace && !isCutShort) this.lastStop = { step, place: problemPlace };
    const text = cause ? joinParts(cause.sentence) : (problem ?? '');
    this.stopped('exception', isCutShort ? `${text} That comes after this step, which is the last that the debugger has.` : text);
  }

  private async goOn(direction: 1 | -1): Promise<void> {
    const isFound = await this.toBreakpoint(direction);
    this.stopped(isFound ? 'breakpoint' : 'entry', isFound ? undefined : direction === 1 ? 'End of the run' : 'Start of the run');
  }

  private move(go: () => void): void {
    go();
    this.stopped('step');
  }

  private stopped(reason: string, text?: string): void {
    const { replay } = this;
    this.opened.length = 0;
    const { steps } = this.run;
    this.host.moved(steps.timeMs[replay.at] ?? 0, replay.node(), steps.message[replay.at] ?? -1);
    this.event('stopped', { reason, threadId: replay.node() + 1, allThreadsStopped: true, ...(text ? { description: text, text } : {}) });
  }

  /** Each node has a single stack frame: the handler that is running, or else its most recent one. */
  private stack(node: number): DebugProtocol.StackTraceResponse['body'] {
    const { client, replay, run } = this;
    const step = replay.node() === node ? replay.at : run.steps.node.findLastIndex((other, at) => other === node && at < replay.at);
    const handler = step < 0 ? undefined : replay.handler(step);
    const name = handler ? `on ${handler.isTimer ? 'timeout ' : ''}${handler.name}` : 'nothing yet';
    const moment = formatMoment((run.steps.timeMs[step] ?? 0) * 1e6);
    const code = (this.lastStop?.step === step && this.lastStop.place) || handler?.place;
    const place = code && {
      source: {
        name: code.uri.slice(code.uri.lastIndexOf('/') + 1),
        path: client.usesUris ? code.uri : this.host.pathOf(code.uri),
      },
      line: code.line + client.firstLine,
      column: code.character + client.firstColumn,
    };
    const frame = { id: node + 1, name: step < 0 ? name : `${name} at ${moment}`, line: 0, column: 0, ...place };
    return { stackFrames: [frame], totalFrames: 1 };
  }

  private scopesOf(frame: number): DebugProtocol.Scope[] {
    const isActing = frame - 1 === this.replay.node();
    // An idle node has only its state to show.
    return scopes.flatMap((name, at) => {
      if (!isActing && at !== 1) return [];
      // The editor opens only the first scope, so that one must not be empty.
      if (at === 0 && this.replay.content() === '') return [];
      return [{ name: isActing ? name : 'State', variablesReference: frame * scopes.length + at, expensive: false }];
    });
  }

  private variables(reference: number): DebugProtocol.Variable[] {
    if (reference >= this.firstOpened) {
      const value = this.opened[reference - this.firstOpened] ?? '';
      return partsOf(inside(value) ?? '').map((part, at) => {
        const [, name, text] = /^([^:"([{]+): (.*)$/su.exec(part) ?? [];
        return this.variable(name ?? String(at), text ?? part);
      });
    }
    const node = Math.floor(reference / scopes.length) - 1;
    const values = this.valuesOf(node, reference % scopes.length);
    return [...values].map(([name, value]) => this.variable(name, value));
  }

  private valuesOf(node: number, scope: number): Values {
    const { replay } = this;
    if (scope === 0) return new Map(partsOf(replay.content()).map((part) => part.split(/: (.*)/s, 2) as [string, string]));
    const before = replay.state(node);
    if (scope === 1) return before;
    return new Map([...replay.state(node, true)].filter(([name, value]) => before.get(name) !== value));
  }

  private variable(name: string, value: string): DebugProtocol.Variable {
    const holdsParts = partsOf(inside(value) ?? '').length > 0;
    const variablesReference = holdsParts ? this.firstOpened + this.opened.push(value) - 1 : 0;
    return { name, value, variablesReference };
  }

  /** Evaluates a watch expression on the node of the selected frame. */
  private async evaluated(expression: string, frame: number | undefined): Promise<DebugProtocol.EvaluateResponse['body']> {
    const node = frame === undefined ? {} : { node: frame - 1 };
    const [result] = await this.host.evaluate({ run: runKey(this.run), expression, isCondition: false, steps: [this.replay.at], ...node });
    if (!result || 'error' in result) throw new Error(result?.error);
    const { value, variablesReference } = this.variable('', result.value);
    return { result: value, variablesReference };
  }

  private async toBreakpoint(direction: 1 | -1): Promise<boolean> {
    const stop = await this.replay.toBreakpoint(direction, async (expression, steps) => {
      const results = await this.host
        .evaluate({ run: runKey(this.run), expression, isCondition: true, steps })
        .catch((error: Error): Evaluated[] => [{ error: error.message }]);
      const at = results.findIndex((result) => 'error' in result || result.value === 'true');
      const [result, step] = [results[at], steps[at]];
      if (!result || step === undefined) return null;
      return 'error' in result ? { step, warning: `Can't judge \`${expression}\`: ${result.error}` } : { step };
    });
    this.lastStop = stop;
    if (stop?.warning) this.event('output', { category: 'stderr', output: `${stop.warning}\n` });
    return stop !== null;
  }
}
