import { expect, test } from 'vitest';
import { createClassNameGenerator } from '#build/css-names.ts';

test('the name of a class does not depend on where the repository is', () => {
  const here = createClassNameGenerator('/home/ada/quorum', false)(
    'card',
    '/home/ada/quorum/src/view/ui/card.module.css',
  );
  const there = createClassNameGenerator('/srv/build', false)('card', '/srv/build/src/view/ui/card.module.css');
  expect(here).toBe(there);
});

test('the same class in two files gets two different names', () => {
  const name = createClassNameGenerator('/q', false);
  expect(name('card', '/q/src/view/ui/card.module.css')).not.toBe(name('card', '/q/src/view/ui/list.module.css'));
});

test('in development, the name of a class contains the name of its file', () => {
  expect(createClassNameGenerator('/q', true)('card', '/q/src/view/ui/sheet.module.css')).toBe('sheet__card');
});
