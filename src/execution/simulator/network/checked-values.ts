/** The bytes that the marks may take. A value that is forgotten costs its time again. */
const maxBytes = 2 ** 25;
const maxValues = 100_000;

/** Which nodes have checked each of the latest values. */
export class CheckedValues {
  private readonly marks = new Map<string, Uint8Array>();
  private readonly capacity: number;

  constructor(private readonly nodeCount: number) {
    this.capacity = Math.min(maxValues, Math.ceil(maxBytes / nodeCount));
  }

  /** Returns whether the value is new to the node. */
  add(value: string, node: number): boolean {
    const marks = this.marks.get(value) ?? this.begin(value);
    const isNew = marks[node] === 0;
    marks[node] = 1;
    return isNew;
  }

  forget(node: number): void {
    for (const marks of this.marks.values()) marks[node] = 0;
  }

  private begin(value: string): Uint8Array {
    if (this.marks.size >= this.capacity) this.marks.delete(this.marks.keys().next().value!);
    const marks = new Uint8Array(this.nodeCount);
    this.marks.set(value, marks);
    return marks;
  }
}
