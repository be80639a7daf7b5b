import { compileDeployment } from '../../../src/compiler/compile.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import type { Exploration } from '../../../src/language/model/exploration.ts';
import type { System } from '../../../src/language/model/system.ts';
import type { CheckReport, RunReport } from '../../../src/pipeline/api.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import type { SavedProgress } from '../../../src/pipeline/saved-progress.ts';
import { CheckpointFile, findSaved } from '../../../src/tools/explorer/checkpoint/checkpoint-file.ts';
import { type ExplorationResult, type ExploreOptions, explore } from '../../../src/tools/explorer/explore.ts';
import { Coverage } from '../../../src/tools/explorer/output/coverage.ts';
import { stepSemanticsVersion } from '../../../src/tools/explorer/search/step-semantics.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';

const uri = 'file:///explored.dsys';

export function checked(text: string): CheckReport {
  const workspace = new Workspace({
    readText: () => undefined,
    library: nodeLibrary(new URL('../../../package.json', import.meta.url).href),
  });
  workspace.setText(uri, text);
  return checkFile(workspace, uri);
}

/** Errors that keep it from being explored: not those about requirements. */
function languageErrors({ findings }: CheckReport): CheckReport['findings'] {
  return findings.filter(({ severity, code }) => severity === 'error' && /^DS[012]0/.test(code));
}

/** What `dsys explore` gets of the first system of a text. */
export function reportOf(text: string): RunReport {
  const report = checked(text);
  const errors = languageErrors(report);
  const [system] = report.systems;
  if (!system || errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
  return runExplorations({ code: system.code, constants: {}, scenarios: [], trace: true });
}

export interface ExploredText {
  readonly system: System;
  readonly exploration: Exploration;
  readonly explored: ExplorationResult;
}

/** The first exploration of the first system. */
export function exploredText(text: string, options?: ExploreOptions): ExploredText {
  const report = checked(text);
  const errors = languageErrors(report);
  const system = report.systems[0]?.system;
  const exploration = system?.explorations[0];
  if (!system || !exploration || errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  return { system, exploration, explored: explore(system, programs, exploration, options) };
}

/** What must be the same however many workers there are. */
export function outcomeOf({
  ending,
  found,
  undecided,
  states,
  transitions,
  depth,
  maxInFlight,
  nodeStates,
  messages,
  isShortest,
  properties,
  cache,
  clock,
  limits,
  cutBy,
}: ExplorationResult) {
  const activity = new Coverage(cache, limits.timeouts !== 0);
  const idle = cache.system.deployments.map((deployment) => activity.idleHandlers(deployment).map(({ text }) => text));
  const covered = { idle, answers: activity.answers.map(({ length }) => length > 0), latest: clock?.latest, cutBy };
  const broken = found.map(({ property, detail, failure, path, time }) => ({
    what: properties[property]?.text ?? failure?.message,
    detail,
    path,
    time,
  }));
  return { ending, broken, undecided: [...undecided], states, transitions, depth, maxInFlight, nodeStates, messages, isShortest, covered };
}

/** Saves small searches too. */
export class OftenSaved extends CheckpointFile {
  override readonly minStates = 25;
  protected override sync(): void {}
}

/** What a folder holds, whichever exploration it belongs to. */
export function savedIn(folder: string): Promise<SavedProgress> {
  const origin = { tool: '0.0.0', semantics: stepSemanticsVersion(), file: '', sources: [], system: 'S', exploration: 'Q', settings: [] };
  return findSaved(folder, origin, { check: () => {} });
}

/** A lease that two workers can hold at once, which shows only in short steps. `times`: the exploration's `duration` and `step`. */
export const twoLeaders = (times: string): string => `protocol Lease {
  message Request()
  message Granted()
  role coordinator {
    var holder: Node? = none
    var until = 0ms
    on m: Request from p {
      if holder == none or holder == p or now > until { holder = p  until = now + 100ms  reply Granted() }
    }
  }
  role worker {
    var leads = false
    timer renew
    timer over
    on start { ask() }
    on timeout renew { ask() }
    on timeout over { leads = false }
    on m: Granted { leads = true  set over after 100ms }
    fun ask() { send Request() to coordinator  set renew after 50ms }
  }
  invariant OneLeader { worker.count(w => w.leads) <= 1 }
}
system S {
  node etcd
  node app[2]
  timing synchronous(delay: 10ms)
  faults Splits { partition with (for: 200ms) }
  run Lease on coordinator: etcd, worker: app
  explore Leases under Splits (${times}) { }
}`;
