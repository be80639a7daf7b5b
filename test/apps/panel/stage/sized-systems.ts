// Systems of any size for the pictures of members, spreads and calls.

import type { Dice } from '../../../systems/dice.ts';

export interface Sized {
  readonly text: string;
  /** By the name of a node. */
  readonly stakes?: ReadonlyMap<string, number>;
}

const drawName = (dice: Dice, stem: string) => `${stem}_${dice.pick(['a', 'eu', 'of_the_northern_datacenter', 'W'.repeat(40)])}`;

const drawZones = (dice: Dice, count: number) => dice.times(1, Math.min(count, dice.pick([2, 5, 30])), (at) => drawName(dice, `z${at}`));

export function drawValidators(dice: Dice, count: number): Sized {
  const group = drawName(dice, 'val');
  const zones = drawZones(dice, count);
  const skew = dice.pick([0, 0.6, 1.2]);
  const stakes = Array.from({ length: count }, (_, at) => Math.ceil(100_000 / (at + 1) ** skew));
  const fault = dice.pick([
    `outage ${Math.ceil(zones.length / 2)} of [${zones}]`,
    `crash ${Math.ceil(count / 2)} of ${group}`,
    'partition',
  ]);
  const action = dice.pick([`outage(${zones[0]})`, `isolate(${group}[0])`, `byzantine(${group}[0], equivocate)`]);
  const scenario = `scenario S (duration: 12s, seeds: 1) { at 3s ${action}  expect success(Submit) >= 99% }`;
  return {
    stakes: new Map(stakes.map((stake, at) => [`${group}[${at}]`, stake])),
    text: `import Tendermint from "dsys/consensus/tendermint"
system Chain {
  zone ${zones}
  node ${group}[${count}] in [${zones}] (stake: [${stakes}])
  node my_wallet[${dice.between(1, 6)}] in [${zones}]
  timing partially_synchronous(delay: 200ms, gst: 0s)
  faults F { ${fault} }
  run Tendermint on ${group}
  workload pay on my_wallet { call Submit(command: unique) to any(${group}) with (rate: 1/s, timeout: 2s) }
  ${count <= 13 ? scenario : ''}
}`,
  };
}

export function drawGossip(dice: Dice, count: number): Sized {
  const group = drawName(dice, 'peer');
  const zones = drawZones(dice, count);
  const links = count > 4 ? `random(${group}, degree: 4)` : `mesh(${group})`;
  const fault = count > 2 && dice.chance(50) ? `at 0s ${dice.pick(['crash', 'isolate'])}(${group}[1])` : '';
  const goal = dice.pick([`max(time_to_reach(Heard, ${dice.pick([50, 95])}%)) <= ${dice.pick([5, 60, 900])}ms`, 'reach(Heard) >= 100%']);
  return {
    text: `import Flooding from "dsys/broadcast/flooding"
system Gossip {
  zone ${zones}
  node ${group}[${count}] in [${zones}]
  ${count > 1 ? `link ${links} with (latency: uniform(5ms, 30ms))` : ''}
  run Flooding(ttl: 30) on ${group}
  scenario S (duration: 2s, seeds: 1) { ${fault}  at 100ms call Flood() from ${group}[0] to ${group}[0]  expect ${goal} }
}`,
  };
}

export function drawCalls(dice: Dice, count: number): Sized {
  const group = drawName(dice, 'web');
  const service = drawName(dice, 'Shop');
  const zones = drawZones(dice, count);
  const goal = dice.pick([`success(${service}) >= 100%`, `p99(latency(${service})) <= ${dice.pick([1, 500])}ms`]);
  return {
    text: `system Site {
  zone ${zones}
  node ${group}[${count}] in [${zones}] (capacity: 200/s)
  node my_phone[${zones.length}] in [${zones}]
  faults F { outage 1 of [${zones}] }
  service ${service} { needs serving(${group}) }
  workload visits on my_phone { call ${service} with (rate: 5/s, timeout: 500ms) }
  scenario S (duration: 10s, seeds: 1) { at 3s ${dice.pick(['outage', 'isolate'])}(${zones[0]}, for: 4s)  expect ${goal} }
}`,
  };
}
