import { expect, test } from 'vitest';
import type { CheckBank } from '#content/compiled.ts';
import { findNextItem, findOpenAttempt, startAttempt, type CheckAnswer } from '#study/assessment/check-attempt.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { buildReadingList } from '#study/assessment/reading-list.ts';
import { emptyBank, buildSingleChoiceItem } from './sample-items.ts';

const items = ['lease-ends', 'clock-jumps', 'token-is-old', 'vote-is-split'].map((id, index) => ({
  ...buildSingleChoiceItem(id, index < 2 ? 'tell-time' : 'lead'),
  teaches: index < 3 ? `leases#p-${id}` : 'voting#p-split',
}));
const bank: CheckBank = {
  ...emptyBank,
  objectives: [
    { id: 'tell-time', text: 'Tell the time' },
    { id: 'lead', text: 'Lead' },
  ],
  items,
  places: {
    'leases#p-lease-ends': 'Leases',
    'leases#p-clock-jumps': 'Leases',
    'leases#p-token-is-old': 'Leases',
    'voting#p-split': 'Voting',
  },
};
const answer = (item: string, isRight: boolean, confidence: CheckAnswer['confidence'] = 'sure'): CheckAnswer => ({
  item,
  objective: 'lead',
  response: { kind: 'single', chosen: 'right' },
  isRight,
  score: isRight ? 1 : 0,
  confidence,
});
const attempt = (change: Partial<CheckRow> = {}): CheckRow => ({ ...startAttempt(bank, [], 7, 1000), ...change });

test('the same seed at the same moment gives the same attempt', () => {
  expect(attempt()).toEqual(attempt());
  expect(startAttempt(bank, [], 8, 1000).attempt).not.toBe(attempt().attempt);
});

test('an item that was removed from the bank is skipped', () => {
  const row = attempt({ items: ['gone', 'clock-jumps', 'lease-ends'] });
  expect(findNextItem(row, bank)?.id).toBe('clock-jumps');
  expect(
    findNextItem({ ...row, answers: [answer('clock-jumps', true), answer('lease-ends', true)] }, bank),
  ).toBeUndefined();
});

test('a later attempt asks a missed question itself, and its twin only once it was answered rightly', () => {
  const twinOf = (id: string, other: string) => ({
    ...buildSingleChoiceItem(id, 'lead'),
    twin: { id: other, answer: '' },
  });
  const twins = { ...bank, items: [twinOf('clear', 'fog'), twinOf('fog', 'clear')] };
  const earlier = (isRight: boolean) => attempt({ items: ['fog'], answers: [answer('fog', isRight)] });
  expect(startAttempt(twins, [earlier(false)], 1, 0).items).toEqual(['fog']);
  expect(startAttempt(twins, [earlier(true), earlier(false)], 1, 0).items).toEqual(['clear']);
});

test('a finished attempt is not open', () => {
  const finished = attempt({ result: { right: 4, of: 4, passed: false, at: 5 } });
  const open = attempt({ attempt: 'open' });
  expect(findOpenAttempt([open, finished])).toBe(open);
  expect(findOpenAttempt([finished])).toBeUndefined();
});

test('an unfinished attempt is left once a later one has started, and does not come back when that one ends', () => {
  const left = attempt({ attempt: 'left' });
  const later = attempt({ startedAt: 2000 });
  expect(findOpenAttempt([later, left])).toBe(later);
  expect(findOpenAttempt([{ ...later, result: { right: 4, of: 10, passed: false, at: 3000 } }, left])).toBeUndefined();
});

test('a near miss skips only the sections that were asked about and answered rightly', () => {
  const answers = [answer('clock-jumps', false), answer('lease-ends', true), answer('vote-is-split', true)];
  const unread = ['unasked', 'leases', 'voting'].map((id) => ({ id, title: id }));
  const listAfter = (right: number) =>
    buildReadingList(attempt({ answers, result: { right, of: 10, passed: right >= 8, at: 0 } }), bank, unread);
  const leases = { id: 'leases', missed: 1 };
  expect(listAfter(6)).toMatchObject({ toRead: [{ id: 'unasked', missed: 0 }, leases], toSkip: ['voting'] });
  for (const right of [5, 8]) expect(listAfter(right)).toMatchObject({ toRead: [leases], toSkip: [] });
});
