/** What holds for missed questions and for Undo, whatever a learner does in a review. */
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

type Links = Record<string, string>;

interface Learner {
  services: Omit<FakeServices, 'content'> & { content: ContentService };
  model: ReviewModel;
  cardOfQuestion: Links;
  openMisses: Set<string | undefined>;
}

type Action = (learner: Learner) => unknown;

const cardsBefore: Links = {
  a: 'watch-1',
  b: 'watch-1',
  c: 'watch-2',
  d: 'watch-6',
  quiz: 'watch-4',
  other: 'watch-2',
};
/** The update retires `watch-6`, and links its question to a card that the learner hasn't started. */
const cardsAfter = { ...cardsBefore, d: 'watch-5' };

const buildCourse = (cardCount: number, cardOfQuestion: Links) =>
  fixtureContent((fixture) => {
    withManyCards(cardCount)(fixture);
    const teaches = fixture.cards[0]!.paragraph;
    fixture.items = Object.entries(cardOfQuestion).map(([id, card]) => ({ ...fixture.items[0]!, id, card, teaches }));
    fixture.drills.push({ ...validDrillFamily(), cards: ['watch-3'] });
  });
const courseBefore = buildCourse(6, cardsBefore);
const courseAfter = buildCourse(5, cardsAfter);

// With their code already loaded, a review's questions arrive within a few turns of the event loop.
await Promise.all([
  import('#view/screens/review/load-questions.ts'),
  import('#view/screens/review/question-view.tsx'),
  import('#study/planner/day-plan.ts'),
  import('#study/drills/build-drill.ts'),
]);

