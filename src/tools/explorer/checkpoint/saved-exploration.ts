export { CannotResume } from '../search/checkpoint.ts';
export { misreadsConstants, stepChangesSince, stepSemanticsVersion } from '../search/step-semantics.ts';

export const explorationFormat = 'dsys-exploration';
/** Files of version 1 have no header, only a digest. */
export const explorationVersion = 2;
