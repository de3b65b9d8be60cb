import { expect, test } from 'vitest';
import type { DeckCard } from '#content/compiled.ts';
import { buildCollection } from '#study/planner/collection.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import {
  formatStatusCounts,
  toCardWithStatus,
  formatConceptCardStatus,
} from '#view/screens/concepts/concept-card-status.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';

const today = 20_000;
const card: DeckCard = {
  id: 'ferry',
  concept: 'crossing',
  keyConcept: 'crossing',
  paragraph: 'a#b',
  sources: [],
  angle: 'case',
  prompt: 'How many?',
  answer: 'Two.',
  module: '9.1',
};
const row: CardRow = {
  card: 'ferry',
  major: 1,
  knownDay: 0,
  legacyKnownDay: 0,
  reviewDay: null,
  isToRetry: false,
  memory: { stability: 10, difficulty: 5 },
  dueDay: today + 9,
  lastDay: today,
  latestDay: today,
  introducedDay: today,
  reps: 1,
  firstOfDay: [true],
  retention: 0.9,
  misses: { real: 0, expected: 0 },
  missedDays: 0,
  daysKnown: 1,
  isMissedOnLastDay: false,
  firstAnswers: [],
  heldDays: 0,
  isMissedLate: false,
  isSureAndWrong: false,
  isSuspended: false,
  buriedUntil: null,
  reworded: null,
};
const deck = { ...(await fixtureContent().deck()), cards: [card] };
const none = { sections: [], concepts: [], puzzles: [], days: [], checks: [], practice: undefined, ownDeck: undefined };

function words(change: Partial<CardRow> | null, of = card, settings = defaultSettings): string {
  const changed = change ? { ...row, ...change } : undefined;
  const queue = buildCollection(
    deck,
    { ...none, ...emptyStanding, offset: 0, settings, cardRows: changed ? [changed] : [] },
    today,
  );
  return formatConceptCardStatus(toCardWithStatus(of, changed, today), queue);
}

test('a card that was never graded is new', () => {
  expect(words(null)).toBe('new');
  expect(words({ memory: null, dueDay: null, lastDay: null })).toBe('new');
});

test('a card shows when it returns, and how likely the learner is to recall it now', () => {
  expect(words({})).toBe('due in 9 days · estimated recall 100\u00a0%');
  expect(words({ lastDay: today - 10 })).toBe('due in 9 days · estimated recall 90\u00a0%');
});

test('with a weekly review, a card is due on the day of that review', () => {
  // Today is a Friday.
  expect(words({ dueDay: today }, card, { ...defaultSettings, reviewOn: 'monday' })).toMatch(/^due in 3 days/);
});

test('an overdue card is shown as due today', () => {
  expect(words({ lastDay: today - 40, dueDay: today - 30 })).toMatch(/^due today/);
});

test('if the clock was set back, recall is still at most 100 %', () => {
  expect(words({ lastDay: today + 5 })).toContain('estimated recall 100\u00a0%');
});

test('a buried card returns on the day until which it is buried', () => {
  expect(words({ dueDay: today, buriedUntil: today + 1 })).toMatch(/^due tomorrow/);
});

test('a card that was put away says so', () => {
  expect(words({ isSuspended: true })).toBe('suspended');
});

test('a card with a new major revision is new again', () => {
  expect(words({}, { ...card, rev: '2.0' })).toBe('new');
});

test('the summary leaves out states that no card has', () => {
  const cards = [undefined, undefined, row, { ...row, isSuspended: true }].map((each) =>
    toCardWithStatus(card, each, today),
  );
  expect(formatStatusCounts(cards)).toBe('2 new, 1 started, 1 suspended');
  expect(formatStatusCounts(cards.slice(0, 2))).toBe('2 new');
});
