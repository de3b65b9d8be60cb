import { expect, test } from 'vitest';
import { detectTextDirection } from '#view/ui/text/direction.ts';

test.each([
  ['Paxos הוא אלגוריתם הסכמה', 'rtl'],
  ['ما هو Raft leader election?', 'rtl'],
  ['What does שלום mean?', 'ltr'],
  ['3*5*7', 'ltr'],
])('the text direction of %s is %s', (text, direction) => {
  expect(detectTextDirection(text)).toBe(direction);
});
