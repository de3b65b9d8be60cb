import { expect, test } from 'vitest';
import { getPinnedCourse } from './pinned-course.ts';
import { deepFreeze } from './deep-freeze.ts';

test('a test can’t mutate the course that’s shared between test files', () => {
  const card = getPinnedCourse().modules[0]!.cards[0]!.value;
  expect(() => Object.assign(card, { prompt: 'Changed?' })).toThrow(TypeError);
});

test('a frozen map rejects changes to itself and to its values', () => {
  const { files } = deepFreeze({ files: new Map([['a', [1]]]) });
  expect(() => files.delete('a')).toThrow(TypeError);
  expect(() => files.get('a')!.push(2)).toThrow(TypeError);
});
