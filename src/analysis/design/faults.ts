import { counted, listed } from '../../base/units.ts';
import { ifDecided, type Work } from '../../base/work.ts';
import type { Budget, FaultModel, System } from '../../language/model/system.ts';
import { zoneNames } from '../../language/model/text/node-names.ts';
import { isAvailable } from '../../theory/quorums/availability.ts';
import { FaultFamily } from '../../theory/quorums/fault-sets.ts';
import type { Formula } from '../../theory/quorums/formula.ts';
import { modelOf, nodeBudget, outageBudget } from '../rules/fault-models.ts';
import { reaches } from '../rules/gaps/fault-coverage.ts';
import { DesignError, type DesignRequest } from './request.ts';

/** The faults that the quorums must survive. */
export interface ToleratedFaults {
  /** A description of the faults that can follow the word "survives". */
  readonly text: string;
  readonly survives: (formula: Formula, work: Work) => boolean;
  /** The names of the file's fault models that the request overrides, and that these quorums aren't known to survive. */
  readonly unmet: (formulas: readonly Formula[], work: Work) => string[];
}

/** The faults named in the request. The default is the file's fault models, or the loss of any one node if it has none. */
export function toleratedFaultsOf(system: System, nodes: readonly number[], { survive }: DesignRequest): ToleratedFaults {
  const zones = [...new Set(nodes.map((node) => system.nodes[node]?.zone ?? -1))].filter((zone) => zone >= 0);
  const byFile = system.faultModels.filter(({ budgets }) => budgets.some((budget) => affects(system, budget, nodes)));
  const asked = survive ?? (byFile.length > 0 ? null : { nodes: 1, zones: null });
  const parts: string[] = [];
  const models: FaultModel[] = [];
  if (asked === null) {
    models.push(...byFile);
    parts.push(listed(byFile.map(({ name }) => name)));
  }
  if (asked?.nodes) {
    models.push(modelOf(system, [nodeBudget(system, 'crash', nodes, asked.nodes)]));
    parts.push(`any ${counted(asked.nodes, 'node')} failing`);
  }
  if (asked?.zones) {
    if (zones.length === 0) throw new DesignError(`the nodes of \`${system.name}\` are in no zone`);
    models.push(modelOf(system, [outageBudget(system, zones, asked.zones)]));
    // With nested zones, name the innermost ones, because the quorums may not survive the loss of an enclosing zone.
    const isNested = zones.some((zone) => (system.zones[zone]?.parent ?? -1) >= 0);
    parts.push(`any ${isNested ? `${asked.zones} of ${listed(zoneNames(system, zones))}` : counted(asked.zones, 'zone')} failing`);
  }
  const isByzantine = ({ budgets }: FaultModel): boolean =>
    budgets.some((budget) => budget.kind === 'byzantine' && affects(system, budget, nodes));
  const byzantineModel = models.find(isByzantine);
  if (byzantineModel !== undefined) {
    throw new DesignError(
      `\`${byzantineModel.name}\` has Byzantine nodes, and these quorums are only for nodes that stop; say what to survive with --survive`,
    );
  }
  const families = models.map((model) => new FaultFamily(system, model));
  return {
    text: parts.length === 0 ? 'no failure' : parts.length === 1 ? (parts[0] as string) : `${parts.join(', or ')}, but not both at once`,
    survives: (formula, work) => families.every((family) => isAvailable(family, formula, work).verdict === 'holds'),
    unmet: (formulas, work) =>
      (asked === null ? [] : byFile)
        .filter(
          (model) =>
            isByzantine(model) ||
            !formulas.every((formula) => ifDecided(() => isAvailable(new FaultFamily(system, model), formula, work).verdict) === 'holds'),
        )
        .map(({ name }) => name),
  };
}

/** Whether a budget takes any of these nodes down. */
function affects(system: System, budget: Budget, nodes: readonly number[]): boolean {
  return 'count' in budget && budget.kind !== 'timing' && reaches(system, budget, new Set(nodes));
}
