import type { Finding } from '../../../findings/finding.ts';
import { hasLastingLoad } from '../../facts/load.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { beyondPeak } from './beyond-peak.ts';
import { overloads } from './overload.ts';

/** DS36xx: whether nodes and links can carry the workloads, and whether more members increase throughput. */
export function capacityFindings(checked: SystemUnderCheck): Finding[] {
  return [...beyondPeak(checked), ...(hasLastingLoad(checked.system) ? overloads(checked) : [])];
}
