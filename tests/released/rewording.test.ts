/** Checks that rewording the course doesn't cost learners any progress that they made in earlier releases. */
import { expect, test } from 'vitest';
import { normaliseTrap } from '#authoring/normalise-trap.ts';
import type { CheckBank, QuestionPages, TrackIndex } from '#content/compiled.ts';
import { buildCheck } from '#study/assessment/assessment.ts';
import { replaceRemovedItems } from '#study/assessment/substitutes.ts';
import { isAddedSince } from '#study/progress/course/familiarity.ts';
import { listCourseSteps } from '#study/progress/course/next-step.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import { createContentService } from '#device/services/content/content-service.ts';
import { PASTED_IMPORT_NAME } from '#study/progress/decks/imports.ts';
import { TRAP_APPLIES, TRAP_RULED_OUT } from '#study/progress/writing/design-review-fields.ts';
import { summariseDesignReview } from '#optional/design/services/review-summary.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { createScriptedLearner } from '#tests/support/scripted-learner.ts';
import { listCardIdsToStart, readReview } from '#tests/support/read-review.ts';
import { buildStandingFromRows } from '#tests/support/standing.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { getPinnedCourse, getPinnedFiles } from '#tests/support/pinned-course.ts';
import { linesOf, sample } from './samples.ts';

const course = getPinnedCourse();
const retiredIds = new Set(course.tombstones.map(({ value }) => value.id));
const files = getPinnedFiles();
const content = createContentService(new Set(files.keys()), async (name) => files.get(name));
const now = { at: Date.UTC(2026, 11, 31, 12), offset: 0 };
const releases = ['5a639497', '7d2b3e56', 'c0e35a39', '9f7f3759', '8318d0c6', '09e7db29', 'eb527198'];
const readSampleRows = (name: string, release: string) =>
  linesOf(sample(`${name}-${release}.txt`)).map((line) => line.split(' '));

/** Builds the events of a graduate: a learner who has read every main section and passed every check in the release. */
function buildGraduationEvents(release: string): readonly EventBody[] {
  const readFirstColumn = (name: string) => [
    ...new Set(readSampleRows(name, release).map(([firstCell = '']) => firstCell)),
  ];
  return [
    ...readFirstColumn('steps').map((path): EventBody => {
      const [module = '', section = ''] = path.split('/');
      return { kind: 'sectionRead', module, section };
    }),
    ...readFirstColumn('questions').flatMap((module): EventBody[] => [
      { kind: 'checkStarted', attempt: module, module, items: [] },
      { kind: 'checkFinished', attempt: module, module, right: 8, of: 10, passed: true },
    ]),
  ];
}

async function createGraduate(release: string) {
  const learner = createScriptedLearner(content, now);
  learner.goTo(1);
  await learner.append(...buildGraduationEvents(release));
  return learner;
}

test.each(releases)('no card from %s is reset, or removed without a tombstone', async (release) => {
  const learner = await createGraduate(release);
  const majorRevisions = new Map(readSampleRows('cards', release).map(([card = '', major]) => [card, Number(major)]));
  for (const [card, major] of majorRevisions) await learner.grade(card, major, 'recall', 'easy');
  learner.goTo(0);
  const { entries, collection } = await readReview(learner.services);
  const cardIdsToStart = listCardIdsToStart(collection);
  const { cards } = collection;
  expect([...majorRevisions.keys()].filter((card) => !cards.has(card) && !retiredIds.has(card))).toEqual([]);
  expect([...cardIdsToStart, ...entries.map(({ card }) => card)].filter((card) => majorRevisions.has(card))).toEqual(
    [],
  );
});

