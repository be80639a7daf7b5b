import type { DebugProtocol } from '@vscode/debugprotocol';
import * as vscode from 'vscode';
import { requests } from '../../output/editor-api/messages.ts';
import type { RunView } from '../../output/editor-api/view-model.ts';
import { DebugSession } from '../debugger/debug-session.ts';
import { matchesLaunch } from '../debugger/launch.ts';
import { fileOf } from './active-file.ts';
import type { Watch } from './current-results.ts';
import type { RunChoice } from './run.ts';
import type { RunPanel } from './run-panel.ts';
import type { Server } from './server.ts';

const debugType = 'dsys';

/** Steps through a run in the editor's debugger, with the panel beside it. */
export function registerDebugger(server: Server, panel: RunPanel): vscode.Disposable {
  panel.onDebug = ({ uri, system, scenario, seed, variant, schedule, lines }, timeMs, node) => {
    const file = vscode.Uri.parse(uri);
    const configuration = { ...configurationFor(file), system, scenario, seed, variant, schedule, lines, startAt: { timeMs, node } };
    // The debugger opens code in the active group, which would otherwise be the panel's.
    const editor = vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri);
    const focused = vscode.window.showTextDocument(file, { viewColumn: editor?.viewColumn ?? vscode.ViewColumn.One });
    void focused.then(() => vscode.debug.startDebugging(undefined, configuration));
  };
  return vscode.Disposable.from(
    vscode.commands.registerCommand('dsys.debug', (file?: unknown, choice?: RunChoice) => {
      const uri = fileOf(file);
      return uri && vscode.debug.startDebugging(undefined, { ...configurationFor(uri), ...choice });
    }),
    vscode.debug.registerDebugConfigurationProvider(debugType, {
      // Without a launch.json the configuration is empty.
      resolveDebugConfiguration(_folder, given) {
        const uri = fileOf(undefined);
        return given.type ? given : uri && configurationFor(uri);
      },
    }),
    vscode.debug.registerDebugAdapterDescriptorFactory(debugType, {
      async createDebugAdapterDescriptor({ configuration }) {
        const run = await runOf(server, panel, configuration);
        if (!run) throw new Error('There is no run to step through.');
        return new vscode.DebugAdapterInlineImplementation(new Adapter(run, server, panel));
      },
    }),
  );
}

function configurationFor(uri: vscode.Uri): vscode.DebugConfiguration {
  return { type: debugType, request: 'launch', name: 'Step through a simulation', program: uri.toString() };
}

/** The panel's run if it is current and matches the launch configuration, and otherwise a new run. It has all its details. */
async function runOf(server: Server, panel: RunPanel, configuration: vscode.DebugConfiguration): Promise<RunView | undefined> {
  const { program, system, scenario, seed, variant, schedule, lines } = configuration;
  const uri = uriOf(String(program));
  const isOfFile = panel.shownRun?.uri === uri.toString();
  const shown = isOfFile && panel.run && matchesLaunch(panel.run, { system, scenario, seed }) ? panel.run : undefined;
  // A server that has restarted no longer has the details.
  const kept = shown && (await server.results.isCurrent(shown.basis)) && (await panel.complete(shown, 'everything').catch(() => undefined));
  if (kept) return kept;
  const choice: RunChoice = { system, scenario, seed, variant, schedule, lines, shrinks: false };
  const run = await vscode.commands.executeCommand<RunView | undefined>('dsys.run', uri, choice);
  return run && panel.complete(run, 'everything');
}

function uriOf(path: string): vscode.Uri {
  return /^[\w-]{2,}:/.test(path) ? vscode.Uri.parse(path) : vscode.Uri.file(path);
}

/** Connects the editor's debugger to a `DebugSession`. */
class Adapter implements vscode.DebugAdapter {
  private readonly sent = new vscode.EventEmitter<vscode.DebugProtocolMessage>();
  readonly onDidSendMessage = this.sent.event;
  private readonly session: DebugSession;
  private readonly watch: Watch | undefined;

  constructor(run: RunView, server: Server, panel: RunPanel) {
    this.session = new DebugSession(run, {
      send: (message) => this.sent.fire(message as vscode.DebugProtocolMessage),
      moved: (timeMs, node, message) => panel.follow(run, timeMs, node, message),
      uriOf: (path) => uriOf(path).toString(),
      pathOf: (uri) => (uri.startsWith('file:') ? vscode.Uri.parse(uri).fsPath : uri),
      evaluate: (params) => server.request(requests.evaluate, params),
    });
    this.watch = run.basis && server.results.watch(run.basis, (isCurrent) => isCurrent || this.warn());
  }

  private warn(): void {
    const output = 'The file has changed since this run, so its lines may not fit. Restart to debug the new text.\n';
    this.sent.fire({ seq: 0, type: 'event', event: 'output', body: { category: 'important', output } } satisfies DebugProtocol.OutputEvent);
  }

  handleMessage(message: vscode.DebugProtocolMessage): void {
    void this.session.handle(message as DebugProtocol.ProtocolMessage);
  }

  dispose(): void {
    this.watch?.dispose();
    this.sent.dispose();
  }
}
