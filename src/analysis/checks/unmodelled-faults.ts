import { isLibraryUri } from '../../base/source.ts';
import { listed } from '../../base/units.ts';
import { gapId } from '../../findings/gap-names.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import { atomicWriteAssumption, usesSync } from '../../language/model/disk-writes.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { walkExpression } from '../../language/model/walk.ts';
import { coversUnsynced } from '../facts/lost-disks.ts';
import { isBareTopology } from '../goals/network/replays.ts';
import { reaches } from '../rules/gaps/fault-coverage.ts';
import { unplacedMembers } from '../rules/gaps/unplaced-nodes.ts';
import { survivesDiskLoss } from '../rules/gaps/wider-faults.ts';
import type { CaveatReporter } from '../scorecard/caveats.ts';
import { unplacedGap } from '../views/summary/gaps.ts';
import { spacingAssumptions } from './fault-spacing.ts';
import type { SystemCheck } from './system-check.ts';

/** Reports faults that the system describes, but that the analysis treats as less harmful than the user would expect. */
export const unmodelledFaults: SystemCheck = ({ system, engine, notChecked, assumed }) => {
  if (isBareTopology(system)) reportDeadLinks(system, notChecked);
  if (system.deployments.length === 0) return [];
  const budgets = system.faultModels.flatMap((model) => model.budgets);
  for (const { gap, text } of unplacedGap(system, unplacedMembers(system))) notChecked(gap, text);
  reportDeadLinks(system, notChecked);
  if (budgets.some((budget) => budget.kind === 'byzantine' && budget.count > 0 && budget.recovers)) {
    notChecked(
      gapId('moving-attacker'),
      'an attacker who moves from node to node, because the same nodes count as Byzantine throughout, despite `recovers`',
    );
  }
  for (const model of system.faultModels) codeCaveats(system, model, { notChecked, assumed });
  for (const deployment of system.deployments) {
    for (const text of spacingAssumptions(engine, deployment)) assumed(text, deployment);
  }
  return [];
};

function reportDeadLinks({ network, faultModels }: System, notChecked: CaveatReporter['notChecked']): void {
  const losesAll = faultModels.some(({ budgets }) => budgets.some((budget) => budget.kind === 'loss' && budget.probability >= 1));
  if (!losesAll && !network.classes.some(({ loss }) => loss >= 1)) return;
  notChecked(
    gapId('dead-links'),
    'links that lose every message, because the checks count them as working; remove the link or use `partition` or `omission`',
  );
}

/** Where protocol code behaves differently under a fault model than its author may expect. This limits runs as well as checks. */
export function codeCaveats(system: System, model: FaultModel, { notChecked, assumed }: Omit<CaveatReporter, 'assumedHere'>): void {
  for (const budget of model.budgets) {
    if (budget.kind !== 'crash' && budget.kind !== 'outage' && budget.kind !== 'byzantine') continue;
    const affected = system.deployments.filter(({ members }) => reaches(system, budget, new Set(members)));
    const protocols = affected.flatMap(({ protocol }) => system.protocols[protocol] ?? []);
    for (const protocol of protocols) {
      if (budget.kind === 'byzantine') reportHonestMembers(protocol, assumed);
      else if (budget.recovers && !(budget.loses && usesSync(protocol))) for (const text of atomicWriteAssumption(protocol)) assumed(text);
    }
    if (budget.loses !== 'unsynced') continue;
    const open = affected
      .filter((each) => !survivesDiskLoss(system, each, model))
      .flatMap(({ protocol }) => system.protocols[protocol] ?? []);
    const names = [...new Set(open.filter((protocol) => !coversUnsynced(protocol)).map(({ name, product }) => product?.name ?? name))];
    if (names.length === 0) continue;
    // If another affected protocol has unsynced writes, the fault is meant for that protocol.
    if (protocols.some(usesSync)) assumed(`the members of ${listed(names)} write to disk before they answer`);
    else if (open.some(({ product }) => product))
      notChecked(
        gapId('unsynced-writes', names),
        `the loss of unsynced writes in ${listed(names)}, whose model has none; if your servers answer first, use \`loses: all\``,
      );
    else
      notChecked(
        gapId('unsynced-writes', names),
        `the loss of unsynced writes in ${listed(names)}, whose code has no \`sync\`, so dsys assumes that every write reaches the disk at once; if your servers answer first, put \`sync\` after the answer, or use \`loses: all\``,
      );
  }
}

function reportHonestMembers(
  { name, uri, invariants, eventualities, responses, persistences }: ProtocolCode,
  assumed: CaveatReporter['assumed'],
): void {
  if (isLibraryUri(uri)) return;
  for (const { condition } of [...invariants, ...eventualities, ...responses, ...persistences]) {
    walkExpression(condition, (part) => {
      if (
        part.kind === 'method' &&
        (part.method === 'first' || part.method === 'last') &&
        part.receiver.kind === 'given' &&
        part.receiver.name === 'members'
      ) {
        assumed(`in the properties of \`${name}\`, unlike in its handlers, \`members.${part.method}\` is the ${part.method} honest member`);
      }
    });
  }
}
