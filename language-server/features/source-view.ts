import { draftLink, hasWrittenLinks } from '../../src/analysis/fixes/new-links.ts';
import type { SystemOverview } from '../../src/analysis/views/overview/system-overview.ts';
import type { LineIndex } from '../../src/base/source.ts';
import { diffFix } from '../../src/findings/fix-diff.ts';
import type { System } from '../../src/language/model/system.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { groupLinksByLine, listDeclarations, type SourceView } from '../../src/output/editor-api/source-view.ts';
import { rangeIn, type SourceRange } from '../../src/output/editor-api/system-view.ts';
import { maxLinks } from '../../src/output/editor-api/topology-view.ts';

export function describeSource(code: SystemCode, system: System, overview: SystemOverview, lines: LineIndex): SourceView {
  return {
    declarations: listDeclarations(system, (span) => rangeIn(lines, span)),
    diffs: diffFixes(overview, lines),
    ...(hasWrittenLinks(code) &&
      !system.network.complete &&
      system.network.from.length <= maxLinks && {
        newLink: placeNewLink(code, system, lines),
        linkLines: findLinkLines(code, system, lines),
      }),
  };
}

/** A comment stays with its line. */
function placeNewLink(code: SystemCode, system: System, lines: LineIndex): NonNullable<SourceView['newLink']> {
  const { span, attributes } = draftLink(code, system);
  const range = rangeIn(lines, span);
  const source = lines.line(range.line);
  const character = /^\s*\/\//.test(source.slice(range.character)) ? source.length : range.character;
  return {
    span: { ...range, character, endCharacter: character },
    before: `\n${/^\s+/.exec(source)?.[0] ?? '  '}link `,
    after: attributes === '' ? '' : ` with (${attributes})`,
  };
}

/** The last `link` line stays, because all nodes would be linked without it. */
function findLinkLines(code: SystemCode, system: System, lines: LineIndex): Record<number, SourceRange> {
  if (!hasWrittenLinks({ ...code, links: code.links.slice(1) })) return {};
  const own = [...groupLinksByLine(system)].flatMap(([line, links]) => {
    const declared = code.links[line ?? -1];
    return declared?.edges.kind === 'pairs' && links.length === 1 ? [[links[0], widenToLines(rangeIn(lines, declared.span), lines)]] : [];
  });
  return Object.fromEntries(own);
}

function widenToLines(range: SourceRange, lines: LineIndex): SourceRange {
  const around = lines.line(range.line).slice(0, range.character) + lines.line(range.endLine).slice(range.endCharacter);
  return around.trim() === '' ? { ...range, character: 0, endLine: range.endLine + 1, endCharacter: 0 } : range;
}

function diffFixes({ headline, others, span }: SystemOverview, lines: LineIndex): SourceView['diffs'] {
  const fixes = [headline, ...others].flatMap(({ fix, otherFixes = [] }) => (fix ? [fix, ...otherFixes] : []));
  return Object.fromEntries(fixes.toReversed().map((fix) => [fix.title, diffFix(fix, span.uri, lines)]));
}
