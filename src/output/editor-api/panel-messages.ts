// The messages between the extension and the panel. Both sides check `version`: after an update of the extension a panel
// that was left open may still run the old script.

import type { Fix } from '../../findings/finding.ts';
import type { ReplayFault } from '../../findings/replay.ts';
import type { ComparisonView } from './comparison-view.ts';
import type { FailureScenarioParams } from './messages.ts';
import type { ProofView } from './proof-view.ts';
import type { DetailLevel, RunDetails } from './run-details.ts';
import type { RunningView } from './running-view.ts';
import type { ConcreteFailure, Located, SystemsView } from './system-view.ts';
import type { RunView, SourcePlace, SourceRange, StepsView } from './view-model.ts';

export const protocolVersion = 1;

/** The content that the panel is asked to show. */
export type PanelSubject =
  | { readonly kind: 'run'; readonly run: RunView }
  | { readonly kind: 'running'; readonly running: RunningView }
  /** With `isUpdate`, it replaces an earlier version of the same view, and the user's choices stay. */
  | { readonly kind: 'system'; readonly view: SystemsView; readonly isUpdate: boolean }
  | { readonly kind: 'comparison'; readonly comparison: ComparisonView }
  | { readonly kind: 'proof'; readonly proof: ProofView }
  | { readonly kind: 'steps'; readonly steps: StepsView };

/** Where the subject came from, in enough detail to recreate it after the window is reloaded. */
export interface Origin {
  readonly uri: string;
  readonly system: string;
  readonly scenario: string | undefined;
  readonly seed: number | undefined;
  /** Under `vary`, the value that is shown. */
  readonly variant?: string | undefined;
  /** Set if the seed has run with another order of messages than its scenario. */
  readonly schedule?: string | undefined;
  /** When stepping through an exploration, the steps taken so far. */
  readonly path?: readonly string[];
  /** Whether to stop before the last step of the path. */
  readonly stopsBefore?: boolean;
  /** Whether the run's scenario was written for a click in the system view, and isn't in the file. */
  readonly isUnsaved?: boolean;
  /** The lines that clicks have added to the scenario, which aren't in the file. */
  readonly lines?: readonly string[] | undefined;
  /** Whether the subject is a comparison of the system's alternatives. */
  readonly compares?: boolean;
  /** Whether the subject is the system view. */
  readonly isSystemView?: boolean;
}

/** Why the shown run may not be what the file would give now. */
export type Staleness = 'edited' | 'running';

export type ToPanel = { readonly version: typeof protocolVersion } & (
  | { readonly type: 'show'; readonly subject: PanelSubject; readonly origin: Origin }
  /** Answers `ready` if there is nothing to show, and nothing is being computed. */
  | { readonly type: 'empty' }
  /** The user has moved the cursor of the text. */
  | { readonly type: 'point'; readonly place: SourcePlace }
  /** The debugger has stopped at this point of the shown run. `message` is a row of the message table, or -1. */
  | { readonly type: 'follow'; readonly timeMs: number; readonly node: number; readonly message: number }
  /** `invalid` says why the system view can't follow the text. */
  | { readonly type: 'stale'; readonly staleness: Staleness | null; readonly invalid?: string | undefined }
  /** More of the light run with this key. */
  | { readonly type: 'details'; readonly key: string; readonly level: DetailLevel; readonly details: RunDetails }
  /** Answers `load` if that has failed. */
  | { readonly type: 'noDetails'; readonly key: string; readonly reason: string }
  /** A button for the shown run, which sends `request`. */
  | { readonly type: 'offer'; readonly title: string; readonly request: FromPanelBody }
);

/** What the user asks for in the system view, or in a run that was started there. */
export type SystemRequest =
  /** With `isRestore`, the page has been reloaded, and the request only counts if the extension has nothing else to show. */
  | { readonly type: 'showSystem'; readonly origin: Origin; readonly isRestore?: true }
  | { readonly type: 'applyFix'; readonly fix: Located<Fix> }
  /** Undoes the last edit of the file. */
  | { readonly type: 'undo' }
  | { readonly type: 'simulate'; readonly system: string; readonly failure: ConcreteFailure; readonly row: string | null }
  | { readonly type: 'showShrunk'; readonly params: FailureScenarioParams }
  /** Runs the latest replay again with one more fault. */
  | { readonly type: 'addFault'; readonly fault: ReplayFault }
  /** Saves the scenario that dsys has written, and the lines of `origin`. */
  | { readonly type: 'saveScenario'; readonly origin: Origin };

/** A message without its version, which {@link fromPanel} adds. */
export type FromPanelBody =
  | SystemRequest
  /** The panel's script has loaded and is listening. */
  | { readonly type: 'ready' }
  /** The last subject sent has been drawn. */
  | { readonly type: 'drawn'; readonly arrows: number }
  /** Reveals a source location. With `keepsFocus`, the focus stays in the panel. */
  | { readonly type: 'reveal'; readonly place: SourcePlace; readonly keepsFocus: boolean }
  /** Marks the text of what the user points at. */
  | { readonly type: 'mark'; readonly range: SourceRange | null }
  /** Reports the cursor's position, so that hovers in the editor can show the values at that time. */
  | { readonly type: 'cursor'; readonly timeMs: number; readonly node: number }
  /** Asks for more of the light run that is shown. */
  | { readonly type: 'load'; readonly level: DetailLevel }
  /** Ends the run that is going on. */
  | { readonly type: 'stop' }
  | { readonly type: 'rerun'; readonly origin: Origin }
  /** Starts the debugger at a node's latest step up to this time. */
  | { readonly type: 'debug'; readonly origin: Origin; readonly timeMs: number; readonly node: number }
  /** Requests the state that the steps of `origin.path` lead to. */
  | { readonly type: 'walk'; readonly origin: Origin }
  /** Explores from the state that the steps of `origin.path` lead to. */
  | { readonly type: 'exploreFrom'; readonly origin: Origin }
  /** Adds the path that is shown to the file, as a scenario. */
  | { readonly type: 'addScenario' }
  /** Saves an SVG picture of the panel to a file. */
  | { readonly type: 'picture'; readonly svg: string }
  /** Writes the run that is shown to a file. */
  | { readonly type: 'export' }
  /** An error in the panel's script, for the log: the panel has no console that a user would find. */
  | { readonly type: 'problem'; readonly message: string };

export type FromPanel = FromPanelBody & { readonly version: typeof protocolVersion };

export function fromPanel(body: FromPanelBody): FromPanel {
  return { version: protocolVersion, ...body };
}

/** Whether a received value is a message of this version. */
export function isMessage(value: unknown): value is { readonly version: number; readonly type: string } {
  return (
    typeof value === 'object' &&
    value !== null &&
    'version' in value &&
    value.version === protocolVersion &&
    'type' in value &&
    typeof value.type === 'string'
  );
}
