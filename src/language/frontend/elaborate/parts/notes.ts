import type { AstNode } from 'langium';
import type { Span } from '../../../../base/source.ts';
import type { Finding, FindingCode } from '../../../../findings/finding.ts';
import { textKey } from '../../../model/span-key.ts';
import type { Type } from '../../../model/types.ts';
import type * as ast from '../../generated/ast.ts';
import { spanOf } from '../../syntax.ts';
import type { Declaration, FindingDetails } from '../context.ts';
import { type Entry, failed, type Meaning } from './frames.ts';

/** What writing out a system finds, besides its lines. */
export class Notes {
  readonly errors: Finding[] = [];
  /** Errors that only count if there is no other, which would be their cause. */
  readonly fallbacks: Finding[] = [];
  /** The lines with a name that failed. The elaborator's findings in them only follow from that. */
  readonly failedLines: Span[] = [];
  /** The steps of paths, and other names that the elaborator doesn't see. */
  readonly uses: { readonly span: Span; readonly target: Entry | Declaration }[] = [];
  /** The `textKey` of each name that stands for a whole path. */
  readonly madeNames: Set<string> = new Set();
  /** Expressions that no written-out line may contain, with the type that each must have. */
  readonly checks: { readonly value: ast.Expression; readonly type: Type | 'zone' }[] = [];
  private readonly reported = new Set<string>();
  private readonly checked = new Set<AstNode>();

  /** Each place gets one error, however many copies have it. */
  error(code: FindingCode, span: Span, message: string, more: FindingDetails = {}, into: Finding[] = this.errors): Meaning {
    const key = textKey(span);
    if (!this.reported.has(key)) into.push({ code, severity: 'error', span, message, ...more });
    this.reported.add(key);
    return failed;
  }

  /** Adds a check, unless an earlier copy has added one for the same text. */
  check(written: AstNode, type: Type | 'zone', write: () => ast.Expression): void {
    if (this.checked.has(written)) return;
    this.checked.add(written);
    const value = write();
    // The type checker asks where a name stands, and a new expression is in no line yet.
    if (value.$container === undefined) Object.assign(value, { $container: written.$container });
    this.checks.push({ value, type });
  }

  failLine(node: AstNode): void {
    let line = node;
    while (line.$container && !('members' in line.$container)) line = line.$container;
    this.failedLines.push(spanOf(line));
  }
}
