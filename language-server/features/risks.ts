import { type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver';
import { acceptLines } from '../../src/analysis/harms/accept-lines.ts';
import { acceptanceOfRisk, reportedRisks, type TakenRisk } from '../../src/analysis/views/summary/risks.ts';
import { foldNames } from '../../src/base/copy-names.ts';
import { fixedSpan, type LineIndex, type Span, spanNear } from '../../src/base/source.ts';
import { enumerated, listed } from '../../src/base/units.ts';
import type { Finding, Fix } from '../../src/findings/finding.ts';
import { type OutcomeName, predicateOf } from '../../src/findings/outcomes.ts';
import { toPlainText } from '../../src/findings/words/grammar.ts';
import { textKey } from '../../src/language/model/span-key.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { toRange } from '../host/convert.ts';
import { chooseFitting, limits } from '../host/limits.ts';
import type { Session } from '../runs/session.ts';
import { acceptInCopies } from './accept-copies.ts';

/** A risk without an `accept` line. It is no finding, but it fails `--strict`. */
export interface OpenRisk {
  readonly span: Span;
  readonly diagnostic: Diagnostic;
  /** Null if the deployment has no name of its own. */
  readonly fix: Fix | null;
}

export function openRisks(session: Session, uri: string): OpenRisk[] {
  const lines = session.linesOf(uri);
  if (!lines) return [];
  return session.report(uri).systems.flatMap(({ code, system }) => {
    const open = (system ? reportedRisks(system, code.acceptances) : []).filter(
      (risk) => risk.deployment.nameSpan.uri === uri && !acceptanceOfRisk(code.acceptances, risk).isAccepted,
    );
    // The equal copies of a part share a line, and one warning.
    const keyOf = (risk: TakenRisk): TakenRisk | string =>
      risk.deployment.nameSpan.copy === undefined ? risk : `${textKey(risk.deployment.nameSpan)} ${risk.outcomes} ${risk.parts.predicate}`;
    return [...Map.groupBy(open, keyOf).values()].map((twins): OpenRisk => {
      const [risk] = twins as [TakenRisk];
      const span = fixedSpan(risk.deployment.nameSpan);
      const names = foldNames(
        code.copies,
        twins.map(({ deployment }) => deployment.called),
      );
      const headline = `${enumerated(names)} ${predicateOf(risk.outcomes)}`;
      const message = session.hasPanel()
        ? headline
        : toPlainText(twins.length > 1 ? `${risk.text} (the same for ${listed(names)})` : risk.text);
      const diagnostic = { range: toRange(span, lines), severity: DiagnosticSeverity.Warning, code: 'risk', source: 'dsys', message };
      return {
        span,
        diagnostic,
        fix: risk.deployment.span.copy === undefined ? acceptance(code, risk, lines) : acceptTwins(code, twins, lines),
      };
    });
  });
}

function listProblems({ deployment, outcomes, faultModels }: TakenRisk): Pick<Finding, 'deployment' | 'outcomes' | 'faultModel'>[] {
  return faultModels.map((name) => ({ deployment: deployment.called, outcomes, faultModel: name ?? undefined }));
}

function acceptTwins(code: SystemCode, twins: readonly TakenRisk[], lines: LineIndex): Fix | null {
  const found = acceptInCopies(code, twins.flatMap(listProblems), lines);
  return found && { title: titleAcceptance(enumerated(found.subjects), twins[0]?.outcomes ?? []), edits: [found.edit] };
}

function acceptance(code: SystemCode, risk: TakenRisk, lines: LineIndex): Fix | null {
  const { called, span } = risk.deployment;
  const accepts = acceptLines(code, listProblems(risk));
  if (accepts === null) return null;
  const { start } = span;
  const indentation = /^\s*/.exec(lines.line(lines.position(start).line))?.[0] ?? '';
  const text = accepts.map((accept) => `${accept}\n${indentation}`).join('');
  return { title: titleAcceptance(called, risk.outcomes), edits: [{ span: spanNear(span, { start, end: start }), text }] };
}

/** @param under names the fault model, if the system has others. */
export function titleAcceptance(subject: string, outcomes: readonly OutcomeName[], under: string = ''): string {
  const [named, unnamed] = [subject, 'it'].map((each) => `Accept that ${each} ${predicateOf(outcomes)}`) as [string, string];
  return chooseFitting(limits.fix, named + under, unnamed + under, named, unnamed, 'Accept this problem');
}
