/* Finds the edits of Terraform's source that reach a value or a module which dsys can't evaluate. */

import { inBoth, type Versions } from '../../../base/versions.ts';
import { paired, type Uncompared } from '../../../pipeline/diff/change.ts';
import { isNamedLike } from '../availability.ts';
import { canonicalJson, dig, entriesOf } from '../kubernetes/values.ts';
import type { WrittenPart } from '../terraform/source/written-parts.ts';
import { changedFields } from './fields.ts';
import { mayHarm } from './unjudged-settings.ts';

/** @param parts those of one root module. */
export function reachedGaps(parts: Versions<readonly WrittenPart[]>): Uncompared[] {
  const { pairs, deleted } = paired(parts, [({ address }) => address]);
  // The audit misses only those of which it saw no instance.
  const unseen = deleted.filter(({ unknown }) => !unknown || unknown.includes('count'));
  return [
    ...pairs.flatMap(editsOf),
    ...unseen.map(({ address, uri }) => ({ subject: `the deleted \`${address}\``, fields: [], openIn: uri })),
  ];
}

function editsOf(pair: Versions<WrittenPart>): Uncompared[] {
  const { old, now } = pair;
  const names = new Set([old, now].flatMap(({ unknown, traces }) => unknown ?? entriesOf(traces).map(([name]) => name)));
  const edited = [...names].filter((name) => canonicalJson(dig(old.traces, name)) !== canonicalJson(dig(now.traces, name)));
  const isHarmful = (name: string): boolean => {
    if (now.unknown && name !== 'for_each') return true;
    const fields = changedFields(
      inBoth(pair, ({ traces }) => dig(traces, name)),
      name,
    );
    const decides = isNamedLike('availability', name) || isNamedLike('copies', name) || isNamedLike('switches', name);
    return fields.some((field) => mayHarm(field, decides ? 'all' : 'availability'));
  };
  const subject = `\`${now.address}\`, which dsys can't evaluate`;
  const open = edited.filter(isHarmful);
  if (open.length > 0) return [{ subject, fields: open, openIn: now.uri }];
  return edited.length > 0 ? [{ subject, fields: edited }] : [];
}
