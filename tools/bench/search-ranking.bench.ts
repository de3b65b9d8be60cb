import { buildPinnedCourseIndex } from '#tests/support/course-index.ts';
import { isAnsweredInTopThree, readPublicQuestions } from '#tests/support/public-questions.ts';
import type { BenchResult } from './measure.ts';

/** Measures how often the top three search results include a page that answers a public question. */
export function benchSearchRanking(): readonly BenchResult[] {
  const index = buildPinnedCourseIndex();
  return (['tuning', 'held-out'] as const).map((set) => {
    const questions = readPublicQuestions(set);
    return {
      what: `public questions that are answered among the first three results, ${set}`,
      measured: `${questions.filter((question) => isAnsweredInTopThree(index, question)).length} of ${questions.length}`,
      budget: set === 'held-out' ? '≥ 90 %' : '',
    };
  });
}
