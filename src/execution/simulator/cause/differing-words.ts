// A word-by-word diff of two similar values, based on their longest common subsequence.

/** A run of words that either all differ from the other text or all match it. */
export interface DiffSegment {
  readonly text: string;
  readonly differs: boolean;
}

/** Matches string literals, names with their index, numbers with their unit, white space, and single symbols. */
const word = /"(?:[^"\\]|\\.)*"?|[\p{L}_][\p{L}\p{N}_]*(?:\.\p{L}[\p{L}\p{N}_]*)*(?:\[(?:\d+|"(?:[^"\\]|\\.)*")\])?|-?\d[\w.]*|\s+|./gsu;

export function wordsOf(text: string): readonly string[] {
  return text.match(word) ?? [];
}

/** Splits both texts into matching and differing runs. */
export function differingWords(a: string, b: string): readonly [readonly DiffSegment[], readonly DiffSegment[]] {
  const [left, right] = [wordsOf(a), wordsOf(b)];
  const common = commonLengths(left, right);
  const [sameLeft, sameRight] = [left.map(() => false), right.map(() => false)];
  const width = right.length + 1;
  for (let i = 0, j = 0; i < left.length && j < right.length;) {
    if (left[i] === right[j]) {
      sameLeft[i] = true;
      sameRight[j] = true;
      i += 1;
      j += 1;
    } else if ((common[(i + 1) * width + j] as number) >= (common[i * width + j + 1] as number)) i += 1;
    else j += 1;
  }
  return [joined(left, sameLeft), joined(right, sameRight)];
}

/** For each pair of positions, the length of the longest common subsequence of the two suffixes. */
function commonLengths(left: readonly string[], right: readonly string[]): Uint16Array {
  const width = right.length + 1;
  const lengths = new Uint16Array((left.length + 1) * width);
  for (let i = left.length - 1; i >= 0; i -= 1) {
    for (let j = right.length - 1; j >= 0; j -= 1) {
      lengths[i * width + j] =
        left[i] === right[j]
          ? (lengths[(i + 1) * width + j + 1] as number) + 1
          : Math.max(lengths[(i + 1) * width + j] as number, lengths[i * width + j + 1] as number);
    }
  }
  return lengths;
}

function joined(words: readonly string[], same: readonly boolean[]): readonly DiffSegment[] {
  const stretches: { text: string; differs: boolean }[] = [];
  words.forEach((text, at) => {
    const last = stretches.at(-1);
    const differs = !same[at];
    if (last?.differs === differs) last.text += text;
    else stretches.push({ text, differs });
  });
  return stretches;
}
