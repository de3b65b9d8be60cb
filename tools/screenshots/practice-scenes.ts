import type { Page } from '@playwright/test';
import { drawWrittenCheck } from '#tests/support/attempts.ts';
import type { Item } from '#content/questions/item.ts';
import { getMajorRevision } from '#content/revision.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { allItemKinds } from '#tests/study/assessment/sample-items.ts';
import { cardScenes } from './card-scenes.ts';
import { noExtraStudy, checkRadio, clickButton, type SceneCourse, type ScreenshotScene } from './scene.ts';

const checkPath = 'check/5.1/';

/**
 * Finds a question of this kind in the check. Some kinds only appear in deeper (optional) sections, so it falls back to
 * those of module 5.3.
 */
async function findItemOfKind(kind: Item['kind'], { bank, content }: SceneCourse): Promise<Item> {
  const deeperItems = (await content.deeper('5.3'))?.bank?.items ?? [];
  const item = [...bank.items, ...deeperItems].find((candidate) => candidate.kind === kind);
  if (!item) throw new Error(`The course has no ${kind} question.`);
  return item;
}

/** Makes the page load a check bank that includes a question of this kind. */
async function serveBankWith(kind: Item['kind'], page: Page, course: SceneCourse): Promise<void> {
  const items = [...new Set([...course.bank.items, await findItemOfKind(kind, course)])];
  await page.route('**/content/check-5.1*.json', (route) => route.fulfill({ json: { ...course.bank, items } }));
}

/** Returns ten items, starting with one of this kind. */
async function drawItemsStartingWith(kind: Item['kind'], course: SceneCourse): Promise<readonly Item[]> {
  const drawnItems = drawWrittenCheck(course.bank, 2);
  return [...new Set([await findItemOfKind(kind, course), ...drawnItems])].slice(0, drawnItems.length);
}

/** Two scenes for each kind of question: one unanswered, and one answered incorrectly. */
const itemScenes = allItemKinds.flatMap((kind): readonly ScreenshotScene[] => [
  {
    name: `check-${kind}`,
    path: checkPath,
    study: async (learner, course) => {
      await learner.takeCheck(course.bank, { items: await drawItemsStartingWith(kind, course), answered: 0 });
    },
    prepare: (page, course) => serveBankWith(kind, page, course),
    // The screen doesn't mention an attempt that has no answers, but this button resumes it.
    act: (page) => clickButton(page, 'New attempt'),
    readyText: /how sure (you are|are you)/i,
  },
  {
    name: `check-${kind}-missed`,
    path: checkPath,
    study: async (learner, course) => {
      const items = await drawItemsStartingWith(kind, course);
      await learner.takeCheck(course.bank, { items, answered: 1, missed: [0] });
      return `#${items[0]?.id}`;
    },
    prepare: (page, course) => serveBankWith(kind, page, course),
    readyText: 'See the section',
  },
]);

/**
 * Returns a `study` function that finishes the check, answering the items at these indexes incorrectly. The scene then
 * opens that attempt's result.
 */
const finishCheck =
  (missed: readonly number[]): NonNullable<ScreenshotScene['study']> =>
  async (learner, { bank }) => {
    const items = drawWrittenCheck(bank, 3);
    return `#${await learner.takeCheck(bank, { items, answered: items.length, missed })}`;
  };

/** Grades cards until this text appears, skipping any drills on the way. */
export async function gradeCardsUntil(page: Page, text: string | RegExp): Promise<void> {
  const target = page.getByText(text);
  const skipDrillButton = page.getByRole('button', { name: 'Show the card instead' });
  const showAnswerButton = page.getByRole('button', { name: 'Show answer' });
  for (;;) {
    await target.or(showAnswerButton).or(skipDrillButton).first().waitFor();
    if (await target.isVisible()) return;
    if (await skipDrillButton.isVisible()) await skipDrillButton.click();
    await showAnswerButton.click();
    await page.waitForTimeout(MIN_READING_MS);
    await page.locator('button:not([aria-disabled])', { hasText: 'Easy' }).click();
  }
}

const CARDS_DONE = /^(Today’s cards are done|Done for today)$/;
const gradeAllCards = (page: Page) => gradeCardsUntil(page, CARDS_DONE);

async function answerDrill(page: Page): Promise<void> {
  await checkRadio(page, 0);
  await clickButton(page, 'Submit');
}

/** A week ago, the learner got one card from each drill family correct on the first try. */
export const studyDrilledCards: NonNullable<ScreenshotScene['study']> = async (learner, { bank }) => {
  learner.goTo(7);
  for (const card of bank.drills.map(({ cards }) => cards[0])) {
    await learner.append({ kind: 'cardReset', card });
    await learner.grade(card, bank.cardMajors[card] ?? 1, 'review', 'good');
  }
};

/** Yesterday, the learner missed a question in a check. */
const missQuestionYesterday: NonNullable<ScreenshotScene['study']> = async (learner, course) => {
  learner.goTo(1);
  await learner.takeCheck(course.bank, {
    items: await drawItemsStartingWith('single', course),
    answered: 1,
    missed: [0],
  });
};

