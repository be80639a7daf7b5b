import type { Fix, WitnessRun } from '../../../findings/finding.ts';
import type { NamedFailures } from '../../../output/diagram/opening.ts';
import type { ConcreteFailure, Located, SystemView } from '../../../output/editor-api/system-view.ts';
import type { SourcePlace } from '../../../output/editor-api/view-model.ts';
import type { StageHost } from '../stage/host.ts';

/** What the surrounding page can do. The view offers only the actions that are present, and a report has none. */
export interface SystemHost {
  readonly reveal?: (place: SourcePlace) => void;
  readonly applyFix?: (fix: Located<Fix>) => void;
  /** Runs a scenario with this failure. `row` is the name of the service or deployment to watch. */
  readonly simulate?: (system: string, failure: ConcreteFailure, row: string | null) => void;
  /** Runs a scenario of the file. */
  readonly runScenario?: (uri: string, system: string, scenario: string) => void;
  /** Runs one that dsys has written. */
  readonly runWitness?: (uri: string, system: string, scenario: WitnessRun['scenario']) => void;
  readonly savePicture?: (parts: readonly Element[]) => void;
  readonly drawn?: (system: SystemView) => void;
}

/** The user's choices for one system. They are kept by name, so that they survive edits of the file. */
export interface SystemChoices {
  /** Null until the first click. The map then shows the failure of the headline. */
  failed: NamedFailures | null;
  /** The same for a network without a map. */
  damage?: ConcreteFailure | undefined;
  /** The fault model whose worst case takes the place of the headline. */
  faultModel?: string | undefined;
  /** The cell of the table of promises whose worst case does so instead. */
  cell?: ChosenCell | undefined;
  /** The title of the fix to draw. */
  fix?: string;
  drawer?: string | undefined;
  /** Each version of the view reuses this element, so that the stage keeps its picture and layout. */
  stage?: HTMLElement;
  /** The folds and lists that the user has opened or closed. */
  open: Record<string, boolean>;
}

export interface ChosenCell {
  /** As `identifyRow` names it. */
  readonly row: string;
  readonly column: number;
}

export function forgetClicks(choices: SystemChoices): void {
  choices.failed = null;
  choices.damage = undefined;
}

/** The parts of the first screen that follow the user's clicks on the stage. */
export interface Surroundings {
  readonly stage: Pick<StageHost, 'switcher' | 'links'>;
  /** @param outcome what the shown failure does. */
  readonly tell: (buttons: readonly HTMLElement[], outcome: readonly (Node | string)[]) => void;
}

export interface PageChoices {
  system: string | null;
  readonly bySystem: Map<string, SystemChoices>;
}

export function newChoices(): PageChoices {
  return { system: null, bySystem: new Map() };
}