async function createLearner({ misses, daysKnown }: { misses: string[]; daysKnown: number }) {
  const services = fakeServices(courseBefore);
  const model = createReviewModel(services);
  const learner: Learner = { services, model, cardOfQuestion: cardsBefore, openMisses: new Set(misses) };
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
  await reopen(learner);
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

async function settle({ model }: Learner) {
  await model.retry();
  await vi.dynamicImportSettled();
  await model.retry();
}

async function reopen(learner: Learner) {
  learner.model = createReviewModel(learner.services);
  learner.model.watchEdits();
  await learner.model.load();
  await settle(learner);
}

function describeScreen({ model }: Learner) {
  const { question, answers } = model.state.value;
  const card = question?.card ?? model.card.value?.id;
  return {
    card,
    kind: question?.kind,
    question: question?.item.id,
    isAnswered: question !== undefined && answers.has(question),
  };
}

async function answer(learner: Learner, isRight: boolean) {
  const { card, kind, question, isAnswered } = describeScreen(learner);
  if (isAnswered) learner.model.closeQuestion();
  else if (question) await learner.model.answer(isRight);
  else if (card) {
    learner.model.show();
    learner.services.advanceTime({ ms: MIN_READING_MS });
    await learner.model.grade(isRight ? 'good' : 'again');
  }
  if (kind === 'missed' && !isAnswered && isRight) learner.openMisses.delete(question);
}

const fromMenu =
  (act: (learner: Learner, card: string) => unknown): Action =>
  (learner) => {
    const { card, kind } = describeScreen(learner);
    return card && kind !== 'quiz' ? act(learner, card) : undefined;
  };

const actionsInReview: Record<string, Action> = {
  right: (learner) => answer(learner, true),
  wrong: (learner) => answer(learner, false),
  skip: ({ model }) => model.skipQuestion(),
  undo: ({ model }) => model.undo(),
  postpone: fromMenu(({ model }) => model.bury()),
  suspend: fromMenu(({ model }) => model.suspend()),
  edit: fromMenu(async (learner, key) => {
    const edit = { key, texts: { prompt: 'Mine?', answer: 'Yes' } };
    await appendTestEvents(
      learner.services,
      ...buildTextsWrittenEvents('wording', [edit], `edit-${learner.services.newSeed()}`),
    );
    await learner.model.refresh();
  }),
};

const thenReopen =
  (act: Action): Action =>
  async (learner) => {
    await act(learner);
    await reopen(learner);
  };

const nextDay = thenReopen(({ services }) => services.advanceTime({ days: 1 }));

const actions: Record<string, Action> = {
  ...actionsInReview,
  closeApp: reopen,
  nextDay,
  answerAnotherQuestion: thenReopen((learner) => answerInCheck(learner, 'other', true)),
  update: thenReopen((learner) => {
    learner.services.content = courseAfter;
    learner.cardOfQuestion = cardsAfter;
  }),
};

const anyStart = fc.record({ misses: fc.subarray(['a', 'b', 'c', 'd']), daysKnown: fc.constantFrom(1, 2) });
const anyActions = (choices: Record<string, Action>) =>
  fc.array(fc.constantFrom(...Object.keys(choices), 'right', 'wrong', 'skip', 'undo'), { minLength: 4, maxLength: 20 });

async function readSuspendedCards({ services }: Learner) {
  const rows = await unwrapValue(services.progress.rows('card'));
  return rows.filter(({ isSuspended }) => isSuspended).map(({ card }) => card);
}

/** Goes through the rest of the review, and returns the missed questions that it asks. */
async function finishReview(learner: Learner) {
  const asked: string[] = [];
  for (let screen = describeScreen(learner); screen.card; screen = describeScreen(learner)) {
    if (screen.kind === 'missed' && !screen.isAnswered) asked.push(screen.question!);
    await answer(learner, true);
    await settle(learner);
  }
  return asked.toSorted();
}

test('a missed question comes back until it’s answered correctly or its card is suspended', async () => {
  let returned = 0;
  const law = fc.asyncProperty(anyStart, anyActions(actions), async (start, names) => {
    const learner = await createLearner(start);
    for (const name of names) {
      await actions[name]!(learner);
      await settle(learner);
    }
    await nextDay(learner);
    const suspended = await readSuspendedCards(learner);
    const isSuspended = (id = '') =>
      [cardsBefore, learner.cardOfQuestion].some((links) => suspended.includes(links[id]!));
    const expected = [...learner.openMisses].filter((id) => !isSuspended(id));
    expect(await finishReview(learner)).toEqual(expected);
    await nextDay(learner);
    expect(await finishReview(learner)).toEqual([]);
    returned += expected.length;
  });
  await fc.assert(law, { seed: 1, numRuns: chooseSweepSize(60, 1000) });
  expect(returned).toBeGreaterThan(40);
});

/** What's on screen and in the log, leaving out the rows that an undo has emptied again. */
async function takeSnapshot(learner: Learner) {
  const { progress } = learner.services;
  const rows = await unwrapValue(progress.rows('card'));
  return {
    screen: describeScreen(learner),
    waiting: learner.model.state.value.session.waiting,
    cards: rows.filter(({ reps, isSuspended, buriedUntil }) => reps > 0 || isSuspended || buriedUntil !== null),
    practice: await unwrapValue(progress.row('practice', 'all')),
  };
}

test('Undo takes back the last thing that the learner did, or is disabled', async () => {
  const undone = new Set();
  const law = fc.asyncProperty(anyStart, anyActions(actionsInReview), async (start, names) => {
    const learner = await createLearner(start);
    const history: { before: object; label: string }[] = [];
    for (const name of names) {
      const before = await takeSnapshot(learner);
      const canUndo = learner.model.state.value.undos.length > 0;
      await actions[name]!(learner);
      await settle(learner);
      const after = await takeSnapshot(learner);
      const isAnswer = name === 'right' || name === 'wrong';
      if (name === 'undo' && !canUndo) expect(after).toEqual(before);
      else if (name === 'undo') {
        const last = history.pop()!;
        expect(after).toEqual(last.before);
        undone.add(last.label);
      } else if (JSON.stringify(after) !== JSON.stringify(before) && !(isAnswer && before.screen.isAnswered)) {
        const { card, kind } = before.screen;
        // A drill's solution has been shown, so its card takes its place.
        const screen = isAnswer && kind === 'drill' ? { card, isAnswered: false } : before.screen;
        history.push({ before: { ...before, screen }, label: `${isAnswer ? 'answer' : name} ${kind ?? 'card'}` });
      }
    }
  });
  // Random actions seldom reach the quiz question, which follows the five cards.
  const toQuiz = Array<string>(5).fill('right');
  const examples = ['skip', 'wrong'].map((name): [{ misses: string[]; daysKnown: 1 | 2 }, string[]] => [
    { misses: [], daysKnown: 2 },
    [...toQuiz, 'undo', 'right', name, 'undo', 'undo'],
  ]);
  await fc.assert(law, { seed: 1, numRuns: chooseSweepSize(60, 1000), examples });
  expect([...undone]).toEqual(
    expect.arrayContaining(['answer card', 'answer drill', 'skip missed', 'skip quiz', 'suspend missed']),
  );
});
