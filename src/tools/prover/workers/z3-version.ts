/** Proofs are limited by Z3's own steps, which differ between versions. */
export const z3Version = '5.5.0';
