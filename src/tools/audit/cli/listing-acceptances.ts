import { isPlaceholderReason } from '../../../analysis/harms/accept-lines.ts';
import { acceptedFor, normalized } from '../../../analysis/views/summary/accepted-gaps.ts';
import { acceptedInListings } from '../../../apps/api/configuration.ts';
import { UsageError } from '../../../apps/api/exit-code.ts';
import { failsStrict, type Statement } from '../../../base/statement.ts';
import { listingReader } from '../listings/reader.ts';
import type { InputFile } from '../reader.ts';

/**
 * Applies `acceptInListings` of `dsys.json`, and says how to accept the first item that is left. Only a whole sentence matches,
 * because the gaps of a listing often differ only in their explanation.
 */
export function withListingAcceptances(
  all: readonly Statement[],
  files: readonly InputFile[],
): { readonly statements: readonly Statement[]; readonly hint: string | undefined } {
  const reasons = new Map<string, string>();
  for (const [sentence, reason] of Object.entries(acceptedInListings())) {
    if (reason.trim() === '' || isPlaceholderReason(reason))
      throw new UsageError(`\`acceptInListings\` in dsys.json needs your reason for accepting ${JSON.stringify(sentence)}`);
    reasons.set(normalized(sentence), reason);
  }
  const listings = new Set(files.filter(listingReader.detects).map(({ uri }) => uri));
  const isOpen = (statement: Statement): boolean => failsStrict(statement) && listings.has(statement.span.uri);
  const statements = all.map((each) => (isOpen(each) ? acceptedFor(each, reasons.get(normalized(each.text))) : each));
  const first = statements.find(isOpen);
  return {
    statements,
    hint:
      first &&
      `To accept an item, add it to dsys.json with your reason: "acceptInListings": { ${JSON.stringify(normalized(first.text))}: "…" }`,
  };
}
