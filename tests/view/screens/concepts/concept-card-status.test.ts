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
import { emptyQuizHistory } from '#study/progress/course/quiz-history.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';

/** A study day, counted from 1 January 1970. */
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
const startedRow: CardRow = {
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
  rememberedSpans: [],
  isSureAndWrong: false,
  isSuspended: false,
  buriedUntil: null,
  reworded: null,
};
const deck = { ...(await fixtureContent().deck()), cards: [card] };
const emptyRows = {
  sections: [],
  concepts: [],
  puzzles: [],
  days: [],
  checks: [],
  practice: undefined,
  quizHistory: emptyQuizHistory,
  ownDeck: undefined,
};

/** Formats the status of a card whose row has these overrides. `null` means that the card has no row. */
function formatStatus(overrides: Partial<CardRow> | null, deckCard = card, settings = defaultSettings): string {
  const cardRow = overrides ? { ...startedRow, ...overrides } : undefined;
  const collection = buildCollection(
    deck,
    { ...emptyRows, ...emptyStanding, offset: 0, settings, cardRows: cardRow ? [cardRow] : [] },
    today,
  );
  return formatConceptCardStatus(toCardWithStatus(deckCard, cardRow, today), collection);
}

test('a card that was never graded is new', () => {
  expect(formatStatus(null)).toBe('not seen yet');
  expect(formatStatus({ memory: null, dueDay: null, lastDay: null })).toBe('not seen yet');
});

test('a card shows when it’s next due, and how likely the learner is to recall it now', () => {
  expect(formatStatus({})).toBe('due in 9 days · 100\u00a0% chance of remembering');
  // The card's stability is 10 days, which is the time that recall takes to fall to 90 %.
  expect(formatStatus({ lastDay: today - 10 })).toBe('due in 9 days · 90\u00a0% chance of remembering');
});

test('with a weekly review, a card is due on the day of that review', () => {
  // Today is a Friday.
  expect(formatStatus({ dueDay: today }, card, { ...defaultSettings, reviewOn: 'monday' })).toMatch(/^due in 3 days/);
});

test('an overdue card is shown as due today', () => {
  expect(formatStatus({ lastDay: today - 40, dueDay: today - 30 })).toMatch(/^due today/);
});

test('if the clock was set back, recall is still at most 100 %', () => {
  expect(formatStatus({ lastDay: today + 5 })).toContain('100\u00a0% chance of remembering');
});

test('a buried card is due on the day that it’s unburied', () => {
  expect(formatStatus({ dueDay: today, buriedUntil: today + 1 })).toMatch(/^due tomorrow/);
});

test('a suspended card is shown as suspended', () => {
  expect(formatStatus({ isSuspended: true })).toBe('suspended');
});

test('a card with a new major revision is new again', () => {
  expect(formatStatus({}, { ...card, rev: '2.0' })).toBe('not seen yet');
});

test('the summary leaves out states that no card has', () => {
  const cards = [undefined, undefined, startedRow, { ...startedRow, isSuspended: true }].map((cardRow) =>
    toCardWithStatus(card, cardRow, today),
  );
  expect(formatStatusCounts(cards)).toBe('2 not seen yet, 1 started, 1 suspended');
  expect(formatStatusCounts(cards.slice(0, 2))).toBe('2 not seen yet');
});
