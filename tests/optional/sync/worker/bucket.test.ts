/** Tests locating and listing an S3 bucket, using made-up responses. No request leaves the process. */
import { expect, test } from 'vitest';
import type { SyncNetwork } from '#optional/sync/worker/http.ts';
import { openRemote } from '#optional/sync/worker/open-remote.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';

const SERVER_TIME = '2026-03-02T09:00:00Z';

function openFakeBucket(
  respond: (url: string, init: RequestInit) => Response,
  networkOverrides: Partial<SyncNetwork> = {},
  address = 'https://bucket.example',
) {
  const network: SyncNetwork = {
    fetch: async (url, init) => respond(url, init),
    isOnline: () => true,
    nowMs: () => Date.parse(SERVER_TIME),
    wait: async () => {},
    random: () => 0,
    ...networkOverrides,
  };
  return openRemote({ kind: 's3', address, region: 'auto', accessKeyId: 'id', secret: 'the-secret' }, network);
}

const errorResponse = (status: number, code: string, extraXml = '') =>
  new Response(`<Error><Code>${code}</Code>${extraXml}</Error>`, { status });
const listResponse = (contents = '') => new Response(`<ListBucketResult>${contents}</ListBucketResult>`);
const buildEntryXml = (name: string, etag: string) =>
  `<Contents><Key>quorum/${name}</Key><ETag>${etag}</ETag><Size>3</Size></Contents>`;
const failFetch = (): never => {
  throw new TypeError('Failed to fetch');
};

test('a response that is not a listing is not mistaken for an empty bucket', async () => {
  expect(await unwrapError(openFakeBucket(() => errorResponse(200, 'NotAList')).list())).toEqual({
    kind: 'unexpected',
    status: 200,
  });
});

test.each([
  '<Region>fr-par</Region>',
  "<Message>The authorization header is malformed; the region 'auto' is wrong; expecting 'fr-par'</Message>",
])('the region that the server gives in %s is used and saved', async (regionXml) => {
  const remote = openFakeBucket((_url, { headers }) =>
    new Headers(headers).get('authorization')?.includes('/fr-par/s3/')
      ? listResponse()
      : errorResponse(400, 'AuthorizationHeaderMalformed', regionXml),
  );
  expect(await remote.locate?.()).toMatchObject({ ok: true, value: { region: 'fr-par' } });
});

test('a server that keeps rejecting the region that it asked for gets only two requests', async () => {
  let requestCount = 0;
  const remote = openFakeBucket(() =>
    errorResponse(400, 'AuthorizationHeaderMalformed', `<Region>region-${++requestCount}</Region>`),
  );
  expect([(await unwrapError(remote.list())).kind, requestCount]).toEqual(['wrong-region', 2]);
});

// Each case is the bucket's URL, the path that the learner added to it, and the expected folder. A final `/quorum`
// isn't part of the folder.
test.each([
  ['https://b.s3.example', '/apps/mine', 'apps/mine'],
  ['https://b.s3.example', '/quorum', undefined],
  ['https://s3.example/quorum', '', undefined],
  ['https://s3.example/storage/v1/s3/b', '', undefined],
  ['https://s3.example/storage/v1/s3/b', '/apps/quorum', 'apps'],
])('the bucket %s is located when its URL is followed by %j', async (address, path, folder) => {
  const respond = (url: string) =>
    url.startsWith(`${address}?`) ? listResponse() : errorResponse(403, 'AccessDenied');
  const locateResult = await openFakeBucket(respond, {}, address + path).locate?.();
  expect(locateResult?.ok && locateResult.value).toEqual(
    expect.objectContaining({ address, ...(folder && { folder }) }),
  );
  expect(locateResult?.ok && 'folder' in locateResult.value).toBe(folder !== undefined);
});

test('a device with a wrong clock signs the request again with the server’s time', async () => {
  const remote = openFakeBucket(
    (_url, { headers }) =>
      new Headers(headers).get('x-amz-date') === '20260302T090000Z'
        ? listResponse()
        : errorResponse(403, 'RequestTimeTooSkewed', `<ServerTime>${SERVER_TIME}</ServerTime>`),
    { nowMs: () => Date.UTC(2031, 0, 1) },
  );
  expect(await unwrapValue(remote.list())).toEqual([]);
});

test('the next page is requested with its continuation token, and quotes are decoded however they are escaped', async () => {
  const nextPageXml = '<IsTruncated>true</IsTruncated><NextContinuationToken>1/a+b=&amp;</NextContinuationToken>';
  const remote = openFakeBucket((url) =>
    new URL(url).searchParams.get('continuation-token') === '1/a+b=&'
      ? listResponse(buildEntryXml('b', '&#34;two&#x22;'))
      : listResponse(buildEntryXml('a', '&quot;one&quot;') + nextPageXml),
  );
  expect((await unwrapValue(remote.list())).map(({ name, version }) => `${name} ${version}`)).toEqual([
    'a one',
    'b two',
  ]);
});

test('a listing that never ends is abandoned', async () => {
  let page = 0;
  const remote = openFakeBucket(() =>
    listResponse(`<IsTruncated>true</IsTruncated><NextContinuationToken>${++page}</NextContinuationToken>`),
  );
  expect(await unwrapError(remote.list())).toEqual({ kind: 'too-large' });
});

test.each([
  ['', 1],
  ['<NextContinuationToken></NextContinuationToken>', 1],
  ['<NextContinuationToken>same</NextContinuationToken>', 2],
])('a truncated page without a new token (%j) is not requested again', async (tokenXml, expectedCount) => {
  let requestCount = 0;
  const remote = openFakeBucket(() => {
    requestCount++;
    return listResponse(`${buildEntryXml('a', 'one')}<IsTruncated>true</IsTruncated>${tokenXml}`);
  });
  expect([await unwrapError(remote.list()), requestCount]).toEqual([
    { kind: 'unexpected', status: 200 },
    expectedCount,
  ]);
});

test('only the folder is listed, without its subfolders', async () => {
  const queries: unknown[] = [];
  const remote = openFakeBucket((url) => {
    queries.push(Object.fromEntries(new URL(url).searchParams));
    return listResponse();
  });
  await unwrapValue(remote.list());
  expect(queries).toMatchObject([{ prefix: 'quorum/', delimiter: '/' }]);
});

test('being offline, an unreachable server and a missing CORS rule each give a different error', async () => {
  expect(await unwrapError(openFakeBucket(failFetch, { isOnline: () => false }).list())).toEqual({ kind: 'offline' });
  expect(await unwrapError(openFakeBucket(failFetch).list())).toEqual({ kind: 'unreachable' });
  const corsBlockedRemote = openFakeBucket((_url, { mode, headers }) =>
    mode === 'no-cors' && !headers ? new Response() : failFetch(),
  );
  expect(await unwrapError(corsBlockedRemote.list())).toEqual({ kind: 'no-cors' });
});

test('nothing is sent over plain HTTP to another machine', async () => {
  for (const address of ['http://bucket.example', 'http://localhost.example', 'http://127.0.0.1.example']) {
    expect(await unwrapError(openFakeBucket(() => listResponse(), {}, address).list())).toEqual({ kind: 'insecure' });
  }
});
