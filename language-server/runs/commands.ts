import {
  type CancellationToken,
  type Connection,
  type ExecuteCommandParams,
  MessageType,
  type ProgressToken,
  ShowMessageNotification,
  WorkDoneProgressCreateRequest,
} from 'vscode-languageserver';
import { counted, listed } from '../../src/base/units.ts';
import type { Mark } from '../../src/findings/mark.ts';
import type { ComparisonView } from '../../src/output/editor-api/comparison-view.ts';
import type { CompareParams } from '../../src/output/editor-api/messages.ts';
import { lensCommands, type RunParams, type RunResult, type TopologyResult } from '../../src/output/editor-api/messages.ts';
import { statementLines } from '../../src/output/report/statement-lines.ts';
import { summaryOf } from '../features/summaries.ts';
import { topology } from '../features/topology.ts';
import type { Session } from './session.ts';

/** The arguments of a code lens command. */
type Given = readonly [uri: string, choice?: string | (Pick<RunParams, 'system' | 'scenario' | 'seed'> & { readonly compares?: boolean })];

const messageTypes: Readonly<Record<Mark, MessageType>> = {
  holds: MessageType.Info,
  breaks: MessageType.Error,
  'not-checked': MessageType.Warning,
};

/** Executes code lens commands for editors without our extension, and reports the result in a message. */
export class Commands {
  readonly names = Object.values(lensCommands).filter((name) => name !== lensCommands.step);
  private runs = 0;

  constructor(
    private readonly connection: Connection,
    private readonly session: Session,
    private readonly run: (params: RunParams, token: CancellationToken) => Promise<RunResult>,
    private readonly compare: (params: CompareParams, token: CancellationToken) => Promise<ComparisonView>,
    private readonly showsProgress: () => boolean,
  ) {}

  async execute(
    { command, arguments: given = [], workDoneToken: asked }: ExecuteCommandParams,
    token: CancellationToken,
  ): Promise<unknown> {
    const [uri, chosen] = given as unknown as Given;
    const choice = typeof chosen === 'string' ? { system: chosen } : chosen;
    switch (command) {
      case lensCommands.run: {
        const workDoneToken = asked ?? (await this.progress());
        const params = { uri, ...choice, ...(workDoneToken === undefined ? {} : { workDoneToken }) };
        if (choice?.compares) return this.tellComparison(await this.compare(params, token));
        const result = await this.run(params, token);
        const notChecked = (result.notChecked ?? []).map((text) => `Not checked: ${text}.`);
        const assumed = (result.explored?.assumed ?? []).map((text) => `Assumed: ${text}.`);
        this.tell([outcomeOf(result), ...notChecked, ...assumed].join('\n'), messageTypes[result.mark ?? 'holds']);
        return { passed: result.passed, seed: result.seed, digest: result.digest };
      }
      case lensCommands.showTopology: {
        const view = topology(this.session, { uri, ...choice });
        this.tell(placesOf(view));
        return view;
      }
      case lensCommands.showProblems:
        this.tell(problemsOf(this.session, uri, choice?.system));
        return null;
      default:
        return null;
    }
  }

  private tellComparison({ protocols, table, notChecked, assumed }: ComparisonView): { readonly passed: boolean } {
    const passed = protocols.every(({ result }) => result === 'holds');
    const notes = [...notChecked.map((text) => `Not checked: ${text}.`), ...assumed.map((text) => `Assumed: ${text}.`)];
    this.tell([...table.map((row) => row.join(' | ')), ...notes].join('\n'), passed ? MessageType.Info : MessageType.Warning);
    return { passed };
  }

  /** Sends a notification, because `connection.window` would wait for a reply that some editors never send. */
  private tell(message: string, type: MessageType = MessageType.Info): void {
    void this.connection.sendNotification(ShowMessageNotification.type, { type, message });
  }

  /** Creates a progress token, or returns undefined if the editor doesn't show progress. */
  private async progress(): Promise<ProgressToken | undefined> {
    if (!this.showsProgress()) return undefined;
    const token = `dsys-run-${++this.runs}`;
    return this.connection.sendRequest(WorkDoneProgressCreateRequest.type, { token }).then(
      () => token,
      () => undefined,
    );
  }
}

/** A result as text: a title with the scenario's name, followed by each expectation and property that failed. */
function outcomeOf({ scenario, mark, seeds, seed, schedule, problem, verdicts, explored }: RunResult): string {
  if (explored) return [`${scenario}: ${explored.claims[0]}`, ...explored.claims.slice(1), ...explored.growth].join('\n');
  const failed = verdicts.filter((verdict) => !verdict.passed).map(({ text, detail }) => `${text}: ${detail}`);
  const unbroken = mark === 'holds' ? 'passed with' : mark ? 'is open after' : 'ran with';
  const example = `seed ${seed}${schedule ? ` and the schedule ${schedule}` : ''}`;
  const title = mark === 'breaks' ? `${scenario} failed, for example with ${example}` : `${scenario} ${unbroken} ${counted(seeds, 'seed')}`;
  return [title, ...(problem === null ? [] : [problem]), ...failed].join('\n');
}

/** The nodes of each zone. */
function placesOf({ system, nodes, zones }: TopologyResult): string {
  const lines = [...zones.map(({ name }) => name), 'in no zone'].flatMap((name, index) => {
    const inside = nodes.filter(({ zone }) => (zone === -1 ? zones.length : zone) === index);
    return inside.length === 0 ? [] : [`${name}: ${listed(inside.map((node) => node.name))}`];
  });
  return [system, ...lines].join('\n');
}

function problemsOf(session: Session, uri: string, name: string | undefined): string {
  const systems = session.report(uri).systems.filter(({ code }) => name === undefined || code.name === name);
  const found = systems.flatMap(({ code, findings }) => [
    ...findings,
    ...[...code.scenarios, ...code.explorations].flatMap((scenario) => session.runOf(uri, code.name, scenario.name)?.findings ?? []),
  ]);
  const told = found.filter(({ severity }) => severity === 'error' || severity === 'warning').map(({ message }) => message);
  const summary = statementLines(
    systems.flatMap((checked) => summaryOf(session, uri, checked)),
    null,
  ).filter(({ kind }) => kind !== 'breaks');
  return [...(told.length === 0 ? [`no problems in ${name ?? 'this file'}`] : told), ...summary.map(({ text }) => text)].join('\n');
}
