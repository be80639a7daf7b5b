/* What depends on the release that wrote a campaign. Digests are equal only within a release, so no file has the seeds of two. */

import { isLoadSearch } from '../../language/model/load-search.ts';
import type { Constants } from '../../language/model/parts.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CampaignHeader } from './campaign-file.ts';

/** The release behind the version in a stored file. The first three releases all called themselves 0.1.0. */
export function releaseText(tool: string): string {
  return tool === '0.1.0' ? '0.3 or earlier' : tool;
}

/** Up to 0.8, a later release could add seeds to a file. It kept `tool`, and flagged the rules that the seeds followed. */
export function isSameRelease(a: CampaignHeader, b: CampaignHeader): boolean {
  return a.tool === b.tool && listFlags(a).join() === listFlags(b).join();
}

/** Whether the seeds have no results for the goals of the system. Runs judge goals since 0.8, which flagged the files that have some. */
export function lacksGoals(header: CampaignHeader): boolean {
  return isUpTo08(header.tool) && !listFlags(header).includes('correctedCalls');
}

/** Up to 0.8, `--set` didn't narrow a list after `vary`, so the file has seeds for all its values. */
export function listAppliedConstants({ tool, scenario }: CampaignHeader, { scenarios }: SystemCode, constants: Constants): Constants {
  if (!isUpTo08(tool)) return constants;
  const lists = scenarios.find(({ name }) => name === scenario)?.vary.filter((line) => !isLoadSearch(line)) ?? [];
  return Object.fromEntries(Object.entries(constants).filter(([name]) => !lists.some((line) => line.name === name)));
}

export function isUpTo08(tool: string): boolean {
  return /^0\.[0-8]\./.test(tool);
}

function listFlags(header: CampaignHeader): string[] {
  const flags = Object.keys(header).filter((key) => key.startsWith('corrected') || key === 'digestsRequests');
  return flags.sort();
}
