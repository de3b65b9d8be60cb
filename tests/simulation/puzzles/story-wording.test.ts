import { expect, test } from 'vitest';
import { replacePhrasesDeep } from '#simulation/puzzles/story-wording.ts';

test.each([
  ['the backups of a backup', { backup: 'follower' }, 'the backups of a follower'],
  ['write x, write y', { write: 'save', 'write x': 'book' }, 'book, save y'],
  ['A tells B', { A: 'B', B: 'A' }, 'B tells A'],
  ['A·1 (1+0)', { '·': ':', ' (1+0)': '' }, 'A:1'],
  ['as it was', {}, 'as it was'],
])('“%s” with the replacements %j becomes “%s”', (text, replacements, expected) => {
  expect(replacePhrasesDeep(text, replacements)).toBe(expected);
});

test('the fields that identify a message are never reworded', () => {
  const message = { key: 'answer', kind: 'answer', brief: 'answer', age: 1 };
  expect(replacePhrasesDeep([message], { answer: 'reply' })).toEqual([{ ...message, brief: 'reply' }]);
});
