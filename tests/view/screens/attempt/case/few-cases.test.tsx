/** A course needn't have cases, and a single pair is enough. */
import { cleanup, screen } from '@testing-library/preact';
import { describe, expect, test } from 'vitest';
import { pagePaths } from '#app/render.tsx';
import { compileFiles } from '#authoring/compile/compile.ts';
import { findExam, listPractice } from '#study/planner/practice-queue.ts';
import { createContentService, type ContentService } from '#device/services/content/content-service.ts';
import { CASES_PATH } from '#view/features/cases/case-links.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { caseScreen } from '#view/screens/attempt/case/case-screen.tsx';
import { examScreen } from '#view/screens/attempt/quiz/exam-screen.tsx';
import { practiseScreen } from '#view/screens/practise/practise-screen.tsx';
import { courseRecordScreen } from '#view/screens/progress/course-record-screen.tsx';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const pairIds = ['room-service-separate-books', 'room-service-one-book'];

function compileWithCases(ids: readonly string[]): ContentService {
  const course = getPinnedCourse();
  const files = compileFiles({ ...course, cases: course.cases.filter(({ value }) => ids.includes(value.id)) });
  return createContentService(new Set(files.keys()), async (name) => files.get(name));
}

async function finishCourse(content: ContentService): Promise<DailyLearner> {
  const learner = await createDailyLearner(content);
  for (const { id } of (await content.track()).modules) await learner.check(id, 10);
  learner.wait(1);
  return learner;
}

const readEntries = async (learner: DailyLearner) =>
  listPractice((await learner.day()).collection!).filter(({ kind }) => kind === 'case');

async function takeExam(learner: DailyLearner) {
  await learner.quiz(undefined);
  return (await unwrapValue(learner.services.progress.rows('quiz')))[0]!;
}

/** Says which of the screens that can mention cases do. Each waits for a text that needs the learner's log. */
async function listMentions(learner: DailyLearner): Promise<readonly boolean[]> {
  const mentions = [];
  for (const [page, loadedText] of [
    [courseRecordScreen, /^3 attempts$/],
    [examScreen, /^There’s no pass mark/],
    [practiseScreen, /checks passed$/],
  ] as const) {
    cleanup();
    await renderScreen(page as Screen<unknown>, {}, { ...fakeServices(learner.services.content), ...learner.services });
    await screen.findAllByText(loadedText);
    mentions.push(/Cases|(with a|Start the) case|(\d|then a|then two) cases?|No cases/.test(document.body.textContent));
  }
  return mentions;
}

describe('without cases', () => {
  const content = compileWithCases([]);

  test('there’s no page for them, and no screen mentions them', async () => {
    expect(await pagePaths(content)).not.toContain(CASES_PATH);
    expect(await caseScreen.load({}, content)).toBeUndefined();
    expect(await listMentions(await finishCourse(content))).not.toContain(true);
  });

  test('neither Today nor the exam asks for one', async () => {
    const learner = await finishCourse(content);
    expect(await readEntries(learner)).toEqual([]);
    expect(findExam((await learner.day()).collection!)).toMatchObject({ caseCount: 0, minutes: 12 });
    expect((await takeExam(learner)).items).toHaveLength(20);
  });
});

describe('with a single pair', () => {
  const content = compileWithCases(pairIds);

  test('there’s a page for it, and the screens mention it', async () => {
    expect(await pagePaths(content)).toContain(CASES_PATH);
    expect(await listMentions(await finishCourse(content))).not.toContain(false);
  });

  test('Today asks for one design, the exam has the other, and practice never runs out', async () => {
    const learner = await finishCourse(content);
    expect(await readEntries(learner)).toHaveLength(1);
    const practisedId = await learner.answerCase();
    learner.wait(1);
    expect(await readEntries(learner)).toEqual([]);
    expect((await takeExam(learner)).cases).toEqual(pairIds.filter((id) => id !== practisedId));
    expect(pairIds).toContain(await learner.answerCase());
  });
});
