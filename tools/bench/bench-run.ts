import { serve } from '#build/serve.mjs';
import type { Patience } from './measure.ts';

/** What each benchmark gets to work with. */
export interface Bench {
  readonly root: string;
  /** A temporary folder, which is deleted at the end. */
  readonly folder: string;
  readonly patience: Patience;
}

/** Serves a folder for as long as `use` takes. */
export async function hosted<Value>(folder: string, use: (url: string) => Promise<Value>): Promise<Value> {
  const { url, close } = await serve({ root: folder });
  try {
    return await use(url);
  } finally {
    await close();
  }
}

/** Calls `run` several times, one after the other, so that the runs do not slow each other down. */
export async function repeated<Value>(
  count: number,
  run: (index: number) => Promise<Value>,
): Promise<readonly Value[]> {
  const results: Value[] = [];
  for (let index = 0; index < count; index++) results.push(await run(index));
  return results;
}
