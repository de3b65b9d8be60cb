import fc from 'fast-check';
import { expect, test } from 'vitest';
import { answerCram, countFinishedCramCards, getCurrentCramIndex, startCram } from '#study/scheduling/cram.ts';

/** Gives these answers, and knows every card after them. Returns what was asked. */
function play(size: number, answers: readonly boolean[]) {
  const asked: { readonly place: number; readonly isKnown: boolean }[] = [];
  let cram = startCram(size);
  for (let index = getCurrentCramIndex(cram); index !== undefined; index = getCurrentCramIndex(cram)) {
    const isKnown = answers[asked.length] ?? true;
    asked.push({ place: index, isKnown });
    cram = answerCram(cram, isKnown);
  }
  return { asked, cram };
}

test('a missed card returns after three others, and once more after eight', () => {
  expect(play(14, [false]).asked.map(({ place }) => place)).toEqual([
    0, 1, 2, 3, 0, 4, 5, 6, 7, 8, 9, 10, 11, 0, 12, 13,
  ]);
});

test('a round ends when every card was known at once, or twice in a row after its last miss', () => {
  fc.assert(
    fc.property(fc.nat(12), fc.array(fc.boolean(), { maxLength: 60 }), (size, answers) => {
      const { asked, cram } = play(size, answers);
      expect(countFinishedCramCards(cram)).toBe(size);
      for (let index = 0; index < size; index++) {
        const own = asked.flatMap((each) => (each.place === index ? [each.isKnown ? 'k' : 'm'] : [])).join('');
        expect(own).toMatch(/^(k|(mk?)*mkk)$/);
        expect(cram.missed.includes(index)).toBe(own !== 'k');
      }
    }),
    { seed: 1 },
  );
});
