const SLICE_MS = 20;

/** Lets the page respond, and reports the progress, whenever work has gone on for longer than a moment. */
export function createYielder(onProgress: (fraction: number) => void = () => {}): (fraction: number) => Promise<void> {
  let since = performance.now();
  return async (fraction) => {
    if (performance.now() - since < SLICE_MS) return;
    onProgress(fraction);
    await new Promise((resolve) => setTimeout(resolve));
    since = performance.now();
  };
}

/** Like `flatMap` over slices of this size, with pauses between them. */
export async function mapInSlices<Item, Made>(
  items: readonly Item[],
  size: number,
  make: (slice: readonly Item[]) => readonly Made[],
): Promise<readonly Made[]> {
  const pause = createYielder();
  const parts: (readonly Made[])[] = [];
  for (let from = 0; from < items.length; from += size) {
    if (from > 0) await pause(from / items.length);
    parts.push(make(items.slice(from, from + size)));
  }
  return parts.flat();
}
