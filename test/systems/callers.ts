/* Gives a generated system callers in several zones, a fault that hurts only some, and lines that choose among them. */
import * as fc from 'fast-check';
import type { Design } from './design.ts';
import { isProduct } from './protocols.ts';
import { runnableTextOf } from './runnable.ts';
import { drafts } from './systems.ts';

export const visitorZones = ['east', 'west', 'south'];

/** Each workload passes a key of its own, by which a trace tells their calls apart. */
export const keys = { lax: 1_000_001, strict: 1_000_002, low: 0 };

export interface Line {
  readonly metric: 'success' | 'throughput' | 'max';
  /** An operation of the first `Vote`, or a service. */
  readonly callee: string;
  readonly workload?: string;
  readonly zone?: string;
}

const hasVote = ({ deployments }: Design) => deployments.some(({ protocol }) => protocol === 'Vote');

export const visits = fc.record({
  design: drafts.filter((design) => hasVote(design) && design.services.length > 0 && !design.deployments.some(isProduct)),
  fault: fc.constantFrom(
    'isolate(south, for: 2s)',
    'isolate(visitor[0])',
    'partition(west, nodes \\ west)',
    'pause($, for: 1s)',
    'crash($)',
  ),
  measureFrom: fc.constantFrom(0, 1, 3),
  keyword: fc.constantFrom('expect', 'requires'),
});
export type Visit = typeof visits extends fc.Arbitrary<infer Drawn> ? Drawn : never;

export const seconds = 6;

export function textWithVisitors({ design, fault, measureFrom, keyword }: Visit, lines: readonly Line[]): string {
  const { name, group } = design.deployments.find(({ protocol }) => protocol === 'Vote')!;
  const service = design.services[0]!.name;
  // Without fault models, a goal applies to the scenario.
  const plain: Design = {
    ...design,
    models: [],
    accepts: [],
    traffic: [],
    scenery: design.scenery.filter(({ text }) => !/workload|accept/.test(text)),
    services: design.services.map((each) => ({ ...each, survives: [], downtime: null, loadGoals: [] })),
  };
  const written = lines.map(({ metric, callee, workload, zone }) => {
    const qualified = callee === service ? callee : `${name}.${callee}`;
    const subject = workload === 'lax' ? `lax.${callee}` : (workload ?? qualified);
    const condition = {
      success: `success(${subject}) >= 90%`,
      throughput: `throughput(${subject}) >= 1/s`,
      max: `max(latency(${subject})) <= 1s`,
    };
    return `${zone || workload ? keyword : 'expect'} ${condition[metric]}${zone ? ` on ${zone}` : ''}`;
  });
  const timed = 'rate: 6/s, timeout: 400ms';
  const added = `
    zone ${visitorZones.join(', ')}
    node visitor[4] in [${visitorZones.join(', ')}]
    workload lax on visitor {
      call ${name}.Put(1) with (${timed})
      call ${name}.Has(${keys.lax}) with (${timed})
      call ${service} with (${timed})
    }
    workload strict on visitor[0..1] { call ${name}.Has(${keys.strict}) with (${timed}, fails: false) }
    workload low on visitor { call ${name}.Has(${keys.low}) with (${timed}, fails: false) }
    workload shoppers on visitor[1..2] { call ${service} with (${timed}) }
    ${written.filter((line) => line.startsWith('requires')).join('\n    ')}
    scenario Visit (duration: ${seconds}s, measure_from: ${measureFrom}s, seeds: 1) {
      at 2s ${fault.replace('$', group)}
      ${written.filter((line) => line.startsWith('expect')).join('\n      ')}
    }
  }`;
  return runnableTextOf(plain).replace(/\}\s*$/, () => added);
}
