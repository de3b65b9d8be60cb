import { expect, test } from 'vitest';
import { describeSyncProblem } from '#optional/sync/screens/sync-error-messages.ts';
import type { SyncNetwork } from '#optional/sync/worker/http.ts';
import { openRemote } from '#optional/sync/worker/open-remote.ts';
import { unwrapError } from '#tests/support/stores.ts';

/** Simulates how a browser sees a bucket whose 403 response has no CORS headers. It makes no real requests. */
const network: SyncNetwork = {
  fetch: async (_url, { mode }) => {
    const response = new Response('<Error><Code>SignatureDoesNotMatch</Code></Error>', { status: 403 });
    if (mode === 'no-cors' || response.headers.has('access-control-allow-origin')) return response;
    throw new TypeError('Failed to fetch');
  },
  isOnline: () => true,
  nowMs: () => 0,
  wait: async () => {},
  random: () => 0,
};

async function explainWrongKey(bucketUrl: string, hasWorked: boolean): Promise<string> {
  const access = { kind: 's3', address: bucketUrl, region: 'auto', accessKeyId: 'id', secret: 'wrong' } as const;
  return describeSyncProblem(await unwrapError(openRemote(access, network).list()), access, hasWorked);
}

test.each([false, true])(
  'the message for a 403 without CORS headers names both possible causes (worked before: %s)',
  async (hasWorked) => {
    expect(await explainWrongKey('https://bucket.example', hasWorked)).toMatch(/CORS.*access key/);
    expect(await explainWrongKey('https://account.r2.cloudflarestorage.com/bucket', hasWorked)).toMatch(
      /access key.*CORS/,
    );
  },
);
