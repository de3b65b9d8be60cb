const SLICE_MS = 20;

/**
 * Returns a function for a long task to await regularly. Once the task has run for `SLICE_MS`, that function reports
 * progress and yields to the event loop, so that the page stays responsive.
 */
export function createYielder(onProgress: (fraction: number) => void = () => {}): (fraction: number) => Promise<void> {
  let sliceStartMs = performance.now();
  return async (fraction) => {
    if (performance.now() - sliceStartMs < SLICE_MS) return;
    onProgress(fraction);
    await new Promise((resolve) => setTimeout(resolve));
    sliceStartMs = performance.now();
  };
}

/** Like `flatMap` over slices of `sliceSize` items, but yields between slices to keep the page responsive. */
export async function mapInSlices<Item, Output>(
  items: readonly Item[],
  sliceSize: number,
  mapSlice: (slice: readonly Item[]) => readonly Output[],
): Promise<readonly Output[]> {
  const yieldIfNeeded = createYielder();
  const results: (readonly Output[])[] = [];
  for (let start = 0; start < items.length; start += sliceSize) {
    if (start > 0) await yieldIfNeeded(start / items.length);
    results.push(mapSlice(items.slice(start, start + sliceSize)));
  }
  return results.flat();
}
