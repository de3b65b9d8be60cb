import { expect, test } from 'vitest';
import { createClassNameGenerator } from '#build/bundle/css-names.ts';

test('a class name doesn’t depend on the repository’s location', () => {
  const localName = createClassNameGenerator('/home/ada/quorum', false)(
    'card',
    '/home/ada/quorum/src/view/ui/card.module.css',
  );
  const serverName = createClassNameGenerator('/srv/build', false)('card', '/srv/build/src/view/ui/card.module.css');
  expect(localName).toBe(serverName);
});

test('the same class in two files gets two different names', () => {
  const generateName = createClassNameGenerator('/q', false);
  expect(generateName('card', '/q/src/view/ui/card.module.css')).not.toBe(
    generateName('card', '/q/src/view/ui/list.module.css'),
  );
});

test('in development, a class name includes its file’s name', () => {
  expect(createClassNameGenerator('/q', true)('card', '/q/src/view/ui/sheet.module.css')).toBe('sheet__card');
});
