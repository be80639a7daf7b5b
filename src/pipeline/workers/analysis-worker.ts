import { serveThread } from '#threads';
import type { DesignRequest } from '../../analysis/design/request.ts';
import type { Fix, Severities } from '../../findings/finding.ts';
import type { UnusedValues } from '../../findings/ignored-value.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { Value } from '../../language/model/values.ts';
import type { CheckedSystem, CheckReport, DeploymentCard, GrowingCard } from '../api.ts';
import { deploymentCards } from '../cards.ts';
import { type CheckOptions, checkSystem, rememberOneAnalysis } from '../check.ts';
import { type DesignAnswer, designFor, quorumFix } from '../design.ts';
import { openLazily, type WorkspaceSnapshot } from '../edited-copies.ts';
import { type MappedOverview, mappedOverviewOfCode } from '../mapped-overview.ts';
import { advisedOverview, type SystemOverview } from '../overview.ts';
import { overviewsOf, type ServiceOverview } from '../services.ts';
import type { StepThroughView } from '../step-view.ts';
import { findUnusedValues } from '../unused/unused-values.ts';
import { requireWorkerTool } from './tools.ts';

/** A request to the analysis worker. */
export interface AnalysisRequest {
  /**
   * - `check`: the system's findings.
   * - `unused`: the values that no verdict depends on.
   * - `cards`: a card for each deployment under each fault model.
   * - `overview`: the overview of the whole system.
   * - `services`: the overview of each service.
   * - `view`: the overview of the system with its what-if map.
   * - `explored`: a card with the results of the system's explorations.
   * - `stand`: the state after stepping through an exploration along `path`.
   * - `design`: the best quorum systems for a design request.
   * - `better`: a quick fix that replaces the file's quorums with better ones.
   */
  readonly kind: 'check' | 'unused' | 'cards' | 'overview' | 'services' | 'explored' | 'stand' | 'design' | 'better' | 'view';
  /** The system, which must be free of language errors. */
  readonly code: SystemCode;
  /** The files in which its fixes are tried. */
  readonly files?: WorkspaceSnapshot;
  readonly constants?: Readonly<Record<string, Value>>;
  /** The factor by which the work limits of searches are multiplied. */
  readonly effort: number;
  /** For `unused`: whether only the values that fail `--strict` matter. */
  readonly isForGaps?: boolean;
  /** For `check`: as in `CheckOptions`. */
  readonly isFixRequested?: boolean;
  /** Restricts the cards to deployments of this protocol. */
  readonly protocol?: string;
  /** For `overview` and `view`: the findings of the whole file, after comments and `dsys.json` have been applied. */
  readonly report?: Omit<CheckReport, 'systems'>;
  /** For `services`: the most failures in a cut set. */
  readonly cutSetSize?: number;
  /** For `services`: how many get an overview, if not all. */
  readonly mostOverviews?: number | undefined;
  /** Whether to report partial cards while they are being computed, or the verdict of a `view` before the rest. */
  readonly growing?: boolean;
  /** For `stand`: the exploration, and the keys of the steps that were taken. */
  readonly exploration?: string;
  readonly path?: readonly string[];
  /** As in `StepsParams`. */
  readonly stopsBefore?: boolean | undefined;
  /** For `view` without a `report`: the text of the file, whose comments can accept findings, and the severities from `dsys.json`. */
  readonly text?: string;
  readonly severities?: Severities | undefined;
  /** For `design`: the requirements that the quorums must meet. */
  readonly wish?: DesignRequest;
}

export type ThoroughCheck = Omit<CheckedSystem, 'code' | 'system' | 'runnable'>;

/** The result of a request. Only the field for the requested kind is set. */
export interface AnalysisResult {
  readonly check: ThoroughCheck | null;
  readonly unused: UnusedValues | null;
  readonly overview: SystemOverview | null;
  readonly overviews: readonly ServiceOverview[] | null;
  readonly standing: StepThroughView | null;
  readonly design: DesignAnswer | null;
  readonly fix: Fix | null;
  readonly view: MappedOverview | null;
}

