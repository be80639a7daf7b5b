import { type ServiceOverview, serviceOverviews } from '../analysis/views/datasheet/service-overview.ts';
import { expand, type Overrides } from '../language/model/expand/expand.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import { type CheckOptions, checkSystem, errorsIn, expanding } from './check.ts';

export type { ServiceOverview };

/** The overview of each service of a system, or of the `most` important ones, with the cut sets of up to `cutSetSize` failures. */
export function overviewsOf(code: SystemCode, options: CheckOptions, cutSetSize: number, most?: number): ServiceOverview[] {
  const { system, services: verdicts, findings } = checkSystem(code, options);
  if (system === null) return [];
  const overrides: Overrides = options.constants ? { constants: options.constants } : {};
  const again = expanding(code, overrides, errorsIn(expand(code, overrides).findings));
  return serviceOverviews({ code, system, verdicts, findings, expand: again, effort: options.effort ?? 1, cutSetSize, most });
}
