import type { Tone } from '../../services/what-if-answers.ts';
import type { CellStatus } from './system-overview.ts';

export { toneSigns } from '../../../findings/tone.ts';

export const toneOfStatus: Readonly<Record<CellStatus, Tone>> = {
  fine: 'ok',
  degraded: 'degraded',
  pauses: 'pause',
  'not-checked': 'unknown',
  stops: 'stops',
  unsafe: 'unsafe',
};
