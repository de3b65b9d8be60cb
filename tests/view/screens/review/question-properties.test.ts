/** Property tests for missed questions and Undo, which must hold whatever a learner does in a review. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { createReviewModel, type ReviewModel } from '#view/screens/review/review-model.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { completePendingEvents } from '#device/services/journal/complete-event.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

/** Maps a question's ID to its card's ID. */
type CardsByQuestion = Record<string, string>;

interface Learner {
  services: Omit<FakeServices, 'content'> & { content: ContentService };
  model: ReviewModel;
  cardOfQuestion: CardsByQuestion;
  /**
   * The IDs of the missed questions that haven't been answered correctly in a review yet. The test tracks these itself,
   * to compare them with what the review asks.
   */
  openMisses: Set<string | undefined>;
}

type LearnerAction = (learner: Learner) => unknown;

/**
 * Questions `a` to `d` are the ones that a learner may start out having missed. `a` and `b` share a card, and so do `c`
 * and `other`.
 */
const cardsBeforeUpdate: CardsByQuestion = {
  a: 'watch-1',
  b: 'watch-1',
  c: 'watch-2',
  d: 'watch-6',
  other: 'watch-2',
};
/** The update retires `watch-6`, and links its question to a card that the learner hasn't started. */
const cardsAfterUpdate = { ...cardsBeforeUpdate, d: 'watch-5' };

const buildCourse = (cardCount: number, cardOfQuestion: CardsByQuestion) =>
  fixtureContent((fixture) => {
    withManyCards(cardCount)(fixture);
    const teaches = fixture.cards[0]!.paragraph;
    fixture.items = Object.entries(cardOfQuestion).map(([id, card]) => ({ ...fixture.items[0]!, id, card, teaches }));
    fixture.drills.push({ ...validDrillFamily(), cards: ['watch-3'] });
  });
const courseBeforeUpdate = buildCourse(6, cardsBeforeUpdate);
const courseAfterUpdate = buildCourse(5, cardsAfterUpdate);

// Preload these modules, so that a review's questions arrive within a few turns of the event loop.
await Promise.all([import('#view/screens/review/question-view.tsx'), import('#study/drills/build-drill.ts')]);

/**
 * Creates a learner who has passed the check, recalled five cards on `daysKnown` days and then missed the questions in
 * `misses`.
 */
async function createLearner({ misses, daysKnown }: { misses: string[]; daysKnown: number }) {
  const services = fakeServices(courseBeforeUpdate);
  const model = createReviewModel(services);
  const learner: Learner = { services, model, cardOfQuestion: cardsBeforeUpdate, openMisses: new Set(misses) };
  await appendTestEvents(
    services,
    { kind: 'settingChanged', name: 'newCardsPerDay', value: 0 },
    { kind: 'checkFinished', attempt: 'passed', module: '9.1', right: 8, of: 10, passed: true },
  );
  for (let day = 0; day < daysKnown; day++) {
    for (const card of ['watch-1', 'watch-2', 'watch-3', 'watch-4', 'watch-6']) await appendGrade(services, card);
    services.advanceTime({ days: 100 });
  }
  for (const item of misses) await answerInCheck(learner, item, false);
  services.advanceTime({ days: 1 });
  await reopenReview(learner);
  return learner;
}

async function answerInCheck({ services, cardOfQuestion }: Learner, item: string, isRight: boolean) {
  const event = {
    kind: 'itemAnswered',
    attempt: `attempt-${services.newSeed()}`,
    module: '9.1',
    item,
    objective: 'any',
    card: cardOfQuestion[item]!,
    major: 1,
    response: { kind: 'single', chosen: 'a' },
    isRight,
    score: Number(isRight),
    confidence: 'think',
  } as const;
  const entry = { ...services.clock.now(), token: '', place: 0, events: [event] };
  await appendTestEvents(services, ...(await unwrapValue(completePendingEvents(entry, services))));
}

/** Waits for queued reads and writes, and for lazily loaded modules. `retry` flushes the model's queue. */
async function settle({ model }: Learner) {
  await model.retry();
  await vi.dynamicImportSettled();
  await model.retry();
}

async function reopenReview(learner: Learner) {
  learner.model = createReviewModel(learner.services);
  learner.model.watchLog();
  await learner.model.load();
  await settle(learner);
}

function getScreenState({ model }: Learner) {
  const { question, answers } = model.state.value;
  const card = question?.card ?? model.openCard.value?.id;
  return {
    card,
    kind: question?.kind,
    question: question?.item.id,
    isAnswered: question !== undefined && answers.has(question),
  };
}

/**
 * Answers the open question or grades the open card. If the question has already been answered, this closes it instead.
 */
async function answerOrContinue(learner: Learner, isRight: boolean) {
  const { card, kind, question, isAnswered } = getScreenState(learner);
  if (isAnswered) learner.model.closeQuestion();
  else if (question) await learner.model.answer(isRight);
  else if (card) {
    learner.model.revealAnswer();
    learner.services.advanceTime({ ms: MIN_READING_MS });
    await learner.model.grade(isRight ? 'good' : 'again');
  }
  if (kind === 'missed' && !isAnswered && isRight) learner.openMisses.delete(question);
}

/** Wraps an action from the card menu. It does nothing if no card is open. */
const createMenuAction =
  (act: (learner: Learner, card: string) => unknown): LearnerAction =>
  (learner) => {
    const { card } = getScreenState(learner);
    return card ? act(learner, card) : undefined;
  };

