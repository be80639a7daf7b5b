import { type CheckedFile, listErrorsThatConcern } from '../../language/frontend/check-file.ts';
import { expand } from '../../language/model/expand/expand.ts';
import { excessOf } from '../../language/model/fault-budget.ts';
import { withoutGoals } from '../../language/model/measured-goal.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { Value } from '../../language/model/values.ts';
import { type WrittenScenario, withScenario } from './scenario-text.ts';

/** A system in its file. */
export interface SystemSource {
  readonly text: string;
  readonly code: SystemCode;
  readonly constants?: Readonly<Record<string, Value>>;
  /** Checks another version of the file. */
  fileAs(text: string): CheckedFile;
}

export type ChosenScenario =
  /** `code` is the system with the scenario. */
  | { readonly kind: 'saved' | 'new'; readonly scenario: WrittenScenario; readonly code: SystemCode }
  /** `error` is what the last candidate got wrong. Null if there was none. */
  | { readonly kind: 'none'; readonly error: string | null };

/**
 * The first candidate that the file has already, or else the first without errors.
 * @param candidatesFor gets the suffix for a name, which is a number if the file or `taken` has the plain one.
 */
export function chooseScenario(
  source: SystemSource,
  candidatesFor: (suffix: string) => readonly WrittenScenario[],
  taken: ReadonlySet<string> = new Set(),
): ChosenScenario {
  const { text, code } = source;
  const file = source.fileAs(text);
  const squeezed = (part: string): string => part.replace(/\s+/g, '');
  const spans = [code, ...(code.bases ?? [])].flatMap(({ span }) => (span.uri === code.uri ? span : []));
  const own = squeezed(spans.map(({ start, end }) => text.slice(start, end)).join(''));
  const isTaken = ({ name }: WrittenScenario): boolean =>
    taken.has(name) || [...file.declarations, ...code.scenarios].some((each) => each.name === name);
  for (let copy = 1; ; copy++) {
    const candidates = candidatesFor(copy > 1 ? `${copy}` : '').map((each) => limitToAlternative(each, code));
    const saved = candidates.find(({ lines }) => own.includes(squeezed(lines.join(''))));
    if (saved) return { kind: 'saved', scenario: saved, code: withoutGoals(code) };
    if (!candidates.some(isTaken)) return firstSound(source, file, candidates);
  }
}

export function limitToAlternative(scenario: WrittenScenario, { alternative }: SystemCode): WrittenScenario {
  if (!alternative) return scenario;
  const head = `scenario ${scenario.name}`;
  return { ...scenario, lines: scenario.lines.map((line) => line.replace(head, `${head} for ${alternative.protocol}`)) };
}

/** A scenario that the user has written. */
export function findScenario({ text, code }: SystemSource, name: string): ChosenScenario {
  const span = code.scenarios.find((each) => each.name === name)?.span;
  if (!span) return { kind: 'none', error: null };
  if (span.uri !== code.uri) return { kind: 'saved', scenario: { name, lines: [] }, code };
  const indentation = new RegExp(`\\r?\\n[ \\t]{0,${span.start - text.lastIndexOf('\n', span.start) - 1}}`);
  return { kind: 'saved', scenario: { name, lines: text.slice(span.start, span.end).split(indentation) }, code };
}

function firstSound(source: SystemSource, file: CheckedFile, candidates: readonly WrittenScenario[]): ChosenScenario {
  const known = errorsOf({ findings: file.proposed });
  let error: string | null = null;
  for (const scenario of candidates) {
    const longer = source.fileAs(withScenario(source.text, source.code, scenario));
    const found = longer.systems.find(({ name }) => name === source.code.name);
    const code = found && withoutGoals(found);
    // A variant inherits the scenario, and may lack what it names.
    error =
      errorsOf({ findings: found ? listErrorsThatConcern(longer, found) : longer.proposed }).find((each) => !known.includes(each)) ?? null;
    if (error !== null || code === undefined) continue;
    const { system, findings } = expand(code, { constants: source.constants ?? {}, isForRuns: true });
    error = errorsOf({ findings })[0] ?? null;
    const expanded = system?.scenarios.find(({ name }) => name === scenario.name);
    if (error !== null || !system || !expanded) continue;
    const model = system.faultModels[expanded.faults ?? -1];
    if (!model || excessOf(system, model, expanded.actions).length === 0) return { kind: 'new', scenario, code };
  }
  return { kind: 'none', error };
}

function errorsOf({ findings }: Pick<CheckedFile, 'findings'>): string[] {
  return findings.flatMap(({ severity, message }) => (severity === 'error' ? message : []));
}
