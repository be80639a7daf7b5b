import { addCoverage, type CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import type { LostSeed } from '../../execution/simulator/verdicts/lost-seeds.ts';
import { SeedBlock, SeedBlockBuilder } from './seed-block.ts';
import { SeedSet } from './seed-set.ts';

/*
 * The in-memory state of a campaign. A campaign consists of parts, one for each variant of a scenario. For each part,
 * the record tracks which seeds have finished and where their outcomes are, either in memory or in a campaign file.
 */

/** The maximum number of seeds in one block. */
export const maxBlockSeeds = 4_096;

/** The location of a block's compressed bytes in a campaign file. */
export interface BlockLocation {
  readonly file: string;
  readonly offset: number;
  readonly length: number;
}

/** A block of outcomes for the seeds from `first` to `last`, held in memory or in a file. */
export interface StoredBlock {
  readonly first: number;
  readonly last: number;
  readonly content: Uint8Array | BlockLocation;
}

/** Thrown when a stored block contains a seed that the record already has. */
export class DuplicateSeedError extends Error {
  constructor(
    readonly seed: number,
    readonly variant: string,
  ) {
    super(`seed ${seed} is there twice`);
  }
}

/** The outcomes of one part's seeds so far. */
export class PartRecord {
  constructor(private readonly variant = '') {}

  /** The seeds that have an outcome. */
  readonly seeds = new SeedSet();
  /** The number of seeds whose outcome alone makes the scenario fail. */
  failing = 0;
  /** The first seed that reached a limit. */
  limit = Number.POSITIVE_INFINITY;
  lost: LostSeed[] = [];
  /** The coverage of all finished seeds, or null if coverage is not measured. */
  coverage: CoverageData | null = null;
  /** The coverage of the seeds that have not been saved yet. */
  unsaved: CoverageData | null = null;
  /** The blocks that are full or have been saved. */
  private blocks: StoredBlock[] = [];
  private open: SeedBlockBuilder | null = null;

  /** Adds the outcomes of an encoded `SeedBlock`, skipping seeds that are already recorded. */
  add(bytes: Uint8Array, coverage: CoverageData | null = null): void {
    const block = new SeedBlock(bytes);
    for (let at = 0; at < block.length; at += 1) {
      if (this.note(block, at)) block.copyTo(this.openFor(block.width), at);
    }
    if (!coverage) return;
    if (this.unsaved) addCoverage(this.unsaved, coverage);
    else this.unsaved = structuredClone(coverage);
    this.cover(coverage);
  }

  /** Adds a block that is stored in a file. Throws if it contains a seed that is already recorded. */
  addStored(block: SeedBlock, content: BlockLocation): void {
    for (let at = 0; at < block.length; at += 1)
      if (!this.note(block, at)) throw new DuplicateSeedError(block.seeds[at] as number, this.variant);
    this.blocks.push({ first: block.seeds[0] as number, last: block.seeds.at(-1) as number, content });
  }

  cover(coverage: CoverageData): void {
    if (this.coverage) addCoverage(this.coverage, coverage);
    else this.coverage = coverage;
  }

  /** Closes the block under construction and returns all blocks. */
  closed(): StoredBlock[] {
    this.close();
    return this.blocks;
  }

  /** Replaces the blocks after their outcomes were rewritten to another file. */
  moved(blocks: StoredBlock[]): void {
    this.blocks = blocks;
  }

  private note(block: SeedBlock, at: number): boolean {
    const seed = block.seeds[at] as number;
    if (!this.seeds.add(seed)) return false;
    const { fails, limit } = block.kindAt(at);
    if (fails) this.failing += 1;
    if (limit) this.limit = Math.min(this.limit, seed);
    return true;
  }

  private openFor(width: number): SeedBlockBuilder {
    if (this.open && (this.open.width !== width || this.open.length === maxBlockSeeds)) this.close();
    this.open ??= new SeedBlockBuilder(width);
    return this.open;
  }

  private close(): void {
    if (!this.open) return;
    this.blocks.push(storedBlock(this.open));
    this.open = null;
  }
}

export function storedBlock(builder: SeedBlockBuilder): StoredBlock {
  const { first, last } = builder;
  return { first, last, content: builder.build() };
}

/** The outcomes of a request's seeds so far, by part. */
export class CampaignRecord {
  /** Keyed by the stored name of the variant, which is '' without `vary`. */
  readonly parts = new Map<string, PartRecord>();

  part(variant: string | null): PartRecord {
    let part = this.parts.get(variant ?? '');
    if (!part) {
      part = new PartRecord(variant ?? '');
      this.parts.set(variant ?? '', part);
    }
    return part;
  }

  get seeds(): number {
    return [...this.parts.values()].reduce((sum, { seeds }) => sum + seeds.size, 0);
  }
}

/** Selects every `of`-th seed of a part, starting with the `index`-th. `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}
