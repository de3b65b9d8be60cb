import type { Result } from '#base/result.ts';
import type { SyncError, SyncDependencies } from './sync-types.ts';

/** Jitter is added to these delays, because two devices that write to a repository at the same time conflict. */
const RETRY_DELAYS_MS = [500, 1500, 4000];

/** Retries `operation` after a transient error. If the first attempt fails, `shouldRetryOnce` can allow a retry too. */
export async function withRetries<Value>(
  network: SyncDependencies['network'],
  operation: (attempt: number) => Promise<Result<Value, SyncError>>,
  shouldRetryOnce: (error: SyncError) => boolean = () => false,
): Promise<Result<Value, SyncError>> {
  for (let attempt = 0; ; attempt++) {
    const result = await operation(attempt);
    const delayMs = RETRY_DELAYS_MS[attempt];
    if (result.ok || delayMs === undefined) return result;
    if (!isRetryable(result.error, attempt) && !(attempt === 0 && shouldRetryOnce(result.error))) return result;
    await network.wait(delayMs * (0.5 + network.random()));
  }
}

/** One lost response looks the same as a missing CORS rule, so `no-cors` is retried after the first attempt only. */
const isRetryable = ({ kind }: SyncError, attempt: number): boolean =>
  kind === 'busy' || (kind === 'no-cors' && attempt === 0);
