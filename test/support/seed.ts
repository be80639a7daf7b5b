import fc from 'fast-check';

// `choose-seed.ts` has set SEED for all processes.
fc.configureGlobal({ seed: Number(process.env.SEED) });
