import { addSubjects, type GapId } from '../../findings/gap-names.ts';
import type { Caveat } from '../../findings/statement.ts';
import type { Deployment } from '../../language/model/system.ts';

/** How a check says what its findings don't cover. `Result` in src/findings/statement.ts explains how to word it. */
export interface CaveatReporter {
  /** The deployment becomes the first subject of the gap. */
  readonly notChecked: (gap: GapId, text: string, deployment?: Deployment) => void;
  readonly assumed: (text: string, deployment?: Deployment) => void;
  /** For an assumption that is specific to this file and could change the verdict, so that every report shows it. */
  readonly assumedHere: (text: string, deployment?: Deployment) => void;
}

/** A reporter that appends to the given list. */
export function reportingTo(caveats: Caveat[]): CaveatReporter {
  return {
    notChecked: (id, text, deployment) => {
      const gap = deployment ? addSubjects(id, [deployment.called]) : id;
      caveats.push({ kind: 'not-checked', gap, text, deployment: deployment?.index ?? null });
    },
    assumedHere: (text, deployment) => {
      caveats.push({ kind: 'assumed', text, deployment: deployment?.index ?? null, isSpecific: true });
    },
    assumed: (text, deployment) => {
      caveats.push({ kind: 'assumed', text, deployment: deployment?.index ?? null });
    },
  };
}
