/** The number of seeds that one bitmap covers. */
const pieceSize = 65_536;

/** A set of seeds, stored as a sparse collection of bitmaps. A billion consecutive seeds take 125 MB. */
export class SeedSet {
  private readonly pieces = new Map<number, Uint32Array>();
  private count = 0;
  /** Caches the most recently used bitmap, because seeds are mostly consecutive. */
  private number = -1;
  private piece: Uint32Array | undefined;

  get size(): number {
    return this.count;
  }

  has(seed: number): boolean {
    const piece = this.pieceOf(seed);
    const at = seed % pieceSize;
    return piece !== undefined && ((piece[at >>> 5] as number) & (1 << (at & 31))) !== 0;
  }

  /** Returns whether the seed was new. */
  add(seed: number): boolean {
    if (this.has(seed)) return false;
    if (!this.piece) {
      this.piece = new Uint32Array(pieceSize / 32);
      this.pieces.set(this.number, this.piece);
    }
    const at = seed % pieceSize;
    (this.piece[at >>> 5] as number) |= 1 << (at & 31);
    this.count += 1;
    return true;
  }

  isSubsetOf(other: SeedSet): boolean {
    return [...this.pieces].every(([number, piece]) => {
      const others = other.pieces.get(number);
      return piece.every((bits, at) => (bits & ~(others?.[at] ?? 0)) === 0);
    });
  }

  private pieceOf(seed: number): Uint32Array | undefined {
    const number = Math.floor(seed / pieceSize);
    if (number !== this.number) {
      this.number = number;
      this.piece = this.pieces.get(number);
    }
    return this.piece;
  }
}
