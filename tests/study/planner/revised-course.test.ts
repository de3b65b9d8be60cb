/**
 * A learner studies the fixture course. Then an update splits its section, or moves, removes or adds cards and
 * questions.
 */
import { expect, test } from 'vitest';
import { countDueCards } from '#study/planner/due-cards.ts';
import { listUnstartedCourseCards } from '#study/planner/new-cards.ts';
import { buildReview } from '#study/planner/review.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import { listCourseSteps } from '#study/progress/course/next-step.ts';
import { loadMissedQuestions } from '#view/screens/review/load-questions.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { validFixture, type CourseFixture } from '#tests/authoring/fixture.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { createScriptedLearner, type ScriptedLearner } from '#tests/support/scripted-learner.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const now = { at: Date.UTC(2026, 11, 26, 12), offset: 0 };
const sectionLocation = { section: 'two-harbours', module: '9.1' };

/** Switches the learner to a copy of the fixture course with this change applied, and returns that course. */
const updateCourse = (learner: ScriptedLearner, change: (fixture: CourseFixture) => void): ContentService =>
  (learner.services.content = fixtureContent(change));
const loadCollection = (learner: ScriptedLearner) => unwrapValue(readCollection(learner.services));

/** Splits the section in two. The second half gets a new ID, and the card `reply-is-lost` moves into it. */
function splitSection({ section, deeper, module, cards }: CourseFixture): void {
  // The fixture writes every entry in `deeper` to a file, and module.json decides whether it's a core section.
  deeper.push({ ...section, id: 'second-half' });
  module.sections.push('second-half');
  cards.find(({ id }) => id === 'reply-is-lost')!.paragraph = 'second-half#letter-and-reply';
}

/** Creates a learner who read the section a month ago and graded one of its cards. */
async function createReturningLearner(): Promise<ScriptedLearner> {
  const learner = createScriptedLearner(fixtureContent(), now);
  learner.goTo(30);
  await learner.grade('reply-is-lost', 1, 'recall', 'good');
  await learner.append({ kind: 'sectionRead', ...sectionLocation });
  learner.goTo(0);
  return learner;
}

test('a passed module stays passed and is not offered again when it gains a section and loses its questions', async () => {
  const learner = await createReturningLearner();
  await learner.append({ kind: 'checkFinished', attempt: 'one', module: '9.1', right: 9, of: 10, passed: true });
  const content = updateCourse(learner, (fixture) => {
    splitSection(fixture);
    for (const item of fixture.items) item.id = `new-${item.id}`;
  });
  const { modules } = await content.track();
  const { studyRows } = await loadCollection(learner);
  expect(modules[0]?.sections).toHaveLength(2);
  expect(computeModuleState(modules[0]!, studyRows)).toMatchObject({ state: 'passed', best: { right: 9 } });
  expect(listCourseSteps(studyRows)).toEqual([]);
});

test('a card that moves to the unread half of a section stays in the reviews, with its schedule', async () => {
  const learner = await createReturningLearner();
  const before = await loadCollection(learner);
  updateCourse(learner, splitSection);
  const after = await loadCollection(learner);
  expect(after.cards.get('reply-is-lost')?.section).toBe('second-half');
  expect(buildReview(after).entries).toContainEqual({ card: 'reply-is-lost', isNew: false });
  expect(after.rows).toEqual(before.rows);
});

test('a card that is removed is neither asked nor counted as due', async () => {
  const learner = await createReturningLearner();
  expect(countDueCards(await loadCollection(learner))).toBe(1);
  updateCourse(learner, (fixture) => void (fixture.cards = fixture.cards.filter(({ id }) => id !== 'reply-is-lost')));
  const collection = await loadCollection(learner);
  expect(buildReview(collection).entries.map(({ card }) => card)).not.toContain('reply-is-lost');
  expect(countDueCards(collection)).toBe(0);
});

test('a missed question that’s removed along with its card doesn’t keep the review open', async () => {
  const learner = await createReturningLearner();
  learner.goTo(1);
  await learner.review('easy');
  await learner.grade('retired', 1, 'review', 'again');
  await learner.append({ kind: 'questionAnswered', item: 'any', module: '9.1', card: 'retired', isRight: false });
  learner.goTo(0);
  const { missed, collection } = await readReview(learner.services);
  expect([missed, countDueCards(collection)]).toEqual([[], 0]);
});

test.each([
  ['due', 9, []],
  ['waiting for a retry', 0, []],
  ['reset', 9, [{ kind: 'cardReset', card: 'reply-is-lost' }]],
] as const)('a card that a newer device has revised isn’t asked here when it’s %s', async (_state, daysAgo, events) => {
  const learner = await createReturningLearner();
  learner.goTo(daysAgo);
  await learner.grade('reply-is-lost', 2, 'review', 'again');
  for (const event of events) await learner.append(event);
  learner.goTo(0);
  await learner.review('easy');
  const collection = await loadCollection(learner);
  const filtered = await unwrapValue(readFilteredReview(learner.services, '?from=course'));
  expect([buildReview(collection).entries, filtered.entries, countDueCards(collection)]).toEqual([[], [], 0]);
});

test('new cards in a finished section join the next review', async () => {
  const learner = await createReturningLearner();
  updateCourse(learner, withManyCards(25));
  learner.goTo(1);
  expect((await readReview(learner.services)).entries.filter(({ isNew }) => isNew)).toHaveLength(25);
  await learner.review('easy');
  expect(listUnstartedCourseCards(await loadCollection(learner))).toEqual([]);
});

const { id: missedItem, card: missedCard } = validFixture().items[0]!;

function relinkQuestions(fixture: CourseFixture): void {
  for (const item of fixture.items) item.card = 'water-is-between';
}

function retireMissedCard(fixture: CourseFixture): void {
  relinkQuestions(fixture);
  fixture.cards = fixture.cards.filter(({ id }) => id !== missedCard);
}

test.each<[string, (fixture: CourseFixture) => unknown, string, string[]]>([
  ['has another card by now comes back in that card’s place', relinkQuestions, 'water-is-between', [missedItem]],
  ['has lost its card comes back in its new card’s place', retireMissedCard, 'water-is-between', [missedItem]],
  ['was removed leaves its card to be asked', ({ items }) => items.shift(), missedCard, []],
])('a missed question that %s', async (_, change, firstCard, returningItemIds) => {
  const learner = await createReturningLearner();
  learner.goTo(1);
  await learner.grade(missedCard, 1, 'review', 'again');
  await learner.append({ kind: 'questionAnswered', item: missedItem, module: '9.1', card: missedCard, isRight: false });
  learner.goTo(0);
  updateCourse(learner, change);
  const review = await readReview(learner.services);
  expect(review.entries.find(({ isNew }) => !isNew)?.card).toBe(firstCard);
  const questions = await loadMissedQuestions(learner.services, review);
  expect(questions).toMatchObject(returningItemIds.map((id) => ({ item: { id }, card: firstCard })));
});
