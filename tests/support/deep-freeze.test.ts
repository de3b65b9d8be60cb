import { expect, test } from 'vitest';
import { getPinnedCourse } from './pinned-course.ts';
import { deepFreeze } from './deep-freeze.ts';

test('no test can change the course that the files share', () => {
  const card = getPinnedCourse().modules[0]!.cards[0]!.value;
  expect(() => Object.assign(card, { prompt: 'Changed?' })).toThrow(TypeError);
});

test('a frozen map refuses changes to itself and to its values', () => {
  const { files } = deepFreeze({ files: new Map([['a', [1]]]) });
  expect(() => files.delete('a')).toThrow(TypeError);
  expect(() => files.get('a')!.push(2)).toThrow(TypeError);
});
