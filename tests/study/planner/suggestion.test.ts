import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { chooseSuggestion, findWeakestConcept } from '#study/planner/suggestion.ts';
import type { OpenTask } from '#study/planner/tasks.ts';
import { listCourseSteps } from '#study/progress/course/next-step.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { type ConceptMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

const step = listCourseSteps({ ...emptyStanding, modules: (await fixtureContent().track()).modules })[0]!;

const buildDay = (plan: Partial<DayOverview['plan']> = {}): Pick<DayOverview, 'plan' | 'offers'> => ({
  plan: { tasks: [], open: [], step: null, isDayOff: false, isBackFromBreak: false, deadline: null, ...plan },
  offers: [],
});

interface ConceptFacts {
  readonly isRead?: boolean;
  /** The latest quiz's score out of 5. */
  readonly right?: number | undefined;
  readonly isTakenToday?: boolean;
  readonly isSolved?: boolean;
}

function buildMastery({ isRead = true, right, isTakenToday = false, isSolved = true }: ConceptFacts): ConceptMastery {
  const passed = (right ?? 0) >= 4;
  const attempt = { topic: 'quiz-a', attempt: 'a', of: 5, passed, day: 0, isScored: true, missedConcepts: [] };
  const result = right === undefined ? undefined : { ...attempt, right };
  const puzzle = { id: 'a', title: 'A', rounds: [] };
  return {
    concept: { id: 'a', name: 'A', module: '9.1', lesson: ['a'], puzzles: [] },
    status: 'started',
    parts: [
      { kind: 'lesson', isStarted: true, isDone: isRead, sectionCount: 1, sectionsLeft: isRead ? [] : ['a'] },
      {
        kind: 'quiz',
        isStarted: result !== undefined,
        isDone: passed,
        result,
        recheck: undefined,
        todaysResult: isTakenToday ? result : undefined,
      },
      { kind: 'puzzle', isStarted: isSolved, isDone: isSolved, puzzle },
    ],
  };
}

const anyMasteries = fc.array(
  fc
    .record({
      isRead: fc.boolean(),
      right: fc.option(fc.nat(5), { nil: undefined }),
      isTakenToday: fc.boolean(),
      isSolved: fc.boolean(),
    })
    .map(buildMastery),
);

test('whatever is weak, the first open task comes first', async () => {
  const task: OpenTask = { kind: 'course', step, moreSteps: [], minutes: 5 };
  await fc.assert(
    fc.property(anyMasteries, (masteries) => {
      expect(chooseSuggestion(buildDay({ open: [task], step }), masteries)).toEqual({ kind: 'task', task });
    }),
    { seed: 1 },
  );
});

test('a suggested part is open, its lesson is done, and it isn’t a quiz that was taken today', async () => {
  await fc.assert(
    fc.property(anyMasteries, (masteries) => {
      const suggestion = chooseSuggestion(buildDay(), masteries);
      fc.pre(suggestion?.kind === 'part');
      expect(suggestion.part.isDone).toBe(false);
      expect(findPart(suggestion.mastery, 'lesson')?.isDone).toBe(true);
      expect(suggestion.part).not.toMatchObject({ todaysResult: expect.anything() });
    }),
    { seed: 1 },
  );
});

test('with no task open, the order is the weakest quiz, any missing part and the next step', () => {
  const unsolved = buildMastery({ right: 5, isSolved: false });
  const failed = buildMastery({ right: 3 });
  const weakest = buildMastery({ right: 2 });
  const complete = buildMastery({ right: 5 });
  const choose = (...masteries: ConceptMastery[]) => chooseSuggestion(buildDay({ step }), masteries);
  expect(choose(unsolved, failed, weakest)).toMatchObject({ mastery: weakest, part: { kind: 'quiz' } });
  expect(choose(complete, unsolved)).toMatchObject({ mastery: unsolved, part: { kind: 'puzzle' } });
  expect(choose(complete)).toEqual({ kind: 'step', step });
  expect(chooseSuggestion(buildDay(), [complete])).toBeUndefined();
});

test('only a failed quiz can be the weakest, even if it was taken today', () => {
  const others = [buildMastery({}), buildMastery({ right: 4 })];
  const failedToday = buildMastery({ right: 1, isTakenToday: true });
  expect(findWeakestConcept(others)).toBeUndefined();
  expect(findWeakestConcept([...others, buildMastery({ right: 3 }), failedToday])).toBe(failedToday);
});
