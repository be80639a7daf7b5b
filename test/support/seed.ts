import * as fc from 'fast-check';
import { generatorSeed } from './tries.ts';

fc.configureGlobal({ seed: generatorSeed });
