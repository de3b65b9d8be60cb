import type { CourseFixture } from '#tests/authoring/fixture.ts';

/** The ids of cards that `withManyCards` adds. */
export const generateCardIds = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `watch-${index + 1}`);

/** Replaces the cards of the fixture with `count` new cards, all from one section. */
export const withManyCards = (count: number) => (fixture: CourseFixture) => {
  fixture.cards = generateCardIds(count).map((id) => ({
    id,
    concept: 'crossing',
    paragraph: 'two-harbours#two-are-enough',
    sources: [],
    angle: 'why' as const,
    prompt: `Question of ${id}?`,
    answer: `Answer of ${id}.`,
  }));
  fixture.section.recall = generateCardIds(2).slice();
};
