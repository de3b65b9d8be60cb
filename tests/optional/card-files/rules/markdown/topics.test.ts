import { expect, test } from 'vitest';
import { readMarkdownText } from '#tests/optional/card-files/support/card-files.ts';

const readTags = async (text: string) => (await readMarkdownText(text))?.cards.map((card) => card.text.tags.join());

// Each `%` stands for the card's number.
test.each([
  ...['Card %', 'Flashcard #%', '**Card % of 2**', 'Question %', 'Q%', '%.'].map((heading) => [heading, 'Raft']),
  ['Card %: Logs', 'Raft::Logs'],
  ['Chapter %', 'Raft::Chapter-%'],
  ['201%', 'Raft::201%'],
])('the heading %j gives the tag %j', async (heading, tag) => {
  /** Returns two copies of the text, with `%` replaced by 1 in the first and 2 in the second. */
  const buildNumberedCopies = (text: string): string[] => ['1', '2'].map((number) => text.replaceAll('%', number));
  for (const card of ['Front: Why %?\n\nBack: So', '### Why %?\nSo']) {
    expect(await readTags(`# Raft\n${buildNumberedCopies(`## ${heading}\n${card}\n`).join('\n')}`)).toEqual(
      buildNumberedCopies(tag),
    );
  }
});

test('a numeric heading above several cards becomes their tag', async () => {
  expect(await readTags('# 3\nQ: Why?\nA: So\n\nQ: Who?\nA: Me')).toEqual(['3', '3']);
});
