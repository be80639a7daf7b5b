import { isPlaceholderReason } from '../../../analysis/harms/accept-lines.ts';
import { acceptedFor } from '../../../analysis/views/summary/accepted-gaps.ts';
import { acceptedInListings } from '../../../apps/api/configuration.ts';
import { UsageError } from '../../../apps/api/exit-code.ts';
import { matchedBy, type NamedItem, nameIn, writeName } from '../../../base/item-names.ts';
import { auditGapNames } from '../../../findings/gap-names.ts';
import { failsStrict, type Statement } from '../../../findings/statement.ts';
import { listingReader } from '../listings/reader.ts';
import type { InputFile } from '../reader.ts';

export interface ListingAcceptances {
  readonly statements: readonly Statement[];
  /** How to accept the first item that is left. */
  readonly hint: string | undefined;
  /** A message for each entry that is no name. An entry that merely matches nothing may be meant for another listing. */
  readonly mistakes: readonly string[];
}

const knownNames: readonly string[] = [...auditGapNames, 'risk'];

/** Applies `acceptInListings` of `dsys.json`. */
export function withListingAcceptances(all: readonly Statement[], files: readonly InputFile[]): ListingAcceptances {
  const listings = new Set(files.filter(listingReader.detects).map(({ uri }) => uri));
  const isOpen = (statement: Statement): boolean => failsStrict(statement) && listings.has(statement.span.uri);
  const items = all.filter(isOpen).map(itemOf);
  const reasons = readReasons(items);
  const left = items.filter(({ text }) => !reasons.has(text)).map((item) => JSON.stringify(writeName(item, items)));
  const unknown = listings.size === 0 ? [] : Object.keys(acceptedInListings()).filter((key) => !knownNames.includes(nameIn(key)));
  const advice = left.length === 0 ? 'remove it' : `write one of ${[...new Set(left)].join(', ')}`;
  return {
    statements: all.map((each) => (isOpen(each) ? acceptedFor(each, reasons.get(each.text)) : each)),
    hint: left[0] && `To accept an item, add it to dsys.json with your reason: "acceptInListings": { ${left[0]}: "…" }`,
    mistakes: unknown.map(
      (key) =>
        `${JSON.stringify(key)} in \`acceptInListings\` of dsys.json accepts nothing, because it isn't the name of an item; ${advice}`,
    ),
  };
}

/** The user's reasons, by the texts of the items that they accept. */
function readReasons(items: readonly NamedItem[]): Map<string, string> {
  const reasons = new Map<string, string>();
  for (const [key, reason] of Object.entries(acceptedInListings())) {
    if (reason.trim() === '' || isPlaceholderReason(reason))
      throw new UsageError(`\`acceptInListings\` in dsys.json needs your reason for accepting ${JSON.stringify(key)}`);
    const [matched, other] = matchedBy(key, items);
    if (matched && !other) reasons.set(matched.text, reason);
  }
  return reasons;
}

function itemOf({ text, gap, topic }: Statement): NamedItem {
  if (gap) return { text, gap };
  const subjects = topic ? [...topic.subjects, ...(topic.outcomes ?? [topic.name])] : [];
  return { text, gap: { name: 'risk', subjects } };
}
