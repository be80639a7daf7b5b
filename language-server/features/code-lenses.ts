import type { CodeLens, Command, Range } from 'vscode-languageserver';
import type { LineIndex } from '../../src/base/source.ts';
import { counted } from '../../src/base/units.ts';
import type { Finding } from '../../src/findings/finding.ts';
import type { Mark } from '../../src/findings/mark.ts';
import type { OutcomeName } from '../../src/findings/outcomes.ts';
import type { Statement } from '../../src/findings/statement.ts';
import type { Alternative } from '../../src/language/model/alternative.ts';
import type { Declared } from '../../src/language/model/declared.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { lensCommands } from '../../src/output/editor-api/messages.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { withAcceptedMarked } from '../../src/pipeline/overview.ts';
import { toRange } from '../host/convert.ts';
import { chooseFitting, limits } from '../host/limits.ts';
import { listComparable } from '../runs/compare.ts';
import { failingRuns } from '../runs/explorations.ts';
import type { Session } from '../runs/session.ts';
import type { BackgroundAnalysis } from '../state/background-analysis.ts';
import { listCounts, summaryOf } from './summaries.ts';

const stepThrough = '$(debug-step-over) Step through';

const runResults: Readonly<Record<Mark, string>> = {
  holds: '$(pass) passed',
  breaks: '$(error) failed',
  'not-checked': '$(question) open',
};

/**
 * The code lenses: a verdict and "System view" on each system, "Simulate" and the last result on each scenario, and
 * "Explore" and "Step through" on each exploration.
 */
export function codeLenses(session: Session, analysis: BackgroundAnalysis, uri: string): CodeLens[] {
  const lines = session.linesOf(uri);
  if (!lines) return [];
  return session.report(uri).systems.flatMap((checked) => {
    const { code } = checked;
    const at = toRange(code.nameSpan, lines);
    const room = limits.lens - (code.alternative ? `${code.alternative.title}: `.length : 0);
    const verdict = systemVerdict(checked, withAcceptedMarked(session.report(uri), checked), failingRuns(session, analysis, uri, code));
    const lenses: CodeLens[] = [
      {
        range: at,
        command: {
          title: writeVerdict(verdict, () => summaryOf(session, uri, checked), room),
          command: lensCommands.showProblems,
          arguments: [uri, code.name],
        },
      },
      // Editors sort lenses by their column, and a long verdict must not push this one out of view.
      {
        range: { ...at, start: { ...at.start, character: 0 } },
        command: { title: '$(type-hierarchy) System view', command: lensCommands.showTopology, arguments: [uri, code.name] },
      },
    ];
    const isInFile = ({ span }: Declared): boolean => span.uri === uri;
    const ofSystem = lenses.length;
    const runLens = (scenario: string, range: Range, title: string): CodeLens => ({
      range,
      command: { title, command: lensCommands.run, arguments: [uri, { system: code.name, scenario }] },
    });
    // The result of an exploration appears as an inlay hint, so it needs no lens.
    for (const { name, nameSpan } of code.explorations.filter(isInFile)) {
      const range = toRange(nameSpan, lines);
      lenses.push(runLens(name, range, '$(play) Explore'));
      lenses.push({
        range,
        command: { title: stepThrough, command: lensCommands.step, arguments: [uri, { system: code.name, scenario: name }] },
      });
    }
    const shared: CodeLens[] = [];
    for (const scenario of code.scenarios.filter(isInFile)) {
      const range = toRange(scenario.nameSpan, lines);
      const compared = listComparable(session.file(uri), code.alternative?.system, scenario.name);
      if (compared[0]?.name === code.name) shared.push({ range, command: offerComparison(compared, scenario.name) });
      if (compared.length === 0) lenses.push(runLens(scenario.name, range, '$(play) Simulate'));
      const last = session.runOf(uri, code.name, scenario.name);
      if (last) {
        const result = `${last.mark ? runResults[last.mark] : '$(info) ran'} (${counted(last.seeds, 'seed')})`;
        const title = last.notChecked.length > 0 ? `${result} · ${last.notChecked.length} not checked` : result;
        lenses.push({ range, command: { title, command: lensCommands.showProblems, arguments: [uri, code.name] } });
      }
    }
    const named = lenses.map((lens, at) => (at < ofSystem || !isInherited(code, lens.range, lines) ? lens : nameLens(lens, code.name)));
    return code.alternative ? [...shared, ...nameLenses(lenses, code.alternative)] : named;
  });
}

function offerComparison(compared: readonly SystemCode[], scenario: string): Command {
  const { uri, alternative } = compared[0]!;
  const choice = { system: alternative!.system, scenario, compares: true };
  return { title: `$(play) Compare ${compared.length} protocols`, command: lensCommands.run, arguments: [uri, choice] };
}

/** Puts the alternative after the icon of each lens. The system view has a menu for them. */
function nameLenses(lenses: readonly CodeLens[], { title, index }: Alternative): CodeLens[] {
  return lenses.flatMap((lens) => {
    const command = lens.command!;
    if (command.command === lensCommands.showTopology) return index === 0 ? lens : [];
    return nameLens(lens, title);
  });
}

