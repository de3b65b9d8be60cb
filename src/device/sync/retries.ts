import type { Result } from '#base/result.ts';
import type { SyncError, SyncDependencies } from './sync-types.ts';

/** Two devices that write at the same moment collide in a repository, so the pauses vary at random around these. */
const PAUSES_MS = [500, 1500, 4000];

/** Begins `work` again after an error that usually passes within seconds, and once after one that `isDoubted`. */
export async function withRetries<Value>(
  network: SyncDependencies['network'],
  work: (tries: number) => Promise<Result<Value, SyncError>>,
  isDoubted: (error: SyncError) => boolean = () => false,
): Promise<Result<Value, SyncError>> {
  for (let tries = 0; ; tries++) {
    const result = await work(tries);
    const pauseMs = PAUSES_MS[tries];
    if (result.ok || pauseMs === undefined) return result;
    if (!isWorthRetrying(result.error, tries) && !(tries === 0 && isDoubted(result.error))) return result;
    await network.wait(pauseMs * (0.5 + network.random()));
  }
}

/** A single lost answer looks like a missing CORS rule, so we believe in that only the second time. */
const isWorthRetrying = ({ kind }: SyncError, tries: number): boolean =>
  kind === 'busy' || (kind === 'no-cors' && tries === 0);
