import { contains } from '../../src/base/source.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { outcomeNames, outcomes } from '../../src/findings/outcomes.ts';
import { applyAcceptances } from '../../src/pipeline/acceptances.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { told } from './told.ts';

/** Operators, calls, placeholders, and the phrases that dsys falls back on when it can't name a value. */
const formula = /[<>=≤≥^{}]| [*+/] |\w\(|the value is|a value in a|requirement isn't met/;

/** What is wrong with the headline of a violated requirement. */
export function headlineProblems(finding: Finding): string[] {
  const { requirementKind, deployment, message, explanation, outcomes: possible } = finding;
  if (requirementKind === undefined) return [];
  // The goal of a network leads with its system and the split, or with its busy links.
  const isSplit = explanation?.outcome.kind === 'split';
  const leads = explanation?.outcome.kind === 'busy-links' && /^\w+ links? (is|are) (too busy|overloaded)/.test(message);
  const states = possible?.every(
    (outcome) => message.includes(outcomes[outcome].predicate) || /` stops\b| misses its | can miss some members/.test(message),
  );
  return [
    ...(leads || message.startsWith(`\`${deployment}\` `) ? [] : [`doesn't lead with its deployment: ${message}`]),
    ...(leads || isSplit || states ? [] : [`doesn't state its outcomes: ${message}`]),
    ...(formula.test(told(finding)) ? [`shows a formula: ${told(finding)}`] : []),
  ];
}

/**
 * Tries every possible `accept` line on a system, one at a time. Returns each finding that a line hides although it is about
 * another deployment, outcome or fault model, and each that it should hide but doesn't.
 */
export function wronglyHidden({ code, system, findings }: CheckedSystem): string[] {
  if (system === null) return [];
  const raw = findings.map(({ expected: _, ...finding }): Finding => ({ ...finding, severity: 'error' }));
  const runs = code.runs.filter((run) => code.runs.every((other) => other === run || other.called !== run.called));
  const models = [null, ...code.faultModels.map(({ name }) => name)];
  const lines = runs.flatMap((run) => outcomeNames.flatMap((outcome) => models.map((faultModel) => ({ run, outcome, faultModel }))));
  return lines.flatMap(({ run, outcome, faultModel }) => {
    const acceptances = [{ outcome, deployment: run.called, faultModel, because: 'a test', span: run.span }];
    const after = applyAcceptances({ ...code, acceptances }, system, raw, [], () => false);
    return raw.flatMap(({ span, message, explanation, outcomes: possible }, index) => {
      const isUnder = faultModel === null || explanation?.trigger.model === faultModel;
      const isMeant = contains(run.span, span) && possible?.join() === outcome && isUnder;
      const isHidden = after[index]?.severity !== 'error';
      return isHidden === isMeant ? [] : [`${outcome} of ${run.called} under ${faultModel} ${isHidden ? 'hides' : 'misses'}: ${message}`];
    });
  });
}
