/** The event queue of a simulation by hand: a 4-ary heap of slots. Of equal times, the one pushed first comes first. */
export class TypedHeap {
  /** The time of what was popped last. */
  now = 0;
  private readonly slots: Int32Array;
  private readonly times: Float64Array;
  private readonly orders: Float64Array;
  private size = 0;
  private inserted = 0;

  constructor(capacity: number) {
    this.slots = new Int32Array(capacity);
    this.times = new Float64Array(capacity);
    this.orders = new Float64Array(capacity);
  }

  push(slot: number, time: number): void {
    const { slots, times, orders } = this;
    let at = this.size++;
    while (at > 0) {
      const parent = (at - 1) >> 2;
      if ((times[parent] as number) <= time) break;
      slots[at] = slots[parent] as number;
      times[at] = times[parent] as number;
      orders[at] = orders[parent] as number;
      at = parent;
    }
    slots[at] = slot;
    times[at] = time;
    orders[at] = this.inserted++;
  }

  get waiting(): number {
    return this.size;
  }

  pop(): number {
    const { slots, times, orders } = this;
    const first = slots[0] as number;
    this.now = times[0] as number;
    const size = --this.size;
    const slot = slots[size] as number;
    const time = times[size] as number;
    const order = orders[size] as number;
    let at = 0;
    for (;;) {
      let least = 4 * at + 1;
      if (least >= size) break;
      const end = Math.min(least + 4, size);
      let leastTime = times[least] as number;
      for (let child = least + 1; child < end; child += 1) {
        const childTime = times[child] as number;
        if (childTime < leastTime || (childTime === leastTime && (orders[child] as number) < (orders[least] as number))) {
          least = child;
          leastTime = childTime;
        }
      }
      if (leastTime > time || (leastTime === time && (orders[least] as number) > order)) break;
      slots[at] = slots[least] as number;
      times[at] = leastTime;
      orders[at] = orders[least] as number;
      at = least;
    }
    slots[at] = slot;
    times[at] = time;
    orders[at] = order;
    return first;
  }
}
