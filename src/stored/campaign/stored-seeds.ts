import type { SeedOutcome } from '../../execution/simulator/scenario-setup.ts';
import { type JudgedSeed, judgedSeed, type SeedKind } from '../../execution/simulator/verdicts/judged-seed.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { RunningCode } from '../running-code.ts';
import type { StoredBlock } from './campaign-record.ts';
import { isOld, OldOutcomes } from './old-outcomes.ts';
import { decodeOutcome } from './outcome-text.ts';
import type { SeedBlock } from './seed-block.ts';
import { seedsInOrder } from './seeds-in-order.ts';

/** Yields a part's seeds in ascending order, in the form from which verdicts are computed. Outcomes are decoded lazily. */
export function* judgedSeeds(
  blocks: readonly StoredBlock[],
  open: (block: StoredBlock) => SeedBlock,
  { code, running, scenario }: { readonly code: SystemCode; readonly running: RunningCode; readonly scenario: Scenario },
): Generator<JudgedSeed> {
  let old: OldOutcomes | null = null;
  for (const { block, at } of seedsInOrder(blocks, open)) {
    if (isOld(block.kindAt(at).text)) {
      old ??= new OldOutcomes(code, running);
      yield judgedSeed(scenario, old.decode(block.outcomeAt(at), scenario));
    } else yield new StoredSeed(block, at, running);
  }
}

class StoredSeed implements JudgedSeed {
  readonly seed: number;
  readonly kind: SeedKind;
  readonly numbers: ArrayLike<number>;

  constructor(
    private readonly block: SeedBlock,
    private readonly at: number,
    private readonly running: RunningCode,
  ) {
    this.seed = block.seeds[at] as number;
    this.kind = block.kindAt(at);
    this.numbers = block.numbersAt(at);
  }

  get digest(): string {
    return this.block.digestAt(this.at);
  }

  outcome(): SeedOutcome {
    return decodeOutcome(this.block.outcomeAt(this.at), this.running);
  }
}