test.each([
  [10, 20],
  [3, 10],
])(
  'a graduate of c0e35a39 stays finished, and gets the added cards at up to %i a day within %i minutes',
  async (maxNewCards, minutes) => {
    const learner = await createDailyLearner(content);
    const { cards } = await content.deck();
    const releasedIds = readSampleRows('cards', 'c0e35a39').map(([card = '']) => card);
    const coreIds = cards.filter(({ isDeeper }) => !isDeeper).map(({ id }) => id);
    for (const card of releasedIds.filter((id) => coreIds.includes(id) || retiredIds.has(id))) {
      await learner.grade(card, 'recall', 'easy');
    }
    await learner.log(
      ...buildGraduationEvents('c0e35a39'),
      { kind: 'sectionRead', module: '5.3', section: 'six-questions-for-a-checkout' },
      { kind: 'settingChanged', name: 'newCardsPerDay', value: maxNewCards },
      // That release only limited the review, and the day is five minutes longer.
      { kind: 'settingChanged', name: 'reviewMinutesPerDay', value: minutes - 5 },
    );
    const listCoreIdsToStart = async () =>
      listCardIdsToStart((await learner.day()).collection!).filter((id) => coreIds.includes(id));
    const addedIds = coreIds.filter((id) => !releasedIds.includes(id));
    expect(addedIds).toContain('what-a-lease-is');
    expect(await listCoreIdsToStart()).toEqual(addedIds);

    for (let day = 0; day < addedIds.length; day++) {
      learner.wait(1);
      const countBefore = (await listCoreIdsToStart()).length;
      expect((await learner.day()).plan.step).toBeNull();
      expect((await learner.review()) * SECONDS_PER_CARD).toBeLessThanOrEqual(minutes * 60);
      expect(countBefore - (await listCoreIdsToStart()).length).toBeLessThanOrEqual(maxNewCards);
    }
    expect(await listCoreIdsToStart()).toEqual([]);
  },
);

test.each(releases)('no section or check from %s is reopened', async (release) => {
  const { progress } = (await createGraduate(release)).services;
  const { modules } = files.get('track') as TrackIndex;
  const sectionRows = await unwrapValue(progress.rows('section'));
  const checkRows = await unwrapValue(progress.rows('check'));
  const sections = modules.flatMap((module) => module.sections);
  expect(sections.map(({ id }) => id).toSorted()).toEqual(sectionRows.map(({ section }) => section).toSorted());
  expect(sections.filter((section) => isAddedSince(section, now.at))).toEqual([]);
  expect(listCourseSteps(buildStandingFromRows(modules, sectionRows, checkRows))).toEqual([]);
});

test.each(releases)('every question in an open check from %s is still asked, or retired and replaced', (release) => {
  const canBeAnswered = ([module, id = '']: readonly string[]): boolean => {
    const bank = files.get(`check-${module}`) as CheckBank;
    const isInBank = (itemId: string) => bank.items.some((item) => item.id === itemId);
    if (!retiredIds.has(id)) return isInBank(id);
    const attempt = { attempt: id, items: [id], answers: [], startedAt: now.at, result: null };
    return replaceRemovedItems(attempt, buildCheck(bank)).items.some(isInBank);
  };
  expect(readSampleRows('questions', release).filter((row) => !canBeAnswered(row))).toEqual([]);
});

test('a design review keeps every trap ticked, under the same question', async () => {
  const traps = readSampleRows('traps', '5a639497').map(([question, id = '', ...words]) => ({
    question,
    id,
    text: words.join(' '),
  }));
  const texts = Object.fromEntries(traps.map(({ id }) => [`trap:${id}`, TRAP_RULED_OUT]));
  const learner = createScriptedLearner(content, now);
  await learner.append(...buildTextsWrittenEvents('designReview', [{ key: 'review', texts }], 'v1'));
  const [review] = await unwrapValue(learner.services.progress.rows('designReview'));
  const { questions } = summariseDesignReview(review!, (files.get('questions') as QuestionPages).questions);
  expect(questions.flatMap(({ question, traps: { ruledOut } }) => ruledOut.map(() => question.id))).toEqual(
    traps.map(({ question }) => question),
  );
  // Another course may still write a trap as a plain string, which has to produce the same ID as before.
  expect(traps.map(({ text }) => normaliseTrap(text).id)).toEqual(traps.map(({ id }) => id));
});

test('labels that are stored as well as displayed keep their wording', () => {
  expect(
    [TRAP_APPLIES, TRAP_RULED_OUT, PASTED_IMPORT_NAME],
    'Saved design reviews and imports contain these texts. To reword one on screen, give it a separate label',
  ).toEqual(['It applies to us', 'Ruled out', 'Pasted rows']);
});