const nothing: AnalysisResult = {
  check: null,
  unused: null,
  overview: null,
  overviews: null,
  standing: null,
  design: null,
  fix: null,
  view: null,
};

export interface WorkerQuestion {
  readonly id: number;
  readonly request: AnalysisRequest;
}

/** The worker's messages for a request: any number of cards, followed by one `done` or `bug`. */
export type WorkerAnswer =
  | { readonly id: number; readonly kind: 'card'; readonly card: DeploymentCard }
  | { readonly id: number; readonly kind: 'growing'; readonly card: GrowingCard }
  | { readonly id: number; readonly kind: 'verdict'; readonly view: MappedOverview }
  | ({ readonly id: number; readonly kind: 'done' } & AnalysisResult)
  | { readonly id: number; readonly kind: 'bug'; readonly message: string; readonly stack: string };

rememberOneAnalysis();

serveThread<null, WorkerQuestion, WorkerAnswer>(({ post: answer }) => ({ id, request }) => {
  try {
    answer({ id, kind: 'done', ...nothing, ...perform({ id, request }, answer) });
  } catch (error) {
    const failure = error instanceof Error ? error : new Error(String(error));
    answer({ id, kind: 'bug', message: failure.message, stack: failure.stack ?? '' });
  }
});

type Card = CheckedSystem['cards'][number];

/** Sending a card would compute its `numbers`, which can take minutes in a large network. Only JSON reports read them. */
function withoutNumbers(card: Card): Card {
  const { deployment, protocol, faultModel, requirements, survives, outcomes, hasOpenDependencies, summary, isFragile } = card;
  return { deployment, protocol, faultModel, requirements, survives, outcomes, hasOpenDependencies, summary, isFragile, numbers: {} };
}

/** Performs a request. Cards aren't part of the result, but are sent one by one. */
function perform({ id, request }: WorkerQuestion, answer: (message: WorkerAnswer) => void): Partial<AnalysisResult> {
  const { kind, code, constants, effort, protocol, isFixRequested, files } = request;
  const options: CheckOptions = { constants, effort, getWorkspace: files && openLazily(files) };
  if (kind === 'check') {
    const { code: _code, system: _system, runnable: _runnable, ...check } = checkSystem(code, { ...options, isFixRequested });
    return { check: { ...check, cards: check.cards.map(withoutNumbers) } };
  }
  if (kind === 'unused') return { unused: findUnusedValues(code, { constants, effort }, request.isForGaps) };
  if (kind === 'overview' && request.report) {
    const checked = checkSystem(code, options);
    return { overview: advisedOverview({ ...request.report, systems: [checked] }, checked, options) };
  }
  if (kind === 'services') return { overviews: overviewsOf(code, options, request.cutSetSize ?? 2, request.mostOverviews) };
  if (kind === 'view') {
    const { report, text = '', severities, growing } = request;
    const onVerdict = growing ? (view: MappedOverview): void => answer({ id, kind: 'verdict', view }) : undefined;
    return { view: mappedOverviewOfCode(code, report ?? text, { ...options, severities }, onVerdict) };
  }
  if (kind === 'stand')
    return { standing: requireWorkerTool().stepViewOf(code, request.exploration ?? '', request.path ?? [], request.stopsBefore) };
  if (kind === 'design' && request.wish) return { design: designFor(code, request.wish, { constants, effort }) };
  if (kind === 'better') return { fix: quorumFix(code) };
  const card = kind === 'explored' && requireWorkerTool().exploredCard(code, constants);
  const onGrowth = request.growing ? (growing: GrowingCard) => answer({ id, kind: 'growing', card: growing }) : undefined;
  const cards = kind === 'cards' ? deploymentCards(code, { constants, effort, protocol, onGrowth }) : card ? [card] : [];
  for (const each of cards) answer({ id, kind: 'card', card: each });
  return {};
}
