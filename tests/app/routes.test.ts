import { expect, test } from 'vitest';
import { toCanonicalPath } from '#app/navigation/canonical-path.ts';
import { matchRoute, routes } from '#app/routes.ts';
import { routeGroups } from '#tests/e2e/support/routes.ts';

test.each([
  ['/', '/', {}],
  ['/learn/5.1', '/learn/:module/', { module: '5.1' }],
  ['/learn/5.2/leader-leases/', '/learn/:module/:section/', { module: '5.2', section: 'leader-leases' }],
  ['/reference/raft/', '/reference/:protocol/', { protocol: 'raft' }],
  ['/questions/review/', '/questions/review/', {}],
  ['/learn/records/', '/learn/records/:record?/', {}],
  ['/learn/records/a%20b/', '/learn/records/:record?/', { record: 'a b' }],
  ['/you/sources', '/you/sources/', {}],
])('%s matches the route %s', (path, route, params) => {
  expect(matchRoute(path)).toMatchObject({ route: { path: route }, params });
});

test.each(['/nowhere/', '/learn/5.1/leases/more/', '/review/5.1/'])('%s has no route', (path) => {
  expect(matchRoute(path)).toBeUndefined();
});

test('every route opens a screen, and its path ends with a slash', async () => {
  for (const { open, path } of routes) {
    const screen = await open();
    expect(screen.load, path).toBeTypeOf('function');
    expect(screen.View, path).toBeTypeOf('function');
    expect(path.endsWith('/')).toBe(true);
  }
});

test('a path is recognised with a query, a hash or index.html, and without its trailing slash', () => {
  for (const path of [
    '/learn',
    '/learn/',
    '/learn//',
    '/learn?x=1',
    '/learn/#books',
    '/learn/index.html',
    '/learn/index.html?x=1#y',
  ]) {
    expect(toCanonicalPath(path)).toBe('/learn/');
  }
  expect(toCanonicalPath('/index.html')).toBe('/');
  expect(toCanonicalPath('')).toBe('/');
});

test('the browser tests visit every route', () => {
  const urls = routeGroups.flatMap(([{ paths }]) => paths);
  const visitedRoutes = urls.map((url) => matchRoute(`/${url.replace(/\?.*/, '')}`)?.route.path);
  // `undefined` is for the URL that matches no route.
  expect(new Set(visitedRoutes)).toEqual(new Set([...routes.map(({ path }) => path), undefined]));
});
