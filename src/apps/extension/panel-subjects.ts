// What the panel can show: the name of each kind, and what it was computed from.

import type { Based, Basis } from '../../output/editor-api/basis.ts';
import type { PanelSubject } from '../../output/editor-api/panel-messages.ts';

export const titles: Readonly<Record<PanelSubject['kind'], string>> = {
  run: 'Run',
  running: 'Run',
  system: 'System view',
  steps: 'Steps',
  proof: 'Proof',
  comparison: 'Comparison',
};

export function basisOf(subject: PanelSubject): Basis | undefined {
  return resultOf(subject)?.basis;
}

function resultOf(subject: PanelSubject): Based | undefined {
  switch (subject.kind) {
    case 'run':
      return subject.run;
    case 'system':
      return subject.view;
    case 'steps':
      return subject.steps;
    case 'proof':
      return subject.proof;
    case 'comparison':
      return subject.comparison;
    case 'running':
      return undefined;
  }
}
