/** Up to three copies of a message are counted exactly. This count stands for any number of copies, so a delivery doesn't lower it. */
export const unbounded = 4;
/** A stored entry has 14 bits for its message and two for its count. */
export const maxMessages = 1 << 14;

/** An upper bound on the copies of each message that are in flight. Changes can be undone, because each successor makes only a few. */
export class MessageBag {
  /** By message. */
  readonly counts = new Uint8Array(maxMessages);
  /** The first `length` entries are distinct. Of those, `emptied` have a count of 0 until the next `undo`. */
  readonly messages = new Uint16Array(maxMessages);
  length = 0;
  emptied = 0;
  /** For each change, its message and the earlier count. */
  private readonly undoLog: number[] = [];

  clear(): void {
    const { counts, length, messages } = this;
    for (let at = 0; at < length; at++) counts[messages[at] as number] = 0;
    this.length = 0;
  }

  /** Sets a positive count permanently. */
  set(message: number, count: number): void {
    if (this.counts[message] === 0) this.messages[this.length++] = message;
    this.counts[message] = count;
  }

  /** Adds or removes one copy until `undo` is called. A step must add its messages before it removes one, so that none is listed twice. */
  change(message: number, by: 1 | -1): void {
    const before = this.counts[message] as number;
    if (before === unbounded || before + by < 0) return;
    this.undoLog.push(message, before);
    this.set(message, before + by);
    if (before + by === 0) this.emptied += 1;
  }

  undo(): void {
    const { counts, undoLog } = this;
    while (undoLog.length > 0) {
      const before = undoLog.pop() as number;
      counts[undoLog.pop() as number] = before;
      if (before === 0) this.length -= 1;
    }
    this.emptied = 0;
  }
}

const blockBits = 20;
const blockSize = 1 << blockBits;
/** The room for a stored bag is rounded up, so that it can usually grow in place. */
const roomFor = (length: number): number => (length | 15) + 1;

/** Stores many bags. Each is its length followed by its entries, and is known by its position. */
export class StoredBags {
  private readonly blocks: Uint16Array[] = [];
  private end = 0;
  private readonly joined = new MessageBag();

  get bytes(): number {
    return 2 * this.end;
  }

  add(bag: MessageBag): number {
    const room = roomFor(bag.length);
    if (this.end + room > this.blocks.length * blockSize) this.end = (this.blocks.push(new Uint16Array(blockSize)) - 1) * blockSize;
    this.end += room;
    return this.write(this.end - room, bag);
  }

  read(position: number, into: MessageBag): void {
    const block = this.blocks[position >>> blockBits] as Uint16Array;
    const start = position & (blockSize - 1);
    into.clear();
    for (let at = start + 1, last = start + (block[start] as number); at <= last; at++)
      into.set((block[at] as number) >> 2, ((block[at] as number) & 3) + 1);
  }

  /** Whether a stored bag has at least as many copies of each message as `bag`. */
  includes(position: number, { counts, length, emptied }: MessageBag): boolean {
    const block = this.blocks[position >>> blockBits] as Uint16Array;
    const start = position & (blockSize - 1);
    let covered = 0;
    for (let at = start + 1, last = start + (block[start] as number); at <= last; at++) {
      const entry = block[at] as number;
      const count = counts[entry >> 2] as number;
      if (count !== 0 && count <= (entry & 3) + 1) covered++;
    }
    return covered === length - emptied;
  }

  /** Raises the counts of a stored bag until it includes `bag`. Returns its position, which may be a new one. */
  join(position: number, { counts, length, messages }: MessageBag): number {
    const { joined } = this;
    this.read(position, joined);
    const room = roomFor(joined.length);
    for (let at = 0; at < length; at++) {
      const message = messages[at] as number;
      if ((counts[message] as number) > (joined.counts[message] as number)) joined.set(message, counts[message] as number);
    }
    return joined.length < room ? this.write(position, joined) : this.add(joined);
  }

  private write(position: number, { counts, length, messages }: MessageBag): number {
    const block = this.blocks[position >>> blockBits] as Uint16Array;
    const start = position & (blockSize - 1);
    let last = start;
    for (let at = 0; at < length; at++) {
      const message = messages[at] as number;
      if (counts[message] !== 0) block[++last] = (message << 2) + (counts[message] as number) - 1;
    }
    block[start] = last - start;
    return position;
  }
}
