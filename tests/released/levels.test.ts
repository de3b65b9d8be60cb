import { expect, test } from 'vitest';
import type { LogEvent } from '#study/progress/log/event.ts';
import { computeConceptLevels, type ConceptLevels } from '#study/progress/memory/concept-level.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { readSceneCourse } from '#tools/screenshots/studied-weeks.ts';
import { linesOf, releases, sample } from './samples.ts';

const { content } = await readSceneCourse(repositoryRoot);
const RELEASE_WITH_WEEKS_OF_STUDY = '9f7f3759';

/** Returns the concept levels on the day of the backup's last event. */
async function loadLevels(release: string): Promise<ConceptLevels> {
  const log = linesOf(sample(`backup-${release}.jsonl`))
    .slice(1)
    .map((line) => JSON.parse(line) as LogEvent);
  const learner = await createDailyLearner(content);
  await unwrapValue(learner.services.progress.merge(log));
  learner.wait(toStudyDay(log.at(-1)!) - learner.today());
  return computeConceptLevels((await learner.day()).collection!);
}

test.each(releases.filter((release) => release !== RELEASE_WITH_WEEKS_OF_STUDY))(
  'the few days of study in the backup from %s start some concepts, but don’t make any Strong',
  async (release) => {
    const levels = [...(await loadLevels(release)).values()];
    expect(levels).not.toEqual([]);
    expect(levels.filter(({ strength }) => strength !== 'learning' && strength !== 'familiar')).toEqual([]);
  },
);

test(`the three weeks of study in the backup of ${RELEASE_WITH_WEEKS_OF_STUDY} keep the levels that it showed`, async () => {
  const levels = await loadLevels(RELEASE_WITH_WEEKS_OF_STUDY);
  expect(Array.from(levels, ([concept, { strength }]) => `${concept} ${strength}`)).toEqual([
    'cap-theorem learning',
    'consensus learning',
    'latency strong',
    'partial-failure familiar',
  ]);
});
