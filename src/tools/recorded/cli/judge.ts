import { existsSync } from 'node:fs';
import { Checker, suggestion } from '../../../apps/api/checker.ts';
import { ExitCode, UsageError } from '../../../apps/api/exit-code.ts';
import { isFolder, readData, singleFile } from '../../../apps/api/files.ts';
import type { JudgeOptions } from '../../../apps/cli/options.ts';
import { listErrors } from '../../../apps/cli/show-errors.ts';
import type { Terminal } from '../../../apps/cli/terminal.ts';
import { alignColumns } from '../../../base/columns.ts';
import { jsonText, printableLine } from '../../../base/printable.ts';
import { counted } from '../../../base/units.ts';
import { implies, levelNames } from '../../../execution/history/transactions/model.ts';
import type { RunSummary } from '../../../execution/simulator/summary/summary.ts';
import type { Result } from '../../../findings/statement.ts';
import { resolveImport } from '../../../language/frontend/library.ts';
import type { SpecificationCode } from '../../../language/model/code.ts';
import { markdownCell, markdownCellCode, markdownCode, markdownText } from '../../../output/report/markdown.ts';
import { historyLines } from '../../../output/report/summary-text.ts';
import { RecordingError } from '../calls.ts';
import { judge as judgeCalls, optionMistake } from '../judge.ts';
import { criterionText, type Judgement, type ShownCall } from '../judgement.ts';
import { type JepsenModel, jepsenModels, modelNamed } from '../models/index.ts';
import { readCalls } from '../read.ts';
import { callerOf, summaryOf } from '../summary.ts';
import { jsonHeader } from './json-header.ts';

/** The maximum number of calls to list. A counterexample is rarely larger. */
const listed = 20;

const results: Readonly<Record<Judgement['verdict'], Result['kind']>> = { holds: 'holds', broken: 'breaks', undecided: 'not-checked' };

/** `dsys judge SPEC HISTORY…` checks recorded client histories against a specification or one of Jepsen's models. */
export async function judge(terminal: Terminal, specification: string, paths: readonly string[], options: JudgeOptions): Promise<void> {
  const subject = subjectOf(specification, options.specification);
  const mistake = optionMistake(subject, options.criterion, options);
  if (mistake !== null) throw new UsageError(mistake);
  const criterion = options.criterion ?? ('criteria' in subject ? subject.criteria[0] : 'linearizable');
  const style = terminal.style(options.color);
  let unread = 0;
  const summaries: { readonly title: string; readonly summary: RunSummary }[] = [];
  const judgements = paths.flatMap((path) => {
    try {
      const { text, shown: file } = readData(path);
      const judgement = judged(text, file, subject, specification, options);
      const [status, detail] = headOf(judgement, judgement.criterion ?? criterion);
      const result = judgement.answered === 0 ? 'not-checked' : results[judgement.verdict];
      const color = { holds: style.green, breaks: style.red, 'not-checked': style.yellow }[result];
      const summary = summaryOf(judgement, judgement.criterion ?? criterion, result, status + detail);
      summaries.push({ title: file, summary });
      if (options.format === 'text') {
        const { picture, sentence } = summary;
        const told = picture && judgement.anomaly === undefined ? [`  ${style.bold(printableLine(sentence))}`] : [];
        const bars = picture?.kind === 'history' ? historyLines(picture, style) : [];
        const head = `${printableLine(file)}: ${color(status)}${printableLine(detail)}`;
        terminal.print(`${[head, ...told, ...bars, ...detailsOf(judgement).map(printableLine)].join('\n')}\n`);
      }
      if (options.format === 'markdown') terminal.print(markdownOf(file, status, summary, judgement));
      return [{ file, summary: status + detail, ...judgement, result }];
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      terminal.complain(`dsys: ${error.message}\n`);
      if (options.format === 'markdown') terminal.print(`❔ **Not checked:** ${markdownText(error.message)}\n\n`);
      unread += 1;
      return [];
    }
  });
  if (options.format === 'json') {
    terminal.print(`${jsonText({ ...jsonHeader('dsys-judge'), specification: subject.name, criterion, histories: judgements }, 2)}\n`);
  }
  if (options.format === 'html' && summaries.length > 0) {
    const notice =
      unread > 0 ? `This report is incomplete, because ${counted(unread, 'history', 'histories')} couldn't be read.` : undefined;
    const order = ['breaks', 'not-checked', 'holds'];
    summaries.sort((a, b) => order.indexOf(a.summary.result) - order.indexOf(b.summary.result));
    terminal.print((await import('../../../apps/cli/html-report.ts')).pageOf({ systems: [], summaries, notice }, 'judge'));
  }
  const has = (verdict: Judgement['verdict']): boolean => judgements.some((judgement) => judgement.verdict === verdict);
  const isIncomplete =
    options.strict === true && judgements.some(({ result, notChecked = [] }) => result === 'not-checked' || notChecked.length > 0);
  if (unread > 0) process.exitCode = ExitCode.usage;
  else if (has('broken')) process.exitCode = ExitCode.specification;
  else process.exitCode = has('undecided') ? ExitCode.stopped : isIncomplete ? ExitCode.specification : ExitCode.good;
}

function judged(text: string, shown: string, subject: SpecificationCode | JepsenModel, path: string, options: JudgeOptions): Judgement {
  const standIn = path === 'dsys/replication/register' ? modelNamed('cas-register') : undefined;
  try {
    return judgeCalls(readCalls(text), subject, options.criterion, options.effort, { ...options, standIn });
  } catch (error) {
    if (error instanceof RecordingError) throw new UsageError(error.describe(shown));
    throw error;
  }
}

