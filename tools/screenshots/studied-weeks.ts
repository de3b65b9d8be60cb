import { drawWrittenCheck } from '#tests/support/attempts.ts';
import { loadContentFromDisk } from '#build/content/content-from-disk.ts';
import { createScriptedLearner, type ScriptedLearner } from '#tests/support/scripted-learner.ts';
import type { SceneCourse, ScreenshotScene } from './scene.ts';

/** Half past nine on a Wednesday morning in Berlin. */
export const sceneTime = { at: Date.UTC(2026, 2, 18, 8, 30), offset: 60 } as const;
export const sceneTimezone = 'Europe/Berlin';

export async function readSceneCourse(root: string): Promise<SceneCourse> {
  const { content } = loadContentFromDisk(root).visit();
  const [module, bank] = await Promise.all([content.module('5.1'), content.check('5.1')]);
  if (!module || !bank) throw new Error('The track has no module 5.1.');
  return { content, module, bank };
}

/**
 * Simulates the standard three weeks of study and then the scene's own. Returns the learner's log as a backup, and the
 * URL hash to open.
 */
export async function simulateSceneStudy(
  course: SceneCourse,
  study: NonNullable<ScreenshotScene['study']>,
): Promise<{ readonly backup: string; readonly hash: string }> {
  const learner = createScriptedLearner(course.content, sceneTime);
  await studyThreeWeeks(learner, course);
  learner.goTo(0);
  const hash = (await study(learner, course)) ?? '';
  return { backup: await learner.backup(), hash };
}

/**
 * The learner has read four sections and started a fifth, failed a check, reviewed on most days, and filled in one
 * design review.
 */
async function studyThreeWeeks(learner: ScriptedLearner, { module, bank }: SceneCourse): Promise<void> {
  const sectionsByDaysAgo: Readonly<Record<number, string>> = {
    20: 'two-machines-is-enough',
    18: 'how-far-is-a-network-call',
    15: 'slow-or-dead',
    11: 'doing-it-twice-safely',
  };
  for (const daysAgo of [20, 19, 18, 16, 15, 13, 12, 11, 9, 8, 7, 5, 4, 2]) {
    // `goTo` sets the clock to that many days before `sceneTime`.
    learner.goTo(daysAgo);
    await learner.review();
    const section = sectionsByDaysAgo[daysAgo];
    if (section !== undefined) await learner.read(module, section);
    if (daysAgo === 7) {
      await learner.takeCheck(bank, {
        items: drawWrittenCheck(bank, 1),
        answered: 10,
        missed: [1, 4, 8],
      });
    }
    if (daysAgo === 4) await learner.append(designReviewEvent);
    if (daysAgo === 2) await learner.read(module, 'no-clock-to-agree-on', 2);
  }
}

const designReviewEvent = {
  kind: 'designReviewSaved',
  review: 'shop',
  system: 'Checkout of the web shop',
  answers: {
    'what-if-this-call-fails':
      'The order service asks Payments again with the same key. An answer that never came stays “unknown” until the nightly comparison.',
    'what-if-it-is-slow':
      'Two seconds, from the 99.9th percentile of last month. Then the customer sees “we are checking”.',
  },
} as const;
