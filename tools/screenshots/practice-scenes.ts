import type { Page } from '@playwright/test';
import { drawCheckItems } from '#study/assessment/check-draw.ts';
import type { Item } from '#content/questions/item.ts';
import { getMajorRevision } from '#content/revision.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { allItemKinds } from '#tests/study/assessment/sample-items.ts';
import { cardScenes } from './card-scenes.ts';
import { noExtraStudy, checkRadio, clickButton, type SceneCourse, type ScreenshotScene } from './scene.ts';

const check = 'check/5.1/';

/** Some kinds are only asked in deeper sections, so the check borrows a question from there. */
async function itemOf(kind: Item['kind'], { bank, content }: SceneCourse): Promise<Item> {
  const deeper = (await content.deeper('5.3'))?.bank?.items ?? [];
  const item = [...bank.items, ...deeper].find((each) => each.kind === kind);
  if (!item) throw new Error(`The course has no ${kind} question.`);
  return item;
}

async function serveBankWith(kind: Item['kind'], page: Page, course: SceneCourse): Promise<void> {
  const items = [...new Set([...course.bank.items, await itemOf(kind, course)])];
  await page.route('**/content/check-5.1*.json', (route) => route.fulfill({ json: { ...course.bank, items } }));
}

/** Ten items, beginning with one of this kind. */
async function beginningWith(kind: Item['kind'], course: SceneCourse): Promise<readonly Item[]> {
  const drawn = drawCheckItems(course.bank, 2);
  return [...new Set([await itemOf(kind, course), ...drawn])].slice(0, drawn.length);
}

const itemScenes = allItemKinds.flatMap((kind): readonly ScreenshotScene[] => [
  {
    name: `check-${kind}`,
    path: check,
    study: async (learner, course) => {
      await learner.takeCheck(course.bank, { items: await beginningWith(kind, course), answered: 0 });
    },
    prepare: (page, course) => serveBankWith(kind, page, course),
    // An attempt without an answer is not mentioned, but the button goes on with it.
    act: (page) => clickButton(page, 'New attempt'),
    readyText: /how sure (you are|are you)/i,
  },
  {
    name: `check-${kind}-missed`,
    path: check,
    study: async (learner, course) => {
      const items = await beginningWith(kind, course);
      await learner.takeCheck(course.bank, { items, answered: 1, missed: [0] });
      return `#${items[0]?.id}`;
    },
    prepare: (page, course) => serveBankWith(kind, page, course),
    readyText: 'See the lesson',
  },
]);

const finished =
  (missed: readonly number[]): NonNullable<ScreenshotScene['study']> =>
  async (learner, { bank }) => {
    const items = drawCheckItems(bank, 3);
    return `#${await learner.takeCheck(bank, { items, answered: items.length, missed })}`;
  };

/** Grades cards until this text appears, and declines the drills on the way. */
export async function gradeCardsUntil(page: Page, words: string | RegExp): Promise<void> {
  const done = page.getByText(words);
  const decline = page.getByRole('button', { name: 'Show the card instead' });
  const skipQuiz = page.getByRole('button', { name: 'Skip', exact: true });
  const show = page.getByRole('button', { name: 'Show answer' });
  for (;;) {
    await done.or(show).or(decline).or(skipQuiz).first().waitFor();
    if (await done.isVisible()) return;
    if (await skipQuiz.isVisible()) {
      await skipQuiz.click();
      continue;
    }
    if (await decline.isVisible()) await decline.click();
    await show.click();
    await page.waitForTimeout(MIN_READING_MS);
    await page.locator('button:not([aria-disabled])', { hasText: 'Easy' }).click();
  }
}

const CARDS_DONE = /^(Today’s cards are done|Done for today)$/;
const answerAll = (page: Page) => gradeCardsUntil(page, CARDS_DONE);

async function answerDrill(page: Page): Promise<void> {
  await checkRadio(page, 0);
  await clickButton(page, 'Submit');
}

/** Two days ago, the learner knew a card of each family on the first try. */
export const studyDrilledCards: NonNullable<ScreenshotScene['study']> = async (learner, { bank }) => {
  learner.goTo(2);
  for (const card of bank.drills.map(({ cards }) => cards[0])) {
    await learner.append({ kind: 'cardReset', card });
    await learner.grade(card, bank.cardMajors[card] ?? 1, 'review', 'good');
  }
};

/** Yesterday, the learner missed a question in a check. */
const missedYesterday: NonNullable<ScreenshotScene['study']> = async (learner, course) => {
  learner.goTo(1);
  await learner.takeCheck(course.bank, { items: await beginningWith('single', course), answered: 1, missed: [0] });
};

