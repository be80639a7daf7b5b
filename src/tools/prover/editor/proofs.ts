import type { CancellationToken, CodeLens } from 'vscode-languageserver';
import { host } from '#host';
import { toRange } from '../../../../language-server/host/convert.ts';
import { refuse } from '../../../../language-server/host/refuse.ts';
import type { Session } from '../../../../language-server/runs/session.ts';
import type { Span } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import { proveCommand } from '../../../output/editor-api/messages.ts';
import type { NeededSolver, ProofView, ProveParams } from '../../../output/editor-api/proof-view.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import type { CheckedSystem } from '../../../pipeline/api.ts';
import { provedOf } from '../pipeline/proved.ts';
import { failureHeadline, failureRows, proofHeadline, proofRows } from '../report/proof-text.ts';
import { defaultSteps, type ProofResult } from '../result.ts';
import { runProver } from '../workers/prover-client.ts';
import { z3Version } from '../workers/z3-version.ts';

/** The sentences for the details of a `run` line whose protocol has a proof in the library: where it applies, and why not elsewhere. */
export function describeProof({ workspace }: Pick<Session, 'workspace'>, checked: CheckedSystem, deployment: number): string[] {
  const proved = provedOf(workspace, checked, deployment);
  if (!proved) return [];
  const { invariants, under, unproved, withheld } = proved;
  const refusals = [...Map.groupBy(withheld, ({ why }) => why)].map(([why, same]) => {
    const names = same.flatMap(({ faultModel }) => faultModel ?? []);
    return `The library's proof of ${listed(invariants)} doesn't apply${names.length > 0 ? ` under ${listed(names)}` : ''}: ${why}.`;
  });
  if (under.length === 0) return refusals;
  const models = under.filter((name) => name !== null);
  const when = models.length > 0 ? `under ${listed(models)}` : 'while there are no faults';
  const rest = unproved.length > 0 ? ` ${listed(unproved)} ${unproved.length > 1 ? 'have' : 'has'} no proof.` : '';
  return [
    `${listed(invariants)} ${invariants.length > 1 ? 'are' : 'is'} **proved for every size**, and this deployment meets the premises ${when}.${rest}`,
    ...refusals,
  ];
}

/** "Prove" on each `lemmas` block, where Z3 can run. */
export function proofLenses(session: Session, uri: string): CodeLens[] {
  const lines = session.linesOf(uri);
  if (!lines || host.prover === null) return [];
  return session.file(uri).lemmas.map(({ name, nameSpan }) => ({
    range: toRange(nameSpan, lines),
    command: { title: '$(verified) Prove', command: proveCommand, arguments: [uri, name] },
  }));
}

/** Null if the request is canceled. */
export async function prove(
  { workspace }: Session,
  { uri, name, solverFolder }: ProveParams,
  token: CancellationToken,
): Promise<ProofView | null> {
  const files = workspace.withImports(uri).filter((each) => !workspace.hasTable(each));
  const lemmas = workspace.check(uri).lemmas.find((each) => each.name === name);
  if (host.prover === null) throw refuse("proofs need Z3, which can't run in a browser");
  if (files.some((each) => workspace.check(each).proposed.some(({ severity }) => severity === 'error')))
    throw refuse('fix the errors first');
  if (!lemmas) throw refuse(`this file has no lemmas ${name}`);
  // The user may edit the files while the solver works.
  const texts = new Map(files.map((each) => [each, workspace.text(each)]));
  const places = new SourceLocator({ textOf: (each) => texts.get(each), pathOf: (each) => each, repositoryPathOf: () => null });
  const cancelled = new AbortController();
  const listener = token.onCancellationRequested(() => cancelled.abort());
  const results: ProofResult[] = [];
  const searchFrom = [String(host.prover), uri].filter((each) => each.startsWith('file:'));
  if (solverFolder !== undefined) searchFrom.unshift(`${solverFolder}/package.json`);
  const task = { blocks: [lemmas], steps: defaultSteps, searchFrom };
  const ending = await runProver(
    host.prover,
    task,
    cancelled.signal,
    (progress) => progress.kind === 'result' && results.push(progress.result),
  );
  listener.dispose();
  if (ending.kind === 'cancelled') return null;
  if (ending.kind === 'missing') throw refuse<NeededSolver>(ending.message, { z3Version });
  if (!results[0]) throw refuse('message' in ending ? ending.message : 'the prover ran out of memory');
  return viewOf(results[0], places);
}

function viewOf(result: ProofResult, places: SourceLocator): ProofView {
  const { name, verdict, failures, refusal } = result;
  const placeOf = (span: Span): ProofView['problems'][number]['place'] => {
    const { line, column } = places.of(span);
    return { uri: span.uri, line: line - 1, character: column - 1 };
  };
  const problems = [
    ...(refusal ? [{ headline: refusal.message, place: placeOf(refusal.span), rows: [] }] : []),
    ...failures.map((each) => ({ headline: failureHeadline(each), place: placeOf(each.span), rows: failureRows(each, places) })),
  ];
  return { name, verdict, headline: proofHeadline(result), rows: proofRows(result), problems };
}