function nameLens(lens: CodeLens, name: string): CodeLens {
  const command = lens.command!;
  return { ...lens, command: { ...command, title: command.title.replace(' ', () => ` ${name}: `) } };
}

/** A variant runs the scenarios of its base too, so their lenses name it. */
function isInherited({ span }: SystemCode, { start }: Range, lines: LineIndex): boolean {
  const offset = lines.offset({ line: start.line, column: start.character });
  return offset < span.start || offset > span.end;
}

/** Lenses for an editor that has no icons for `$(play)`, and no panel. */
export function withoutIcons(lenses: readonly CodeLens[]): CodeLens[] {
  return lenses
    .filter(({ command }) => command?.command !== lensCommands.step)
    .map(({ command, ...lens }) => ({
      ...lens,
      ...(command ? { command: { ...command, title: command.title.replace(/^\$\([\w-]+\) /, '') } } : {}),
    }));
}

/** An icon and its wordings, the longest first. */
type Verdict = readonly [icon: 'error' | 'warning' | 'pass' | 'question' | 'info', ...wordings: string[]];

/** A pass never stands without the counts that qualify it, and a risk takes its place. */
function writeVerdict([icon, ...wordings]: Verdict, summarize: () => readonly Statement[], room: number): string {
  const statements = icon === 'error' || icon === 'warning' ? [] : summarize();
  const counts = listCounts(statements).join(' · ');
  if (counts === '') return `$(${icon}) ${chooseFitting(room, ...wordings)}`;
  if (statements.some(({ kind }) => kind === 'risk')) return `$(warning) ${counts}`;
  const whole = icon === 'pass' ? wordings.map((each) => `${each} · ${counts}`).find(({ length }) => length <= room) : undefined;
  return whole ? `$(pass) ${whole}` : `$(info) ${counts}`;
}

/** Such as "survives Production, ZoneLoss". `failing` names the scenarios and explorations that failed. */
function systemVerdict(
  { cards, services, system, claims = [] }: CheckedSystem,
  findings: readonly Finding[],
  failing: readonly string[],
): Verdict {
  if (!system) return ['error', 'not checked: fix the errors first', 'not checked'];
  const ofServices = services.flatMap(({ faultModels }) => faultModels.map(({ name, survives }) => ({ faultModel: name, survives })));
  const verdicts = [...cards, ...ofServices];
  const under = (survives: boolean | 'undecided'): readonly (string | null)[] => [
    ...new Set(verdicts.filter((each) => each.survives === survives).map(({ faultModel }) => faultModel)),
  ];
  const errors = findings.filter(({ severity }) => severity === 'error');
  const harmful = errors.filter(({ outcomes }) => outcomes !== undefined);
  if (harmful.length > 0) {
    const breaks = (name: string): boolean => harmful.some(({ faultModel = name }) => faultModel === name);
    const models = system.faultModels.map(({ name }) => name).filter(breaks);
    return ['error', models.length > 0 ? `doesn't survive ${models.join(', ')}` : 'fails even with no faults', 'fails'];
  }
  if (errors.length > 0) return ['error', counted(errors.length, 'error')];
  if (failing.length > 0) return ['error', `breaks in ${failing.join(', ')}`, `breaks in ${counted(failing.length, 'run')}`];
  const splits = findings.filter(({ code, outcomes }) => code === 'DS3005' && !outcomes).map(({ faultModel }) => faultModel);
  if (splits.length > 0) return ['warning', splits[0] ? `splits under ${splits.join(', ')}` : 'split even with no faults', 'can split'];
  if (verdicts.length === 0 && claims.length > 0) return ['pass', 'meets its goals'];
  const open = under('undecided');
  // Without errors, whatever is violated has been accepted.
  const accepted = findings.filter(({ expected, outcomes }) => expected && outcomes);
  const outcomesUnder = (name: string | null): readonly OutcomeName[] =>
    accepted.flatMap(({ faultModel = name, outcomes }) => (faultModel === name ? (outcomes ?? []) : []));
  const decided = [...new Set([...under(true), ...under(false)])].filter((name) => !open.includes(name));
  const survived = decided.filter((name) => outcomesUnder(name).length === 0 && !under(false).includes(name));
  const available = decided.filter((name) => name !== null && outcomesUnder(name).length > 0 && !outcomesUnder(name).includes('stops'));
  if (available.length > 0) return ['pass', `stays up under ${[...survived, ...available].join(', ')}`, 'stays up'];
  if (survived.length === 0 && decided.length > 0) return ['info', 'only accepted problems'];
  if (survived.length === 0) return open.length > 0 ? ['question', 'not checked'] : ['info', 'nothing to check yet'];
  const models = survived.filter((name) => name !== null);
  if (models.length === 0) return ['pass', 'works with no faults'];
  return ['pass', `survives ${models.join(', ')}`, `survives ${counted(models.length, 'fault model')}`];
}
