import { expect, test } from 'vitest';
import { allScenes, selectScenes } from '#tools/screenshots/all-scenes.ts';
import { matchRoute, routes } from '#app/routes.ts';

test('every screen has a scene', () => {
  const shownRoutes = new Set(allScenes.map(({ path }) => matchRoute(`/${path.replace(/[?#].*/, '')}`)?.route));
  expect(routes.filter((route) => !shownRoutes.has(route)).map(({ path }) => path)).toEqual([]);
});

test('an argument that matches no scene is rejected, even alongside one that does match', () => {
  expect(selectScenes(['today', 'tomorrow', '--publsh'])).toEqual({ ok: false, error: ['tomorrow', '--publsh'] });
});
