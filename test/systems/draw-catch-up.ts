import type * as fc from 'fast-check';
import { type Dice, drawnBy } from './dice.ts';

export interface LateStandby {
  readonly text: string;
  /** The same system without `catch_up`, as the manual defines it. */
  readonly expanded: string;
  /** In seconds. */
  readonly promotion: number;
  readonly rto: number;
}

function draw(dice: Dice): LateStandby {
  const speed = dice.pick([1.5, 2, 5, 21]);
  const [lag, failover, rto] = [20 * dice.between(0, 6), dice.between(1, 30), dice.between(10, 150)];
  const partitions = dice.times(0, 2, () => 20 * dice.between(1, 3));
  const promotion = failover + (lag + Math.max(0, ...partitions)) / (speed - 1);
  const [inside, ...apart] = dice.chance(50) ? partitions : [undefined, ...partitions];
  const write = (figures: string): string => `system S {
  zone home, cloud
  node signer in home
  node spare in cloud
  faults HomeDown {
    outage 1 of [home]
    ${inside ? `partition with (for: ${inside}s)` : ''}
  }
  ${apart.map((length, at) => `faults Split${at} { partition with (for: ${length}s) }`).join('\n  ')}
  standby spare of signer (${figures})
  service Signing {
    needs signer
    survives HomeDown with (rto: ${rto}s)
  }
}`;
  const text = write(`lag: ${lag}s, failover: ${failover}s, catch_up: ${speed}`);
  return { text, expanded: write(`lag: 0s, failover: ${promotion}s`), promotion, rto };
}

export const lateStandbys: fc.Arbitrary<LateStandby> = drawnBy(draw);
