import { expect, test } from 'vitest';
import type { LogEvent } from '#progress/log/event.ts';
import { conceptLevels } from '#progress/memory/concept-level.ts';
import { studyDayOf } from '#scheduling/study-day.ts';
import { root } from '#tests/support/built-site.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { valueOf } from '#tests/support/stores.ts';
import { readCourse } from '#tools/screenshots/studied-weeks.ts';
import { linesOf, releases, sample } from './samples.ts';

const { content } = await readCourse(root);

test.each(releases)(
  'the few days of study in the backup of %s start concepts, but make none Strong',
  async (release) => {
    const log = linesOf(sample(`backup-${release}.jsonl`))
      .slice(1)
      .map((line) => JSON.parse(line) as LogEvent);
    const learner = await createDailyLearner(content);
    await valueOf(learner.services.progress.merge(log));
    learner.wait(studyDayOf(log.at(-1)!) - learner.today());
    const levels = [...conceptLevels((await learner.day()).collection!).values()];
    expect(levels).not.toEqual([]);
    expect(levels.filter(({ strength }) => strength !== 'learning' && strength !== 'familiar')).toEqual([]);
  },
);
