import { withEdits } from '../../findings/edits.ts';
import type { TextEdit } from '../../findings/finding.ts';
import { matchFormerOrder, oldWords } from '../../language/frontend/old-words.ts';
import { type ParsedFile, parseText } from '../../language/frontend/parser.ts';
import { spanOf } from '../../language/frontend/syntax.ts';

/** The parameters that each protocol's `formerly` line listed, by the name of the protocol. */
export type FormerOrders = Map<string, readonly string[]>;

/**
 * Replaces the keywords that today's grammar lacks, and adds the `formerly` lines to `orders`. Both words can also be names, so only
 * those that the parser rejects are replaced. One syntax error can hide the next, which takes another round.
 */
export function replaceOldKeywords(uri: string, text: string, orders: FormerOrders): ParsedFile {
  let file = parseText(uri, text);
  for (let edits = listEdits(file, orders); edits.length > 0; edits = listEdits(file, orders)) {
    file = parseText(uri, withEdits(file.text, edits));
  }
  return file;
}

function listEdits({ text, ast, findings }: ParsedFile, orders: FormerOrders): TextEdit[] {
  return findings.flatMap(({ span, fixes = [] }) => {
    const edits = fixes.flatMap((fix) => fix.edits);
    const order = matchFormerOrder(text, span.start);
    if (order?.line.length !== span.end - span.start)
      return edits.filter((edit) => edit.text === oldWords.get(text.slice(span.start, span.end)));
    const protocol = ast.declarations.findLast((each) => spanOf(each).start < span.start);
    if (protocol) orders.set(protocol.name, order.parameters);
    return edits;
  });
}
