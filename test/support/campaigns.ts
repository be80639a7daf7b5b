import type { CampaignHeader } from '../../src/stored/campaign/campaign-file.ts';
import { CampaignRecord } from '../../src/stored/campaign/campaign-record.ts';
import { CampaignWriter, openBlock, readCampaignFile } from '../../src/stored/campaign/campaign-store.ts';
import type { EncodedOutcome } from '../../src/stored/campaign/outcome-text.ts';
import { SeedBlockBuilder } from '../../src/stored/campaign/seed-block.ts';

/** What came of each seed of a campaign file or record, by variant and seed. */
export function outcomesIn(campaign: string | CampaignRecord): (EncodedOutcome & { readonly variant: string })[] {
  const record = typeof campaign === 'string' ? readCampaignFile(campaign).record : campaign;
  return [...record.parts]
    .flatMap(([variant, part]) =>
      part.closed().flatMap((stored) => {
        const block = openBlock(stored);
        return Array.from({ length: block.length }, (_, at) => ({ variant, ...block.outcomeAt(at) }));
      }),
    )
    .sort((a, b) => (a.variant === b.variant ? a.seed - b.seed : a.variant < b.variant ? -1 : 1));
}

/** Writes a campaign file with some of its outcomes, changed, as another version of dsys might have left it. */
export function editCampaign(
  path: string,
  header: Partial<CampaignHeader>,
  change: (outcome: EncodedOutcome) => EncodedOutcome | null = (outcome) => outcome,
): void {
  const before = readCampaignFile(path);
  const record = new CampaignRecord();
  for (const { variant, ...outcome } of outcomesIn(before.record)) {
    const changed = change(outcome);
    if (!changed) continue;
    const builder = new SeedBlockBuilder(changed.numbers.length);
    builder.add(changed);
    record.part(variant).add(builder.build());
  }
  const writer = CampaignWriter.create(path, { ...before.header, ...header });
  writer.save(record);
  writer.close();
}
