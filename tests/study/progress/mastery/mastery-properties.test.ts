/** Each property is about the effect of one more action on the real course, with clocks that sometimes go back. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeMastery } from '#study/progress/mastery/mastery.ts';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const content = createPinnedContent();
const deck = await content.deck();
const concept = deck.masteryGoals.find(({ id }) => id === 'latency')!;
const cards = deck.cards.filter(({ keyConcept, isDeeper }) => keyConcept === concept.id && !isDeeper);

const gradeCards = (grade: 'again' | 'hard' | 'good') => async (learner: DailyLearner, seed: number) => {
  const chosenCards = cards.filter((_, index) => (grade === 'again' ? index % 3 === seed % 3 : index !== seed % 20));
  for (const { id } of chosenCards) await learner.grade(id, 'review', grade);
};
type Action = (learner: DailyLearner, seed: number) => Promise<unknown>;
const successes: Record<string, Action> = {
  recall: gradeCards('good'),
  'hard recall': gradeCards('hard'),
  'passed quiz': (learner) => learner.quiz(concept.id),
  'passed check': (learner) => learner.check(concept.module, 10),
  'perfect exam': (learner) => learner.quiz(undefined),
  'solved puzzle': (learner) => learner.solve(concept.puzzles[0]!),
};
const setbacks: Record<string, Action> = {
  miss: gradeCards('again'),
  'failed quiz': (learner, seed) => learner.quiz(concept.id, (index) => index < seed % 4),
  'failed check': (learner, seed) => learner.check(concept.module, seed % 8),
  'failed exam': (learner) => learner.quiz(undefined, () => false),
};
const anyVisit = fc.record({
  days: fc.constantFrom(0, 1, 1, 1, 3, 20, 35, 365, -1),
  action: fc.constantFrom(...Object.keys(successes), 'recall', 'recall', 'passed quiz', ...Object.keys(setbacks)),
  seed: fc.nat(99),
});

test('a recall, a pass or a solved puzzle never undoes a part or mastery, and a miss or time never completes one', async () => {
  const changes = new Set<string>();
  const property = fc.property(fc.noBias(fc.array(anyVisit, { minLength: 25, maxLength: 25 })), async (visits) => {
    const learner = await createDailyLearner(content);
    /** Lists everything that's done, as in "latency cards" or "latency mastered". */
    const listDone = async () =>
      computeMastery((await learner.day()).collection!).flatMap(({ concept: { id }, parts, status }) =>
        [
          ...parts.filter(({ isDone }) => isDone).map(({ kind }) => kind),
          ...(status === 'mastered' ? [status] : []),
        ].map((name) => `${id} ${name}`),
      );
    let before = await listDone();
    const readChanges = async () => {
      const [earlier, after] = [before, await listDone()];
      before = after;
      const gained = after.filter((name) => !earlier.includes(name));
      const lost = earlier.filter((name) => !after.includes(name));
      for (const name of gained) changes.add(`+${name}`);
      for (const name of lost) changes.add(`-${name}`);
      return { gained, lost };
    };
    for (const { days, action, seed } of visits) {
      learner.wait(days);
      const { gained } = await readChanges();
      if (days >= 0) expect(gained, 'time').toEqual([]);
      await (successes[action] ?? setbacks[action])!(learner, seed);
      expect((await readChanges())[action in successes ? 'lost' : 'gained'], action).toEqual([]);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: chooseSweepSize(12, 500), endOnFailure: true });
  // The random visits must have completed every part. A lesson and a puzzle are never lost.
  expect([...changes].filter((change) => change.includes(concept.id)).sort()).toEqual(
    ['+cards', '+lesson', '+mastered', '+puzzle', '+quiz', '-cards', '-mastered', '-quiz'].map(
      (change) => `${change[0]}${concept.id} ${change.slice(1)}`,
    ),
  );
});
