import fc from 'fast-check';
import { expect, test } from 'vitest';
import { renderSideHtml } from '#study/card-files/side-html.ts';
import { diffCardSides } from '#content/own-cards/own-card-diff.ts';
import type { TextRun } from '#content/own-cards/own-card-sides.ts';

const inMarkdown = (text: string) => ({ text, markup: 'markdown' as const });
const compare = (text: string, other: string) => diffCardSides(inMarkdown(text), inMarkdown(other));
const htmlOf = (runs: readonly TextRun[]) => renderSideHtml([{ kind: 'markdown', runs }], true, new Map());
const marksOf = (runs: readonly TextRun[] = []) => runs.filter(({ isCloze }) => isCloze).map(({ text }) => text);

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
])('%j is marked where it differs from %j, and keeps its look', (text, other, html) => {
  expect(htmlOf(compare(text, other).shown)).toBe(html);
});

test('a plain side and a formatted one are compared by what they show', () => {
  expect(marksOf(diffCardSides({ text: '3*5 or 7', markup: '' }, inMarkdown('3\\*5 **or** 8')).shown)).toEqual(['7']);
});

test('two versions that differ always have a mark, and no sign of either is lost', () => {
  const side = fc
    .array(fc.constantFrom('a', 'b', ' ', '\n', '**', '- ', '|', '$', '`', '\\', '](x)', '![', '脑', '😀', '_'))
    .map((pieces) => pieces.join(''));
  fc.assert(
    fc.property(side, side, (one, other) => {
      const both = [compare(one, other), compare(other, one)];
      expect(both.map(({ shown }) => shown.map(({ text }) => text).join(''))).toEqual([one, other]);
      expect(both.flatMap(({ shown, typed }) => [...marksOf(shown), ...marksOf(typed)]).length > 0).toBe(one !== other);
    }),
    { seed: 1, numRuns: 1000 },
  );
});

test('of two long texts that are too costly to compare, the common beginning and end stay unmarked', () => {
  const [one = '', other = ''] = ['a', 'b'].map((word) => `Start ${`${word} `.repeat(15_000)}end`);
  expect(
    compare(one, other)
      .shown.filter(({ isCloze }) => !isCloze)
      .map(({ text }) => text),
  ).toEqual(['Start ', ' end']);
});
