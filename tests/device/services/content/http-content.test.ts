import { describe, expect, test } from 'vitest';
import { ContentUnavailable } from '#device/services/content/content-service.ts';
import { createHttpContentService } from '#device/services/content/http-content.ts';

/** Maps the name of each content file to the hash in its URL. */
const files = { track: '1a', 'module-5.1': '2b' };

/**
 * Creates a content service on a fake network, whose responses contain the requested URL. The first requests fail as
 * listed in `failures`. `requestedUrls` records every requested URL.
 */
function createFakeNetwork(failures: readonly ('offline' | 'missing' | 'not JSON')[] = []) {
  const requestedUrls: string[] = [];
  const fetch = async (url: string) => {
    const failure = failures[requestedUrls.push(url) - 1];
    if (failure === 'offline') throw new TypeError('Failed to fetch');
    if (failure === 'missing') return new Response('no such file', { status: 404 });
    return new Response(failure === 'not JSON' ? '<html>' : JSON.stringify({ from: url }));
  };
  return { requestedUrls, content: createHttpContentService({ files, base: '/quorum/', fetch }) };
}

test('a file under the base path is fetched only once, even if it is needed several times', async () => {
  const { requestedUrls, content } = createFakeNetwork();
  const [firstResult, secondResult] = await Promise.all([content.track(), content.track()]);
  expect(await content.track()).toBe(firstResult);
  expect(secondResult).toBe(firstResult);
  expect(requestedUrls).toEqual(['/quorum/content/track-1a.json']);
});

test('a module that is not in the track is undefined, and nothing is fetched for it', async () => {
  const { requestedUrls, content } = createFakeNetwork();
  expect(await content.module('9.9')).toBeUndefined();
  expect(await content.check('5.1')).toBeUndefined();
  expect(requestedUrls).toEqual([]);
  expect(await content.module('5.1')).toEqual({ from: '/quorum/content/module-5.1-2b.json' });
});

describe('a file that cannot be fetched', () => {
  test.each(['offline', 'missing', 'not JSON'] as const)(
    'is unavailable when %s, and is fetched again the next time',
    async (failure) => {
      const { requestedUrls, content } = createFakeNetwork([failure]);
      await expect(content.track()).rejects.toThrow(ContentUnavailable);
      expect(await content.track()).toEqual({ from: '/quorum/content/track-1a.json' });
      expect(requestedUrls).toHaveLength(2);
    },
  );
});
