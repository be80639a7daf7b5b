import type { Explanation } from '../../findings/explanation/explanation.ts';
import type { Finding } from '../../findings/finding.ts';
import { type GapId, type GapName, gapId } from '../../findings/gap-names.ts';
import type { Caveat } from '../../findings/statement.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { type CaveatReporter, reportingTo } from './caveats.ts';
import type { CheckFindings } from './check-findings.ts';
import type { Scorecard } from './scorecard.ts';

/** An item of "Not checked". The subjects with the same one share a sentence, with their names between `lead` and `rest`. */
export interface GapItem {
  readonly id: GapId;
  readonly lead: string;
  readonly rest: string;
  /** Whether more effort may close it. */
  readonly isLimit?: boolean;
}

/** The answer to an `expect` line, until a run replaces it. It has no span, so it stays valid when the text moves. */
export interface EstimatedLine {
  readonly scenario: string;
  /** Index in the expectations of the scenario. */
  readonly line: number;
  readonly verdict: 'holds' | 'fails' | 'open';
  /** For the summary. */
  readonly text: string;
  /** For an inlay hint. */
  readonly brief: string;
  /** For the overview, if the estimate is too close to the limit. */
  readonly doubt?: string;
  readonly advice?: string | undefined;
  /** For the overview, if the line limits a time and has no finding. `help` is the advice as a full sentence. */
  readonly explanation?: Explanation | undefined;
  readonly help?: string | undefined;
}

/** What the goals say about one subject, as plain data. */
export interface Remarks {
  readonly findings: Finding[];
  readonly caveats: Caveat[];
  readonly gaps: GapItem[];
  /** What holds. For a service, these are phrases to follow its name, and otherwise sentences. */
  readonly claims: string[];
  readonly estimates: EstimatedLine[];
  /** The zones whose outages leave a goal open, and those that count as never failing. All services share a sentence for each list. */
  readonly openZones: number[];
  readonly perfectZones: number[];
  leftOpen: boolean;
}

/** Where the goals of one subject write what their scores mean. */
export interface Sheet extends CaveatReporter {
  readonly card: Scorecard;
  readonly report: CheckFindings;
  readonly remarks: Remarks;
}

export function createSheet(report: CheckFindings): Sheet {
  const remarks: Remarks = {
    findings: [],
    caveats: [],
    gaps: [],
    claims: [],
    estimates: [],
    openZones: [],
    perfectZones: [],
    leftOpen: false,
  };
  return { card: report.card, report, remarks, ...reportingTo(remarks.caveats) };
}

export function gapUnder(name: GapName, model: FaultModel | null): GapId {
  return { ...gapId(name, model ? [model.name] : []), faultModels: [model?.name ?? null] };
}

export function leftToRuns(id: GapId, canRunsDecide: boolean = true): GapId {
  return canRunsDecide ? { ...id, fate: 'runs' } : id;
}
