import { createHash } from 'node:crypto';
import type { Checker } from '../../../apps/api/checker.ts';
import { toolVersion } from '../../../apps/api/installation.ts';
import { queuedSpecification, queuedSystem } from '../../../apps/cli/campaign-specification.ts';
import { contains } from '../../../base/source.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { Value } from '../../../language/model/values.ts';
import type { CheckpointOrigin } from '../../../pipeline/saved-progress.ts';
import { releaseText } from '../../../stored/campaign/releases.ts';
import { withStoredWords } from '../../../stored/fault-words.ts';
import { RunningCode } from '../../../stored/running-code.ts';
import { changedProtocols, hasSameMeaning, libraryChange } from '../../../stored/same-code.ts';
import type { StoredOrigin } from '../checkpoint/checkpoint-file.ts';
import { CannotResume, misreadsConstants, stepChangesSince, stepSemanticsVersion } from '../checkpoint/saved-exploration.ts';
import { misreadConstants } from './misread-constants.ts';

/* Decides whether saved states are still valid. Only the model and the step semantics count, never the build of dsys. */

export interface WantedExploration {
  readonly checker: Checker;
  readonly code: SystemCode;
  readonly system: System;
  readonly exploration: string;
  /** The `--set` options as written. `constants` holds their values. */
  readonly settings: readonly string[];
  readonly constants: Readonly<Record<string, Value>>;
}

export function originOf({ checker, code, exploration, settings }: WantedExploration): CheckpointOrigin {
  return { tool: toolVersion(), semantics: stepSemanticsVersion(), ...queuedSpecification(checker, code, settings), exploration };
}

/** Throws CannotResume unless states of the stored origin are valid for the wanted exploration. */
export function checkOrigin(stored: StoredOrigin, wanted: WantedExploration): void {
  const semantics = typeof stored === 'string' ? 1 : stored.semantics;
  if (semantics > stepSemanticsVersion()) {
    throw new CannotResume('a newer dsys saved it, and that version explores different steps', 'Upgrade dsys to continue');
  }
  const exploration = wanted.system.explorations.find(({ name }) => name === wanted.exploration);
  const reasons = exploration ? stepChangesSince(semantics, wanted.system, exploration) : [];
  if (reasons.length > 0) {
    throw new CannotResume(`continuing could give a wrong result. Since it was saved, ${reasons.join('; ')}`);
  }
  const misread = misreadsConstants(semantics) && misreadConstants(wanted.code, wanted.constants, wanted.exploration);
  if (misread) throw new CannotResume(`an earlier dsys saved it, and ${misread}`);
  if (typeof stored !== 'string') checkModel(stored, wanted);
  else if (stored !== version1Digest(wanted)) {
    throw new CannotResume(
      'the model, a library protocol that it uses, or a value of --set has changed since it was saved (the old format does not record which)',
      'Undo the change to continue',
    );
  }
}

/** The stored text is checked by today's front end, so that changes to the representation of code don't invalidate a save. */
function checkModel(stored: CheckpointOrigin, { code, constants, exploration }: WantedExploration): void {
  if (stored.system !== code.name || stored.exploration !== exploration) {
    throw new CannotResume(`it belongs to \`${stored.system}.${stored.exploration}\``);
  }
  const before = systemOf(stored);
  if (!hasSameMeaning(before.code, code)) {
    const library = libraryChange(before.code, code);
    if (library) throw new CannotResume(`${library} since it was saved`, 'Finish it with the dsys that saved it');
    const changed = changedProtocols(before.code, code);
    const what = changed[0] ? `the protocol \`${changed[0].name}\`` : `the system \`${code.name}\``;
    throw new CannotResume(`${what} has changed since it was saved`, 'Undo the change to continue');
  }
  const { faults } = before.code.explorations.find(({ name }) => name === exploration) ?? {};
  const model = before.code.faultModels.find(({ name }) => name === faults);
  if (model && before.rewritten.some(({ span, change }) => change !== null && contains(model.span, span))) {
    throw new CannotResume(`\`${model.name}\` allowed other faults when it was saved`, 'Finish it with the dsys that saved it');
  }
  if (code.constants.some(({ name }) => JSON.stringify(before.constants[name]) !== JSON.stringify(constants[name]))) {
    const options = stored.settings.map((setting) => `--set ${setting}`).join(' ');
    throw new CannotResume(`it was saved ${options === '' ? 'without --set' : `with \`${options}\``}`, 'Use the same values to continue');
  }
}

function systemOf({ file, sources, system, settings, tool }: CheckpointOrigin): ReturnType<typeof queuedSystem> {
  try {
    return queuedSystem({ file, sources: [...sources], system, settings: [...settings] }, tool);
  } catch {
    throw new CannotResume(
      'this dsys cannot read the specification that was saved with it',
      `Finish it with the dsys that saved it (${releaseText(tool)})`,
    );
  }
}

/**
 * Format 1, which 5fc7739b wrote, stores only this digest. It covers the name of that build and the checked code as that build
 * represented it, so a field that is added to `SystemCode` must be left out here. The samples in test/released/stored guard this.
 */
function version1Digest({ code, exploration, constants }: WantedExploration): string {
  const identity = ['0.1.0-b51ff976', new RunningCode(withStoredWords(code)).meaning, exploration, constants];
  return createHash('sha256').update(JSON.stringify(identity)).digest('hex');
}
