import type { InlayHint, Range } from 'vscode-languageserver';
import { contains, type Span } from '../../src/base/source.ts';
import { formatUptime } from '../../src/base/units.ts';
import { listLayersBelow } from '../../src/language/model/layers.ts';
import type { ServiceCode, SystemCode } from '../../src/language/model/system-code.ts';
import { markdownText } from '../../src/output/report/markdown.ts';
import type { CheckedSystem, DeploymentCard } from '../../src/pipeline/api.ts';
import { toRange } from '../host/convert.ts';
import { chooseFitting, limits } from '../host/limits.ts';
import { explorationHints } from '../runs/explorations.ts';
import type { Session } from '../runs/session.ts';
import type { BackgroundAnalysis } from '../state/background-analysis.ts';

/** A figure, with the offset at which it stands and the sentence that it comes from. */
interface Figure {
  readonly offset: number;
  readonly label: string;
  readonly sentence: string;
}

/** The figures that no diagnostic gives: after each `run`, `service`, `explore` and estimated `expect`. */
export function inlayHints(session: Session, analysis: BackgroundAnalysis, uri: string, range: Range): InlayHint[] {
  const lines = session.linesOf(uri);
  if (!lines) return [];
  const { cards, fresh } = analysis.cards(uri);
  const { text, systems } = session.report(uri);
  const findMargins = (checked: CheckedSystem): Figure[] => {
    const current = fresh ? cards : analysis.findCards(checked.code);
    return current ? listMargins(checked, current) : listMargins(checked, cards).map(markOld);
  };
  const figures = systems.flatMap((checked) => [...findMargins(checked), ...listUptimes(checked, text), ...listEstimates(checked)]);
  const hints = figures.flatMap(({ offset, label, sentence }): InlayHint[] => {
    const position = toRange({ start: offset, end: offset }, lines).start;
    if (label.length > limits.hint || position.line < range.start.line || position.line > range.end.line) return [];
    return [{ position, label, paddingLeft: true, tooltip: { kind: 'markdown', value: markdownText(sentence) } }];
  });
  return [...hints, ...explorationHints(session, analysis, uri, range)];
}

/** A figure of an earlier text keeps its place while an edit is analyzed. */
function markOld({ offset, label, sentence }: Figure): Figure {
  return { offset, label: chooseFitting(limits.hint, `${label} (old)`, 'updating…'), sentence: `Before the last change: ${sentence}` };
}

/** What each deployment survives, if it holds under every fault model. */
function listMargins({ code, system, cards: verdicts }: CheckedSystem, cards: readonly DeploymentCard[]): Figure[] {
  // One line has no room for the hints of several alternatives.
  if (code.alternative) return [];
  // Runs and deployments are in the same order.
  return (system?.deployments ?? code.runs).flatMap(({ span }, deployment) => {
    const below = system ? listLayersBelow(system, system.deployments[deployment]!) : [];
    const stack = [deployment, ...below.map(({ index }) => index)];
    if (!isOwnLine(code, span) || verdicts.some((each) => stack.includes(each.deployment) && each.survives !== true)) return [];
    const own = cards.filter((card) => card.system === code.name && card.deployment === deployment);
    const sections = own.map((card) => card.sections.find(({ hint }) => hint !== undefined));
    const { hint, headline = '' } = sections[0] ?? {};
    return hint && sections.every((each) => each?.hint === hint) ? { offset: span.end, label: hint, sentence: headline } : [];
  });
}

/** The availability of each service that meets a goal for it, at the end of its first line. */
function listUptimes({ code, services }: CheckedSystem, text: string): Figure[] {
  return services.flatMap(({ service, availability, claim }) => {
    if (availability?.holds !== true || !availability.isComplete) return [];
    const { nameSpan } = code.services[service] as ServiceCode;
    if (!isOwnLine(code, nameSpan)) return [];
    const from = nameSpan.end;
    const offset = from + text.slice(from, from + 1_000).search(/\s*?(?:\r?\n|$)/);
    const down = availability.down.high;
    return { offset, label: `${formatUptime({ up: 1 - down, down })} available`, sentence: claim ?? '' };
  });
}

function listEstimates({ code, system, estimates = [] }: CheckedSystem): Figure[] {
  return estimates.flatMap(({ scenario, line, verdict, brief, text, advice }) => {
    const span = system?.scenarios.find(({ name }) => name === scenario)?.expectations[line]?.span;
    return span && isOwnLine(code, span) && verdict !== 'fails'
      ? { offset: span.end, label: brief, sentence: advice ? `${text}. ${advice}.` : `${text}.` }
      : [];
  });
}

/** A line of a part or a base has no room for the figures of all that share it. */
function isOwnLine(code: SystemCode, span: Span): boolean {
  return span.copy === undefined && contains(code.span, span);
}
