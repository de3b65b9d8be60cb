import { fireEvent, render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { RecallButtons } from '#view/features/cards/recall-buttons.tsx';

/** Presses each character of `keys` in turn, and returns the actions that the buttons triggered. */
function pressKeys(keys: string, isShown: boolean): readonly string[] {
  const actions: string[] = [];
  const answer = (isKnown: boolean) => actions.push(isKnown ? 'known' : 'missed');
  render(<RecallButtons {...{ isShown, answer }} isFirst={false} show={() => actions.push('shown')} />);
  for (const key of keys) fireEvent.keyDown(document.body, { key });
  return actions;
}

test('0 and 1 mean missed, and 2, 3 and Space mean known', () => {
  expect(pressKeys('0123 4', true)).toEqual(['missed', 'missed', 'known', 'known', 'known']);
});

test('no key grades a card before its answer is shown', () => {
  expect(pressKeys('0123 ', false)).toEqual(['shown']);
});
