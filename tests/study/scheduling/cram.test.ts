import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answerCram, countFinishedCramCards, getCurrentCramIndex, startCram } from '#study/scheduling/cram.ts';

/**
 * Plays a cram round with these answers, followed by correct answers until it ends. Returns the final state, and each
 * card that was asked (`place` is its index) with its answer.
 */
function playRound(size: number, answers: readonly boolean[]) {
  const asked: { readonly place: number; readonly isKnown: boolean }[] = [];
  let cram = startCram(size);
  for (let index = getCurrentCramIndex(cram); index !== undefined; index = getCurrentCramIndex(cram)) {
    const isKnown = answers[asked.length] ?? true;
    asked.push({ place: index, isKnown });
    cram = answerCram(cram, isKnown);
  }
  return { asked, cram };
}

test('a missed card returns after three other cards, and once more after another eight', () => {
  expect(playRound(14, [false]).asked.map(({ place }) => place)).toEqual([
    0, 1, 2, 3, 0, 4, 5, 6, 7, 8, 9, 10, 11, 0, 12, 13,
  ]);
});

test('a round ends when every card has been known on the first try, or twice in a row since its last miss', async () => {
  await fc.assert(
    fc.property(fc.nat(12), fc.array(fc.boolean(), { maxLength: 60 }), (size, answers) => {
      const { asked, cram } = playRound(size, answers);
      expect(countFinishedCramCards(cram)).toBe(size);
      for (let index = 0; index < size; index++) {
        // This card's answers in order, with `k` for known and `m` for missed.
        const answerPattern = asked
          .flatMap((answer) => (answer.place === index ? [answer.isKnown ? 'k' : 'm'] : []))
          .join('');
        // A card is finished by a `k` on the first try, or else by its first `kk`.
        expect(answerPattern).toMatch(/^(k|(mk?)*mkk)$/);
        expect(cram.missed.includes(index)).toBe(answerPattern !== 'k');
      }
    }),
    { seed: 1 },
  );
});
