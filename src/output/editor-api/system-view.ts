// What the panel and the HTML report show about whole systems. It survives JSON.

import type { Tone } from '../../analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../analysis/services/what-if-map.ts';
import type {
  ConcreteFailure,
  Headline,
  NetworkPlots,
  RobustnessCase,
  SystemOverview,
} from '../../analysis/views/overview/system-overview.ts';
import type { LineIndex, Span } from '../../base/source.ts';
import type { RunSummary } from '../../execution/simulator/summary/summary.ts';
import type { Explanation } from '../../findings/explanation/explanation.ts';
import { packInfinities, unpackInfinities } from '../../findings/explanation/infinities.ts';
import type { Fix } from '../../findings/finding.ts';
import type { DiffLine } from '../../findings/fix-diff.ts';
import type { Based } from './basis.ts';
import type { ComparisonView } from './comparison-view.ts';
import type { SourceView } from './source-view.ts';
import type { PlayedRun, RunView, SourceRange, TopologyView } from './view-model.ts';

export type { ConcreteFailure, RobustnessCase, SourceRange };

/** The same data with lines and columns instead of offsets. */
export type Located<T> = T extends Span ? SourceRange : T extends object ? { readonly [Key in keyof T]: Located<T[Key]> } : T;

/** Replaces every `span`, at any depth. */
function located<T>(value: T, rangeOf: (span: Span) => SourceRange): Located<T> {
  const placed = (key: string, part: unknown): unknown => (key === 'span' && part ? rangeOf(part as Span) : part);
  const replace = (key: string, part: unknown): unknown => (key === 'explanation' ? packInfinities(part) : placed(key, part));
  return JSON.parse(JSON.stringify(value, replace));
}

/** For the code that words and draws it, which needs no places. */
export function dropRanges(explanation: Located<Explanation>): Explanation {
  const text = JSON.stringify(explanation, (key, part) => (key === 'span' || key === 'lines' ? undefined : part));
  return unpackInfinities(JSON.parse(text));
}

export function rangeIn(lines: LineIndex | undefined, { uri, start, end }: Span): SourceRange {
  const [from, to] = [lines?.position(start), lines?.position(end)];
  return { uri, line: from?.line ?? 0, character: from?.column ?? 0, endLine: to?.line ?? 0, endCharacter: to?.column ?? 0 };
}

export function systemViewOf(
  { overview, map, loads, robustness }: NetworkPlots & { readonly overview: SystemOverview; readonly map: WhatIfMap | null },
  topology: TopologyView | null,
  rangeOf: (span: Span) => SourceRange,
): SystemView {
  return { overview: located(overview, rangeOf), map, topology, loads, robustness };
}

export interface Change {
  readonly edits: Located<Fix>['edits'];
  readonly diff: readonly DiffLine[];
}

/** A change that waits for the user's consent. Without a `change`, it says why there is none. */
export interface Preview {
  readonly title: string;
  /** "Removes 2 of 3 errors." */
  readonly effect?: string;
  readonly notes: readonly string[];
  readonly change?: Change;
  /** A larger change, which includes the first. */
  readonly also?: { readonly title: string; readonly change: Change };
}

export interface SystemsView extends Based {
  /** It takes the place of the fix. */
  readonly preview?: Preview;
  /** The worst first. */
  readonly systems: readonly SystemView[];
  readonly comparisons?: readonly ComparisonView[];
  /** Results that belong to no system, such as the verdict on a recorded history. */
  readonly summaries?: readonly NamedRun[];
  /** A run from a trace file, which takes the whole page. */
  readonly run?: RunView;
  /** Set if more will follow, such as fixes and curves. */
  readonly isPartial?: true;
  /** The system to open. The default is the first. */
  readonly chosen?: string | undefined;
  /** A sentence about the whole page, such as why it is out of date. */
  readonly notice?: string | undefined;
  /** Set while it only has the parts and links, and no verdict yet. */
  readonly isChecking?: true;
  /** What wrote the report. */
  readonly footer?: string;
}

export interface SystemView extends NetworkPlots {
  readonly overview: Located<SystemOverview>;
  /** Null if the system has errors, or is too large to evaluate. */
  readonly map: WhatIfMap | null;
  readonly topology: TopologyView | null;
  /** Absent in a report, which has no source text. */
  readonly source?: SourceView;
  /** The scenarios and explorations that were run for a report. */
  readonly runs?: readonly NamedRun[];
  /** What has changed since an earlier version, such as the last commit. */
  readonly changes?: { readonly title: string; readonly items: readonly { readonly tone: Tone; readonly text: string }[] };
}

export interface NamedRun {
  readonly title: string;
  readonly summary: RunSummary;
  /** The command that repeats it. */
  readonly repeat?: string;
  readonly played?: PlayedRun;
}

const verdicts: readonly Headline['verdict'][] = ['breaks', 'at-risk', 'accepted', 'not-checked', 'holds'];

export function worstFirst(systems: readonly SystemView[]): SystemView[] {
  return systems.toSorted((a, b) => verdicts.indexOf(a.overview.headline.verdict) - verdicts.indexOf(b.overview.headline.verdict));
}
