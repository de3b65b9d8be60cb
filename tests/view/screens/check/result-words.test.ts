import { expect, test } from 'vitest';
import type { Confidence } from '#assessment/response.ts';
import { resultWords } from '#screens/check/result-words.ts';

const miss = (confidence: Confidence = 'sure') => ({ confidence, isRight: false });
const hit = (confidence: Confidence = 'sure') => ({ confidence, isRight: true });

test('a perfect check is praised, whether or not the learner was sure', () => {
  expect(resultWords([hit(), hit()], true)).toMatch(/^Well done! You were sure of every answer/);
  expect(resultWords([hit(), hit('guess')], true)).toMatch(/^Well done! .* even the one that you were not sure of\.$/);
});

test('a result begins with how often the learner was sure and wrong', () => {
  expect(resultWords([miss('guess'), miss(), miss(), hit()], false)).toMatch(/^You were sure of 2 wrong answers\./);
});

test('a learner who had doubts is not called too sure', () => {
  expect(resultWords([miss('think')], false)).toMatch(/^You had doubts wherever you were wrong\. You need 8 right/);
});

test('a pass says what comes back, without a reproach', () => {
  expect(resultWords([miss(), hit()], true)).toBe(
    'Well done, you passed! Your reviews will bring back what you missed.',
  );
});

test('if a high score does not pass, the result says why', () => {
  expect(resultWords([miss(), ...Array.from({ length: 9 }, () => hit())], false)).toContain('for each objective');
});

test('a learner who has not read the whole module is pointed to the reading list', () => {
  expect(resultWords([miss()], false, 4)).toContain('Read the sections below');
  expect(resultWords([miss()], false, 1)).toContain('Read the section below');
});
