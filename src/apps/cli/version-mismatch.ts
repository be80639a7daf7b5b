import type { RunRequest } from '../../pipeline/api.ts';
import type { SimulationPool } from '../../pipeline/workers/pool.ts';
import { releaseText } from '../../stored/campaign/campaign-file.ts';
import { CampaignRecord } from '../../stored/campaign/campaign-record.ts';
import { openBlock } from '../../stored/campaign/campaign-store.ts';
import { toolVersion } from '../api/installation.ts';
import type { CampaignTarget } from './campaign-target.ts';

interface Fingerprint {
  readonly variant: string;
  readonly fails: boolean;
  readonly text: string;
}

/** If another version of dsys ran the stored seeds, repeats the first and compares its run and verdict. Returns a message if they differ. */
export async function findVersionMismatch(
  pool: SimulationPool,
  { record, tool, omitsRequests }: CampaignTarget,
  isLoadSearch: boolean,
  request: RunRequest,
): Promise<string | null> {
  if (tool === toolVersion() && !omitsRequests) return null;
  const blocks = [...record.parts.values()].flatMap((part) => part.closed());
  if (blocks.length === 0) return null;
  const seed = Math.min(...blocks.map(({ first }) => first));
  const repeated = new CampaignRecord();
  await pool.run({ ...request, seed, runs: 1 }, { record: repeated });
  const today = listFingerprints(repeated, seed, omitsRequests);
  const isRepeated = (stored: Fingerprint): boolean =>
    today.some(({ text }) => text === stored.text) || (isLoadSearch && !contradictsTrial(today, stored));
  const isSame = today.length === 0 || listFingerprints(record, seed, omitsRequests).every(isRepeated);
  return isSame ? null : `dsys ${toolVersion()} runs the seeds of dsys ${releaseText(tool)} differently`;
}

/** A new search may try other rates, and ends a trial that fails as soon as that is certain. */
function contradictsTrial(today: readonly Fingerprint[], stored: Fingerprint): boolean {
  const trial = today.find(({ variant }) => variant === stored.variant);
  return trial !== undefined && !(trial.fails && stored.fails);
}

/** The digest and verdict of a first seed in each variant. Its measured values stand in for requests that the digest omits. */
function listFingerprints({ parts }: CampaignRecord, seed: number, omitsRequests: boolean): Fingerprint[] {
  return [...parts].flatMap(([variant, part]) => {
    const blocks = part.closed().filter(({ first }) => first === seed);
    return blocks.map(openBlock).map((block) => {
      const { fails, isStuck } = block.kindAt(0);
      return { variant, fails, text: `${block.digestAt(0)} ${fails} ${isStuck} ${omitsRequests ? block.numbersAt(0) : ''}` };
    });
  });
}
