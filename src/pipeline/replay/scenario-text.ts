import type { Span } from '../../base/source.ts';
import { durationLiteral } from '../../base/units.ts';
import type { ReplayFault, Subject } from '../../findings/replay.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { faultText } from './fault-text.ts';

/** A scenario that dsys has written, for a finding or for a click in the system view. */
export interface WrittenScenario {
  readonly name: string;
  /** Lines for the end of the system, without indentation. */
  readonly lines: readonly string[];
  /** The `import` lines that it needs, and that the file lacks. */
  readonly imports?: readonly string[] | undefined;
  /** Set for a replay, unless the scenario is the user's own. */
  readonly plan?: Pick<Draft, 'start' | 'duration' | 'faults'>;
  /** Says where the downtime limit comes from, unless it is the user's goal. */
  readonly limitNote?: string | undefined;
  /** Set if only a violated invariant can show the harm, so that its expectations say nothing about it. */
  readonly checksInvariants?: boolean | undefined;
  /** Set if it sends no calls or requests of workloads, although some reach what it measures. */
  readonly omitsWorkloads?: boolean | undefined;
  /** Set if a copy can end the outage, although the prediction doesn't count on that. */
  readonly hasUncountedCopies?: boolean | undefined;
  /** The problem that the checks report for a clicked failure. A run that passes has only failed to reproduce it. */
  readonly predicted?: string | undefined;
}

export interface Draft {
  readonly name: string;
  readonly under: string | null;
  /** When the first fault begins, and when the run ends, in ns. */
  readonly start: number;
  readonly duration: number;
  readonly seeds: number;
  readonly options: readonly string[];
  /** Its other lines. */
  readonly actions?: readonly string[];
  readonly faults: readonly ReplayFault[];
  readonly expectations: readonly string[];
}

export function linesOf({ name, under, start, duration, seeds, options, actions = [], faults, expectations }: Draft): string[] {
  const attributes = [`duration: ${durationLiteral(duration)}`, `seeds: ${seeds}`, ...options].join(', ');
  const body = [
    ...actions,
    ...faults.map((fault) => `at ${durationLiteral(start + fault.at)} ${faultText(fault)}`),
    ...expectations.map((condition) => `expect ${condition}`),
  ];
  return [`scenario ${name}${under ? ` under ${under}` : ''} (${attributes}) {`, ...body.map((line) => `  ${line}`), '}'];
}

/** Adds the scenario without a line break, so that all other lines keep their numbers. */
export function withScenario(text: string, { span }: Pick<SystemCode, 'span'>, { lines, imports = [] }: WrittenScenario): string {
  const { end, open, close } = findEnd(text, span);
  return `${text.slice(0, end)}${open} ${lines.join(' ')} ${close}${[text.slice(end), ...imports].join('\n')}`;
}

/** Where lines are added to a system, and the braces that a variant may lack. */
function findEnd(text: string, { end }: Span): { readonly end: number; readonly open: string; readonly close: string } {
  return text[end - 1] === '}' ? { end: end - 1, open: '', close: '' } : { end, open: ' {', close: '}' };
}

export interface Insertion {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The edit that saves scenarios at the end of their system, and their imports after it. */
export function insertionOf(text: string, { span }: Pick<SystemCode, 'span'>, scenarios: readonly WrittenScenario[]): Insertion {
  const added = scenarios.map(({ lines }) => `\n${lines.map((line) => `  ${line}\n`).join('')}`);
  const { end, open, close } = findEnd(text, span);
  const start = text.slice(0, end).trimEnd().length;
  const body = `${open || '\n'}${added.join('')}`;
  const present = new Set(text.split('\n'));
  const missing = [...new Set(scenarios.flatMap(({ imports = [] }) => imports))].filter((line) => !present.has(line));
  if (missing.length === 0) return { start, end, text: `${body}${close}` };
  return { start, end: span.end, text: `${body}}\n\n${missing.join('\n')}` };
}

/** The argument of a metric that measures the subject. */
export function writeSubject({ services, protocols }: System, { kind, name }: Subject): string {
  const isHidden = [...services, ...protocols.flatMap(({ operations }) => operations)].some((each) => each.name === name);
  return kind === 'deployment' && isHidden ? `deployment: ${name}` : name;
}

/** `zone_a` becomes `ZoneA`. */
export function wordsOf(name: string): string {
  return name.replace(/(?:^|[^a-zA-Z0-9\u00a1-\uffff]+)([a-z]?)/g, (_, first: string) => first.toUpperCase());
}
