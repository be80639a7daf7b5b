import type { Finding } from '../../findings/finding.ts';

/** Whether the finding reports a search that hit its work limit, so that more effort may decide it. */
export function isUndecided({ code }: Finding): boolean {
  return code === 'DS3090';
}
