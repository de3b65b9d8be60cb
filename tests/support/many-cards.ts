import type { CourseFixture } from '#tests/authoring/fixture.ts';

/** Returns the IDs of the cards that `withManyCards` adds. */
export const generateCardIds = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `watch-${index + 1}`);

/** Returns a function that replaces the fixture's cards with `count` new cards, all from one section. */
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