/** The learner has passed the check, and the only due card is one that has a question and that they've known twice. */
const isReadyForQuiz: NonNullable<ScreenshotScene['study']> = async (learner, { bank, content }) => {
  const { cards } = await content.deck();
  const known = cards.find(({ id, paragraph }) =>
    bank.items.some((item) => item.card === id && item.teaches === paragraph),
  );
  if (!known) throw new Error('No card has a question on its own step.');
  await learner.append(
    { kind: 'checkFinished', attempt: 'passed', module: bank.module.id, right: 9, of: 10, passed: true },
    ...cards.filter((card) => card !== known).map(({ id }) => ({ kind: 'cardSuspended', card: id }) as const),
    { kind: 'cardReset', card: known.id },
  );
  for (const daysAgo of [60, 59]) {
    learner.goTo(daysAgo);
    await learner.grade(known.id, getMajorRevision(known), 'review', 'good');
  }
};

/** The learner has begun every card of the core, and has time for 200 of them today. */
const hasManyCards: NonNullable<ScreenshotScene['study']> = async (learner, { content }) => {
  const { cards } = await content.deck();
  learner.goTo(2);
  for (const card of cards.filter(({ isDeeper }) => !isDeeper).slice(0, 200)) {
    await learner.append({ kind: 'cardReset', card: card.id });
    await learner.grade(card.id, getMajorRevision(card), 'review', 'hard');
  }
  learner.goTo(0);
  await learner.append({ kind: 'settingChanged', name: 'reviewMinutesPerDay', value: 120 });
};

const reviewedManyCards: NonNullable<ScreenshotScene['study']> = async (learner, course) => {
  await hasManyCards(learner, course);
  // A card that was missed would come back when the review opens.
  await learner.review('good');
};

const drills = 'practise/drills/compare-vectors/';
const standsIn = 'in place of a card you know';

export const practiceScenes: readonly ScreenshotScene[] = [
  ...cardScenes,
  { name: 'drill-start', path: drills, readyText: 'Start' },
  { name: 'drill-open', path: drills, act: (page) => clickButton(page, 'Start'), readyText: 'Level 1 of 3' },
  {
    name: 'drill-pause',
    path: drills,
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
    act: (page) => gradeCardsUntil(page, standsIn),
    readyText: standsIn,
  },
  { name: 'review-missed', path: 'review/', study: missedYesterday, readyText: 'A question you missed' },
  {
    name: 'review-quiz',
    path: 'review/',
    study: isReadyForQuiz,
    act: (page) => gradeCardsUntil(page, 'an optional question'),
    readyText: 'an optional question',
  },
  { name: 'review-front', path: 'review/', study: noExtraStudy, readyText: 'Show answer' },
  {
    name: 'review-back',
    path: 'review/',
    study: noExtraStudy,
    act: (page) => clickButton(page, 'Show answer'),
    readyText: 'See the lesson',
  },
  {
    name: 'review-figure',
    path: 'review/',
    study: async (learner, { content }) => {
      const card = (await content.deck()).cards.find(({ id }) => id === 'raft-does-not-order-the-writes');
      learner.goTo(2);
      if (card) await learner.grade(card.id, getMajorRevision(card), 'review', 'good');
    },
    act: async (page) => {
      await gradeCardsUntil(page, 'Your lock service uses Raft');
      await clickButton(page, 'Show answer');
      await page.getByRole('group', { name: 'Card' }).getByRole('img').waitFor();
    },
    readyText: 'See the lesson',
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
  { name: 'review-done', path: 'review/', study: noExtraStudy, act: answerAll, readyText: CARDS_DONE },
  {
    name: 'review-done-one',
    path: 'review/#1',
    study: noExtraStudy,
    act: (page) => gradeCardsUntil(page, 'You knew it'),
    readyText: 'You knew it',
  },
  { name: 'review-many', path: 'review/', study: hasManyCards, readyText: 'Show answer' },
  { name: 'today-many', path: '', study: hasManyCards, readyText: /days of study$/ },
  { name: 'review-done-many', path: 'review/', study: reviewedManyCards, readyText: CARDS_DONE },
  { name: 'review-nothing-due', path: 'review/', readyText: 'Nothing is due' },
  { name: 'check-start-first', path: check, readyText: 'Start' },
  { name: 'check-start', path: check, study: noExtraStudy, readyText: 'Your attempts' },
  ...itemScenes,
  {
    name: 'check-right',
    path: check,
    study: async (learner, course) => {
      const items = await beginningWith('single', course);
      await learner.takeCheck(course.bank, { items, answered: 1 });
      return `#${items[0]?.id}`;
    },
    readyText: 'See the lesson',
  },
  { name: 'check-perfect', path: check, study: finished([]), readyText: 'A perfect score' },
  { name: 'check-passed', path: check, study: finished([2]), readyText: '9 of 10' },
  { name: 'check-not-passed', path: check, study: finished([0, 2, 5, 7]), readyText: '6 of 10' },
];