const actionsInReview: Record<string, LearnerAction> = {
  right: (learner) => answerOrContinue(learner, true),
  wrong: (learner) => answerOrContinue(learner, false),
  skip: ({ model }) => model.skipQuestion(),
  undo: ({ model }) => model.undo(),
  postpone: createMenuAction(({ model }) => model.bury()),
  suspend: createMenuAction(({ model }) => model.suspend()),
  edit: createMenuAction(async (learner, key) => {
    const edit = { key, texts: { prompt: 'Mine?', answer: 'Yes' } };
    await appendTestEvents(
      learner.services,
      ...buildTextsWrittenEvents('wording', [edit], `edit-${learner.services.newSeed()}`),
    );
    await learner.model.reloadOwnCards();
  }),
};

const thenReopen =
  (act: LearnerAction): LearnerAction =>
  async (learner) => {
    await act(learner);
    await reopenReview(learner);
  };

const goToNextDay = thenReopen(({ services }) => services.advanceTime({ days: 1 }));

const actions: Record<string, LearnerAction> = {
  ...actionsInReview,
  closeApp: reopenReview,
  nextDay: goToNextDay,
  answerAnotherQuestion: thenReopen((learner) => answerInCheck(learner, 'other', true)),
  update: thenReopen((learner) => {
    learner.services.content = courseAfterUpdate;
    learner.cardOfQuestion = cardsAfterUpdate;
  }),
};

const anyStart = fc.record({ misses: fc.subarray(['a', 'b', 'c', 'd']), daysKnown: fc.constantFrom(1, 2) });
/** Generates a list of action names. `right`, `wrong`, `skip` and `undo` are listed twice, to make them more likely. */
const anyActionNames = (choices: Record<string, LearnerAction>) =>
  fc.array(fc.constantFrom(...Object.keys(choices), 'right', 'wrong', 'skip', 'undo'), { minLength: 4, maxLength: 20 });

async function readSuspendedCards({ services }: Learner) {
  const rows = await unwrapValue(services.progress.rows('card'));
  return rows.filter(({ isSuspended }) => isSuspended).map(({ card }) => card);
}

/** Answers the rest of the review correctly, and returns the sorted IDs of the missed questions that it asked. */
async function finishReview(learner: Learner) {
  const askedQuestions: string[] = [];
  for (let screen = getScreenState(learner); screen.card; screen = getScreenState(learner)) {
    if (screen.kind === 'missed' && !screen.isAnswered) askedQuestions.push(screen.question!);
    await answerOrContinue(learner, true);
    await settle(learner);
  }
  return askedQuestions.toSorted();
}

test('a missed question comes back until it’s answered correctly or its card is suspended', async () => {
  let returnedCount = 0;
  const property = fc.property(anyStart, anyActionNames(actions), async (start, actionNames) => {
    const learner = await createLearner(start);
    for (const name of actionNames) {
      await actions[name]!(learner);
      await settle(learner);
    }
    await goToNextDay(learner);
    const suspendedCards = await readSuspendedCards(learner);
    const isSuspended = (id = '') =>
      [cardsBeforeUpdate, learner.cardOfQuestion].some((cardsByQuestion) =>
        suspendedCards.includes(cardsByQuestion[id]!),
      );
    const expectedQuestions = [...learner.openMisses].filter((id) => !isSuspended(id));
    expect(await finishReview(learner)).toEqual(expectedQuestions);
    await goToNextDay(learner);
    expect(await finishReview(learner)).toEqual([]);
    returnedCount += expectedQuestions.length;
  });
  await fc.assert(property, { seed: 1, numRuns: chooseSweepSize(60, 1000) });
  // Make sure that enough questions came back for the property to mean something.
  expect(returnedCount).toBeGreaterThan(40);
});

/** Captures what's on screen and in the log, leaving out card rows that an undo has reset to empty. */
async function takeSnapshot(learner: Learner) {
  const { progress } = learner.services;
  const rows = await unwrapValue(progress.rows('card'));
  return {
    screen: getScreenState(learner),
    waiting: learner.model.state.value.session.waiting,
    cards: rows.filter(({ reps, isSuspended, buriedUntil }) => reps > 0 || isSuspended || buriedUntil !== null),
    practice: await unwrapValue(progress.row('practice', 'all')),
  };
}

test('Undo reverts the learner’s last action, or is disabled', async () => {
  const undoneLabels = new Set();
  const property = fc.property(anyStart, anyActionNames(actionsInReview), async (start, actionNames) => {
    const learner = await createLearner(start);
    // The test's own undo stack: the snapshot that each Undo should restore, and a label for the action that it
    // reverts.
    const history: { before: object; label: string }[] = [];
    for (const name of actionNames) {
      const before = await takeSnapshot(learner);
      const canUndo = learner.model.state.value.undos.length > 0;
      await actions[name]!(learner);
      await settle(learner);
      const after = await takeSnapshot(learner);
      const isAnswer = name === 'right' || name === 'wrong';
      if (name === 'undo' && !canUndo) expect(after).toEqual(before);
      else if (name === 'undo') {
        const lastEntry = history.pop()!;
        expect(after).toEqual(lastEntry.before);
        undoneLabels.add(lastEntry.label);
        // Only an action that changed something can be undone, and closing an answered question doesn't count.
      } else if (JSON.stringify(after) !== JSON.stringify(before) && !(isAnswer && before.screen.isAnswered)) {
        const { card, kind } = before.screen;
        // The drill's solution has already been shown, so Undo brings back its card instead.
        const screen = isAnswer && kind === 'drill' ? { card, isAnswered: false } : before.screen;
        history.push({ before: { ...before, screen }, label: `${isAnswer ? 'answer' : name} ${kind ?? 'card'}` });
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: chooseSweepSize(60, 1000) });
  // Make sure that the runs really undid each of these kinds of action.
  expect([...undoneLabels]).toEqual(
    expect.arrayContaining(['answer card', 'answer drill', 'skip missed', 'suspend missed']),
  );
});
