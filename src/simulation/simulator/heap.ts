/** A binary heap in an array. `pop` takes out the value that comes before all others. */
export class Heap<Value> {
  readonly #values: Value[] = [];
  readonly #isBefore: (one: Value, other: Value) => boolean;

  constructor(isBefore: (one: Value, other: Value) => boolean) {
    this.#isBefore = isBefore;
  }

  /** The value that `pop` would take out. */
  get first(): Value | undefined {
    return this.#values[0];
  }

  some(test: (value: Value) => boolean): boolean {
    return this.#values.some(test);
  }

  push(value: Value): void {
    const values = this.#values;
    let index = values.length;
    while (index > 0) {
      const parentIndex = (index - 1) >> 1;
      const parent = values[parentIndex] as Value;
      if (!this.#isBefore(value, parent)) break;
      values[index] = parent;
      index = parentIndex;
    }
    values[index] = value;
  }

  pop(): Value | undefined {
    const values = this.#values;
    const first = values[0];
    const last = values.pop();
    if (last === undefined || values.length === 0) return first;
    let index = 0;
    for (;;) {
      let childIndex = 2 * index + 1;
      if (childIndex >= values.length) break;
      if (
        childIndex + 1 < values.length &&
        this.#isBefore(values[childIndex + 1] as Value, values[childIndex] as Value)
      ) {
        childIndex++;
      }
      const child = values[childIndex] as Value;
      if (!this.#isBefore(child, last)) break;
      values[index] = child;
      index = childIndex;
    }
    values[index] = last;
    return first;
  }
}
