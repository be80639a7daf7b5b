import { setText } from '../../base/set-text.ts';
import { durationLiteral, formatRatio } from '../../base/units.ts';
import type { ReplayFault } from '../../findings/replay.ts';

/** A repair without a stated time comes later than any goal. */
const lateRepair = '365d';

/** The action of a scenario that injects a fault. */
export function faultText(fault: ReplayFault): string {
  const lasts = fault.lasts === null ? [] : [`for: ${fault.lasts === 'unknown' ? lateRepair : durationLiteral(fault.lasts)}`];
  return `${fault.kind}(${[...argumentsOf(fault), ...lasts].join(', ')})`;
}

function argumentsOf(fault: ReplayFault): readonly string[] {
  const losing = 'loses' in fault && fault.loses !== null ? [`loses: ${fault.loses}`] : [];
  switch (fault.kind) {
    case 'outage':
      return [fault.zone, ...losing];
    case 'corrupt':
      return [fault.store];
    case 'crash':
    case 'pause':
      return [setText(fault.nodes), ...losing];
    case 'byzantine': {
      const sides = fault.deceives ? [`deceives: ${setText(fault.deceives)}`] : [];
      return [setText(fault.nodes), fault.adversary ?? (fault.attack === 'silence' ? 'silent' : 'collude'), ...sides];
    }
    case 'omission':
      return [setText(fault.nodes), ...(fault.side ? [`side: ${fault.side}`] : []), 'share: 100%'];
    case 'skew':
      return [setText(fault.nodes), `offset: ${durationLiteral(fault.amount)}`];
    case 'slow':
      return [setText(fault.nodes), `factor: ${fault.amount}`];
    case 'partition':
    case 'hold':
      return fault.sides.map(setText);
    case 'cut':
      if (fault.name) return [fault.name];
      return fault.copy === undefined ? fault.nodes : [...fault.nodes, `copy: ${fault.copy}`];
    case 'loss':
    case 'duplicate':
      return [`probability: ${formatRatio(fault.probability)}`];
  }
}
