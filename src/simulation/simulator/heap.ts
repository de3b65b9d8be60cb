/** A binary min-heap stored in an array. `pop` removes the first value according to `isBefore`. */
export class Heap<Value> {
  readonly #values: Value[] = [];
  readonly #isBefore: (a: Value, b: Value) => boolean;

  constructor(isBefore: (a: Value, b: Value) => boolean) {
    this.#isBefore = isBefore;
  }

  /** The value that `pop` would return. */
  get first(): Value | undefined {
    return this.#values[0];
  }

  some(predicate: (value: Value) => boolean): boolean {
    return this.#values.some(predicate);
  }

  push(value: Value): void {
    const values = this.#values;
    // Sift up: move parents down until the new value fits.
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
    const firstValue = values[0];
    const lastValue = values.pop();
    if (lastValue === undefined || values.length === 0) return firstValue;
    // Sift down: move children up until the last value fits.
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
      if (!this.#isBefore(child, lastValue)) break;
      values[index] = child;
      index = childIndex;
    }
    values[index] = lastValue;
    return firstValue;
  }
}