/** The learner has started up to 200 core cards, and has time to review them all today. */
const startManyCards: NonNullable<ScreenshotScene['study']> = async (learner, { content }) => {
  const { cards } = await content.deck();
  learner.goTo(7);
  for (const card of cards.filter(({ isDeeper }) => !isDeeper).slice(0, 200)) {
    await learner.append({ kind: 'cardReset', card: card.id });
    await learner.grade(card.id, getMajorRevision(card), 'review', 'hard');
  }
  learner.goTo(0);
  await learner.append({ kind: 'settingChanged', name: 'minutesPerDay', value: 60 });
};

const reviewManyCards: NonNullable<ScreenshotScene['study']> = async (learner, course) => {
  await startManyCards(learner, course);
  // Grade every card Good, because a missed card would come back when the review opens.
  await learner.review('good');
};

/** The learner has missed cards of two concepts today, and has yet to retry them. */
const missFiveCards: NonNullable<ScreenshotScene['study']> = async (learner, { content }) => {
  const { cards } = await content.deck();
  const listCards = (concept: string) => cards.filter(({ keyConcept }) => keyConcept === concept);
  learner.goTo(0);
  for (const card of [...listCards('latency').slice(0, 1), ...listCards('partial-failure').slice(0, 4)]) {
    await learner.grade(card.id, getMajorRevision(card), 'review', 'again');
  }
};

const drillPath = 'practise/drills/compare-vectors/';
const drillNoticeText = 'in place of a card you know';

export const practiceScenes: readonly ScreenshotScene[] = [
  ...cardScenes,
  { name: 'drill-start', path: drillPath, readyText: 'Start' },
  { name: 'drill-open', path: drillPath, act: (page) => clickButton(page, 'Start'), readyText: 'Level 1 of 3' },
  {
    name: 'drill-pause',
    path: drillPath,
    act: async (page) => {
      await clickButton(page, 'Start');
      for (let answered = 0; answered < 5; answered++) {
        await answerDrill(page);
        await clickButton(page, 'Next');
      }
    },
    readyText: 'of 5 right',
  },
  {
    name: 'review-drill',
    path: 'review/',
    study: studyDrilledCards,
    act: (page) => gradeCardsUntil(page, drillNoticeText),
    readyText: drillNoticeText,
  },
  { name: 'review-missed', path: 'review/', study: missQuestionYesterday, readyText: 'A question you missed' },
  { name: 'review-front', path: 'review/', study: noExtraStudy, readyText: 'Show answer' },
  {
    name: 'review-back',
    path: 'review/',
    study: noExtraStudy,
    act: (page) => clickButton(page, 'Show answer'),
    readyText: 'See the section',
  },
  {
    name: 'review-figure',
    path: 'review/',
    study: async (learner, { content }) => {
      const card = (await content.deck()).cards.find(({ id }) => id === 'raft-does-not-order-the-writes');
      learner.goTo(7);
      if (card) await learner.grade(card.id, getMajorRevision(card), 'review', 'good');
    },
    act: async (page) => {
      await gradeCardsUntil(page, 'Your lock service uses Raft');
      await clickButton(page, 'Show answer');
      await page.getByRole('group', { name: 'Card' }).getByRole('img').waitFor();
    },
    readyText: 'See the section',
  },
  {
    name: 'review-card-menu',
    path: 'review/',
    study: noExtraStudy,
    act: (page) => clickButton(page, 'Card options'),
    readyText: 'Suspend',
  },
  {
    name: 'review-reword',
    path: 'review/',
    study: noExtraStudy,
    act: async (page) => {
      await clickButton(page, 'Card options');
      await clickButton(page, 'Edit');
    },
    readyText: 'In your words',
  },
  { name: 'review-done', path: 'review/', study: noExtraStudy, act: gradeAllCards, readyText: CARDS_DONE },
  {
    name: 'review-done-one',
    path: 'review/#1',
    study: noExtraStudy,
    act: (page) => gradeCardsUntil(page, 'You remembered it'),
    readyText: 'You remembered it',
  },
  {
    name: 'review-done-missed',
    path: 'review/',
    study: missFiveCards,
    act: gradeAllCards,
    readyText: 'you missed are below',
  },
  { name: 'review-many', path: 'review/', study: startManyCards, readyText: 'Show answer' },
  { name: 'today-many', path: '', study: startManyCards, readyText: /days of study$/ },
  { name: 'review-done-many', path: 'review/', study: reviewManyCards, readyText: /^Done for now$/ },
  { name: 'review-nothing-due', path: 'review/', readyText: 'Nothing is due' },
  { name: 'check-start-first', path: checkPath, readyText: 'Start' },
  { name: 'check-start', path: checkPath, study: noExtraStudy, readyText: 'Your attempts' },
  ...itemScenes,
  {
    name: 'check-right',
    path: checkPath,
    study: async (learner, course) => {
      const items = await drawItemsStartingWith('single', course);
      await learner.takeCheck(course.bank, { items, answered: 1 });
      return `#${items[0]?.id}`;
    },
    readyText: 'See the section',
  },
  { name: 'check-perfect', path: checkPath, study: finishCheck([]), readyText: 'A perfect score' },
  { name: 'check-passed', path: checkPath, study: finishCheck([2]), readyText: '9 of 10' },
  { name: 'check-not-passed', path: checkPath, study: finishCheck([0, 2, 5, 7]), readyText: '6 of 10' },
];
