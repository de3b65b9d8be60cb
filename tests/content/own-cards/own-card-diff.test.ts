import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { renderSideHtml } from '#optional/card-files/rules/export/side-html.ts';
import { diffCardSides, type DiffRun } from '#content/own-cards/own-card-diff.ts';

const toMarkdownSide = (text: string) => ({ text, markup: 'markdown' as const });
const diffMarkdown = (text: string, otherText: string) =>
  diffCardSides(toMarkdownSide(text), toMarkdownSide(otherText));
const renderRuns = (runs: readonly DiffRun[]) =>
  renderSideHtml(
    [{ kind: 'markdown', runs: runs.map(({ text, isChanged }) => ({ text, isCloze: isChanged })) }],
    true,
    new Map(),
  );
const listHighlights = (runs: readonly DiffRun[] = []) =>
  runs.filter(({ isChanged }) => isChanged).map(({ text }) => text);

test.each([
  [
    'A **quorum** of five is three',
    'A **quorom** of five is two',
    '<p>A <strong><b>quorum</b></strong> of five is <b>three</b></p>',
  ],
  ['1. ask\n2. wait a while', '1. ask\n2. wait', '<ol><li>ask</li><li>wait <b>a while</b></li></ol>'],
  ['```sh\nls -l\n```', '```\nls -a\n```', '<pre>ls -<b>l</b></pre>'],
  [
    '[the paper](https://a.example)',
    '[a paper](https://a.example)',
    '<p><a href="https://a.example"><b>the</b> paper</a></p>',
  ],
  ['{{c1::多数派}}接受', '{{c1::少数派}}接受', '<p><b>多</b>数派接受</p>'],
])('%j is highlighted where it differs from %j, and keeps its formatting', (text, otherText, html) => {
  expect(renderRuns(diffMarkdown(text, otherText).markdownRuns)).toBe(html);
});

test('a plain side and a Markdown side are compared by their displayed text', () => {
  expect(
    listHighlights(diffCardSides({ text: '3*5 or 7', markup: '' }, toMarkdownSide('3\\*5 **or** 8')).markdownRuns),
  ).toEqual(['7']);
});

test('a diff has a highlight exactly when the two versions differ, and never loses a character', async () => {
  const arbitrarySide = fc
    .array(fc.constantFrom('a', 'b', ' ', '\n', '**', '- ', '|', '$', '`', '\\', '](x)', '![', '脑', '😀', '_'))
    .map((fragments) => fragments.join(''));
  await fc.assert(
    fc.property(arbitrarySide, arbitrarySide, (textA, textB) => {
      const diffs = [diffMarkdown(textA, textB), diffMarkdown(textB, textA)];
      expect(diffs.map(({ markdownRuns }) => markdownRuns.map(({ text }) => text).join(''))).toEqual([textA, textB]);
      expect(
        diffs.flatMap(({ markdownRuns, sourceRuns }) => [
          ...listHighlights(markdownRuns),
          ...listHighlights(sourceRuns),
        ]).length > 0,
      ).toBe(textA !== textB);
    }),
    { seed: 1, numRuns: 1000 },
  );
});

test('if two texts are too long to diff, their common prefix and suffix still aren’t highlighted', () => {
  const [textA = '', textB = ''] = ['a', 'b'].map((word) => `Start ${`${word} `.repeat(15_000)}end`);
  expect(
    diffMarkdown(textA, textB)
      .markdownRuns.filter(({ isChanged }) => !isChanged)
      .map(({ text }) => text),
  ).toEqual(['Start ', ' end']);
});
