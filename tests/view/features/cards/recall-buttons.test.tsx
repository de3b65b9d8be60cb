// @vitest-environment happy-dom
import { fireEvent, render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { RecallButtons } from '#view/features/cards/recall-buttons.tsx';

function pressing(keys: string, isShown: boolean): readonly string[] {
  const done: string[] = [];
  const answer = (isKnown: boolean) => done.push(isKnown ? 'known' : 'missed');
  render(<RecallButtons {...{ isShown, answer }} isFirst={false} show={() => done.push('shown')} />);
  for (const key of keys) fireEvent.keyDown(document.body, { key });
  return done;
}

test('0 and 1 mean missed, and 2, 3 and Space mean known', () => {
  expect(pressing('0123 4', true)).toEqual(['missed', 'missed', 'known', 'known', 'known']);
});

test('no key grades a card before its answer is shown', () => {
  expect(pressing('0123 ', false)).toEqual(['shown']);
});
