import { expect, test } from 'vitest';
import { readMarkdownText } from '#tests/support/card-files.ts';

const tagsIn = async (text: string) => (await readMarkdownText(text))?.cards.map((card) => card.text.tags.join());

test.each([
  ...['Card %', 'Flashcard #%', '**Card % of 2**', 'Question %', 'Q%', '%.'].map((heading) => [heading, 'Raft']),
  ['Card %: Logs', 'Raft::Logs'],
  ['Chapter %', 'Raft::Chapter-%'],
  ['201%', 'Raft::201%'],
])('the heading %j gives the tag %j', async (heading, tag) => {
  const numbered = (text: string): string[] => ['1', '2'].map((number) => text.replaceAll('%', number));
  for (const card of ['Front: Why %?\n\nBack: So', '### Why %?\nSo']) {
    expect(await tagsIn(`# Raft\n${numbered(`## ${heading}\n${card}\n`).join('\n')}`)).toEqual(numbered(tag));
  }
});

test('a number above several cards is their tag', async () => {
  expect(await tagsIn('# 3\nQ: Why?\nA: So\n\nQ: Who?\nA: Me')).toEqual(['3', '3']);
});
