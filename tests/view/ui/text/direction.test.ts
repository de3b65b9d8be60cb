import { expect, test } from 'vitest';
import { detectTextDirection } from '#view/ui/text/direction.ts';

test.each([
  // The first word is left-to-right, but most words are right-to-left.
  ['Paxos הוא אלגוריתם הסכמה', 'rtl'],
  // Most words are left-to-right, but the first is right-to-left.
  ['ما هو Raft leader election?', 'rtl'],
  // Only one word is right-to-left, and it isn't the first.
  ['What does שלום mean?', 'ltr'],
  // There are no letters.
  ['3*5*7', 'ltr'],
])('the text direction of %s is %s', (text, direction) => {
  expect(detectTextDirection(text)).toBe(direction);
});
