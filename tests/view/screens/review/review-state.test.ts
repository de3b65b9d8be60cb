import { expect, test } from 'vitest';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { answerQuestion, closeQuestion, skipQuestion } from '#view/screens/review/question-transitions.ts';
import {
  startReview,
  gradeOpenCard,
  suspendOrBuryCard,
  revealCardAnswer,
  getDisplayedSession,
  markStepSaved,
  initialReviewState,
  isBusy,
  type ReviewState,
} from '#view/screens/review/review-state.ts';
import type { ScreenTransition } from '#device/services/journal/transition-saver.ts';
import { previewGrades } from '#device/services/study/grading.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const services = fakeServices(fixtureContent(withManyCards(3)));
const now = services.clock.now();
await services.progress.append([{ kind: 'sectionRead', section: 'two-harbours', module: '9.1' }], now);
const review = await readReview(services);
const [firstCard, secondCard] = review.entries.map(({ card }) => card) as [string, string];
const preview = await unwrapValue(previewGrades(services, firstCard, 1));

/** Starts the review at 0 ms. The other times in this file are milliseconds since then. */
const startTestReview = (overrides = {}) => ({
  ...startReview(
    initialReviewState,
    { review, ownCards: new Map(), questions: [], rememberedConcepts: [], ...overrides },
    0,
  ),
  preview,
});
const markSaved = (step: ScreenTransition<ReviewState> | null) => markStepSaved(step![0], step![0], []);

test('a card is graded only after its answer has been shown long enough to be read', () => {
  const revealedState = revealCardAnswer(startTestReview(), 1000);
  expect(gradeOpenCard(startTestReview(), 'good', 5000, now)).toBeNull();
  expect(gradeOpenCard(revealedState, 'good', 999 + MIN_READING_MS, now)).toBeNull();
  expect(gradeOpenCard(revealedState, 'good', 3000, now)?.slice(1)).toMatchObject([
    { kind: 'cardGraded', card: firstCard, grade: 'good', elapsedMs: 3000, dueDay: preview.dueDays.good },
  ]);
});

test('after the last card, the review stays busy until the next due day is known', () => {
  const oneCardState = startTestReview({ review: { ...review, entries: review.entries.slice(0, 1) } });
  expect(isBusy(markSaved(suspendOrBuryCard(oneCardState, 0)))).toBe(true);
});

test('the counter stays with an answered drill until it is closed and its grade is saved, in either order', () => {
  const questions = [firstCard, secondCard].map((card) => ({ card, item: { id: card }, module: '9.1', kind: 'drill' }));
  const step = answerQuestion(startTestReview({ questions }), true, 0, now)!;
  expect([markSaved(step).counts.at, getDisplayedSession(markSaved(step)).waiting[0]?.card]).toEqual([1, firstCard]);
  expect(closeQuestion(markSaved(step), 0)).toMatchObject({ counts: { at: 2 }, question: { card: secondCard } });
  const closedEarly = closeQuestion({ ...step[0], unsavedCount: 1 }, 0);
  expect(closedEarly.counts.at).toBe(1);
  expect(markStepSaved(closedEarly, step[0], []).counts.at).toBe(2);
  expect(skipQuestion(startTestReview({ questions }), 0).counts.at).toBe(1);
});
