/** From the worst to the best. Only `ok` and `pause` claim that a component works. */
export const tones = ['stops', 'unsafe', 'risk', 'unknown', 'degraded', 'pause', 'ok'] as const;
export type Tone = (typeof tones)[number];

/** Each tone has a sign and a word, so that none depends on color. */
export const toneSigns: Readonly<Record<Tone, readonly [sign: string, word: string]>> = {
  stops: ['✗', 'Problem'],
  unsafe: ['✗', 'Unsafe'],
  risk: ['⚠', 'Risk'],
  unknown: ['?', 'Not checked'],
  degraded: ['◑', 'Degraded'],
  pause: ['◔', 'Pauses'],
  ok: ['✓', 'Fine'],
};
