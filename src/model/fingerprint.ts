const double = new Float64Array(1);
const halves = new Int32Array(double.buffer);

/** Mixes numbers into 64 bits, for keys of memos: text as long as what it stands for would be mostly garbage to collect. */
export class Fingerprint {
  private readonly state = Int32Array.of(0x243f6a88, 0x85a308d3);
  private length = 0;

  /** A whole number of 32 bits. Two multiplicative hashes, each stirred by the other (after cyrb53, in the public domain). */
  word(word: number): void {
    const { state } = this;
    const two = Math.imul((state[1] as number) ^ word, 1_597_334_677);
    const one = Math.imul((state[0] as number) ^ word, 2_654_435_761) ^ (two >>> 15);
    state[0] = one;
    state[1] = two ^ (one >>> 13);
    this.length++;
  }

  number(value: number): void {
    double[0] = value;
    this.word(halves[0] as number);
    this.word(halves[1] as number);
  }

  /** The bits, and how much went into them. */
  get text(): string {
    return `${(this.state[0] as number) >>> 0}.${(this.state[1] as number) >>> 0}.${this.length}`;
  }
}
