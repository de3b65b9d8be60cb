/** How a bucket is found and listed, with answers made up here. No request leaves the process. */
import { expect, test } from 'vitest';
import type { SyncNetwork } from '#device/sync/http.ts';
import { openRemote } from '#device/sync/open-remote.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';

const NOW = '2026-03-02T09:00:00Z';

function bucket(
  answer: (url: string, init: RequestInit) => Response,
  changes: Partial<SyncNetwork> = {},
  address = 'https://bucket.example',
) {
  const network: SyncNetwork = {
    fetch: async (url, init) => answer(url, init),
    isOnline: () => true,
    nowMs: () => Date.parse(NOW),
    wait: async () => {},
    random: () => 0,
    ...changes,
  };
  return openRemote({ kind: 's3', address, region: 'auto', accessKeyId: 'id', secret: 'the-secret' }, network);
}

const error = (status: number, code: string, more = '') =>
  new Response(`<Error><Code>${code}</Code>${more}</Error>`, { status });
const list = (inside = '') => new Response(`<ListBucketResult>${inside}</ListBucketResult>`);
const entry = (name: string, tag: string) =>
  `<Contents><Key>quorum/${name}</Key><ETag>${tag}</ETag><Size>3</Size></Contents>`;
const lost = (): never => {
  throw new TypeError('Failed to fetch');
};

test('an answer that is no list does not pass for an empty bucket', async () => {
  expect(await unwrapError(bucket(() => error(200, 'NotAList')).list())).toEqual({ kind: 'unexpected', status: 200 });
});

test.each([
  '<Region>fr-par</Region>',
  "<Message>The authorization header is malformed; the region 'auto' is wrong; expecting 'fr-par'</Message>",
])('the region that the server names in %s is used and kept', async (named) => {
  const remote = bucket((_url, { headers }) =>
    new Headers(headers).get('authorization')?.includes('/fr-par/s3/')
      ? list()
      : error(400, 'AuthorizationHeaderMalformed', named),
  );
  expect(await remote.locate?.()).toMatchObject({ ok: true, value: { region: 'fr-par' } });
});

test('a server that refuses its own region is asked only twice', async () => {
  let asked = 0;
  const remote = bucket(() => error(400, 'AuthorizationHeaderMalformed', `<Region>region-${++asked}</Region>`));
  expect([(await unwrapError(remote.list())).kind, asked]).toEqual(['wrong-region', 2]);
});

test.each([
  ['https://b.s3.example', '/apps/mine', 'apps/mine'],
  ['https://b.s3.example', '/quorum', undefined],
  ['https://s3.example/quorum', '', undefined],
  ['https://s3.example/storage/v1/s3/b', '', undefined],
  ['https://s3.example/storage/v1/s3/b', '/apps/quorum', 'apps'],
])('the bucket %s is found when %j follows it', async (address, path, folder) => {
  const answer = (url: string) => (url.startsWith(`${address}?`) ? list() : error(403, 'AccessDenied'));
  const located = await bucket(answer, {}, address + path).locate?.();
  expect(located?.ok && located.value).toEqual(expect.objectContaining({ address, ...(folder && { folder }) }));
  expect(located?.ok && 'folder' in located.value).toBe(folder !== undefined);
});

test('a device with a wrong clock signs again with the time of the server', async () => {
  const remote = bucket(
    (_url, { headers }) =>
      new Headers(headers).get('x-amz-date') === '20260302T090000Z'
        ? list()
        : error(403, 'RequestTimeTooSkewed', `<ServerTime>${NOW}</ServerTime>`),
    { nowMs: () => Date.UTC(2031, 0, 1) },
  );
  expect(await unwrapValue(remote.list())).toEqual([]);
});

test('the next page is asked for with its token, and quotes are read in every spelling', async () => {
  const more = '<IsTruncated>true</IsTruncated><NextContinuationToken>1/a+b=&amp;</NextContinuationToken>';
  const remote = bucket((url) =>
    new URL(url).searchParams.get('continuation-token') === '1/a+b=&'
      ? list(entry('b', '&#34;two&#x22;'))
      : list(entry('a', '&quot;one&quot;') + more),
  );
  expect((await unwrapValue(remote.list())).map(({ name, version }) => `${name} ${version}`)).toEqual([
    'a one',
    'b two',
  ]);
});

test('a list that never ends is given up', async () => {
  expect(await unwrapError(bucket(() => list('<IsTruncated>true</IsTruncated>')).list())).toEqual({
    kind: 'too-large',
  });
});

test('no network, a server that is down and a missing CORS rule are told apart', async () => {
  expect(await unwrapError(bucket(lost, { isOnline: () => false }).list())).toEqual({ kind: 'offline' });
  expect(await unwrapError(bucket(lost).list())).toEqual({ kind: 'unreachable' });
  const blocked = bucket((_url, { mode, headers }) => (mode === 'no-cors' && !headers ? new Response() : lost()));
  expect(await unwrapError(blocked.list())).toEqual({ kind: 'no-cors' });
});

test('nothing is sent over plain HTTP to another machine', async () => {
  for (const address of ['http://bucket.example', 'http://localhost.example', 'http://127.0.0.1.example']) {
    expect(await unwrapError(bucket(() => list(), {}, address).list())).toEqual({ kind: 'insecure' });
  }
});
