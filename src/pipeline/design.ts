import { betterQuorums, type DesignResult, designQuorums } from '../analysis/design/design.ts';
import { type Design, DesignError, type DesignRequest } from '../analysis/design/request.ts';
import { formatNumber, roundTo } from '../base/units.ts';
import type { Finding, Fix, TextEdit } from '../findings/finding.ts';
import { expand } from '../language/model/expand/expand.ts';
import type { System } from '../language/model/system.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import { quorumText } from '../language/model/text/quorum-text.ts';
import type { QuorumSystem } from '../language/model/values.ts';
import { type CheckOptions, checkSystem } from './check.ts';

/** A design, or why there is none. */
export type DesignAnswer = { readonly design: DesignedSystem } | { readonly refused: string };

export interface DesignedSystem extends Design, Replacement {}

interface Replacement {
  /** The edits that replace the file's quorums. Empty if it has none. */
  readonly edits: readonly TextEdit[];
  /** Errors that the system would have with the new quorums and doesn't have now. Then there are no edits. */
  readonly breaks: readonly string[];
}

/** The best quorums for a system without errors of the language. */
export function designFor(code: SystemCode, wish: DesignRequest, options: CheckOptions): DesignAnswer {
  const { constants, effort = 1, shouldStop } = options;
  const { system } = expand(code, constants ? { constants } : {});
  if (system === null) return { refused: `\`${code.name}\` has errors` };
  try {
    const { quorums, ...design } = designQuorums(code, system, wish, { effort, shouldStop });
    return { design: { ...design, ...replacement(code, system, design.replaces, quorums, options) } };
  } catch (error) {
    if (error instanceof DesignError) return { refused: error.message };
    throw error;
  }
}

/** A fix that replaces quorums by clearly better ones; null where there are none. */
export function quorumFix(code: SystemCode): Fix | null {
  const { system } = expand(code);
  if (system === null) return null;
  try {
    const better = betterQuorums(code, system, { effort: 2 });
    if (better === null) return null;
    const { edits } = replacement(code, system, better.replaces, better.quorums, {});
    const [reads, writes] = better.replaces;
    const title = `Replace \`${reads}\` and \`${writes}\`: the same nodes can serve ${formatNumber(roundTo(better.times, 2))}× as much`;
    return edits.length === 0
      ? null
      : { title, action: `Use quorums that serve ${formatNumber(roundTo(better.times, 2))}× as much`, edits };
  } catch (error) {
    if (error instanceof DesignError) return null;
    throw error;
  }
}

/** The edits that write the new quorums into the file, provided that a check with them finds no new errors. */
function replacement(
  code: SystemCode,
  system: System,
  replaces: Design['replaces'],
  quorums: DesignResult['quorums'],
  options: CheckOptions,
): Replacement {
  if (replaces === null || quorums === null) return { edits: [], breaks: [] };
  const better = new Map<string, QuorumSystem>([
    [replaces[0], quorums.reads],
    [replaces[1], quorums.writes],
  ]);
  const changed: SystemCode = {
    ...code,
    quorums: code.quorums.map((quorum) => {
      const value = better.get(quorum.name);
      const { type, span } = quorum.value;
      return value === undefined ? quorum : { ...quorum, value: { kind: 'literal', value, type, span } };
    }),
  };
  const errors = (of: SystemCode): Finding[] =>
    checkSystem(of, { ...options, effort: 1, fixes: false }).findings.filter(({ severity }) => severity === 'error');
  const keyOf = ({ code: finding, span }: Finding): string => `${finding}/${span.start} ${span.copy}`;
  const known = new Set(errors(code).map(keyOf));
  const breaks = errors(changed).filter((finding) => !known.has(keyOf(finding)));
  if (breaks.length > 0) return { edits: [], breaks: breaks.map(({ message }) => message) };
  const edits = code.quorums.flatMap(({ name, value }) => {
    const quorum = better.get(name);
    return quorum === undefined ? [] : [{ span: value.span, text: quorumText(quorum, system) }];
  });
  return { edits, breaks: [] };
}