/** A file takes precedence over the model of the same name. */
function subjectOf(path: string, name: string | undefined): SpecificationCode | JepsenModel {
  if (!/^[\w-]+$/.test(path) || path === '-' || (existsSync(path) && !isFolder(path))) return specificationOf(path, name);
  const model = modelNamed(path);
  if (model && name !== undefined) throw new UsageError(`\`${path}\` is a model, so --specification doesn't apply`);
  if (model) return model;
  if (existsSync(path)) return specificationOf(path, name);
  const names = jepsenModels.map((each) => each.name);
  throw new UsageError(`\`${path}\` is neither a file nor a model${suggestion(path, names) || `; the models are ${names.join(', ')}`}`);
}

/** Finds the named specification, or the only one. A path like `dsys/replication/register` refers to the library. */
function specificationOf(path: string, name: string | undefined): SpecificationCode {
  const inLibrary = path.startsWith('dsys/') && !existsSync(path);
  const uri = inLibrary ? (resolveImport('', path) as string) : singleFile(path);
  const checker = new Checker(inLibrary ? [] : [uri]);
  if (inLibrary && checker.sources.textOf(uri) === undefined) throw new UsageError(`the library has no file \`${path}\``);
  const { specifications, errors } = checker.specificationsOf(uri);
  if (errors > 0) throw new UsageError(listErrors(checker, checker.languageFindingsOf(uri)).join('\n'));
  const found = name === undefined ? specifications : specifications.filter((each) => each.name === name);
  const [first, second] = found;
  if (first && !second) return first;
  const names = specifications.map((each) => each.name);
  if (specifications.length === 0)
    throw new UsageError(`\`${path}\` declares no specification; write one that says what each call returns`);
  if (name !== undefined) throw new UsageError(`\`${path}\` has no specification \`${name}\`${suggestion(name, names)}`);
  throw new UsageError(`\`${path}\` has several specifications; name one with --specification: ${names.join(', ')}`);
}

/** The verdict, the sentence, and a table of the calls that conflict. */
function markdownOf(file: string, status: string, { result, sentence, detail, scope }: RunSummary, { shown }: Judgement): string {
  const sign = { holds: '✅', breaks: '❌', 'not-checked': '❔' }[result];
  const rows = shown
    .slice(0, listed)
    .map(
      (call) =>
        `| ${[placeOf(call), markdownCell(callerOf(call, shown)), markdownCellCode(call.call), markdownCell(call.result)].join(' | ')} |`,
    );
  const blocks = [
    `## ${markdownCode(file)}: ${markdownText(status)}`,
    `${sign} **${markdownText(sentence)}**`,
    markdownText(`${detail} ${scope}`.trim()),
    rows.length === 0 ? '' : ['| where | who | call | result |', '|---|---|---|---|', ...rows].join('\n'),
    shown.length > listed ? `${shown.length - listed} more aren't shown.` : '',
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n\n`;
}

function placeOf({ line, answerLine }: ShownCall): string {
  return answerLine === null ? `line ${line}` : `lines ${line} and ${answerLine}`;
}

/** The first sentence of a result: the verdict, and what follows it. */
function headOf({ verdict, calls, answered, shown, why, anomaly, ruledOut }: Judgement, criterion: string): readonly [string, string] {
  const name = criterionText(criterion);
  const isNoun = /(isolation|committed|read|reads|writes)$/.test(name);
  if (verdict === 'undecided') return ['undecided', `: ${why}`];
  if (verdict === 'holds') {
    if (answered === 0) return ['not checked', `: no call has a result, so the history is trivially ${name}`];
    return [isNoun ? `satisfies ${name}` : name, `, ${counted(calls, ruledOut ? 'transaction' : 'call')} checked`];
  }
  const isWorse = criterion === 'strictly_serializable' && ruledOut?.includes('serializable');
  const what =
    anomaly === undefined ? `${shown.length} of ${counted(calls, 'call')} can't be explained${shown.length === 1 ? '' : ' together'}` : why;
  return [`${isNoun ? 'violates' : 'not'} ${isWorse ? 'serializable' : name}`, `: ${what}`];
}

function detailsOf(judgement: Judgement): readonly string[] {
  const { verdict, shown, why, anomaly, cycle = [], ruledOut = [], notRuledOut = [], assumed = [], notChecked = [] } = judgement;
  const passed = verdict === 'holds' ? levelNames.find((level) => level === judgement.criterion) : undefined;
  const open = notRuledOut.filter((level) => !passed || !implies(passed, level));
  const rows = shown
    .slice(0, listed)
    .map((call) => [placeOf(call), callerOf(call, shown), call.call, call.result, call.when ?? ''].map(printableLine));
  const lines = alignColumns(rows).map((row) => `  ${row.join('  ').trimEnd()}`);
  if (shown.length > listed) lines.push(`  and ${shown.length - listed} more`);
  if (verdict === 'broken' && anomaly === undefined) lines.push(`  ${why}`);
  lines.push(...cycle.slice(0, listed).map(({ text }) => `  ${text}`));
  const levels = (label: string, names: readonly string[]): readonly string[] =>
    names.length > 0 && ruledOut.length > 0 ? [`${label}: ${names.map(criterionText).join(', ')}.`] : [];
  return [
    ...lines,
    ...levels('Ruled out', ruledOut),
    ...levels('Not ruled out', open),
    ...assumed.map((each) => `Assumed: ${printableLine(each)}.`),
    ...notChecked.map((each) => `Not checked: ${each}.`),
  ];
}
