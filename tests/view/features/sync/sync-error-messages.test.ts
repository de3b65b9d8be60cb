import { expect, test } from 'vitest';
import { describeSyncProblem } from '#view/features/sync/sync-error-messages.ts';
import type { SyncNetwork } from '#device/sync/http.ts';
import { openRemote } from '#device/sync/open-remote.ts';
import { unwrapError } from '#tests/support/stores.ts';

/** A bucket whose 403 has no CORS headers, as a browser sees it. No request leaves the process. */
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

async function explainWrongKey(address: string, hasWorked: boolean): Promise<string> {
  const access = { kind: 's3', address, region: 'auto', accessKeyId: 'id', secret: 'wrong' } as const;
  return describeSyncProblem(await unwrapError(openRemote(access, network).list()), access, hasWorked);
}

test.each([false, true])('a 403 without CORS headers names both causes (worked before: %s)', async (hasWorked) => {
  expect(await explainWrongKey('https://bucket.example', hasWorked)).toMatch(/CORS.*access key/);
  expect(await explainWrongKey('https://account.r2.cloudflarestorage.com/bucket', hasWorked)).toMatch(
    /access key.*CORS/,
  );
});
