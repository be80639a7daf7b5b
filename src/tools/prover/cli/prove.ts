import { fileURLToPath } from 'node:url';
import { Checker, suggestion } from '../../../apps/api/checker.ts';
import { ExitCode, UsageError } from '../../../apps/api/exit-code.ts';
import { singleFile } from '../../../apps/api/files.ts';
import { installed, toolVersion } from '../../../apps/api/installation.ts';
import type { ProveOptions } from '../../../apps/cli/options.ts';
import type { Terminal } from '../../../apps/cli/terminal.ts';
import { jsonText } from '../../../base/printable.ts';
import { counted } from '../../../base/units.ts';
import type { LemmasCode } from '../../../language/model/lemmas.ts';
import { renderFinding } from '../../../output/report/finding-text.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { proofsJson } from '../report/proof-json.ts';
import { renderProof, renderSuggestion } from '../report/proof-text.ts';
import type { ProofResult, Suggestion } from '../result.ts';
import { runProver } from '../workers/prover-client.ts';

/** `dsys prove FILE [NAME]` */
export async function prove(terminal: Terminal, file: string, name: string | undefined, options: ProveOptions): Promise<void> {
  const checker = new Checker([singleFile(file, options.stdinFilename)]);
  const [uri = ''] = checker.uris;
  const path = checker.sources.pathOf(uri);
  const places = new SourceLocator(checker.sources);
  const style = terminal.style(options.color);
  const { lemmas, errors } = checker.lemmasOf(uri);
  if (errors.length > 0) {
    const details = errors.map((each) => renderFinding(each, places, terminal.style('never'))).join('');
    terminal.complain(`${details}dsys: nothing was proved because of ${counted(errors.length, 'error')}\n`);
    process.exitCode = ExitCode.specification;
    return;
  }
  const blocks = chosen(lemmas, name, path);
  const results: ProofResult[] = [];
  const suggestions: Suggestion[] = [];
  const suggestFrom = options.suggest ? { uri, files: checker.filesOf(uri) } : undefined;
  const searchFrom = [installed('package.json'), ...(uri.startsWith('file:') ? [fileURLToPath(uri)] : [])];
  const ending = await runProver(
    installed('dist/worker/prover.cjs'),
    { blocks, suggestFrom, steps: options.steps, searchFrom },
    terminal.signal,
    (progress) => {
      if (progress.kind === 'progress') return terminal.progress.update(progress.text);
      if (progress.kind === 'result') results.push(progress.result);
      else suggestions.push(progress.suggestion);
      if (options.format === 'json') return;
      terminal.print(
        progress.kind === 'result' ? renderProof(progress.result, places, style) : renderSuggestion(progress.suggestion, style),
      );
    },
  );
  if (ending.kind === 'missing') throw new UsageError(ending.message);
  if (ending.kind === 'error') throw new Error(ending.message);
  const proved = results.filter(({ verdict }) => verdict === 'proved').length + suggestions.filter(({ isComplete }) => isComplete).length;
  const stopped = ending.kind === 'done' ? 'no' : ending.kind === 'memory' ? 'limit' : 'cancelled';
  if (options.format === 'json') terminal.print(`${jsonText(proofsJson(results, suggestions, stopped, toolVersion(), places), 2)}\n`);
  else terminal.print(`${proved} of ${counted(blocks.length, 'proof')} ${options.suggest ? 'can be completed' : 'succeeded'}\n`);
  if (stopped !== 'no') terminal.complain(`dsys: stopped${stopped === 'limit' ? ': out of memory' : ''}\n`);
  const isWrong = results.some(({ verdict }) => verdict === 'failed' || verdict === 'refused');
  process.exitCode = isWrong ? ExitCode.specification : proved < blocks.length ? ExitCode.stopped : ExitCode.good;
}

function chosen(lemmas: readonly LemmasCode[], name: string | undefined, path: string): LemmasCode[] {
  if (lemmas.length === 0)
    throw new UsageError(`${path} has no \`lemmas\`; to start, write \`lemmas NAME for PROTOCOL { proof INVARIANT }\``);
  const found = lemmas.filter((each) => name === undefined || each.name === name || each.protocol.name === name);
  if (found.length > 0) return found;
  throw new UsageError(
    `${path} has no lemmas \`${name}\`${suggestion(
      name ?? '',
      lemmas.map((each) => each.name),
    )}`,
  );
}
